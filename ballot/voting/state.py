"""What a table is, and how an entry changes its rows. `tables.py` lists the tables.

Everybody uses the same changes: nodes write them into PostgreSQL, the leader adds those on their way, and auditors keep
them on their own disks. A change counts only if it is newer than its row, so applying one twice does no harm.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from enum import Enum, auto
from types import NoneType
from typing import Any, ClassVar, Protocol, get_args

import msgspec
from msgspec.structs import astuple, replace

Key = tuple[Any, ...]
Place = tuple[str, Key]
"""The name of a table, and the key of a row in it."""


class TableRow(msgspec.Struct, frozen=True, kw_only=True, array_like=True, gc=False):
    """The fields are the columns, and those without a default are the key. A column that no entry has set, or that was
    set to None, is null in the database, and has its default here.
    """

    table: ClassVar[str]
    is_read_by_rules: ClassVar[bool] = True  # If not, an audit need not keep the table.
    at: int = 0  # The entry that changed the row last.

    @classmethod
    def place(cls, *key: bytes | int | str) -> Place:
        return cls.table, key


class View(Protocol):
    """The state. On a node it has only the rows that were loaded, and raises KeyError for others."""

    def get[R: TableRow](self, row: type[R], /, *key: bytes | int | str) -> R | None: ...


class Scope(Enum):
    """Who can make a table."""

    PUBLIC = auto()  # Everybody, from public parts. It is in the digest.
    RULES = auto()  # The same, but it is left out of the digest, so that old digests stay.
    NODES = auto()  # Only nodes keep it. No rule may read it.


@dataclass(frozen=True, slots=True)
class Table:
    """`types` has the PostgreSQL type of each column, also of the keys. Each table also has `at bigint`."""

    name: str
    row: type[TableRow]
    key: tuple[str, ...]
    types: Mapping[str, str]
    scope: Scope

    @property
    def columns(self) -> tuple[str, ...]:
        return tuple(self.types)

    @property
    def public(self) -> bool:
        return self.scope is Scope.PUBLIC

    def read(self, values: Sequence[Any]) -> TableRow:
        """The row that a database has as its columns, and then `at`."""
        empty = astuple(self.row(*values[: len(self.key)]))
        filled = [default if value is None else value for value, default in zip(values, empty, strict=True)]
        return msgspec.convert(filled, self.row)


TABLES: dict[str, Table] = {}
_ROWS: dict[str, type[TableRow]] = {}
_SQL_TYPES = {bool: "boolean", int: "bigint", bytes: "bytea", str: "text"}


def table[R: TableRow](name: str, scope: Scope = Scope.PUBLIC) -> Callable[[type[R]], type[R]]:
    """Makes a struct the row of a table of the state."""

    def register(row: type[R]) -> type[R]:
        TABLES[name] = described(row, name, scope)
        return row

    return register


def described(row: type[TableRow], name: str, scope: Scope) -> Table:
    fields = [field for field in msgspec.structs.fields(row) if field.name != "at"]
    key = tuple(field.name for field in fields if field.required)
    row.table, _ROWS[name] = name, row
    return Table(name, row, key, {field.name: _sql_type(field.type) for field in fields}, scope)


def _sql_type(annotation: Any) -> str:
    [kind] = set(get_args(annotation) or [annotation]) - {NoneType}
    return next(name for base, name in _SQL_TYPES.items() if issubclass(kind, base))


# -- changes


class Put(msgspec.Struct, frozen=True, gc=False):
    """Sets `values` in one row, and adds `add` to its counters. Makes the row if there is none.

    An entry changes a row only once, so `at` shows whether the change is there already. `once`: an existing row does
    not change.
    """

    table: str
    key: Key
    values: Mapping[str, Any] = {}
    add: Mapping[str, int] = {}
    once: bool = False

    def __or__(self, more: Put) -> Put:
        """Both changes, which are of the same row and of different columns."""
        return Put(self.table, self.key, {**self.values, **more.values}, {**self.add, **more.add})

    def only_if_new(self) -> Put:
        return replace(self, once=True)


class Clear(msgspec.Struct, frozen=True):
    """Deletes the rows of `table` in which `column` is `value`."""

    table: str
    column: str
    value: Any

    def hits(self, row: TableRow) -> bool:
        return bool(getattr(row, self.column) == self.value)


Change = Put | Clear


class Plus(int):
    """In `put`: so much is added to the counter."""


def put[**Columns](row: Callable[Columns, TableRow], /, *key: Columns.args, **values: Columns.kwargs) -> Put:
    """The change of one row, written like the row itself: `put(Election, name, status=OPEN, issued=Plus(1))`."""
    add = {}
    for column, value in values.items():
        if type(value) is Plus:
            add[column] = int(value)
    for column in add:
        del values[column]
    return Put(row.table, key, values, add)  # type: ignore[attr-defined]  # `row` is the class.


def clear(row: type[TableRow], /, **where: bytes) -> Clear:
    """Deletes the rows that have this value in one column: `clear(Cast, eid=eid)`."""
    [(column, value)] = where.items()
    assert column in row.__struct_fields__, column
    return Clear(row.table, column, value)


def merge(row: TableRow | None, change: Put, at: int) -> TableRow:
    """The row after the `change` of entry `at`, unless the row has it already."""
    if row is None:
        return _ROWS[change.table](*change.key, **_not_null(change.values), **change.add, at=at)
    if change.once or row.at >= at:
        return row
    columns = {**change.values, "at": at}
    if nulled := [column for column, value in columns.items() if value is None]:
        empty = type(row)(*change.key)
        columns |= {column: getattr(empty, column) for column in nulled}
    for column, amount in change.add.items():
        columns[column] = getattr(row, column) + amount
    return replace(row, **columns)


def _not_null(columns: Mapping[str, Any]) -> dict[str, Any]:
    return {column: value for column, value in columns.items() if value is not None}


MOST = 1 << 61
"""The limit for all numbers, so that PostgreSQL can store the sum of two."""
MOST_ADDED = 1 << 24
"""So that no number of entries that a disk can hold makes a counter too large."""
LONGEST_KEY = 384
"""Bytes or letters in one part of a key. PostgreSQL's indexes take 2,704 bytes for all parts."""


def fits(change: Change) -> bool:
    """Whether PostgreSQL can store the change. One that it refused would end every node, at each start anew."""
    if isinstance(change, Clear):
        return _fits(change.value)
    # Every entry passes here, and most values are short bytes or indexes.
    for part in change.key:
        if not (type(part) is bytes and len(part) <= LONGEST_KEY) and not key_fits((part,)):
            return False
    for value in change.values.values():
        if type(value) is not bytes and not (type(value) is int and 0 <= value < MOST) and not _fits(value):
            return False
    return not change.add or max(map(abs, change.add.values())) <= MOST_ADDED


def key_fits(key: Key) -> bool:
    """Whether a row could have this key."""
    return all(_fits(part) and (type(part) is int or len(part) <= LONGEST_KEY) for part in key)


def _fits(value: object) -> bool:
    if isinstance(value, int):
        return -MOST < value < MOST
    return "\0" not in value if isinstance(value, str) else value is None or type(value) is bytes


class MemoryTables:
    """The tables of some scopes, in memory. As in a database, a row has only the columns that were set."""

    def __init__(self, *scopes: Scope) -> None:
        self.tables: dict[str, dict[Key, dict[str, Any]]] = {
            name: {} for name, table in TABLES.items() if table.scope in scopes
        }

    def get[R: TableRow](self, row: type[R], /, *key: bytes | int | str) -> R | None:
        columns = self.tables[row.table].get(key)
        return None if columns is None else row(**_not_null(columns))

    def merge(self, at: int, changes: Iterable[Change]) -> None:
        """Applies the changes of entry `at`."""
        for change in changes:
            if (rows := self.tables.get(change.table)) is None:
                continue
            if isinstance(change, Clear):
                for key in [key for key, columns in rows.items() if columns.get(change.column) == change.value]:
                    del rows[key]
                continue
            if (columns := rows.get(change.key)) is None:
                columns = rows[change.key] = dict(zip(TABLES[change.table].key, change.key, strict=True))
            elif change.once or columns["at"] >= at:
                continue
            columns.update(change.values, at=at)
            for column, amount in change.add.items():
                columns[column] = columns.get(column, 0) + amount
