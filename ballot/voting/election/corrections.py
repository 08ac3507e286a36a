"""What an organiser may correct after the opening: when voting begins and ends, and a notice beside the ballot.

The definition never changes. Until voting begins its opening can be taken back, and the next one has another eid.
Every correction is public, and has a row in `tables.Correction`.
"""

from typing import Annotated

from msgspec import UNSET, Meta, UnsetType

from ...ledger.decision import Known
from ...ledger.format.entry import Entry
from .. import orders
from .. import tables as t
from ..definitions.document import MAX_INTEGER
from ..definitions.moment import to_time
from ..life_cycle import CORRECTABLE, DRAFT, OPEN, SCHEDULED, Status, When
from ..state import Put, View, clear, put
from .book import Changes, Decided, Violation, change, decision, election_of, happens, organised_by, rule
from .drafts import ElectionAmended
from .messages import Cause, Command, CorrectionKind, Event, Hash, Id, OrderBytes, OrderedEvent
from .topic import Topic

TOPIC = Topic(
    findings={"ballots": "CorrectedTooLate DeadlineNotLater KeyLostWrongly"},
    refusals={
        "NotScheduled": (409, "The election is not waiting for its opening time"),
        "NotLater": (422, "A deadline can only be moved later"),
    },
)

MOST_LETTERS = 1000
Statement = Annotated[str, Meta(max_length=MOST_LETTERS, pattern=r"\A[^\x00-\x09\x0b-\x1f\x7f-\x9f]*\Z")]
"""What an organiser says in public. It may have line breaks, and no other control character."""
Moment = Annotated[int, Meta(ge=0, le=MAX_INTEGER)]


KEY_LOST = CorrectionKind("key_lost", "trustee {text} said that the key is lost", by="user", text="name")


class AnyCorrection(Event, frozen=True, kw_only=True):
    """Stands for every event that is declared to be a correction."""

    election: bytes

    @classmethod
    def covers(cls, event: type[Event]) -> bool:
        return event.correction is not None


@change
def correction_listed(event: AnyCorrection, entry: Entry) -> Changes:
    listed = event.correction
    if listed and (not listed.only_if or getattr(event, listed.only_if)):
        details = {name: getattr(event, name) for name in listed.details}
        details |= {"made_by": getattr(event, listed.by), "text": getattr(event, listed.text, None)}
        yield put(t.Correction, event.election, entry.index, kind=listed.kind, time_us=entry.time_us, **details)


# -- voting begins at once


class StartEarly(Command, frozen=True):
    command: bytes
    election: bytes
    organiser: bytes
    order: OrderBytes | None = None


@TOPIC.event(
    Cause.ORGANISER,
    When({SCHEDULED}, "CorrectedTooLate", "NotScheduled", leads_to={OPEN}),
    correction=CorrectionKind("started_early", "voting began before the planned time"),
    since=3,
)
class ElectionStartedEarly(OrderedEvent, frozen=True, kw_only=True):
    election: Id
    eid: Hash
    by: bytes

    def act(self, view: View) -> orders.Act:
        return orders.STARTING


@decision()
def start_early(view: View, cmd: StartEarly, now_us: int) -> Decided:
    election = organised_by(view, cmd.election, cmd.organiser)
    if election.status is Status.OPEN and election.started_at:
        return Known(election.started_at)  # The leader was a moment sooner.
    return happens(
        ElectionStartedEarly(
            command=cmd.command, election=cmd.election, eid=election.eid, by=cmd.organiser, order=cmd.order or UNSET
        )
    )


@change
def started_early(event: ElectionStartedEarly, entry: Entry) -> Changes:
    yield put(t.Election, event.election, status=Status.OPEN, started_at=entry.index, opens_us=entry.time_us)


# -- back to a draft


class TakeOpeningBack(Command, frozen=True):
    command: bytes
    election: bytes
    organiser: bytes
    order: OrderBytes | None = None
    restored: bool = False


@TOPIC.event(
    Cause.ORGANISER,
    When({SCHEDULED}, "CorrectedTooLate", "NotScheduled", leads_to={DRAFT}),
    correction=CorrectionKind("back_to_draft", "it went back to a draft before voting began"),
    since=3,
)
class OpeningTakenBack(OrderedEvent, frozen=True, kw_only=True):
    """Draft, roll and enrolled keys stay. The keys that the servers held are never used again."""

    election: Id
    eid: Hash
    by: bytes
    restored: bool | UnsetType = UNSET  # See `election/interruptions.py`.

    def act(self, view: View) -> orders.Act:
        return orders.REDRAFTING


@decision()
def take_opening_back(view: View, cmd: TakeOpeningBack, now_us: int) -> Decided:
    election = organised_by(view, cmd.election, cmd.organiser)
    event = OpeningTakenBack(
        command=cmd.command,
        election=cmd.election,
        eid=election.eid,
        by=cmd.organiser,
        order=cmd.order or UNSET,
        restored=cmd.restored or UNSET,
    )
    # The first version had public drafts, so there is no sealed one to go back to.
    sealed = [] if election.draft_at else happens(ElectionAmended(election=cmd.election), election.draft)
    return happens(event) + sealed


@change
def opening_taken_back(event: OpeningTakenBack, entry: Entry) -> Changes:
    opened = ("draft", "eid", "definition", "opens_us", "closes_us", "opened_at", "attested", "scheme")
    forgotten = dict.fromkeys((*opened, "roll_root", "roll_listed", "count_held", "counts_us"))
    yield put(t.Election, event.election, status=Status.DRAFT) | Put(t.Election.table, (event.election,), forgotten)
    yield clear(t.Trustee, election=event.election)


# -- a later deadline


class MoveDeadline(Command, frozen=True):
    command: bytes
    election: bytes
    organiser: bytes
    closes_us: Moment
    order: OrderBytes | None = None


@TOPIC.event(
    Cause.ORGANISER,
    CORRECTABLE,
    correction=CorrectionKind(
        "deadline_moved", "the deadline was moved from {before} to {closes}", details=("before_us", "closes_us")
    ),
    since=3,
)
class DeadlineMoved(OrderedEvent, frozen=True, kw_only=True):
    """The closing time was `before_us`."""

    election: Id
    eid: Hash
    by: bytes
    before_us: Moment
    closes_us: Moment

    def act(self, view: View) -> orders.Act:
        return orders.extending(self.closes_us)


@decision()
def move_deadline(view: View, cmd: MoveDeadline, now_us: int) -> Decided:
    election = organised_by(view, cmd.election, cmd.organiser)
    return happens(
        DeadlineMoved(
            command=cmd.command,
            election=cmd.election,
            eid=election.eid,
            by=cmd.organiser,
            before_us=election.closes_us,
            closes_us=cmd.closes_us,
            order=cmd.order or UNSET,
        )
    )


@rule()
def a_deadline_moves_later_before_it_has_passed(view: View, event: DeadlineMoved, now_us: int) -> None:
    """Nobody loses time that was promised, and voting that has ended does not begin again."""
    election = election_of(view, event.election)
    if election.is_past_closing_time(now_us):
        raise Violation("CorrectedTooLate", "the deadline has passed", refusal="TooLate")
    if not election.closes_us:
        raise Violation("DeadlineNotLater", "the election has no deadline: it is closed by hand", refusal="NotLater")
    if event.before_us != election.closes_us:
        raise Violation("DeadlineNotLater", "it misstates what the deadline was")
    if event.closes_us <= election.closes_us:
        detail = f"the deadline can only be moved later than {to_time(election.closes_us)}"
        raise Violation("DeadlineNotLater", detail, refusal="NotLater")


@change
def deadline_moved(event: DeadlineMoved, entry: Entry) -> Changes:
    yield put(t.Election, event.election, closes_us=event.closes_us)


# -- a notice


class ShowNotice(Command, frozen=True):
    command: bytes
    election: bytes
    organiser: bytes
    text: Statement
    order: OrderBytes | None = None


@TOPIC.event(
    Cause.ORGANISER,
    CORRECTABLE,
    correction=CorrectionKind("notice", "a notice was shown on the ballot: {text}", text="text"),
    since=3,
)
class NoticeShown(OrderedEvent, frozen=True, kw_only=True):
    """It replaces the notice before. An empty one takes that off the ballot."""

    election: Id
    eid: Hash
    by: bytes
    text: Statement

    def act(self, view: View) -> orders.Act:
        return orders.noticing(self.text)


@decision()
def show_notice(view: View, cmd: ShowNotice, now_us: int) -> Decided:
    eid = organised_by(view, cmd.election, cmd.organiser).eid
    return happens(
        NoticeShown(
            command=cmd.command,
            election=cmd.election,
            eid=eid,
            by=cmd.organiser,
            text=cmd.text,
            order=cmd.order or UNSET,
        )
    )
