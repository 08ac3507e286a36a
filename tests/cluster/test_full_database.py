"""PostgreSQL has no connection left: a node does not cause that, and waits until it is over."""

import asyncio
from contextlib import ExitStack, closing, contextmanager
from importlib import import_module

import psycopg
import pytest
from psycopg.conninfo import make_conninfo

from ballot.http.deps import make_pool
from ballot.ledger.errors import Unavailable
from ballot.ledger.forks.store import ForkStore
from ballot.ledger.store.connections import LEDGER_CONNECTIONS, START_CONNECTIONS
from ballot.projections.engine.machine import ElectionMachine
from ballot.projections.engine.scrub.record import load_record
from ballot.projections.engine.upkeep import TableWatch
from ballot.projections.jobs.duty import Duty
from ballot.projections.jobs.labelling import Labelling
from ballot.projections.scheme import node_schemes
from ballot.schemes.mixnet.projections.work import CountSoFar, count_ballots
from tests.support.town import running_town
from tests.support.waiting import PATIENCE_S, until

pytestmark = pytest.mark.cluster

WAITING = "waiting for a connection to PostgreSQL"
IDLE_CONNECTIONS = 10
"""What the ledger process holds while no job has work."""


@pytest.fixture(scope="module")
def node():
    """A lone node without its HTTP server."""
    with contextmanager(running_town)(nodes=1) as town:
        [node] = town.cluster.nodes
        node.stop_http()
        yield node


def as_superuser(node):
    return psycopg.connect(make_conninfo(node.postgres.dsn, user="postgres"), autocommit=True)


def count_sessions(node):
    with as_superuser(node) as connection:
        return connection.execute("select from pg_stat_activity where usename = 'ballot'").rowcount


@contextmanager
def connection_limit(node, limit):
    with as_superuser(node) as connection:
        connection.execute(f"alter role ballot connection limit {limit}")
        try:
            yield
        finally:
            connection.execute("alter role ballot connection limit -1")


@pytest.mark.parametrize(
    ("workers", "role_limit", "size"), [(1, -1, 8), (2, -1, 8), (6, -1, 3), (16, -1, 1), (21, -1, 1), (2, 45, 4)]
)
async def test_the_workers_share_what_the_ledger_process_leaves_of_sixty(node, caplog, workers, role_limit, size):
    with connection_limit(node, role_limit):
        async with make_pool(node.settings.dsn, workers=workers) as pool, pool.connection(PATIENCE_S):
            assert pool.max_size == size
    assert ("raise max_connections" in caplog.text) == (workers > 20)


def count_duties(base=Duty):
    """Counts those that take a connection of their own."""
    subclasses = [subclass for subclass in base.__subclasses__() if subclass.__module__.startswith("ballot.")]
    return sum(map(count_duties, subclasses)) or int(base is not Labelling)


def test_the_ledger_process_has_room_for_every_duty():
    import_module("ballot.node.run")
    assert node_schemes()  # Loads their duties.
    assert IDLE_CONNECTIONS + count_duties() == LEDGER_CONNECTIONS


def test_an_election_closes_on_time_while_no_connection_is_free():
    with contextmanager(running_town)(nodes=1, BALLOT_DRILLS="1") as town:
        town.run(close_on_time(town))


async def close_on_time(town):
    [node] = town.cluster.nodes
    deadline = town.deadline()
    election = await town.open_for(["ada@example.org"], closes_at=deadline.isoformat())
    with connection_limit(node, 0):
        await town.advance_clock(deadline)
        await town.organiser.wait_for(election, ["closed", "published", "tallied"], PATIENCE_S)
    assert "a job has to share a connection" in node.log.read_text()


async def test_occasional_work_waits_for_its_connection(node, caplog):
    dsn = node.settings.dsn
    vault = node.settings.vault()
    watch = TableWatch(dsn, vault, ElectionMachine(dsn, vault))
    with connection_limit(node, 0):
        work = asyncio.gather(watch.damage(), ForkStore(dsn).evidence(), load_record(dsn))
        await until(lambda: caplog.text.count(WAITING) >= 3 or work.done())
        with pytest.raises(Unavailable):
            count_ballots(CountSoFar(dsn, b"", b"", []))
    damage, forks, record = await work
    assert not (damage or forks or record.findings)


async def test_a_node_starts_once_while_connections_become_free(node):
    node.kill_ledger()
    node.log.write_text("")
    await until(lambda: count_sessions(node) == 0)
    with ExitStack() as limits:
        limits.enter_context(connection_limit(node, START_CONNECTIONS - 1))
        node.start_ledger()
        await until(lambda: "waiting for PostgreSQL" in node.log.read_text())
        limits.enter_context(connection_limit(node, IDLE_CONNECTIONS - 1))
        await until(lambda: WAITING in node.log.read_text())
    await until(lambda: count_sessions(node) == IDLE_CONNECTIONS)
    with closing(node.client()) as client:
        assert not (await client.status()).damage
    assert "starting again" not in node.log.read_text()
