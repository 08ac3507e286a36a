"""A member who was marked present by mistake is taken off the attendance. The log keeps both entries."""

from ...ledger.decision import Known
from ...ledger.format.entry import Entry
from .. import tables as t
from ..life_cycle import CANCELLED, IN_MEETING
from ..state import Place, View, put
from .book import Changes, Decided, Denied, Violation, change, decision, election_of, happens, organised_by, rule
from .meetings import has_come, meeting_of, require_no_open_vote, require_running
from .messages import Cause, Command, Event, Id
from .participation import has_voted, has_voted_offline
from .topic import Topic

TOPIC = Topic(
    findings={"ballots": "RetractedWrongly"}, refusals={"TookPart": (409, "The member has taken part in a vote")}
)


class RetractAttendance(Command, frozen=True):
    """`votes`: id and eid of each vote that the meeting has opened."""

    command: bytes
    election: bytes
    organiser: bytes
    voter: bytes
    votes: list[tuple[bytes, bytes]]


@TOPIC.event(Cause.ORGANISER, IN_MEETING, correction=None, since=4)
class AttendanceRetracted(Event, frozen=True, kw_only=True):
    """The member never came. Votes that were opened meanwhile keep their rolls."""

    election: Id
    voter: Id


def _member_rows(said: RetractAttendance | AttendanceRetracted) -> list[Place]:
    meeting = said.election
    return [t.Meeting.place(meeting), t.OpenVote.place(meeting), t.Attendance.place(meeting, said.voter)]


def _participation_rows(cmd: RetractAttendance) -> list[Place]:
    pairs = ((t.Proxy.place(vote, cmd.voter), t.Participation.place(eid, cmd.voter)) for vote, eid in cmd.votes)
    votes = [t.Election.place(vote) for vote, _ in cmd.votes]
    in_meeting = [t.MeetingProgress.place(cmd.election), t.Proxy.place(cmd.election, cmd.voter)]
    return [*in_meeting, *votes, *(place for pair in pairs for place in pair)]


def _voted_in_person(view: View, cmd: RetractAttendance, vote: bytes, eid: bytes) -> bool:
    """Tells whether the member voted for themselves, or as the holder of a proxy.

    A show of hands ticks off whoever is marked as present or is represented. So a tick proves nothing if its vote no
    longer stands, or if the member has given a proxy.
    """
    proxy = view.get(t.Proxy, vote, cmd.voter) or t.Proxy(vote, cmd.voter)
    if proxy.used:
        return True
    if not has_voted_offline(view, eid, cmd.voter):
        return has_voted(view, eid, cmd.voter) and not proxy.used_by
    election = election_of(view, vote)
    given = view.get(t.Proxy, cmd.election, cmd.voter)
    return not (election.annulled_at or election.status is CANCELLED or (given and given.holder))


@decision(_member_rows, _participation_rows)
def retract(view: View, cmd: RetractAttendance, now_us: int) -> Decided:
    organised_by(view, cmd.election, cmd.organiser)
    require_running(view, cmd.election)
    if not has_come(view, cmd.election, cmd.voter):
        return Known((view.get(t.Attendance, cmd.election, cmd.voter) or meeting_of(view, cmd.election)).at)
    progress = view.get(t.MeetingProgress, cmd.election) or t.MeetingProgress(cmd.election)
    if max((election_of(view, vote).opened_at for vote, _ in cmd.votes), default=0) < progress.vote_opened_at:
        raise Denied("VoteRunning", "a vote was opened meanwhile: try again when it is closed")
    if any(_voted_in_person(view, cmd, vote, eid) for vote, eid in cmd.votes):
        raise Denied("TookPart", "this member counts in a vote: mark them as gone, or annul it if that was a mistake")
    return happens(AttendanceRetracted(command=cmd.command, election=cmd.election, voter=cmd.voter))


@rule(_member_rows)
def attendance_is_retracted_between_votes(view: View, event: AttendanceRetracted, now_us: int) -> None:
    """During a vote the member could still cast a ballot."""
    require_running(view, event.election)
    require_no_open_vote(view, event.election)
    if not has_come(view, event.election, event.voter):
        raise Violation("RetractedWrongly", "the member has not come")


@change
def retracted(event: AttendanceRetracted, entry: Entry) -> Changes:
    yield put(t.Attendance, event.election, event.voter, present=False, since_us=0)
