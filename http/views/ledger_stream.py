"""The log's events as they are signed. A subscriber is only a position in the log, so it can resume on any node."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from time import monotonic

from falcon.asgi import Request, SSEvent

from ...projections import event_index
from ..plumbing.parse import encode
from ..plumbing.sse import HEARTBEAT_S, LASTS_S, RETRY_MS, moments, stopping_of
from ..services import Services
from .ledger_events import LedgerEvents, Selection, page_from

TICK_S = 0.5
"""All subscribers of a worker look for new events together, this often."""


class Feed:
    """Subscribers with the same filter soon stand at the same position. From then on, one reading serves them all."""

    def __init__(self, services: Services) -> None:
        self._services = services
        self._looking = asyncio.Lock()
        self._looked_at = float("-inf")
        self._last = 0
        self._has_leader = True
        self._readings: dict[tuple[Selection, int], asyncio.Task[LedgerEvents]] = {}

    async def subscribe(
        self, req: Request, select: Callable[[], Awaitable[Selection]], position: int
    ) -> AsyncIterator[SSEvent]:
        """Yields the events from `position` on. It ends if this node knows no leader, so that the client tries another.

        `select` says what the subscriber may see now, or raises Refused.
        """
        spoke_at = monotonic()
        ends_at = spoke_at + LASTS_S
        yield SSEvent(comment="connected", retry=RETRY_MS)
        async for _ in moments(req, TICK_S):
            await self._look()
            while position <= self._last and monotonic() < ends_at and not stopping_of(req).is_set():
                page = await self._read(await select(), position)
                for event in page.events:
                    yield SSEvent(data=encode(event), event_id=str(event.index))
                    spoke_at = monotonic()
                assert page.next is not None
                position = page.next
            if not self._has_leader:
                return
            if monotonic() > spoke_at + HEARTBEAT_S:
                await select()
                yield SSEvent(comment="still here")
                spoke_at = monotonic()

    async def _look(self) -> None:
        """Finds out how far the log is, unless another subscriber just did. Raises Refused, Unavailable."""
        services = self._services
        async with self._looking:
            if monotonic() < self._looked_at + TICK_S / 2:
                return
            await services.position.refresh()
            services.position.require_member()
            status = await services.deps.ledger.status()
            if status.checkpoint != self._last:
                self._last = min(status.checkpoint, await services.peek(event_index.last_indexed))
                services.position.note(self._last)  # No event is sent before its effect on access is known.
            self._has_leader = bool(status.leader)
            self._looked_at = monotonic()

    async def _read(self, selection: Selection, position: int) -> LedgerEvents:
        key = selection, position
        if key not in self._readings:
            self._readings[key] = asyncio.create_task(self._services.peek(page_from, selection, position, self._last))
            self._readings[key].add_done_callback(lambda _: self._readings.pop(key))
        # A client that goes away must not stop the reading for the others.
        return await asyncio.shield(self._readings[key])
