"""Three nodes with an open election, for the load to vote in."""

from collections.abc import Mapping
from typing import Any

import psycopg

from ballot.ledger.format import rsa
from ballot.local.cluster import Cluster
from ballot.node.config import Settings
from ballot.projections.db.private import PrivateReader
from bench.audit.keys import QuickKey
from bench.audit.voters import QUESTIONS, Booth
from bench.processes import cpu_s
from tests.support.town import PUBLIC, Town


async def booth_of(settings: Settings, opened: int) -> Booth:
    """Takes the registrar's key out of the entry that opened an election. Only an operator could."""
    async with await psycopg.AsyncConnection.connect(settings.dsn) as connection:
        entry = (await PrivateReader(settings.vault()).entries(connection, [opened]))[opened]
    registrar = rsa.load_private(entry.private_fields["registrars"][0]).private_numbers()
    return Booth(entry.fields["definition"], QuickKey((registrar.p, registrar.q)))


class Nodes:
    def __init__(self, workers: int = 1) -> None:
        # A warning for every ballot would be measured too; what a node logs by default stays.
        self.cluster = Cluster.temporary(workers=workers, settings=PUBLIC)
        self.town = Town(self.cluster)

    def start(self) -> None:
        self.town.start()

    def stop(self) -> None:
        self.town.stop()

    @property
    def addresses(self) -> list[tuple[str, int]]:
        return [node.settings.http for node in self.cluster.nodes]

    def open(self, **more: Any) -> Booth:
        """Opens an election, with `more` in its draft."""
        return self.town.run(self._open(more))

    async def _open(self, more: dict[str, Any]) -> Booth:
        organiser, settings = self.town.organiser, self.cluster.nodes[0].settings
        election = await organiser.draft("A benchmark", QUESTIONS, **more)
        await organiser.upload_roll(election, ["voter@example.org"])
        opened = int((await organiser.open(election))["opened_at"])
        await self.town.caught_up()
        return await booth_of(settings, opened)

    def switch_mutex(self, on: bool) -> None:
        for node in self.cluster.nodes:
            node.stop_http()
            node.environment["BALLOT_MUTEX"] = str(int(on))
            node.start_http()
        self.cluster.wait_ready()

    def cpu(self) -> Mapping[str, float]:
        """Seconds used so far by kind of process, all nodes together."""
        nodes = self.cluster.nodes
        return {
            "HTTP": cpu_s(node.http_pid for node in nodes),
            "ledger": cpu_s(node.ledger_pid for node in nodes),
            "PostgreSQL": cpu_s(node.postgres.pid for node in nodes),
            "Redis": cpu_s([self.cluster.redis.pid]),
        }
