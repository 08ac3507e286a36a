"""Downloads an export, and continues if the connection breaks.

To continue, it first asks again for the last entry that it has. This must be the same, byte for byte. Its header
depends on everything before it, so what follows belongs to the same log, even if it comes from another node. If a node
is behind, busy or away, it is asked again for a while.

An extract continues only while it shows the same elections. Otherwise it would have some of them in part.
"""

import hashlib
import os
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import BinaryIO

from ...ledger.format.checkpoint import CheckpointError, read_note
from ...ledger.format.entry import ZERO_HASH, EntryError, prev_hash_of
from ...ledger.format.withheld import parse_leaf
from .answer import Gone, ResponseBody, SourceError, open_url, read_checkpoint
from .records import (
    MAGIC,
    CheckpointRecord,
    CutShort,
    EndRecord,
    EntryRecord,
    ExportError,
    Record,
    WithheldRecord,
    pack,
    read_magic,
    read_record,
)

PART = ".part"
PATIENCE_S = 60.0
PAUSES_S = (0.2, 0.5, 1.0, 2.0, 5.0)

Told = Callable[[int, int], None]
"""`told(done, total)` is called while a source is read: with bytes for a file or folder, with entries for a node. 0
means unknown.
"""


class ExtractChanged(SourceError):
    """The caller's elections are others than when the download began, so it must begin again."""


@dataclass
class Downloaded:
    """How much of an export is there: the number of entries, the newest one, and how many a checkpoint covers.

    `extract` names the elections that it shows, unless it is the whole log.
    """

    count: int = 0
    newest: EntryRecord | WithheldRecord | None = None
    covered: int = 0
    extract: str = ""
    _hash: bytes = ZERO_HASH

    def take(self, record: Record) -> None:
        """Takes a record. Raises SourceError if an entry does not continue the log, or the end is wrong."""
        match record:
            case EntryRecord(header, _):
                if _parsed(prev_hash_of, header) != self._hash:
                    raise SourceError(f"entry {self.count + 1} does not continue the log")
                self._add(record, hashlib.sha256(header).digest())
            case WithheldRecord(leaf):
                self._add(record, _parsed(partial(parse_leaf, self.count + 1), leaf).hash)
            case CheckpointRecord():
                self.covered = self.count
            case EndRecord(count, size):
                if (count, size) != (self.count, self.covered):
                    raise SourceError(f"the end says {count} entries: there are {self.count}")

    def _add(self, record: EntryRecord | WithheldRecord, entry_hash: bytes) -> None:
        self.newest = record
        self._hash = entry_hash
        self.count += 1


def records_of(
    node: str,
    progress: Downloaded,
    told: Told | None = None,
    *,
    election: bytes = b"",
    widen: bool = False,
    bearer: str = "",
) -> Iterator[Record]:
    """The records after `progress` in the export of `node`. Each one is added to `progress` before it is returned.

    `told` is called with the number of entries. `election` and `widen` are as for `open_url`, and `bearer` is a
    login's token. Raises ExportError, ExtractChanged, and SourceError if the node shows another log, or nothing new for
    a minute.
    """
    total, deadline, tries = _newest_size(node) if told else 0, 0.0, 0
    while True:
        before = progress.count
        try:
            with open_url(node, max(1, progress.count), election=election, widen=widen, bearer=bearer) as stream:
                deadline = deadline or time.monotonic() + PATIENCE_S
                for record in _continue(stream, progress):
                    if told is not None:
                        told(progress.count, max(total, progress.count))
                    yield record
            return
        except (Gone, CutShort) as error:
            if progress.count > before:
                deadline, tries = time.monotonic() + PATIENCE_S, 0
            pause = PAUSES_S[min(tries, len(PAUSES_S) - 1)]
            if time.monotonic() + pause > deadline:
                raise SourceError(f"{error}; entries so far: {progress.count}") from error
            tries += 1
            time.sleep(pause)


def _newest_size(node: str) -> int:
    """How many entries the export of `node` has now. 0 if it does not say."""
    try:
        return read_note(read_checkpoint(node)).size
    except CheckpointError, SourceError:
        return 0


def _continue(stream: ResponseBody, progress: Downloaded) -> Iterator[Record]:
    """The records after `progress`. Those that we have already are compared and skipped."""
    number, known, covered = progress.count, progress.newest, progress.covered
    if known is None:
        read_magic(stream)
        progress.extract = stream.extract
    elif stream.extract != progress.extract:
        raise ExtractChanged("the elections that you read changed during the download: begin again")
    elif read_record(stream, number) != known:
        raise SourceError(f"entry {progress.count} is another one here: this is not the log that was downloaded before")
    while True:
        number += 1
        record = read_record(stream, number)
        repeated = isinstance(record, CheckpointRecord) and progress.count == covered
        if not repeated:
            progress.take(record)
            yield record
        if isinstance(record, EndRecord):
            return


def _parsed[T](parse: Callable[[bytes], T], data: bytes) -> T:
    try:
        return parse(data)
    except EntryError as error:
        raise SourceError(str(error)) from error


def download(node: str, file: Path, told: Told | None = None, election: bytes = b"") -> Downloaded:
    """Downloads the export of `node` into `file`, which is replaced only when everything is there.

    Until then it grows in `FILE.part`. If that exists from an earlier run, the download continues after its last whole
    record, unless either is an extract. Raises SourceError and ExportError (the part stays), OSError.
    """
    beside = file.with_name(file.name + PART)
    beside.touch()
    with beside.open("r+b") as part:
        progress = _taken_up(part)
        try:
            part.writelines(map(pack, records_of(node, progress, told, election=election)))
        except ExtractChanged:
            part.truncate(0)
            progress = _taken_up(part)
            part.writelines(map(pack, records_of(node, progress, told, election=election)))
        part.flush()
        os.fsync(part.fileno())
    beside.replace(file)
    return progress


def _taken_up(part: BinaryIO) -> Downloaded:
    """Reads what is in a part, and removes a broken record at its end. Anything but a whole log begins again."""
    progress, place = Downloaded(), len(MAGIC)
    part.seek(0)
    try:
        read_magic(part)
        while True:
            record = read_record(part, progress.count + 1)
            if isinstance(record, EndRecord):
                break
            if isinstance(record, WithheldRecord):
                progress, place = Downloaded(), len(MAGIC)
                break
            progress.take(record)
            place = part.tell()
    except ExportError, SourceError:
        pass
    part.seek(0)
    part.write(MAGIC)
    part.truncate(place)
    part.seek(place)
    return progress
