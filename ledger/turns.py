"""Long work on an event loop is done in short turns, so that heartbeats and other requests are not kept waiting."""

import asyncio
import time
from collections.abc import Callable, Iterable
from typing import TypeVar

T = TypeVar("T")
R = TypeVar("R")

TURN_S = 0.005


async def in_turns(work: Callable[[T], R], items: Iterable[T]) -> list[R]:
    """`work(item)` of each item, in their order. After every `TURN_S` seconds the loop does other things."""
    results = []
    until = time.monotonic() + TURN_S
    for item in items:
        results.append(work(item))
        if time.monotonic() >= until:
            await asyncio.sleep(0)
            until = time.monotonic() + TURN_S
    return results
