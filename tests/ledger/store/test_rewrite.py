"""A table is replaced by its copy while others write it, and comes out with the same rows and the same definition."""

import asyncio
import os
from itertools import count

import pytest
from psycopg import AsyncConnection, IsolationLevel
from psycopg.conninfo import make_conninfo

from ballot.ledger.store import rewrite as rewriting
from ballot.ledger.store.maintenance import MAINTENANCE_LOCK
from ballot.ledger.store.purge import PurgeError, Purger, purge
from ballot.ledger.store.rewrite import rewrite
from ballot.local import embedded
from ballot.projections.db.rows import column, select
from ballot.voting.state import Scope
from ballot.voting.tables import TABLES
from tests.support.postgres import files_with, postgres_tool, running_postgres
from tests.support.views import connect
from tests.support.waiting import PATIENCE_S, beside, until

pytestmark = pytest.mark.cluster

PRIVATE_TABLES = ["ledger_private", *(name for name, table in TABLES.items() if table.scope is Scope.NODES)]


def schema_of(dsn):
    lines = postgres_tool("pg_dump", dsn, "--schema-only").splitlines()
    return [line for line in lines if not line.startswith(b"\\")]  # Those have a random key.


async def test_every_table_with_private_data_keeps_its_definition(dsn):
    before = schema_of(dsn)
    async with await connect(dsn) as connection:
        for table in PRIVATE_TABLES:
            await rewrite(connection, table, PATIENCE_S)
    assert schema_of(dsn) == before


async def test_writes_go_on_during_the_copy_and_none_is_lost(dsn, monkeypatch):
    expected, numbers, fill = {}, count(), rewriting._Copy.fill

    async def write(writer):
        tags = [b"%d" % next(numbers) for _ in range(3)]
        for tag in tags:
            await writer.execute("insert into accounts (tag, at) values (%s, 1)", (tag,))
            expected[tag] = 1
        changed, deleted, *_ = (tag for tag, at in expected.items() if at == 1)
        await writer.execute("update accounts set at = 2 where tag = %s", (changed,))
        await writer.execute("delete from accounts where tag = %s", (deleted,))
        expected[changed] = 2
        del expected[deleted]

    async def keep_writing(writer):
        while not copied.done():
            await write(writer)

    async def fill_in_a_long_transaction(copy):
        async with connection.transaction():
            await fill(copy)
            await write(second)  # This would never return if the copy locked the table.
        writing.append(asyncio.ensure_future(keep_writing(second)))

    monkeypatch.setattr(rewriting._Copy, "fill", fill_in_a_long_transaction)
    async with await connect(dsn) as connection, await connect(dsn) as second:
        writing = []
        await write(second)
        copied = asyncio.ensure_future(rewrite(connection, "accounts", PATIENCE_S))
        await copied
        await writing[0]
        assert dict(await select(second, "select tag, at from accounts")) == expected


@pytest.mark.parametrize("role", ["ballot", "postgres"])
async def test_a_backup_that_has_only_its_snapshot_yet_still_sees_the_rows(dsn, role):
    async with await connect(dsn) as connection, await AsyncConnection.connect(dsn, user=role) as backup:
        await connection.execute("insert into accounts (tag, at) values ('a', 1)")
        await backup.set_isolation_level(IsolationLevel.REPEATABLE_READ)
        await backup.execute("select pg_export_snapshot()")
        with pytest.raises(TimeoutError):
            await rewrite(connection, "accounts", 0)
        assert await column(backup, "select tag from accounts") == [b"a"]
        await backup.rollback()
        await connection.execute(f"drop schema {rewriting.SCRATCH_SCHEMA} cascade")


async def erase_one(connection, secret):
    """It is in a table, in an index, in the statistics and in the WAL."""
    await connection.execute("insert into accounts (tag, at) values (%s, 1), ('stays', 1)", (secret,))
    await connection.execute("analyze accounts")
    await connection.execute("delete from accounts where tag = %s", (secret,))
    await connection.execute("delete from ledger_cleared")
    await connection.execute("insert into ledger_cleared values ('accounts', 7)")


async def test_a_purge_waits_for_a_rebuild_and_says_so_after_an_hour(dsn, tmp_path, monkeypatch):
    monkeypatch.setattr("ballot.ledger.store.purge.OVERDUE_S", 0)
    purger = Purger(dsn, ["accounts"], tmp_path, 0.01)
    async with await connect(dsn) as connection:
        await erase_one(connection, os.urandom(32))
        await connection.execute("select pg_advisory_lock(%s)", (MAINTENANCE_LOCK,))
        async with beside(purger.run()):
            await until(lambda: purger.overdue.endswith("the tables are being rebuilt"))
            await connection.execute("select pg_advisory_unlock_all()")
            await until(lambda: not purger.overdue)
        assert await select(connection, "select name, purged_at from ledger_cleared") == [("accounts", 7)]


async def test_wal_that_postgres_keeps_is_reported(dsn, superuser, tmp_path):
    async with await connect(dsn) as connection, await connect(superuser) as root:
        await root.execute("select pg_create_physical_replication_slot('standby', true, true)")
        await erase_one(connection, os.urandom(32))
        with pytest.raises(PurgeError, match="replication slot"):
            await purge(dsn, ["accounts"], tmp_path)


async def test_a_server_that_recycles_its_wal_is_purged_too(monkeypatch, tmp_path):
    """Such as one that the operator runs. The erased row is in a segment that already waits to be used again."""
    monkeypatch.setitem(embedded.SETTINGS, "wal_recycle", "on")
    secret = os.urandom(32)
    with running_postgres() as server:
        async with await connect(server.dsn) as connection:
            await erase_one(connection, secret)
        async with await connect(make_conninfo(server.dsn, dbname="postgres")) as maintenance:
            await maintenance.execute("select pg_switch_wal()")
            await maintenance.execute("checkpoint")
        holders = files_with(server._home, [secret])
        assert {"pg_wal", "base"} <= {part for file in holders for part in file.parts}
        assert await purge(server.dsn, ["accounts"], tmp_path) == ["accounts"]
        assert files_with(server._home, [secret]) == []
        assert await purge(server.dsn, ["accounts"], tmp_path) == []
