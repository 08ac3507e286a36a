"""Rebuilds the public tables in memory from an export, and compares their digest with those of running nodes.

It uses the same rules and the same fold as the nodes. Start with `PublicState.apply`, then read `compare_nodes`.
"""

import time
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from ...ledger.format.entry import Entry, check_link, parse
from ...ledger.format.newer import NEWER
from ...projections.digest import PUBLIC_TABLES, RowValues, digest_rows, row_order
from ...voting.election.book import Violation
from ...voting.events import KINDS
from ...voting.fold import fold
from ...voting.rules import violation
from ...voting.state import MemoryTables, Scope, Table
from ..export.answer import NEEDS_WHOLE_LOG, SourceError, node_digest, read_entries
from ..export.records import EntryRecord, Record, WithheldRecord

SAME = "same"
DIFFERENT = "DIFFERENT"
ELSEWHERE = "at another entry"
PATIENCE_S = 15.0
POLL_S = 0.2
PAGE = 500


def is_too_new(entry: Entry, broken: Violation | None) -> bool:
    """Tells whether a newer version wrote the entry, so that its effect on the tables is not known here."""
    return entry.kind not in KINDS or (broken is not None and broken.detail.startswith(NEWER))


class PublicState:
    """The public tables, as of entry `index`. It must be given every entry, in order.

    `too_new` has the indexes of the entries that only a newer version can apply.
    """

    def __init__(self) -> None:
        self.index = 0
        self.too_new: list[int] = []
        self._last: Entry | None = None
        self.view = MemoryTables(Scope.PUBLIC, Scope.RULES)

    def apply(self, entry: Entry) -> Violation | None:
        """Applies an entry. A void one changes nothing, and the rule that it breaks is returned."""
        broken = violation(self.view, entry)
        if broken is None:
            self.view.merge(entry.index, fold(entry))
        if is_too_new(entry, broken):
            self.too_new.append(entry.index)
        self.index = entry.index
        self._last = entry
        return broken

    def take(self, records: Iterable[Record], at: int | None = None) -> None:
        """Applies the entries of an export, up to index `at` if that is given. Raises as `entries_of`."""
        for entry in entries_of(records, at):
            self.apply(entry)

    def go_on(self, node: str, index: int) -> None:
        """Fetches the entries up to `index` from a node, and applies them. Raises EntryError, SourceError."""
        while self.index < index:
            for header, public in read_entries(node, self.index + 1, min(index, self.index + PAGE)):
                entry = parse(header, public)
                check_link(self._last, entry)
                self.apply(entry)

    def get(self, table: str, *key: Any) -> dict[str, Any] | None:
        """Returns the columns of one row of a public table. `view` has the rows as structs."""
        return self.view.tables[table].get(key)

    def digest(self) -> str:
        """Returns the digest of the public tables: see `projections.digest`."""
        return digest_rows((table.name, self._rows(table)) for table in PUBLIC_TABLES)

    def _rows(self, table: Table) -> Iterator[RowValues]:
        rows = self.view.tables[table.name]
        for key in sorted(rows, key=row_order):
            yield [rows[key].get(column) for column in (*table.columns, "at")]


class TooShort(SourceError):
    """The export has fewer entries than were asked for."""


@dataclass(frozen=True)
class Compared:
    """A node's digest at entry `index`. `verdict` says whether the rebuilt tables have the SAME or a DIFFERENT one.

    It is ELSEWHERE if the node is at an entry where they cannot be compared, and NEWER instead of DIFFERENT if the log
    has an entry that only a newer version can apply.
    """

    node: str
    index: int
    digest: str
    verdict: str


def entries_of(records: Iterable[Record], at: int | None = None) -> Iterator[Entry]:
    """Yields a whole log's entries up to `at`, and checks their chain. Raises EntryError, ExportError, SourceError."""
    before: Entry | None = None
    for record in records:
        if isinstance(record, WithheldRecord):
            raise SourceError(f"this is an extract, which withholds entries. {NEEDS_WHOLE_LOG}")
        if isinstance(record, EntryRecord):
            entry = parse(record.header, record.public)
            check_link(before, entry)
            before = entry
            yield entry
            if entry.index == at:
                return
    if at is not None:
        raise TooShort(f"the export ends at entry {before.index if before else 0}, before {at}")


def compare_nodes(state: PublicState, nodes: Sequence[str]) -> list[Compared]:
    """Compares each node's digest with that of `state`, which it first advances to the entry where the node is."""
    base = state.index
    positions = sorted(((*_digest_from(node, base), node) for node in nodes), key=lambda found: found[0])
    compared = []
    for index, digest, node in positions:
        if index < base:
            compared.append(Compared(node, index, digest, ELSEWHERE))
            continue
        state.go_on(node, index)
        compared.append(Compared(node, index, digest, _verdict(state.digest(), digest, state.too_new)))
    return compared


def compare_at(node: str, index: int, digest: str, too_new: Sequence[int] = ()) -> Compared:
    """Compares the node's digest with this one, if the node is at `index`. Raises SourceError."""
    at, theirs = _digest_from(node, index)
    return Compared(node, at, theirs, _verdict(digest, theirs, too_new) if at == index else ELSEWHERE)


def _verdict(ours: str, theirs: str, too_new: Sequence[int]) -> str:
    if ours == theirs:
        return SAME
    return NEWER if too_new else DIFFERENT


def _digest_from(node: str, index: int) -> tuple[int, str]:
    """Returns the node's applied index and digest, once it has reached `index` or `PATIENCE_S` has passed."""
    deadline = time.monotonic() + PATIENCE_S
    while True:
        found = node_digest(node)
        if found[0] >= index or time.monotonic() > deadline:
            return found
        time.sleep(POLL_S)
