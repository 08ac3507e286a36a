"""A server backs up every few minutes while people vote, and at no other time."""

import asyncio
import json
import shutil
import sys
from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace

import psycopg
import pytest
from msgspec.structs import replace

from ballot.host import backup, doctor, interim, upkeep
from ballot.host.checks import Advice
from ballot.host.retention import newest_beside, records_in
from ballot.host.servers import database
from ballot.http.views.host import read_status
from tests.support.club import VOTERS, sitting
from tests.support.hosting import backup_key, needs_partners, outside_world, wait_until
from tests.support.town import FRUIT

ADA, *_ = VOTERS
IMPATIENT = """
from ballot.cli import main
from ballot.host import config, interim, supervisor
config.HostConfig.backup_every_s = property(lambda self: self.backup_every)
interim.SHARE_OF_TIME = 1
interim.SHORTEST_PAUSE_S = 0
supervisor.CHORES_S = 0.3
main()"""
"""It takes minutes for seconds."""

pytestmark = [pytest.mark.cluster, needs_partners]


@pytest.fixture
def outside():
    with outside_world() as world:
        world.take_shortcuts()
        yield world


def start_server(outside, *options):
    machine = outside.machine("host")
    run = ["host", "run", "localhost", "--data", str(machine.folder.path), "--behind-proxy", str(outside.port())]
    machine.start(command=[sys.executable, "-c", IMPATIENT, *run, *options, *outside.options])
    machine.wait_ready()
    return machine


@pytest.mark.extended
async def test_the_ballots_of_an_open_election_reach_the_remote_and_can_be_restored(outside):
    away = outside.folder / "away"
    (outside.folder / "rclone.conf").write_text(f"[away]\ntype = alias\nremote = {away}\n")
    server = start_server(outside, "--copy-to", "away:", "--backup-every", "1")

    def interim_in(place):
        return [record for record in records_in(place) if record.interim]

    async with sitting(outside, server) as club:
        election = await club.open("Board")
        wait_until(lambda: any(record.steps for record in records_in(away)))
        for address in VOTERS:
            index = (await club.vote(address, election)).account.api.index
            wait_until(lambda index=index: any(record.index >= index for record in interim_in(away)))
        wait_until(lambda: len(interim_in(away)) == 2 and records_in(away) == records_in(server.folder.own_backups))
        wait_until(lambda: (status := read_status(server.folder.status)).copy_at > status.usual_backup_at)
        newest = newest_beside(away / records_in(away)[0].name)
        assert json.loads((away / newest.record_name).read_text())["interim"] is True
        saved = shutil.copy(away / newest.name, outside.folder)
        await club.count(election)
    wait_until(lambda: not interim_in(away) and not interim_in(server.folder.own_backups))
    server.kill()
    new = outside.machine("new")
    assert '"Board" goes on' in new.ballot_host("restore", saved, "--yes", typed=backup_key(server.output.read_text()))
    assert new.folder.config().backup_every == 1


class Chores:
    """Does the chore of making backups for a server that makes no interim ones itself, on a clock of the test's."""

    def __init__(self, server, monkeypatch):
        self.folder = server.folder
        self.config = replace(self.folder.config(), backup_every=10)
        with database(self.folder, self.config) as (dsn, programs):
            self.postgres = SimpleNamespace(dsn=dsn, programs=programs)
        self.findings = upkeep.CheckResults(print)
        self._backups = upkeep.Backups(
            self.folder, self.config, SimpleNamespace(postgres=self.postgres), self.findings, print
        )
        self._monkeypatch = monkeypatch
        monkeypatch.setattr(interim.TimeBudget, "is_ready", lambda _: True)

    @property
    def records(self):
        return backup.own_records(self.folder, self.config)

    async def makes_one_after(self, minutes):
        newest = self.records[-1]
        self._monkeypatch.setattr(backup, "server_time", lambda *_: newest.at + timedelta(minutes=minutes))
        await asyncio.to_thread(self._backups.make)
        return self.records[-1] != newest


@pytest.fixture
def server(outside):
    return start_server(outside, "--backup-every", "0")


async def open_and_back_up(club, chores):
    election = await club.open("Board")
    wait_until(lambda: chores.records[-1].steps)
    return election


async def test_one_is_made_only_when_the_interval_has_passed_and_an_open_election_has_gained_entries(
    outside, server, monkeypatch
):
    chores = Chores(server, monkeypatch)
    async with sitting(outside, server) as club:
        await club.organiser.draft("Statutes", [FRUIT])
        assert not await chores.makes_one_after(60), "no election is open"
        election = await open_and_back_up(club, chores)
        await club.organiser.draft("Budget", [FRUIT])
        assert not await chores.makes_one_after(60), "only another election has gained an entry"

        await club.vote(ADA, election)
        assert not await chores.makes_one_after(9)
        turned_off = interim.InterimBackups(chores.folder, server.folder.config())
        newest = chores.records[-1]
        assert not turned_off.make_if_due(chores.postgres, newest, newest.at + timedelta(hours=1))
        with monkeypatch.context() as patch:
            patch.setattr(shutil, "disk_usage", lambda _: (100, 86, 14))
            assert not await chores.makes_one_after(10), "the disk is low"
        assert await chores.makes_one_after(10) and chores.records[-1].interim
        assert chores.findings.all() == {"backup": ""}

        lost = replace(chores.records[-1], history="before a restore", index=10**6)
        restored = interim.InterimBackups(chores.folder, chores.config)
        assert await asyncio.to_thread(restored.make_if_due, chores.postgres, lost, lost.at + timedelta(minutes=10))


@pytest.mark.extended
async def test_none_is_made_of_a_damaged_log_and_the_alarm_lasts(outside, server, monkeypatch):
    chores = Chores(server, monkeypatch)
    async with sitting(outside, server) as club:
        await club.vote(ADA, await open_and_back_up(club, chores))
    with psycopg.connect(chores.postgres.dsn) as connection:
        connection.execute("alter table ledger_entry disable trigger user")
        connection.execute("update ledger_entry set public = public || '\\x00' where kind = 'PagesPublished'")
    for minutes in (10, 1):
        assert not await chores.makes_one_after(minutes)
        assert chores.findings.all()["backup"].startswith("the log is damaged, because")
    damaged = Path(server.ballot_host("backup", status=1).splitlines()[0])
    assert chores.records[-1].name == damaged.name and not await chores.makes_one_after(10)
    assert "has a damaged log" in chores.findings.all()["backup"]
    with pytest.raises(Advice, match="no interim backups are made, because the log is damaged"):
        doctor._interim(chores.folder, chores.config)
