"""Computes what an entry changes in the tables. It reads no tables, so everybody gets the same result.

The changes come from the `@change` functions in `election/` and in the ballot schemes. Those of public tables follow
from the header and the public part alone. Those of the nodes' own tables also use the private part, if there is one.
"""

from msgspec import UNSET

from ..ledger.format.entry import Entry
from . import tables as t
from .election.book import CHANGES, Violation
from .election.idempotency import key_changes
from .election.messages import without_private
from .events import Event, EventError, UnknownKind, read_event
from .state import Change, fits, put


def fold(entry: Entry) -> list[Change]:
    """Returns the changes that follow from `entry`.

    If the payload does not fit its kind, nothing changes. If the private part does not fit, only public tables do.
    """
    try:
        event = read_event(entry)
    except EventError, UnknownKind:
        return []
    changes = _changes(event, entry)
    if changes is None and entry.private is not None:
        changes = _changes(event, without_private(entry))
    return changes or []


def _changes(event: Event, entry: Entry) -> list[Change] | None:
    """Returns the changes, or None if a value does not fit into the tables."""
    try:
        changes = [change for changes_of in CHANGES.get(type(event), ()) for change in changes_of(event, entry)]
    except Violation, ValueError, LookupError, TypeError, AttributeError, OverflowError:
        return None
    if event.command is not UNSET:
        changes.append(put(t.Done, event.command))  # The idempotency key, by which `decide` recognises a retry.
    changes += key_changes(entry)
    return changes if all(map(fits, changes)) else None
