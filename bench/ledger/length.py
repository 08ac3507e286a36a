"""What a long log costs: the same load, memory and a restart at several lengths, and a new node that streams it."""

import asyncio
import time
from contextlib import suppress

from ballot.keys.make import load_record
from ballot.ledger.client import LedgerClient
from ballot.node.operator import OperatorError, add_node
from bench.processes import memory_mib
from bench.report import Advance, Row, medians
from tests.support.ledgers import answers, leader_of, record

from .appends import measure_load
from .ours import Ledger

CLIENTS, IN_FLIGHT = 64, 768
TIMEOUT_S = 3600.0


async def fill(ledger: Ledger, length: int, advance: Advance) -> int:
    """Appends until the log has so many entries, with many commands in flight. Returns its length."""
    at = await ledger.last_index()

    async def client(number: int) -> None:
        nonlocal at
        while at < length:
            at += 1
            await ledger.append(number)
            advance(at)

    await asyncio.gather(*map(client, range(IN_FLIGHT)))
    return await ledger.last_index()


async def measure_lengths(
    ledger: Ledger, lengths: list[int], seconds: float, rounds: int, advance: Advance
) -> list[Row]:
    """One row a length, in rising order; `advance` hears the length of the log."""
    rows = []
    for length in sorted(lengths):
        row: Row = {"entries": await fill(ledger, length, advance)}
        row |= medians([await measure_load(ledger, CLIENTS, seconds) for _ in range(rounds)])
        row["peak_mib"] = max(memory_mib(node.ledger_pid)[1] for node in ledger.cluster.nodes)
        row["restart_s"] = await _restart(ledger)
        rows.append(row)
    return rows


async def _restart(ledger: Ledger) -> float:
    """Seconds from starting a killed follower's process until it has applied all there is, Python's start included."""
    leader, last = await leader_of(ledger.cluster), await ledger.last_index()
    node = next(node for node in ledger.cluster.nodes if node is not leader)
    node.kill_ledger()
    begin = time.monotonic()
    node.start_ledger()
    await ledger.caught_up(node, last)
    return time.monotonic() - begin


async def measure_catch_up(ledger: Ledger, entries: int, advance: Advance) -> Row:
    """Lets a node join a log of at least `entries` entries; `advance` hears how many it has applied.

    The node checks each entry along the hash chain. Before it may vote, its tree must have the root that a majority
    signed.
    """
    last = await fill(ledger, entries, lambda _: None)
    node = await asyncio.to_thread(ledger.cluster.join)
    await answers(node)
    begin = time.monotonic()
    watching = asyncio.create_task(_watch(node.client(), last, advance))
    host, port = node.settings.listen
    joining = load_record(record(ledger.cluster, node.number)), f"{host}:{port}", TIMEOUT_S, lambda said: None
    # Half the operators must order it: the first one alone changes nothing.
    with suppress(OperatorError):
        await add_node(ledger.cluster.nodes[1].settings, *joining)
    await add_node(ledger.cluster.nodes[0].settings, *joining)
    voter_s, (durable_s, applied_s) = time.monotonic() - begin, await watching
    return {
        "entries": last,
        "durable_s": durable_s - begin,
        "applied_s": applied_s - begin,
        "voter_s": voter_s,
        "entries_a_second": last / (applied_s - begin),
    }


async def _watch(client: LedgerClient, last: int, advance: Advance) -> tuple[float, float]:
    """When the node had everything up to `last` on disk, and when it had applied it."""
    durable = 0.0
    while True:
        status, now = await client.status(), time.monotonic()
        if not durable and status.durable >= last:
            durable = now
        advance(status.applied)
        if status.applied >= last:
            return durable, now
        await asyncio.sleep(0.02)
