"""The scrub finds damage in PostgreSQL's files, recreates the indexes, and blames nothing that is sound."""

import asyncio
from contextlib import contextmanager
from pathlib import Path
from tempfile import gettempdir

import pytest
from psycopg import AsyncConnection

from ballot.ledger.store.damage import IndexDamaged
from ballot.ledger.store.lane import with_options
from ballot.ledger.store.vault import KEY_BYTES
from ballot.projections.db.rows import column, select
from ballot.projections.engine.scrub import reindexing
from ballot.projections.engine.scrub.indexes import THROUGH_INDEX, THROUGH_TABLE, list_indexes
from ballot.projections.engine.scrub.postponing import ScrubPostponed
from ballot.projections.engine.scrub.process import ScrubTarget
from ballot.projections.engine.scrub.relations import RelationCheck
from ballot.projections.engine.scrub.scan import scan
from tests.support.applying import every_kind, execute, one_election, run_node
from tests.support.postgres import running_postgres
from tests.support.stores import VAULT
from tests.support.tampering import PAGE_BYTES, file_of, flip_bits
from tests.support.views import connect
from tests.support.waiting import beside

pytestmark = [pytest.mark.cluster, pytest.mark.usefixtures("signatures_are_made_up")]

DISK = Path(gettempdir())
NOTES = """
drop table if exists {0};
create table {0} (id int primary key, topic int, title text, body text) with (autovacuum_enabled = off);
alter table {0} alter body set storage external;
create index {0}_topic on {0} (topic, title);
create index {0}_even on {0} (id) where id % 2 = 0;
create index {0}_upper on {0} (upper(title));
insert into {0} select {1}, nullif(id % 7, 0), 'note ' || id, case id when 1 then repeat('long', 5000) end
from generate_series(1, 1000) as id"""
NOTE_INDEXES = ("notes_pkey", "notes_topic", "notes_even", "notes_upper")
TOAST = """
select indrelid::regclass::text, indexrelid::regclass::text from pg_index
where indrelid = (select reltoastrelid from pg_class where oid = %s::regclass)"""


@pytest.fixture(scope="module")
def shared_server():
    with running_postgres() as server:
        yield server


@pytest.fixture
def server(shared_server, signatures_are_made_up):
    """A node's database, with a further table that has every kind of index."""
    asyncio.run(run_node(shared_server.dsn, one_election()))
    asyncio.run(execute(shared_server.dsn, NOTES.format("notes", "id")))
    return shared_server


@pytest.fixture
def scrub(monkeypatch):
    """Runs a pass with its repairs, but in this process, where the made-up signatures pass."""
    monkeypatch.setattr(reindexing, "scan_in_child", lambda target: scan(target.dsn, VAULT, DISK, target.recreated))
    return lambda server: reindexing.scan_and_reindex(ScrubTarget(server.dsn, bytes(KEY_BYTES), str(DISK)))


@contextmanager
def stopped(server):
    server.stop()
    yield
    server.start()


def overwrite(server, contents):
    """Replaces the files of these relations, as a disk does that loses writes. All checksums are right."""
    files = {file_of(server.dsn, relation): content for relation, content in contents.items()}
    with stopped(server):
        for file, content in files.items():
            file.write_bytes(content)


def contents_of(server, *relations):
    return {relation: file_of(server.dsn, relation).read_bytes() for relation in relations}


async def damaged_indexes(server):
    """Fails on any other damage."""
    async with await connect(server.dsn) as connection:
        damages = await RelationCheck(connection).damages()
    assert all(isinstance(damage, IndexDamaged) for damage in damages), damages
    return {damage.index for damage in damages}


async def check_sound_and_planned(server):
    assert await damaged_indexes(server) == set()
    async with await connect(server.dsn) as connection, connection.transaction():
        await connection.execute(f"{THROUGH_TABLE}; {THROUGH_INDEX}", prepare=False)
        assert [index.name for index in await list_indexes(connection) if not await index.is_planned(connection)] == []


async def toast_of(server, table):
    async with await connect(server.dsn) as connection:
        [names] = await select(connection, TOAST, (table,))
    return names


async def indexes_with_rows(server):
    query = "select indexrelid::regclass::text, format('select from %%s where %%s', indrelid::regclass, "
    query += "coalesce(pg_get_expr(indpred, indrelid), 'true')) from pg_index join pg_class on oid = indrelid "
    query += "where relnamespace = 'public'::regnamespace"
    async with await connect(server.dsn) as connection:
        return {index for index, rows in await select(connection, query) if await select(connection, rows)}


async def test_each_index_of_the_schema_is_missed_when_it_has_lost_its_rows(scrub):
    with running_postgres() as server:
        await execute(server.dsn, "analyze")
        await check_sound_and_planned(server)
        async with await connect(server.dsn) as connection:
            names = await column(connection, "select indexname::text from pg_indexes where schemaname = 'public'")
        empty = contents_of(server, *set(names) - await indexes_with_rows(server))
        await run_node(server.dsn, every_kind())
        await check_sound_and_planned(server)
        await execute(server.dsn, "vacuum analyze")
        await check_sound_and_planned(server)
        filled = await indexes_with_rows(server) & set(empty)
        assert {"credentials_pkey", "ledger_entry_pkey", "ledger_entry_people"} <= filled
        overwrite(server, {index: empty[index] for index in filled})
        assert await damaged_indexes(server) == filled
        assert (await scrub(server)).findings == []


@pytest.mark.parametrize("page", [0, 3, 2], ids=["the metapage", "the root", "a leaf"])
async def test_one_flipped_bit_is_found_in_any_page_of_an_index(server, page):
    for index in ("notes_topic", "notes_upper", "notes_pkey"):
        content = bytearray(file_of(server.dsn, index).read_bytes())
        content[page * PAGE_BYTES + 100] ^= 1
        overwrite(server, {index: content})
        assert await damaged_indexes(server) == {index}
        await execute(server.dsn, f"reindex index {index}")


async def test_damaged_indexes_of_the_log_are_recreated_loudly_and_the_log_is_not_blamed(server, scrub, caplog):
    indexes = ["casts_name", "ledger_entry_people", "ledger_entry_pkey", "schema_migration_pkey"]
    files = [file_of(server.dsn, index) for index in indexes]
    with stopped(server):
        for file in files:
            flip_bits(file)
    outcome = await scrub(server)
    assert (outcome.index, outcome.findings) == (len(one_election()), [])
    reports = [record.finding.split()[2] for record in caplog.records if record.levelname == "CRITICAL"]
    assert sorted(reports) == indexes


@pytest.mark.parametrize(
    ("row", "indexes"),
    [("(2000, 3, 'new')", NOTE_INDEXES), ("(2001, null, null)", set(NOTE_INDEXES) - {"notes_even"})],
    ids=["with keys", "with nulls"],
)
async def test_one_lost_write_is_found_in_plain_partial_and_expression_indexes(server, row, indexes):
    earlier = contents_of(server, *NOTE_INDEXES)
    await execute(server.dsn, f"insert into notes values {row}")
    overwrite(server, earlier)
    assert await damaged_indexes(server) == {*indexes}


@pytest.mark.parametrize(
    ("ids", "edit"),
    [
        ("case id when 500 then 5000 else id end", ""),
        ("id", "delete from twin where id = 500; insert into twin values (500)"),
    ],
    ids=["another key", "another pointer"],
)
async def test_an_index_with_the_right_number_of_wrong_entries_is_found(server, ids, edit):
    await execute(server.dsn, NOTES.format("twin", ids))
    await execute(server.dsn, edit)
    await execute(server.dsn, "reindex table twin")
    overwrite(server, {f"notes_{name}": file_of(server.dsn, f"twin_{name}").read_bytes() for name in ("pkey", "even")})
    assert await damaged_indexes(server) == {"notes_pkey", "notes_even"}


async def test_a_root_that_misleads_searches_is_found_although_all_leaves_are_right(server):
    await execute(server.dsn, NOTES.format("twin", "id - 300"))
    root = slice(3 * PAGE_BYTES, 4 * PAGE_BYTES)
    content = bytearray(file_of(server.dsn, "notes_pkey").read_bytes())
    content[root] = file_of(server.dsn, "twin_pkey").read_bytes()[root]
    overwrite(server, {"notes_pkey": content})
    assert await damaged_indexes(server) == {"notes_pkey"}


@pytest.mark.parametrize("is_value_lost", [False, True])
async def test_a_missing_long_value_is_blamed_on_its_table_only_if_a_new_index_does_not_help(
    server, scrub, is_value_lost
):
    toast, index = await toast_of(server, "notes")
    earlier = contents_of(server, *([toast, index] if is_value_lost else [index]))
    await execute(server.dsn, "insert into notes values (0, 0, '', repeat('more', 5000))")
    overwrite(server, earlier)
    assert await damaged_indexes(server) == {index}
    assert ("the table notes is damaged" in (outcome := await scrub(server)).table_damage) == is_value_lost
    assert len(outcome.findings) == is_value_lost


async def test_missing_files_of_indexes_are_found_while_their_pages_are_cached(server, scrub):
    indexes = {"notes_even", (await toast_of(server, "accounts"))[1]}
    assert await damaged_indexes(server) == set()
    for index in indexes:
        file_of(server.dsn, index).unlink()
    assert await damaged_indexes(server) == indexes
    assert (await scrub(server)).findings == []


async def test_a_flipped_bit_under_a_cached_page_is_found_after_a_restart(server):
    assert await damaged_indexes(server) == set()
    flip_bits(file_of(server.dsn, "notes_even"))
    assert await damaged_indexes(server) == set(), "PostgreSQL still has the sound pages"
    with stopped(server):
        pass
    assert await damaged_indexes(server) == {"notes_even"}


@pytest.mark.parametrize(
    ("table", "field"), [("history", "table_damage"), ("derived", "table_damage"), ("ledger_fork", "log_damage")]
)
async def test_a_missing_file_of_a_table_is_damage_to_that_table(server, scrub, table, field):
    file = file_of(server.dsn, table)
    file.rename(aside := file.with_name("aside"))
    try:
        outcome = await scrub(server)
    finally:
        aside.rename(file)
    assert f"table {table} " in getattr(outcome, field)
    assert outcome.findings == [str(outcome.damage)]


async def test_any_other_error_in_reading_is_a_finding(server, scrub):
    file = file_of(server.dsn, "ledger_entry")
    file.chmod(0)
    try:
        outcome = await scrub(server)
    finally:
        file.chmod(0o600)
    [finding] = outcome.findings
    assert "Permission denied" in finding
    assert outcome.damage is None


async def test_a_duplicate_that_a_damaged_index_let_in_is_damage_to_the_table(server, scrub):
    earlier = contents_of(server, "notes_pkey")
    await execute(server.dsn, "insert into notes values (0)")
    overwrite(server, earlier)
    await execute(server.dsn, "insert into notes values (0)")
    assert "the table notes is damaged" in (await scrub(server)).table_damage


async def test_a_locked_table_only_postpones_the_pass(server):
    async with await AsyncConnection.connect(server.dsn) as connection:
        await connection.execute("lock notes")
        with pytest.raises(ScrubPostponed, match="lock timeout"):
            await scan(with_options(server.dsn, "-c lock_timeout=1"), VAULT, DISK)


async def test_what_an_operator_has_added_is_no_damage(server, scrub):
    await execute(server.dsn, "alter table notes add details json; create index on notes using hash (title)")
    await execute(server.dsn, "create index on notes (topic desc, id) where title like 'n%'")
    assert (await scrub(server)).findings == []


async def test_writes_vacuums_and_new_indexes_beside_the_check_are_no_damage(server):
    statements = [
        "update notes set topic = id % 5, title = md5(title), body = reverse(body) where random() < 0.1 or id = 1",
        "with gone as (delete from notes where random() < 0.1 returning *) insert into notes select * from gone",
        "vacuum notes",
        "reindex index notes_topic",
    ]

    async def write_forever():
        async with await connect(server.dsn) as connection:
            while True:
                for statement in statements:
                    await connection.execute(statement)
                await asyncio.sleep(0)

    async with beside(write_forever()), await connect(server.dsn) as connection:
        for _ in range(5):
            assert await RelationCheck(connection).damages() == []
