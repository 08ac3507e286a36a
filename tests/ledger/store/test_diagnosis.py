"""The remedy for a damaged file depends on what the file holds."""

from pathlib import Path

import psycopg
import pytest

from ballot.ledger.store.damage import CORRUPTION, IndexDamaged, LogDamaged, StorageDamaged
from ballot.ledger.store.diagnosis import diagnose
from ballot.ledger.store.indexes import recreate_index
from tests.support.postgres import running_postgres
from tests.support.tampering import file_of, flip_bits, zero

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


def damage_files(server, harm, *relations):
    files = [file_of(server.dsn, relation) for relation in relations]
    server.stop()
    for file in files:
        harm(file)
    server.start()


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


async def test_an_index_of_a_damaged_log_table_reveals_that_damage(server):
    damage_files(server, flip_bits, "ledger_state", "ledger_state_pkey")
    damage = await damage_met(server.dsn, "select * from ledger_state")
    assert damage.index == "ledger_state_pkey"
    with pytest.raises(LogDamaged, match="in the table ledger_state"):
        await recreate_index(server.dsn, damage)
