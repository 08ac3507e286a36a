"""Where a voting code's key is on a roll, or was; and what else an election with codes is asked."""

from dataclasses import dataclass, replace

from ...voting.tables import Orders
from ..db.private import PrivateReader
from ..db.rows import Connection, column, fetch, select
from .erased import erased_among

MOST_PLACES = 1000
"""More than the votes of a meeting."""


@dataclass(frozen=True, slots=True)
class CodePlace:
    """`in_force`: the voter is on the roll and on its meeting's list, is not erased, and has no newer code.

    `used`: the voter has voted, or begun to. `nameless_in`: the election or its meeting, if that is over and has no
    details of the voter. Only then can the voter have been erased.
    """

    election: bytes
    voter: bytes
    in_force: bool
    used: bool
    nameless_in: bytes | None


# No joins: without statistics PostgreSQL would read every roll.
_ON_ROLL = """coalesce((select key = {0}.key and weight is not null from roll
                        where election = {0}.election and voter = {0}.voter), false)"""
_ON_LIST = f"""coalesce((select {_ON_ROLL.format("listed")} from code_keys as listed
                         where listed.election = vote.meeting and listed.key = codes.key), false)"""
_IN_FORCE = f"""({_ON_ROLL.format("codes")} and coalesce((select {_ON_LIST} from elections as vote
                 where vote.election = codes.election and vote.meeting <> vote.election), true))"""
_NAMELESS_IN = """(
    select election from elections as host
    where election = (select coalesce(meeting, election) from elections where election = codes.election)
      and status in ('tallied', 'cancelled')
      and (select true from roll_tags where election = host.election and voter = codes.voter limit 1) is null)"""
_PLACES = f"""
select election, voter, {_IN_FORCE} as in_force, {_NAMELESS_IN} as nameless_in,
       exists (select from participation where voter = codes.voter
                                         and eid = (select eid from elections where election = codes.election)) as used
from code_keys as codes where login = %(login)b"""


_THERE = "and election in (%(election)b, (select meeting from elections where election = %(election)b))"


async def places(connection: Connection, private: PrivateReader, login: bytes) -> list[CodePlace]:
    """The newest first."""
    query = f"{_PLACES} order by codes.at desc limit {MOST_PLACES}"
    found = await fetch(connection, CodePlace, query, {"login": login})
    holders = {(place.nameless_in, place.voter) for place in found}
    erased = {holder for holder in holders if await _is_erased(connection, private, *holder)}
    return [replace(place, in_force=False) if (place.nameless_in, place.voter) in erased else place for place in found]


async def is_in_force(connection: Connection, private: PrivateReader, login: bytes, election: bytes | None) -> bool:
    """Whether this login's code is good in this election or in its meeting; without one, in any."""
    where = _THERE if election else ""
    query = f"select {_NAMELESS_IN}, voter from code_keys as codes where login = %(login)b {where} and {_IN_FORCE}"
    for nameless_in, voter in set(await select(connection, query, {"login": login, "election": election})):
        if not await _is_erased(connection, private, nameless_in, voter):
            return True
    return False


async def _is_erased(connection: Connection, private: PrivateReader, nameless_in: bytes | None, voter: bytes) -> bool:
    return bool(nameless_in and await erased_among(connection, private, nameless_in, [voter]))


async def holders(connection: Connection, logins: list[bytes]) -> list[tuple[bytes, bytes, bytes]]:
    """(election, voter, key) wherever one of these codes is on a roll, even that of an erased voter."""
    query = f"select election, voter, key from code_keys as codes where login = any(%b) and {_IN_FORCE}"
    return [(election, voter, key) for election, voter, key in await select(connection, query, (logins,))]


async def last_holders(connection: Connection, election: bytes, keys: list[bytes]) -> list[bytes]:
    """The voters who got these keys last, whether they still have them or not."""
    query = "select voter from code_keys where election = %b and key = any(%b)"
    return await column(connection, query, (election, keys))


async def has_names(connection: Connection, election: bytes) -> bool:
    """Whether the nodes know a number, name or address of anybody who is on this roll, or was."""
    query = "select 1 from roll_tags where election = %b and address_at is not null limit 1"
    return bool(await column(connection, query, (election,)))


async def orders(connection: Connection, election: bytes) -> Orders:
    query = "select number, digest, codes_added, codes_replaced from orders where election = %b"
    return Orders(election, *next(iter(await select(connection, query, (election,))), ()))
