"""A single server with a damaged disk mails the remedy, and keeps its sound backups. A restore trusts only the log."""

import shutil
from pathlib import Path

import psycopg
import pytest

from ballot.client.api import Api
from ballot.host.retention import records_in
from ballot.host.servers import database, host_servers, node_settings
from tests.support.club import VOTERS, sitting
from tests.support.hosting import ADMIN, backup_key, needs_partners, outside_world, wait_until
from tests.support.remedies import printed_command
from tests.support.tampering import damage_files, flip_bits, zero
from tests.support.town import refusal
from tests.support.waiting import PATIENCE_S

ADA, BOB, *_ = VOTERS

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
    assert "from before the damage" in server.ballot_host("backup", status=1)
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
    assert '"Board" is paused' in report


async def test_a_restore_names_what_it_will_do_and_leaves_the_folder_empty_if_it_is_declined(outside, server):
    async with sitting(outside, server) as club:
        await club.vote(ADA, await club.open("Board"))
    backup = shutil.copy(server.ballot_host("backup").strip(), outside.folder)
    server.kill()
    new = outside.machine("new")
    output = new.ballot_host("restore", backup, typed=f"{backup_key(server.output.read_text())}\nn\n", status=1)
    assert output.index('"Board" will be paused, and keep its ballots (1)') < output.index("Is the old server gone")
    assert [file.name for file in new.folder.path.iterdir()] == ["lock"]


async def test_a_restore_lets_no_login_back_in_that_was_ended_after_the_backup(outside, server):
    backup = shutil.copy(server.ballot_host("backup").strip(), outside.folder)
    async with sitting(outside, server) as club:
        token = club.admin.bearer
        await club.admin.ask("DELETE", "/api/auth/sessions")
        assert await refusal(club.admin.ask("GET", "/api/auth/me")) == "InvalidToken"
    server.kill()
    new = outside.machine("new")
    new.ballot_host("restore", backup, "--yes", typed=backup_key(server.output.read_text()))
    new.run()
    async with sitting(outside, new) as club:
        ended = Api(club.line)
        ended.bearer = token
        assert await refusal(ended.ask("GET", "/api/auth/me")) == "InvalidToken"
        await club.open("Board")


async def begin_election(outside, server):
    async with sitting(outside, server) as club:
        election = await club.open("Board")
        await club.vote(ADA, election)
    return election


async def check_goes_on(outside, server, election):
    async with sitting(outside, server) as club:
        await club.vote(BOB, election)
        assert await club.count(election) == 2


def flip_offline(server, *relations):
    server.stop()
    with host_servers(server.folder, server.folder.config()) as servers:
        damage_files(servers.postgres, flip_bits, *relations)


def alarms(outside):
    """Returns the first paragraph of each alarm mail."""
    mails = [mail for mail in outside.mails(ADMIN) if "needs you" in mail["Subject"]]
    return [mail.get_content().partition("\n\n")[0] for mail in mails]


def alarm_of_failed_start(outside, server):
    server.start()
    assert server.process.wait(PATIENCE_S) == 1
    server.process = None
    [alarm] = alarms(outside)
    return alarm


async def test_damaged_indexes_stop_no_backup_and_no_vote_and_the_admin_is_told(outside, server):
    election = await begin_election(outside, server)
    flip_offline(server, "casts_name", "ledger_private_pkey", "ledger_tile_pkey", "ledger_signed_pkey")
    server.ballot_host("backup")
    server.run()
    await check_goes_on(outside, server, election)
    wait_until(lambda: alarms(outside))
    [alarm] = alarms(outside)
    assert alarm.startswith("The fault: the index ") and alarm.endswith("Nothing is lost. Check the disk")
    assert not any(record.damage for record in records_in(server.folder.own_backups))


async def test_the_mail_about_a_damaged_state_file_names_a_command_that_loses_nothing(outside, server):
    election = await begin_election(outside, server)
    server.stop()
    zero(file := server.folder.path / "node1" / "state" / "state")
    alarm = alarm_of_failed_start(outside, server)
    assert alarm.startswith(f"The fault: {file} is damaged") and "backup" not in alarm
    server.ballot_host(*printed_command(alarm, "host")[1:], typed="y\n")
    server.run()
    await check_goes_on(outside, server, election)


async def test_the_mail_about_a_damaged_log_names_the_restore(outside, server):
    await begin_election(outside, server)
    backup = shutil.copy(server.ballot_host("backup").strip(), outside.folder)
    flip_offline(server, "ledger_entry")
    alarm = alarm_of_failed_start(outside, server)
    assert alarm.startswith("The fault: this node's log is damaged in the table ledger_entry")
    command = printed_command(alarm.partition("A single server")[2], "host")[1:]
    key = backup_key(server.output.read_text())
    assert "Restored" in outside.machine("new").ballot_host(*command, backup, "--yes", typed=key)
