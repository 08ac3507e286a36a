"""The corrections that follow from an election's `History`. The API and the audit both find them here.

They are the changes of its roll and codes after the opening, a close before the deadline, and a cancellation or the
start of a count that lacks the organiser's signature. For a meeting and its votes, they are the changes of its list
since the meeting began.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

from msgspec import structs

from . import tables as t
from .state import MOST

KINDS = {
    "guests_marked": "people on the list who were marked as not being members: {count}",
    "voters_added": "voters added to the roll: {count}",
    "voters_removed": "voters taken off the roll: {count}",
    "voters_replaced": "entries on the roll replaced, as when a name or address is corrected: {count}",
    "voters_changed": "voters whose weight or group was changed: {count}",
    "codes_replaced": "voting codes replaced: {count}",
    "codes_added": "voters who were given a voting code: {count}",
    "closed_early": "voting was closed before its deadline, which was {before}",
    "cancelled_unsigned": "it was cancelled without the signature of its code file",
    "counted_unsigned": "the count was started without the signature of its code file",
}
"""These corrections, in words. The others are declared by their events."""
TOGETHER_US = 3_600_000_000
"""Changes of one kind that one person makes within this time are one correction, so that the list stays short."""
_HALVES = {"corrected_from": "voters_removed", "corrected_to": "voters_added"}
"""The two entries that correct a name or an address, and what each is without the other."""


@dataclass(frozen=True, slots=True)
class Subject:
    """An election or a meeting's list, as far as it decides what is a correction. An index is 0 until it has happened.

    `signs_acts`: by its definition, the organiser's acts need orders.
    """

    election: bytes
    opened_at: int
    closes_us: int
    signs_acts: bool
    meeting: bytes
    meeting_began_at: int


@dataclass(frozen=True, slots=True)
class Correction:
    """It concerns `count` voters, and begins with entry `index`. `closes_us` is the deadline that an early close cut
    short. `on_list`: it was made to the list of a meeting. `last_us`: the time of the last change, if it has several.
    """

    index: int
    kind: str
    time_us: int
    by: bytes
    count: int = 0
    closes_us: int = 0
    on_list: bool = False
    last_us: int = 0


Histories = Mapping[bytes, Sequence[t.History]]
"""The rows of each election, in the order of the log."""


def corrections_in(subject: Subject, histories: Histories) -> list[Correction]:
    """Oldest first."""
    found = [replace(one, on_list=True) for one in _roll_changes(list_changes(subject, histories))]
    if subject.opened_at:
        rows = _between(histories.get(subject.election, ()), subject.opened_at, MOST)
        found += [*_roll_changes(rows), *_endings(subject, rows)]
    return found


def list_changes(subject: Subject, histories: Histories) -> list[t.History]:
    """What was done to a meeting's list after it began. For one of its votes, until that was opened."""
    if not subject.meeting_began_at:
        return []
    until = MOST if subject.meeting == subject.election else subject.opened_at
    return _between(histories.get(subject.meeting, ()), subject.meeting_began_at, until)


def _between(rows: Iterable[t.History], after: int, before: int) -> list[t.History]:
    """An act that names nobody is that of the election's organiser at the time."""
    found, organiser = [], b""
    for row in rows:
        if row.kind == "organiser":
            organiser = row.made_by
        elif after < row.made_at < before:
            found.append(row if row.made_by else structs.replace(row, made_by=organiser))
    return found


def _roll_changes(rows: Sequence[t.History]) -> list[Correction]:
    found: list[Correction] = []
    newest: dict[tuple[str, bytes], int] = {}
    for one in _one_by_one(rows):
        place = newest.get((one.kind, one.by))
        if place is not None and 0 <= one.time_us - found[place].time_us < TOGETHER_US:
            found[place] = replace(found[place], count=found[place].count + one.count, last_us=one.time_us)
        else:
            newest[one.kind, one.by] = len(found)
            found.append(one)
    return found


def _is_replacement(first: t.History, second: t.History) -> bool:
    """A return to earlier details puts that id back on the roll, with the very next entry."""
    is_return = (second.kind, second.voters, second.made_at) == ("voters_added", 1, first.made_at + 1)
    return first.kind == "corrected_from" and (second.kind == "corrected_to" or is_return)


def _one_by_one(rows: Sequence[t.History]) -> Iterator[Correction]:
    pairs = {first.made_at: second.made_at for first, second in pairwise(rows) if _is_replacement(first, second)}
    second_halves = set(pairs.values())
    for row in rows:
        if row.kind == "codes_given":
            counts = {"codes_replaced": row.codes_replaced, "codes_added": row.codes_added}
        else:
            counts = {"voters_replaced" if row.made_at in pairs else _HALVES.get(row.kind, row.kind): row.voters}
        for kind, count in counts.items():
            if count and row.made_at not in second_halves:
                yield Correction(row.made_at, kind, row.time_us, row.made_by, count)


def _endings(subject: Subject, rows: Iterable[t.History]) -> Iterator[Correction]:
    """The chair closes each vote of a meeting, so its deadline promises nobody anything."""
    for row in rows:
        if row.kind == "closed" and row.time_us < subject.closes_us and not subject.meeting:
            yield Correction(row.made_at, "closed_early", row.time_us, row.made_by, closes_us=subject.closes_us)
        elif row.kind in ("cancelled_unsigned", "counted_unsigned") and subject.signs_acts:
            yield Correction(row.made_at, row.kind, row.time_us, row.made_by)
