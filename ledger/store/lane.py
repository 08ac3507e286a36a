"""A fast way to PostgreSQL: many statements in one message and one transaction (libpq's pipeline mode).

psycopg's cursor decides at each call how to send values, and how to wait. That was two thirds of the processor time of
a small write. Here each statement is prepared once, and values have only four types.
"""

import asyncio
import select
import struct
from collections.abc import Awaitable, Iterable, Mapping, Sequence
from typing import Any

from psycopg import AsyncConnection, DataError, Error, OperationalError, errors
from psycopg.adapt import Transformer
from psycopg.conninfo import conninfo_to_dict, make_conninfo
from psycopg.pq import ConnStatus, ExecStatus
from psycopg.pq.abc import PGresult

from .outages import NothingSent

Value = int | str | bytes | None
Statement = tuple[str, Sequence[Value]]
"""SQL with $1, $2, …, and the values for them. An int is sent as bigint, a bool as boolean."""

BINARY = 1
SHORT_ARRAY = 16
OIDS: Mapping[str, int] = {"boolean": 16, "bytea": 17, "bigint": 20, "text": 25}

_bigint = struct.Struct(">q").pack
_length = struct.Struct(">i").pack
_head = struct.Struct(">iiIii").pack
_empty = struct.Struct(">iiI").pack
_NULL = _length(-1)


def with_options(dsn: str, options: str) -> str:
    """The connection string with these options for the session, besides those that it has."""
    return make_conninfo(dsn, options=f"{conninfo_to_dict(dsn).get('options', '')} {options}".strip())


def encode(value: Value) -> bytes | None:
    """`value` in PostgreSQL's binary form. Raises psycopg.DataError."""
    if value is None or isinstance(value, bytes):
        return value
    if isinstance(value, str):
        return value.encode()
    if isinstance(value, bool):
        return bytes([value])
    try:
        return _bigint(value)
    except struct.error as error:
        raise DataError(f"{value} is no bigint") from error


def array(kind: str, values: Sequence[Value]) -> bytes:
    """An array of one dimension with elements of the type `kind`."""
    if not values:
        return _empty(0, 0, OIDS[kind])
    parts = [_head(1, 1, OIDS[kind], len(values), 1)]
    if len(values) > SHORT_ARRAY and (elements := _uniform(values)):
        return parts[0] + elements
    for value in values:
        data = encode(value)
        parts += (_NULL,) if data is None else (_length(len(data)), data)
    return b"".join(parts)


def _uniform(values: Sequence[Any]) -> bytes:
    """The elements without a step of Python for each, if all are numbers, or bytes of one length. Otherwise empty."""
    kinds = set(map(type, values))
    if kinds == {bytes} and len(set(map(len, values))) == 1:
        length = _length(len(values[0]))
        return length + length.join(values)
    if kinds == {int} and max(map(abs, values)) < 1 << 63:
        length = _length(8)
        return length + length.join(map(_bigint, values))
    return b""


class Lane:
    """After the first batch nothing else may use `connection`. It runs one batch at a time."""

    def __init__(self, connection: AsyncConnection[Any]) -> None:
        self.connection, self._pg = connection, connection.pgconn
        self._loop, self._socket = asyncio.get_running_loop(), connection.pgconn.socket
        self._names: dict[str, bytes] = {}
        self._results: list[PGresult] = []
        self._done: asyncio.Future[None] | None = None
        self._hangup = select.poll()
        self._hangup.register(self._socket, select.POLLERR | select.POLLHUP)

    async def fetch(self, batch: Iterable[Statement]) -> list[list[tuple[Any, ...]]]:
        """Runs queries and returns the rows of each. Raises what `run` does."""
        results = await self.run(batch)
        return [self._rows(result) for result in results if result.status == ExecStatus.TUPLES_OK]

    def _rows(self, result: PGresult) -> list[tuple[Any, ...]]:
        reader = Transformer(self.connection)
        reader.set_pgresult(result)
        return reader.load_rows(0, result.ntuples, tuple)

    def run(self, batch: Iterable[Statement]) -> Awaitable[Sequence[PGresult]]:
        """Sends the statements at once, and waits for the end of their transaction. After psycopg.Error the lane cannot
        be used any more.
        """
        if self._pg.status != ConnStatus.OK:
            raise NothingSent("the connection to PostgreSQL is lost")
        if not self._names:
            self._pg.enter_pipeline_mode()
            self._loop.add_reader(self._socket, self._read)
        # All values are encoded first, so that a bad one does not leave half a batch.
        for query, data in [(query, [encode(value) for value in values]) for query, values in batch]:
            self._send(query, data)
        self._results, self._done = [], self._loop.create_future()
        self._pg.pipeline_sync()
        if self._pg.flush():
            self._loop.add_writer(self._socket, self._write)
        return self._committed(self._done)

    async def _committed(self, done: asyncio.Future[None]) -> Sequence[PGresult]:
        await done
        for result in self._results:
            if result.status == ExecStatus.FATAL_ERROR:
                raise errors.error_from_result(result)
        return self._results

    def _send(self, query: str, values: Sequence[bytes | None]) -> None:
        name = self._names.get(query)
        if name is None:
            name = self._names[query] = b"lane%d" % len(self._names)
            self._pg.send_prepare(name, query.encode())
        self._pg.send_query_prepared(name, values, [BINARY] * len(values), BINARY)

    def _write(self) -> None:
        """Sends the rest of a batch that did not fit into the socket's buffer."""
        try:
            if not self._pg.flush():
                self._loop.remove_writer(self._socket)
        except Error as error:
            self._lose(error)

    def _read(self) -> None:
        """Takes what has arrived. It reads a broken connection to its end, because uvloop reports a reset only once."""
        try:
            self._receive()
            while self._hangup.poll(0):
                self._receive()
        except Error as error:
            self._lose(error)

    def _receive(self) -> None:
        self._pg.consume_input()
        while self._done is not None and not self._pg.is_busy():
            self._take(self._pg.get_result())

    def _take(self, result: PGresult | None) -> None:
        """Reads the results. None ends those of one statement, a synchronisation point ends the batch."""
        if result is None:
            if self._pg.status != ConnStatus.OK:
                raise OperationalError("the connection to PostgreSQL is lost")
        elif result.status != ExecStatus.PIPELINE_SYNC:
            self._results.append(result)
        else:
            self._finish(None)

    def _lose(self, error: Error) -> None:
        self._leave_loop()
        self._finish(error)

    def _finish(self, error: Error | None) -> None:
        done, self._done = self._done, None
        if done is None or done.done():
            return
        if error is None:
            done.set_result(None)
        else:
            done.set_exception(error)

    def _leave_loop(self) -> None:
        self._loop.remove_reader(self._socket)
        self._loop.remove_writer(self._socket)

    async def close(self) -> None:
        self._leave_loop()
        await self.connection.close()
