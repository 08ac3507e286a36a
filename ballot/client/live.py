"""Listens to a meeting or another stream, for as long as the caller likes and whatever the network does."""

import asyncio
import random
from collections.abc import AsyncGenerator, AsyncIterator, Awaitable, Callable, Mapping
from contextlib import aclosing, suppress
from itertools import count
from typing import Any

from ..ledger.format.base64url import b64
from ..voting.life_cycle import FINISHED
from .api import Api, NoAnswer, Refused, read_json

SILENCE_S = 25.0
"""A node gives a sign of life at least every fifteen seconds."""
AGAIN_S = 1.0

Event = tuple[str, dict[str, Any]]
Renew = Callable[[], Awaitable[object]]


async def listen(
    api: Api, meeting: bytes, renew: Renew | None = None, *, seldom: bool = False
) -> AsyncGenerator[Event]:
    """The events of a meeting, as (name, fields), each when it has changed. Nothing in them is proven.

    If a stream breaks off, it goes on at the next node. `renew` is called if the token has expired by then. Members
    hear the numbers of a large hall `seldom`. Raises Refused.
    """
    told: dict[str, dict[str, Any]] = {}
    path = f"/api/meetings/{b64(meeting)}/events{'?seldom=1' if seldom else ''}"
    async with aclosing(subscribe(api, lambda: path, renew)) as events:
        async for name, fields in events:
            if told.get(name) != fields:
                told[name] = fields
                yield name, fields


async def subscribe(api: Api, path: Callable[[], str], renew: Renew | None) -> AsyncGenerator[Event]:
    """The server-sent events at `path()`. Whenever a stream ends, it asks the next node. Raises Refused."""
    for turn in count():
        try:
            async with api.stream(path(), turn, SILENCE_S) as chunks:
                async for event in _events(chunks):
                    yield event
        except NoAnswer:
            pass
        except Refused as refused:
            if refused.refusal != "InvalidToken" or renew is None:
                raise
            with suppress(NoAnswer):
                await renew()
        await asyncio.sleep(random.uniform(0, AGAIN_S))


def is_over(known: Mapping[str, dict[str, Any]]) -> bool:
    """Whether nothing more will happen, by the newest event of each name. A stream tells the vote first."""
    has_ended = known.get("meeting", {}).get("state") == "ended"
    return has_ended and ("vote" not in known or known["vote"]["status"] in FINISHED)


async def _events(chunks: AsyncIterator[bytes]) -> AsyncIterator[Event]:
    """Reads server-sent events as the nodes write them. Raises NoAnswer for others."""
    rest = b""
    async for chunk in chunks:
        *blocks, rest = (rest + chunk).split(b"\n\n")
        for block in blocks:
            try:
                lines = dict(line.split(b": ", 1) for line in block.split(b"\n"))
                if b"data" not in lines:
                    continue  # A sign of life.
                event = lines.get(b"event", b"message").decode(), dict(read_json(lines[b"data"]))
            except (ValueError, KeyError, TypeError) as error:
                raise NoAnswer("an event does not parse") from error
            yield event
