"""Follows the events of the log, for as long as the caller likes and whatever happens to single nodes."""

from collections.abc import AsyncGenerator, Iterable
from contextlib import aclosing
from typing import Any
from urllib.parse import urlencode

from ..ledger.format.base64url import b64
from .api import Api
from .live import Renew, subscribe


async def events(
    api: Api, *, first: int = 1, kinds: Iterable[str] = (), election: bytes = b"", renew: Renew | None = None
) -> AsyncGenerator[dict[str, Any]]:
    """Every matching event from the index `first` on, once and in order, as `/api/ledger/events` lists it.

    An event's `meaning`, if it has one, says what happened better than its `kind`, by which `kinds` selects.

    It waits for new events, and reconnects by itself. `renew` is called if the access token has expired by then. The
    events are not proven: `Log.entry` proves one. Raises Refused.
    """
    filters = {"kind": ",".join(kinds), "election": b64(election)}
    query = {name: value for name, value in filters.items() if value}

    def path() -> str:
        return f"/api/ledger/events?{urlencode({'from': first, **query})}"

    async with aclosing(subscribe(api, path, renew)) as messages:
        async for _, event in messages:
            first = event["index"] + 1
            yield event
