"""What a meeting has beside its votes: place, chair, minute-taker, items without a vote, and notes.

It decides no vote, and may name anybody. So it is one private part, which each change replaces.
`voting/meetings/agenda.py` has its content.
"""

from typing import Literal

from ...ledger.format.entry import Entry
from .. import tables as t
from ..life_cycle import CANCELLED, DRAFT, When
from ..state import Place, View, put
from .book import Changes, Decided, Denied, change, decision, happens, organised_by, rule
from .meetings import meeting_of, require_no_open_vote, require_not_ended, require_running
from .messages import Cause, Command, Event, Id
from .redaction import notes_version
from .topic import Topic

TOPIC = Topic(findings={}, refusals={})

AgendaPart = Literal["record", "items", "debate"]
"""Items change until the meeting ends, the debate only between its votes, and the rest of the record at any time."""


class WriteAgenda(Command, frozen=True):
    """`agenda` is an encoded `Agenda`. It was made from the one of this `version`, or from none."""

    command: bytes
    election: bytes
    organiser: bytes
    agenda: bytes
    version: int
    changes: AgendaPart = "record"


@TOPIC.event(Cause.ORGANISER, When({DRAFT, CANCELLED}, "UnknownMeeting", "UnknownMeeting"), correction=None, since=4)
class AgendaWritten(Event, frozen=True, kw_only=True):
    election: Id


def _agenda_rows(cmd: WriteAgenda) -> list[Place]:
    meeting = cmd.election
    return [t.Meeting.place(meeting), t.OpenVote.place(meeting), t.RedactedNotes.place(meeting, "AgendaWritten")]


@decision(_agenda_rows)
def write_agenda(view: View, cmd: WriteAgenda, now_us: int) -> Decided:
    organised_by(view, cmd.election, cmd.organiser)
    if cmd.version != notes_version(view, cmd.election, "AgendaWritten", meeting_of(view, cmd.election).written_at):
        raise Denied("DraftChanged", "somebody changed the agenda meanwhile: read it again, and repeat your change")
    if cmd.changes == "items":
        require_not_ended(view, cmd.election)
    elif cmd.changes == "debate":
        require_running(view, cmd.election)
        require_no_open_vote(view, cmd.election)
    return happens(AgendaWritten(command=cmd.command, election=cmd.election), cmd.agenda)


@rule(lambda event: [t.Meeting.place(event.election)])
def only_a_meeting_has_an_agenda(view: View, event: AgendaWritten, now_us: int) -> None:
    meeting_of(view, event.election)


@change
def agenda_written(event: AgendaWritten, entry: Entry) -> Changes:
    yield put(t.Meeting, event.election, written_at=entry.index)
