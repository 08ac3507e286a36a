"""/api/meetings/{id}/events and screen: what a hall waits for, as server-sent events."""

from collections.abc import AsyncIterator, Awaitable, Callable
from functools import partial
from typing import Annotated, Literal

from falcon.asgi import Request, Response, SSEvent

from ..actions.meeting_stream import MEETING_EVENTS, Watch, Watches
from ..actions.phones import note_listener
from ..actions.screen_stream import SCREEN_EVENTS, screen_events
from ..plumbing.describe import MEETING, Media, route
from ..plumbing.limits import Listeners, hold
from ..plumbing.parse import GONE, doc
from ..plumbing.sse import EVENT_STREAM, send_events, stopping_of
from ..services import Routes, Services
from ..signin.permissions import takes_part

LISTENERS, LISTENERS_A_USER, STRANGERS = 6000, 20, 2000
"""For one worker. A phone on a bad network leaves streams behind, whose end the server learns late."""
HALL_TRUSTED_S = 300.0


class Live(Routes):
    def __init__(self, services: Services) -> None:
        super().__init__(services)
        self._listeners = Listeners(LISTENERS, LISTENERS_A_USER, STRANGERS)
        self._watches = Watches(services)

    @route(
        f"GET {MEETING}/events",
        "guest",
        answer=Media(EVENT_STREAM, "events named as in x-events", MEETING_EVENTS),
        limited=True,
    )
    async def meeting_events(
        self,
        req: Request,
        resp: Response,
        user: bytes,
        election: bytes,
        seldom: Annotated[
            Literal[0, 1],
            doc(
                "Members send `1`. In a large hall, `turnout`, `presence` and the steps between a vote's close and its "
                "result then come only together with other events."
            ),
        ] = 0,
        own: Annotated[
            Literal[0, 1], doc("With a token, `1` adds the event `own`, about the login's own members.")
        ] = 0,
    ) -> None:
        """A meeting as it goes on.

        Each event is sent at the beginning, and when it changes. `time` comes every ten seconds: after a longer silence
        connect again.
        """
        hold(req, self._listeners.place(user))
        watch = hold(req, self._watches.watching(election, stopping_of(req)))
        await watch.ready()
        note = partial(note_listener, self._services, user, election, is_members_page=bool(own))
        events = _once_begun(req, watch, note, watch.events(seldom=bool(seldom), user=user if own else b""))
        send_events(resp, self._services.streams.while_admitted(req, events, election, HALL_TRUSTED_S))

    @route(
        f"GET {MEETING}/screen",
        "guest",
        "LinkEnded",
        answer=Media(EVENT_STREAM, "events named as in x-events", SCREEN_EVENTS),
        limited=True,
        by_projector_link=True,
    )
    async def meeting_screen(self, req: Request, resp: Response, user: bytes, election: bytes) -> None:
        """What the projector shows of a meeting, as it goes on.

        It works like `events`. The secret of the meeting's projector link serves as a token here, and nowhere else. In
        the `rulings` of a vote, `by` is empty.
        """
        is_by_link = bool(req.context.projector_secret)
        hold(req, self._listeners.place(election if is_by_link else user))
        watch = hold(req, self._watches.watching(election, stopping_of(req)))
        await watch.ready()
        events = screen_events(watch, shows_place=is_by_link or await self._services.ask(takes_part, election, user))
        send_events(resp, self._services.streams.while_admitted(req, events, election, HALL_TRUSTED_S))


async def _once_begun(
    req: Request, watch: Watch, action: Callable[[], Awaitable[None]], events: AsyncIterator[SSEvent]
) -> AsyncIterator[SSEvent]:
    """Passes the events on, and runs `action` once the meeting has begun, unless the reader has left by then."""
    has_run = False
    async for event in events:
        if watch.has_begun and not has_run and GONE not in req.scope:
            await action()
            has_run = True
        yield event
