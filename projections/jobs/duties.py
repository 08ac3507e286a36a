"""The leader opens and closes elections on time, and starts a count that waits for a time."""

from collections import Counter
from collections.abc import Sequence
from typing import Any, LiteralString

from ...ledger.node import Node
from ...ledger.raft.core import LEADER
from ...voting import commands as c
from ...voting.election.count_gate import starts_by_itself
from ...voting.life_cycle import OPEN, SCHEDULED, UNCOUNTED, Status
from ..db.rows import Connection
from ..elections.interruptions import is_paused
from .duty import POLL_S, DueElection, Duty

OVERDUE_S = 10.0
"""So long one leader may take to open or to close an election."""


_SCHEDULED = f"""
select elections.*, (select max(index) from ledger_applied) as applied from elections
where (status = 'scheduled' and opens_us <= %b)
   or (status = 'open' and closes_us > 0 and closes_us <= %b and not {is_paused("elections")})
   or (status in ('closed', 'published') and count_held and counts_us > 0 and counts_us <= %b)"""


class Schedule(Duty[DueElection]):
    """The leader opens and closes elections when the time has come. The others watch that it does: it could go on
    taking votes, and write an earlier time into their entries.
    """

    name = "schedule"
    row = DueElection
    at_once = 1000

    def __init__(self, node: Node, dsn: str) -> None:
        super().__init__(node, dsn)
        self._looks: Counter[tuple[bytes, Status, int]] = Counter()

    async def look(self, connection: Connection) -> Sequence[DueElection]:
        is_quiet = not self._served
        found = await super().look(connection)
        if is_quiet and not found:
            self._looks.clear()
        return found

    def due(self) -> tuple[LiteralString, Sequence[Any]]:
        # A follower's correction comes from the leader, so it uses its own clock.
        clock = self._node.clock
        now_us = clock.now_us() if self._node.core.role == LEADER else clock.raw_us()
        return _SCHEDULED, (now_us, now_us, now_us)

    def is_due(self, election: DueElection) -> bool:
        return election.status not in UNCOUNTED or starts_by_itself(election.definition)

    async def work(self, connection: Connection, election: DueElection) -> None:
        name, core = election.election, self._node.core
        if self.leads(election):
            await self.record(_next_step(election))
        elif core.role != LEADER:
            waiting = name, election.status, core.leader
            self._looks[waiting] += 1
            if self._looks[waiting] * POLL_S >= OVERDUE_S:
                del self._looks[waiting]
                self._node.office.doubt("the leader does not open or close an election on time")


def _next_step(election: DueElection) -> c.Command:
    name = election.election
    if election.status == SCHEDULED:
        return c.StartElection(name)
    return c.CloseElection(name, b"") if election.status == OPEN else c.AllowCount(name, b"")
