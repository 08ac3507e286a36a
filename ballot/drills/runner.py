"""Runs drills by name, one at a time."""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace

from ..client.api import Connections
from .ballots import double_vote, election, login, signature_rejection, vote
from .cluster import TITLE, DrillCluster, Parts
from .faults import clock_skew, failover, lock
from .record import Failed, Recorder
from .report import DrillResult, Step
from .scrub import scrub
from .unreadable import unreadable_ballot

log = logging.getLogger("ballot.drill")

Drill = Callable[[DrillCluster, Recorder], Awaitable[None]]
Tell = Callable[[str, Step], None]

DRILLS: Mapping[str, Drill] = {
    "login": login,
    "election": election,
    "vote": vote,
    "signature-rejection": signature_rejection,
    "double-vote": double_vote,
    "lock": lock,
    "failover": failover,
    "clock-skew": clock_skew,
    "unreadable-ballot": unreadable_ballot,
    "scrub": scrub,
}
ANSWER_TIMEOUT_S = 12.0


class NotNow(Exception):
    """No drill may run. `name` says why: DrillRunning, ElectionRunning, or NotAMember of the cluster any more."""

    def __init__(self, name: str, detail: str) -> None:
        super().__init__(detail)
        self.name = name


class Drills:
    """`open_titles()` returns the titles of all open elections. `tell` gets every step."""

    names = tuple(DRILLS)

    def __init__(
        self, parts: Parts, open_titles: Callable[[], Awaitable[Sequence[str]]], tell: Tell = lambda drill, step: None
    ) -> None:
        self._parts, self._open_titles, self._tell = parts, open_titles, tell
        self._running = asyncio.Lock()

    async def run(self, name: str, *, force: bool = False, gently: bool = False) -> DrillResult:
        """Runs one drill. Raises KeyError, NotNow, Unavailable."""
        drill = DRILLS[name]
        if self._running.locked():
            raise NotNow("DrillRunning", "a drill runs already")
        async with self._running:
            status = await self._parts.ledger.status()
            if not status.member:
                raise NotNow("NotAMember", "this node is no member of the cluster: run drills on one that is")
            real = [title for title in await self._open_titles() if not title.startswith(TITLE)]
            if real and not force:
                detail = f"{len(real)} elections are open, {real[0]!r} among them: `ballot drill --force` runs anyway"
                raise NotNow("ElectionRunning", detail)
            parts = replace(self._parts, gently=gently)
            return await self._run(drill, Recorder(name, self._tell), parts, [*status.voters, *status.learners])

    async def _run(self, drill: Drill, record: Recorder, parts: Parts, members: Sequence[int]) -> DrillResult:
        log.warning("a drill begins", extra={"drill": record.drill})
        # BALLOT_API may still name nodes that were removed.
        gone = [node for node in parts.urls if node not in members]
        if gone:
            with record.step("nodes that are no members are left out") as step:
                step.saw = ", ".join(f"node {node}" for node in gone)
            parts = replace(parts, urls={node: url for node, url in parts.urls.items() if node not in gone})
        async with Connections(list(parts.urls.values()), timeout_s=ANSWER_TIMEOUT_S) as connections:
            cluster = DrillCluster(parts, connections)
            try:
                await drill(cluster, record)
            except Failed as error:
                log.error("a drill failed", extra={"drill": record.drill, "reason": str(error)})
            with suppress(Failed):  # The report has the failed step.
                await cluster.dismiss_organiser(record)
        report = record.report()
        log.warning("a drill ended", extra={"drill": report.drill, "passed": report.passed})
        return report
