"""The remedy for a damaged file depends on what the file holds."""

from pathlib import Path

import psycopg
import pytest

from ballot.ledger.store.damage import CORRUPTION, IndexDamaged, LogDamaged, StorageDamaged
from ballot.ledger.store.diagnosis import LOG_TABLES, diagnose
from ballot.ledger.store.indexes import recreate_index, repair
from ballot.projections.engine.rebuild import BOOKKEEPING, FOLDED, SUMS
from tests.support.postgres import running_postgres
from tests.support.tampering import damage_files, flip_bits, zero

pytestmark = pytest.mark.cluster

NOTES = """
create table {0} (id int primary key, text text);
alter table {0} alter text set storage external;
insert into {0} values (1, repeat('long', 5000))"""
TOAST = "(select reltoastrelid from pg_class where relname = '{0}')"
TOAST_INDEX = f"(select indexrelid from pg_index where indrelid = {TOAST})"
READ = "set enable_seqscan = off; select md5(text) from {0} where id = 1"
PARTS = {"'{0}'": StorageDamaged, "'{0}_pkey'": IndexDamaged, TOAST: StorageDamaged, TOAST_INDEX: IndexDamaged}


@pytest.fixture(scope="module")
def server():
    with running_postgres() as server:
        yield server


async def damage_met(dsn, query):
    async with await psycopg.AsyncConnection.connect(dsn, autocommit=True) as connection:
        try:
            await connection.execute(query)
        except CORRUPTION as error:
            return await diagnose(connection, error)
    return None


@pytest.mark.parametrize("harm", [flip_bits, Path.unlink, zero])
async def test_an_index_is_recreated_and_a_derived_table_asks_for_a_rebuild(server, harm, caplog):
    parts = {part: kind for part, kind in PARTS.items() if harm is not zero or kind is IndexDamaged}
    tables = [f"{harm.__name__}{number}" for number in range(len(parts))]
    relations = []
    with psycopg.connect(server.dsn) as connection:
        for table, part in zip(tables, parts, strict=True):
            connection.execute(NOTES.format(table))
            relations += connection.execute(f"select {part.format(table)}::regclass::text").fetchone()
    damage_files(server, harm, *relations)
    for table, kind in zip(tables, parts.values(), strict=True):
        damage = await damage_met(server.dsn, READ.format(table))
        assert type(damage) is kind
        if kind is IndexDamaged:
            await recreate_index(server.dsn, damage)
            assert damage.finding == caplog.records[-1].finding
            assert await damage_met(server.dsn, READ.format(table)) is None
        else:
            assert f"the table {table} is damaged" in str(damage)


def test_every_table_has_a_remedy(dsn):
    with psycopg.connect(dsn) as connection:
        tables = {name for (name,) in connection.execute("select tablename from pg_tables where schemaname = 'public'")}
    assert tables - LOG_TABLES == {*FOLDED, *SUMS, *BOOKKEEPING}


async def test_an_error_that_names_no_relation_does_not_blame_a_readable_log(dsn):
    assert type(await damage_met(dsn, "do $$ begin raise io_error; end $$")) is StorageDamaged


async def test_a_late_report_of_a_recreated_index_is_no_damage(server, caplog):
    damage_files(server, flip_bits, "casts_name")
    with psycopg.connect(server.dsn) as connection, pytest.raises(CORRUPTION) as corruption:
        connection.execute("select * from casts")
    for _ in range(2):
        await repair(server.dsn, str(corruption.value))
    assert [record.levelname for record in caplog.records] == ["CRITICAL"]


async def test_an_index_of_a_damaged_log_table_reveals_that_damage(server):
    damage_files(server, flip_bits, "ledger_state", "ledger_state_pkey")
    damage = await damage_met(server.dsn, "select * from ledger_state")
    assert damage.index == "ledger_state_pkey"
    with pytest.raises(LogDamaged, match="in the table ledger_state"):
        await recreate_index(server.dsn, damage)
