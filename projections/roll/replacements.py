"""The ids that corrections have given one member of a roll."""

from collections.abc import Iterable, Set

from ...ledger.format.entry import decode_map
from ...voting.election.replacements import Replaced, is_from_list
from ..db.rows import Connection, select

_LINKS = """
with recursive linked (voter) as (
    select unnest(%(voters)b::bytea[])
    union select other.voter from linked cross join lateral (
        select successor as voter from replacements where election = %(election)b and voter = linked.voter
        union all select voter from replacements where election = %(election)b and successor = linked.voter
        offset 0) as other)
select link.* from linked cross join lateral (
    select voter, successor from replacements where election = %(election)b and voter = linked.voter
    offset 0) as link"""
_ENTRIES = """
select link.* from unnest(%(voters)b::bytea[]) as named (voter) cross join lateral (
    select voter, successor, public from replacements join ledger_entry on index = at
    where election = %(election)b and voter = named.voter offset 0) as link"""


async def links(connection: Connection, election: bytes, voters: Iterable[bytes]) -> list[Replaced]:
    """Every correction of the members who have one of these ids, or had it."""
    rows = await select(connection, _LINKS, {"election": election, "voters": list(voters)})
    return [Replaced(*row) for row in rows]


async def made_by_lists(connection: Connection, election: bytes, voters: Iterable[bytes]) -> set[Replaced]:
    """Those corrections of these ids that came from a list."""
    rows = await select(connection, _ENTRIES, {"election": election, "voters": list(voters)})
    return {Replaced(old, new) for old, new, public in rows if is_from_list(decode_map(public)["command"])}


async def newest_ids(connection: Connection, election: bytes) -> dict[bytes, bytes]:
    """The id that each corrected member has now, by any of their ids."""
    newest: dict[bytes, bytes] = {}
    query = "select voter, successor from replacements where election = %b order by at desc"
    for voter, successor in await select(connection, query, (election,)):
        newest.setdefault(voter, newest.setdefault(successor, successor))
    return newest


class Links:
    """Corrections, as a graph of ids."""

    def __init__(self, known: Iterable[Replaced] = ()) -> None:
        self._neighbours: dict[bytes, set[bytes]] = {}
        self.add(known)

    @property
    def voters(self) -> Set[bytes]:
        return self._neighbours.keys()

    def add(self, known: Iterable[Replaced]) -> None:
        for old, new in known:
            self._neighbours.setdefault(old, set()).add(new)
            self._neighbours.setdefault(new, set()).add(old)

    def others(self, voter: bytes) -> frozenset[bytes]:
        """The other ids that corrections have given this member."""
        found, waiting = {voter}, [voter]
        while waiting:
            new = self._neighbours.get(waiting.pop(), set()) - found
            found |= new
            waiting += new
        return frozenset(found - {voter})
