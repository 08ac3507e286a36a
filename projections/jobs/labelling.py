"""The leader begins the labels in an upgraded log: see `voting/election/labelling.py`."""

from collections.abc import Sequence
from typing import Any, LiteralString

from ...ledger.raft.core import LEADER
from ...voting.election.labelling import BeginLabels
from ..db.rows import Connection
from .duty import DueWork, Duty

_DUE = """
select ''::bytea as election
where not exists (select from labelling)
  and not exists (select from elections where status in ('open', 'closed', 'published'))
  and not exists (select from meetings
                  where began_us > 0 and coalesce(ended_us, 0) = 0 and coalesce(adjourned_us, 0) = 0)"""


class Labelling(Duty[DueWork]):
    """It waits until every node is upgraded, no election is open or being counted, and no meeting sits."""

    name = "labelling"
    row = DueWork

    def due(self) -> tuple[LiteralString, Sequence[Any]]:
        return _DUE, ()

    async def run(self, shared_connection: Connection) -> None:
        """Stays on the shared connection, because its work needs none."""
        while True:
            for work in await self._poll(shared_connection):
                await self.serve(shared_connection, work)

    async def look(self, connection: Connection) -> Sequence[DueWork]:
        is_ready = self._node.core.role == LEADER and self._node.version.current >= BeginLabels.since
        return await super().look(connection) if is_ready else ()

    async def work(self, connection: Connection, election: DueWork) -> None:
        await self.record(BeginLabels())
