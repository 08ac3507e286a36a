"""Turns the records of an export into those of an extract."""

from collections.abc import Iterable, Iterator
from contextlib import suppress

from ...ledger.format.checkpoint import CheckpointError, latest_cosignature_s
from ...ledger.format.entry import parse, parse_header
from ...voting.extracts import Extract
from .records import CheckpointRecord, EntryRecord, Record, WithheldRecord

MOST_PENDING = 1000
SET_BACK_S = 60


class Withholding:
    """Keeps only the checkpoints beside shown entries, because the others would date the votes of other elections.

    It also keeps one after which the signers' clocks went back. An audit needs that to accept the times that follow.
    """

    def __init__(self, extract: Extract) -> None:
        self._extract = extract
        self._is_uncovered = False  # Whether an entry was shown since the last checkpoint.
        self._pending: list[Record] = []  # A checkpoint that may be left out, and the withheld entries after it.

    def select(self, records: Iterable[Record]) -> Iterator[Record]:
        """Yields the extract's records for these, which continue those of the last call. Some come with the next."""
        for record in records:
            if isinstance(record, CheckpointRecord):
                yield from self._checkpoint(record)
            elif isinstance(record, EntryRecord) and (leaf := self._withheld_leaf(record)):
                yield from self._withheld(WithheldRecord(leaf))
            else:
                yield from self._release()
                yield record
                self._is_uncovered = True

    def _checkpoint(self, record: CheckpointRecord) -> list[Record]:
        if self._is_uncovered:
            self._is_uncovered = False
            return [record]
        records, self._pending = self._pending, [record]
        return records if records and _is_set_back(records[0], record) else records[1:]

    def _withheld(self, record: WithheldRecord) -> list[Record]:
        if not 0 < len(self._pending) < MOST_PENDING:
            return [*self._release(), record]
        self._pending.append(record)
        return []

    def _release(self) -> list[Record]:
        records, self._pending = self._pending, []
        return records

    def _withheld_leaf(self, record: EntryRecord) -> bytes:
        """Returns the leaf of an entry that is not shown, and else nothing. Raises EntryError for a damaged header."""
        entry = parse_header(record.header)
        if not entry.labels:
            entry = parse(record.header, record.public)
        return b"" if self._extract.shows(entry) else entry.leaf


def _is_set_back(earlier: Record, later: CheckpointRecord) -> bool:
    assert isinstance(earlier, CheckpointRecord)
    with suppress(CheckpointError):
        return latest_cosignature_s(earlier.note) > latest_cosignature_s(later.note) + SET_BACK_S
    return False
