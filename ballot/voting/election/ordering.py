"""Where the definition names an organiser's key, an act counts only with its order. `voting/orders.py` has the bytes.

So no server can act as the organiser. What must go on without the code file needs no order: the close at the closing
time, and the count. One that waits for the organiser needs it only for `PATIENCE_US` after the closing time.
"""

from msgspec import UNSET

from ...ledger.format.entry import Entry
from .. import orders
from .. import tables as t
from ..definitions.definition import Definition
from ..state import Plus, View, put
from . import nodes
from .book import Changes, Violation, change, definition_of, election_of, rule
from .closing import ElectionCancelled, ElectionClosed
from .count_gate import CountAllowed
from .giving_up import PATIENCE_US, ElectionGivenUp
from .lost_code_file import goes_on_without_order
from .messages import Event, OrderedEvent
from .opening import ElectionOpened
from .pausing import recovered_at
from .roll import VotersAdded
from .topic import Topic
from .voting_codes import CodesGiven
from .withdrawals import CandidateWithdrawn

Topic(
    findings={"signatures": "OrderMissing OrderSignature OrderOutOfTurn OrderExpired"},
    refusals={
        "OrderMissing": (403, "This needs an order, signed with the code file"),
        "BadOrder": (403, "The order is not the organiser's for this act"),
        "OrderOutOfTurn": (409, "The order does not follow the newest one"),
        "OrderExpired": (409, "The order is too old"),
    },
)


class AnyOrderedEvent(OrderedEvent, frozen=True, kw_only=True):
    """Stands for every event that can have an order."""

    election: bytes

    @classmethod
    def covers(cls, event: type[Event]) -> bool:
        return issubclass(event, OrderedEvent)


AFTER_RECOVERY_US = 3_600_000_000
"""A recovery may have lost credentials, whose voters would get a second one. For so long the operator may cancel."""
ABANDONED_US = 366 * 86_400_000_000
"""So long after its closing time an election may be given up without its code file, and its people be erased."""


@rule()
def an_act_has_its_order(view: View, event: AnyOrderedEvent, now_us: int) -> None:
    document = event.definition if isinstance(event, ElectionOpened) else election_of(view, event.election).definition
    definition = definition_of(document) if document else None
    if event.order is UNSET:
        if definition and _needs_order(view, event, definition, now_us):
            raise Violation("OrderMissing", _why_needed(definition), refusal="OrderMissing")
        return
    key = bytes.fromhex(definition.organiser_key or "") if definition else b""
    _require_order(view, event, event.order, key, now_us)


@rule()
def codes_in_a_meeting_have_the_order_that_they_name(view: View, event: CodesGiven, now_us: int) -> None:
    """Earlier versions signed none, so only the leader demands one. An audit counts the codes that lack it."""
    if not (event.meeting_key or event.meeting_order):
        return
    if not (event.meeting_key and event.meeting_order) or election_of(view, event.election).meeting != event.election:
        raise Violation("OrderSignature", "the key or its order is missing, or this is no meeting's list")
    _require_order(view, event, event.meeting_order, event.meeting_key, now_us)


def _require_order(view: View, event: AnyOrderedEvent | CodesGiven, signed: bytes, key: bytes, now_us: int) -> None:
    order = orders.read_order(signed)
    if not order.is_signed(key, event.election, event.act(view)):
        detail = "the organiser's key did not sign this act in this election" if key else "no key can sign an order yet"
        raise Violation("OrderSignature", detail, refusal="BadOrder")
    newest = view.get(t.Orders, event.election) or t.Orders(event.election)
    if (order.number, order.previous) != (newest.number + 1, newest.digest):
        detail = f"order {order.number} does not follow the newest one, which has the number {newest.number}"
        raise Violation("OrderOutOfTurn", detail, refusal="OrderOutOfTurn")
    if order.until_us < now_us:
        detail = "the order is too old: sign it again, and check the clock of the device that signs"
        raise Violation("OrderExpired", detail, refusal="OrderExpired")


def _needs_order(view: View, event: AnyOrderedEvent, definition: Definition, now_us: int) -> bool:
    if definition.way is UNSET:
        return _codes_in(event) > 0
    election = election_of(view, event.election)
    if goes_on_without_order(view, event, election, definition):
        return False
    match event:
        case ElectionClosed():
            return not election.is_past_closing_time(now_us)
        case CandidateWithdrawn():
            return event.salt is UNSET  # Otherwise it had its order when it was held.
        case CountAllowed():
            return now_us < (election.counts_us or election.closes_us + PATIENCE_US)
        case ElectionCancelled() if election.is_paused:
            return False
        case ElectionCancelled(restored=True) if _awaits_settling(view, election):
            return False
        case ElectionCancelled():
            members = view.get(t.Members, t.IN_FORCE)
            return not (members and members.recovered_us and now_us <= members.recovered_us + AFTER_RECOVERY_US)
        case ElectionGivenUp():
            return now_us < election.closes_us + ABANDONED_US
    return True


def _awaits_settling(view: View, election: t.Election) -> bool:
    """Tells whether a node that is still alone has yet to settle this election after its recovery.

    That may take longer than `AFTER_RECOVERY_US` if it was interrupted. A lone node gains nothing by this exception,
    because it can record another recovery at any time.
    """
    is_interrupted = recovered_at(view) > max(election.opened_at, election.resumed_at)
    return is_interrupted and len(nodes.members(view)) == 1


def _why_needed(definition: Definition) -> str:
    if definition.organiser_key is UNSET:
        return "the election was opened without a code file, so nobody can get a code any more"
    return "this needs an order, which is signed with the election's code file"


def _codes_in(event: AnyOrderedEvent) -> int:
    if isinstance(event, VotersAdded):
        return sum(map(bool, event.keys or ()))
    return len(event.keys) if isinstance(event, CodesGiven) else 0


@change
def ordered(event: AnyOrderedEvent, entry: Entry) -> Changes:
    if order := event.order or (isinstance(event, CodesGiven) and event.meeting_order):
        number, digest = orders.as_newest(order)
        replaced = event.replaced if isinstance(event, CodesGiven) else 0
        codes = {"codes_added": Plus(_codes_in(event) - replaced), "codes_replaced": Plus(replaced)}
        yield put(t.Orders, event.election, number=number, digest=digest, **codes)
