"""What a client believes about the log, and why. Nothing here does input or output.

Trust starts with the published genesis, which names the log and its nodes. A checkpoint counts if a majority of the
members at its size signed it, and if it continues the newest one seen. Otherwise the cluster shows different logs to
different people. Members change as `ledger/format/succession.py` describes: the old members sign each new list.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from copy import copy
from dataclasses import dataclass
from hashlib import sha256
from typing import Any

from ..ledger.format import receipt as receipts
from ..ledger.format.checkpoint import Checkpoint
from ..ledger.format.entry import Entry, decode_map, encode_map, parse, parse_header
from ..ledger.format.members import Membership, membership_of
from ..ledger.format.newer import NewerFormat
from ..ledger.format.proof import leaf_hash, verify_consistency, verify_inclusion
from ..ledger.format.recovery import KIND as RECOVERED
from ..ledger.format.recovery import is_restore, recovery_of
from ..ledger.format.succession import Handover, Succession, UnsignedRecovery
from ..voting.events import UnknownKind, read_event
from ..voting.scheme import scheme_casting, scheme_named
from .errors import PicklableError


class Untrusted(Exception):
    """Something that a node showed is not proven. The message says what."""


class Fork(Untrusted):
    """A majority signed two checkpoints that cannot belong to one log. Keep them: they are evidence."""


class UpdateNeeded(Untrusted, NewerFormat):
    """A later version wrote it, so this one cannot judge it."""


@contextmanager
def doubting(what: str, error: type[Untrusted] = Untrusted) -> Iterator[None]:
    """Whatever cannot be read or proven raises Untrusted, which says `what` it was."""
    try:
        yield
    except NewerFormat as reason:
        raise UpdateNeeded(str(reason)) from reason
    except (ValueError, KeyError, TypeError) as reason:
        raise error(f"{what}: {reason}") from reason


class UnconfirmedRecovery(Untrusted, PicklableError):
    """A node says that the cluster lost its majority, and that its operator recovered it. No old member signed that.

    `entry_hash` (32 bytes) names the entry of the recovery. Compare it with what the operator published elsewhere. Only
    then call `Trust.accept_recovery(entry_hash)`, and try again.
    """

    def __init__(self, error: UnsignedRecovery) -> None:
        super().__init__(str(error))
        self.entry_hash = error.entry.hash


@dataclass(frozen=True)
class ShownChange:
    """A membership entry as a node shows it, with proofs in the tree of a newer checkpoint.

    `inclusion` proves the entry, `announced` proves its `announcement` (None for a recovery), and `consistency` leads
    from the checkpoint in the entry to the newer one.
    """

    entry: Entry
    inclusion: Sequence[bytes]
    announcement: Entry | None = None
    announced: Sequence[bytes] = ()
    consistency: Sequence[bytes] = ()


class Trust:
    """`genesis_header` is the header of entry 1, `founders` are the members it names.

    `newest` is the largest checkpoint seen. At first it is the tree with only the genesis, so the first checkpoint must
    already prove that it begins with it. `succession` has the members that are believed. `step` is the checkpoint that
    was the newest before the last one, and the consistency proof between the two.
    """

    def __init__(self, genesis_header: bytes, founders: Membership) -> None:
        self.origin = founders.origin
        self.genesis_hash = sha256(genesis_header).digest()
        self.newest = self._first = Checkpoint(self.origin, 1, leaf_hash(genesis_header))
        self.succession = Succession.founded(founders)
        self.step: tuple[Checkpoint, tuple[bytes, ...]] = (self.newest, ())
        self._accepted: set[bytes] = set()
        self._recoveries: dict[int, bytes] = {}  # The hash of each one that was followed, by its index.

    @classmethod
    def in_genesis(cls, header: bytes, public: bytes) -> Trust:
        """From entry 1, as the operator published it. Raises Untrusted if it is not a genesis."""
        with doubting("the genesis entry"):
            entry = parse(header, public)
            membership = membership_of(entry.fields)
        if entry.kind != "Genesis" or entry.index != 1:
            raise Untrusted("the pinned entry is not the first one of a log")
        return cls(header, membership)

    def verify(self, note: bytes) -> Checkpoint:
        """Verifies that a majority of the known members signed this note, and returns its checkpoint. Then `follow`
        must accept it too. Raises Untrusted, also if members have changed since: see `follow_changes`.
        """
        with doubting("the checkpoint"):
            return self.succession.verify(note)

    def accept_recovery(self, entry_hash: bytes) -> None:
        """Accepts the recovery with this hash, if the log has it."""
        if len(entry_hash) != 32:
            raise ValueError("an entry's hash has 32 bytes")
        self._accepted.add(entry_hash)

    def forget_restored(self, changes: Sequence[Entry]) -> None:
        """Does what `forget_lost` does, given all changes of members that a lone node shows.

        A second restore may also have lost a recovery that was followed here, and may stand at the same index.
        """
        recoveries = {change.index: change for change in changes if change.kind == RECOVERED}
        shown = {change.hash for change in recoveries.values()}
        if shown.issuperset(self._recoveries.values()):
            for change in changes:
                if change.index > self.succession.newest:
                    self.forget_lost(change)
        elif recoveries and (newest := recoveries[max(recoveries)]).hash not in self._recoveries.values():
            self._require_accepted(newest)
            self.newest = self._first
            self.succession = Succession(self.succession.lists[:1])
            self._recoveries = {}

    def _require_accepted(self, restore: Entry) -> None:
        if restore.hash not in self._accepted:
            raise UnconfirmedRecovery(UnsignedRecovery(restore, "it was restored, and lost entries that you saw"))

    def forget_lost(self, change: Entry) -> None:
        """Begins again at the genesis, if `change` says that a lone node was restored, and lost entries that were seen
        here. Only an accepted recovery may do that. Raises UnconfirmedRecovery, Untrusted.
        """
        with doubting("an entry that was shown"):
            is_lost = change.index <= self.newest.size and is_restore(change, self.succession.members)
        if is_lost:
            self._require_accepted(change)
            self.newest = self._first

    def may_have_lost(self, change: Entry) -> bool:
        """Tells whether this is a recovery from a lost majority that is new, and vouches for less than was seen."""
        if change.kind != RECOVERED:
            return False
        with doubting("an entry that was shown"):
            recovery = recovery_of(change.fields)
        is_new = (change.index, recovery.members) not in self.succession.lists
        return is_new and bool(recovery.lost) and recovery.committed < self.newest.size

    def start_over(self, changes: Sequence[ShownChange], note: bytes, proof: Sequence[bytes]) -> None:
        """Follows all changes from the genesis, and then forgets what an accepted recovery among them has lost.

        `proof` leads from the genesis to `note`. Raises as `follow_changes` does, and then forgets nothing.
        """
        fresh = copy(self)
        fresh.newest = self._first
        fresh.succession = Succession(self.succession.lists[:1])
        fresh._recoveries = {}
        fresh.follow_changes(changes, note, proof)
        if not any(change.entry.hash in self._accepted and self.may_have_lost(change.entry) for change in changes):
            raise Untrusted("no accepted recovery explains why entries that you saw are missing")
        self.succession = fresh.succession
        self.newest = fresh.newest
        self.step = fresh.step
        self._recoveries = fresh._recoveries

    def follow_changes(self, changes: Sequence[ShownChange], note: bytes, proof: Sequence[bytes]) -> Checkpoint:
        """Accepts changes of members, given in order, and the checkpoint of `note`, which covers them.

        Each change must have been announced in a log that the old members signed, and the last members must have signed
        `note`. All of it must be one log that continues what was seen; `proof` is as for `follow`. Either everything is
        accepted or nothing. Raises Untrusted, UnconfirmedRecovery, Fork.
        """
        succession, handovers = self._approved(changes)
        with doubting("the checkpoint"):
            checkpoint = succession.verify(note)
        before = self.newest
        newest = self._continued(checkpoint, proof)
        for change, handover in zip(changes, handovers, strict=True):
            _check_included(change.entry, checkpoint, change.inclusion)
            if handover is not None:
                # The old members signed this log, and it announces the change.
                _check_continues(handover.checkpoint, checkpoint, change.consistency)
                with doubting("the members"):
                    handover.check(change.announcement)
                assert change.announcement is not None
                _check_included(change.announcement, checkpoint, change.announced)
        self.succession, self.newest, self.step = succession, newest, (before, tuple(proof))
        self._recoveries |= {
            change.entry.index: change.entry.hash for change in changes if change.entry.kind == RECOVERED
        }
        return checkpoint

    def _approved(self, changes: Sequence[ShownChange]) -> tuple[Succession, list[Handover | None]]:
        succession, handovers = self.succession, list[Handover | None]()
        with doubting("the members"):
            try:
                for change in changes:
                    succession, handover = succession.after(change.entry, self._accepted)
                    handovers.append(handover)
            except UnsignedRecovery as error:
                raise UnconfirmedRecovery(error) from error
        return succession, handovers

    def span(self, checkpoint: Checkpoint) -> tuple[int, int]:
        """The two sizes (old, new) for which `follow` needs a consistency proof."""
        return min(checkpoint.size, self.newest.size), max(checkpoint.size, self.newest.size)

    def follow(self, checkpoint: Checkpoint, proof: Sequence[bytes]) -> None:
        """Accepts a verified checkpoint if it fits the newest one seen, and keeps the larger one. Raises Fork."""
        self.newest, self.step = self._continued(checkpoint, proof), (self.newest, tuple(proof))

    def continues(self, earlier: Checkpoint, proof: Sequence[bytes]) -> bool:
        """Tells whether the proof shows that the newest checkpoint extends this one."""
        try:
            _check_continues(earlier, self.newest, proof)
        except Fork:
            return False
        return True

    def _continued(self, checkpoint: Checkpoint, proof: Sequence[bytes]) -> Checkpoint:
        older, newer = sorted((self.newest, checkpoint), key=lambda point: point.size)
        _check_continues(older, newer, proof)
        return newer

    def kept(self) -> bytes:
        """The lists of members and the recoveries, for a later `resume`."""
        lists = [[index, members.to_fields()] for index, members in self.succession.lists]
        recoveries = {"recoveries": list(map(list, self._recoveries.items()))} if self._recoveries else {}
        return encode_map({"lists": lists, **recoveries})

    def resume(self, checkpoint: Checkpoint | None, kept: bytes | None = None) -> None:
        """Continues where an earlier run stopped.

        `checkpoint` is one that this client had accepted, and `kept` is what `kept()` returned. Data of another log is
        ignored. Raises Untrusted if `kept` cannot be read.
        """
        if checkpoint is not None and checkpoint.origin == self.origin and checkpoint.size > self.newest.size:
            self.newest = checkpoint
        if kept is not None:
            with doubting("the members kept from an earlier run do not parse"):
                found = tuple((int(index), membership_of(fields)) for index, fields in decode_map(kept)["lists"])
                recoveries = dict(decode_map(kept).get("recoveries", ()))
            if found[:1] == self.succession.lists[:1]:
                self.succession = Succession(found)
                self._recoveries = recoveries

    def entry(self, header: bytes, public: bytes, index: int, checkpoint: Checkpoint, proof: Sequence[bytes]) -> Entry:
        """Entry `index`, if it is in the tree of an accepted checkpoint, and has no wrong labels. Raises Untrusted."""
        with doubting(f"entry {index}"):
            entry = parse(header, public)
        if entry.index != index:
            raise Untrusted(f"entry {index} calls itself {entry.index}")
        _check_included(entry, checkpoint, proof)
        if entry.labels:
            with doubting(f"entry {index} is void"), suppress(UnknownKind):
                read_event(entry)
        return entry

    def receipt(self, text: bytes, body: bytes) -> tuple[int, Checkpoint]:
        """The index of the entry that holds exactly this ballot, and the receipt's checkpoint, which `follow` must
        still accept.

        Raises Untrusted if anything is wrong. Then the vote must not be called recorded.
        """
        with doubting("the receipt"):
            receipt = receipts.parse(text)
            checkpoint = receipts.verify(receipt, self.origin, self.succession.signers(receipt.note))
            header = parse_header(receipt.header)
            if header.index != receipt.index + 1:
                raise Untrusted("the receipt's entry stands at another place")
            if (scheme := scheme_casting(header.kind)) is None:
                raise Untrusted("the receipt is not for a cast")
            if not scheme_named(scheme).records_ballot(receipt, body):
                raise Untrusted("the receipt is for another ballot")
        return receipt.index + 1, checkpoint


def note_of(receipt: bytes) -> bytes:
    """The note in a receipt, not verified yet. Raises Untrusted."""
    with doubting("the receipt"):
        return receipts.parse(receipt).note


def _check_continues(older: Checkpoint, newer: Checkpoint, proof: Sequence[bytes]) -> None:
    with doubting(f"checkpoints of {older.size} and {newer.size} entries", Fork):
        verify_consistency(older.size, newer.size, older.root, newer.root, proof)


def _check_included(entry: Entry, checkpoint: Checkpoint, proof: Sequence[bytes]) -> None:
    with doubting(f"entry {entry.index}"):
        verify_inclusion(leaf_hash(entry.leaf), entry.index - 1, checkpoint.size, proof, checkpoint.root)


def number_in(answer: Any, name: str) -> int:
    """A number that a node told. Raises Untrusted."""
    value = answer.get(name) if isinstance(answer, dict) else None
    if type(value) is not int or value < 0:
        raise Untrusted(f"an answer without {name}")
    return value
