"""Runs queries. Each must be fixed text in the code, with a place for each value: `%b`, `%s`, or `%(name)b`."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from psycopg import AsyncClientCursor, AsyncConnection, adapters
from psycopg.adapt import Dumper
from psycopg.pq import Format
from psycopg.rows import AsyncRowFactory, class_row, scalar_row, tuple_row
from psycopg.sql import Composed

from ...ledger.store.lane import array

Connection = AsyncConnection[Any]
Query = str | Composed
Values = Sequence[Any] | Mapping[str, Any]

_WRITING = "set transaction read write; set local synchronous_commit = off; "


class BytesArray:
    """A value of the type `bytea[]`. psycopg takes twenty times as long for a list, which counts in a large roll."""

    def __init__(self, values: Sequence[bytes]) -> None:
        self.encoded = array("bytea", values)


class _BytesArrayDumper(Dumper):
    format, oid = Format.BINARY, adapters.types["bytea"].array_oid

    def dump(self, obj: BytesArray) -> bytes:
        return obj.encoded


adapters.register_dumper(BytesArray, _BytesArrayDumper)


def quoted(columns: Iterable[str]) -> str:
    """Names of columns for a query. One of them is `group`, a word of SQL."""
    return ", ".join(f'"{column}"' for column in columns)


async def fetch[T](connection: Connection, shape: type[T], query: Query, values: Values = ()) -> list[T]:
    """The rows as objects of this class."""
    return await _fetch(connection, class_row(shape), query, values)


async def first[T](connection: Connection, shape: type[T], query: Query, values: Values = ()) -> T | None:
    return next(iter(await fetch(connection, shape, query, values)), None)


async def column(connection: Connection, query: Query, values: Values = ()) -> list[Any]:
    """The first column."""
    return await _fetch(connection, scalar_row, query, values)


async def select(connection: Connection, query: Query, values: Values = ()) -> list[tuple[Any, ...]]:
    return await _fetch(connection, tuple_row, query, values)


async def write(connection: Connection, query: str, values: Values) -> bool:
    """Writes something that a crash may lose, and tells whether it changed a row.

    A reader's connection is read-only by default. The transaction is one message, because a job's tasks share theirs.
    """
    async with connection.cursor() as plain, AsyncClientCursor(plain.connection) as cursor:
        await cursor.execute((_WRITING + query).encode(), values)
        while cursor.nextset():
            pass
        return cursor.rowcount > 0


async def _fetch[T](connection: Connection, factory: AsyncRowFactory[T], query: Query, values: Values) -> list[T]:
    async with connection.cursor(row_factory=factory) as cursor:
        await cursor.execute(query.encode() if isinstance(query, str) else query, values, binary=True)
        return await cursor.fetchall()
