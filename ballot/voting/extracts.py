"""Who gets which entries. An extract of the log shows those with certain labels, and withholds the other elections."""

from collections.abc import Set
from contextlib import suppress
from functools import cached_property

import msgspec

from ..ledger.decision import NewEvent
from ..ledger.format.entry import Entry, entry_of, split_labels
from ..ledger.format.frame import frame_hash
from .election.book import Happening
from .events import KINDS, EventError, UnknownKind, read_event
from .labels import ACCOUNT_KINDS, label_of
from .readable import named_election

ELECTION_KINDS = frozenset(name for name, kind in KINDS.items() if "election" in kind.__struct_fields__)
SHARED_KINDS = frozenset(KINDS.keys() - ELECTION_KINDS - ACCOUNT_KINDS)
"""They are about nodes, roles, API keys, offered keys, pages and forks. They have no labels, and go to every reader."""


class Extract(msgspec.Struct, frozen=True, dict=True):
    """Selects the entries of these elections, and those for all readers."""

    elections: frozenset[bytes]

    @cached_property
    def labels(self) -> Set[bytes]:
        return frozenset(map(label_of, self.elections))

    @cached_property
    def name(self) -> str:
        """Differs between extracts, so that a client notices when it cannot continue the one that it has."""
        return frame_hash("extract", *sorted(self.elections))[:16].hex()

    def shows(self, entry: Entry) -> bool:
        labels = labels_for(entry)
        return not labels or not self.labels.isdisjoint(split_labels(labels))


def labels_for(entry: Entry) -> bytes:
    """Returns the labels that an entry has or, if it is older than labels, would have. It may be malformed."""
    if entry.labels:
        return entry.labels
    with suppress(EventError, UnknownKind):
        return read_event(entry).labels()
    election = named_election(entry)
    return label_of(election) if election or entry.kind in ACCOUNT_KINDS else b""


def labelled(event: NewEvent) -> NewEvent:
    """Gives a decided event its labels."""
    if isinstance(event, Happening):
        return msgspec.structs.replace(event, labels=event.event.labels())
    entry = entry_of((0, 0, 0), event.kind, b"", b"", b"", event.public)
    return msgspec.structs.replace(event, labels=labels_for(entry))
