"""The leader ends the count of a vote that was annulled before anybody could read its ballots."""

from collections.abc import Sequence
from typing import Any, LiteralString

from ...voting.election.annulment import AbandonCount
from ..db.rows import Connection
from ..scheme import node_scheme_of
from .duty import DueElection, Duty

_DUE = """
select elections.*, (select max(index) from ledger_applied) as applied from elections
where status in ('closed', 'published') and annulled_at > 0"""


class Abandoning(Duty[DueElection]):
    """After an annulment the leader accepts no more keys or shares, so what cannot be read now never can."""

    name = "abandoning"
    row = DueElection
    after = ("VoteAnnulled",)

    def due(self) -> tuple[LiteralString, Sequence[Any]]:
        return _DUE, ()

    async def work(self, connection: Connection, election: DueElection) -> None:
        scheme = await node_scheme_of(connection, election.election)
        if self.leads(election) and not (election.published_at and await scheme.is_readable(connection, election)):
            await self.record(AbandonCount(election.election))
