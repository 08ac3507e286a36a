"""Records the forks of which this node has evidence, and raises the alarm until the operator acknowledges them."""

import asyncio
import logging
from collections.abc import Sequence
from contextlib import suppress

import msgspec

from ...ledger.errors import Unavailable
from ...ledger.format.entry import Entry
from ...ledger.format.fork import SignedEntry
from ...ledger.format.proof import ProofError
from ...ledger.node import Node
from ...ledger.raft.core import LEADER
from ...ledger.store.connections import connect_patiently
from ...ledger.store.damage import StorageDamaged
from ...voting.election.forks import RecordFork
from ...voting.tables import RecordedFork
from ..elections.forks import read_forks
from .duty import ask

log = logging.getLogger("ballot.duties")

POLL_S = 1.0
RETRY_S = 5.0
_KINDS = ("ForkRecorded", "ForkAcknowledged")


class ForkReporting:
    """Every node runs this, because the leader may not have met the node that holds the lost branch."""

    def __init__(self, node: Node, dsn: str) -> None:
        self._node = node
        self._dsn = dsn
        self._rows: list[RecordedFork] | None = None
        self._outdated = asyncio.Event()
        self._outdated.set()

    def notice(self, entries: Sequence[Entry]) -> None:
        """Hears of entries that were applied."""
        if any(entry.kind in _KINDS for entry in entries):
            self._outdated.set()

    def alert(self) -> str:
        """Describes the forks that are not acknowledged, or returns nothing."""
        return ". ".join(map(_alarm, self._unacknowledged()))

    def unacknowledged_ids(self) -> list[bytes]:
        return [row.fork for row in self._unacknowledged()]

    def _unacknowledged(self) -> list[RecordedFork]:
        rows = self._rows or []
        acknowledged_ids = {row.fork for row in rows if row.is_acknowledged}
        forks = [*rows, *(RecordedFork(fork.id, fork.index) for fork in self._unrecorded())]
        return [fork for fork in forks if fork.fork not in acknowledged_ids]

    async def run(self) -> None:
        while True:
            if self._outdated.is_set():
                self._outdated.clear()
                async with await connect_patiently(self._dsn) as connection:
                    self._rows = await read_forks(connection)
            failures = [await self._record(fork) for fork in self._unrecorded()]
            with suppress(TimeoutError):
                async with asyncio.timeout(RETRY_S if any(failures) else POLL_S):
                    await self._outdated.wait()

    def _unrecorded(self) -> list[SignedEntry]:
        """Returns the evidence that the log lacks. That of a stranded node describes the surviving branch."""
        if self._rows is None or self._node.forks.is_stranded:
            return []
        recorded_ids = {row.fork for row in self._rows if row.recorded_at}
        return [fork for fork in self._node.forks.evidence if fork.id not in recorded_ids]

    async def _record(self, lost: SignedEntry) -> str:
        """Tries to record a fork, and returns why that failed, or nothing."""
        node = self._node
        # The holder of the lost branch may not know yet that it is stranded. But it follows no leader of the other.
        if node.core.role != LEADER and not node.core.shares_log_with(node.core.leader):
            return ""
        try:
            entry = msgspec.convert(await node.forks.answer(lost.index), SignedEntry)
            return await ask(node, RecordFork(lost, entry), checkpoint=True)
        except (Unavailable, ProofError, LookupError, StorageDamaged) as error:
            node.notice_error(error)
            log.warning("a fork cannot be recorded yet", extra={"error": str(error)})
            return type(error).__name__


def _alarm(fork: RecordedFork) -> str:
    caveat = "" if fork.recorded_at else " The log does not record this yet, so results and audits do not show it."
    return (
        f"the log forked at entry {fork.lost_at}, so elections that were open may have lost ballots.{caveat} "
        f"To list them and end this alarm, run `ballot operator acknowledge-fork {fork.fork.hex()}`"
    )
