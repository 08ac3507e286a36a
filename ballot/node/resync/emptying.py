"""Empties a node in a way that survives an interruption.

An order in the state folder stays until database and state file are both empty, and a node that starts carries it out
first. The folder's other files stay: they hold the mail quota, the clock's mark and copies of trustee keys.
"""

import asyncio
import fcntl
import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path

from psycopg import AsyncConnection, sql

from ...ledger.store.maintenance import MAINTENANCE_LOCK, REBUILD_SCHEMA, SCRUB_LOCK, when_lock_is_free
from ...ledger.store.migrate import migrate
from ...ledger.store.rewrite import SCRATCH_SCHEMA
from ...ledger.store.takeover import take_over
from ..config import Settings

ORDER = "resync"
_LOCK = "resync.lock"
PATIENCE_S = 600.0


@contextmanager
def resync_lock(state: Path, mode: int = fcntl.LOCK_EX) -> Iterator[None]:
    state.mkdir(parents=True, exist_ok=True, mode=0o700)
    with (state / _LOCK).open("a") as file:
        fcntl.flock(file, mode)
        yield


def is_resyncing(state: Path) -> bool:
    """Whether this node is about to be emptied, or its operator is checking that it may be."""
    with suppress(BlockingIOError), resync_lock(state, fcntl.LOCK_SH | fcntl.LOCK_NB):
        return (state / ORDER).exists()
    return True


def order_emptying(state: Path) -> None:
    (state / ORDER).touch()
    sync_folder(state)


def empty_if_ordered(settings: Settings) -> None:
    """Carries out the order, if there is one. No ledger process may be using the database. Raises psycopg.Error."""
    order = settings.state / ORDER
    if not order.exists():
        return
    with resync_lock(settings.state):
        if not order.exists():
            return
        asyncio.run(_drop_tables(settings.dsn))
        migrate(settings.dsn)  # Even with BALLOT_MIGRATE=0, because nobody else would.
        for file in (settings.state_file, order):
            file.unlink(missing_ok=True)
            sync_folder(settings.state)


async def _drop_tables(dsn: str) -> None:
    """Ends any rebuild, purge or scrub, and drops everything in one transaction."""
    async with await AsyncConnection.connect(dsn, autocommit=True) as connection:
        for lock in (MAINTENANCE_LOCK, SCRUB_LOCK):
            await take_over(connection, lock)
        [(schema,)] = await (await connection.execute("select current_schema()")).fetchall()
        schemas = map(sql.Identifier, (schema, REBUILD_SCHEMA, SCRATCH_SCHEMA))
        drop = sql.SQL("set local lock_timeout = '5s'; drop schema if exists {0}, {1}, {2} cascade; create schema {0}")
        await when_lock_is_free(
            connection, partial(connection.execute, drop.format(*schemas), prepare=False), PATIENCE_S
        )


def sync_folder(folder: Path) -> None:
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
