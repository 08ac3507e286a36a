"""An election can keep its records until a date, as the law asks of unions. A request for erasure waits until then.

Only nodes know whose records these are, so they hold the erasure back: see `projections/erasure/retention.py`.
"""

from ...ledger.decision import Known
from ...ledger.format.entry import Entry
from .. import tables as t
from ..definitions.moment import to_time
from ..life_cycle import ANY_STATE, Status
from ..state import View, put
from .book import Changes, Decided, Denied, Violation, change, decision, election_of, happens, organised_by, rule
from .messages import Cause, Command, Count, Event, Id, Number, PrivatePart, read_private
from .topic import Topic

TOPIC = Topic(
    findings={"ballots": "RetentionShortened"},
    refusals={
        "BadRetention": (422, "The records cannot be kept until this date"),
        "RecordsKept": (409, "The election still keeps its records"),
    },
)

MOST_YEARS = 30
YEAR_US = 366 * 86_400 * 1_000_000

# -- keeping


class KeepRecords(Command, frozen=True):
    """`until_us` 0: for no certain time."""

    command: bytes
    election: bytes
    organiser: bytes
    until_us: Number


@TOPIC.event(Cause.ORGANISER, ANY_STATE, correction=None, since=3)
class RecordsKept(Event, frozen=True, kw_only=True):
    election: Id
    until_us: Count


@decision(lambda cmd: [t.Meeting.place(cmd.election)])
def keep_records(view: View, cmd: KeepRecords, now_us: int) -> Decided:
    election = organised_by(view, cmd.election, cmd.organiser)
    if cmd.until_us == election.kept_until_us:
        return Known(election.at)
    if cmd.until_us and not now_us < cmd.until_us < now_us + MOST_YEARS * YEAR_US:
        raise Denied("BadRetention", f"records are kept until a day within the next {MOST_YEARS} years")
    # A meeting's list stays a draft, so the rule below does not bind it. Older logs may have shortened its date.
    if (meeting := view.get(t.Meeting, cmd.election)) and meeting.began_us:
        _require_later(election, cmd.until_us)
    return happens(RecordsKept(command=cmd.command, election=cmd.election, until_us=cmd.until_us))


@rule()
def after_the_opening_records_are_only_kept_longer(view: View, event: RecordsKept, now_us: int) -> None:
    """Whoever contests an election relies on the date."""
    election = election_of(view, event.election)
    if election.status is not Status.DRAFT:
        _require_later(election, event.until_us)


def _require_later(election: t.Election, until_us: int) -> None:
    if until_us < election.kept_until_us:
        detail = f"the records are kept until {to_time(election.kept_until_us)}, and that can only become later"
        raise Violation("RetentionShortened", detail, refusal="BadRetention")


def require_not_kept(election: t.Election, now_us: int) -> None:
    if election.kept_until_us > now_us:
        detail = "the date until which the election keeps its records has not come"
        raise Violation("ErasedTooEarly", detail, refusal="RecordsKept")


@change
def records_kept(event: RecordsKept, entry: Entry) -> Changes:
    yield put(t.Election, event.election, kept_until_us=event.until_us)


# -- a request for erasure that must wait


class AskErasure(Command, frozen=True):
    """`person`: the id of an account, a voter or a trustee."""

    command: bytes
    person: bytes
    due_us: Number


@TOPIC.event(Cause.USER, None, correction=None, since=3)
class ErasureAsked(Event, frozen=True, kw_only=True):
    """Nothing is public: it would show who wants to be erased."""

    class Private(PrivatePart, frozen=True):
        person: Id
        due_us: Count


@decision(lambda cmd: [t.WaitingErasure.place(cmd.person)])
def ask_erasure(view: View, cmd: AskErasure, now_us: int) -> Decided:
    waiting = view.get(t.WaitingErasure, cmd.person)
    if waiting and waiting.due_us == cmd.due_us:
        return Known(waiting.at)
    return happens(ErasureAsked(command=cmd.command), ErasureAsked.Private(cmd.person, cmd.due_us))


@change
def erasure_asked(event: ErasureAsked, entry: Entry) -> Changes:
    if hidden := read_private(entry, ErasureAsked.Private):
        yield put(t.WaitingErasure, hidden.person, due_us=hidden.due_us)
