"""Checks the log that goes into a backup, so that a damaged one never replaces a backup that can be restored."""

import asyncio

from psycopg import AsyncConnection, sql

from ..ledger.store.absence import expected_parts
from ..ledger.store.damage import CORRUPTION, LogDamaged, damaged_database
from ..ledger.store.migrate import SchemaTooOld, require_migrated
from ..ledger.store.table import bare_indexes
from ..ledger.store.vault import Vault
from ..projections.db.rows import Connection, column
from ..projections.engine.scrub.walk import LogWalk
from .config import HostFolder

_LAST_ENTRY = "select greatest((select max(index) from ledger_entry), (select max(index) from ledger_applied), 0)"


def find_damage(folder: HostFolder, dsn: str, snapshot: str) -> str:
    """Returns the first damage to the log in an exported snapshot, or "". Raises OSError, psycopg.Error.

    The tables need no check, because a restore rebuilds them. The database of an earlier version is not checked.
    """
    try:
        require_migrated(dsn)
    except SchemaTooOld:
        return ""
    return asyncio.run(_find_in_snapshot(dsn, Vault(folder.data_key.read_bytes()), snapshot))


async def _find_in_snapshot(dsn: str, vault: Vault, snapshot: str) -> str:
    async with await AsyncConnection.connect(dsn) as connection:
        await connection.execute("set transaction isolation level repeatable read")
        await connection.execute(sql.SQL("set transaction snapshot {}").format(snapshot))
        try:
            await _check_log(connection, vault)
        except LogDamaged as damage:
            return damage.finding
        except CORRUPTION as error:
            return damaged_database(error).finding
    return ""


async def _check_log(connection: Connection, vault: Vault) -> None:
    """Raises LogDamaged, also for a lost private part."""
    [last] = await column(connection, _LAST_ENTRY)
    async for batch in LogWalk(connection, vault).batches(last):
        if (indexes := bare_indexes(batch)) and (lost := await expected_parts(connection, indexes)):
            raise LogDamaged(f"the private part of entry {min(lost)} is damaged or missing")
