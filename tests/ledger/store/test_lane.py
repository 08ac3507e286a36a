"""Batches of statements: all or nothing, whatever their size, and the end of the connection is noticed."""

import asyncio
import os
import select
import signal
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import psycopg
import pytest
from psycopg import AsyncConnection

from ballot.ledger.store.lane import Lane, Value, array

pytestmark = pytest.mark.cluster

KEEP = "insert into ledger_checkpoint values ($1, $2)"


@pytest.fixture
@asynccontextmanager
async def lane(dsn: str) -> AsyncIterator[Lane]:
    lane = Lane(await AsyncConnection.connect(dsn, autocommit=True))
    yield lane
    await lane.close()


def stored(dsn: str, query: str = "select size, note from ledger_checkpoint order by size") -> list[Any]:
    with psycopg.connect(dsn) as connection:
        return connection.execute(query.encode()).fetchall()


async def test_values_arrive_as_they_were_given(lane: Lane, dsn: str) -> None:
    columns: dict[str, list[Value]] = {
        "bigint": [-(2**63), 2**63 - 1, None],
        "text": ["", "zażółć", None],
        "bytea": [b"", b"\0\xff", None],
        "boolean": [True, False, None],
    }
    places = ", ".join(f"${place}::{kind}[]" for place, kind in enumerate(columns, 1))
    arrays = [array(kind, values) for kind, values in columns.items()]
    await lane.run([("create table as_given (a bigint, b text, c bytea, d boolean)", ())])
    await lane.run([(f"insert into as_given select * from unnest({places})", arrays)])
    await lane.run([("insert into as_given values ($1, $2, $3, $4)", (7, "x", None, True))])
    await lane.run([(f"insert into as_given select * from unnest({places})", [array(kind, []) for kind in columns])])
    try:
        assert stored(dsn, "select * from as_given") == [*zip(*columns.values(), strict=True), (7, "x", None, True)]
    finally:
        with psycopg.connect(dsn) as connection:
            connection.execute("drop table as_given")


async def test_a_batch_is_carried_out_whole_or_not_at_all(lane: Lane, dsn: str) -> None:
    await lane.run([(KEEP, (1, b"one")), (KEEP, (2, b"two"))])
    with pytest.raises(psycopg.errors.UniqueViolation):
        await lane.run([(KEEP, (3, b"three")), (KEEP, (2, b"again")), (KEEP, (4, b"four"))])
    assert stored(dsn) == [(1, b"one"), (2, b"two")]


async def test_a_value_that_no_column_holds_leaves_nothing_behind(lane: Lane, dsn: str) -> None:
    with pytest.raises(psycopg.DataError):
        await lane.run([(KEEP, (1, b"one")), (KEEP, (2**63, b"two"))])
    await lane.run([(KEEP, (3, b"three"))])
    assert stored(dsn) == [(3, b"three")]


async def test_a_batch_may_be_larger_than_any_buffer(lane: Lane, dsn: str) -> None:
    notes = [(size, bytes([size]) * (3 << 20)) for size in range(1, 6)]
    await lane.run([(KEEP, note) for note in notes])
    assert stored(dsn) == notes


@pytest.mark.parametrize("busy", [True, False])
async def test_whoever_waits_learns_that_the_session_was_ended(
    lane: Lane, dsn: str, superuser: str, busy: bool
) -> None:
    await lane.run([(KEEP, (1, b"one"))])
    waiting = asyncio.ensure_future(lane.run([("select pg_sleep(60)", ())])) if busy else None
    await asyncio.sleep(0.1)
    with psycopg.connect(superuser) as connection:
        connection.execute("select pg_terminate_backend(%s)", (lane.connection.info.backend_pid,))
    with pytest.raises(psycopg.Error):
        await (waiting or lane.run([(KEEP, (2, b"two"))]))
    assert stored(dsn) == [(1, b"one")]


async def test_whoever_waits_learns_that_the_session_ended_with_the_batch_unread(lane: Lane, dsn: str) -> None:
    """The server then resets the connection, and its last words and the reset reach the event loop together."""
    await lane.run([(KEEP, (1, b"one"))])
    backend = lane.connection.info.backend_pid
    os.kill(backend, signal.SIGSTOP)
    try:
        waiting = lane.run([(KEEP, (2, bytes(32_000)))])  # More than the server reads at once.
        os.kill(backend, signal.SIGTERM)
    finally:
        os.kill(backend, signal.SIGCONT)
    hangup = select.poll()
    hangup.register(lane.connection.fileno(), select.POLLRDHUP)
    assert hangup.poll(60_000)
    with pytest.raises(psycopg.Error):
        await waiting
    assert stored(dsn) == [(1, b"one")]
