"""Reads events from an export, and releases each only once a verified checkpoint covers it.

It reads every entry and filters them itself, so a server cannot leave a matching one out. An extract withholds an
election only as a whole.
"""

from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass

from ...ledger.format.checkpoint import Checkpoint, CheckpointError, Signature, note_signers
from ...ledger.format.entry import Entry, EntryError, check_link, parse
from ...ledger.format.members import membership_of
from ...ledger.format.newer import NEWER
from ...ledger.format.succession import Succession, SuccessionError
from ...ledger.format.withheld import link_across, parse_leaf
from ...voting.completeness import Completeness, Gap
from ...voting.events import KINDS
from ...voting.readable import LedgerEvent, describe, named_election
from ...voting.unreadable import Unreadable
from ..audit.logtree import LogTree
from ..audit.scratch import Scratch
from ..audit.succession import Follower
from ..export.records import CheckpointRecord, EntryRecord, Record, WithheldRecord
from ..rebuild.memory import PublicState


@dataclass(frozen=True)
class SignedEvent:
    """An event, the first checkpoint that covers it, and the nodes that signed that, by their kind of signature."""

    event: LedgerEvent
    checkpoint: Checkpoint
    signers: dict[Signature, set[str]]


class EventReader:
    """`genesis` is the published hash of the first entry, and `accepted` has the hashes of recoveries."""

    def __init__(self, genesis: bytes | None = None, accepted: Collection[bytes] = ()) -> None:
        self._genesis = genesis
        self._accepted = accepted
        self._scratch = Scratch()
        self._tree = LogTree(self._scratch)
        self._state = PublicState()
        self._members: Follower | None = None
        self._previous: Entry | None = None
        self.covered = 0
        self.elections: set[bytes] = set()
        self.kinds: set[str] = set()
        self.unreadable = Unreadable()
        self.completeness = Completeness()

    def close(self) -> None:
        self._scratch.close()

    def read(
        self, records: Iterable[Record], is_wanted: Callable[[Entry], bool], *, whole: bool = False
    ) -> Iterator[SignedEvent]:
        """The wanted events in these records, which continue those read before. Raises EntryError."""
        unsigned: list[LedgerEvent] = []
        for record in records:
            if isinstance(record, EntryRecord):
                entry = self._chain(record)
                void = self._apply(entry)
                if is_wanted(entry):
                    unsigned.append(describe(entry, void=void, whole=whole))
            elif isinstance(record, WithheldRecord):
                self._pass(record)
            elif isinstance(record, CheckpointRecord):
                checkpoint, signers = self._verify(record.note)
                yield from (SignedEvent(event, checkpoint, signers) for event in unsigned)
                unsigned.clear()
        if self.covered < max(1, self._tree.size):
            raise EntryError(f"no checkpoint covers entry {self.covered + 1}")

    def _chain(self, record: EntryRecord) -> Entry:
        entry = parse(record.header, record.public)
        check_link(self._previous, entry)
        self._previous = entry
        self._tree.append(entry.leaf)
        _refuse(self.completeness.show(entry))
        if self._members is None:
            self._members = Follower(self._founders(entry), self._tree, self._accepted)
            return entry
        try:
            self._members.entry(entry)
        except SuccessionError as error:
            raise EntryError(str(error)) from error
        return entry

    def _pass(self, record: WithheldRecord) -> None:
        entry = parse_leaf(self._tree.size + 1, record.leaf)
        self._previous = link_across(self._previous, entry)
        self._tree.append(entry.leaf)
        _refuse(self.completeness.withhold(entry))

    def _founders(self, entry: Entry) -> Succession:
        if entry.kind != "Genesis":
            raise EntryError("the log does not start with its genesis")
        if self._genesis not in (None, entry.hash):
            raise EntryError(f"this is another log: its genesis is {entry.hash.hex()}")
        return Succession.founded(membership_of(entry.fields))

    def _apply(self, entry: Entry) -> bool:
        """Holds the entry against the rules, and returns whether it is known to be void."""
        self.elections.add(named_election(entry))
        self.kinds.add(entry.kind)
        if self.unreadable.skips(entry):
            return False
        if entry.kind not in KINDS:
            self.unreadable.add(entry, "UnknownKind", entry.kind)
        broken = self._state.apply(entry)
        if broken and broken.detail.startswith(NEWER):
            self.unreadable.add(entry, broken.finding, broken.detail)
            return False
        return broken is not None

    def _verify(self, note: bytes) -> tuple[Checkpoint, dict[Signature, set[str]]]:
        if self._members is None:
            raise EntryError("the log does not start with its genesis")
        succession = self._members.succession
        size = self._tree.size
        try:
            checkpoint = succession.verify(note)
        except CheckpointError as error:
            raise EntryError(f"the checkpoint after entry {size} is not valid: {error}") from error
        if (checkpoint.size, checkpoint.root) != (size, self._tree.root()):
            raise EntryError(f"entries {self.covered + 1} to {size} do not lead to the root that the nodes signed")
        self.covered = size
        return checkpoint, note_signers(note, succession.signers(note))


def _refuse(gap: Gap | None) -> None:
    if gap:
        raise EntryError(str(gap))
