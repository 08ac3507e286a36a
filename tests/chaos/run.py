"""One run: a town is set up, hurt for a while, healed, and everything it promised is checked."""

import asyncio
import random
import sys
import time
from collections import Counter
from dataclasses import dataclass, field

import msgspec

from ballot.client.api import Connections, NoAnswer, Refused
from ballot.client.trust import Untrusted
from ballot.demo.crowd import NoMail
from tests.support.shortcuts import shortcuts
from tests.support.town import PUBLIC, Town
from tests.support.waiting import until

from . import network
from .casters import Casters, opened_with_papers
from .checks import check_nodes, check_votes
from .machines import HurtCluster
from .nemesis import Nemesis
from .supervisor import Supervisor
from .visitors import Visitors

NODES = 3
TRY_S = 4.0
HEALED_S = 180.0
VOTERS_AT_LEAST, VOTERS_A_SECOND = 60, 1.0


@dataclass
class Outcome:
    """`violations` is empty when everything held; `folder` then is gone. `left_out` says which faults and why."""

    seed: int
    seconds: float
    voters: int
    only: str
    casts: Counter[str] = field(default_factory=Counter)
    faults: Counter[str] = field(default_factory=Counter)
    restarts: int = 0
    leader_changes: int = 0
    longest_gap_s: float = 0.0
    longest_wait_s: float = 0.0
    healed_in_s: float = 0.0
    left_out: str = ""
    violations: list[str] = field(default_factory=list)
    folder: str = ""

    def __str__(self) -> str:
        return msgspec.json.format(msgspec.json.encode(self)).decode()


def run_chaos(seconds: float, seed: int, voters: int = 0, faults: int = 0, only: str = "") -> Outcome:
    """Goes on for longer where so many faults take longer. All faults have `only` in their names.

    Raises ClusterError, EmbeddedError when there was nothing to hurt in the first place.
    """
    voters = voters or max(VOTERS_AT_LEAST, int(VOTERS_A_SECOND * seconds))
    outcome = Outcome(seed, seconds, voters, only, left_out=network.is_possible())
    # A long run has thousands of people, who sign in from this one address before they are on a roll.
    cluster = HurtCluster.temporary(nodes=NODES, settings=PUBLIC | shortcuts() | {"BALLOT_AUTH_PER_CLIENT": "0"})
    can_all = not outcome.left_out
    cluster.hurt(network.Network(NODES) if can_all else None, small_disk=can_all)
    town, begun_us = Town(cluster), time.time_ns() // 1000
    try:
        town.start()
        town.run(_Run(town, cluster, outcome, faults).run(begun_us))
        cluster.keep = bool(outcome.violations)
    finally:
        town.stop()
        if cluster.keep:
            outcome.folder = str(cluster.folder)
            print(f"kept for inspection: {cluster.folder}", file=sys.stderr)
    return outcome


class _Run:
    def __init__(self, town: Town, cluster: HurtCluster, outcome: Outcome, faults: int) -> None:
        self._town, self._cluster, self._outcome, self._faults = town, cluster, outcome, faults

    async def run(self, begun_us: int) -> None:
        town, outcome = self._town, self._outcome
        election, papers = await opened_with_papers(town, outcome.voters)
        before = town.organiser_account.api.index
        supervisor = Supervisor(self._cluster, random.Random(outcome.seed + 1))
        async with Connections(town.line.urls, timeout_s=TRY_S) as line:
            casters = Casters(line, election, papers, outcome.seed + 2)
            visitors = Visitors(town, casters)
            supervisor.start()
            try:
                await asyncio.gather(casters.run(outcome.seconds), visitors.run(outcome.seconds), self._hurt())
                outcome.violations += visitors.violations
                await visitors.sign_in_everywhere()
                outcome.violations += await check_votes(town, election, casters)
                outcome.violations += await check_nodes(town, self._cluster, begun_us)
                terms = [entry.index for entry in await town.entries() if entry.kind == "TermOpened"]
                outcome.leader_changes = sum(index > before for index in terms)
            except (NoAnswer, NoMail, Refused, Untrusted, TimeoutError) as error:
                outcome.violations += [*casters.violations, f"not checked to the end: {error!r}"]
            finally:
                await supervisor.stop()
        outcome.casts, outcome.restarts = casters.counts, supervisor.restarts
        outcome.longest_wait_s = round(visitors.longest_wait_s, 2)
        outcome.longest_gap_s = round(casters.longest_gap_s, 2)

    async def _hurt(self) -> None:
        nemesis = Nemesis(self._cluster, self._outcome.seed, self._leading, self._outcome.only)
        self._outcome.faults = nemesis.done
        await nemesis.run(self._outcome.seconds, self._faults)
        healed = time.monotonic()
        await asyncio.sleep(nemesis.unnoticed_until - healed)
        await until(self._are_ready, HEALED_S)
        self._outcome.healed_in_s = round(time.monotonic() - healed, 2)

    async def _are_ready(self) -> bool:
        return all([await asyncio.to_thread(node.is_ready) for node in self._cluster.nodes])

    async def _leading(self) -> int:
        """The number of the node that leads, as far as the nodes can say at once; 0 for none."""

        async def role(number: int) -> str:
            try:
                async with asyncio.timeout(0.5):
                    status = await self._town.status(number)
                    return status.role if status else ""
            except TimeoutError:
                return ""

        roles = await asyncio.gather(*(role(node.number) for node in self._cluster.nodes))
        return roles.index("leader") + 1 if "leader" in roles else 0
