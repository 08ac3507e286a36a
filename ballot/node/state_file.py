"""`ballot node rebuild --state-file`: replaces the damaged state file of a single server."""

import asyncio
from collections.abc import Callable
from contextlib import closing, suppress
from functools import partial
from pathlib import Path

from psycopg import AsyncConnection

from ..ledger.store.indexes import recreating_indexes
from ..ledger.store.migrate import migrate
from ..ledger.store.statefile import StateFile, StateFileDamaged
from ..ledger.store.table import LogTable, open_held
from ..projections.engine.log_check import check_log
from .config import Settings

QUESTION = (
    "Only the state file could show that the database has lost ballots. "
    "Is this the server's own database, and no snapshot or copy?"
)


class ReplacementRefused(Exception):
    def __init__(self, reason: str) -> None:
        super().__init__(f"nothing was changed: {reason}")


def replace_state_file(settings: Settings, confirm: Callable[[str], bool]) -> str:
    """Checks the log, asks `confirm` a question, and returns a sentence about the result.

    Raises ReplacementRefused, ForeignData, StorageDamaged, psycopg.Error.
    """
    path = settings.state_file
    if not _is_damaged(path, settings.node):
        raise ReplacementRefused(f"{path} is not damaged")
    migrate(settings.dsn)
    asyncio.run(recreating_indexes(settings.dsn, partial(_require_whole_lone_log, settings)))
    if not confirm(QUESTION):
        raise ReplacementRefused("a snapshot or a copy must not go on. Restore a backup: `ballot host restore`")
    path.unlink()
    last = asyncio.run(_write(settings, path))
    return f"The log is whole, with {last:,} entries, and the state file is replaced. Start the server."


def _is_damaged(path: Path, node: int) -> bool:
    with suppress(StateFileDamaged):
        if path.exists():
            StateFile(path, node).close()
        return False
    return True


async def _require_whole_lone_log(settings: Settings) -> None:
    table = LogTable(settings.dsn, settings.vault())
    try:
        await table.open_to_read()
        await table.require_owner(settings.node)
        async with await AsyncConnection.connect(settings.dsn, autocommit=True) as connection:
            await check_log(connection, settings.vault())
        conf = (await table.memberships())[-1].conf
    finally:
        await table.close()
    if conf is None or conf.voters != (settings.node,):
        raise ReplacementRefused("a node of a cluster must run `ballot node resync`, or on a host `ballot host resync`")


async def _write(settings: Settings, path: Path) -> int:
    """Writes the database's position into a new file, and returns the last entry."""
    table = LogTable(settings.dsn, settings.vault())
    with closing(StateFile(path, settings.node)) as file:
        try:
            await open_held(table, file)
        finally:
            await table.close()
        return file.state.last_index
