"""Attacks by anyone who holds the export: its records and its bytes are changed, nothing is signed anew."""

from collections.abc import Callable, Iterable

from ballot.ledger.format.checkpoint import Checkpoint, assemble, decode_base64, encode_base64, rsa_line
from ballot.ledger.format.frame import frame, parse_frame, u64
from ballot.replay.export.records import MAGIC, CheckpointRecord, EndRecord, EntryRecord, Record
from ballot.schemes.blind.voting.signatures import BlindSigner, blind, finalize
from tests.support.attacks.base import Attack, Make, amended, flipped, inserted
from tests.support.exporting import as_bytes
from tests.support.extracts import with_labels, withholding
from tests.world.election import ElectionLog
from tests.world.keys import key, modulus
from tests.world.log import ORIGIN, Draft, Log, members, node_record, seal_drafts, sign

PLACE = 9
Records = list[Record]


def places(records: Iterable[Record], kind: type[Record]) -> list[int]:
    return [place for place, record in enumerate(records) if isinstance(record, kind)]


def altered(change: Callable[[Records, int], object], kind: type[Record] = EntryRecord, number: int = PLACE) -> Make:
    """`change(records, place)` changes the records in place, at entry PLACE + 1 or at this checkpoint."""

    def make(log: ElectionLog) -> Records:
        records = log.records()
        change(records, places(records, kind)[number])
        return records

    return make


def doubled(records: Records, place: int) -> None:
    records.insert(place, records[place])


def exchanged(records: Records, place: int) -> None:
    """The record and the one before it."""
    records[place - 1], records[place] = records[place], records[place - 1]


# -- entries


def entry(change: Callable[[EntryRecord], EntryRecord]) -> Make:
    """Entry PLACE + 1 is another one."""

    def put(records: Records, place: int) -> None:
        record = records[place]
        assert isinstance(record, EntryRecord)
        records[place] = change(record)

    return altered(put)


def field(number: int, change: Callable[[bytes], bytes]) -> Make:
    """One field of the header is another one, the frame is whole."""

    def made(record: EntryRecord) -> EntryRecord:
        fields = parse_frame("entry", record.header, 7)
        fields[number] = change(fields[number])
        return EntryRecord(frame("entry", *fields), record.public)

    return entry(made)


def later(stamp: bytes) -> bytes:
    return u64(int.from_bytes(stamp, "big") + 1)


def spliced(log: ElectionLog) -> Records:
    """An entry is taken from another ledger of the same nodes, whole and in its place."""
    records, others = log.records(), seal_drafts(amended(log.drafts, "Genesis", last_id=9))
    place = places(records, EntryRecord)[PLACE]
    return [*records[:place], others[place], *records[place + 1 :]]


def tail_cut(log: ElectionLog) -> Records:
    """The last entries are left out, and the end says so."""
    kept = log.records()[: places(log.records(), EntryRecord)[-1]]
    return [*kept, EndRecord(len(places(kept, EntryRecord)), len(places(kept, EntryRecord)))]


# -- the file


def file(change: Callable[[bytes], bytes]) -> Attack:
    return Attack("MalformedExport", lambda log: change(as_bytes(log.records())), 1)


# -- checkpoints


def noted(
    change: Callable[[ElectionLog, bytes, int], bytes], name: str = "CheckpointSignature", at: int = 16
) -> Attack:
    """The checkpoint after entry `at` is another; `change(log, note, size)` gives it."""

    def make(log: ElectionLog) -> Records:
        records = log.records()
        place = places(records, EntryRecord)[at - 1] + 1
        note = records[place]
        assert isinstance(note, CheckpointRecord)
        return [*records[:place], CheckpointRecord(change(log, note.note, at)), *records[place + 1 :]]

    return Attack(name, make, at)


def rolled_back(records: Records, place: int) -> None:
    """A checkpoint is replaced by an earlier one, rightly signed."""
    records[place] = records[places(records, CheckpointRecord)[-3]]


def no_checkpoints(log: ElectionLog) -> Records:
    return [*(one for one in log.records() if isinstance(one, EntryRecord)), EndRecord(len(log.entries), 0)]


def signatures_swapped(log: ElectionLog, note: bytes, size: int) -> bytes:
    """They are those of the next checkpoint."""
    return note.partition(b"\n\n")[0] + b"\n\n" + log.note(size + 4).partition(b"\n\n")[2]


def point_of(log: ElectionLog, size: int) -> Checkpoint:
    return Checkpoint(ORIGIN, size, log.tree.root(size))


def lines_of(note: bytes) -> list[str]:
    return note.partition(b"\n\n")[2].decode().splitlines()


def by_minority(log: ElectionLog, note: bytes, size: int) -> bytes:
    """Signed by one node of three."""
    return log.note(size, (1,))


def padded_majority(log: ElectionLog, note: bytes, size: int) -> bytes:
    """One node's line stands there twice."""
    lines = lines_of(log.note(size, (1,)))
    return assemble(point_of(log, size), [*lines, lines[-1]])


def renamed(log: ElectionLog, note: bytes, size: int) -> bytes:
    """Node 2's cosignature stands under the name of node 3."""
    return note.replace(node_record(2).name.encode(), node_record(3).name.encode())


def without_leader(log: ElectionLog, note: bytes, size: int) -> bytes:
    return assemble(point_of(log, size), lines_of(note)[1:])


def other_root(log: ElectionLog, note: bytes, size: int) -> bytes:
    """Rightly signed, for another tree of that size: a majority signed two logs."""
    return sign(Checkpoint(ORIGIN, size, bytes(32)))


def other_origin(log: ElectionLog, note: bytes, size: int) -> bytes:
    return sign(Checkpoint("ballot.example/other", size, log.tree.root(size)))


def with_signature(line: str, change: Callable[[bytes], bytes]) -> str:
    """The line with another signature under the same key id."""
    dash, name, blob = line.split(" ")
    data = decode_base64(blob)
    return f"{dash} {name} {encode_base64(data[:4] + change(data[4:]))}"


def signed_by_registrar(log: ElectionLog, note: bytes, size: int) -> bytes:
    """The registrar is made to sign the checkpoint blindly, as if it were a credential; it is put in as node 1's."""
    point = point_of(log, size)
    blinded = blind(modulus("registrar"), point.body())
    answer = BlindSigner(key("registrar")).sign(blinded.message)
    signature = finalize(modulus("registrar"), point.body(), answer, blinded.inverse)
    true_line, *others = lines_of(note)
    return assemble(point, [with_signature(true_line, lambda _: signature), *others])


def signed_by_stranger(log: ElectionLog, note: bytes, size: int) -> bytes:
    """An outsider's key signs in node 1's name."""
    point = point_of(log, size)
    return assemble(point, [rsa_line(key("identity3"), node_record(1).name, point), *lines_of(note)[1:]])


def other_stamp(log: ElectionLog, note: bytes, size: int) -> bytes:
    """A cosignature claims another time than was signed."""
    first, second, third = lines_of(note)
    return assemble(point_of(log, size), [first, with_signature(second, lambda data: flipped(data, 7)), third])


# -- whole logs


def fork(log: ElectionLog) -> Records:
    """Another history, in order by itself, under the checkpoints of the true one."""
    forked = seal_drafts(amended(log.drafts, "RoleGranted", role="admin"))
    pairs = zip(forked, log.records(), strict=True)
    return [true if isinstance(true, CheckpointRecord) else other for other, true in pairs]


def second_genesis(log: ElectionLog) -> Records:
    """A later genesis hands the ledger to the attacker's nodes."""
    other = Draft("Genesis", {"origin": "ballot.example/other", "nodes": log.drafts[0].public["nodes"]})
    return seal_drafts(inserted(log.drafts, 5, [other]))


def made_up(log: ElectionLog) -> Records:
    """A whole ledger, in order from end to end, with a genesis of the attacker's own."""
    return Log([Draft("Genesis", members().to_fields() | {"last_id": 7}), *log.drafts[1:3]]).records()


FILE: dict[str, Attack] = {
    "an entry is dropped": Attack("ChainBroken", altered(lambda records, place: records.pop(place)), 10),
    "an entry is doubled": Attack("ChainBroken", altered(doubled), 11),
    "two entries change places": Attack("ChainBroken", altered(exchanged), 9),
    "an entry of another ledger is put in": Attack("ChainBroken", spliced, 10),
    "an entry is withheld": Attack(
        "EntryWithheld", lambda log: withholding(with_labels(log.records()), PLACE + 1), PLACE + 1
    ),
    "a payload is altered": Attack(
        "MalformedEntry", entry(lambda one: EntryRecord(one.header, flipped(one.public))), 10
    ),
    "a header's time is altered": Attack("ChainBroken", field(2, later), 11),
    "a header's index is altered": Attack("ChainBroken", field(0, later), 10),
    "a header's private digest is altered": Attack("ChainBroken", field(5, lambda digest: bytes(32)), 11),
    "a header's link is altered": Attack("ChainBroken", field(6, flipped), 10),
    "a header's kind is altered": Attack("UnknownKind", field(3, lambda kind: kind.lower()), 10),
    "a header has a byte too many": Attack(
        "MalformedEntry", entry(lambda one: EntryRecord(one.header + b"\0", one.public)), 10
    ),
    "the last entry is cut off": Attack("EndNotCovered", tail_cut, 29),
    "the closing record is cut off": Attack("ExportBreaksOff", lambda log: log.records()[:-1], 30),
    "the closing record is another": Attack("EndDiffers", lambda log: [*log.records()[:-1], EndRecord(1000, 1000)], 30),
    "a record follows the end": Attack("MalformedExport", lambda log: [*log.records(), log.records()[0]], 31),
    "the file is cut within a record": Attack("MalformedExport", lambda log: as_bytes(log.records())[:5000], 9),
    "the file calls itself another format": file(lambda data: data.replace(MAGIC, b"ballot-export/v0\n", 1)),
    "a record is longer than any may be": file(lambda data: MAGIC + b"\xff" + data[len(MAGIC) + 1 :]),
    "a record is of an unknown type": file(lambda data: data.replace(b"\xa5entry", b"\xa5ensry", 1)),
    "the last checkpoint is rolled back": Attack(
        "CheckpointRolledBack", altered(rolled_back, CheckpointRecord, -1), 30
    ),
    "a checkpoint is doubled": Attack("CheckpointRolledBack", altered(doubled, CheckpointRecord, 3), 16),
    "a checkpoint stands elsewhere": Attack("CheckpointMisplaced", altered(exchanged, CheckpointRecord, 3), 15),
    "all checkpoints are removed": Attack("EndNotCovered", no_checkpoints, 30),
    "a checkpoint is garbled": noted(lambda *_: b"not a note", "MalformedCheckpoint"),
    "a minority signed the checkpoint": noted(by_minority, at=30),
    "a node's line is doubled to make a majority": noted(padded_majority),
    "a node's line is put under another's name": noted(renamed),
    "the leader's signature is left out": noted(without_leader),
    "the signatures are another checkpoint's": noted(signatures_swapped, at=12),
    "a cosignature claims another time": noted(other_stamp),
    "the registrar's key signs a checkpoint": noted(signed_by_registrar),
    "a stranger's key signs a checkpoint": noted(signed_by_stranger),
    "a checkpoint is of another ledger": noted(other_origin),
    "a checkpoint signs another root": noted(other_root, "RootDiffers"),
    "the log is a fork": Attack("RootDiffers", fork, 4),
    "a second genesis brings other nodes": Attack("GenesisRepeated", second_genesis, 6),
    "the genesis is gone": Attack("GenesisMissing", lambda log: seal_drafts(log.drafts[1:]), 1),
    "the whole ledger is made up": Attack("GenesisDiffers", made_up, 1, pinned=True),
}
