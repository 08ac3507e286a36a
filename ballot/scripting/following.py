"""Follows the ledger's events. A node says where to look, and the log proves what is there."""

import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from datetime import datetime
from functools import partial

import msgspec

from ..client.api import Api
from ..client.cursor import Cursor
from ..client.log import Log
from ..client.trust import Untrusted, doubting
from ..ledger.format.base64url import b64
from ..ledger.format.entry import Entry, split_labels
from ..ledger.format.withheld import Withheld
from ..voting.labels import label_of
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

    It reads the entries between them too, so a node cannot leave one out of the list, or withhold one of the election
    that is asked for. Nothing is locked while the caller has an event, so the caller may use the same login and wallet.
    """
    cursor = Cursor(start, wanted.election)
    while True:
        list_events = partial(_page_from, session.api, wanted, cursor.position)
        page = session.run(list_events)
        if page.next > cursor.position:
            with open_log() as log:
                log.public.member = session.api
                entries = list(_matching(session.run(partial(cursor.read, log, page.next - 1)), wanted))
            if not {entry.index for entry in entries} <= {event.index for event in page.events}:
                page = session.run(list_events)  # The caller may just have joined an election.
            yield from _events_in(entries, page)
        elif follow:
            time.sleep(POLL_S)
        if cursor.position > page.last and not follow:
            return


def _matching(entries: list[Entry | Withheld], wanted: EventFilter) -> Iterator[Entry]:
    for entry in entries:
        if isinstance(entry, Withheld):
            if wanted.election and label_of(wanted.election) in split_labels(entry.labels):
                raise Untrusted(f"entry {entry.index} is withheld, although it belongs to this election")
        elif wanted.matches(entry):
            yield entry


async def _page_from(api: Api, wanted: EventFilter, first: int) -> _Page:
    filters = {"kind": ",".join(sorted(wanted.kinds)) or None, "election": b64(wanted.election) or None}
    reply = await api.ask("GET", with_query("/api/ledger/events", {"from": first, "limit": PAGE_SIZE, **filters}))
    with doubting("the list of events does not parse"):
        page = msgspec.convert(reply.json(), _Page)
    if page.next <= first <= page.last:
        raise Untrusted(f"the list of events does not go on from entry {first}")
    return page


def _events_in(entries: list[Entry], page: _Page) -> Iterator[VerifiedEvent]:
    is_void = {event.index: event.void for event in page.events}
    for entry in entries:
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
