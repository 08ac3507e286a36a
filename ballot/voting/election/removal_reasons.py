"""Why the committee took a voter off the roll. The reason is optional, and a private part, because it is personal."""

from ...ledger.format.entry import Entry
from .. import tables as t
from ..life_cycle import DRAFT, RUNNING, When
from ..state import View, put
from .book import Changes, Decided, Denied, change, decision, happens, organised_by
from .corrections import Statement
from .messages import Cause, Command, Event, Id, PrivatePart
from .topic import Topic

TOPIC = Topic(findings={}, refusals={"StillOnRoll": (409, "This voter is on the roll")})


class ExplainRemoval(Command, frozen=True):
    """It replaces any earlier reason."""

    command: bytes
    election: bytes
    organiser: bytes
    voter: bytes
    reason: Statement


@TOPIC.event(Cause.ORGANISER, When({DRAFT, *RUNNING}, "ChangedAfterFreeze", "TooLate"), correction=None, since=10)
class RemovalExplained(Event, frozen=True, kw_only=True):
    election: Id
    voter: Id

    class Private(PrivatePart, frozen=True):
        reason: str


@decision(lambda cmd: [t.Voter.place(cmd.election, cmd.voter)])
def explain_removal(view: View, cmd: ExplainRemoval, now_us: int) -> Decided:
    organised_by(view, cmd.election, cmd.organiser)
    voter = view.get(t.Voter, cmd.election, cmd.voter)
    if voter is None:
        raise Denied("UnknownVoter", "this voter was never on the roll")
    if voter.weight:
        raise Denied("StillOnRoll", "take the voter off the roll first")
    event = RemovalExplained(command=cmd.command, election=cmd.election, voter=cmd.voter)
    return happens(event, RemovalExplained.Private(cmd.reason))


@change
def removal_explained(event: RemovalExplained, entry: Entry) -> Changes:
    yield put(t.RemovalReason, event.election, event.voter)
