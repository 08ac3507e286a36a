"""Checks the steps of counts in other processes, and remembers what this node found."""

import asyncio
import logging
from collections.abc import Sequence
from weakref import WeakValueDictionary

from ....projections.db.rows import Connection, select
from ....projections.jobs.counting import CountPool
from ....projections.jobs.duty import DueElection
from ..voting import tables as own
from ..voting.group import generator
from .work import CountSoFar, find_fault

log = logging.getLogger("ballot.duties")

KEPT_FAULTS = 1000
PREPARED_GENERATORS = 1024
"""Enough for a large hall, which waits for its result."""

_ATTESTED = "select fault from mix_attestations where election = %b and step = %b and node = %b"


class StepChecker(CountPool):
    """`steps` are always all complete steps of the election, in the order of the log."""

    idle_s = 600.0  # The next trustee's step may take minutes.

    def __init__(self, dsn: str, node: int) -> None:
        super().__init__()
        self._dsn, self._node = dsn, node
        self._faults: dict[bytes, str] = {}
        self._checking = WeakValueDictionary[bytes, asyncio.Lock]()

    def prepare(self) -> None:
        """A count takes one step after the other, so one process is enough."""
        if self._pool is None:
            self._started().submit(_prepare)

    def remember(self, digest: bytes, fault: str = "") -> None:
        """A step's digest covers its data, the input and all earlier shuffles."""
        self._faults[digest] = fault
        if len(self._faults) > KEPT_FAULTS:
            del self._faults[next(iter(self._faults))]

    async def attested(self, connection: Connection, step: own.MixStep) -> str | None:
        """The fault that this node has attested, if it has attested the step."""
        rows = await select(connection, _ATTESTED, (step.election, step.step, self._node))
        return str(rows[0][0]) if rows else None

    async def fault_of(
        self, connection: Connection, election: DueElection, steps: Sequence[own.MixStep], step: own.MixStep
    ) -> str:
        """What is wrong with a pending or accepted step. Empty if it is right."""
        # A node that lags may still be checking a step to attest it when its count needs the same step.
        async with self._checking.setdefault(step.digest, asyncio.Lock()):
            fault = self._faults.get(step.digest)
            if fault is None:
                fault = await self.attested(connection, step)
            if fault is None:
                earlier = self._so_far(election, [other for other in steps if other.step < step.step])
                fault = await self.run(find_fault, earlier, step)
                if fault:
                    log.error("a step of a count is wrong", extra={"index": step.step, "fault": fault})
            self.remember(step.digest, fault)
        return fault

    async def verified(
        self, connection: Connection, election: DueElection, steps: Sequence[own.MixStep]
    ) -> CountSoFar | None:
        """The count with its accepted steps, once this node has checked each. None if one is wrong."""
        count = self._so_far(election, steps)
        for step in count.accepted:
            if await self.fault_of(connection, election, steps, step):
                return None
        return count

    def _so_far(self, election: DueElection, steps: Sequence[own.MixStep]) -> CountSoFar:
        accepted = [step for step in steps if step.outcome == "accepted"]
        return CountSoFar(self._dsn, election.election, election.definition, accepted)


def _prepare() -> None:
    """To call this, a process must import this module, and with it all that a count needs."""
    for index in range(PREPARED_GENERATORS):
        generator(index)
