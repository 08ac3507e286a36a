"""The rate of ballots on three nodes, while programs wait for that election's result."""

import asyncio
from collections.abc import Sequence
from contextlib import AsyncExitStack

from ballot.client.api import Api
from ballot.http.plumbing.sse import POLL_S
from bench.api.ours import Nodes
from bench.api.wire import post_all
from bench.audit.voters import make_ballots
from bench.report import Row, medians
from tests.support.waiting import PATIENCE_S

CLIENTS = 64


def measure_subscribers(subscribers: int, ballots: int, pairs: int) -> list[Row]:
    """Both streams that announce a result are compared with the same measurement, which lies between theirs."""
    nodes = Nodes()
    try:
        nodes.start()
        warm_up, *parts = _split(make_ballots(nodes.open(), ballots * (3 * pairs + 1)), ballots)
        post_all(nodes.addresses, warm_up, CLIENTS)
        return nodes.town.run(_measure(nodes, parts, subscribers))
    finally:
        nodes.stop()


def _split(ballots: list[bytes], size: int) -> list[list[bytes]]:
    return [ballots[start : start + size] for start in range(0, len(ballots), size)]


async def _measure(nodes: Nodes, parts: list[list[bytes]], subscribers: int) -> list[Row]:
    signed_in = nodes.town.organiser_account.api
    anonymous = Api(nodes.town.line)  # One login may open only a few streams of a status.
    [election] = (await signed_in.ask("GET", "/api/elections")).json()["elections"]
    streams = {
        "ledger": [(signed_in, f"/api/ledger/events?election={election['id']}&kind=TallyPublished")] * subscribers,
        "none": [],
        "status": [(anonymous, f"/api/elections/{election['id']}/events")] * subscribers,
    }
    order = list(streams)
    rounds = []
    while parts:
        rounds.append({name: await _rate(nodes, parts.pop(), streams[name]) for name in order})
        order.reverse()
    return [_compared(name, rounds) for name in ("ledger", "status")]


def _compared(name: str, rounds: Sequence[dict[str, float]]) -> Row:
    pairs = [{"without": rates["none"], "with": rates[name], "ratio": rates[name] / rates["none"]} for rates in rounds]
    ratios = [pair["ratio"] for pair in pairs]
    return {"stream": name, **medians(pairs), "lowest": min(ratios), "highest": max(ratios)}


async def _rate(nodes: Nodes, ballots: Sequence[bytes], streams: Sequence[tuple[Api, str]]) -> float:
    await asyncio.sleep(POLL_S)  # By then the nodes have noticed that earlier subscribers left.
    async with AsyncExitStack() as connected:
        for turn, (api, path) in enumerate(streams):
            await anext(await connected.enter_async_context(api.stream(path, turn, PATIENCE_S)))
        return (await asyncio.to_thread(post_all, nodes.addresses, ballots, CLIENTS)).rate
