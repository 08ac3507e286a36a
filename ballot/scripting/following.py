"""Follows the ledger's events. A node says where to look, and the log proves what is there."""

import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from datetime import datetime
from functools import partial

import msgspec

from ..client.api import Api
from ..client.log import Log
from ..client.trust import Untrusted, doubting
from ..ledger.format.base64url import b64
from ..ledger.format.entry import Entry
from ..voting.readable import EventFilter, LedgerEvent, describe
from .arguments import with_query
from .records import VerifiedEvent
from .session import BlockingSession

PAGE_SIZE = 500
POLL_S = 0.5


class _Page(msgspec.Struct):
    """A node's list of the matching events below the index `next`. Its log ends at `last`."""

    events: list[LedgerEvent]
    next: int
    last: int


def proven_events(
    session: BlockingSession,
    open_log: Callable[[], AbstractContextManager[Log]],
    wanted: EventFilter,
    start: int,
    *,
    follow: bool,
) -> Iterator[VerifiedEvent]:
    """Yields each matching event from the index `start` on, once and in order. Raises Untrusted, Refused, NoAnswer.

    It reads the entries between them too, so a node cannot leave one out. Nothing is locked while the caller has an
    event, so the caller may use the same login and wallet.
    """
    position = start
    previous: Entry | None = None
    while True:
        page = session.run(partial(_page_from, session.api, wanted, position))
        if page.next > position:
            with open_log() as log:
                log.public.member = session.api
                entries = session.run(partial(log.entries, position, page.next - 1))
            if previous and entries[0].prev_hash != previous.hash:
                raise Untrusted(f"entry {previous.index} is no longer in the log: follow it again from 1")
            previous = entries[-1]
            position = previous.index + 1
            yield from _events_in(entries, wanted, page)
        elif follow:
            time.sleep(POLL_S)
        if position > page.last and not follow:
            return


async def _page_from(api: Api, wanted: EventFilter, first: int) -> _Page:
    filters = {"kind": ",".join(sorted(wanted.kinds)) or None, "election": b64(wanted.election) or None}
    reply = await api.ask("GET", with_query("/api/ledger/events", {"from": first, "limit": PAGE_SIZE, **filters}))
    with doubting("the list of events does not parse"):
        page = msgspec.convert(reply.json(), _Page)
    if page.next <= first <= page.last:
        raise Untrusted(f"the list of events does not go on from entry {first}")
    return page


def _events_in(entries: list[Entry], wanted: EventFilter, page: _Page) -> Iterator[VerifiedEvent]:
    is_void = {event.index: event.void for event in page.events}
    for entry in filter(wanted.matches, entries):
        if entry.index not in is_void:
            raise Untrusted(f"the list of events leaves out entry {entry.index}")
        event = describe(entry, void=is_void[entry.index], whole=True)
        yield VerifiedEvent(
            index=event.index,
            time=datetime.fromisoformat(event.time),
            kind=event.kind,
            meaning=event.meaning or "",
            void=event.void,
            hash=event.hash,
            fields=event.fields or {},
        )
