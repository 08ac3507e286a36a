"""The log's events as they are signed. A subscriber is only a position in the log, so it can resume on any node."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from time import monotonic

from falcon.asgi import Request, SSEvent

from ...projections import event_index
from ...voting.scheme import vote_kinds
from ..plumbing.parse import encode
from ..plumbing.sse import HEARTBEAT_S, LASTS_S, RETRY_MS, moments, stopping_of
from ..services import Services
from .ledger_events import LedgerEvents, Selection, page_from

TICK_S = 0.5
"""All subscribers of a worker look for new events together, this often."""
ROUTINE_KINDS = frozenset({*vote_kinds(), "MailClaimed", "MailReported", "UserRegistered"})
"""They come in crowds, and change nobody's elections."""


class Feed:
    """Subscribers with the same filter soon stand at the same position. From then on, one reading serves them all."""

    def __init__(self, services: Services) -> None:
        self._services = services
        self._looking = asyncio.Lock()
        self._looked_at = float("-inf")
        self._last = 0
        self._changed_at = 0  # The newest entry that may have changed what somebody reads.
        self._has_leader = True
        self._readings: dict[tuple[Selection, int], asyncio.Task[LedgerEvents]] = {}

    async def subscribe(
        self, req: Request, select: Callable[[], Awaitable[Selection]], position: int
    ) -> AsyncIterator[SSEvent]:
        """Yields the events from `position` on. It ends if this node knows no leader, so that the client tries another.

        `select` says what the subscriber may see now, or raises Refused.
        """
        selected_at, selection = self._changed_at, await select()
        spoke_at = monotonic()
        ends_at = spoke_at + LASTS_S
        yield SSEvent(comment="connected", retry=RETRY_MS)
        async for _ in moments(req, TICK_S):
            await self._look()
            while position <= self._last and monotonic() < ends_at and not stopping_of(req).is_set():
                if selected_at != self._changed_at:
                    selected_at, selection = self._changed_at, await select()
                    continue  # The log may have changed again meanwhile.
                page = await self._read(selection, position)
                for event in page.events:
                    yield SSEvent(data=encode(event), event_id=str(event.index))
                    spoke_at = monotonic()
                assert page.next is not None
                position = page.next
            if not self._has_leader:
                return
            if monotonic() > spoke_at + HEARTBEAT_S:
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
                newest = await services.peek(event_index.newest_by_kind)
                self._last = min(status.checkpoint, max(newest.values(), default=0))
                self._changed_at = max((newest[kind] for kind in newest.keys() - ROUTINE_KINDS), default=0)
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
