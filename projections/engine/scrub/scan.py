"""One pass of the scrub, in one database session beside the running node.

Most of the log is replayed outside any transaction, because an old snapshot would slow the node's writes down. Only
the last entries and the comparison share a snapshot, in which the real tables stand at one index.
"""

import shutil
from collections.abc import Collection
from contextlib import suppress
from pathlib import Path

import psycopg
from psycopg import AsyncConnection, errors

from ....ledger.store.damage import CORRUPTION, StorageDamaged, damaged_database
from ....ledger.store.diagnosis import damage_in, reason_of, relation_named
from ....ledger.store.lane import with_options
from ....ledger.store.maintenance import SCRUB_LOCK, SPARE_BYTES
from ....ledger.store.migrate import migrations
from ....ledger.store.vault import Vault
from ...db.rows import Connection, column
from ..machine import BY_KEY
from .comparison import TableComparison
from .outcome import ScrubOutcome, outcome_of
from .postponing import ScrubPostponed, postpones
from .relations import RelationCheck
from .scratch import REPLAYED, ScratchTables
from .walk import LogWalk

GIVES_WAY = "it gave way to a purge or a rebuild"

_APPLIED = "select coalesce(max(index), 0) from ledger_applied"
_MIGRATIONS = "select count(ctid) from schema_migration"  # No index can answer that, so no damaged one.
_SIZES = "select coalesce(pg_total_relation_size(to_regclass(name)), 0) from unnest(%s::text[]) as name"
_WHOLE_TABLES = "set local enable_seqscan = on; set local enable_hashjoin = on; set local enable_mergejoin = on"
_OPTIONS = f"{BY_KEY} -c max_parallel_workers_per_gather=0 -c synchronous_commit=off"


async def scan(dsn: str, vault: Vault, disk: Path, recreated: Collection[str] = ()) -> ScrubOutcome:
    """Checks the files, the log and the tables. `disk` is a folder on their disk. Raises ScrubPostponed.

    `recreated` lists the indexes that were recreated after an earlier scan of this pass.
    """
    try:
        async with await AsyncConnection.connect(with_options(dsn, _OPTIONS), autocommit=True) as connection:
            await _require_same_version(connection)
            if not all(await column(connection, "select pg_try_advisory_lock(%s)", (SCRUB_LOCK,))):
                raise ScrubPostponed(GIVES_WAY)
            outcome = await _check(connection, vault, disk, recreated)
            await _drop_scratch_tables(connection)
            await _require_same_version(connection)
            await connection.execute("discard all")  # A session ends only some time after it is closed.
            return outcome
    except errors.AdminShutdown as error:
        raise ScrubPostponed(GIVES_WAY) from error
    except psycopg.Error as error:
        if postpones(error):
            raise ScrubPostponed(reason_of(error)) from error
        return ScrubOutcome(failure=reason_of(error))


async def _check(connection: Connection, vault: Vault, disk: Path, recreated: Collection[str]) -> ScrubOutcome:
    """Checks the relations first, because a damaged index would make a sound log or table look damaged."""
    try:
        if damages := await RelationCheck(connection, recreated).damages():
            return outcome_of(damages)
        await _require_room(connection, disk)
        [schema] = await column(connection, "select quote_ident(current_schema())")
        return await _Scan(connection, schema, vault).run()
    except StorageDamaged as damage:
        return outcome_of([damage])
    except errors.UndefinedTable as error:
        return outcome_of([damaged_database(error)])
    except psycopg.Error as error:
        if postpones(error):
            raise
        return await _outcome_after(connection, error)


async def _outcome_after(connection: Connection, error: psycopg.Error) -> ScrubOutcome:
    """Blames a relation only if PostgreSQL names it, because the fault may also be in a scratch table."""
    await _drop_scratch_tables(connection)
    reason = reason_of(error)
    if isinstance(error, CORRUPTION) and (relation := await relation_named(connection, reason)):
        return outcome_of([await damage_in(connection, relation, reason)])
    return ScrubOutcome(failure=reason)


async def _drop_scratch_tables(connection: Connection) -> None:
    await connection.execute("set default_transaction_read_only = off")
    await connection.execute("discard temp")


async def _require_same_version(connection: Connection) -> None:
    """Refuses to judge in the middle of an upgrade, when either the database or the installed code is newer."""
    with suppress(*CORRUPTION):  # The check of the relations reports that.
        if await column(connection, _MIGRATIONS) != [len(migrations())]:
            raise ScrubPostponed("the database belongs to another version")


async def _require_room(connection: Connection, disk: Path) -> None:
    needed = 2 * sum(await column(connection, _SIZES, (list(REPLAYED),))) + SPARE_BYTES
    if shutil.disk_usage(disk).free < needed:
        raise ScrubPostponed(f"it needs {needed >> 20} MB of free disk space")


class _Scan:
    def __init__(self, connection: Connection, schema: str, vault: Vault) -> None:
        self._connection = connection
        self._walk = LogWalk(connection, vault)
        self._scratch = ScratchTables(connection, schema, vault)
        self._comparison = TableComparison(connection, schema)

    async def run(self) -> ScrubOutcome:
        await self._scratch.create()
        await self._catch_up()
        await self._catch_up()  # With what the node has applied meanwhile.
        async with self._connection.transaction():
            await self._connection.execute("set transaction isolation level repeatable read")
            await self._catch_up()
            return await self._compare()

    async def _catch_up(self) -> None:
        [applied] = await column(self._connection, _APPLIED)
        async for batch in self._walk.batches(applied):
            await self._scratch.apply(batch, self._walk.tree.completed_tiles())

    async def _compare(self) -> ScrubOutcome:
        await self._connection.execute(_WHOLE_TABLES)
        lost_parts = await self._scratch.lost_parts()
        tables = await self._comparison.differing_tables(with_private=not lost_parts)
        unprovable = await self._comparison.unprovable_tables()
        return ScrubOutcome(
            index=self._walk.tree.size,
            wrong_tables=[name for name in tables if name not in unprovable],
            suspect_tables=[name for name in tables if name in unprovable],
            lost_parts=lost_parts,
            canary=await self._comparison.notices_canary(),
        )
