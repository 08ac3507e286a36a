"""A real server's life, as its operator types it: set up, killed, updated, lost and restored."""

import asyncio
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from ballot.client.api import Api, Public
from ballot.client.trust import UnconfirmedRecovery
from ballot.client.wallet import MemoryStore
from ballot.host.retention import records_in
from ballot.ledger.format.base64url import unb64
from tests.chaos.machines import send, with_descendants
from tests.support.club import VOTERS, Club, sitting
from tests.support.hosting import (
    ADMIN,
    NAME,
    PASSWORD,
    Machine,
    Outside,
    backup_key,
    needs_partners,
    outside_world,
    resolve_here,
    wait_until,
)
from tests.support.town import refusal

ROOT = Path(__file__).parents[2]
ADA, BOB, CY = VOTERS

pytestmark = [pytest.mark.cluster, needs_partners, pytest.mark.extended]


@pytest.fixture
def outside(monkeypatch: pytest.MonkeyPatch) -> Iterator[Outside]:
    resolve_here(monkeypatch)
    with outside_world() as world:
        yield world


def wheel_in(folder: Path) -> Path:
    """Built from a copy of the checkout, which is gone again afterwards."""
    source = folder / "source"
    subprocess.run(["git", "clone", "--quiet", "--depth=1", f"file://{ROOT}", str(source)], check=True)
    build = [sys.executable, "-m", "pip", "wheel", "--quiet", "--no-build-isolation", "--no-deps", "-w", str(folder)]
    subprocess.run([*build, str(source)], check=True)
    shutil.rmtree(source)
    return next(folder.glob("*.whl"))


def follow_the_readme(outside: Outside, machine: Machine) -> tuple[str, list[str]]:
    """Types its lines. Returns what they print, and the command of the service.

    The test is the machine's apt and systemd. Other packages than ours come from this environment, not from a registry.
    """
    [block] = re.findall(r"## Run it for real\n.*?```sh\n(.*?)```", (ROOT / "README.md").read_text(), re.DOTALL)
    lines = block.replace("\\\n", "").splitlines()
    assert len(lines) == 6
    tools, prefix, unit = outside.folder / "tools", outside.folder / "opt", outside.folder / "ballot.service"
    tools.mkdir()
    packages = next(path for path in sys.path if path.endswith("site-packages"))
    scripts = {
        "apt": f'echo apt "$@" >> {tools}/calls',
        "systemctl": f'echo systemctl "$@" >> {tools}/calls; test ! -e {tools}/ended',
        "python3.15": f'{sys.executable} "$@" && cd {prefix}/lib/python3*/site-packages && echo {packages} > others.pth'
        " && rm -rf setuptools*",  # The pinned version is among the others.
    }
    for name, script in scripts.items():
        (tools / name).write_text(f"#!/bin/sh\n{script}\n")
        (tools / name).chmod(0o755)
    own = ["--data", str(machine.folder.path), "--unit", str(unit), "--user", subprocess.getoutput("id -un")]
    lines[-1] += " " + shlex.join([*outside.required_options, *outside.authority(), *own])
    typed = "\n".join(lines).replace("/opt/ballot", str(prefix)).replace("deploy/", f"{ROOT}/deploy/")
    typed = typed.replace(" .\n", f" --ignore-installed {wheel_in(tools)}\n")
    offline = {"PATH": f"{tools}:{os.environ['PATH']}", "PIP_NO_INDEX": "1"}
    options = {"env": outside.environment | offline, "cwd": "/", "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    with ThreadPoolExecutor(1) as terminal:
        typing = terminal.submit(subprocess.run, ["sh", "-ec", typed], input=f"{PASSWORD}\n", text=True, **options)
        wait_until(lambda: typing.done() or "enable --now ballot.service" in (tools / "calls").read_text())
        assert not typing.done(), typing.result().stdout
        [service] = map(shlex.split, re.findall("^ExecStart=(.*)", unit.read_text(), re.MULTILINE))
        machine.start(command=service)
        try:
            machine.wait_ready()
        except AssertionError:
            (tools / "ended").touch()
            raise
        done = typing.result()
    assert done.returncode == 0, done.stdout + machine.output.read_text()
    where = [prefix / "bin" / "python", "-Ic", "import ballot; print(ballot.__file__)"]
    assert subprocess.check_output(where, text=True).startswith(str(prefix))
    assert {"caddy", "postgresql", "redis-server"} <= set((tools / "calls").read_text().splitlines()[0].split())
    return done.stdout, service


async def shows_the_world_only_what_is_for_it(club: Club) -> None:
    public = Public(club.line)
    paths = ("/api/local", "/api/local/mail", "/api/_diag/metrics", "/api/_diag/host")
    assert [await refusal(public.get(path)) for path in paths] == [
        "NotLocal",
        "NotLocal",
        "NotFound",
        "NotAuthenticated",
    ]

    async def get(path: str) -> dict:
        return (await club.admin.ask("GET", path)).json()

    assert (await get("/api/elections"))["elections"] == []
    assert (await get("/api/_diag/drills"))["enabled"] is False
    status = await get("/api/_diag/host")
    assert status["certificate_until"] and status["backups"] and 0 < status["disk_free"] <= status["disk_size"]


def is_kept(secret: str, machine: Machine) -> bool:
    return subprocess.run(["grep", "-rqF", secret, machine.folder.path, machine.output]).returncode == 0


def kill_each_server(machine: Machine) -> None:
    """Its own children, but for the guard. It starts them again."""
    assert machine.process is not None
    tasks = Path(f"/proc/{machine.process.pid}/task").glob("*/children")
    children = [int(pid) for task in tasks for pid in task.read_text().split()]
    servers = [
        pid
        for pid in children
        if re.search("postgres\0|redis|caddy|gunicorn|\0node", Path(f"/proc/{pid}/cmdline").read_text())
    ]
    assert len(servers) == 6
    send([pid for server in servers for pid in with_descendants(server)], signal.SIGKILL)
    names = ("PostgreSQL", "Redis", "Caddy", "the node")
    wait_until(lambda: all(f"{name} had ended" in machine.output.read_text() for name in names))


def the_doctor_finds_what_is_missing(outside: Outside, machine: Machine) -> None:
    outside.publish("set-txt", host="example.org.", value="v=spf1 include:mail.example.org -all")
    found = {line.split()[1]: line.split()[0] for line in machine.ballot_host("doctor", status=1).splitlines()}
    # How the clock and the disk of this machine are is not ours to say.
    assert found.pop("clock") and found.pop("disk") and found.pop("DMARC") == "WRONG"
    assert found.pop("DKIM") == found.pop("copy") == found.pop("inbox") == "WARN"
    assert found.pop("readers") == "ok"
    topics = ("server", "name", "site", "certificate", "programs", "mail", "SPF", "backup", "interim")
    assert found == dict.fromkeys(topics, "ok")


def test_the_readme_makes_a_server_that_is_killed_updated_lost_and_restored(outside: Outside) -> None:
    asyncio.run(a_servers_life(outside, outside.machine("old"), outside.machine("new")))


async def a_servers_life(outside: Outside, old: Machine, new: Machine) -> None:
    printed, service = follow_the_readme(outside, old)
    key, site, backups = backup_key(printed), old.folder.config().site, old.folder.path / "backups"
    assert f"ready: {site}" in printed and site.startswith(f"https://{NAME}")
    assert f"{site}/manage/" in outside.mails(ADMIN)[0].get_body(("plain",)).get_content()
    assert not is_kept(key, old)
    the_doctor_finds_what_is_missing(outside, old)

    async with sitting(outside, old) as club:
        await shows_the_world_only_what_is_for_it(club)
        first = await club.open("First")
        kept = (await club.vote(ADA, first)).account.refresh_token
        linking = Path(old.ballot_host("backup").strip())
        kill_each_server(old)
        leaver = (await club.vote(BOB, first)).account
        ended = leaver.refresh_token
        await leaver.logout()
    old.kill()
    (old.folder.path / "version").write_text("0.0.1")
    old.start(command=service)
    old.wait_ready()
    assert "a backup before the update" in old.output.read_text()
    assert "remote_ip" not in (old.folder.path / "caddy" / "caddy.log").read_text(), "not even of a request that failed"

    observer = MemoryStore()
    async with sitting(outside, old) as club:
        renewals = (Api(club.line).ask("POST", "/api/auth/refresh", {"refresh_token": one}) for one in (kept, ended))
        assert [await refusal(renewal) for renewal in renewals] == ["", "InvalidToken"], "logins outlast the crash"
        assert await club.count(first) == 2
        result = (await club.organiser.results(first))["tally"]
        wait_until(lambda: not linking.exists() and not any(record.linkable for record in records_in(backups)))
        second = await club.open("Second")
        await club.vote(ADA, second)
        copied = shutil.copy(old.ballot_host("backup").strip(), outside.folder)
        # Bob's credential stays valid, though the backup knows nothing of it.
        bob = await club.vote(BOB, second)
        await club.log(observer).checkpoint(bob.log.trust.newest.size)
    old.kill()

    restored = new.ballot_host("restore", "--cancel", str(copied), typed=f"{key}\ny\n")
    assert restored.index('"Second" will be CANCELLED') < restored.index("Is the old server gone")
    assert '"Second" is cancelled' in restored and '"First"' not in restored
    assert all(words in restored for words in ("additions", "addresses", "dates", "notice"))
    new.run("--address", "127.0.0.1")
    async with sitting(outside, new) as club:
        assert (await club.organiser.results(first))["tally"] == result
        await votes_again_in_the_copy(club, second)
        wait_until(lambda: any("The vote is cancelled" in mail["Subject"] for mail in outside.mails(BOB)))
        wait_until(lambda: any("The server was restored" in mail["Subject"] for mail in outside.mails(ADMIN)))
        await says_in_public_what_is_missing(club, observer, restored)


async def votes_again_in_the_copy(club: Club, lost: bytes) -> None:
    assert (await club.organiser.election(lost))["status"] == "cancelled"
    [copy] = (await club.admin.ask("GET", "/api/elections?status=draft")).json()["elections"]
    assert (copy["title"], copy["roll_size"]) == ("Second", len(VOTERS))
    await club.organiser.open(again := unb64(copy["id"]))
    await club.vote(BOB, again)
    assert (await (await club.vote(CY, again)).view(again))["weight"] == VOTERS[CY]
    assert await club.count(again) == 2


async def says_in_public_what_is_missing(club: Club, observer: MemoryStore, printed: str) -> None:
    [recovery] = (await club.audit()).recoveries
    assert recovery.hash in printed and "restored from a copy" in " ".join(recovery.detail)
    log = club.log(observer)
    with pytest.raises(UnconfirmedRecovery, match=recovery.hash):
        await log.checkpoint(recovery.index)
    log.trust.accept_recovery(bytes.fromhex(recovery.hash))
    assert (await log.entry(recovery.index)).kind == "ClusterRecovered"
