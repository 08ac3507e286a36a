"""Scrubs a running node again and again, and acts on what a pass finds."""

import asyncio
import logging
import math
from collections.abc import Sequence
from contextlib import suppress
from time import monotonic
from typing import Any

import psycopg
from msgspec.structs import asdict, replace

from ....ledger.errors import Unavailable
from ....ledger.format.entry import Entry
from ....ledger.node import Node
from ....ledger.peers.transport import PeerLost
from ....ledger.status import ScrubStatus
from ....ledger.store.damage import CORRUPTION, StorageDamaged
from ....ledger.store.diagnosis import reason_of
from .outcome import ScrubOutcome, outcome_of
from .postponing import ScrubPostponed, postpones
from .process import ScrubTarget
from .record import load_record, store_outcome
from .reindexing import scan_and_reindex

log = logging.getLogger("ballot.scrub")

FIRST_REST_S = 600.0
MIN_REST_S = 1800.0
REST_FACTOR = 100
"""A pass is followed by a rest of this many times its duration."""
RETRIES_S = (1.0, 4.0, 10.0)
"""The pauses after which a postponed pass begins again, before it waits for its next turn."""
VOID_REST_S = 60.0
"""Void entries cause at most one pass in this time."""
ASK_TIMEOUT_S = 5.0
OVERDUE_S = 86_400.0
POLL_S = 0.1
REPAIRED_AT_ONCE = 50


def rest_after(duration_s: float) -> float:
    return max(MIN_REST_S, REST_FACTOR * duration_s)


class Scrubber:
    """Call `start` once the node runs."""

    def __init__(self, node: Node, target: ScrubTarget, record: ScrubStatus) -> None:
        self._node = node
        self._target = target
        self._record = record
        self._canary = False
        self._obstacle = ""  # Why the last pass had no result.
        self._wanted = asyncio.Event()
        self._began_at = -math.inf
        self._answers_until = -math.inf  # When the last pass began that has ended.
        self._result_at = monotonic()
        self._void = 0
        self._suspected_at = -math.inf

    def start(self) -> None:
        """Starts scrubbing. After findings, the first pass begins at once, to see if they are repaired."""
        if self._record.findings:
            self._wanted.set()
        self._node.scrub_status = self.status
        self._node.scrub = self.run_now
        self._node.alerts["scrub"] = self.alert
        self._node.answers["scrub"] = self.answer
        self._node.spawn(self._run())

    def notice(self, entries: Sequence[Entry]) -> None:
        """Has this node and the leader scrub after a void entry. If the leader is honest, one of them is damaged."""
        if self._node.machine.void != self._void and monotonic() > self._suspected_at + VOID_REST_S:
            self._void = self._node.machine.void
            self._suspected_at = monotonic()
            self._wanted.set()
            self._node.spawn(self._ask_leader())

    async def _ask_leader(self) -> None:
        if (leader := self._node.core.leader) not in (0, self._node.settings.node):
            with suppress(PeerLost):
                await self._node.transport.ask(leader, "scrub", None, ASK_TIMEOUT_S)

    def status(self) -> ScrubStatus:
        return self._record

    def alert(self) -> str:
        """Says what the operator must see to, unless another alert says it already."""
        others = [alert() for alert in self._node.alerts.values() if alert != self.alert]
        alerts = [finding for finding in self._record.findings if finding not in others]
        if self._obstacle and monotonic() > self._result_at + OVERDUE_S:
            alerts.append(f"the scrub has not finished a pass for a day: {self._obstacle}")
        return "\n\n".join(alerts)

    async def answer(self, ticket: object) -> float | dict[str, Any]:
        """Returns the report of a pass that began after the first request, and until then a ticket to ask again with.

        Raises Unavailable if that pass had no result.
        """
        asked_at = min(monotonic(), ticket) if isinstance(ticket, float) else monotonic()
        if asked_at <= self._answers_until:
            if self._obstacle:
                raise Unavailable(f"the scrub could not finish: {self._obstacle}")
            return asdict(self._record) | {"canary": self._canary}
        if not self._node.rejoin.done.is_set():
            raise Unavailable("the scrub waits until the node has caught up")
        if asked_at > self._began_at:
            self._wanted.set()
        return asked_at

    async def run_now(self) -> None:
        """Waits for the end of a new pass."""
        asked_at = monotonic()
        self._wanted.set()
        while self._answers_until < asked_at:  # noqa: ASYNC110
            await asyncio.sleep(POLL_S)

    async def _run(self) -> None:
        await self._node.rejoin.done.wait()
        rest_s = FIRST_REST_S
        while True:
            with suppress(TimeoutError):
                async with asyncio.timeout(rest_s):
                    await self._wanted.wait()
            self._wanted.clear()
            self._began_at = monotonic()
            self._obstacle = await self._attempt()
            self._answers_until = self._began_at
            rest_s = rest_after(0 if self._obstacle else monotonic() - self._began_at)

    async def _attempt(self) -> str:
        """Runs a pass and acts on it. Returns the reason if it had no result."""
        try:
            await self._record_pass(await self._outcome())
        except (ScrubPostponed, psycopg.Error) as error:
            log.warning("the scrub could not finish", extra={"reason": str(error)})
            return str(error)
        self._result_at = monotonic()
        return ""

    async def _outcome(self) -> ScrubOutcome:
        """Runs a pass. Raises ScrubPostponed, and psycopg.Error for contention or lack of room."""
        try:
            withheld = 0
            with suppress(StorageDamaged, *CORRUPTION):  # The scan finds out what is damaged.
                withheld = await self._node.parts.find_withheld()
            return replace(await self._scan_and_repair(), withheld=withheld)
        except StorageDamaged as damage:
            return outcome_of([damage])
        except psycopg.Error as error:
            if postpones(error):
                raise
            return ScrubOutcome(failure=reason_of(error))

    async def _scan(self) -> ScrubOutcome:
        for pause_s in RETRIES_S:
            with suppress(ScrubPostponed):
                return await self._scan_once()
            await asyncio.sleep(pause_s)
        return await self._scan_once()

    async def _scan_once(self) -> ScrubOutcome:
        outcome = await scan_and_reindex(self._target)
        if outcome.damage:
            self._node.report_damage(outcome.damage)
        return outcome

    async def _scan_and_repair(self) -> ScrubOutcome:
        """Scans again after a repair, and after a difference that an erasure during the pass may have caused."""
        outcome = await self._scan()
        for start in range(0, len(outcome.lost_parts), REPAIRED_AT_ONCE):
            await self._node.parts.repair(outcome.lost_parts[start : start + REPAIRED_AT_ONCE])
        if outcome.lost_parts or (outcome.suspect_tables and not outcome.damage):
            return await self._scan()
        return outcome

    async def _record_pass(self, outcome: ScrubOutcome) -> None:
        if outcome.index:  # The whole log was read.
            self._node.alerts.pop("log", None)
        for finding in outcome.findings:
            log.error("the scrub found damage", extra={"reason": finding})
        if outcome.findings:  # The alarm must not depend on a write to the damaged database.
            self._record = replace(self._record, findings=outcome.findings)
        await store_outcome(self._target.dsn, outcome)
        self._record = await load_record(self._target.dsn)
        await self._node.repairs.refresh()  # It raises the alert about a recreated index.
        self._canary = outcome.canary
        log.info("scrubbed", extra={"index": outcome.index, "seconds": round(monotonic() - self._began_at, 1)})
