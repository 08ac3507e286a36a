"""Three nodes of the ledger without HTTP and without elections."""

import os
import sys
from contextlib import suppress
from itertools import count

from ballot.ledger.client import LedgerClient
from ballot.ledger.errors import Unavailable
from ballot.local.cluster import Cluster, ClusterNode
from bench.processes import cpu_s
from tests.support.ledgers import LedgerNode, status
from tests.support.waiting import until

NAME_BYTES = 8
_PADDING = os.urandom(1024 - NAME_BYTES)


class NoteNode(LedgerNode):
    def start_ledger(self) -> None:
        self._ledger = self._spawn([sys.executable, "-m", "bench.ledger.node"])


class NoteCluster(Cluster):
    node_type = NoteNode


class Ledger:
    """A temporary cluster and one connection to each of its nodes."""

    def __init__(self) -> None:
        self.cluster = NoteCluster.temporary()
        self.clients: list[LedgerClient] = []
        self._names = count(1)

    def start(self) -> None:
        self.cluster.start()
        self.clients = [node.client() for node in self.cluster.nodes]

    def stop(self) -> None:
        self.cluster.remove()

    async def append(self, client: int) -> tuple[int, int]:
        """Appends 1 KiB and, like a ballot, does not wait for the tables. Returns (name, index): the name, never used
        again, is what the entry's data begins with.
        """
        name = next(self._names)
        data = name.to_bytes(NAME_BYTES, "big") + _PADDING
        return name, (await self.clients[client % len(self.clients)].submit(data, tables=False)).index

    async def last_index(self) -> int:
        return max([(await client.status()).last for client in self.clients])

    async def counters(self) -> dict[str, float]:
        """Of the whole cluster, but `entries` are those of one log."""
        statuses, nodes = [await client.status() for client in self.clients], self.cluster.nodes
        return {
            "entries": max(status.last for status in statuses),
            "writes": sum(status.writes for status in statuses),
            "appends": sum(status.appends for status in statuses),
            "ledger_cpu_s": cpu_s(node.ledger_pid for node in nodes),
            "postgres_cpu_s": cpu_s(node.postgres.pid for node in nodes),
        }

    async def caught_up(self, node: ClusterNode, index: int) -> None:
        """Returns once that node has applied entry `index`. Raises TimeoutError."""

        async def has_applied() -> bool:
            with suppress(Unavailable):
                return (await status(node)).applied >= index
            return False

        await until(has_applied)
