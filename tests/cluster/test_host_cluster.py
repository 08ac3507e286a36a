"""One host grows to three during a vote, loses one, and replaces it, as the operators type it."""

import asyncio
import re
import shlex
import shutil
import socket
import subprocess
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import pytest

from ballot.client.api import Public
from ballot.client.waiting import same_entry
from ballot.ledger.format.base64url import b64
from tests.support.club import VOTERS, sitting
from tests.support.hosting import (
    ADMIN,
    BALLOT,
    Machine,
    Outside,
    ask,
    backup_key,
    needs_partners,
    outside_world,
    wait_until,
)
from tests.support.node import ROOT
from tests.support.waiting import PATIENCE_S

ADA, BOB, CY = VOTERS
FIRST, SECOND, THIRD = "localhost", "127.0.0.2", "127.0.0.3"

pytestmark = [pytest.mark.cluster, needs_partners, pytest.mark.extended]


def two_free_ports(outside: Outside) -> int:
    """The first of two that follow each other."""
    while True:
        port = outside.port()
        try:
            outside.port(port + 1)
        except OSError:
            continue
        return port


class Hosts:
    """The running machines by name. Each has an address of its own on loopback."""

    def __init__(self, outside: Outside) -> None:
        self.outside = outside
        self.running: dict[str, Machine] = {FIRST: outside.machine("first")}
        self._ports: dict[str, int] = {}
        peer_port = str(two_free_ports(outside))
        self.running[FIRST].run(FIRST, *self._options(FIRST), "--peer-port", peer_port, *outside.options)

    def _options(self, name: str) -> list[str]:
        port = self._ports.setdefault(name, self.outside.port())
        return ["--behind-proxy", str(port), "--address", socket.gethostbyname(name)]

    def url(self, name: str) -> str:
        return f"http://127.0.0.1:{self._ports[name]}"

    def sitting(self):
        return sitting(self.outside, next(iter(self.running.values())), *map(self.url, self.running))

    def grow(self, *new: str) -> None:
        oldest = next(iter(self.running.values()))
        names = [*self.running, *new]
        with ThreadPoolExecutor() as terminals:
            commands = [
                terminals.submit(machine.ballot_host, "grow", *(name for name in names if name != own))
                for own, machine in self.running.items()
            ]
            for name in new:
                wait_until((file := oldest.folder.path / f"{name}.join").exists)
                machine = self.running[name] = self.outside.machine(name)
                machine.ballot_host("join", shutil.copy(file, self.outside.folder))
                machine.start(*self._options(name))
            assert all("The cluster has three hosts." in command.result() for command in commands)
        for machine in self.running.values():
            machine.wait_ready()
        assert not list(self.outside.folder.rglob("*.join"))

    def wait_for_mail(self, subject: str) -> None:
        wait_until(lambda: any(subject in mail["Subject"] for mail in self.outside.mails(ADMIN)))


@pytest.fixture
def hosts() -> Iterator[Hosts]:
    with outside_world() as outside:
        outside.take_shortcuts()
        yield Hosts(outside)


def keeps_its_secrets(first: Machine, second: Machine) -> None:
    assert [file.name for file in first.folder.keys.glob("node[23]/*")] == ["record"] * 2
    assert not (second.folder.keys / "authority").exists()
    with socket.create_connection(("127.0.0.1", first.folder.config().redis_port), PATIENCE_S) as stranger:
        stranger.sendall(b"PING\r\n")
        with suppress(ConnectionResetError):
            assert b"PONG" not in stranger.recv(100)


def lose_disk(machine: Machine) -> None:
    machine.kill()
    for name in ("postgres", "state"):
        shutil.rmtree(machine.folder.node(machine.folder.config()) / name)


def test_a_single_server_that_has_lost_its_database_asks_for_a_backup(hosts: Hosts) -> None:
    lose_disk(hosts.running[FIRST])
    output = hosts.running[FIRST].ballot_host("run", status=1)
    assert "ballot host restore" in output and "Traceback" not in output
    hosts.wait_for_mail("the site is down")


def is_missed(hosts: Hosts, lost: str) -> None:
    wait_until(lambda: ask(f"{hosts.url(SECOND)}/api/_diag/monitor")[0] == 503)
    assert f"WRONG hosts       there is no answer from {lost}" in hosts.running[SECOND].ballot_host("doctor", status=1)
    hosts.wait_for_mail("a host of the cluster is missing or faulty")


def test_one_host_grows_to_three_during_a_vote_and_replaces_the_third_under_a_new_name(hosts: Hosts) -> None:
    asyncio.run(growing_during_a_vote(hosts))


async def growing_during_a_vote(hosts: Hosts) -> None:
    async with hosts.sitting() as club:
        election = await club.open("Before")
        await club.vote(ADA, election)
    hosts.grow(SECOND, THIRD)
    keeps_its_secrets(hosts.running[FIRST], hosts.running[SECOND])
    assert "votes again" in hosts.running[FIRST].ballot_host("resync")
    hosts.running[FIRST].wait_ready()
    lose_disk(hosts.running[SECOND])
    hosts.running[SECOND].run()
    async with hosts.sitting() as club:
        await club.vote(BOB, election, node=2)
        assert len(set((await same_entry(club.line))[1])) == 1
        hosts.running.pop(THIRD).kill()
        await club.vote(CY, election, node=1)
    is_missed(hosts, THIRD)
    hosts.grow("127.0.0.4")
    await counts_without(hosts, SECOND, election)


async def counts_without(hosts: Hosts, lost: str, election: bytes) -> None:
    """The new host is then needed for a majority."""
    for name in hosts.running:
        wait_until(lambda name=name: ask(f"{hosts.url(name)}/api/_diag/monitor")[0] == 200)
    nodes = sorted(machine.folder.config().node for machine in hosts.running.values())
    hosts.running.pop(lost).kill()
    async with hosts.sitting() as club:
        assert [node["number"] for node in (await Public(club.line).get("/api/nodes")).json()["nodes"]] == nodes
        assert await club.count(election) == len(VOTERS)
        assert not (await club.audit()).recoveries


@pytest.mark.long
@pytest.mark.skipif(not all(map(shutil.which, ("age", "jq"))), reason="on Debian: apt-get install age jq")
def test_the_first_host_is_replaced_during_a_vote_with_its_site_and_redis(hosts: Hosts) -> None:
    asyncio.run(losing_the_first(hosts))


@pytest.mark.long
def test_the_pages_of_a_restored_cluster_accept_its_recovery(hosts: Hosts) -> None:
    hosts.grow(SECOND, THIRD)
    key = backup_key(hosts.running[FIRST].output.read_text())
    backup = shutil.copy(hosts.running[SECOND].ballot_host("backup").strip(), hosts.outside.folder)
    for machine in hosts.running.values():
        machine.stop()
    new = hosts.outside.machine("new")
    report = new.ballot_host("restore", str(backup), "--yes", typed=key)
    [accepted] = re.findall("[0-9a-f]{64}", report)
    assert f"`ballot host install {FIRST}`" in report and "the key of another host" in report
    new.run(FIRST, "--address", "127.0.0.1")
    assert f'<meta name="recoveries" content="{accepted}" />' in str(ask(f"{hosts.url(SECOND)}/vote/"))


def releases_key(machine: Machine, election: bytes, backup: str, key: str) -> bool:
    """Types the manual's commands. False if they say that it is too early."""
    section = (ROOT / "docs/run/three-hosts.md").read_text().partition("## Count with a lost host's key")[2]
    commands = section.split("```")[1].removeprefix("sh")
    filled_in = {
        "/var/lib/ballot-host": str(machine.folder.path),
        "/opt/ballot/bin/ballot": shlex.join(BALLOT),
        "BACKUP": backup,
        "ELECTION": b64(election),
    }
    for placeholder, value in filled_in.items():
        commands = commands.replace(placeholder, value)
    done = subprocess.run(
        ["bash", "-c", commands], input=f"{key}\n", capture_output=True, text=True, timeout=PATIENCE_S
    )
    assert done.stdout.startswith("released") or done.stderr.startswith("Error: wait"), done.stderr
    return done.returncode == 0


async def losing_the_first(hosts: Hosts) -> None:
    first = hosts.running[FIRST]
    site = first.folder.config().site
    backup = shutil.copy(min(first.folder.own_backups.glob("*.age")), hosts.outside.folder)
    async with hosts.sitting() as club:
        earlier = await club.open("Before")
        await club.vote(ADA, earlier)
    hosts.grow(SECOND, THIRD)
    async with hosts.sitting() as club:
        election = await club.open("Meanwhile")
        await club.vote(ADA, election)
    hosts.running.pop(FIRST).kill()
    is_missed(hosts, FIRST)
    hosts.grow(FIRST)
    assert {machine.folder.config().cluster[0].site for machine in hosts.running.values()} == {site}
    async with sitting(hosts.outside, hosts.running[FIRST], site) as club:
        await club.vote(BOB, election)
    async with hosts.sitting() as club:
        await club.vote(CY, election, node=1)
        assert await club.count(election) == len(VOTERS)
        await club.vote(BOB, earlier, node=2)
        await club.organiser.close(earlier)
        await club.organiser.wait_for(earlier, ["published"], PATIENCE_S)
        wait_until(lambda: releases_key(hosts.running[FIRST], earlier, backup, backup_key(first.output.read_text())))
        assert (await club.organiser.wait_for(earlier, ["tallied"], PATIENCE_S))["cast"] == 2
        assert not (await club.audit()).recoveries
    hosts.wait_for_mail("is well again: hosts")
    assert sum("is ready" in mail["Subject"] for mail in hosts.outside.mails(ADMIN)) == 1
