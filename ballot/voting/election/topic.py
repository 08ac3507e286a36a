"""How a topic declares its events, findings and refusals. Every other list of them is derived from this.

A topic is a module with one `Topic`, whose `event` decorates the class of each event. The events of a ballot scheme
share the `Topic` in its `problems.py`. `make generate` writes the same declarations for JavaScript and the protocol.
"""

from collections.abc import Callable, Mapping, Set

from ..life_cycle import When
from .book import add_to_book
from .messages import KINDS, SKIPPABLE, Cause, CorrectionKind, Event, OrderedEvent

FINDINGS: dict[str, str] = {}
"""The level of each finding that a rule can report."""
REFUSALS: dict[str, tuple[int, str]] = {}
"""The HTTP status and the title of each refusal that a topic introduces."""


class Topic:
    """`findings` has the names of the topic's findings for each level of the audit, separated by spaces."""

    def __init__(self, *, findings: Mapping[str, str], refusals: Mapping[str, tuple[int, str]]) -> None:
        FINDINGS.update({name: level for level, names in findings.items() for name in names.split()})
        REFUSALS.update(refusals)

    def event[E: type[Event]](
        self,
        cause: Cause,
        when: When | None,
        *,
        correction: CorrectionKind | None,
        since: int,
        kinds: Set[str] = frozenset(),
    ) -> Callable[[E], E]:
        """`when` is None if the state of an election does not matter. `since` is the format that introduced the event.

        Its entries have the name of the class as their kind, unless `kinds` lists others.
        """

        def declare(event: E) -> E:
            if issubclass(event, OrderedEvent) and event.act is OrderedEvent.act:
                raise TypeError(f"{event.__name__} does not say what its order signs: give it the method `act`")
            if (when or correction) and "election" not in event.__struct_fields__:
                raise TypeError(f"{event.__name__} needs the field `election`")
            if SKIPPABLE in event.__struct_fields__ and (correction or issubclass(event, OrderedEvent)):
                raise TypeError(f"{event.__name__} cannot be skippable: an audit needs every correction and order")
            event.cause, event.when, event.correction, event.since = cause, when, correction, since
            KINDS.update(dict.fromkeys(kinds or [event.__name__], event))
            add_to_book(event)
            return event

        return declare
