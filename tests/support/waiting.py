"""Waiting for what shall happen, never for a moment: how fast a machine is decides no test."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine
from contextlib import asynccontextmanager, suppress
from inspect import isawaitable
from typing import Any

PATIENCE_S = 120.0
"""Longer than anything takes on the slowest machine; only what never happens takes so long."""
POLL_S, LONGEST_POLL_S = 0.02, 0.2


async def until(holds: Callable[[], bool | Awaitable[bool]], patience_s: float = PATIENCE_S) -> None:
    """Returns once it holds. Raises TimeoutError. It looks less and less often, because looking slows the servers."""
    pause_s = POLL_S
    async with asyncio.timeout(patience_s):
        while True:
            found = holds()
            if await found if isawaitable(found) else found:
                return
            await asyncio.sleep(pause_s)
            pause_s = min(1.1 * pause_s, LONGEST_POLL_S)


@asynccontextmanager
async def beside(work: Coroutine[Any, Any, None]) -> AsyncIterator[asyncio.Future[None]]:
    """Runs `work`, which has no end, as long as the block takes."""
    running = asyncio.ensure_future(work)
    try:
        yield running
    finally:
        running.cancel()
        with suppress(asyncio.CancelledError):
            await running
