"""Casts ballots at a steady rate, and notes for each action how long they waited and what it cost the servers."""

import asyncio
import itertools
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from time import monotonic
from typing import NamedTuple

from psycopg import AsyncConnection

from ballot.client.api import Public
from ballot.projections.db.rows import Connection, column
from ballot.projections.jobs import mail_due
from bench.audit.voters import Booth, make_voters
from bench.processes import cpu_s
from bench.stalls.actions import Action
from bench.stalls.scenarios import run_all
from bench.stalls.variations import add_namesakes_late
from tests.support.town import Town
from tests.support.waiting import beside

EVERY_S = 0.1
BASELINE_S = 5.0
QUIET_S = 0.4
"""What a request has set off, such as mail, counts as done once the log has gained nothing else for this long."""

_NEWEST = "select index from ledger_entry where kind <> 'BallotCast' order by index desc limit 1"
_TERM = "select max(term) from ledger_entry"


class Cost(NamedTuple):
    """`wait_s` is the longest wait of a ballot, and `cpu_s` the processor time of all servers."""

    seconds: float = 0.0
    wait_s: float = 0.0
    cpu_s: float = 0.0
    new_leaders: float = 0


class BallotMeter:
    """`costs` has the worst figures of each action, less those of the ballots alone."""

    def __init__(self, town: Town, booth: Booth, database: Connection) -> None:
        self._town, self._booth, self._database = town, booth, database
        self._casts: list[asyncio.Task[float]] = []
        self._servers = [
            pid for node in town.cluster.nodes for pid in (node.http_pid, node.ledger_pid, node.postgres.pid)
        ]
        self.baseline = Cost(BASELINE_S)
        self.costs: dict[Action, Cost] = {}

    async def cast_steadily(self) -> None:
        """No ballot waits for the one before it, so a stall cannot hide itself."""
        try:
            for number in itertools.count():
                self._casts.append(asyncio.create_task(self._cast(number)))
                await asyncio.sleep(EVERY_S)
        finally:
            for cast in self._casts:
                cast.cancel()

    async def _cast(self, number: int) -> float:
        [voter] = make_voters(self._booth, number, 1)
        nodes, began = Public(self._town.line, number % len(self._town.cluster.nodes)), monotonic()
        await nodes.persist(lambda node: nodes.cast(voter.body, node))
        return monotonic() - began

    async def calibrate(self) -> None:
        await asyncio.sleep(BASELINE_S)  # New nodes make their spare keys first.
        async with self(idle := Action("", "", writes=False)):
            await asyncio.sleep(BASELINE_S)
        self.baseline = self.costs.pop(idle)

    @asynccontextmanager
    async def __call__(self, action: Action) -> AsyncIterator[None]:
        [term] = await column(self._database, _TERM)
        began, cpu_before = monotonic(), cpu_s(self._servers)
        yield
        if action.writes:
            await self._until_quiet()
        casts, self._casts = self._casts, []
        wait_s = max(await asyncio.gather(*casts), default=0.0) - self.baseline.wait_s
        seconds = monotonic() - began
        used_s = cpu_s(self._servers) - cpu_before - self.baseline.cpu_s * seconds / self.baseline.seconds
        [later_term] = await column(self._database, _TERM)
        cost = Cost(seconds, wait_s, used_s, later_term - term)
        self.costs[action] = Cost(*map(max, cost, self.costs.get(action, Cost())))

    async def _until_quiet(self) -> None:
        """Ordered mail begins up to a second later, and must not be charged to the action that follows."""
        before = None
        while (newest := await column(self._database, _NEWEST)) != before or await mail_due.ordered(self._database):
            before = newest
            await asyncio.sleep(QUIET_S)


async def beside_ballots(town: Town, booth: Booth, members: int) -> BallotMeter:
    async with await AsyncConnection.connect(town.cluster.nodes[0].settings.dsn, autocommit=True) as database:
        meter = BallotMeter(town, booth, database)
        async with beside(meter.cast_steadily()):
            await meter.calibrate()
            await add_namesakes_late(town, members, meter)
            await run_all(town, members, meter)
    return meter
