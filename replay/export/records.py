"""The export: the public part of the log, in one file. It is all that a verifier needs.

    file    = magic record* end
    magic   = "ballot-export/v2\\n"                               17 bytes; v1 is the same without labels
    record  = u32 length, big-endian ‖ msgpack array of that length

    ["entry", header, public]     one for each entry of the log, in order, from entry 1 on; both are binary:
                                  public is the msgpack map whose SHA-256 is in the header
    ["withheld", leaf]            in an extract, in place of an entry of somebody else's election
    ["checkpoint", note]          a C2SP signed note, right after the last entry that it covers; the file has
                                  all checkpoints that the exporting node has, and an extract those beside its entries
    ["end", count, size]          the last record: the number of entries, and how many of them the last
                                  checkpoint covers

Private parts are not in it. Nothing follows the end, and no record is longer than MAX_RECORD bytes. A node's file ends
at its newest checkpoint, so `count` equals `size`. Reading does not check the content: `replay.audit` does. Reading and
writing need memory for one record at a time.

A node can also send only the end of the file, from the record of entry N on (`?from=N`). All nodes have the same
entries, so a download can continue at another node, or later at the same one. Nodes may have different checkpoints, and
any of them will do. See `download`.
"""

import re
from collections.abc import Iterator
from typing import Annotated, Protocol

import msgspec

from ...ledger.format.checkpoint import MAX_NOTE_BYTES
from ...ledger.format.entry import MAX_PAYLOAD_BYTES
from ...ledger.format.newer import NEWER, NewerFormat

MAGIC = b"ballot-export/v2\n"
MAGICS = (b"ballot-export/v1\n", MAGIC)
NO_EXPORT = "not a ballot export"
MAX_RECORD = MAX_PAYLOAD_BYTES + MAX_NOTE_BYTES
LENGTH_BYTES = 4

Count = Annotated[int, msgspec.Meta(ge=0)]


class ExportError(ValueError):
    """The bytes are not an export. `record` counts from 1; 0 is the first line."""

    def __init__(self, record: int, reason: str) -> None:
        super().__init__(f"record {record}: {reason}")
        self.record = record


class CutShort(ExportError):
    """The bytes end too early."""


class NewerExport(ExportError, NewerFormat):
    """The first line names a later version."""

    def __str__(self) -> str:
        return f"{NEWER} (the export has a higher version than 2)"


# As in the file: arrays that begin with a name. msgspec reads them several times as fast as our own code could.
class EntryRecord(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag="entry"):
    header: bytes
    public: bytes


class WithheldRecord(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag="withheld"):
    leaf: bytes


class CheckpointRecord(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag="checkpoint"):
    note: bytes


class EndRecord(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag="end"):
    """`count` entries, of which the last checkpoint covers `size`."""

    count: Count
    size: Count


Record = EntryRecord | WithheldRecord | CheckpointRecord | EndRecord

_ENCODER = msgspec.msgpack.Encoder()
_DECODER: msgspec.msgpack.Decoder[Record] = msgspec.msgpack.Decoder(Record)


class Readable(Protocol):
    """A file, a pipe or an HTTP answer."""

    def read(self, size: int, /) -> bytes: ...


def pack(record: Record) -> bytes:
    """One record with its length."""
    data = _ENCODER.encode(record)
    return len(data).to_bytes(LENGTH_BYTES, "big") + data


def read_export(stream: Readable) -> Iterator[Record]:
    """The records of an export. Raises ExportError for anything else."""
    read_magic(stream)
    number = count = covered = 0
    while True:
        number += 1
        record = read_record(stream, number)
        yield record
        if isinstance(record, EntryRecord | WithheldRecord):
            count += 1
        elif isinstance(record, CheckpointRecord):
            covered = count
        else:
            break
    if record != EndRecord(count, covered):
        raise ExportError(number, f"the end says {record.count} entries, {record.size} covered: {count}, {covered}")
    if _read(stream, 1):
        raise ExportError(number, "bytes follow the end")


def read_magic(stream: Readable) -> None:
    """Reads the first line. Raises ExportError if this is not an export."""
    found = _read(stream, len(MAGIC))
    if re.match(rb"ballot-export/v([3-9]|[12]\d)", found):
        raise NewerExport(0, NEWER)
    if found not in MAGICS:
        raise (CutShort if any(magic.startswith(found) for magic in MAGICS) else ExportError)(0, NO_EXPORT)


def read_record(stream: Readable, number: int) -> Record:
    """Reads one record. `number` is only for the error. Raises ExportError, also if the bytes end."""
    prefix = _read(stream, LENGTH_BYTES)
    if not prefix:
        raise CutShort(number, "the export ends without a closing record")
    length = int.from_bytes(prefix, "big")
    if len(prefix) < LENGTH_BYTES:
        raise CutShort(number, "a length is cut short")
    if length > MAX_RECORD:
        raise ExportError(number, "a length is too large")
    data = _read(stream, length)
    if len(data) < length:
        raise CutShort(number, "the record is cut short")
    try:
        return _DECODER.decode(data)
    except msgspec.ValidationError as error:
        raise ExportError(number, f"not an entry, a checkpoint or the end: {error}") from error
    except (msgspec.DecodeError, UnicodeDecodeError) as error:
        raise ExportError(number, f"not msgpack: {error}") from error


def _read(stream: Readable, size: int) -> bytes:
    """Exactly `size` bytes, fewer only at the end. A pipe may return less at once."""
    data = stream.read(size)
    while data and len(data) < size:
        more = stream.read(size - len(data))
        if not more:
            break
        data += more
    return data
