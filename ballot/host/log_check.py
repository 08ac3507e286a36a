"""Checks the log that goes into a backup, so that a damaged one never replaces a backup that can be restored."""

import asyncio

from psycopg import AsyncConnection, sql

from ..ledger.store.damage import CORRUPTION, LogDamaged
from ..ledger.store.diagnosis import diagnose
from ..ledger.store.migrate import SchemaTooOld, require_migrated
from ..ledger.store.vault import Vault
from ..projections.engine.log_check import check_log
from .config import HostFolder

_LOST_PART = (
    "the private part of entry {} is damaged or missing. First run `ballot host rebuild` and `ballot host backup`, "
    "which end this alarm if the part was erased on purpose"
)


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
            lost = await check_log(connection, vault)
        except LogDamaged as damage:
            return damage.finding
        except CORRUPTION as error:
            await connection.rollback()
            if isinstance(cause := await diagnose(connection, error), LogDamaged):
                return cause.finding
            raise
    return _LOST_PART.format(lost) if lost else ""
