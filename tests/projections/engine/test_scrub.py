"""A pass of the scrub finds any changed row, raises no false alarm, and changes nothing."""

import asyncio
import subprocess
from contextlib import AsyncExitStack
from pathlib import Path
from tempfile import gettempdir
from types import SimpleNamespace

import pytest
from psycopg import AsyncConnection

from ballot.host.dumps import dump_command
from ballot.ledger.store.purge import purge
from ballot.projections.db.rows import column
from ballot.projections.engine.rebuild import FOLDED, SUMS, Rebuild, rebuild
from ballot.projections.engine.scrub.comparison import SUM_QUERIES, TableComparison
from ballot.projections.engine.scrub.indexes import Index
from ballot.projections.engine.scrub.outcome import ScrubOutcome
from ballot.projections.engine.scrub.postponing import ScrubPostponed
from ballot.projections.engine.scrub.scan import scan
from ballot.projections.engine.scrub.scratch import REPLAYED, ScratchTables
from ballot.voting.tables import TABLES
from tests.support.applying import every_kind, execute, one_election, quietly, run_node, tables
from tests.support.stores import VAULT
from tests.support.views import connect

pytestmark = [pytest.mark.cluster, pytest.mark.usefixtures("signatures_are_made_up")]

DISK = Path(gettempdir())


async def scrub(dsn):
    return await scan(dsn, VAULT, DISK)


async def damage(superuser, statement):
    await execute(superuser, f"set session_replication_role = replica; {statement}")


def indexes_of(kind):
    return [entry.index for entry in one_election() if entry.kind == kind]


def interrupt(monkeypatch, owner, name, work):
    """Does `work` once, before the first call of this method."""
    method = getattr(owner, name)

    async def after_work(*arguments, **options):
        monkeypatch.setattr(owner, name, method)
        await work()
        return await method(*arguments, **options)

    monkeypatch.setattr(owner, name, after_work)


def test_every_table_that_a_rebuild_fills_is_compared():
    assert {*FOLDED, *SUMS} - {*REPLAYED, *SUM_QUERIES} == {"ledger_applied", "untagged_entries", "history_backfill"}


async def test_every_kind_of_entry_is_clean_after_a_restart_and_a_change_in_any_table_is_not(dsn, monkeypatch):
    monkeypatch.setattr("ballot.ledger.store.applier.MAX_BATCH", 3)
    for _ in range(2):
        await run_node(dsn, every_kind())
    before = await tables(dsn)
    assert await scrub(dsn) == ScrubOutcome(len(every_kind()), canary=True)
    assert await tables(dsn) == before
    changes = dict.fromkeys(TABLES, "at = -at") | {
        "event_index": "index = -index",
        "franchises": "voters = voters + 1",
        "mail_counts": "count = count + 1",
        "ledger_tile": "hashes = set_byte(hashes, 9, get_byte(hashes, 9) # 1)",
    }
    names = [name for name in changes if before[name]]
    for name in names:
        await execute(dsn, f"update {name} set {changes[name]} where ctid = (select min(ctid) from {name})")
    outcome = await scrub(dsn)
    assert {*outcome.wrong_tables, *outcome.suspect_tables} == {*names}


@pytest.mark.parametrize(
    ("table", "edit"),
    [
        ("elections", "update elections set roll_size = roll_size + 1"),
        ("elections", "update elections set definition = definition || ' '"),
        ("accounts", "delete from accounts where at = (select max(at) from accounts)"),
        ("roles", "insert into roles (user_id, role, at) values ('intruder', 'admin', 5)"),
    ],
)
async def test_an_edit_is_proven_damage(dsn, table, edit):
    await run_node(dsn, one_election())
    await execute(dsn, edit)
    outcome = await scrub(dsn)
    assert outcome.wrong_tables == [table]


@pytest.mark.parametrize(
    "edit",
    [
        "delete from ledger_entry where index = 12",
        "update ledger_entry set public = public || 'x' where index = 12",
        "update ledger_entry set kind = 'Note' where index = 12",
        "update ledger_entry set header = overlay(header placing 'xyz' from length(header) - 2) where index = 12",
        "insert into ledger_checkpoint values (12, 'x')",
    ],
)
async def test_a_damaged_entry_is_named(dsn, superuser, edit):
    await run_node(dsn, one_election())
    await damage(superuser, edit)
    assert "entry 12 " in (await scrub(dsn)).log_damage


@pytest.mark.parametrize("edit", ["delete from ledger_private", "update ledger_private set sealed = sealed || 'x'"])
async def test_a_lost_part_is_listed_and_the_tables_are_not_blamed(dsn, superuser, edit):
    casts = indexes_of("BallotCast")
    await run_node(dsn, one_election()[: casts[-1]])
    indexes = indexes_of("VotersAdded")[0], casts[0]
    await damage(superuser, f"{edit} where index in {indexes}")
    assert await scrub(dsn) == ScrubOutcome(casts[-1], lost_parts=list(indexes), canary=True)


async def test_a_part_that_was_lost_before_the_upgrade_is_listed(dsn, superuser):
    await run_node(dsn, one_election())
    index = indexes_of("VotersAdded")[0]
    await damage(superuser, f"delete from ledger_private where index = {index}")
    await execute(dsn, f"insert into ledger_absent values ({index})")
    assert await scrub(dsn) == ScrubOutcome(len(one_election()), lost_parts=[index], canary=True)


async def test_inherited_tables_are_only_suspect(dsn):
    await run_node(dsn, one_election())
    await execute(dsn, "update ledger_projection set inherited = 5; update known_keys set at = 5")
    assert await scrub(dsn) == ScrubOutcome(len(one_election()), suspect_tables=["known_keys"], canary=True)


@pytest.mark.parametrize(
    "moment", [(Index, "differs"), (ScratchTables, "apply"), (TableComparison, "differing_tables")]
)
async def test_entries_and_erasures_during_a_pass_are_no_damage(dsn, monkeypatch, moment):
    await run_node(dsn, every_kind()[: next(entry.index for entry in every_kind() if entry.kind == "BallotCast")])
    interrupt(monkeypatch, *moment, lambda: run_node(dsn, every_kind()))
    assert (await scrub(dsn)).findings == []


@pytest.mark.extended
async def test_the_tables_are_clean_right_before_and_after_each_erasure(dsn):
    for entry in every_kind():
        for last in (entry.index - 1, entry.index) if entry.kind.endswith("Erased") else ():
            await run_node(dsn, every_kind()[:last])
            assert await scrub(dsn) == ScrubOutcome(last, canary=True)


@pytest.mark.parametrize("moment", [(Index, "differs"), (TableComparison, "notices_canary")])
@pytest.mark.parametrize("work", ["purge", "rebuild"])
async def test_a_pass_gives_way_and_leaves_no_copy(dsn, monkeypatch, work, moment):
    async def maintain():
        assert await (purge(dsn, ["casts"], DISK) if work == "purge" else rebuild(dsn, VAULT, quietly))
        async with await connect(dsn) as connection:
            assert await column(connection, "select relname::text from pg_class where relpersistence = 't'") == []

    await run_node(dsn, one_election())
    await execute(dsn, "delete from ledger_cleared; insert into ledger_cleared values ('casts', 5)")
    interrupt(monkeypatch, *moment, maintain)
    with pytest.raises(ScrubPostponed, match="gave way"):
        await scrub(dsn)
    assert (await scrub(dsn)).findings == []


async def test_a_backup_during_a_pass_has_no_copy_and_does_not_disturb_it(dsn, postgres, monkeypatch):
    dumps = []

    async def back_up():
        dumps.append(await asyncio.to_thread(subprocess.check_output, dump_command(postgres.programs, dsn)))

    await run_node(dsn, one_election())
    interrupt(monkeypatch, TableComparison, "notices_canary", back_up)
    assert (await scrub(dsn)).findings == []
    assert dumps[0].count(b".accounts (tag, user_id") == 1


async def test_a_pass_does_not_begin_during_a_rebuild_or_without_room(dsn, monkeypatch):
    await run_node(dsn, one_election())
    async with Rebuild.begin(dsn, VAULT) as begun:
        with pytest.raises(ScrubPostponed, match="gave way"):
            await scrub(dsn)
        await begun.finish(quietly)
    monkeypatch.setattr("shutil.disk_usage", lambda _: SimpleNamespace(free=3_500_000))
    with pytest.raises(ScrubPostponed, match="free disk space"):
        await scrub(dsn)


@pytest.mark.parametrize("work", ["purge", "rebuild"])
async def test_a_pass_can_begin_before_the_session_of_a_finished_purge_or_rebuild_ends(dsn, monkeypatch, work):
    await run_node(dsn, one_election())
    await execute(dsn, "delete from ledger_cleared; insert into ledger_cleared values ('casts', 5)")
    close = AsyncConnection.close
    async with AsyncExitStack() as sessions:

        async def close_later(connection):
            sessions.push_async_callback(close, connection)

        with monkeypatch.context() as patch:
            patch.setattr(AsyncConnection, "close", close_later)
            assert await (purge(dsn, ["casts"], DISK) if work == "purge" else rebuild(dsn, VAULT, quietly))
        assert (await scrub(dsn)).findings == []


async def test_tables_that_a_newer_version_has_migrated_are_not_judged(dsn):
    await run_node(dsn, one_election())
    await execute(dsn, "insert into schema_migration values ('newer'); update roll set at = 1")
    try:
        with pytest.raises(ScrubPostponed, match="another version"):
            await scrub(dsn)
    finally:
        await execute(dsn, "delete from schema_migration where name = 'newer'")


async def test_an_error_that_a_migration_causes_during_a_pass_is_no_finding(dsn, monkeypatch):
    migration = "insert into schema_migration values ('newer'); alter table roll rename voter to member"
    await run_node(dsn, one_election())
    interrupt(monkeypatch, Index, "differs", lambda: execute(dsn, migration))
    try:
        with pytest.raises(ScrubPostponed, match="another version"):
            await scrub(dsn)
    finally:
        await execute(dsn, "delete from schema_migration where name = 'newer'; alter table roll rename member to voter")
