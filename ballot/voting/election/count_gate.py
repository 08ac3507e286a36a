"""When the count may start: after the wait that the definition asks for, and once any paper ballots are final.

A ballot scheme calls `require_count_may_start` in the rule of each event that helps to read ballots. The end of a wait
is an entry, even if it is only the time that has come. So no node or trustee has to judge by its own clock whether to
give a key away.
"""

from typing import Literal

from msgspec import UNSET

from ...ledger.decision import Known
from ...ledger.format.entry import Entry
from .. import orders
from .. import tables as t
from ..definitions.moment import to_time
from ..life_cycle import UNCOUNTED, When, before_close_or
from ..state import View, put
from .book import (
    Changes,
    Decided,
    Denied,
    Violation,
    change,
    decision,
    definition_of,
    election_of,
    happens,
    organised_by,
    rule,
)
from .messages import Cause, Command, CorrectionKind, Hash, Id, OrderBytes, OrderedEvent
from .topic import Topic

TOPIC = Topic(
    findings={"count": "CountedTooEarly CountAllowedWrongly"},
    refusals={
        "CountWaits": (409, "The count has to wait"),
        "NotWaiting": (409, "The count is not waiting for the organiser"),
    },
)

WaitReason = Literal["time", "organiser", "paper"]


def count_waits_for(election: t.Election) -> WaitReason | None:
    """What still holds the count back, if anything."""
    if election.count_held:
        return "time" if election.counts_us else "organiser"
    return "paper" if election.awaits_paper else None


def require_count_may_start(election: t.Election) -> None:
    if reason := count_waits_for(election):
        details = {
            "time": f"the count waits until {to_time(election.counts_us)}",
            "organiser": "the count waits until the organiser starts it",
            "paper": "the count waits until the paper ballots are entered and confirmed",
        }
        raise Violation("CountedTooEarly", details[reason], refusal="CountWaits")


def starts_by_itself(definition: bytes) -> bool:
    """Tells whether the count starts when its time comes. With paper it does not: some may be unopened then."""
    return not definition_of(definition).paper


def is_before_counting_time(election: t.Election, now_us: int) -> bool:
    return now_us < election.counts_us


class AllowCount(Command, frozen=True):
    """`by` is the organiser. Empty if the time has come."""

    election: bytes
    by: bytes
    order: OrderBytes | None = None


@TOPIC.event(
    Cause.ORGANISER,
    When(UNCOUNTED, "CountAllowedWrongly", before_close_or("NotClosed", "NotWaiting")),
    correction=CorrectionKind("counted_early", "the count was started before its planned time", only_if="early"),
    since=4,
)
class CountAllowed(OrderedEvent, frozen=True, kw_only=True):
    """The wait is over. It is `early` if the definition names a later time."""

    election: Id
    eid: Hash
    by: bytes
    early: bool

    def act(self, view: View) -> orders.Act:
        return orders.COUNTING


@decision()
def allow_count(view: View, cmd: AllowCount, now_us: int) -> Decided:
    election = organised_by(view, cmd.election, cmd.by) if cmd.by else election_of(view, cmd.election)
    if election.count_allowed_at:
        return Known(election.count_allowed_at)
    if not cmd.by and election.definition and not starts_by_itself(election.definition):
        raise Denied("NotDue", "the count waits until an organiser says that all paper ballots are ticked off")
    early = is_before_counting_time(election, now_us)
    return happens(
        CountAllowed(election=cmd.election, eid=election.eid, by=cmd.by, early=early, order=cmd.order or UNSET)
    )


@rule()
def the_time_or_an_organiser_ends_the_wait(view: View, event: CountAllowed, now_us: int) -> None:
    election = election_of(view, event.election)
    if not election.count_held:
        raise Violation("CountAllowedWrongly", "the count waits for no time and no organiser", refusal="NotWaiting")
    if event.early != is_before_counting_time(election, now_us):
        raise Violation("CountAllowedWrongly", "it misstates whether the time of the count has come")
    is_due = election.counts_us > 0 and not event.early
    if not is_due and not election.is_organised_by(event.by):
        raise Violation("CountedTooEarly", "only an organiser can end this wait now", refusal="NotDue")


@change
def count_allowed(event: CountAllowed, entry: Entry) -> Changes:
    yield put(t.Election, event.election, count_held=False, count_allowed_at=entry.index, waited_until_us=entry.time_us)
