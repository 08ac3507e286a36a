"""Stores the result of the last pass, so that it survives a restart."""

import time

from ....ledger.status import ScrubStatus
from ....ledger.store.connections import connect_patiently
from ...db.rows import select
from .outcome import ScrubOutcome

_CLEAN = "update ledger_projection set clean_at = %s, clean_index = %s, findings = '{}', inherited = 0"
_FINDINGS = "update ledger_projection set findings = %s"


async def load_record(dsn: str) -> ScrubStatus:
    async with await connect_patiently(dsn) as connection:
        [row] = await select(connection, "select clean_at, clean_index, findings from ledger_projection")
    return ScrubStatus(*row)


async def store_outcome(dsn: str, outcome: ScrubOutcome) -> None:
    """Records a pass. Clean tables no longer count as inherited."""
    async with await connect_patiently(dsn) as connection:
        if outcome.findings:
            await connection.execute(_FINDINGS, (outcome.findings,))
        else:
            await connection.execute(_CLEAN, (int(time.time()), outcome.index))
