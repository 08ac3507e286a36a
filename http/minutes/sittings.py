"""What the minutes say of each sitting of a meeting that had several, and which business it dealt with."""

from collections.abc import Iterator
from datetime import datetime

from ...ledger.format.base64url import b64
from ...projections.meetings.past_presence import SittingAttendance
from ...reports.document import FactsBlock, TextBlock
from ...voting.definitions.moment import from_time, to_time
from ...voting.meetings.sittings import SittingSpan, sitting_at_time
from .record import MeetingRecord, MinutesRecord
from .sheet import Fact, MinutesSheet


def is_unheld(meeting: MeetingRecord, span: SittingSpan) -> bool:
    """Tells whether a sitting never began, and no longer can: the meeting is over, or another one was called."""
    return not span.began_us and (meeting.view.state == "ended" or span.sitting.number < len(meeting.sittings))


def sitting_numbers(record: MinutesRecord, meeting: MeetingRecord) -> dict[str, int]:
    """Returns the sitting that dealt with each vote and item, by its id. It omits whatever is left."""
    sittings = [attendance.span.sitting for attendance in meeting.sittings]
    times: dict[str, datetime | None] = {vote.id: vote.results.began for vote in record.votes}
    times |= {item.id: item.election.declared_at for item in record.without_vote}
    numbers = {b64(item.id): item.sitting for item in meeting.agenda.items if item.sitting}
    return numbers | {name: sitting_at_time(sittings, from_time(time)).number for name, time in times.items() if time}


def sitting_state(sheet: MinutesSheet, meeting: MeetingRecord, span: SittingSpan) -> Iterator[TextBlock]:
    """Says so if a sitting was only called."""
    if not span.began_us:
        yield TextBlock(
            sheet.words("minutes.sitting.unheld" if is_unheld(meeting, span) else "minutes.sitting.awaited")
        )


def sitting_facts(sheet: MinutesSheet, meeting: MeetingRecord, attendance: SittingAttendance) -> FactsBlock:
    """States a sitting's place, times, quorum and attendance."""
    span = attendance.span
    facts: list[Fact] = [("minutes.place", meeting.agenda.place_of(span.sitting.number))]
    quorum: Fact = ("minutes.sitting.quorum", _quorum(sheet, meeting, attendance))
    if not span.began_us:
        announced = sheet.dated(to_time(span.sitting.opens_us))
        return sheet.facts(*facts, ("minutes.sitting.announced", announced), quorum)
    facts.append(("minutes.began", sheet.dated(to_time(span.began_us))))
    for adjourned_us, resumed_us in meeting.adjournments:
        if span.includes(adjourned_us):
            label = "minutes.sitting.adjourned" if adjourned_us == span.ended_us else "minutes.adjourned"
            facts.append((label, sheet.dated(to_time(adjourned_us))))
        if resumed_us is not None and span.includes(resumed_us):
            facts.append(("minutes.resumed", sheet.dated(to_time(resumed_us))))
    return sheet.facts(*facts, quorum, *_attendance(sheet, attendance))


def _quorum(sheet: MinutesSheet, meeting: MeetingRecord, attendance: SittingAttendance) -> str:
    needed = attendance.presence.needed
    if needed is not None:
        return sheet.words(f"minutes.sitting.quorum.{meeting.view.quorum_by}", count=needed)
    return sheet.words("minutes.sitting.quorum.present") if attendance.span.sitting.number > 1 else ""


def _attendance(sheet: MinutesSheet, attendance: SittingAttendance) -> list[Fact]:
    presence = attendance.presence
    by_proxy = presence.present - attendance.in_person
    has_weights = presence.members_weight != presence.members
    return [
        ("minutes.attended", sheet.share(attendance.in_person, presence.members)),
        ("minutes.attended.proxy", sheet.words.number(by_proxy) if by_proxy else None),
        ("minutes.represented", sheet.share(presence.present_weight, presence.members_weight) if has_weights else None),
    ]
