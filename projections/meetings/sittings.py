"""Reads when a meeting was adjourned and resumed. Tables keep only the present adjournment, so this reads the log."""

from ...ledger.format.entry import parse
from ...voting.meetings.sittings import Adjournment, SittingSpan, sitting_spans
from ..db.rows import Connection, select
from .meetings import MeetingRow

_ADJOURNMENTS = """
select header, public from ledger_entry
where index between (select began_at from meeting_progress where election = %(meeting)b)
                and (select at from meetings where election = %(meeting)b)
  and kind in ('MeetingAdjourned', 'MeetingResumed') and position(%(meeting)b in substring(public for 500)) > 0
order by index"""


async def read_adjournments(connection: Connection, meeting: bytes) -> list[Adjournment]:
    adjournments: list[Adjournment] = []
    for header, public in await select(connection, _ADJOURNMENTS, {"meeting": meeting}):
        entry = parse(header, public)
        is_adjourned = bool(adjournments) and adjournments[-1].resumed_us is None
        if entry.kind == "MeetingAdjourned" and not is_adjourned:
            adjournments.append(Adjournment(entry.time_us))
        elif entry.kind == "MeetingResumed" and is_adjourned:
            adjournments[-1] = adjournments[-1]._replace(resumed_us=entry.time_us)
    return adjournments


async def read_spans(connection: Connection, meeting: MeetingRow) -> list[SittingSpan]:
    adjournments = await read_adjournments(connection, meeting.election)
    return sitting_spans(meeting.sittings, adjournments, meeting.began_us or None, meeting.ended_us or None)
