"""Waits for what the nodes do by themselves."""

import asyncio
import time
from collections.abc import Awaitable, Callable

from .api import Connections, NoAnswer, Public

POLL_S = 0.05


async def until[T](ask: Callable[[], Awaitable[T | None]], timeout_s: float, otherwise: str) -> T:
    """Asks again and again until the answer is not None. Raises NoAnswer with the text `otherwise` after that time."""
    deadline = time.monotonic() + timeout_s
    while (found := await ask()) is None:
        if time.monotonic() > deadline:
            raise NoAnswer(otherwise)
        await asyncio.sleep(POLL_S)
    return found


async def same_entry(connections: Connections, at_least: int = 0, timeout_s: float = 60.0) -> tuple[int, list[str]]:
    """Waits until all nodes are at one entry, at least `at_least`. Returns it and their digests. Raises NoAnswer."""
    public = Public(connections)

    async def look() -> tuple[int, list[str]] | None:
        try:
            answers = [
                (await public.get_at(node, "/api/ledger/digest")).json() for node in range(len(connections.urls))
            ]
        except NoAnswer:
            return None
        [index, *others] = {int(answer["index"]) for answer in answers}
        return None if others or index < at_least else (index, [str(answer["digest"]) for answer in answers])

    return await until(look, timeout_s, "the nodes did not reach one log index")
