"""Runs a resync, whether the node's ledger process runs or not. The node then rejoins by itself."""

import asyncio
from collections.abc import Callable
from contextlib import closing

from ...ledger.client import LedgerClient
from ...ledger.errors import Unavailable
from ..config import Settings
from .checks import ResyncRefused, require_own_data, require_safe
from .emptying import ORDER, empty_if_ordered, order_emptying, resync_lock
from .stand_in import standing_in

STATUS_TIMEOUT_S = 5.0
STALLED_S = 300.0
POLL_S = 0.2


async def resync(settings: Settings, say: Callable[[str], None], *, discards_evidence: bool) -> None:
    """Raises ResyncRefused, Unavailable, psycopg.Error."""

    async def check_and_order(ledger: LedgerClient) -> None:
        say("Checking the data of the other nodes.")
        with resync_lock(settings.state):
            try:
                await require_safe(settings, ledger, discards_evidence=discards_evidence)
            except ResyncRefused:
                await require_own_data(settings)  # After a swap of volumes, the other node is away for that reason.
                raise
            order_emptying(settings.state)

    with closing(LedgerClient(settings.socket)) as ledger:
        if await ledger.status_within(STATUS_TIMEOUT_S):
            await check_and_order(ledger)
            await ledger.call("restart")
            say("The node empties itself, and copies the log. Keep the other nodes running.")
            say(f"The node has copied {await _await_rejoining(settings, ledger):,} entries, and votes again.")
            return
    async with standing_in(settings) as stand_in:
        await check_and_order(stand_in)
        await asyncio.to_thread(empty_if_ordered, settings)
    say("The node is empty. Start it, and keep the other nodes running until it has copied the log.")


async def _await_rejoining(settings: Settings, ledger: LedgerClient) -> int:
    """Waits for as long as the node makes progress, and returns its applied index. Raises Unavailable."""
    applied = 0
    try:
        async with asyncio.timeout(STALLED_S) as timeout:
            while True:
                await asyncio.sleep(POLL_S)
                if (settings.state / ORDER).exists() or not (status := await ledger.status_within(STATUS_TIMEOUT_S)):
                    continue
                if status.damage:
                    raise Unavailable(status.damage)
                if status.applied > applied:
                    applied = status.applied
                    timeout.reschedule(asyncio.get_running_loop().time() + STALLED_S)
                if status.leader and "rejoining" not in status.alerts:
                    return applied
    except TimeoutError:
        raise Unavailable("the node has not rejoined yet: its log says what it waits for") from None
