"""The database of every earlier format is taken over without a rebuild, and a rebuild gives it the same tables."""

import tarfile

import pytest
from psycopg.conninfo import make_conninfo

from ballot.ledger.store.migrate import migrate
from ballot.ledger.store.vault import Vault
from ballot.projections.db.rows import column
from ballot.projections.elections import queries
from ballot.projections.engine.machine import ElectionMachine
from ballot.projections.engine.rebuild import rebuild
from ballot.projections.engine.upkeep import prepare_tables
from ballot.projections.results.published_tally import published_tally
from ballot.voting.state import Scope
from ballot.voting.tables import TABLES
from tests.promises.archives import FORMATS, archive_name
from tests.support.postgres import postgres_tool
from tests.support.views import connect, rows

pytestmark = [pytest.mark.cluster, pytest.mark.long]


async def tables_at_start(dsn, vault):
    """Without `at`, which migrations could only estimate."""
    machine = ElectionMachine(dsn, vault)
    await machine.open()
    await machine.close()
    async with await connect(dsn) as connection:
        found = await rows(connection)
    return {name: {key: row | {"at": 0} for key, row in table.items()} for name, table in found.items()}


async def check_counts_are_served(dsn):
    async with await connect(dsn) as connection:
        for election in await column(connection, "select election from elections"):
            row = await queries.election(connection, election)
            assert await published_tally(connection, row) == (row.tally or b"")


@pytest.mark.parametrize("file", FORMATS, ids=archive_name)
async def test_it_has_the_same_rows_afterwards(superuser, dsn, file, caplog):
    with tarfile.open(file) as archive:
        dump, key = (archive.extractfile(f"./{name}").read() for name in ("database", "cluster/keys/shared/data_key"))
    async with await connect(superuser) as root:
        await root.execute("create database earlier owner ballot")
        try:
            earlier, vault = make_conninfo(dsn, dbname="earlier"), Vault(key)
            postgres_tool("pg_restore", earlier, "--no-owner", "--exit-on-error", feed=dump)
            migrate(earlier)
            await prepare_tables(earlier, vault)
            assert "skipped entries" not in caplog.text
            await check_counts_are_served(earlier)
            before = await tables_at_start(earlier, vault)
            await rebuild(earlier, vault, lambda applied, target: None)
            after = await tables_at_start(earlier, vault)
            for name, table in TABLES.items():  # Later rules have tables that no migration filled for old elections.
                kept = (
                    {key: after[name].get(key) for key in before[name]} if table.scope is Scope.RULES else after[name]
                )
                assert kept == before[name], name
        finally:
            await root.execute("drop database earlier with (force)")
