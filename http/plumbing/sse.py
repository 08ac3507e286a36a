"""Server-sent events: when a stream sends, and when it ends."""

import asyncio
import logging
from collections.abc import AsyncIterator, Iterator
from time import monotonic, time
from typing import Any

from falcon.asgi import Request, Response, SSEvent

from .parse import GONE, encode
from .problems import refusal_of

log = logging.getLogger("ballot.events")

EVENT_STREAM = "text/event-stream"
POLL_S, HEARTBEAT_S = 2.0, 14.0
# Shorter than the life of an access token: clients that connect again send a new one.
LASTS_S = 600.0
RETRY_MS = 3000
STOPPING = "stopping"
"""The name of an event in the server's state. It is set when the worker is about to end."""


async def until_error(events: AsyncIterator[SSEvent]) -> AsyncIterator[SSEvent]:
    """Ends the stream after an error. The client connects again, and then gets the reason."""
    try:
        async for event in events:
            yield event
    except Exception as error:
        log.warning("the stream of events ended", extra={"reason": refusal_of(error).detail})


def stopping_of(req: Request) -> asyncio.Event:
    stopping: asyncio.Event = req.scope.get("state", {}).get(STOPPING) or asyncio.Event()
    return stopping


async def moments(req: Request, every_s: float = POLL_S) -> AsyncIterator[float]:
    """The time in seconds, now and at every multiple of `every_s`, until `LASTS_S` are over or either side ends."""
    stopping, began = stopping_of(req), monotonic()
    yield time()
    while monotonic() < began + LASTS_S and GONE not in req.scope:
        try:
            async with asyncio.timeout(every_s - time() % every_s):
                await stopping.wait()
            return
        except TimeoutError:
            yield time()


class Changes:
    """Makes events of states. It does not repeat an unchanged state, and sends a sign of life after a silence."""

    def __init__(self) -> None:
        self._told: dict[str, Any] = {}
        self._spoke = monotonic()

    def told(self, index: int, **states: Any) -> Iterator[SSEvent]:
        """`states`: by the names of their events, as they are at entry `index`. None if there is nothing to say."""
        for name, state in states.items():
            if state is not None and state != self._told.get(name):
                self._told[name], self._spoke = state, monotonic()
                yield SSEvent(event=name, data=encode(state), event_id=str(index), retry=RETRY_MS)
        if monotonic() >= self._spoke + HEARTBEAT_S:
            self._spoke = monotonic()
            yield SSEvent(comment="still here")


def send_events(resp: Response, events: AsyncIterator[SSEvent]) -> None:
    # Without this, nginx would collect the events before it passes them on.
    resp.set_header("X-Accel-Buffering", "no")
    resp.sse = until_error(events)
