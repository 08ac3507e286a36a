"""What a rebuild and a purge have in common. Both replace tables that others are using, and never at the same time."""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Any

from psycopg import AsyncConnection, errors, sql

MAINTENANCE_LOCK = 0x6D61696E74
SCRUB_LOCK = 0x7363727562
"""A pass of the scrub holds it. A rebuild or a purge takes it over, which ends the pass and drops its tables."""
REBUILD_SCHEMA = "ballot_rebuild"
GRANTS = "grant pg_checkpoint to ballot; grant execute on function pg_switch_wal(), pg_ls_waldir() to ballot"
"""What a purge needs. The superuser runs this in the database `postgres`, so that no dump depends on it."""

LOCK_TIMEOUT = "100ms"
"""While one session waits for an exclusive lock, all others queue behind it. So it gives up soon, and tries again."""
RETRY_S = 0.5
SPARE_BYTES = 64 << 20
"""How much of the disk stays free for the voting."""


class Busy(Exception):
    """Another session is in the way for now."""


async def when_lock_is_free(
    connection: AsyncConnection[Any], step: Callable[[], Awaitable[object]], patience_s: float
) -> None:
    """Repeats `step` until it gets its locks. Raises TimeoutError, psycopg.Error."""
    await connection.execute(sql.SQL("set lock_timeout = {}").format(LOCK_TIMEOUT))
    loop = asyncio.get_running_loop()
    deadline = loop.time() + patience_s
    while True:
        try:
            await step()
            break
        except (errors.LockNotAvailable, errors.DeadlockDetected, Busy) as error:
            if loop.time() > deadline:
                raise TimeoutError("another session keeps a table locked") from error
            await asyncio.sleep(RETRY_S)
    await connection.execute("reset lock_timeout")


async def release_locks(connection: AsyncConnection[Any]) -> None:
    """Releases the session's advisory locks now. PostgreSQL ends a session only some time after it is closed."""
    with suppress(errors.OperationalError):  # Another session may have taken over, and ended this one.
        await connection.execute("select pg_advisory_unlock_all()")


async def drop_schema(connection: AsyncConnection[Any], schema: str, patience_s: float) -> None:
    drop = sql.SQL("drop schema if exists {} cascade").format(sql.Identifier(schema))
    await when_lock_is_free(connection, lambda: connection.execute(drop), patience_s)
