"""The tables of an audit. The newest rows are in memory and the others in a temporary SQLite database, so that memory
does not grow with the log.
"""

import sqlite3
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from functools import cache
from typing import cast

import msgspec

from ...voting.state import TABLES, Change, Clear, Key, Table, TableRow, merge

MEMORY_ROWS = 1 << 15
"""Of each table."""
_MARKS = 1 << 16

_encode = msgspec.msgpack.Encoder().encode


class DiskTables:
    """A `View` of these tables. Changes of others are passed over. Raises OSError, for example if the disk is full."""

    def __init__(self, tables: Iterable[Table]) -> None:
        self._rows = {table.name: table.row for table in tables}
        self._newest: dict[str, dict[Key, TableRow]] = {name: {} for name in self._rows}
        # Most keys begin with their election. These marks spare the look at the disk for one that has no rows there.
        self._marks: dict[str, set[int]] = {name: set() for name in self._rows}
        self._database = sqlite3.connect("", isolation_level=None)  # Without a name it is deleted when it is closed.
        self._database.execute("pragma journal_mode = off")
        self._database.execute("create table rows (name, key, row, primary key (name, key)) without rowid")

    def get[R: TableRow](self, row: type[R], /, *key: bytes | int | str) -> R | None:
        return self._newest[row.table].get(key) or self._load(row.table, key)  # type: ignore[return-value]

    def under[R: TableRow](self, row: type[R], first: bytes) -> Iterator[R]:
        """All rows whose key begins with `first`, one at a time."""
        self._store(row.table)
        others = len(TABLES[row.table].key) - 1
        start = _encode((first, *[None] * others))[:-others]
        query = "select row from rows where name = ? and key > ? and key < ?"
        for (found,) in self._database.execute(query, (row.table, start, start + b"\xff")):
            yield cast("R", _decoder(row).decode(found))

    def merge(self, at: int, changes: Iterable[Change]) -> None:
        """Applies the changes of entry `at`."""
        for change in changes:
            if (newest := self._newest.get(change.table)) is None:
                continue
            if isinstance(change, Clear):
                self._clear(change)
                continue
            key = change.key
            newest[key] = merge(newest.get(key) or self._load(change.table, key), change, at)
            if len(newest) > MEMORY_ROWS:
                self._store(change.table)

    def spill(self) -> None:
        """Frees the memory of the large tables, because their rows will hardly be read again."""
        for name, newest in self._newest.items():
            if len(newest) > MEMORY_ROWS // 8:
                self._store(name)

    def close(self) -> None:
        self._database.close()

    def _load(self, table: str, key: Key) -> TableRow | None:
        if hash(key[0]) % _MARKS not in self._marks[table]:
            return None
        query = "select row from rows where name = ? and key = ?"
        found = self._database.execute(query, (table, _encode(key))).fetchone()
        return _decoder(self._rows[table]).decode(found[0]) if found else None

    def _store(self, table: str) -> None:
        newest = self._newest[table]
        rows = sorted((table, _encode(key), _encode(row)) for key, row in newest.items())
        with self._writing():
            self._database.executemany("insert or replace into rows values (?, ?, ?)", rows)
        self._marks[table].update(hash(first) % _MARKS for first in {key[0] for key in newest})
        newest.clear()

    def _clear(self, change: Clear) -> None:
        decode = _decoder(self._rows[change.table]).decode
        self._store(change.table)
        self._database.create_function("is_hit", 1, lambda row: change.hits(decode(row)))
        with self._writing():
            self._database.execute("delete from rows where name = ? and is_hit(row)", (change.table,))

    @contextmanager
    def _writing(self) -> Iterator[None]:
        try:
            self._database.execute("begin")
            yield
            self._database.execute("commit")
        except sqlite3.OperationalError as error:
            raise OSError(f"temporary database (TMPDIR): {error}") from error


@cache
def _decoder(row: type[TableRow]) -> msgspec.msgpack.Decoder[TableRow]:
    return msgspec.msgpack.Decoder(row)
