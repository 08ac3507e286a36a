"""An election is corrected and sent again: it is cancelled, and a new draft takes its place.

Both happen in one command, so the two are never open together, and an election is replaced only once.
"""

from typing import NamedTuple

from ...ledger.format.entry import Entry
from .. import tables as t
from ..life_cycle import CANCELLED, DRAFT, When
from ..state import Place, View, put
from .book import Changes, Decided, Denied, Violation, change, decision, election_of, happens, organised_by, rule
from .closing import CancelElection, cancellation
from .messages import Cause, Command, CorrectionKind, Count, Event, Id, OrderBytes
from .roll import roll_version
from .topic import Topic
from .withdrawals import Position

TOPIC = Topic(
    findings={"ballots": "InvalidReissue"},
    refusals={
        "CannotReissue": (409, "This election cannot be corrected and sent again"),
        "OriginalChanged": (409, "The election has changed since its correction was reviewed"),
    },
)


class ReviewedCandidate(NamedTuple):
    question: Position
    option: Position
    has_withdrawn: bool


class ReissueElection(Command, frozen=True):
    """`replacement` is a draft with a copy of the roll at `roll_version`. `order` is for the cancellation.

    `candidates` are those of the election, as they were when the replacement was made. `leader/withdrawals.py`
    compares them.
    """

    command: bytes
    election: bytes
    organiser: bytes
    replacement: bytes
    roll_version: int
    order: OrderBytes | None = None
    candidates: tuple[ReviewedCandidate, ...] = ()


@TOPIC.event(
    Cause.ORGANISER,
    When({DRAFT}, "InvalidReissue", "NotADraft"),
    correction=CorrectionKind(
        "reissued", "it replaces an election that was cancelled (online votes until then: {count})", details=("casts",)
    ),
    since=5,
)
class ElectionReissued(Event, frozen=True, kw_only=True):
    """The draft `election` replaces the cancelled election `original`, which had `casts` ballots."""

    election: Id
    original: Id
    by: bytes
    casts: Count


def _command_rows(cmd: ReissueElection) -> list[Place]:
    places = [t.Election.place(cmd.replacement), t.RollVersion.place(cmd.election), t.OpenVote.place(cmd.election)]
    return places + [t.Withdrawal.place(cmd.election, question, option) for question, option, _ in cmd.candidates]


@decision(_command_rows)
def reissue(view: View, cmd: ReissueElection, now_us: int) -> Decided:
    original = organised_by(view, cmd.election, cmd.organiser)
    if original.meeting:
        raise Denied("InAMeeting", "a meeting's vote is annulled and repeated instead")
    if cmd.roll_version != roll_version(view, cmd.election):
        raise Denied("RollChanged", "the list of voters was changed meanwhile: send the correction again")
    is_running = original.status is not CANCELLED
    ending = cancellation(CancelElection(cmd.election, cmd.organiser, cmd.order)) if is_running else []
    event = ElectionReissued(
        command=cmd.command,
        election=cmd.replacement,
        original=cmd.election,
        by=cmd.organiser,
        casts=original.cast_count,
    )
    return [*ending, *happens(event)]


@rule(lambda event: [t.Election.place(event.original)])
def a_cancelled_election_is_replaced_once(view: View, event: ElectionReissued, now_us: int) -> None:
    draft, original = election_of(view, event.election), view.get(t.Election, event.original)
    if original is None or original.status is not CANCELLED or not original.eid:
        problem = "only an election that was opened and cancelled can be replaced"
    elif original.meeting or draft.meeting:
        problem = "one of the two belongs to a meeting"
    elif original.replaced_by or draft.replaces:
        problem = "it was replaced already"
    elif not (original.is_organised_by(event.by) and draft.is_organised_by(event.by)):
        problem = "only an organiser of both may do this"
    elif event.casts != original.cast_count:
        problem = "it misstates how many ballots were cast"
    else:
        return
    raise Violation("InvalidReissue", problem, refusal="CannotReissue")


@change
def reissued(event: ElectionReissued, entry: Entry) -> Changes:
    yield put(t.Election, event.election, replaces=event.original)
    yield put(t.Election, event.original, replaced_by=event.election)
