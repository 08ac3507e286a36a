"""What happens to the container, step by step, and what must be true after each."""

import asyncio
import os
import re
import shutil
import signal
import subprocess
import time
import urllib.error
import urllib.request
from functools import partial

import pytest

from tests.host.container import wait_for
from tests.release.machine import quietly, say
from tests.support import hosting
from tests.support.certificate import self_signed
from tests.support.club import VOTERS, sitting
from tests.support.hosting import NAME, PASSWORD, Outside, backup_key, resolve_here

ADDRESS = "192.0.2.1"
"""This machine, as containers reach it. The address exists only in the test's own network namespace."""
IDLE_LIMIT_MB = 500
ADA, BOB, CY = VOTERS
BEHIND_PROXY = ("--behind-proxy=80", "--proxy-address=0.0.0.0", "--trusted-proxy=172.16.0.0/12,192.168.0.0/16")
PROXY = f"""{{
  admin off
  auto_https off
}}
https://{NAME} {{
  tls CERTIFICATE.crt CERTIFICATE.key
  reverse_proxy 127.0.0.1:8000
}}
"""
PORT_HOLDER = """
import socket, time
for _ in range(6000):
    try:
        listener = socket.create_server(("", 80))
    except OSError:
        time.sleep(0.1)
    else:
        time.sleep(600)
        break
"""


def surroundings(ending):
    """The mail account and the name server."""
    quietly(["ip", "address", "add", f"{ADDRESS}/32", "dev", "lo"])
    patch = ending.enter_context(pytest.MonkeyPatch.context())
    patch.setattr(hosting, "HOST", ADDRESS)
    patch.setattr(hosting, "self_signed", partial(self_signed, address=ADDRESS))
    patch.setenv("no_proxy", "*")
    resolve_here(patch)
    return Outside(ending)


class Life:
    def __init__(self, project, outside, ending):
        self.project, self.outside, self._ending = project, outside, ending
        self._acme = outside.authority(http=80, https=443)[:2]
        project.trust(outside.trusted)
        self.key, self.election = "", b""

    def steps(self):
        return [
            self.start,
            self.install,
            self.open,
            self.crash,
            self.leave_orphan,
            self.update,
            self.hide,
            self.count,
            self.restore,
        ]

    def status_of(self, path):
        try:
            return urllib.request.urlopen(f"https://{NAME}{path}", timeout=10, context=self.outside.tls()).status
        except urllib.error.HTTPError as error:
            return error.code

    def meet(self, work):
        """Does `work` with the club, once the site is up."""

        async def sit():
            async with sitting(self.outside, self.project) as club:
                return await work(club)

        wait_for("the site", lambda: self.status_of("/api/_diag/ready") == 200)
        return asyncio.run(sit())

    def ballot_host(self, *words, **options):
        return self.project.run("ballot", "host", *words, **options)

    def check_memory(self):
        time.sleep(20)
        say(f"  idle, the container uses {(used := self.project.memory_mb())} MB")
        assert 50 < used < IDLE_LIMIT_MB

    def start(self):
        """the image is built, and the container says how to set it up"""
        self.project.compose("up", "--detach", "--build")
        wait_for("the hint", lambda: "ballot host install" in self.project.compose("logs"))

    def install(self):
        """it is set up, and gets its own certificate"""
        output = self.ballot_host("install", NAME, *self.outside.options, *self._acme, typed=f"{PASSWORD}\n")
        assert f"ready: https://{NAME}" in output, output
        self.key = backup_key(output)
        wait_for("a backup", lambda: list(self.project.folder.own_backups.glob("*.age")))
        wait_for("Docker's health check", lambda: self.project.container["State"]["Health"]["Status"] == "healthy")
        verdicts = self.ballot_host("doctor", status=None)
        for topic in ("server", "name", "certificate", "disk", "backup"):
            assert re.search(rf"^ok +{topic} ", verdicts, re.MULTILINE), verdicts
        shown = self.project.compose("logs") + str(self.project.container)
        assert self.key not in shown and PASSWORD not in shown, "Docker keeps a secret"
        for path in ("/help/", "/help/guide/voters", "/help/pictures/ballot.png"):
            assert self.status_of(path) == 200, f"the image lacks {path}"
        self.check_memory()

    def open(self):
        """an election opens, and the first member votes"""

        async def begin(club):
            self.election = await club.open("The board")
            await club.vote(ADA, self.election)

        self.meet(begin)

    def crash(self):
        """everything in the container is killed, and Docker starts it again"""
        os.kill(self.project.container["State"]["Pid"], signal.SIGKILL)
        wait_for("the restart", lambda: "Up" in self.project.compose("ps") and self.project.container["RestartCount"])
        wait_for("the site", lambda: self.status_of("/api/_diag/ready") == 200)

    def leave_orphan(self):
        """the server ends and leaves a process on its port, and still starts again"""
        self.project.run("sh", "-c", 'python3 -c "$0" >/dev/null 2>&1 &', PORT_HOLDER)
        self.ballot_host("install")
        wait_for("the site", lambda: self.status_of("/api/_diag/ready") == 200)

    def update(self):
        """the image is updated to a version with a migration, and the second member votes"""
        before, source = self.project.container["Image"], self.project.path / "ballot/__init__.py"
        source.write_text(re.sub(r'__version__ = ".*"', '__version__ = "99.0.0"', source.read_text()))
        (self.project.path / "projections/migrations/9999_next.sql").write_text("create index on elections (status);\n")
        self.project.compose("up", "--detach", "--build")
        assert self.project.container["Image"] != before
        self.meet(lambda club: club.vote(BOB, self.election))
        wait_for("the new version", lambda: self.project.folder.version.read_text() == "99.0.0")
        assert "a backup before the update" in self.project.compose("logs")

    def hide(self):
        """it moves behind a proxy that takes over ports 80 and 443"""
        [certificate] = self.project.folder.caddy.glob(f"**/{NAME}.crt")
        folder = shutil.copytree(certificate.parent, self.outside.folder / "proxy")
        (self.project.path / ".env").write_text(
            "BALLOT_PUBLISH_HTTP=127.0.0.1:8000\nBALLOT_PUBLISH_HTTPS=127.0.0.1:8443\n"
        )
        self.project.compose("up", "--detach")
        (folder / "Caddyfile").write_text(PROXY.replace("CERTIFICATE", NAME))
        quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
        proxy = subprocess.Popen([shutil.which("caddy"), "run"], cwd=folder, env={"HOME": str(folder)}, **quiet)
        self._ending.callback(self._ending.enter_context(proxy).terminate)
        self.ballot_host("install", *BEHIND_PROXY)
        wait_for("the site", lambda: self.status_of("/api/_diag/ready") == 200)
        assert self.status_of("/api/_diag/metrics") != 200

    def count(self):
        """the last member votes, and the count has all three"""

        async def finish(club):
            await club.vote(CY, self.election)
            assert await club.count(self.election) == len(VOTERS)
            assert not (await club.audit()).recoveries, "something has left a mark in the log"

        self.meet(finish)
        self.check_memory()

    def restore(self):
        """the volume is lost, and a backup is restored into a new one, where the open election goes on"""
        running = self.meet(lambda club: club.open("The programme"))
        self.meet(lambda club: club.vote(ADA, running))
        self.ballot_host("backup")
        self.project.compose("cp", "server:/var/lib/ballot-host/backups", "copies")
        self.meet(lambda club: club.vote(BOB, running))
        self.project.compose("down", "--volumes")
        self.project.compose("up", "--detach")
        newest = max((self.project.path / "copies").glob("*.age")).read_bytes()
        self.project.run("sh", "-c", "cat > /tmp/backup.age", typed=newest.decode(errors="surrogateescape"))
        self.ballot_host("backup", "--check", "/tmp/backup.age", typed=f"{self.key}\n")
        self.ballot_host("restore", "--yes", "/tmp/backup.age", typed=f"{self.key}\n")
        self.ballot_host("install", *BEHIND_PROXY)

        async def go_on(club):
            assert (await club.organiser.wait_for(self.election, ["tallied"], 60))["cast"] == len(VOTERS)
            assert (await club.organiser.resume(running))["cast"] == 1
            for address in (BOB, CY):
                await club.vote(address, running)
            assert await club.count(running) == len(VOTERS)
            assert len((await club.audit()).recoveries) == 1

        self.meet(go_on)
