"""Recreates a damaged index from its table."""

import logging
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Any

import psycopg
from psycopg import AsyncConnection, errors, sql

from .damage import CORRUPTION, IndexDamaged
from .diagnosis import damage_in, diagnose, is_outdated, reason_of
from .maintenance import when_lock_is_free

log = logging.getLogger("ballot.database")


PATIENCE_S = 60.0
MAX_REPAIRS = 200
"""More than there are indexes. A disk that damages each new one must not keep a command busy for ever."""

_NOTE = "update ledger_projection set recreated_index = %s, recreated_at = now()"
# Only a superuser may name the index of a TOAST table, but the owner may reindex the table that it belongs to.
_TABLE = """
select coalesce(owner.oid, indrelid)::regclass::text, owner.oid is not null
from pg_index left join pg_class as owner on owner.reltoastrelid = indrelid
where indexrelid::regclass::text = %s"""


async def recreate_index(dsn: str, damage: IndexDamaged) -> None:
    """Recreates the index, also beside a running node, and reports that. Meanwhile its table cannot be used.

    Raises StorageDamaged if the table is damaged too, TimeoutError if it stays locked, and psycopg.Error.
    """
    async with await AsyncConnection.connect(dsn, autocommit=True) as connection:
        await _reindex(connection, damage.index)
        with suppress(psycopg.Error):  # That table may be damaged too, or not migrated yet.
            await connection.execute(_NOTE, (damage.index,))
    log.critical("a damaged index was recreated: check the disk", extra={"finding": damage.finding})


async def repair(dsn: str, reason: str) -> None:
    """Recreates the index that PostgreSQL's message names. Raises StorageDamaged if something else is damaged."""
    async with await AsyncConnection.connect(dsn, autocommit=True) as connection:
        if await is_outdated(connection, reason):
            return
        damage = await diagnose(connection, reason)
    if not isinstance(damage, IndexDamaged):
        raise damage
    await recreate_index(dsn, damage)


async def recreating_indexes[T](dsn: str, step: Callable[[], Awaitable[T]]) -> T:
    """Repeats the step until it meets no damaged index. Raises StorageDamaged for other corruption."""
    for _ in range(MAX_REPAIRS):
        try:
            return await step()
        except CORRUPTION as error:
            await repair(dsn, reason_of(error))
    return await step()


async def _reindex(connection: AsyncConnection[Any], index: str) -> None:
    [(table, is_toast)] = await (await connection.execute(_TABLE, (index,))).fetchall()
    kind, name = ("table", table) if is_toast else ("index", index)
    statement = sql.SQL("reindex {} {}").format(sql.SQL(kind), sql.Identifier(*name.split(".")))
    try:
        await when_lock_is_free(connection, lambda: connection.execute(statement), PATIENCE_S)
    except errors.UniqueViolation as error:  # The damaged index has let a duplicate in.
        raise await damage_in(connection, table, reason_of(error)) from error
    except CORRUPTION as error:
        raise await diagnose(connection, error) from error
