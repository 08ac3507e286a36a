"""Rebuilds a node's tables from its own log.

The new tables are filled in a schema of their own, by the code that applies entries on a running node. Then one
transaction puts their rows in place of the old ones. So nobody ever reads a half-built state, in which an old password
or a withdrawn role would count again, and an interrupted rebuild continues where it was. No job runs, so no mail is
sent. Erased private parts are gone from the log, so nothing brings them back.
"""

import asyncio
import shutil
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from functools import partial
from pathlib import Path

from psycopg import AsyncConnection
from psycopg.errors import DiskFull

from ...ledger.format.entry import Entry
from ...ledger.format.newer import VERSION
from ...ledger.store.absence import expected_parts
from ...ledger.store.applier import Applier
from ...ledger.store.damage import CORRUPTION, IndexDamaged, LogDamaged, PartLost, StorageDamaged
from ...ledger.store.diagnosis import diagnose, read_whole
from ...ledger.store.indexes import recreating_indexes
from ...ledger.store.lane import with_options
from ...ledger.store.maintenance import (
    MAINTENANCE_LOCK,
    REBUILD_SCHEMA,
    SCRUB_LOCK,
    SPARE_BYTES,
    drop_schema,
    release_locks,
    when_lock_is_free,
)
from ...ledger.store.rewrite import SCRATCH_SCHEMA
from ...ledger.store.table import LogTable
from ...ledger.store.takeover import APPLIER_LOCK, take_over
from ...ledger.store.vault import Vault, VaultError
from ...voting.tables import TABLES
from ..accounts.lost_second_steps import LostSecondSteps, lost_second_steps
from ..db.rows import Connection, column
from .machine import ElectionMachine

FOLDED = (
    *TABLES,
    "event_index",
    "skipped_entries",
    "untagged_entries",
    "history_backfill",
    "ledger_tile",
    "ledger_applied",
)
"""The tables that are filled from the log."""
SUMS = ("franchises", "mail_counts")
"""Triggers fill these from the others."""
BOOKKEEPING = (
    "ledger_applied",
    "ledger_erased",
    "ledger_cleared",
    "ledger_projection",
    "ledger_version",
    "ledger_witness",
    "registrar_keys",
    "derived",
)
"""These stay in use during a replay. One that cannot be read is emptied first, and fills again."""

REBUILDER_LOCK = 0x72656275696C64
PATIENCE_S = 600.0
DISK_FULL = (
    "the disk filled up, so the new tables were removed and the old ones are unchanged: make room, and try again"
)

# If even the applied position is lost, all that is known to be committed is applied.
_TARGET = "select coalesce((select nullif(index, 0) from ledger_applied), (select commit from ledger_state))"
_FITS = f"""
select array(select name from schema_migration order by 1)
     = array(select name from {REBUILD_SCHEMA}.made_for order by 1)"""
# Findings about the log stay, so that the next start scrubs at once.
_CHECKED = """
insert into ledger_projection (version, inherited) values (%s, 0)
on conflict (one) do update
set version = excluded.version, inherited = 0, damage = '', is_log_damaged = false, is_frozen = false,
    findings = case when ledger_projection.is_log_damaged then ledger_projection.findings else '{}' end"""

Progress = Callable[[int, int], None]
"""Is told how many entries are applied, and of how many."""


class RebuildError(Exception):
    """The tables cannot be rebuilt. The message says why."""


class RebuildRefused(RebuildError):
    """The new tables must not be put in force."""


async def is_under_way(connection: Connection) -> bool:
    """Whether a rebuild was begun and not finished."""
    return any(await column(connection, "select to_regnamespace(%s) is not null", (REBUILD_SCHEMA,)))


async def require_room(dsn: str, disk: Path) -> None:
    """`disk` is a folder on the database's disk. Raises RebuildError.

    Each row is written twice, into the new tables and then in place of the old ones, and both times to the WAL too.
    """
    query = "select coalesce(pg_total_relation_size(to_regclass(name)), 0) from unnest(%s::text[]) as name"
    async with await AsyncConnection.connect(dsn, autocommit=True) as connection:
        needed = 4 * sum(await column(connection, query, (list(FOLDED),))) + SPARE_BYTES
    if (free := shutil.disk_usage(disk).free) < needed:
        raise RebuildError(f"a rebuild needs {needed >> 20} MB of free disk space, and there are {free >> 20} MB")


class Rebuild:
    """Call `replay`, which a running node does not disturb, and then `finish`, which ends its ledger process."""

    def __init__(self, connection: Connection, dsn: str, vault: Vault) -> None:
        self._connection, self._dsn, self._vault = connection, dsn, vault
        self.loss: PartLost | None = None  # The private parts that the replay had to do without.

    @classmethod
    @asynccontextmanager
    async def begin(cls, dsn: str, vault: Vault) -> AsyncIterator[Rebuild]:
        """Takes over from any other rebuild of this database. Raises RebuildError, psycopg.Error."""
        async with await AsyncConnection.connect(dsn, autocommit=True, prepare_threshold=None) as connection:
            await take_over(connection, MAINTENANCE_LOCK)
            await take_over(connection, SCRUB_LOCK)
            rebuild = cls(connection, dsn, vault)
            try:
                await rebuild._create_tables()
                yield rebuild
                await release_locks(connection)
            except DiskFull as error:
                await drop_schema(connection, REBUILD_SCHEMA, PATIENCE_S)
                raise RebuildError(DISK_FULL) from error
            except LogDamaged, PartLost, RebuildRefused, VaultError:  # The next start must not finish it.
                await drop_schema(connection, REBUILD_SCHEMA, PATIENCE_S)
                raise
            except CORRUPTION as error:
                if not isinstance(await diagnose(connection, error), IndexDamaged):  # It may be in the new tables.
                    await drop_schema(connection, REBUILD_SCHEMA, PATIENCE_S)
                raise

    async def _create_tables(self) -> None:
        connection = self._connection
        absent = "select name from unnest(%s::text[]) as name where to_regclass(name) is null"
        if missing := await column(connection, absent, ([*FOLDED, *SUMS],)):
            raise RebuildError(f"the database has lost the table {missing[0]}: restore its schema from a dump")
        await drop_schema(connection, SCRATCH_SCHEMA, PATIENCE_S)
        for name in BOOKKEEPING:
            await self._empty_if_unreadable(name)
        if await is_under_way(connection):
            if all(await column(connection, _FITS)):
                return
            await drop_schema(connection, REBUILD_SCHEMA, PATIENCE_S)  # An earlier version began it.
        async with connection.transaction():
            await self._run(
                f"create schema {REBUILD_SCHEMA}",
                *(f"create table {REBUILD_SCHEMA}.{name} (like {name} including all)" for name in FOLDED),
                f"create table {REBUILD_SCHEMA}.made_for as select name from schema_migration",
                f"insert into {REBUILD_SCHEMA}.ledger_applied default values",
            )

    async def _empty_if_unreadable(self, table: str) -> None:
        try:
            await recreating_indexes(self._dsn, partial(read_whole, self._connection, table))
        except LogDamaged:
            raise
        except StorageDamaged:
            await when_lock_is_free(self._connection, partial(self._run, f"truncate {table}"), PATIENCE_S)

    async def _run(self, *statements: str) -> None:
        await self._connection.execute("; ".join(statements).encode())

    async def replay(self, progress: Progress) -> int:
        """Applies the log to the new tables as far as the old ones are, and returns that index.

        Raises LogDamaged, VaultError for a wrong data key, and psycopg.Error.
        """
        [target] = await column(self._connection, _TARGET)
        dsn = await self._dsn_of_new_tables()
        table, machine = LogTable(self._dsn, self._vault), ElectionMachine(dsn, self._vault)
        missing_parts: list[int] = []

        async def read(first: int, last: int) -> Sequence[Entry]:
            entries = await table.read_batch(first, last)
            if (indexes := await table.damaged_parts(entries)) and self._vault.repair:
                await self._vault.repair(indexes)
                entries = await table.read_batch(first, last)
                indexes = await table.damaged_parts(entries)
            missing_parts.extend(indexes)
            return entries

        applier = Applier(dsn, machine, read, lambda _: None, lambda done: progress(done[-1].index, target))
        async with AsyncExitStack() as stack:
            for part in (table, applier, machine):
                stack.push_async_callback(part.close)
            await table.open_to_read()
            await table.check_data_key()
            await applier.open(REBUILDER_LOCK)
            await machine.open()
            progress(applier.applied, target)
            await applier.catch_up(target)
            # The replay has recorded every erasure again, which may explain some of them.
            if not self.loss and (lost := await expected_parts(self._connection, missing_parts)):
                self.loss = PartLost(lost, after_rebuild=True)
            return applier.applied

    async def _dsn_of_new_tables(self) -> str:
        [schema] = await column(self._connection, "select current_schema()")
        return with_options(self._dsn, f"-c search_path={REBUILD_SCHEMA},{schema}")

    async def lost_second_steps(self) -> LostSecondSteps:
        """Finds the accounts in the new tables that need a lost part to sign in. Call it before `finish`."""
        async with await AsyncConnection.connect(await self._dsn_of_new_tables(), autocommit=True) as connection:
            return await lost_second_steps(connection, self._vault)

    async def finish(self, progress: Progress) -> int:
        """Puts the new tables in force, and returns the last entry in them. Raises as `replay`, and TimeoutError."""
        await take_over(self._connection, APPLIER_LOCK)  # From here on the old tables do not move.
        applied = await self.replay(progress)
        await when_lock_is_free(self._connection, self._swap, PATIENCE_S)
        return applied

    async def _swap(self) -> None:
        async with self._connection.transaction():
            await self._run(
                "set local lock_timeout = '5s'",
                f"truncate derived, {', '.join((*FOLDED, *SUMS))}",
                *(f"insert into {name} select * from {REBUILD_SCHEMA}.{name}" for name in FOLDED),
                "update ledger_cleared set purged_at = 0",  # The old tables may have missed an erasure.
                f"drop schema {REBUILD_SCHEMA} cascade",
            )
            await self._connection.execute(_CHECKED, (VERSION,))


async def rebuild(dsn: str, vault: Vault, progress: Progress) -> int:
    """The whole rebuild, for a node whose ledger process does not run. Returns the last entry in the tables."""
    async with Rebuild.begin(dsn, vault) as begun:
        return await begun.finish(progress)


async def finish_by_restart(dsn: str, restart: Callable[[], Awaitable[object]], poll_s: float = 0.2) -> None:
    """Lets the ledger process finish the rebuild, and waits for that. Raises RebuildError."""
    async with await AsyncConnection.connect(dsn, autocommit=True) as connection:
        file = "select pg_relation_filenode('ledger_applied')"  # It changes when the new rows are put in force.
        before = await column(connection, file)
        await restart()
        while await is_under_way(connection):  # noqa: ASYNC110 Another process does the work.
            await asyncio.sleep(poll_s)
        if await column(connection, file) == before:
            raise RebuildError("the node gave the rebuild up, and its tables are unchanged: its log says why")
