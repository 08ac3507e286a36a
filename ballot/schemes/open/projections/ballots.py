"""The published ballots of a named vote, with their voters' weights and groups."""

from collections.abc import AsyncIterator
from dataclasses import dataclass

from ....projections.db.rows import Connection, fetch
from ....voting.franchise import Franchise
from ....voting.weight import joined

PAGE = 500

_BALLOTS = """
select named.voter, coalesce(named.ballot, '') as ballot, roll.weight, coalesce(roll.decimals, 0) as decimals,
       coalesce(roll.group, '') as group,
       (select used_by from proxies where election = roll.election and voter = roll.voter) as holder
from named_ballots as named cross join lateral (
    select * from roll where election = %b and voter = named.voter offset 0) as roll
where named.eid = %b and named.voter > %b order by named.voter limit %b"""


@dataclass(frozen=True, slots=True)
class BallotRow:
    """`holder` cast it by proxy."""

    voter: bytes
    ballot: bytes
    weight: int
    decimals: int
    group: str
    holder: bytes | None

    @property
    def franchise(self) -> Franchise:
        return Franchise(joined(self.weight, self.decimals), self.group)


async def published_ballots(connection: Connection, election: bytes, eid: bytes) -> AsyncIterator[list[BallotRow]]:
    """All of them, a page at a time."""
    after = b""
    while page := await fetch(connection, BallotRow, _BALLOTS, (election, eid, after, PAGE)):
        yield page
        after = page[-1].voter
