"""What an organiser sees of a roll, page by page: all of it, or the voters who are looked for.

Numbers, names and addresses are stored only encrypted. So a search has no index: it opens the private parts.
"""

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from typing import NamedTuple

from ...lists.members import searchable
from ...voting.election.addresses import ListedAddress
from ..db.private import PrivateReader
from ..db.rows import Connection, column, fetch
from . import replacements, rolls

Place = tuple[int, bytes]
"""An entry, and a voter in it."""
START: Place = 0, bytes(16)

_CHECKED_AT_ONCE = 1000


@dataclass(frozen=True, slots=True)
class RollRow:
    """One voter, with the weight and group of the organiser's list, even if the opening merged that class.

    `weight`: without its point, and None if the voter was taken off. `added_at`: the entry that put the voter on the
    roll. `address_at`: the entry whose private part has number, name and address now, if any does. `status`: see
    `_STATUS`. `version`: the entry that changed the row last.
    """

    voter: bytes
    weight: int | None
    decimals: int | None
    group: str
    key: bytes | None
    added_at: int
    address_at: int | None
    has_address: bool
    status: str
    version: int
    on_paper: bool
    guest: bool

    @property
    def began(self) -> bool:
        return self.status == "began"


@dataclass(frozen=True, slots=True)
class Wanted:
    """None lets everybody pass."""

    group: str | None = None
    status: str | None = None
    began: bool | None = None
    has_address: bool | None = None


# No joins: PostgreSQL knows nothing about a new election, and would compare every voter with every other. These it
# looks up by the key, and only if they are needed.
_HIDDEN = "from roll_tags where election = roll.election and voter = roll.voter"
_HAS_ADDRESS = f"(select mailbox {_HIDDEN}) is not null"
_BEGAN = "(select true from participation where eid = elections.eid and voter = roll.voter) is not null"
_ON_PAPER = "(select online from participation where eid = elections.eid and voter = roll.voter) is false"
_MAILED = """coalesce((select case state when 'bounced' then 'unreachable' else 'invited' end from mail
                       where election = roll.election and kind = 'invitation' and voter = roll.voter), 'added')"""
_BOUNCED = "select voter from mail where election = %(election)b and kind = 'invitation' and state = 'bounced'"
_GROUP = "case when roll.listed_weight is null then coalesce(roll.group, '') else coalesce(roll.listed_group, '') end"
_STATUS = f"case when {_BEGAN} then 'began' else {_MAILED} end"
_LINES = f"""
select roll.voter, case when roll.weight is not null then coalesce(roll.listed_weight, roll.weight) end as weight,
       case when roll.listed_weight is null then roll.decimals else roll.listed_decimals end as decimals,
       {_GROUP} as group, roll.key, roll.added_at,
       (select address_at {_HIDDEN}) as address_at, {_HAS_ADDRESS} as has_address, {_STATUS} as status,
       roll.at as version, {_ON_PAPER} as on_paper, roll.guest is true as guest"""
_ELECTION = "(select eid from elections where election = %(election)b) as elections"
_IS_WANTED = f"""roll.weight is not null
  and (%(group)t::text is null or {_GROUP} = %(group)t)
  and (%(began)b::boolean is null or ({_BEGAN}) = %(began)b)
  and (%(has_address)b::boolean is null or ({_HAS_ADDRESS}) = %(has_address)b)
  and case when %(status)t::text is null then true
           when %(status)t = 'began' then {_BEGAN}
           when %(status)t = 'unreachable' then roll.voter in ({_BOUNCED}) and not {_BEGAN}
           when {_MAILED} = %(status)t then not {_BEGAN} end"""
_PAGE = f"""{_LINES} from {_ELECTION} cross join lateral (
    select * from roll where election = %(election)b and (added_at, voter) > (%(at)b, %(voter)b) and {_IS_WANTED}
    order by added_at, voter limit %(limit)b) as roll
order by added_at, voter"""
_AMONG = f"""{_LINES} from {_ELECTION} cross join unnest(%(voters)b::bytea[]) with ordinality as asked (voter, place)
cross join lateral (select * from roll where election = %(election)b and voter = asked.voter and {_IS_WANTED}
                    offset 0) as roll
order by place"""
_NAMED = f"""{_LINES} from {_ELECTION} cross join unnest(%(voters)b::bytea[]) as asked (voter)
cross join lateral (select * from roll where election = %(election)b and voter = asked.voter offset 0) as roll"""
_ENTRIES = "select distinct address_at from roll_tags where election = %b and address_at >= %b order by 1"


async def lines(connection: Connection, election: bytes, voters: Sequence[bytes]) -> dict[bytes, RollRow]:
    """These voters, also those who were taken off the roll, unless nothing else is known of them any more."""
    found = await fetch(connection, RollRow, _NAMED, {"election": election, "voters": list(voters)})
    return {row.voter: row for row in found if row.weight or row.address_at or row.key}


async def line(connection: Connection, election: bytes, voter: bytes) -> RollRow | None:
    return (await lines(connection, election, [voter])).get(voter)


class Former(NamedTuple):
    """What a row said earlier. `corrected_to` has the ids that replaced it by hand, and not through a list."""

    details: ListedAddress
    corrected_to: list[bytes]


async def former(
    connection: Connection, private: PrivateReader, election: bytes, voters: Sequence[bytes]
) -> dict[bytes, list[Former]]:
    """What the rows of these voters said before they were corrected, the oldest first."""
    links = replacements.Links(replaced := await replacements.links(connection, election, voters))
    if not links.voters:
        return {}
    gone = [one for one in await rolls.known(connection, election, [], links.voters) if not one.is_on_roll]
    hidden = await private.members(connection, {(one.address_at, one.voter) for one in gone})
    earlier = {voter: Former(details, []) for voter, details in hidden.items()}
    for old, new in set(replaced) - await replacements.made_by_lists(connection, election, earlier):
        if old in earlier:
            earlier[old].corrected_to.append(new)
    added_at = {one.voter: one.added_at for one in gone}
    return {
        voter: [earlier[other] for other in sorted(links.others(voter) & earlier.keys(), key=added_at.__getitem__)]
        for voter in voters
    }


async def page(connection: Connection, election: bytes, wanted: Wanted, after: Place, limit: int) -> list[RollRow]:
    """The voters after a place, in the order of (`added_at`, `voter`)."""
    values = {"election": election, "at": after[0], "voter": after[1], "limit": limit}
    return await fetch(connection, RollRow, _PAGE, values | asdict(wanted))


async def members(connection: Connection, private: PrivateReader, election: bytes) -> list[ListedAddress]:
    """The numbers, names and addresses of everybody on the roll."""
    wanted: set[tuple[int | None, bytes]] = set()
    async for voters in rolls.everybody(connection, election):
        wanted.update((voter.address_at, voter.voter) for voter in voters)
    return list((await private.members(connection, wanted)).values())


async def search(
    connection: Connection, private: PrivateReader, election: bytes, text: str, wanted: Wanted, after: Place, limit: int
) -> list[RollRow]:
    """As `page`, in the order of (`address_at`, `voter`): those whose number, name and address have every word of the
    text, in whatever case and with whatever accents.
    """
    words, entries = searchable(text).split(), await column(connection, _ENTRIES, (election, after[0]))
    found, fitting = list[RollRow](), list[bytes]()

    async def check() -> None:
        values = {"election": election, "voters": fitting} | asdict(wanted)
        found.extend(await fetch(connection, RollRow, _AMONG, values) if fitting else [])
        fitting.clear()

    async for index, listed in private.rolls(connection, entries):
        fitting += sorted(voter for voter in _fitting(listed, words) if (index, voter) > after)
        if len(fitting) >= (_CHECKED_AT_ONCE if wanted != Wanted() else limit):
            await check()
        if len(found) >= limit:
            break
    await check()
    return found[:limit]


def _fitting(listed: Sequence[ListedAddress], words: Sequence[str]) -> list[bytes]:
    text = searchable("\0".join([f"{one.number} {one.name} {one.address}" for one in listed]))
    if not all(word in text for word in words):
        return []
    lines = zip(listed, text.split("\0"), strict=False)
    return [one.voter for one, said in lines if all(word in said for word in words)]
