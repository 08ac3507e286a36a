"""The queue for the database: a crowd waits its turn, and nobody waits for a database that is away."""

import asyncio
import threading
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import replace
from types import SimpleNamespace
from typing import Any, cast
from unittest.mock import AsyncMock

import pytest
from psycopg_pool import PoolTimeout

from ballot.http.plumbing import database as queueing
from ballot.http.plumbing.database import Database, SharedQueries
from ballot.http.routes.diag import Diagnosis
from ballot.http.services import Services
from ballot.ledger.errors import Unavailable
from ballot.projections.db.lease import Lease, in_thread
from ballot.projections.results import plain_ballots
from tests.support.node_status import node_status
from tests.support.services import StubLedger, make_deps
from tests.world.cluster import MemoryCluster, make_definition


class ImpatientPool:
    """It fails whoever would have to wait, and everybody while the database is away."""

    max_size = 2

    def __init__(self, *, is_away: bool) -> None:
        self.is_away, self.used, self.asked = is_away, 0, 0

    @asynccontextmanager
    async def connection(self) -> AsyncIterator[None]:
        self.asked += 1
        await asyncio.sleep(0)
        if self.is_away or self.used == self.max_size:
            raise PoolTimeout
        self.used += 1
        yield
        self.used -= 1


async def crowd(database: Database) -> list[object]:
    async def read() -> str:
        async with database.connection():
            await asyncio.sleep(0)
        return "read"

    return await asyncio.gather(*(read() for _ in range(1000)), return_exceptions=True)


async def test_a_hall_that_asks_all_at_once_is_served() -> None:
    assert set(await crowd(Database(cast(Any, ImpatientPool(is_away=False))))) == {"read"}


async def test_those_who_wait_for_a_database_that_is_away_fail_with_the_first() -> None:
    pool = ImpatientPool(is_away=True)
    database = Database(cast(Any, pool))
    assert {type(one) for one in await crowd(database)} == {PoolTimeout}
    assert pool.asked == pool.max_size
    pool.is_away = False
    assert set(await crowd(database)) == {"read"}


async def test_the_queue_follows_the_size_of_its_pool() -> None:
    pool = ImpatientPool(is_away=False)
    database = Database(pool)
    for size in (1, 5):
        pool.max_size = size
        await crowd(database)
        async with AsyncExitStack() as readers:
            for _ in range(pool.max_size):
                assert not database.is_busy
                await readers.enter_async_context(database.connection())
            assert database.is_busy


async def test_readiness_skips_a_queue_that_moves_but_not_one_that_is_stuck(monkeypatch) -> None:
    monkeypatch.setattr(queueing, "LONGEST_WAIT_S", 0.01)
    services = Services(replace(make_deps(StubLedger()), db=ImpatientPool(is_away=False)))
    monkeypatch.setattr(services.deps.ledger, "status", AsyncMock(return_value=node_status()))
    async with services.database.connection(), services.database.connection():
        assert (await Diagnosis(services).ready()).status == "ready"
        monkeypatch.setattr(queueing, "STUCK_S", 0)
        with pytest.raises(Unavailable):
            await Diagnosis(services).ready()


class Table:
    """One number. Whoever has read it stays until `may_end` is set."""

    def __init__(self) -> None:
        self.number, self.reads = 1, 0
        self.was_read, self.may_end = asyncio.Event(), asyncio.Event()

    async def times(self, connection: None, factor: int) -> int:
        found, self.reads = self.number * factor, self.reads + 1
        self.was_read.set()
        await self.may_end.wait()
        return found


async def test_those_who_wait_together_share_an_answer_and_a_latecomer_gets_a_newer_one() -> None:
    shared, table = SharedQueries(Database(cast(Any, ImpatientPool(is_away=False))).connection), Table()
    leaving, *early = (asyncio.create_task(shared.ask(table.times, 10)) for _ in range(5))
    await table.was_read.wait()
    assert leaving.cancel()
    table.number = 2
    late = [asyncio.create_task(shared.ask(table.times, factor)) for factor in (10, 100)]
    table.may_end.set()
    assert await asyncio.gather(*early, *late) == [10, 10, 10, 10, 20, 200]
    assert table.reads == 3


async def test_a_shared_question_is_asked_again_after_the_database_was_away() -> None:
    pool, table = ImpatientPool(is_away=True), Table()
    shared = SharedQueries(Database(cast(Any, pool)).connection)
    table.may_end.set()
    with pytest.raises(PoolTimeout):
        await shared.ask(table.times, 10)
    pool.is_away = False
    assert await shared.ask(table.times, 10) == 10


async def test_readers_hold_no_connection_while_one_of_them_opens_the_ballots(monkeypatch) -> None:
    pool, begun, may_end = ImpatientPool(is_away=False), threading.Event(), threading.Event()
    database = Database(pool)
    row = SimpleNamespace(election=b"e", eid=b"e" * 32, definition=make_definition(MemoryCluster().genesis))

    def slow_ballots():
        begun.set()
        may_end.wait()
        yield None

    async def download():
        async with Lease(database.connection) as connection:
            return await plain_ballots.answers_of(connection, row)

    monkeypatch.setattr(plain_ballots, "_kept", {})
    monkeypatch.setattr(plain_ballots, "online_ballots", opening := AsyncMock(return_value=slow_ballots()))
    monkeypatch.setattr(plain_ballots.paper, "final_ballots", AsyncMock(return_value=None))
    downloads = asyncio.gather(*(download() for _ in range(10)))
    try:
        assert await asyncio.to_thread(begun.wait, 30)
        async with database.connection():
            assert pool.used == 1
    finally:
        may_end.set()
    assert len({id(answers) for answers in await downloads}) == opening.call_count == 1 and pool.used == 0


async def test_a_reader_gets_a_connection_back_after_its_computation_has_failed() -> None:
    pool = ImpatientPool(is_away=False)
    async with Lease(Database(pool).connection) as connection:
        with pytest.raises(ZeroDivisionError):
            await in_thread(connection, lambda: 1 / pool.used)
        assert pool.used == 1
    assert pool.used == 0
