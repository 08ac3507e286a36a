"""The leader's decisions: a command and the state give events, or a refusal. Pure code.

The HTTP worker has checked signatures, keys and proofs before. Here it is decided what comes first, and what may happen
only once. Each function in `decisions/` returns one refusal after the other, and then the event. At the end
the leader checks the event by the same `rules` as every other node.

>>> class Empty:  # a state without any rows
...     def get(self, table, *key):
...         return None
>>> decide(Empty(), c.StartElection(election=bytes(16)), now_us=0)
Refusal(name='UnknownElection', detail='there is no such election')
"""

from collections.abc import Sequence
from typing import Any

from ..ledger.decision import Decision, Known, NewEvent, Refusal
from ..ledger.format.entry import Entry, entry_of
from . import commands as c
from .decisions import accounts, attesting, board, casting, elections, erasing, mailing, publishing, roll, trustees
from .decisions.base import DECISIONS, View
from .fold import fold
from .rules import check
from .tables import MOST, Key, Put, Row, merge

TOPICS = (accounts, attesting, board, casting, elections, erasing, mailing, publishing, roll, trustees)
"""Importing these modules puts each decision into `DECISIONS`."""


def reads(command: c.Command) -> list[tuple[str, Key]]:
    """The rows (table, key) that must be loaded before `decide`."""
    known_by = c.natural_key(command)
    keys: list[tuple[str, Key]] = [] if known_by is None else [("commands", (known_by,))]
    for name, table in (("election", "elections"), ("user", "users"), ("tag", "accounts")):
        if (value := getattr(command, name, None)) is not None:
            keys.append((table, (value,)))
    return keys + DECISIONS[type(command)][1](command)


def decide(view: View, command: c.Command, now_us: int) -> Decision:
    """The events that follow from `command`, the entry that it made before, or a refusal."""
    known_by = c.natural_key(command)
    done = None if known_by is None else view.get("commands", known_by)
    # Nothing but its key shows that some of the casts were erased.
    is_part = isinstance(command, c.EraseCasts) and not command.final
    if done is not None and (is_part or not isinstance(command, c.KNOWN_BY_CONTENT)):
        return Known(done["at"])
    # Anybody can compute a key from the content. If the command is not carried out yet, a dishonest node gave its key
    # to something else.
    decision = DECISIONS[type(command)][0](view, command, now_us)
    if not isinstance(decision, Refusal | Known):
        return _refuse_void(view, decision, now_us) or decision
    return decision if done is None else Known(done["at"])


def _refuse_void(view: View, events: Sequence[NewEvent], now_us: int) -> Refusal | None:
    """Only a dishonest node asks for a void entry. Every audit would blame the leader, and the leader would go on as if
    the entry counted.
    """
    for index, event in enumerate(events, MOST // 2):  # After every real entry.
        entry = entry_of((index, 0, now_us), event.kind, b"", b"", b"", event.public)
        if rule := check(view, entry):
            return Refusal("MalformedCommand", f"its entry would be void: {rule}")
        view = _After(view, entry)
    return None


class _After:
    """The state after one more entry, for a command that becomes several."""

    def __init__(self, before: View, entry: Entry) -> None:
        self._before, self._entry = before, entry

    def get(self, table: str, *key: Any) -> Row | None:
        row = self._before.get(table, *key)
        for change in fold(self._entry):
            if isinstance(change, Put) and (change.table, change.key) == (table, key):
                row = merge(row, change, self._entry.index)
        return row
