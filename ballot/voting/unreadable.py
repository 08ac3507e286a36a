"""Which elections a program cannot judge, because a newer version wrote one of their entries.

Such an entry may have changed its election in any way, so the election's later entries cannot be held against the rules
either. The same goes for related elections: further rounds, corrections, and a meeting with its votes. All others are
unaffected. `web/lib/audit/unreadable.mjs` is the port.

An entry of an unknown kind that is marked as skippable affects no election. It is only counted.
"""

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from ..ledger.format.entry import Entry, EntryError
from .election.messages import SKIPPABLE
from .events import KINDS
from .labels import first_round_in
from .readable import ELECTION_ID_BYTES, named_election

_LINKING_KINDS = ("ElectionOpened", "ElectionReissued", "VoteAdded")
_LINKING_FIELDS = ("meeting", "original", "vote")
_MARK_NAME = SKIPPABLE.encode()

NOT_SKIPPABLE = "it says that no count depends on it, which its kind does not declare"


class UnreadableEntry(NamedTuple):
    """`election` is empty if the entry names none. `finding` and `detail` say what could not be read."""

    position: int
    election: bytes
    finding: str
    detail: str


class SkippedKind(NamedTuple):
    """Counts the skippable entries of an unknown kind. `first` is the position of the first one."""

    kind: str
    first: int
    entries: int


class Unreadable:
    """Call `skips` with every entry in order, and `add` with each one that then turns out to be too new."""

    def __init__(self) -> None:
        self._first: dict[bytes, UnreadableEntry] = {}  # By the election that it names.
        self._related: dict[bytes, set[bytes]] = {}  # Related elections share one set.
        self.skipped_kinds: dict[str, SkippedKind] = {}

    @property
    def entries(self) -> list[UnreadableEntry]:
        """The entries at which the skipping began."""
        return list(self._first.values())

    def related(self, election: bytes) -> set[bytes]:
        """The election itself, and all that the log has related to it so far."""
        return self._related.get(election) or {election}

    def affecting(self, election: bytes) -> list[UnreadableEntry]:
        """The entries that prevent a verdict on this election."""
        return sorted(self._first[named] for named in self._first.keys() & {b"", *self.related(election)})

    def skips(self, entry: Entry) -> bool:
        """Notes which elections the entry relates, and returns whether it must be left unjudged."""
        if entry.kind not in KINDS and _is_marked(entry):
            seen = self.skipped_kinds.get(entry.kind, SkippedKind(entry.kind, entry.index, 0))
            self.skipped_kinds[entry.kind] = seen._replace(entries=seen.entries + 1)
            return True
        if entry.kind in _LINKING_KINDS or entry.kind not in KINDS:
            self._relate(_fields(entry))
        return bool(self._first and self.affecting(named_election(entry)))

    def add(self, entry: Entry, finding: str, detail: str) -> None:
        election = named_election(entry)
        self._first.setdefault(election, UnreadableEntry(entry.index, election, finding, detail))

    def _relate(self, fields: Mapping[str, Any]) -> None:
        if not _is_id(fields.get("election")):
            return
        for other in filter(_is_id, _linked(fields)):
            joined = self.related(fields["election"]) | self.related(other)
            self._related.update(dict.fromkeys(joined, joined))


def is_marked_wrongly(entry: Entry) -> bool:
    """Tells whether an entry of a known kind is marked as skippable, although its kind does not declare that."""
    return _is_marked(entry) and SKIPPABLE not in KINDS[entry.kind].__struct_fields__


def _is_marked(entry: Entry) -> bool:
    return _MARK_NAME in entry.public and _fields(entry).get(SKIPPABLE) is True  # Ballots are not decoded again.


def _fields(entry: Entry) -> Mapping[str, Any]:
    try:
        return entry.fields
    except EntryError:
        return {}


def _is_id(value: object) -> bool:
    return isinstance(value, bytes) and len(value) == ELECTION_ID_BYTES


def _linked(fields: Mapping[str, Any]) -> Iterator[Any]:
    yield from map(fields.get, _LINKING_FIELDS)
    if isinstance(definition := fields.get("definition"), bytes):
        yield first_round_in(definition)
