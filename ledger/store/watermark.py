"""An index that only rises, and those who wait for it."""

import asyncio


class Watermark:
    def __init__(self) -> None:
        self.index = 0
        self._waiting: dict[asyncio.Future[None], int] = {}

    def rise(self, index: int) -> None:
        self.index = index
        for future, wanted in self._waiting.items():
            if wanted <= index and not future.done():
                future.set_result(None)

    def is_awaited(self, index: int) -> bool:
        """Whether a rise to `index` would end somebody's wait."""
        return any(self.index < wanted <= index for wanted in self._waiting.values())

    async def reached(self, index: int) -> None:
        """Waits until it has risen to `index`. That may never happen, so the caller sets a time limit."""
        if self.index >= index:
            return
        future: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self._waiting[future] = index
        try:
            await future
        finally:
            del self._waiting[future]
