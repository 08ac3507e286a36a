"""Turns a command into events or a refusal. This is the leader's decision, and a pure function of the state.

Each command has one `@decision` function, which builds its events (see `election/book.py`). Before they are appended,
the events must pass the `@rule` functions that every other node and every auditor will apply to them. The HTTP worker
has already checked signatures, keys and proofs.

A `View` reads the rows of the state. A `Happening` is an event with its encoded public and private parts.

>>> from .commands import StartElection
>>> from .state import MemoryTables, Scope
>>> decide(MemoryTables(*Scope), StartElection(election=bytes(16)), now_us=0)
Refusal(name='UnknownElection', detail='there is no such election')
"""

from collections.abc import Callable, Sequence
from typing import cast

from ..ledger.decision import Decision, Known
from ..ledger.format.entry import Entry, entry_of, private_digest
from . import tables as t
from .commands import AllowCount, CloseElection, Command, natural_key
from .election.book import DECISIONS, Denied, Happening, enforce, objections, rows_for
from .election.committee import with_actor
from .events import EventError, read_event
from .fold import fold
from .state import MOST, Place, Put, TableRow, View, merge

Decide = Callable[[View, Command, int], Decision]
Completion = Callable[[Sequence[Happening]], Sequence[Happening]]
"""Completes a decision's events from the election's other rounds, or raises Denied: see `leader/leading_rounds.py`."""


def reads(command: Command) -> list[Place]:
    """Returns the rows that must be loaded before `decide`."""
    idempotency_key = natural_key(command)
    return rows_for(command) if idempotency_key is None else [t.Done.place(idempotency_key), *rows_for(command)]


def is_leaders_duty(command: Command) -> bool:
    """Tells whether only the leader may issue this command, so that it is refused from other nodes.

    That includes a close or a release of the count that no organiser (`by`) has asked for.
    """
    return command.leaders_duty or (isinstance(command, CloseElection | AllowCount) and not command.by)


def decide(view: View, command: Command, now_us: int, complete: Completion = list) -> Decision:
    """Returns the events that follow from `command`, a refusal, or `Known` if it was carried out before."""
    idempotency_key = natural_key(command)
    done = None if idempotency_key is None else view.get(t.Done, idempotency_key)
    # A used key normally means a retry. But anybody can compute a key that is a hash of the command, so a dishonest
    # node may have used it for something else. Such a command is decided anyway, and is a retry only if it is refused.
    # That cannot work if it changes no row, because nothing would then refuse a real retry.
    if done is not None and (command.changes_no_row or not command.known_by_content):
        return Known(done.at)
    try:
        decision = DECISIONS[type(command)](view, command, now_us)
        if not isinstance(decision, Known):
            decision = complete(with_actor(view, command, decision))
            _require_valid(view, decision, now_us)
            return decision
    except Denied as denied:
        return denied.refusal if done is None else Known(done.at)
    return decision if done is None else Known(done.at)


def _require_valid(view: View, happenings: Sequence[Happening], now_us: int) -> None:
    """Raises Denied unless each event keeps the rules, in the state that the events before it leave.

    The leader must not append a void entry: every audit would blame it, and it would go on as if the entry counted.
    It also refuses an event with an objection, a fault that audits report but that does not void the entry.
    """
    state = _Overlay(view)
    for offset, happening in enumerate(happenings):
        index = MOST // 2 + offset  # It lies after every real entry.
        time_us = now_us + offset  # No two entries have the same time.
        enforce(state, happening.event, time_us)
        for objection in objections(state, happening.event, time_us):
            raise objection
        digest = private_digest(happening.private, happening.salt) if happening.salt else b""
        entry = entry_of((index, 0, time_us), happening.kind, b"", digest, b"", happening.public)
        try:
            read_event(entry)
        except EventError as error:
            raise Denied("MalformedCommand", "its entry would be void: MalformedEvent") from error
        if happening is not happenings[-1]:
            state.add(entry)


class _Overlay:
    """A view with the changes of entries that are not appended yet, for a command that has several events."""

    def __init__(self, before: View) -> None:
        self._before = before
        self._changes: dict[Place, list[tuple[int, Put]]] = {}
        self._rows: dict[Place, TableRow | None] = {}

    def add(self, entry: Entry) -> None:
        for change in fold(entry):
            if isinstance(change, Put):
                self._changes.setdefault((change.table, change.key), []).append((entry.index, change))

    def get[R: TableRow](self, row: type[R], /, *key: bytes | int | str) -> R | None:
        place = row.table, key
        if (changes := self._changes.get(place)) is None:
            return self._before.get(row, *key)
        current_row = self._rows[place] if place in self._rows else self._before.get(row, *key)
        for index, change in changes:
            current_row = self._rows[place] = merge(current_row, change, index)
        changes.clear()
        return cast("R | None", current_row)
