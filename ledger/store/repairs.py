"""Reacts to the corruption that a running node meets while it reads."""

import asyncio
import logging
import time
from collections.abc import Callable

import psycopg

from .connections import connect_patiently
from .damage import StorageDamaged
from .indexes import repair

log = logging.getLogger("ballot.database")

ALERT_S = 3600.0
"""For this long after an index was recreated, the node raises an alert, because the disk may be failing."""
TRY_AGAIN = "this node's database is damaged, and the node is trying to repair it: try again"

_RECREATED = """
select recreated_index, extract(epoch from now() - recreated_at)::float from ledger_projection
where recreated_at <= now()"""


class Repairs:
    """`report(damage)` is called for damage that needs the operator."""

    def __init__(self, dsn: str, report: Callable[[StorageDamaged], None]) -> None:
        self._dsn = dsn
        self._report = report
        self._repairing = asyncio.Lock()
        self._index = ""
        self._alert_until = 0.0

    async def handle(self, reason: str) -> str:
        """Repairs or reports what PostgreSQL's message names, and returns what the failed request is told."""
        if self._repairing.locked():
            return TRY_AGAIN  # Many requests meet the same damage. Any other is met again.
        async with self._repairing:
            try:
                await repair(self._dsn, reason)
                await self.refresh()
            except StorageDamaged as damage:
                self._report(damage)
                return str(damage)
            except (psycopg.Error, TimeoutError) as error:
                log.error("damage could not be repaired yet", extra={"reason": reason, "error": str(error)})
        return TRY_AGAIN

    async def refresh(self) -> None:
        """Reads which index was recreated last, by any process."""
        async with await connect_patiently(self._dsn) as connection:
            for index, age_s in await (await connection.execute(_RECREATED)).fetchall():
                self._index = index
                self._alert_until = time.monotonic() - age_s + ALERT_S

    def alert(self) -> str:
        if time.monotonic() > self._alert_until:
            return ""
        return f"the index {self._index} was damaged, and the node has recreated it. Nothing is lost. Check the disk"
