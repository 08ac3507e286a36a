"""Reads server-sent events and metrics."""

import json
from collections.abc import AsyncIterator
from typing import Any

import aiohttp

from ballot.client.account import Account
from tests.support.town import Town


async def stream(town: Town, path: str, account: Account) -> AsyncIterator[tuple[str, Any]]:
    """(name, data) of server-sent events until the server ends the stream."""
    headers = {"Authorization": f"Bearer {account.api.bearer}", "Accept": "text/event-stream"}
    async with (
        aiohttp.ClientSession() as session,
        session.get(town.cluster.nodes[0].url + path, headers=headers) as told,
    ):
        assert (told.status, told.content_type) == (200, "text/event-stream")
        name = ""
        async for line in told.content:
            field, _, value = line.decode().rstrip("\n").partition(": ")
            if field == "event":
                name = value
            elif field == "data":
                yield name, json.loads(value)


async def scrape(town: Town, number: int) -> str:
    return (await town.ask("GET", "/api/_diag/metrics", node=number - 1)).body.decode()
