"""What is asked about proxies: who gave one to whom, and how many there are."""

from dataclasses import dataclass

from ...voting.tables import ProxyCount
from ..db.rows import Connection, column, fetch, select


def is_present(meeting: str, voter: str) -> str:
    """A condition on two columns: this member is in the room. In an ordinary election nobody is."""
    return f"coalesce((select present from attendance where election = {meeting} and voter = {voter}), false)"


IS_REPRESENTED = f"""({is_present("proxies.election", "proxies.holder")}
                      and not {is_present("proxies.election", "proxies.voter")})"""
"""A condition on a row of `proxies`: the holder is at the meeting, and the member is not."""


@dataclass(frozen=True, slots=True)
class ProxyRow:
    """`given_by`: an organiser, or empty. `used`: the holder voted with it, in a meeting for any of its votes.

    `holder_agreed`: the holder once agreed to hold everybody's proxies.
    """

    voter: bytes
    holder: bytes
    signer: bytes
    given_by: bytes
    given_us: int
    turn: int
    used: bool
    is_represented: bool
    instructed_at: int | None
    is_present: bool
    is_directed: bool
    holder_agreed: bool
    contests_at: int | None


_IN_FORCE = f"""
select voter, holder, signer, given_by, given_us, turn, instructed_at, {IS_REPRESENTED} as is_represented,
       {is_present("proxies.election", "proxies.voter")} as is_present, contests_at,
       directed is true or contests_at is not null as is_directed,
       (select agreed_at > 0 from proxies as holding
        where election = proxies.election and voter = proxies.holder) is true as holder_agreed,
       exists (select from elections cross join lateral (
                   select from proxies as use where election = elections.election and voter = proxies.voter
                                                and used_by = proxies.holder offset 0) as use
               where elections.election = proxies.election or elections.meeting = proxies.election) as used
from proxies where election = %(election)b and holder is not null"""


async def in_force(connection: Connection, election: bytes, of: list[bytes] | None = None) -> list[ProxyRow]:
    """The oldest first. Perhaps only those that these members gave or hold."""
    theirs = "" if of is None else "and (voter = any(%(of)b::bytea[]) or holder = any(%(of)b::bytea[]))"
    query = f"{_IN_FORCE} {theirs} order by given_us, voter"
    return await fetch(connection, ProxyRow, query, {"election": election, "of": of})


async def used(connection: Connection, election: bytes) -> list[tuple[bytes, bytes]]:
    """(member, holder) of each vote that a holder cast, by holder."""
    query = "select voter, used_by from proxies where election = %b and used_by is not null order by used_by, voter"
    return [(voter, holder) for voter, holder in await select(connection, query, (election,))]


async def turn(connection: Connection, election: bytes, voter: bytes) -> int:
    query = "select coalesce(turn, 0) from proxies where election = %b and voter = %b"
    return next(iter(await column(connection, query, (election, voter))), 0)


async def open_turns(connection: Connection, election: bytes, pairs: list[tuple[bytes, bytes]]) -> dict[bytes, int]:
    """Of each (member, holder) the member's turn, if both are on the roll and the member has not voted."""
    query = """
select asked.voter, coalesce((select turn from proxies where election = %(election)b and voter = asked.voter), 0)
from unnest(%(voters)b::bytea[], %(holders)b::bytea[]) as asked (voter, holder)
where (select weight from roll where election = %(election)b and voter = asked.voter) is not null
  and (select weight from roll where election = %(election)b and voter = asked.holder) is not null
  and (select true from participation
       where eid = (select eid from elections where election = %(election)b) and voter = asked.voter) is null"""
    values = {"election": election, "voters": [one for one, _ in pairs], "holders": [one for _, one in pairs]}
    return dict(await select(connection, query, values))


async def is_recorded(connection: Connection, command: bytes) -> bool:
    return bool(await select(connection, "select from commands where command = %b", (command,)))


async def count(connection: Connection, election: bytes) -> ProxyCount:
    query = "select coalesce(given, 0), coalesce(used, 0) from proxy_counts where election = %b"
    return ProxyCount(election, *next(iter(await select(connection, query, (election,))), ()))


async def represented(connection: Connection, meeting: bytes) -> list[bytes]:
    """The members who are not at the meeting, and whose holder is."""
    query = f"select voter from proxies where election = %b and holder is not null and {IS_REPRESENTED}"
    return await column(connection, query, (meeting,))


async def named_at(connection: Connection, election: bytes, voters: list[bytes]) -> set[tuple[int | None, bytes]]:
    """For each of these voters the entry whose private part says who that is, as `PrivateReader.members` takes it."""
    query = """select (select address_at from roll_tags where election = %b and voter = asked.voter), voter
               from unnest(%b::bytea[]) as asked (voter)"""
    return {(index, voter) for index, voter in await select(connection, query, (election, voters))}
