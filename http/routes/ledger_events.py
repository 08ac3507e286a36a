"""/api/ledger/events: the log in a readable form, as pages or as a live stream."""

import re
from functools import partial
from typing import Annotated

from falcon.asgi import Request, Response
from msgspec import UNSET, UnsetType

from ...ledger.format.base64url import unb64
from ...voting.readable import ELECTION_ID_BYTES, EventFilter, LedgerEvent
from ..plumbing.describe import Media, route
from ..plumbing.limits import Listeners, hold
from ..plumbing.parse import JSON, Index, PageSize, b64_pattern, doc, matching
from ..plumbing.problems import Refused
from ..plumbing.sse import EVENT_STREAM, send_events
from ..services import Routes, Services
from ..views import ledger_events as views
from ..views.ledger_stream import Feed

Kinds = Annotated[str, matching("^[A-Za-z0-9_]{1,64}(,[A-Za-z0-9_]{1,64})*$", "kinds of events, separated by commas")]
ElectionId = Annotated[str, matching(b64_pattern(ELECTION_ID_BYTES), "the id of an election")]


class Events(Routes):
    def __init__(self, services: Services) -> None:
        super().__init__(services)
        self._listeners = Listeners(most=500, of_a_user=50, strangers=250)
        self._feed = Feed(services)

    @route(
        "GET /api/ledger/events",
        "guest",
        "UnknownElection NotAReader",
        stream=Media(EVENT_STREAM, "one message for each event, with its index as the id", {"message": LedgerEvent}),
        limited=True,
        large=True,
        by_trustee_link=True,
    )
    async def ledger_events(
        self,
        req: Request,
        resp: Response,
        user: bytes,
        from_: Annotated[Index | UnsetType, doc("The index at which to begin. By default 1.")] = UNSET,
        before: Annotated[
            Index | UnsetType, doc("Lists the events below this index, newest first. Not with `from` or a stream.")
        ] = UNSET,
        limit: PageSize = 100,
        kind: Annotated[Kinds | UnsetType, doc("Only these kinds, like `ElectionOpened,BallotCast`.")] = UNSET,
        election: Annotated[ElectionId | UnsetType, doc("Only the events of the election with this id.")] = UNSET,
    ) -> views.LedgerEvents | None:
        """The events that a checkpoint covers, as a page or live.

        It leaves out the events about accounts and about elections that the caller does not read. `fields` needs a
        login or an API key. Nothing in a list is proven.

        With `Accept: text/event-stream`, the list continues live. The header `Last-Event-ID` takes the place of `from`,
        and resumes after that event on any node.

        `before` may lie beyond the end of the log.
        """
        is_stream = req.client_prefers([JSON, EVENT_STREAM]) == EVENT_STREAM
        if before and (from_ or is_stream):
            raise Refused("BadParameter", "`before` lists backwards, so it goes neither with `from` nor with a stream")
        wanted = EventFilter(frozenset(kind.split(",") if kind else ()), election_in(election))
        select = partial(self._selection, req, wanted, limit, with_fields=bool(user))
        selection = await select()
        await views.require_possible(self._services, wanted)
        if before:
            return await self._ask(views.page_before, selection, before, await views.last_listed(self._services))
        first = await self._first(from_ or 1, req.get_header("Last-Event-ID") if is_stream else None)
        if not is_stream:
            return await self._ask(views.page_from, selection, first, await views.last_listed(self._services))

        async def select_again() -> views.Selection:
            await self._services.access.admit(req)  # Her roles may have changed.
            return await select()

        hold(req, self._listeners.place(user))
        resp.content_type = EVENT_STREAM
        send_events(resp, self._services.streams.while_admitted(req, self._feed.subscribe(req, select_again, first)))
        return None

    @route("GET /api/ledger/events/{index:int}", "guest", "NotAReader", current=False, large=True, by_trustee_link=True)
    async def ledger_event(self, req: Request, user: bytes, index: int) -> views.ProvenEvent:
        """One whole event, with its inclusion proof and a signed checkpoint.

        `fields` needs a login or an API key.
        """
        return await views.proven_event(self._services, req, index, with_fields=bool(user))

    async def _selection(self, req: Request, wanted: EventFilter, limit: int, *, with_fields: bool) -> views.Selection:
        """Raises Refused(NotAuthenticated, NotAReader)."""
        access = self._services.log_access
        if wanted.election:
            await access.require_reader(req, wanted.election)
        return views.Selection(wanted, None if wanted.election else await access.extract(req), limit, with_fields)

    async def _first(self, first: int, last_event_id: str | None) -> int:
        """Where a list begins, which may be just after the log's end. Raises Refused(BadParameter, BadRange)."""
        if last_event_id:
            if not re.fullmatch("[0-9]{1,19}", last_event_id):
                raise Refused("BadParameter", "Last-Event-ID must be the index of an event")
            first = int(last_event_id) + 1
        await views.require_in_log(self._services, first - 1, "Last-Event-ID" if last_event_id else "from")
        return first


def election_in(parameter: str | UnsetType) -> bytes:
    """Returns the id in a query, or nothing. Raises Refused(BadParameter)."""
    try:
        return unb64(parameter or "")
    except ValueError as error:
        raise Refused("BadParameter", "election: this is not an id") from error
