"""Overloads a cluster through its gateway, and checks that it only slows down."""

import asyncio
import hashlib
import os
from collections import Counter
from contextlib import closing, suppress
from dataclasses import dataclass, field
from time import monotonic

import msgspec
import psycopg
import uvloop

from ballot.ledger.client import LedgerClient
from ballot.ledger.format.base64url import b64
from ballot.local.cluster import ClusterNode
from ballot.node.worker import allow_open_files
from bench.api.ours import Nodes
from bench.api.wire import Poster
from bench.audit.voters import make_ballots
from bench.processes import memory_mib, share_mib, with_children
from tests.support.api.hands import meeting_of, vote_on
from tests.support.town import Town

from .crowd import DEFERRED, PATIENCE_S, SERVED, RequestCrowd
from .stack import HEALTH_INTERVAL_S, HEALTH_RETRIES, HEALTH_TIMEOUT_S, LocalStack, running_stack

TRIAL = 600
"""The number of requests with which a rate is measured."""
READY_WITHIN_S = 10.0
NICENESS = 5
"""The nodes give way to the crowd and the gateway, which share their processors."""


@dataclass
class Outcome:
    """Rates are requests a second. `dropped` has the gateway's reason for each time it took a node out of service."""

    workers: int
    max_connections: int
    sustainable: float = 0.0
    offered: float = 0.0
    afterwards: float = 0.0
    answers: Counter[str] = field(default_factory=Counter)
    acknowledged: int = 0
    slowest_s: float = 0.0
    ready_after_s: float = 0.0
    dropped: list[str] = field(default_factory=list)
    memory_mib: dict[str, float] = field(default_factory=dict)
    violations: list[str] = field(default_factory=list)

    def __str__(self) -> str:
        return msgspec.json.format(msgspec.json.encode(self)).decode()


def run_load(workers: int, max_connections: int, seconds: float, times: float = 10.0) -> Outcome:
    """Starts a cluster, measures what it can take, and offers it so many `times` that."""
    allow_open_files()
    outcome = Outcome(workers, max_connections)
    with running_stack(workers, max_connections) as stack:
        nodes = stack.nodes
        booth = nodes.open()
        crowd = RequestCrowd(stack.address, nodes.town.run(_call_meeting(nodes.town)))
        processes = {node: _processes(node) for node in nodes.cluster.nodes}
        for pid in set().union(*processes.values()):
            os.setpriority(os.PRIO_PROCESS, pid, os.nice(0) + NICENESS)
        crowd.hand_out(trial := make_ballots(booth, TRIAL))
        outcome.sustainable = max(uvloop.run(crowd.measure(TRIAL)) for _ in ("cold", "warm"))
        crowd.hand_out(ballots := make_ballots(booth, int(outcome.sustainable * seconds)))
        uvloop.run(_rush(stack, crowd, times * outcome.sustainable, seconds, outcome))
        outcome.afterwards = uvloop.run(crowd.measure(TRIAL))
        _note_answers(crowd, outcome)
        _note_servers(stack, processes, outcome)
        outcome.violations += asyncio.run(_violations(nodes, _names(crowd.acknowledged), _names({*trial, *ballots})))
    return outcome


async def _call_meeting(town: Town) -> str:
    """Begins a meeting that anybody may read, and returns its address."""
    chair = await meeting_of(town, [1] * 5, audience="everyone")
    for number in range(3):
        vote = await chair.add_vote(vote_on(f"Motion {number}"))
    await town.organiser.open(vote)
    await town.caught_up()
    return f"/api/meetings/{b64(chair.meeting)}"


async def _rush(stack: LocalStack, crowd: RequestCrowd, rate: float, seconds: float, outcome: Outcome) -> None:
    nodes = stack.nodes.cluster.nodes
    checks = [asyncio.create_task(_check_health(node, outcome)) for node in nodes]
    outcome.offered = await crowd.rush(rate, seconds)
    if outcome.offered < 0.9 * rate:
        outcome.violations.append(f"this machine could not offer {rate:.0f} requests a second")
    outcome.ready_after_s = max(await asyncio.gather(*map(_seconds_until_ready, nodes)))
    if outcome.ready_after_s > READY_WITHIN_S:
        outcome.violations.append(f"a node was not ready within {READY_WITHIN_S:g} s")
    await crowd.disperse()
    for check in checks:
        check.cancel()


async def _passes(node: ClusterNode, check: str, timeout_s: float) -> bool:
    with suppress(OSError), closing(Poster(*node.settings.http)) as line:
        return await asyncio.wait_for(line.get(f"/api/_diag/{check}"), timeout_s) == 200
    return False


async def _check_health(node: ClusterNode, outcome: Outcome) -> None:
    """Repeats the image's health check, as Docker does."""
    failures = 0
    while failures < HEALTH_RETRIES:
        await asyncio.sleep(HEALTH_INTERVAL_S)
        failures = 0 if await _passes(node, "health", HEALTH_TIMEOUT_S) else failures + 1
    outcome.violations.append(f"node {node.number}: Docker would have restarted it")


async def _seconds_until_ready(node: ClusterNode) -> float:
    began = monotonic()
    while not await _passes(node, "ready", PATIENCE_S) and monotonic() < began + PATIENCE_S:  # noqa: ASYNC110
        await asyncio.sleep(0.2)
    return monotonic() - began


def _processes(node: ClusterNode) -> set[int]:
    return {node.ledger_pid, node.postgres.pid, *with_children(node.http_pid)}


def _note_answers(crowd: RequestCrowd, outcome: Outcome) -> None:
    outcome.answers = crowd.answers
    outcome.acknowledged = len(crowd.acknowledged)
    outcome.slowest_s = crowd.slowest_s
    if crowd.answers.keys() - {SERVED, DEFERRED}:
        outcome.violations.append("some requests were neither served nor told when to retry")
    if not outcome.afterwards:
        outcome.violations.append("nothing was served after the rush")


def _note_servers(stack: LocalStack, processes: dict[ClusterNode, set[int]], outcome: Outcome) -> None:
    """Compares the nodes with their `processes` before the rush. A ledger process that restarts keeps its id."""
    lines = stack.gateway_log.read_text().splitlines()
    outcome.dropped = [line.partition(". ")[0] for line in lines if line.startswith("Server") and "is DOWN" in line]
    outcome.memory_mib["gateway"] = round(memory_mib(stack.gateway_pid)[1])
    for node, pids in processes.items():
        log = node.log.read_text()
        if "connection slots" in log or "too many clients" in log:
            outcome.violations.append(f"node {node.number}: its database ran out of connections")
        if _processes(node) != pids or "starting again" in log:
            outcome.violations.append(f"node {node.number}: a process ended or restarted")
        else:
            outcome.memory_mib[f"node {node.number}"] = round(sum(map(share_mib, pids - {node.postgres.pid})))


def _names(ballots: set[bytes]) -> set[bytes]:
    return {hashlib.sha256(ballot).digest() for ballot in ballots}


async def _violations(nodes: Nodes, known: set[bytes], offered: set[bytes]) -> list[str]:
    """What of what was acknowledged is not recorded on every node, or is recorded otherwise than once."""
    found = []
    statuses = [await LedgerClient(node.settings.socket).status() for node in nodes.cluster.nodes]
    last = max(status.commit for status in statuses)
    for node in nodes.cluster.nodes:
        client = LedgerClient(node.settings.socket)
        await client.wait(last, PATIENCE_S)
        client.close()
        async with await psycopg.AsyncConnection.connect(node.settings.dsn) as connection:
            rows = await (await connection.execute("select name, cast_at from casts")).fetchall()
            row = await (await connection.execute("select sum(cast_count) from elections")).fetchone()
        names = [bytes(name) for name, _ in rows]
        assert row is not None
        if missing := known - set(names):
            found.append(f"node {node.number}: {len(missing)} acknowledged ballots are not recorded")
        if len(set(names)) != len(names) or len({index for _, index in rows}) != len(rows) or row[0] != len(names):
            found.append(f"node {node.number}: a ballot is recorded twice")
        if strange := set(names) - known - offered:
            found.append(f"node {node.number}: {len(strange)} ballots are recorded that nobody cast")
    return found
