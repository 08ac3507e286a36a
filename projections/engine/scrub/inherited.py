"""Takes over the tables of an earlier version, whose rows may differ from this version's without any damage."""

import logging
from pathlib import Path

from psycopg import AsyncConnection

from ....ledger.store.vault import Vault
from ...db.rows import column
from ..rebuild import RebuildError, require_room
from ..upkeep import rebuild_at_start
from .postponing import ScrubPostponed
from .process import ScrubTarget
from .record import store_outcome
from .reindexing import scan_and_reindex

log = logging.getLogger("ballot.scrub")

MAX_ENTRIES = 100_000
"""A longer log would delay the start too much. Its first pass runs beside the node, and may ask for a rebuild."""

_IS_DUE = """
select inherited > 0 and index <= %s and damage = '' and findings = '{}' from ledger_projection, ledger_applied"""


async def adopt_inherited_tables(target: ScrubTarget) -> None:
    """Scrubs inherited tables before the node starts, and rebuilds them if they differ and the log is complete."""
    async with await AsyncConnection.connect(target.dsn, autocommit=True) as connection:
        if not any(await column(connection, _IS_DUE, (MAX_ENTRIES,))):
            return
    try:
        outcome = await scan_and_reindex(target)
        if not outcome.findings:
            await store_outcome(target.dsn, outcome)
        elif outcome.suspect_tables and not outcome.lost_parts:
            log.warning("rebuilding the tables of an earlier version", extra={"tables": outcome.suspect_tables})
            await require_room(target.dsn, Path(target.disk))
            await rebuild_at_start(target.dsn, Vault(target.data_key))
    except (ScrubPostponed, RebuildError, TimeoutError) as error:
        log.warning("the tables of an earlier version stay as they are", extra={"reason": str(error)})
