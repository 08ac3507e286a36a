"""What goes wrong, drawn from a seed: kills, stops, restarts, clock jumps, broken connections, a full disk."""

import asyncio
import random
import time
from collections import Counter
from collections.abc import Awaitable, Callable
from functools import partial
from signal import SIGCONT, SIGKILL, SIGSTOP

from ballot.keepalives import GIVE_UP_MS, PROBE_EVERY_S
from tests.support.tcp_relay import TcpRelay

from .machines import HurtCluster, HurtNode, pid_of, send, with_descendants
from .network import Network
from .wires import SERVERS

BETWEEN_S = (0.3, 2.0)
STOPPED_S = (0.2, 3.0)
CUT_S = (0.5, 5.0)
FULL_S = (1.0, 4.0)
AT_ONCE = 2
JUMPS_US = (-3_600_000_000, -30_000_000, -2_000_000, -400_000, 400_000, 2_000_000, 30_000_000, 3_600_000_000)

Fault = Callable[[], Awaitable[None]]
Processes = Callable[[HurtNode], list[int]]


def ledger(node: HurtNode) -> list[int]:
    return [node.ledger_pid]


def http(node: HurtNode) -> list[int]:
    return with_descendants(node.http_pid)


def postgres(node: HurtNode) -> list[int]:
    return with_descendants(node.postgres_pid)


class Nemesis:
    """`done` counts faults by kind."""

    def __init__(self, cluster: HurtCluster, seed: int, leader: Callable[[], Awaitable[int]], only: str = "") -> None:
        """`leader` gives the number of the node that leads, 0 for none. All faults have `only` in their names."""

        def redis(_: HurtNode) -> list[int]:
            return [pid_of(cluster.redis)]

        self._cluster, self._leader = cluster, leader
        self._rng = random.Random(seed)
        self.done: Counter[str] = Counter()
        self.unnoticed_until = 0.0  # Until then, a node may look ready although its connections went silent.
        self._links, self._rolling = asyncio.Lock(), asyncio.Lock()
        self._faults: list[tuple[str, int, Fault]] = [
            ("kill -9 ledger", 4, partial(self._kill, ledger)),
            ("kill -9 leader", 2, partial(self._kill, ledger, leading=True)),
            ("kill -9 gunicorn", 2, partial(self._kill, http)),
            ("kill -9 PostgreSQL", 2, partial(self._kill, postgres)),
            ("kill -9 PostgreSQL backend", 1, self._kill_backend),
            ("kill -9 Redis", 1, partial(self._kill, redis)),
            ("stop ledger", 3, partial(self._stop, ledger)),
            ("stop leader", 2, partial(self._stop, ledger, leading=True)),
            ("stop gunicorn", 2, partial(self._stop, http)),
            ("stop PostgreSQL", 2, partial(self._stop, postgres)),
            # Its writes hang while it goes on talking: it must hand over.
            ("stop leader's PostgreSQL", 1, partial(self._stop, postgres, leading=True)),
            ("stop Redis", 1, partial(self._stop, redis)),
            ("rolling restart", 1, self._rolling_restart),
            ("clock jump", 2, self._jump),
        ]
        for server in SERVERS:
            self._faults += [
                (f"connections to {server}: reset", 1, partial(self._reset, server)),
                (f"connections to {server}: silent drop", 1, partial(self._drop, server)),
                (f"connections to {server}: restart", 1, partial(self._restart, server)),
            ]
        if cluster.network is not None:
            self._faults += [
                ("cut: one node alone", 2, partial(self._cut_off, "isolate")),
                ("cut: leader alone", 2, partial(self._cut_off, "isolate", leading=True)),
                ("cut: one way", 1, partial(self._cut_off, "mute")),
                ("cut: the other way", 1, partial(self._cut_off, "deafen")),
                ("cut: one pair", 2, self._cut_pair),
            ]
        if any(node.disk for node in cluster.hurt_nodes):
            self._faults.append(("full disk", 1, self._full_disk))
        self._faults = [fault for fault in self._faults if only in fault[0]]

    async def run(self, seconds: float, at_least: int = 0) -> None:
        """Returns when the time is over and so many faults are done; no longer is then anything stopped, cut or filled.

        What was killed stays so.
        """
        loop = asyncio.get_running_loop()
        deadline = loop.time() + seconds
        gate = asyncio.Semaphore(AT_ONCE)

        def goes_on() -> bool:
            return loop.time() < deadline or self.done.total() < at_least

        async def once(name: str, fault: Fault) -> None:
            async with gate:
                if goes_on():
                    await fault()
                    self.done[name] += 1

        names = [name for name, _, _ in self._faults]
        weights = [weight for _, weight, _ in self._faults]
        faults = {name: fault for name, _, fault in self._faults}
        # One of each kind first, in a drawn order; then as it comes.
        plan = self._rng.sample(names, len(names))
        async with asyncio.TaskGroup() as group:
            while goes_on():
                name = plan.pop() if plan else self._rng.choices(names, weights)[0]
                async with gate:
                    pass
                group.create_task(once(name, faults[name]))
                await asyncio.sleep(self._rng.uniform(*BETWEEN_S))
        await self._set_clocks_right()

    async def _pick(self, leading: bool = False) -> HurtNode:
        """One that leads, if there is one and it shall be that; else any."""
        number = await self._leader() if leading else 0
        return self._cluster.hurt_nodes[number - 1] if number else self._rng.choice(self._cluster.hurt_nodes)

    # -- processes

    async def _kill(self, of: Processes, *, leading: bool = False) -> None:
        send(of(await self._pick(leading)), SIGKILL)

    async def _kill_backend(self) -> None:
        """PostgreSQL then ends all its sessions and recovers by itself."""
        processes = postgres(await self._pick())[1:]
        send(self._rng.sample(processes, min(1, len(processes))), SIGKILL)

    async def _stop(self, of: Processes, *, leading: bool = False) -> None:
        pids = of(await self._pick(leading))
        send(pids, SIGSTOP)
        try:
            await asyncio.sleep(self._rng.uniform(*STOPPED_S))
        finally:
            send(pids, SIGCONT)

    async def _rolling_restart(self) -> None:
        async with self._rolling:
            for node in self._cluster.hurt_nodes:
                await asyncio.to_thread(node.end_ledger)
                await self._back(node)

    async def _back(self, node: HurtNode) -> None:
        for _ in range(100):
            if node.ledger_pid and await asyncio.to_thread(node.is_ready):
                return
            await asyncio.sleep(0.1)

    # -- clocks

    async def _jump(self) -> None:
        """One clock at a time is wrong: of three nodes, two must be able to agree."""
        async with self._rolling:
            await self._set_clocks_right()
            node = await self._pick()
            node.offset_us = self._rng.choice(JUMPS_US)
            await asyncio.to_thread(node.end_ledger)

    async def _set_clocks_right(self) -> None:
        for node in self._cluster.hurt_nodes:
            if node.offset_us:
                node.offset_us = 0
                await asyncio.to_thread(node.end_ledger)

    # -- connections

    async def _relays_to(self, server: str) -> list[TcpRelay]:
        return self._cluster.wires.relays[(await self._pick()).number, server]

    async def _reset(self, server: str) -> None:
        for relay in await self._relays_to(server):
            relay.reset()

    async def _drop(self, server: str) -> None:
        for relay in await self._relays_to(server):
            relay.drop()
        self.unnoticed_until = time.monotonic() + GIVE_UP_MS / 1000 + PROBE_EVERY_S

    async def _restart(self, server: str) -> None:
        """The connections are closed, and for a while new ones are too."""
        relays = await self._relays_to(server)
        for relay in relays:
            relay.is_refusing = True
            relay.close()
        await asyncio.sleep(self._rng.uniform(*STOPPED_S))
        for relay in relays:
            relay.is_refusing = False

    # -- links and disk

    async def _cut_off(self, how: str, *, leading: bool = False) -> None:
        node = await self._pick(leading)
        await self._while_cut(lambda network: getattr(network, how)(node.number))

    async def _cut_pair(self) -> None:
        one, other = self._rng.sample([node.number for node in self._cluster.nodes], 2)
        await self._while_cut(lambda network: network.cut(one, other))

    async def _while_cut(self, cut: Callable[[Network], None]) -> None:
        network = self._cluster.network
        assert network is not None
        async with self._links:
            try:
                await asyncio.to_thread(cut, network)
                await asyncio.sleep(self._rng.uniform(*CUT_S))
            finally:
                await asyncio.to_thread(network.heal)

    async def _full_disk(self) -> None:
        node = next(node for node in self._cluster.hurt_nodes if node.disk)
        try:
            await asyncio.to_thread(node.fill_disk)
            await asyncio.sleep(self._rng.uniform(*FULL_S))
        finally:
            await asyncio.to_thread(node.free_disk)
