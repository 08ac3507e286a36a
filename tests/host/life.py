"""What happens to the server, step by step, and what must be true after each."""

import asyncio
import json
import logging
import re
import subprocess
import time
import urllib.request
from contextlib import ExitStack, suppress
from datetime import UTC, datetime, timedelta

import pytest

from ballot.host.retention import records_in
from tests.support.club import VOTERS, sitting
from tests.support.hosting import ADMIN, NAME, PASSWORD, Outside, backup_key, resolve_here
from tests.support.town import FRUIT

from .container import DATA, SOURCE, Container, wait_for
from .downloads import ROOT

STARTED = time.monotonic()
IDLE_LIMIT_MB = 500
DAY_S = 86_400
STORAGE = "127.0.0.1:8080"
ADA, BOB, CY = VOTERS


def say(text):
    print(f"{time.monotonic() - STARTED:7.1f} s  {text}", flush=True)


def readme_lines(folder=ROOT):
    section = (folder / "README.md").read_text().partition("## Run it for real")[2]
    lines = section.partition("```sh\n")[2].partition("```")[0].splitlines()
    assert lines[0].startswith("apt install") and "ballot host install" in lines[-1], lines
    return lines


class Life:
    def __init__(self, folder, downloads, ending):
        self._folder, self._downloads, self._ending = folder, downloads, ending
        self.outside = Outside(ending)
        self._acme = self.outside.authority(http=80, https=443)[:2]
        self.storage = folder / "storage"
        self.storage.mkdir()
        serve = ["rclone", "serve", "webdav", "--config=/dev/null", "--quiet", f"--addr={STORAGE}", self.storage]
        ending.callback(ending.enter_context(subprocess.Popen(serve)).terminate)
        self.server, self.key, self.election = None, "", b""

    # -- what the operator and the members do

    def rent(self, name):
        trusted = re.findall(r"-+BEGIN CERTIFICATE.*?END CERTIFICATE-+\n", self.outside.trusted.read_text(), re.DOTALL)
        self.server = Container(self._folder / name, self._downloads, trusted)
        self._ending.callback(self.server.remove)
        self.server.boot()

    def type_first_lines(self):
        *first, last = readme_lines(self.server.file(SOURCE))
        for line in first:
            say(f"  # {line}")
            self.server.type(line)
        return last

    def connect_storage(self):
        self.server.type(f"rclone config create away webdav url=http://{STORAGE}")

    def meet(self, work):
        """Does `work` with the club, once the site is up."""

        async def sit():
            async with sitting(self.outside, self.server) as club:
                return await work(club)

        wait_for("the site", self.is_up)
        return asyncio.run(sit())

    def get(self, path):
        opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=self.outside.tls())
        )
        with opener.open(f"https://{NAME}{path}", timeout=10) as answer:
            return json.load(answer)

    def is_up(self):
        return self.get("/api/_diag/ready")["status"] == "ready"

    def doctor(self, verdict, *topics):
        lines = self.server.type("ballot host doctor", status=None)
        for topic in topics:
            assert re.search(rf"^{verdict} +{topic} ", lines, re.MULTILINE), f"{topic} is not {verdict}:\n{lines}"

    def mails(self, subject):
        return [mail for mail in self.outside.mails(ADMIN) if re.search(subject, mail["Subject"])]

    def await_mail(self, subject, known=0):
        return wait_for(f"a mail about {subject}", lambda: self.mails(subject)[known:])[0]

    def check_memory(self):
        time.sleep(20)
        say(f"  idle, the whole machine uses {(used := self.server.memory_mb())} MB")
        assert 50 < used < IDLE_LIMIT_MB

    # -- the steps

    def install(self, since):
        """the README's lines on Debian 12"""
        self.rent("first")
        if since:
            self.server.copy_source(since)
        line = self.type_first_lines()
        say(f"  # {line}")
        here = ["--smtp", self.outside.smtp, "--name-server", self.outside.name_server, *self._acme]
        printed = self.server.type(f"{line} {' '.join(here)}", f"{PASSWORD}\n")
        assert f"ready: https://{NAME}" in printed, printed
        self.key = backup_key(printed)
        self.await_mail("is ready")

    def open_election(self):
        """an election opens, and the first member votes"""

        async def begin(club):
            next_week = (datetime.now(UTC) + timedelta(days=7)).isoformat(timespec="seconds")
            self.election = await club.organiser.draft("The board", [FRUIT], closes_at=next_week)
            await club.organiser.upload_roll(self.election, VOTERS)
            await club.organiser.open(self.election)
            await club.vote(ADA, self.election)

        self.meet(begin)

    def take_over(self):
        """the upgrade from the earlier release to this folder"""
        self.server.copy_source()
        assert "the server is as it was" in self.server.type(
            "python3 -m ballot.host.upgrade --python python3", status=1
        )
        assert "Python 3.15" in self.server.type("ballot host upgrade . --python python3.15")
        self.server.type(readme_lines()[0])

    def copy_backups_away(self):
        """backups leave the machine"""
        self.connect_storage()
        self.server.type("ballot host install --copy-to away:ballot")
        wait_for("a copy", lambda: list(self.storage.glob("ballot/*.age")))
        self.server.type("ballot host doctor --test-mail", status=None)
        self.await_mail("a test")
        self.doctor("ok", "server", "name", "site", "certificate", "disk", "programs", "mail", "backup", "copy")
        self.check_memory()

    def copy_to_a_disk(self):
        """the service copies to a mounted disk, and a new backup key has a backup at once"""
        self.server.type("mkdir /mnt/nas && rclone config create nas local")
        self.server.type("ballot host install --copy-to nas:/mnt/nas")
        self.key = backup_key(self.server.type("ballot host install --backup-key new"))
        newest = records_in(self.server.file("/mnt/nas"))[-1].name
        assert "can be restored" in self.server.type(f"ballot host backup --check /mnt/nas/{newest}", f"{self.key}\n")

    def reboot(self):
        """a reboot"""
        self.server.power_off()
        self.server.boot()
        wait_for("the site", self.is_up)
        wait_for("the end of the start", lambda: "ready:" in self.server.type("journalctl -b -u ballot"))

    def jump(self):
        """the clock is 30 days ahead, and comes back"""
        known = len(self.mails("needs you: the clock"))
        self.server.set_clock(30 * DAY_S)
        alarm = self.await_mail("needs you: the clock", known)
        assert "30 days ahead" in " ".join(alarm.get_content().split()), alarm.get_content()
        self.doctor("WRONG", "clock")
        self.server.set_clock(0)
        self.await_mail("is well again: clock")
        self.meet(lambda club: club.vote(BOB, self.election))
        before = set(self.server.folder.path.glob("backups/*.age"))
        self.server.type("ballot host backup")
        assert set(self.server.folder.path.glob("backups/*.age")) - before, "the new backup was deleted"
        assert records_in(self.server.folder.path / "backups")[-1].at <= datetime.now(UTC)

    def hang(self):
        """the ledger hangs"""
        found = self.server.type(
            "grep --files-with-matches --null-data --line-regexp node /proc/[0-9]*/cmdline", status=None
        )
        ledger = min(map(int, re.findall(r"^/proc/(\d+)/cmdline$", found, re.MULTILINE)))
        self.server.type(f"kill -STOP {ledger}")
        self.doctor("WRONG", "server")
        self.await_mail("needs you: the site is down")
        self.await_mail("is well again: site")
        self.server.type(f"test ! -e /proc/{ledger}")

    def fill_disk(self):
        """the disk is full, and then has room again"""
        self.server.type(f"cat /dev/zero > {DATA}/filler", status=1)
        self.await_mail("needs you: the disk")
        self.doctor("WRONG", "disk")
        self.server.type("ballot host backup", status=1)
        assert records_in(self.server.folder.path / "backups"), "the newest good backup is gone"
        self.server.type(f"rm {DATA}/filler")
        self.await_mail("is well again: disk")
        wait_for("the site", self.is_up)

    def upgrade_debian(self):
        """the upgrade to Debian 13, with the election still open"""
        self.server.offer_next_debian()
        self.server.type("apt-get -o Dpkg::Options::=--force-confold full-upgrade && apt-get autoremove")
        self.server.power_off()
        self.server.boot()
        assert "trixie" in self.server.type("cat /etc/os-release")
        wait_for("the site", self.is_up)
        printed = self.server.type("ballot host upgrade")
        assert "upgraded" in printed and "no hashes to check" not in printed, printed
        assert [file.read_text() for file in self.server.folder.path.glob("node1/postgres/**/base/1/PG_VERSION")] == [
            "17\n"
        ]
        self.doctor("ok", "server", "site", "certificate", "programs", "mail", "backup")

    def count(self):
        """the last member votes, and the count has all three"""

        async def finish(club):
            await club.vote(CY, self.election)
            assert await club.count(self.election) == len(VOTERS)
            assert not (await club.audit()).recoveries, "something has left a mark in the log"

        self.meet(finish)
        log = (self.server.folder.path / "node1" / "node.log").read_text().rpartition("node is up")[2]
        assert not re.search(r"/api/votes|/credential|BallotCast|CredentialIssued", log), "a vote was logged"
        self.check_memory()
        self.server.type("ballot host backup")

    def restore(self):
        """the machine is lost, and a new one is restored from the copy"""
        self.server.power_off()
        self.rent("second")
        self.server.offer_next_debian()
        self.server.type("apt-get -o Dpkg::Options::=--force-confold full-upgrade")
        self.type_first_lines()
        self.connect_storage()
        self.server.type("rclone copy away:ballot /root/copies")
        newest = max(file.name for file in self.server.file("/root/copies").glob("*.age"))
        ballot_host, file = "/opt/ballot/bin/ballot host", f"/root/copies/{newest}"
        assert "can be restored" in self.server.type(f"{ballot_host} backup --check {file}", f"{self.key}\n")
        self.server.type(f"{ballot_host} restore --yes {file}", f"{self.key}\n")
        assert f"ready: https://{NAME}" in self.server.type(f"{ballot_host} install")

        async def go_on(club):
            assert (await club.organiser.wait_for(self.election, ["tallied"], 60))["cast"] == len(VOTERS)
            assert len((await club.audit()).recoveries) == 1

        self.meet(go_on)

    def uninstall(self):
        """uninstalling keeps the data"""
        self.server.type("ballot host uninstall")
        self.server.type("systemctl cat ballot.service | grep ExecStart", status=1)
        assert self.server.folder.has_keys

    def explain(self):
        with suppress(Exception):
            print(self.server.type("journalctl --no-pager --lines 40 --unit ballot", status=None))
            print(self.server.type(f"tail --lines 20 {DATA}/node1/node.log", status=None))
            print(*(mail["Subject"] for mail in self.outside.mails(ADMIN)), sep="\n")


def live(folder, downloads, since):
    logging.getLogger("mail.log").setLevel(logging.ERROR)  # aiosmtpd warns of its own code at each login.
    with ExitStack() as ending:
        resolve_here(ending.enter_context(pytest.MonkeyPatch.context()))
        life = Life(folder, downloads, ending)
        steps = [life.open_election, *([life.take_over] if since else []), life.copy_to_a_disk]
        steps += [life.copy_backups_away, life.reboot]
        steps += [life.jump, life.hang, life.fill_disk, life.upgrade_debian, life.count, life.restore, life.uninstall]
        try:
            say(life.install.__doc__)
            life.install(since)
            for step in steps:
                say(step.__doc__)
                step()
        except Exception:
            life.explain()
            raise
