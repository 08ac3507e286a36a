"""A single server whose disk is damaged keeps its sound backups, and a restore trusts only the log."""

import shutil
from pathlib import Path

import psycopg
import pytest

from ballot.host.retention import records_in
from ballot.host.servers import database, node_settings
from tests.support.club import VOTERS, sitting
from tests.support.hosting import backup_key, needs_partners, outside_world, wait_until

ADA, *_ = VOTERS

pytestmark = [pytest.mark.cluster, needs_partners, pytest.mark.extended]


@pytest.fixture
def outside():
    with outside_world() as world:
        world.take_shortcuts()
        yield world


@pytest.fixture
def server(outside):
    machine = outside.machine("old")
    machine.run("localhost", "--behind-proxy", str(outside.port()), *outside.options)
    return machine


def damage(machine, statement):
    with psycopg.connect(node_settings(machine.folder, machine.folder.config()).dsn) as connection:
        for table in ("ledger_entry", "ledger_private"):
            connection.execute(f"alter table {table} disable trigger user")
        assert connection.execute(statement).rowcount == 1


@pytest.mark.parametrize(
    "statement",
    [
        "update ledger_entry set public = public || '\\x00' where kind = 'PagesPublished'",
        "delete from ledger_private where index = (select max(index) from ledger_entry where kind = 'UserRegistered')",
    ],
    ids=["entry", "private part"],
)
async def test_a_backup_of_a_damaged_log_says_so_and_replaces_no_sound_one(outside, server, statement):
    backups = server.folder.own_backups
    key = backup_key(server.output.read_text())
    async with sitting(outside, server) as club:
        election = await club.open("Board")
        for address in VOTERS:
            await club.vote(address, election)
        sound = Path(server.ballot_host("backup").strip())
        damage(server, statement)
        assert await club.count(election) == len(VOTERS)
    wait_until(lambda: not records_in(backups)[-1].linkable)
    assert "restore an earlier backup" in server.ballot_host("backup", status=1)
    assert sound.name in [record.name for record in records_in(backups)]
    assert "WRONG backup" in server.ballot_host("doctor", status=1)
    server.kill()

    new = outside.machine("new")
    damaged = backups / records_in(backups)[-1].name
    assert "earlier backup" in new.ballot_host("backup", "--check", str(damaged), typed=key, status=1)
    assert '"Board" goes on' in new.ballot_host("restore", str(sound), "--yes", typed=key)


@pytest.mark.parametrize(
    "statement", ["update ledger_signed set root = sha256(root)", "update ledger_state set commit = commit + 1000"]
)
def test_a_backup_is_damaged_if_its_log_contradicts_the_nodes_own_position(server, statement):
    server.stop()
    with database(server.folder, server.folder.config()) as (dsn, _), psycopg.connect(dsn) as connection:
        connection.execute(statement)
    assert "has a damaged log" in server.ballot_host("backup", status=1)


async def test_a_restore_decides_by_the_log_and_not_by_a_damaged_table(outside, server):
    async with sitting(outside, server) as club:
        await club.vote(ADA, await club.open("Board"))
    damage(server, "update elections set roll_size = 1")
    backup = shutil.copy(server.ballot_host("backup").strip(), outside.folder)
    server.kill()
    report = outside.machine("new").ballot_host("restore", backup, "--yes", typed=backup_key(server.output.read_text()))
    assert '"Board" is cancelled' in report
