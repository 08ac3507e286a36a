"""What has changed for a meeting's members since a given entry, so that only their own phones need to be told."""

import sys
from typing import NamedTuple

import msgspec

from ...voting.readable import EventFilter
from .. import event_index
from ..db.rows import Connection, column, fetch, select


class MemberChange(NamedTuple):
    """Entry `at` changed which ballots this member's login has. `holder` is that of the member's proxy."""

    voter: bytes
    at: int
    holder: bytes | None


class Mark(NamedTuple):
    """The newest word on a member's attendance. `present` is None if it was retracted."""

    voter: bytes
    at: int
    present: bool | None


# A member who is added to a mailbox concerns the members who already use it.
_CHANGES = """
with listed as (select voter, at from roll where election = %(election)b and at > %(since)s),
changed as (
    select voter, at from listed
    union all
    select other.voter, listed.at from listed
    cross join lateral (select mailbox from roll_tags where election = %(election)b and voter = listed.voter
                        offset 0) as own
    cross join lateral (select voter from roll_tags where election = %(election)b and mailbox = own.mailbox
                        and voter <> listed.voter offset 0) as other
    union all
    select voter, at from proxies where election = %(election)b and at > %(since)s)
select voter, max(at) as at,
       (select holder from proxies where election = %(election)b and voter = changed.voter) as holder
from changed group by voter"""


async def changes(connection: Connection, meeting: bytes, since: int) -> list[MemberChange]:
    """Changes of the list and of proxies."""
    return await fetch(connection, MemberChange, _CHANGES, {"election": meeting, "since": since})


async def marks(connection: Connection, meeting: bytes, since: int) -> list[Mark]:
    query = """select voter, at, case when since_us > 0 then present is true end as present
               from attendance where election = %b and at > %s"""
    return await fetch(connection, Mark, query, (meeting, since))


async def voters(connection: Connection, vote: bytes, since: int) -> list[tuple[bytes, int, bool]]:
    """(voter, entry, online) of those who began to vote online since then, and of all who are ticked off now."""
    query = """select voter, voted_at, online from participation
               where eid = (select eid from elections where election = %b) and (voted_at > %s or not online)"""
    return [(voter, at, online) for voter, at, online in await select(connection, query, (vote, since))]


async def is_by_committee(connection: Connection, meeting: bytes, mark: Mark) -> bool:
    """Tells whether the chair made this mark since the meeting last resumed. An adjournment clears the whole room."""
    wanted = EventFilter(frozenset(("MeetingAdjourned", "MeetingResumed")), meeting)
    newest = await event_index.find(connection, wanted, 0, sys.maxsize, 1, newest_first=True)
    for entry, _ in await event_index.read(connection, newest):
        if entry.kind == "MeetingAdjourned" or entry.index > mark.at:
            return False
    [public] = await column(connection, "select public from ledger_entry where index = %s", (mark.at,))
    return bool(msgspec.msgpack.decode(public).get("by"))
