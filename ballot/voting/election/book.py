"""The four kinds of functions that a topic is made of. The annotation of `cmd` or `event` says what each is for.

    @decision   The leader checks who asks, recognises a repeat, and builds the events. It raises `Denied` for what only
                the leader can know: private parts, and limits that another version may set otherwise.
    @rule       Leader, nodes and auditors check an event: first the states that it declares, then its rules in the
                order of `TOPIC_ORDER`. On a `Violation` the leader refuses the command, and an entry is void.
    @objection  As a rule, but the entry counts: the leader refuses, and an audit reports. Nodes have applied such
                entries before, and a log must keep its meaning.
    @change     What an event changes in the tables. Several topics may have one for an event, but not for the same row.

Nodes load the rows for a whole batch at once. So the arguments of `@decision` and `@rule` are functions that name the
rows it reads, besides the election's and those for its order. A decision also names those that the rules of its
events read.
"""

from bisect import insort
from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from functools import lru_cache
from typing import Any, Unpack, get_args

from msgspec import UNSET

from ...ledger.causes import Grounds
from ...ledger.decision import Known, NewEvent, Refusal
from ...ledger.format.entry import Entry
from .. import tables as t
from ..definitions.definition import Definition, DefinitionError, decode_definition
from ..life_cycle import Status, When
from ..scheme import Scheme, scheme_named
from ..state import Change, Place, View
from .messages import KINDS, Command, Event, PrivatePart


class Denied(Exception):
    """The leader refuses a command, under the name that the API answers with."""

    def __init__(self, refusal: str, detail: str, **grounds: Unpack[Grounds]) -> None:
        super().__init__(detail)
        self.refusal = Refusal(refusal, detail, grounds)


class Violation(Denied):
    """An event breaks a rule, which an audit reports as `finding`. Only what users can cause needs a `refusal`."""

    def __init__(self, finding: str, detail: str, *, refusal: str = "", **grounds: Unpack[Grounds]) -> None:
        super().__init__(refusal or "MalformedCommand", detail if refusal else f"{finding}: {detail}", **grounds)
        self.finding, self.detail = finding, detail


class Happening(NewEvent, frozen=True, kw_only=True):
    """An event that a decision built, with its bytes."""

    event: Event


def happens(event: Event, private: PrivatePart | bytes | None = None) -> list[Happening]:
    """The decision that this one event happens."""
    hidden = private.encode() if isinstance(private, PrivatePart) else private
    return [Happening(type(event).__name__, event.encode(), hidden, event=event)]


Decided = Sequence[Happening] | Known
Changes = Iterable[Change]
Reads = Callable[[Any], Iterable[Place]]


DECISIONS: dict[type[Command], Callable[[View, Any, int], Decided]] = {}
RULES: dict[type[Event], list[Callable[[View, Any, int], None]]] = defaultdict(list)
OBJECTIONS: dict[type[Event], list[Callable[[View, Any, int], None]]] = defaultdict(list)
CHANGES: dict[type[Event], list[Callable[[Any, Entry], Changes]]] = {}
_READS: dict[type[Command | Event], list[Reads]] = defaultdict(list)
_FOR_LATER_EVENTS: list[Callable[[type[Event]], None]] = []


TOPIC_ORDER = (
    "election.roll",
    "election.opening",
    "election.closing",
    "election.corrections",
    "election.withdrawals",
    "election.held_withdrawals",
    "election.statements",
    "election.reissuing",
    "election.succession",
    "election.count_gate",
    "election.giving_up",
    "election.voting_codes",
    "election.lost_code_file",
    "election.proxies",
    "election.paper",
    "election.listing",
    "election.guests",
    "election.exclusions",
    "election.annulment",
    "election.rounds",
    "election.erasing",
    "election.redaction",
    "election.erasing_voters",
    "election.archiving",
    "election.concluding",
    "election.interruptions",
    "election.pausing",
    "blind.casting",
    "blind.resumed",
    "mixnet.counting",
    "election.count",
    "election.rulings",
    "*",
    "election.meetings",
    "election.sittings",
    "election.acts",
    "election.ordering",
)
"""Where several topics have rules for one event, they are checked in this order, and within a topic from top to bottom.

The first violation names the finding, so the order is part of the protocol. "*" stands for all other topics,
alphabetically. List a topic here as soon as it shares an event with another one.
"""


def topic_of(function: Callable[..., object]) -> str:
    """The module that defines the function, as `TOPIC_ORDER` names it: `election.roll`, or `mixnet.counting`."""
    return function.__module__.replace(".voting.", ".").removeprefix("ballot.").removeprefix("schemes.")


def _rank(function: Callable[..., object]) -> tuple[int, str]:
    topic = topic_of(function)
    return TOPIC_ORDER.index(topic if topic in TOPIC_ORDER else "*"), topic


def _insert(book: dict[type[Event], list[Any]], function: Callable[..., object], reads: Sequence[Reads] = ()) -> None:
    """Adds the function for each event that its annotation covers, including those that are declared later."""
    annotated = kinds_of(function, "event")
    if undeclared := [kind for kind in annotated if "covers" not in vars(kind) and "since" not in vars(kind)]:
        raise TypeError(f"{undeclared[0].__name__} is not declared: decorate it with its topic's `event`")

    def add_if_covered(event: type[Event]) -> None:
        if any(kind.covers(event) for kind in annotated):
            insort(book.setdefault(event, []), function, key=_rank)
            _READS[event] += reads

    is_general = any("covers" in vars(kind) for kind in annotated)
    for event in dict.fromkeys(KINDS.values()) if is_general else annotated:
        add_if_covered(event)
    if is_general:
        _FOR_LATER_EVENTS.append(add_if_covered)


def add_to_book(event: type[Event]) -> None:
    """Gives a newly declared event the rules and changes that cover it."""
    for add_if_covered in _FOR_LATER_EVENTS:
        add_if_covered(event)


def kinds_of(function: Callable[..., object], argument: str) -> tuple[Any, ...]:
    """The classes that this argument is annotated with."""
    annotation = function.__annotations__[argument]
    return get_args(annotation) or (annotation,)


def decision[Decide: Callable[[View, Any, int], Decided]](*reads: Reads) -> Callable[[Decide], Decide]:
    def register(function: Decide) -> Decide:
        [kind] = kinds_of(function, "cmd")
        DECISIONS[kind] = function
        _READS[kind] += reads
        return function

    return register


def rule[Check: Callable[[View, Any, int], None]](*reads: Reads) -> Callable[[Check], Check]:
    def register(function: Check) -> Check:
        _insert(RULES, function, reads)
        return function

    return register


def objection[Check: Callable[[View, Any, int], None]](function: Check) -> Check:
    _insert(OBJECTIONS, function)
    return function


def also_reads(kind: type[Command | Event], reads: Reads) -> None:
    """Names the rows that a scheme, or an objection in another topic, reads for this command or event."""
    _READS[kind].append(reads)


def change[Fold: Callable[[Any, Entry], Changes]](function: Fold) -> Fold:
    _insert(CHANGES, function)
    return function


def rows_for(said: Command | Event) -> list[Place]:
    """The rows that the decision on a command, or the rules of an event, may read."""
    election: Any = getattr(said, "election", UNSET)
    places = [] if election is UNSET else [t.Election.place(election)]
    if hasattr(said, "order"):
        places += [t.Orders.place(election), t.Members.place(t.IN_FORCE)]
    for reads in _READS[type(said)]:
        places += reads(said)
    return places


def enforce(view: View, event: Event, now_us: int) -> None:
    """Raises the first Violation of the life cycle or of a rule."""
    kind = type(event)
    if event.actor is not UNSET:
        _require_seat(view, event, event.actor)
    if event.when:
        _require_step(view, event, event.when)
    for check in RULES[kind]:
        check(view, event, now_us)


def objections(view: View, event: Event, now_us: int) -> list[Violation]:
    """What is wrong with an event that keeps the rules."""
    found = []
    for check in OBJECTIONS[type(event)]:
        try:
            check(view, event, now_us)
        except Violation as violation:
            found.append(violation)
    return found


def _require_seat(view: View, event: Event, actor: bytes) -> None:
    election = view.get(t.Election, event.election) if hasattr(event, "election") and event.election else None
    if election is None or not election.is_organised_by(actor):
        raise Violation("NotOnCommittee", "the actor is no organiser of this election", refusal="NotOrganiser")


def _require_step(view: View, event: Any, step: When) -> None:
    election = election_of(view, event.election)
    # The opening brings the eid. Every later event names it.
    is_meant = getattr(event, "eid", election.eid) == election.eid or type(event).__name__ == "ElectionOpened"
    if election.status not in step.during:
        finding = step.finding if is_meant else "WrongElection"
        raise Violation(finding, f"the election is {election.status}", refusal=step.refusal_in(election.status))
    if not is_meant:
        raise Violation("WrongElection", "the eid is that of another election", refusal="WrongElection")
    # A draft is sealed, so no rule knows its scheme before the opening.
    if event.scheme and event.scheme != election.scheme and election.eid:
        detail = f"the election uses the ballot scheme {election.scheme}, not {event.scheme}"
        raise Violation("WrongElection", detail, refusal="WrongElection")


# -- what most decisions and rules begin with


def election_of(view: View, election: bytes) -> t.Election:
    found = view.get(t.Election, election)
    if found is None:
        raise Violation("UnknownElection", "there is no such election", refusal="UnknownElection")
    return found


def organised_by(view: View, election: bytes, user: bytes) -> t.Election:
    """The election, if this user may act on it."""
    found = election_of(view, election)
    if not found.is_organised_by(user):
        raise Denied("NotOrganiser", "only the election's organisers may do this")
    return found


def require_draft_version(election: t.Election, version: int | None) -> None:
    """A draft is sealed, so only an HTTP worker can hold a request against it. It names the version that it read."""
    if election.status is Status.DRAFT and version not in (None, election.draft_changes):
        raise Denied("DraftChanged", "somebody changed the draft meanwhile: read it again, and repeat your change")


@lru_cache(maxsize=64)
def definition_of(document: bytes) -> Definition:
    """The definition in an election's row, or in its opening."""
    try:
        return decode_definition(document)
    except DefinitionError as error:
        raise Violation("MalformedDefinition", str(error), refusal="BadDefinition", **error.grounds) from error


def scheme_of(election: t.Election) -> Scheme[Any]:
    """The ballot scheme of an election that was opened."""
    return scheme_named(election.scheme)
