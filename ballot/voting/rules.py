"""Checks an entry against the rules. Every node and every auditor does so before applying it, whoever appended it.

An entry that breaks a rule is void: it stays in the log and changes nothing. Rules use only what is public, so it is
void for everybody. They are the `@rule` functions in `election/` and in the ballot schemes.
"""

from ..ledger.format.entry import Entry
from .election.book import Violation, enforce, rows_for
from .events import EventError, UnknownKind, read_event
from .state import Place, View


def asks(entry: Entry) -> list[Place]:
    """Returns the rows that must be loaded before `check`."""
    try:
        return rows_for(read_event(entry))
    except EventError, UnknownKind:
        return []


def check(view: View, entry: Entry) -> str:
    """Returns the name of the finding that makes the entry void, or an empty text if it counts."""
    broken_rule = violation(view, entry)
    return "" if broken_rule is None else broken_rule.finding


def violation(view: View, entry: Entry) -> Violation | None:
    """Returns the first rule that the entry breaks. A kind that this version does not know breaks none."""
    try:
        enforce(view, read_event(entry), entry.time_us)
    except Violation as error:
        return error
    except EventError as error:
        return Violation("MalformedEvent", str(error))
    except UnknownKind:
        pass
    return None
