"""Checks the log that goes into a backup, so that a damaged one never replaces a backup that can be restored."""

import asyncio

from psycopg import AsyncConnection, sql

from ..ledger.store.absence import expected_parts
from ..ledger.store.damage import CORRUPTION, LogDamaged, damaged_database, damaged_entry
from ..ledger.store.migrate import SchemaTooOld, require_migrated
from ..ledger.store.table import bare_indexes
from ..ledger.store.vault import Vault
from ..projections.db.rows import Connection, select
from ..projections.engine.scrub.walk import LogWalk
from .config import HostFolder

# A restore refuses a log that ends before any of these positions.
_POSITIONS = """
select size, root, greatest(
    (select commit from ledger_state), (select index from ledger_applied), (select max(index) from ledger_entry))
from ledger_signed"""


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
    """Raises LogDamaged."""
    [(signed_size, signed_root, last)] = await select(connection, _POSITIONS)
    walk = LogWalk(connection, vault)
    await _walk_to(connection, walk, signed_size)
    if signed_size and walk.tree.root() != signed_root:
        raise damaged_entry(signed_size, "the entries up to it contradict what this node has signed")
    await _walk_to(connection, walk, last)


async def _walk_to(connection: Connection, walk: LogWalk, last: int) -> None:
    """Raises LogDamaged, also for a lost private part."""
    async for batch in walk.batches(last):
        walk.tree.completed_tiles()  # Only the root is needed, so they are dropped.
        if (indexes := bare_indexes(batch)) and (lost := await expected_parts(connection, indexes)):
            raise LogDamaged(f"the private part of entry {min(lost)} is damaged or missing")
