"""Connections to PostgreSQL break: requests get an answer, and the ledger process does not end."""

import asyncio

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
END_WAITING = "select pg_terminate_backend(pid) from pg_locks where not granted"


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


@pytest.fixture(scope="module")
def lone_town():
    yield from running_town(nodes=1)


@pytest.fixture
def node(lone_town):
    """Its ledger process does not run, and its log is empty."""
    [node] = lone_town.cluster.nodes
    node.kill_ledger()
    node.log.write_text("")
    return node


async def has_started(node, times=1):
    await until(lambda: node.log.read_text().count("node is up") == times or not node.ledger_pid)
    assert node.ledger_pid, node.log.read_text()


async def end_session_that_waits_for(node, table, meanwhile=lambda: None):
    with psycopg.connect(node.postgres.dsn) as connection:
        connection.execute(f"lock table {table}")
        meanwhile()
        await until(lambda: connection.execute(END_WAITING).fetchall())


@pytest.mark.parametrize(
    "table", ["schema_migration", "ledger_projection", "ledger_state in share mode", "ledger_signed"]
)
async def test_a_node_survives_a_lost_connection_at_each_step_of_its_start(node, table):
    await end_session_that_waits_for(node, table, node.start_ledger)
    await has_started(node)
    assert "starting again" in node.log.read_text()


def test_the_ledger_process_reconnects_unless_a_newer_one_has_taken_over(lone_town, node):
    node.start_ledger()
    lone_town.run(has_started(node))
    lone_town.run(losing_connections(lone_town, node))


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
