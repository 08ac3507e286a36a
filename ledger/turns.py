"""Long work on an event loop is done in short turns, so that heartbeats and other requests are not kept waiting.

All tasks of a loop share one turn. Otherwise ten short pieces of work would hold it as long as one long piece.
"""

import asyncio
import time
from collections import deque
from collections.abc import Callable, Iterable
from weakref import WeakKeyDictionary

TURN_S = 0.005
MAX_AWAKE = 32
"""Only the first in the queue look at each round of the loop whether it is their turn. The others sleep."""


class _Turn:
    """A turn begins with the first piece of work, and ends when the loop has done other things."""

    def __init__(self) -> None:
        self._until: float | None = None
        self._waiting: deque[asyncio.Future[None]] = deque()

    def is_free(self) -> bool:
        return not self._waiting and self._has_time()

    async def wait(self) -> None:
        self._waiting.append(place := asyncio.get_running_loop().create_future())
        try:
            if len(self._waiting) > MAX_AWAKE:
                await place
            while not (self._waiting[0] is place and self._has_time()):  # noqa: ASYNC110 The loop has work meanwhile.
                await asyncio.sleep(0)
        finally:
            self._waiting.remove(place)
            if len(self._waiting) >= MAX_AWAKE and not (sleeper := self._waiting[MAX_AWAKE - 1]).done():
                sleeper.set_result(None)

    def _has_time(self) -> bool:
        if self._until is not None:
            return time.thread_time() < self._until
        self._until = time.thread_time() + TURN_S
        asyncio.get_running_loop().call_soon(self._end)
        return True

    def _end(self) -> None:
        self._until = None


_TURNS: WeakKeyDictionary[asyncio.AbstractEventLoop, _Turn] = WeakKeyDictionary()


def _turn() -> _Turn:
    loop = asyncio.get_running_loop()
    return _TURNS.get(loop) or _TURNS.setdefault(loop, _Turn())


async def take_turn() -> None:
    """Call it before a piece of work. It waits only if this turn is used up. Who comes first goes first."""
    if not (turn := _turn()).is_free():
        await turn.wait()


async def in_turns[T, R](work: Callable[[T], R], items: Iterable[T]) -> list[R]:
    """`work(item)` of each item, in their order, each as after `take_turn`."""
    turn, results = _turn(), []
    for item in items:
        if not turn.is_free():
            await turn.wait()
        results.append(work(item))
    return results
