"""What it costs three nodes when programs wait for an election's result, on either stream that announces it."""

import asyncio
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack, asynccontextmanager

from ballot.client.api import Api
from ballot.http.plumbing.sse import POLL_S
from bench.api.ours import Nodes
from bench.api.wire import post_all
from bench.audit.voters import make_ballots
from bench.report import Row, medians
from tests.support.waiting import PATIENCE_S

CLIENTS = 64


def measure_subscribers(subscribers: int, ballots: int, pairs: int, seconds: float) -> tuple[Row, Row]:
    """Returns the rate of ballots beside the ledger's streams, and the processor time of status streams.

    A status stream polls at a fixed interval whether or not people vote, and costs too little to show in a rate.
    """
    nodes = Nodes()
    try:
        nodes.start()
        warm_up, *parts = _split(make_ballots(nodes.open(), ballots * (2 * pairs + 1)), ballots)
        post_all(nodes.addresses, warm_up, CLIENTS)
        return nodes.town.run(_measure(nodes, parts, subscribers, seconds))
    finally:
        nodes.stop()


def _split(ballots: list[bytes], size: int) -> list[list[bytes]]:
    return [ballots[start : start + size] for start in range(0, len(ballots), size)]


async def _measure(nodes: Nodes, parts: list[list[bytes]], subscribers: int, seconds: float) -> tuple[Row, Row]:
    async def ballots_per_second() -> float:
        return (await asyncio.to_thread(post_all, nodes.addresses, parts.pop(), CLIENTS)).rate

    async def processor_ms_per_second() -> float:
        cpu_before = sum(nodes.cpu().values())
        start = time.monotonic()
        await asyncio.sleep(seconds)
        return 1000 * (sum(nodes.cpu().values()) - cpu_before) / (time.monotonic() - start)

    pairs = len(parts) // 2
    signed_in = nodes.town.organiser_account.api
    anonymous = Api(nodes.town.line)  # One login may open only a few streams of a status.
    [election] = (await signed_in.ask("GET", "/api/elections")).json()["elections"]
    await signed_in.ask("PUT", f"/api/elections/{election['id']}/audience", {"audience": "everyone"})
    ledger_path = f"/api/ledger/events?election={election['id']}&kind=TallyPublished"
    status_path = f"/api/elections/{election['id']}/events"
    rates = await _in_pairs(ballots_per_second, signed_in, ledger_path, subscribers, pairs)
    times = await _in_pairs(processor_ms_per_second, anonymous, status_path, subscribers, pairs)
    return (
        _summary(rates, "ratio", [pair["with"] / pair["without"] for pair in rates]),
        _summary(times, "added", [pair["with"] - pair["without"] for pair in times]),
    )


async def _in_pairs(
    measure: Callable[[], Awaitable[float]], api: Api, path: str, subscribers: int, pairs: int
) -> list[dict[str, float]]:
    """Measures with and without the streams, in an order that alternates."""
    sides = [("without", 0), ("with", subscribers)]
    results = []
    for _ in range(pairs):
        pair = {}
        for side, count in sides:
            async with _subscribed(api, path, count):
                pair[side] = await measure()
        results.append(pair)
        sides.reverse()
    return results


@asynccontextmanager
async def _subscribed(api: Api, path: str, count: int) -> AsyncIterator[None]:
    await asyncio.sleep(POLL_S)  # By then the nodes have noticed that earlier subscribers left.
    async with AsyncExitStack() as streams:
        for turn in range(count):
            await anext(await streams.enter_async_context(api.stream(path, turn, PATIENCE_S)))
        yield


def _summary(pairs: list[dict[str, float]], name: str, effects: list[float]) -> Row:
    rows = [pair | {name: effect} for pair, effect in zip(pairs, effects, strict=True)]
    return {"pairs": len(pairs), **medians(rows), "lowest": min(effects), "highest": max(effects)}
