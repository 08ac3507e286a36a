"""What the committee adds to the minutes of an election or a meeting: remarks and signatories.

It decides nothing, and may name anybody. So it is one private part, which each change replaces, and which is erased as
an agenda is. `voting/remarks.py` has its content.
"""

from ...ledger.format.entry import Entry
from .. import tables as t
from ..life_cycle import ANY_STATE
from ..state import View, put
from .book import Changes, Decided, Denied, change, decision, happens, organised_by
from .messages import Cause, Command, Event, Id
from .redaction import notes_version
from .topic import Topic

TOPIC = Topic(findings={}, refusals={})


class WriteRemarks(Command, frozen=True):
    """`remarks` are encoded `Remarks`. They replace those of this `version`, or none if that is 0."""

    command: bytes
    election: bytes
    organiser: bytes
    remarks: bytes
    version: int


@TOPIC.event(Cause.ORGANISER, ANY_STATE, correction=None, since=5)
class RemarksWritten(Event, frozen=True, kw_only=True):
    election: Id


@decision(lambda cmd: [t.WrittenRemarks.place(cmd.election), t.RedactedNotes.place(cmd.election, "RemarksWritten")])
def write_remarks(view: View, cmd: WriteRemarks, now_us: int) -> Decided:
    organised_by(view, cmd.election, cmd.organiser)
    written = view.get(t.WrittenRemarks, cmd.election)
    if cmd.version != notes_version(view, cmd.election, "RemarksWritten", written.written_at if written else 0):
        raise Denied("DraftChanged", "somebody changed the remarks meanwhile: read them again, and repeat your change")
    return happens(RemarksWritten(command=cmd.command, election=cmd.election), cmd.remarks)


@change
def remarks_written(event: RemarksWritten, entry: Entry) -> Changes:
    yield put(t.WrittenRemarks, event.election, written_at=entry.index)
