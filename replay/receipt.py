"""Checks a voter's receipt without a network: is the vote in the log, and which vote was it?

It trusts the published genesis (the file that `ballot keys init` makes), or an export, which also shows that the
receipt's log is the published one.
"""

from collections.abc import Collection, Iterable
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

from ..ledger.format.checkpoint import Checkpoint, read_note
from ..ledger.format.entry import Entry, leaf_of, parse, split_labels
from ..ledger.format.frame import parse_frame
from ..ledger.format.members import ANNOUNCED, Membership, membership_of
from ..ledger.format.receipt import Receipt, ReceiptError, verify
from ..ledger.format.receipt import parse as parse_receipt
from ..ledger.format.recovery import KIND as RECOVERED
from ..ledger.format.succession import CHANGES, Succession, SuccessionError, UnsignedRecovery
from ..ledger.format.withheld import parse_leaf
from ..voting.events import read_event
from ..voting.scheme import scheme_casting, scheme_named, scheme_part
from .audit.chain import read_header
from .audit.logtree import LogTree
from .audit.scratch import Scratch
from .audit.succession import Follower
from .consistency import Older, RootAt, check_older, refused_as
from .export.records import EntryRecord, Record, WithheldRecord
from .trail import BallotTrail


@dataclass(frozen=True, slots=True)
class Confirmed:
    """What a receipt proves.

    `committed`: the given ballot is the recorded one; None if no ballot was given. `size` and `root`: from the
    checkpoint. `published`: an export has the same log. `on_board`: whether the ballot is among the published ones in
    that export; None if not all are published, or if there is no ballot or export. `consistent`: the size of the other
    checkpoint, which belongs to the same log; None if there was none. `fingerprint`: that of the recorded ballot, if
    its scheme has one.
    """

    index: int
    kind: str
    time_us: int
    size: int
    root: str
    committed: bool | None
    published: bool
    on_board: bool | None
    consistent: int | None
    fingerprint: str | None = None


def pinned(genesis_file: bytes) -> Entry:
    """Reads a genesis file, F(genesis-file, header, public). Raises ReceiptError."""
    with refused_as("BadGenesis", "not a genesis file: "):
        entry = parse(*parse_frame("genesis-file", genesis_file, 2))
    if entry.index != 1 or entry.kind != "Genesis":
        raise ReceiptError("not a genesis file: it holds another entry", "BadGenesis")
    return entry


def check_receipt(data: bytes, genesis: Entry, body: bytes | None = None, older: Older | None = None) -> Confirmed:
    """Checks a receipt with the nodes in the genesis.

    `body` is the ballot, F(ballot, cast, sig), and `older` another checkpoint to compare with. Raises ReceiptError. If
    nodes were added, removed, or got new keys since, use `check_in_export`.
    """
    return _check(parse_receipt(data), _founded(genesis), body, older, None)


def check_in_export(
    data: bytes,
    records: Iterable[Record],
    body: bytes | None = None,
    genesis_hash: bytes | None = None,
    accepted: Collection[bytes] = (),
    older: Older | None = None,
) -> Confirmed:
    """Checks a receipt with an export: the nodes at that time, the entry, and the root. The export must reach at least
    as far.

    `genesis_hash` is the published hash; without it the export's own genesis is trusted. `accepted` has the hashes of
    recoveries to accept. Raises ReceiptError, ExportError.
    """
    receipt = parse_receipt(data)
    with refused_as("MalformedReceipt"):
        claimed = read_note(receipt.note)
    reading = _Reading(receipt, claimed, genesis_hash, accepted)
    trail = _trail(receipt, body)
    try:
        for record in records:
            if isinstance(record, EntryRecord):
                trail.take(reading.take(record), record)
            elif isinstance(record, WithheldRecord):
                reading.pass_over(record)
        confirmed = _check(receipt, reading.succession(), body, older, reading.tree.root)
        return replace(confirmed, on_board=trail.verdict())
    finally:
        reading.scratch.close()


class _Reading:
    """Reads an export for one receipt: the tree, the members at its checkpoint, and which nodes were lost later."""

    def __init__(
        self, receipt: Receipt, checkpoint: Checkpoint, genesis_hash: bytes | None, accepted: Collection[bytes]
    ) -> None:
        self._receipt, self._checkpoint, self._pinned = receipt, checkpoint, genesis_hash
        self._accepted = accepted
        self.scratch = Scratch()
        self.tree = LogTree(self.scratch)
        self._members: Follower | None = None
        self._differs = False
        self._shown_labels = b""  # Those of the receipt's entry, once it was shown.
        self._recoveries: list[tuple[int, Membership]] = []
        self._unaccepted: UnsignedRecovery | None = None

    def take(self, record: EntryRecord) -> Entry:
        """Takes a record and returns its entry, as far as the header shows it."""
        self.tree.append(leaf_of(record.header))
        entry = read_header(record.header)
        if entry is None:
            raise ReceiptError(f"entry {self.tree.size} of the export does not parse", "MalformedExport")
        if self._members is None:
            if entry.kind != "Genesis" or self._pinned not in (None, entry.hash):
                raise ReceiptError("the export has another genesis", "OtherLog")
            self._members = Follower(_founded(_parsed(record)), self.tree, self._accepted)
        elif entry.kind in CHANGES or entry.kind == ANNOUNCED:
            self._follow(_parsed(record), self._members)
        if self.tree.size == self._receipt.index + 1:
            self._differs = record.header != self._receipt.header
            self._shown_labels = entry.labels
        return entry

    def pass_over(self, record: WithheldRecord) -> None:
        """Takes a withheld entry. The receipt's own may be one, if its holder no longer reads the election."""
        self.tree.append(record.leaf)
        with refused_as("MalformedExport", "the export: "):
            entry = parse_leaf(self.tree.size, record.leaf)
        if self._shown_labels in split_labels(entry.labels):
            raise ReceiptError(f"the export withholds entry {entry.index} of this election", "MalformedExport")
        if entry.index == self._receipt.index + 1:
            self._differs = record.leaf != leaf_of(self._receipt.header)

    def _follow(self, entry: Entry, members: Follower) -> None:
        if entry.kind == RECOVERED:
            self._recoveries.append((entry.index, members.succession.members))
        try:
            members.entry(entry)
        except UnsignedRecovery as error:
            if self.tree.size <= self._checkpoint.size:
                self._unaccepted = self._unaccepted or error
        except SuccessionError as error:
            raise ReceiptError(str(error), "NotHandedOver") from error

    def succession(self) -> Succession:
        """The members up to the checkpoint and later.

        Raises ReceiptError if the export is another log than the receipt's, or leads to it by a recovery that was not
        accepted.
        """
        size = self._checkpoint.size
        if self._differs:
            reason = f"entry {self._receipt.index + 1} of the export is another one than the receipt's"
            raise self._refusal(reason, "EntryDiffers")
        if self.tree.size < size:
            reason = f"the export ends at entry {self.tree.size}, before the receipt's {size}"
            raise self._refusal(reason, "ExportTooShort")
        if self._members is None or self.tree.root(size) != self._checkpoint.root:
            reason = "the export does not lead to the root that was signed for the receipt: two logs exist"
            raise self._refusal(reason, "TwoLogs")
        if self._unaccepted is not None:
            raise ReceiptError(str(self._unaccepted), "RecoveryNotAccepted")
        return self._members.succession

    def _refusal(self, reason: str, name: str) -> ReceiptError:
        """The reason. After a recovery even a good receipt may differ: nobody must call its owner a liar."""
        for place, before in self._recoveries:
            with suppress(ReceiptError):
                verify(self._receipt, before.origin, before.members)
                there = self._receipt.index < self.tree.size and not self._differs
                fate = "but the entry is still there" if there else "and the entry with it"
                lost = f"the log it speaks of was lost, {fate}, when the cluster was recovered at entry {place}"
                return ReceiptError(f"{reason}. The receipt is good: {lost}", "LostInRecovery")
        return ReceiptError(reason, name)


def _trail(receipt: Receipt, body: bytes | None) -> BallotTrail:
    header = read_header(receipt.header)
    scheme = scheme_casting(header.kind) if header else None
    trail: type[BallotTrail] = scheme_part(scheme, "audit").trail if scheme else BallotTrail
    return trail(receipt, body)


def _parsed(record: EntryRecord) -> Entry:
    with refused_as("MalformedExport", "the export: "):
        return parse(record.header, record.public)


def _founded(genesis: Entry) -> Succession:
    with refused_as("BadGenesis", "the nodes cannot be read: "):
        return Succession.founded(membership_of(genesis.fields))


def _check(
    receipt: Receipt, succession: Succession, body: bytes | None, older: Older | None, root_at: RootAt | None
) -> Confirmed:
    """`root_at` returns the roots of the export's log, if there is one."""
    with refused_as("CheckpointNotSigned"):
        signers = succession.signers(receipt.note)
    checkpoint = verify(receipt, succession.origin, signers)
    entry = read_header(receipt.header)
    if entry is None or entry.index != receipt.index + 1:
        raise ReceiptError("the header is not that of an entry at the receipt's index", "WrongPlace")
    if body is not None and not _commits(entry, receipt, body):
        raise ReceiptError("the recorded ballot is not this one", "OtherBallot")
    if entry.labels and receipt.public:
        with refused_as("MalformedReceipt"):
            read_event(parse(receipt.header, receipt.public))  # It raises if the labels are wrong.
    consistent = None if older is None else check_older(older, receipt, checkpoint, succession, root_at)
    return Confirmed(
        index=entry.index,
        kind=entry.kind,
        time_us=entry.time_us,
        size=checkpoint.size,
        root=checkpoint.root.hex(),
        committed=None if body is None else True,
        published=root_at is not None,
        on_board=None,
        consistent=consistent,
        fingerprint=_fingerprint(entry, receipt),
    )


def _fingerprint(entry: Entry, receipt: Receipt) -> str | None:
    scheme = scheme_casting(entry.kind)
    if scheme is None or not scheme_named(scheme).has_ballot_tests or not receipt.public:
        return None
    with refused_as("MalformedReceipt"):
        cast: Any = read_event(parse(receipt.header, receipt.public))
    return scheme_named(scheme).ballot_fingerprint(cast.eid, cast.ballot)


def _commits(entry: Entry, receipt: Receipt, body: bytes) -> bool:
    scheme = scheme_casting(entry.kind)
    with refused_as("MalformedReceipt"):
        return scheme is not None and scheme_named(scheme).records_ballot(receipt, body)
