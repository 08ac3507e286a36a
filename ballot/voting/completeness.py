"""Checks that an extract shows each election completely or not at all. `web/lib/audit/completeness.mjs` is the port.

An entry from before labels is withheld as a bare header, which names no election. So nothing proves that an election of
that time is complete.
"""

from collections.abc import Iterable
from typing import NamedTuple

from ..ledger.format.entry import Entry, split_labels
from ..ledger.format.withheld import Withheld
from .events import KINDS
from .extracts import ELECTION_KINDS, SHARED_KINDS, labels_for
from .labels import label_of


class Gap(NamedTuple):
    """An entry that should have been shown."""

    position: int
    detail: str

    def __str__(self) -> str:
        return f"entry {self.position} is withheld, although {self.detail}"


class Completeness:
    """Takes the entries of an extract in their order, from the first on. `withheld` counts those that are not shown."""

    def __init__(self) -> None:
        self.withheld = 0
        self._has_labels = False
        self._is_proven: dict[bytes, bool] = {}  # For each label that is shown: whether its first entry carries it.
        self._first_withheld: dict[bytes, int] = {}
        self._bare_headers = 0

    def show(self, entry: Entry) -> Gap | None:
        """Takes an entry that is shown. Returns an earlier one of its election that was withheld."""
        self._has_labels |= bool(entry.labels)
        gaps = []
        for label in split_labels(labels_for(entry)):
            if label not in self._is_proven:
                self._is_proven[label] = bool(entry.labels)
                gaps += [self._first_withheld[label]] if label in self._first_withheld else []
        return _own_entry(min(gaps)) if gaps else None

    def withhold(self, entry: Withheld) -> Gap | None:
        """Takes an entry that is withheld. Returns it if it should have been shown."""
        self.withheld += 1
        if entry.bare_header:
            return self._withhold_bare(entry.index, entry.bare_header.kind)
        self._has_labels = True
        labels = split_labels(entry.labels)
        for label in labels:
            self._first_withheld.setdefault(label, entry.index)
        return _own_entry(entry.index) if any(label in self._is_proven for label in labels) else None

    def _withhold_bare(self, index: int, kind: str) -> Gap | None:
        if self._has_labels or kind in SHARED_KINDS:
            return Gap(index, "it has no label, so it is for all readers")
        self._bare_headers += kind in ELECTION_KINDS or kind not in KINDS
        return None

    def shows(self, election: bytes) -> bool:
        return label_of(election) in self._is_proven

    @property
    def is_empty(self) -> bool:
        """Tells whether something was withheld, and no election was shown."""
        return bool(self.withheld) and self._is_proven.keys() <= {label_of(b"")}

    def unproven(self, elections: Iterable[bytes] | None = None) -> int:
        """Counts the withheld entries that could belong to one of these elections: by default, to any that is shown."""
        labels = self._is_proven.keys() - {label_of(b"")} if elections is None else map(label_of, elections)
        return 0 if all(self._is_proven.get(label, True) for label in labels) else self._bare_headers


def _own_entry(index: int) -> Gap:
    return Gap(index, "it belongs to an election that this extract shows")
