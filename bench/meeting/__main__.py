"""One vote in a meeting, from the chair's first button to the verdict on every phone: `python -m bench.meeting`.

Three nodes with the limits of a real installation. Every phone has its own login, its own stream and its own view of
the log, and verifies all that a page does. All vote in the same moment.
"""

import asyncio
import json
import logging
from collections.abc import Sequence
from typing import Any

import click
import pytest
import uvloop
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey

from ballot.client.api import Connections, Reply
from ballot.client.organiser import Organiser
from ballot.client.voter import BALLOT_KEY_BITS
from ballot.demo.crowd import Crowd, Postbox
from ballot.keys.make import load_genesis
from ballot.local.cluster import Cluster
from ballot.local.ports import HOST
from ballot.node.worker import allow_open_files
from bench import goals
from bench.meeting.hall import hold
from bench.primes import make_key, make_pairs
from bench.report import show
from tests.support.hosting import ADMIN, NAME, outside_world, resolve_here
from tests.support.town import PUBLIC, Town

PATIENCE_S = 300.0


class LocalLoop(uvloop.Loop):
    """uvloop looks names up by itself, so `resolve_here` does not reach it."""

    async def getaddrinfo(self, host: Any, *rest: Any, **options: Any) -> Any:
        return await super().getaddrinfo(HOST if host == NAME else host, *rest, **options)


class BrowserConnections(Connections):
    """A page sends all its requests over the HTTP/2 connection of its stream, and so needs no TLS handshake to vote.
    aiohttp has only HTTP/1.1, where the nearest thing is a second connection that is open already.
    """

    async def send(self, *request: Any, fresh: bool = False, **options: Any) -> Reply:
        return await super().send(*request, **options)

    async def connect(self, count: int) -> None:
        """Caddy answers for an unknown site by itself, so its own connections to the node are not opened ahead."""
        headers = {"Host": "unknown.invalid"}
        await asyncio.gather(*(self.send(0, "GET", "/", headers=headers, long_s=PATIENCE_S) for _ in range(count)))


def on_three_nodes(keys: Sequence[RSAPrivateKey], scheme: str, *, kill_leader: bool) -> dict[str, float]:
    # The phones share the servers' processor.
    town = Town(Cluster.temporary(settings=PUBLIC), loop_factory=uvloop.new_event_loop)

    async def kill() -> None:
        town.cluster.nodes[await town.leader() - 1].kill_ledger()

    async def meet() -> dict[str, float]:
        async with Connections([node.url for node in town.cluster.nodes], patience_s=PATIENCE_S) as line:
            crowd = Crowd(line, town.cluster.genesis, town.postbox)
            return await hold(crowd, town.organiser, keys, len(line.urls), kill if kill_leader else None, scheme)

    try:
        town.start()
        return town.run(meet())
    finally:
        town.stop()


def on_one_host(keys: Sequence[RSAPrivateKey], scheme: str, *, keep_connections: bool) -> dict[str, float]:
    with outside_world() as outside, pytest.MonkeyPatch.context() as patch:
        resolve_here(patch)
        machine = outside.machine("host")
        machine.start(command=machine.command("run", NAME, *outside.options, *outside.authority()))
        machine.wait_ready()

        async def meet() -> dict[str, float]:
            kind = BrowserConnections if keep_connections else Connections
            async with kind([machine.folder.config().site], patience_s=PATIENCE_S, tls=outside.tls()) as line:
                crowd = Crowd(line, load_genesis(machine.folder.keys / "genesis"), Postbox(outside.mailbox))
                connect = line.connect if isinstance(line, BrowserConnections) else None
                return await hold(crowd, Organiser((await crowd.account(ADMIN)).api), keys, 1, None, scheme, connect)

        with asyncio.Runner(loop_factory=LocalLoop) as runner:
            return runner.run(meet())


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--voters", default=1000, show_default=True, type=click.IntRange(1), help="How many are in the hall.")
@click.option("--host", is_flag=True, help="On `ballot host`, with its certificate, instead of three nodes.")
@click.option(
    "--keep-connections", is_flag=True, help="With --host: as in a browser, a vote needs no new TLS connection."
)
@click.option("--kill-leader", is_flag=True, help="Kill the leader when a third have voted.")
@click.option(
    "--scheme", default="blind", type=click.Choice(["blind", "mixnet"]), help="With mixnet, 2 of 3 trustees count."
)
@click.option("--json", "as_json", is_flag=True, help="Print one JSON object.")
@goals.option
def main(
    voters: int, host: bool, keep_connections: bool, kill_leader: bool, scheme: str, as_json: bool, check: bool
) -> None:
    """Time a vote in a meeting."""
    if host and kill_leader:
        raise click.UsageError("one host has no other node that could lead")
    if keep_connections and not host:
        raise click.UsageError("--keep-connections needs --host: the three nodes have no TLS")
    logging.getLogger("ballot.client").setLevel(logging.ERROR)  # Or each is told that the network is crowded.
    logging.getLogger("mail.log").setLevel(logging.ERROR)  # The mail server's library warns at every login.
    allow_open_files()
    keys = [make_key(*pair) for pair in make_pairs(voters, BALLOT_KEY_BITS)]
    if host:
        figures = on_one_host(keys, scheme, keep_connections=keep_connections)
    else:
        figures = on_three_nodes(keys, scheme, kill_leader=kill_leader)
    if as_json:
        click.echo(json.dumps(figures))
    else:
        show({"a vote in a meeting": [{"": "one host" if host else "three nodes", **figures}]})
    if check:
        goals.compare({f"a meeting, {name}, voters: {voters}": figure for name, figure in figures.items()})
        if host:
            goals.compare({f"a meeting on one host, voting_s, voters: {voters}": figures["voting_s"]})


if __name__ == "__main__":
    main()
