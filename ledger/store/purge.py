"""Removes erased data from PostgreSQL's files, while voting goes on.

A deleted row stays readable in its table's pages, in the planner's statistics and in the write-ahead log. VACUUM does
not overwrite it. So after an erasure, a node replaces each affected table with a copy, rewrites the statistics, and
retires every WAL segment from before.
"""

import asyncio
import logging
import shutil
import time
from collections.abc import Collection, Sequence
from pathlib import Path
from typing import Any

import psycopg
from psycopg import AsyncConnection

from ..format.entry import Entry
from .applier import ERASURES, PRIVATE_TABLE
from .maintenance import (
    GRANTS,
    MAINTENANCE_LOCK,
    REBUILD_SCHEMA,
    SCRUB_LOCK,
    SPARE_BYTES,
    drop_schema,
    release_locks,
    when_lock_is_free,
)
from .rewrite import SCRATCH_SCHEMA, rewrite
from .takeover import take_over

log = logging.getLogger("ballot.purge")

OVERDUE_S = 3600.0
LONGEST_RETRY_S = 300.0
PATIENCE_S = 600.0
"""How long one attempt waits for other sessions, such as a backup."""
POLL_S = 0.2

_PENDING = "select name, cleared_at from ledger_cleared where cleared_at > purged_at and name = any(%s) order by name"
_OLDER_SNAPSHOTS = """
select exists (select from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()
               and greatest(age(backend_xmin), age(backend_xid)) >= age(%s::xid))"""
_SEGMENTS = "select min(name), max(name) from pg_ls_waldir() where name ~ '^[0-9A-F]{24}$'"
# PostgreSQL does not switch away from an empty segment.
_WRITE_WAL = "select pg_walfile_name(pg_logical_emit_message(false, 'ballot', ''))"

Connection = AsyncConnection[Any]


class PurgeError(Exception):
    """The purge could not be finished. The message says what is in its way."""


class Purger:
    """Purges `delay_s` seconds after an erasure, together with those that follow meanwhile.

    `tables` may hold private data, besides the private parts themselves. `disk` is a folder on the database's disk.
    """

    def __init__(self, dsn: str, tables: Collection[str], disk: Path, delay_s: float) -> None:
        self._dsn, self._tables, self._disk, self._delay_s = dsn, [PRIVATE_TABLE, *tables], disk, delay_s
        self._erased = asyncio.Event()
        self._since: float | None = None
        self._obstacle = ""

    def notice(self, entries: Sequence[Entry]) -> None:
        """Hears of entries that were applied."""
        if any(entry.kind in ERASURES for entry in entries):
            self._erased.set()

    @property
    def overdue(self) -> str:
        """Why erased data has been on the disk for more than an hour, or empty."""
        is_late = self._since is not None and time.monotonic() > self._since + OVERDUE_S
        return f"erased data is still on the disk: {self._obstacle or 'the purge has not finished'}" if is_late else ""

    async def run(self) -> None:
        """It also looks once after the start, because the process before may have left work."""
        while True:
            self._since = time.monotonic()
            await asyncio.sleep(self._delay_s)
            self._erased.clear()
            while obstacle := await self._attempt():
                self._obstacle = obstacle
                log.error("erased data is still on the disk", extra={"reason": obstacle})
                await asyncio.sleep(min(self._delay_s, LONGEST_RETRY_S))
            self._since, self._obstacle = None, ""
            await self._erased.wait()

    async def _attempt(self) -> str:
        try:
            if purged := await purge(self._dsn, self._tables, self._disk):
                log.info("erased data was purged from the disk", extra={"tables": purged})
        except psycopg.errors.InsufficientPrivilege as error:
            return f"{error.diag.message_primary}. As PostgreSQL's superuser, run in the database postgres: {GRANTS}"
        except TimeoutError:
            return "another session has kept a transaction open for too long, perhaps a backup"
        except (PurgeError, psycopg.Error) as error:
            return str(error)
        return ""


async def purge(dsn: str, tables: Sequence[str], disk: Path) -> list[str]:
    """Purges what was deleted from these tables, and returns those that needed it. It can be interrupted at any point.

    Raises PurgeError, TimeoutError, psycopg.Error.
    """
    async with await AsyncConnection.connect(dsn, autocommit=True, prepare_threshold=None) as connection:
        pending: dict[str, int] = dict(await (await connection.execute(_PENDING, (list(tables),))).fetchall())
        if not pending:
            return []
        if not await _value(connection, "select pg_try_advisory_lock(%s)", MAINTENANCE_LOCK):
            raise PurgeError("a backup is being made, or the tables are being rebuilt")
        async with await AsyncConnection.connect(dsn, autocommit=True, dbname="postgres") as server:
            await server.execute(_SEGMENTS)  # Without the privileges, rewriting tables again and again is useless.
            await take_over(connection, SCRUB_LOCK)
            for schema in (REBUILD_SCHEMA, SCRATCH_SCHEMA):  # Interrupted work may have left erased rows there.
                await drop_schema(connection, schema, PATIENCE_S)
            for table in pending:
                await _require_room(connection, table, disk)
                await rewrite(connection, table, PATIENCE_S)
            await _rewrite_statistics(connection)
            await _retire_wal(server)
        for table, index in pending.items():
            await connection.execute("update ledger_cleared set purged_at = %s where name = %s", (index, table))
        await release_locks(connection)
    return list(pending)


async def _require_room(connection: Connection, table: str, disk: Path) -> None:
    """A full disk would stop the voting. The copy is written twice: as a table, and to the WAL."""
    needed = 2 * await _value(connection, "select pg_total_relation_size(%s::regclass)", table) + SPARE_BYTES
    if shutil.disk_usage(disk).free < needed:
        raise PurgeError(f"rewriting the table {table} needs {needed >> 20} MB of free disk space")


async def _rewrite_statistics(connection: Connection) -> None:
    """They have samples of the old tables. VACUUM FULL copies deleted rows as long as some session may see them."""
    now = await _value(connection, "select pg_current_xact_id()::xid::text")
    async with asyncio.timeout(PATIENCE_S):
        while await _value(connection, _OLDER_SNAPSHOTS, now):  # noqa: ASYNC110 PostgreSQL does not signal this.
            await asyncio.sleep(POLL_S)
    file = "select pg_relation_filenode('pg_statistic')"
    before = await _value(connection, file)
    await when_lock_is_free(connection, lambda: connection.execute("vacuum full pg_statistic"), PATIENCE_S)
    if await _value(connection, file) == before:  # PostgreSQL only warns.
        raise PurgeError("the node's role must own its database, in order to rewrite pg_statistic")


async def _retire_wal(server: Connection) -> None:
    """A checkpoint removes the segments before the present one. With `wal_recycle`, it renames them for later use
    instead, content and all. Switching through those fills them with zeros.
    """
    await server.execute(_WRITE_WAL)
    await server.execute("select pg_switch_wal()")
    present = await _value(server, _WRITE_WAL)
    await server.execute("checkpoint")
    oldest, newest = await (await server.execute(_SEGMENTS)).fetchone() or ("", "")
    if oldest < present:
        raise PurgeError("PostgreSQL keeps old WAL segments, for a replication slot, an archive or wal_keep_size")
    while await _value(server, _WRITE_WAL) <= newest:
        begun = time.monotonic()
        await server.execute("select pg_switch_wal()")
        await asyncio.sleep(4 * (time.monotonic() - begun))  # Most of the disk's time stays with the voters.


async def _value(connection: Connection, query: str, *values: object) -> Any:
    row = await (await connection.execute(query.encode(), values or None)).fetchone()
    assert row is not None
    return row[0]
