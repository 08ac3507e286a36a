"""/api/elections/{id}/status and /events: how far an election is, for a page that waits."""

from falcon.asgi import Request, Response

from ..plumbing.describe import ELECTION, Media, route
from ..plumbing.limits import hold
from ..plumbing.sse import EVENT_STREAM, send_events
from ..services import Routes
from ..signin.permissions import seen_election
from ..views.election_status import (
    ELECTION_EVENTS,
    StatusView,
    election_events,
    status_view,
)
from ..views.outsiders import ElectionSignIn, election_sign_in


class ElectionEvents(Routes):
    @route(f"GET {ELECTION}/status", "guest", etag=True, by_trustee_link=True)
    async def election_status(self, user: bytes, election: bytes) -> StatusView:
        """Whether an election is open and when, how voters sign in, and whom they can ask."""
        return await status_view(self._services, user, election)

    @route(f"GET {ELECTION}/sign-in", "anyone", etag=True)
    async def election_sign_in(self, election: bytes) -> ElectionSignIn:
        """Whether an election is open, and how voters sign in.

        This is all that an election tells those who may not read it.
        """
        return election_sign_in(await status_view(self._services, b"", election))

    @route(
        f"GET {ELECTION}/events",
        "guest",
        answer=Media(EVENT_STREAM, "events named as in x-events", ELECTION_EVENTS),
        limited=True,
        by_trustee_link=True,
    )
    async def election_events(self, req: Request, resp: Response, user: bytes, election: bytes) -> None:
        """Turnout and status of an election, as they change.

        `status` is sent at the beginning and after each change, `keys` after the ballots are published, `counting`
        while ballots are opened, and `turnout` every few seconds, at the same moments for everybody.

        The stream ends after ten minutes, and `EventSource` connects again by itself. Organisers and trustees
        can also follow their drafts.
        """
        hold(req, self._services.listeners.place(user))
        await self._ask(seen_election, election, user)
        events = election_events(self._services, req, election, user)
        send_events(resp, self._services.streams.while_admitted(req, events, election))
