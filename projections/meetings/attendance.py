"""The comings and goings of a meeting. Tables keep only the newest of each member, so they are read from the log."""

from collections.abc import Collection, Sequence
from typing import Literal, NamedTuple

import msgspec

from ...ledger.format.entry import parse
from ...ledger.turns import in_turns
from ...voting.meetings.attendance import Movement, Period
from ..db.rows import Connection, column, select
from ..roll import paper
from ..roll.replacements import newest_ids
from . import meetings

RETRACTED = "AttendanceRetracted"

# Each of these entries has changed a row that is still there, so the newest row bounds the search.
_ENTRIES = """
select header, public from ledger_entry
where index between (select drafted_at from elections where election = %(election)b)
                and greatest((select max(at) from attendance where election = %(election)b),
                             (select max(at) from proxies where election = %(election)b))
  and kind = any(%(kinds)s) and position(%(election)b in substring(public for 500)) > 0
order by index"""
_REMOVED = """
select voter, header, public from roll join attendance using (election, voter) join ledger_entry on index = roll.at
where election = %b and weight is null and present"""
_KINDS: dict[str, Literal["left", "gave", "took back"]] = {
    "AttendanceChanged": "left",
    RETRACTED: "left",
    "ProxyGiven": "gave",
    "ProxyTakenBack": "took back",
}


class _Fields(msgspec.Struct):
    election: bytes
    voter: bytes
    present: bool = False
    holder: bytes = b""


async def steps(connection: Connection, election: bytes) -> list[Movement]:
    """Oldest first, without the attendance that was retracted. A corrected member has their newest id throughout.
    Whoever was taken off the list has left.
    """
    newest = await newest_ids(connection, election)
    found: list[Movement] = []
    retracted_us: dict[bytes, int] = {}

    def read(row: tuple[bytes, bytes]) -> None:
        try:
            fields = msgspec.msgpack.decode(row[1], type=_Fields)
        except msgspec.MsgspecError:
            return  # It is void.
        if fields.election != election:
            return
        entry = parse(*row)
        fields.voter, fields.holder = (newest.get(member, member) for member in (fields.voter, fields.holder))
        found.append(
            Movement(entry.time_us, "came" if fields.present else _KINDS[entry.kind], fields.voter, fields.holder)
        )
        if entry.kind == RETRACTED:
            retracted_us[fields.voter] = entry.time_us

    await in_turns(read, await select(connection, _ENTRIES, {"election": election, "kinds": list(_KINDS)}))
    for voter, header, public in await select(connection, _REMOVED, (election,)):
        found.append(Movement(parse(header, public).time_us, "left", voter))
    found.sort(key=lambda step: step.time_us)
    return [step for step in found if step.kind != "came" or step.time_us > retracted_us.get(step.voter, 0)]


class Representation(NamedTuple):
    """The proxies in one vote. Each mapping gives the holder of a member.

    `entitled`: the member was represented at the opening, and on the vote's roll. `left_out`: the member was
    represented, and not on that roll. `offline`: the holder voted for the member by hand or on a slip.
    """

    entitled: dict[bytes, bytes]
    left_out: dict[bytes, bytes]
    offline: dict[bytes, bytes]


async def attendees_among(connection: Connection, meeting: bytes, members: Collection[bytes]) -> set[bytes]:
    """Returns those of the members who were marked as present at any time."""
    query = "select voter from attendance where election = %b and voter = any(%b::bytea[])"
    return set(await column(connection, query, (meeting, list(members))))


async def representation(
    connection: Connection, meeting: bytes, periods: Sequence[Period], vote: bytes, opened_us: int
) -> Representation:
    if not (represented := {period.voter for period in periods if period.holder}):
        return Representation({}, {}, {})
    relevant = [period for period in periods if period.voter in represented]
    newest = await newest_ids(connection, meeting)
    roll = {newest.get(voter, voter) for voter in await meetings.on_roll(connection, vote)}
    holders = {period.voter: period.holder for period in relevant if period.holder and period.covers(opened_us)}
    ticks = await paper.ticks(connection, vote)
    ticked_us = {newest.get(voter, voter): tick.time_us for tick in ticks for voter in tick.voters}
    # A member may have arrived since the opening, and a holder may have left before the tellers were done.
    then = holders | {
        period.voter: period.holder for period in relevant if period.covers(ticked_us.get(period.voter, 0))
    }
    return Representation(
        entitled={member: holder for member, holder in holders.items() if member in roll},
        left_out={member: holder for member, holder in holders.items() if member not in roll},
        offline={member: holder for member, holder in then.items() if holder and member in ticked_us},
    )
