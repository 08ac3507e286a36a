"""Connections to PostgreSQL break: requests get an answer, and the ledger process does not end."""

import asyncio
from contextlib import contextmanager

import psycopg
import pytest
from psycopg.conninfo import conninfo_to_dict, make_conninfo

from ballot.http.deps import make_pool
from ballot.http.plumbing import pool as pooling
from tests.support.relay import SOCKET
from tests.support.tcp_relay import TcpRelay
from tests.support.town import running_town
from tests.support.waiting import PATIENCE_S, until

pytestmark = pytest.mark.cluster

END_JOBS = "select pg_terminate_backend(pid) from pg_stat_activity where query ~ 'elections' and query !~ 'terminate'"


@pytest.fixture
def relay(postgres):
    with TcpRelay(f"{conninfo_to_dict(postgres.dsn)['host']}/{SOCKET}") as relay:
        relay.dsn = make_conninfo(postgres.dsn, host="127.0.0.1", port=relay.port)
        yield relay


async def read(pool):
    async with pool.connection(PATIENCE_S) as connection:
        return await (await connection.execute("select 1")).fetchone()


@pytest.mark.parametrize("fault", [TcpRelay.reset, TcpRelay.close])
async def test_a_connection_that_was_ended_while_idle_fails_no_request(relay, fault):
    async with make_pool(relay.dsn, 1) as pool:
        await read(pool)
        await asyncio.to_thread(fault, relay)
        assert await read(pool) == (1,)


async def test_a_request_gives_up_on_a_silent_connection_and_the_next_gets_another(relay, monkeypatch):
    async with make_pool(relay.dsn, 1) as pool:
        await read(pool)
        relay.swallow()
        with monkeypatch.context() as impatient, pytest.raises(psycopg.OperationalError):
            impatient.setattr(pooling, "STATEMENT_TIMEOUT_S", 0.05)
            await read(pool)
        assert await read(pool) == (1,)


def test_the_ledger_process_reconnects_unless_a_newer_one_has_taken_over():
    with contextmanager(running_town)(nodes=1) as town:
        town.run(losing_connections(town, town.cluster.nodes[0]))


async def losing_connections(town, node):
    pid = node.ledger_pid
    with psycopg.connect(node.postgres.dsn, autocommit=True) as connection:

        async def end_sessions_until(holds):
            async with asyncio.timeout(PATIENCE_S):
                while not holds():
                    connection.execute(END_JOBS)
                    await asyncio.sleep(0.1)

        await end_sessions_until(lambda: "starting again" in node.log.read_text())
        await until(lambda: node.log.read_text().count("node is up") == 2)
        await town.account()
        assert node.ledger_pid == pid
        connection.execute("update ledger_state set epoch = epoch + 1")
        await end_sessions_until(lambda: not node.ledger_pid)
    assert node.log.read_text().count("node is up") == 2
