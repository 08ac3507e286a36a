"""A meeting is one list of members, and a series of ordinary elections: its votes. `roll_call.py` opens these.

The list is a draft that never opens, so that members, codes, trustees, committee and mail are those of any election. It
is cancelled when the meeting ends, and its people can then be erased.
"""

from collections.abc import Iterable
from typing import Annotated, Literal

from msgspec import Meta
from msgspec.structs import asdict

from ...ledger.decision import Known
from ...ledger.format.entry import Entry
from ...ledger.format.frame import frame_hash
from .. import tables as t
from ..labels import label_of
from ..life_cycle import CANCELLED, DRAFT, IN_MEETING, Status, When
from ..state import Place, Plus, View, clear, put
from .book import Changes, Decided, Denied, Violation, change, decision, election_of, happens, organised_by, rule
from .closing import ElectionCancelled, ElectionClosed
from .messages import Cause, Command, Event, Id, Name, PrivatePart
from .roll import weight_of
from .topic import Topic

TOPIC = Topic(
    findings={"ballots": "UnknownMeeting OutsideMeeting AgendaWrongly VoteRunning"},
    refusals={
        "UnknownMeeting": (404, "There is no such meeting"),
        "MeetingNotBegun": (409, "The meeting has not begun"),
        "MeetingEnded": (410, "The meeting has ended"),
        "VoteRunning": (409, "A vote of the meeting is open"),
        "AgendaFull": (409, "The agenda has no more room"),
        "BadAgenda": (422, "These are not the votes of the meeting"),
    },
)

MOST_VOTES = 500
"""Also those that were dropped."""


def meeting_rows(said: CallMeeting | MeetingCalled) -> list[Place]:
    return [t.Meeting.place(said.election)]


def meeting_of(view: View, election: bytes) -> t.Meeting:
    found = view.get(t.Meeting, election)
    if found is None:
        raise Violation("UnknownMeeting", "this is an election, and no meeting", refusal="UnknownMeeting")
    return found


def _version(content: bytes) -> int:
    """No table counts the changes of a quorum or an agenda, so their content stands for them. JSON holds 48 bits."""
    return int.from_bytes(frame_hash("version", content)[:6])


def quorum_version(quorum: str, quorum_by: str) -> int:
    return _version(f"{quorum_by} {quorum}".encode())


def agenda_version(votes: Iterable[bytes]) -> int:
    """Of all votes of a meeting: first those that were opened, in that order, then the agenda."""
    return _version(b"".join(votes))


# -- calling a meeting, and changing its quorum


class CallMeeting(Command, frozen=True):
    """`version`: the `quorum_version` that this replaces."""

    command: bytes
    election: bytes
    organiser: bytes
    quorum: Name
    quorum_by: Literal["heads", "weight"]
    version: int | None = None


@TOPIC.event(Cause.ORGANISER, IN_MEETING, correction=None, since=3)
class MeetingCalled(Event, frozen=True, kw_only=True):
    """`quorum`: so many members must be present, as a number or a share of all. Empty for none. It binds no count."""

    election: Id
    quorum: Name
    quorum_by: Literal["heads", "weight"]


@decision(meeting_rows)
def call_meeting(view: View, cmd: CallMeeting, now_us: int) -> Decided:
    organised_by(view, cmd.election, cmd.organiser)
    known = view.get(t.Meeting, cmd.election)
    if known and (known.quorum, known.quorum_by) == (cmd.quorum, cmd.quorum_by):
        return Known(known.at)
    if known and cmd.version not in (None, quorum_version(known.quorum, known.quorum_by)):
        raise Denied("DraftChanged", "somebody changed the quorum meanwhile: read it again, and repeat your change")
    event = MeetingCalled(command=cmd.command, election=cmd.election, quorum=cmd.quorum, quorum_by=cmd.quorum_by)
    return happens(event)


@rule()
def a_vote_is_no_meeting(view: View, event: MeetingCalled, now_us: int) -> None:
    if election_of(view, event.election).meeting not in (b"", event.election):
        raise Violation("AgendaWrongly", "a vote of a meeting cannot be a meeting")


@change
def called(event: MeetingCalled, entry: Entry) -> Changes:
    yield put(t.Election, event.election, meeting=event.election)
    yield put(t.Meeting, event.election, quorum=event.quorum, quorum_by=event.quorum_by)


# -- the agenda. A vote is amended and dropped as any draft is amended and cancelled.


class AddVote(Command, frozen=True):
    """Puts the draft `vote` at the end of the agenda."""

    command: bytes
    election: bytes
    organiser: bytes
    vote: bytes


@TOPIC.event(Cause.ORGANISER, IN_MEETING, correction=None, since=3)
class VoteAdded(Event, frozen=True, kw_only=True):
    election: Id
    vote: Id

    def labels(self) -> bytes:
        return label_of(self.election) + label_of(self.vote)


class OrderAgenda(Command, frozen=True):
    """`votes` are all that the meeting has. `version`: the `agenda_version` that this replaces."""

    command: bytes
    election: bytes
    organiser: bytes
    votes: list[bytes]
    version: int | None = None


@TOPIC.event(Cause.ORGANISER, IN_MEETING, correction=None, since=3)
class AgendaOrdered(Event, frozen=True, kw_only=True):
    """These come first, in this order."""

    election: Id
    votes: Annotated[list[Id], Meta(max_length=MOST_VOTES)]


def _vote_rows(said: AddVote | VoteAdded) -> list[Place]:
    return [t.Meeting.place(said.election), t.Election.place(said.vote)]


def _agenda_rows(said: OrderAgenda | AgendaOrdered) -> list[Place]:
    return [t.Meeting.place(said.election), *map(t.Election.place, said.votes)]


@decision(_vote_rows)
def add_vote(view: View, cmd: AddVote, now_us: int) -> Decided:
    organised_by(view, cmd.election, cmd.organiser)
    if meeting_of(view, cmd.election).votes >= MOST_VOTES:
        raise Denied("AgendaFull", f"a meeting has at most {MOST_VOTES} votes")
    return happens(VoteAdded(command=cmd.command, election=cmd.election, vote=cmd.vote))


@rule(_vote_rows)
def a_vote_is_a_draft_of_the_same_organiser(view: View, event: VoteAdded, now_us: int) -> None:
    meeting_of(view, event.election)
    vote = election_of(view, event.vote)
    if vote.meeting or vote.status is not Status.DRAFT or vote.organiser != election_of(view, event.election).organiser:
        raise Violation("AgendaWrongly", "the vote is in a meeting already, no draft, or another organiser's")


@decision(_agenda_rows)
def order_agenda(view: View, cmd: OrderAgenda, now_us: int) -> Decided:
    organised_by(view, cmd.election, cmd.organiser)
    if cmd.version is not None:
        _require_agenda_unchanged(view, cmd)
    return happens(AgendaOrdered(command=cmd.command, election=cmd.election, votes=cmd.votes))


def _require_agenda_unchanged(view: View, cmd: OrderAgenda) -> None:
    """An order that is in force already undoes nothing. So a request can be sent again."""
    found = (view.get(t.Election, name) for name in set(cmd.votes) - {cmd.election})
    votes = [vote for vote in found if vote and vote.meeting == cmd.election]
    votes.sort(key=lambda vote: (not vote.opened_at, vote.opened_at, vote.position))
    order, waiting = [vote.election for vote in votes], [vote.election for vote in votes if not vote.opened_at]
    is_in_force = [name for name in cmd.votes if name in waiting] == waiting
    if len(votes) != meeting_of(view, cmd.election).votes or not (is_in_force or cmd.version == agenda_version(order)):
        raise Denied("DraftChanged", "somebody changed the agenda meanwhile: read it again, and repeat your change")


@rule(_agenda_rows)
def an_agenda_has_votes_of_its_meeting(view: View, event: AgendaOrdered, now_us: int) -> None:
    meeting_of(view, event.election)
    found = (view.get(t.Election, name) for name in event.votes if name != event.election)
    if len({vote.election for vote in found if vote and vote.meeting == event.election}) < len(event.votes):
        raise Violation("AgendaWrongly", "a vote is named twice, or is not of this meeting", refusal="BadAgenda")


@change
def vote_added(event: VoteAdded, entry: Entry) -> Changes:
    yield put(t.Election, event.vote, meeting=event.election, position=MOST_VOTES + entry.index)
    yield put(t.Meeting, event.election, votes=Plus(1))


@change
def agenda_ordered(event: AgendaOrdered, entry: Entry) -> Changes:
    for position, vote in enumerate(event.votes):
        yield put(t.Election, vote, position=position)


# -- beginning and ending


class BeginMeeting(Command, frozen=True):
    """The leader sets `has_corrected_rules`. A meeting that began without it keeps the rules of version 0.5."""

    command: bytes
    election: bytes
    organiser: bytes
    title: Name
    has_corrected_rules: bool = False


@TOPIC.event(Cause.ORGANISER, IN_MEETING, correction=None, since=3)
class MeetingBegan(Event, frozen=True, kw_only=True):
    """It has the title, because the list's draft is never shown."""

    election: Id
    title: Name

    class Private(PrivatePart, frozen=True):
        has_corrected_rules: bool  # As in the command.


class EndMeeting(Command, frozen=True):
    command: bytes
    election: bytes
    organiser: bytes


@TOPIC.event(
    Cause.ORGANISER, When({DRAFT}, "OutsideMeeting", "MeetingEnded", leads_to={CANCELLED}), correction=None, since=3
)
class MeetingEnded(Event, frozen=True, kw_only=True):
    election: Id


@decision(meeting_rows)
def begin(view: View, cmd: BeginMeeting, now_us: int) -> Decided:
    election, meeting = organised_by(view, cmd.election, cmd.organiser), meeting_of(view, cmd.election)
    if meeting.began_us and election.status is Status.DRAFT:
        return Known(meeting.at)
    mark = MeetingBegan.Private(has_corrected_rules=True) if cmd.has_corrected_rules else None
    return happens(MeetingBegan(command=cmd.command, election=cmd.election, title=cmd.title), mark)


def _open_vote_rows(said: EndMeeting | MeetingEnded) -> list[Place]:
    return [t.OpenVote.place(said.election)]


@decision(meeting_rows, _open_vote_rows)
def end(view: View, cmd: EndMeeting, now_us: int) -> Decided:
    election, _ = organised_by(view, cmd.election, cmd.organiser), meeting_of(view, cmd.election)
    if election.status is Status.CANCELLED:
        return Known(election.at)
    return happens(MeetingEnded(command=cmd.command, election=cmd.election))


@rule(meeting_rows)
def a_meeting_begins_once(view: View, event: MeetingBegan | MeetingEnded, now_us: int) -> None:
    if meeting_of(view, event.election).began_us and isinstance(event, MeetingBegan):
        raise Violation("OutsideMeeting", "the meeting has begun before")


@rule(_open_vote_rows)
def a_meeting_ends_after_its_vote(view: View, event: MeetingEnded, now_us: int) -> None:
    require_no_open_vote(view, event.election)


@change
def began(event: MeetingBegan, entry: Entry) -> Changes:
    yield put(t.Meeting, event.election, title=event.title, began_us=entry.time_us)


@change
def ended(event: MeetingEnded, entry: Entry) -> Changes:
    yield put(t.Election, event.election, status=Status.CANCELLED)
    yield put(t.Meeting, event.election, ended_us=entry.time_us)


def require_not_ended(view: View, election: bytes) -> None:
    if election_of(view, election).status is not Status.DRAFT:
        raise Violation("OutsideMeeting", "the meeting has ended", refusal="MeetingEnded")


def require_running(view: View, election: bytes) -> None:
    require_not_ended(view, election)
    if not meeting_of(view, election).began_us:
        raise Violation("OutsideMeeting", "the chair has not begun the meeting yet", refusal="MeetingNotBegun")


# -- one vote is open at a time


def require_no_open_vote(view: View, election: bytes) -> None:
    if view.get(t.OpenVote, election):
        raise Violation("VoteRunning", "a vote of this meeting is open: close it first", refusal="VoteRunning")


@change
def vote_over(event: ElectionClosed | ElectionCancelled, entry: Entry) -> Changes:
    yield clear(t.OpenVote, vote=event.election)


# -- who is present


class MarkAttendance(Command, frozen=True):
    """`by` is an organiser. Empty if the member says it."""

    command: bytes
    election: bytes
    by: bytes
    voter: bytes
    present: bool


@TOPIC.event(Cause.ORGANISER, IN_MEETING, correction=None, since=3)
class AttendanceChanged(Event, frozen=True, kw_only=True):
    election: Id
    voter: Id
    present: bool
    by: bytes


def has_come(view: View, election: bytes, voter: bytes) -> bool:
    known = view.get(t.Attendance, election, voter)
    return bool(known and known.since_us)


def _member_rows(said: MarkAttendance | AttendanceChanged) -> list[Place]:
    return [t.Meeting.place(said.election), t.Voter.place(said.election, said.voter)]


@decision(_member_rows, lambda cmd: [t.Attendance.place(cmd.election, cmd.voter)])
def mark_attendance(view: View, cmd: MarkAttendance, now_us: int) -> Decided:
    if cmd.by:
        organised_by(view, cmd.election, cmd.by)
    require_running(view, cmd.election)
    known = view.get(t.Attendance, cmd.election, cmd.voter)
    if known and known.present == cmd.present:
        return Known(known.at)
    if not (known or cmd.present) and weight_of(view, cmd.election, cmd.voter):
        return Known(meeting_of(view, cmd.election).at)  # The entry would count the member among those who came.
    return happens(AttendanceChanged(**asdict(cmd)))


@rule(_member_rows)
def members_come_and_go_while_the_meeting_runs(view: View, event: AttendanceChanged, now_us: int) -> None:
    require_running(view, event.election)
    if not weight_of(view, event.election, event.voter):
        raise Violation("NotOnRoll", "the voter is not on the list of this meeting", refusal="NotOnRoll")


@rule(lambda event: [t.Meeting.place(event.election)])
def nobody_arrives_at_an_adjourned_meeting(view: View, event: AttendanceChanged, now_us: int) -> None:
    meeting = view.get(t.Meeting, event.election)
    if event.present and meeting and meeting.adjourned_us:
        raise Violation("InvalidAdjournment", "the meeting is adjourned", refusal="MeetingAdjourned")


@change
def attendance_changed(event: AttendanceChanged, entry: Entry) -> Changes:
    yield put(t.Attendance, event.election, event.voter, present=event.present, since_us=entry.time_us)
