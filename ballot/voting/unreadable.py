"""Which elections a program cannot judge, because a newer version wrote one of their entries.

Such an entry may have changed its election in any way, so the election's later entries cannot be held against the rules
either. The same goes for related elections: further rounds, corrections, and a meeting with its votes. All others are
unaffected. `web/lib/audit/unreadable.mjs` is the port.
"""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any, NamedTuple

import msgspec

from ..ledger.format.entry import Entry, EntryError
from .events import KINDS
from .readable import ELECTION_ID_BYTES, named_election

_LINKING_KINDS = ("ElectionOpened", "ElectionReissued", "VoteAdded")
_LINKING_FIELDS = ("meeting", "original", "vote")


class UnreadableEntry(NamedTuple):
    """`election` is empty if the entry names none. `finding` and `detail` say what could not be read."""

    position: int
    election: bytes
    finding: str
    detail: str


class _Round(msgspec.Struct):
    """The one field that is read from a definition of any version."""

    first_round: str = ""


class Unreadable:
    """Call `skips` with every entry in order, and `add` with each one that then turns out to be too new."""

    def __init__(self) -> None:
        self._first: dict[bytes, UnreadableEntry] = {}  # By the election that it names.
        self._related: dict[bytes, set[bytes]] = {}  # Related elections share one set.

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
        with suppress(msgspec.DecodeError, ValueError, RecursionError):
            yield bytes.fromhex(msgspec.json.decode(definition, type=_Round).first_round)
