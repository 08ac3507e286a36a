"""A host of every release can be upgraded: this version takes over the folders that `stored_host.py` kept."""

import asyncio
import json

import pytest
from click.testing import CliRunner

from ballot import __version__
from ballot.cli import main
from ballot.host import changeover
from ballot.host.backup import open_backup
from ballot.host.retention import records_in
from ballot.ledger.format.base64url import unb64
from ballot.local.cluster import read_environment
from tests.promises.archives import DATA, HOSTS, archive_name, extract_host, mark_older, restored_host, unpack_host
from tests.promises.stored_schemes import elections_in
from tests.promises.upgraded_contests import CORRECTED, end_contests
from tests.promises.upgraded_corrections import end_corrections
from tests.promises.upgraded_schemes import end_each_scheme
from tests.promises.upgraded_session import end_session
from tests.support.club import VOTERS, sitting
from tests.support.hosting import ask, needs_partners, wait_until
from tests.support.town import refusal

ADA, BOB, _ = VOTERS

pytestmark = [pytest.mark.cluster, needs_partners]

HOSTS_WITH_EACH_SCHEME = HOSTS[HOSTS.index(DATA / "hosts" / "0.8.0.tar.xz") :]


@pytest.mark.parametrize("file", mark_older(HOSTS, pytest.mark.extended), ids=archive_name)
async def test_a_host_is_upgraded_during_an_election(file, outside, tmp_path):
    machine = unpack_host(file, outside)
    folder, key = machine.folder, (outside.folder / "backup.key").read_text()
    elections = {title: unb64(id) for title, id in json.loads((outside.folder / "elections.json").read_text()).items()}
    [old_backup] = records_in(folder.own_backups)

    # These steps of `ballot host upgrade` migrate only a copy. So the start that follows finds the old schema, as it
    # does for an operator who only installs the new version and restarts.
    await asyncio.to_thread(changeover.check, folder)
    await asyncio.to_thread(changeover.prepare, folder)
    machine.run()
    assert folder.version.read_text() == __version__
    assert ask(f"http://127.0.0.1:{folder.config().behind_proxy}/api/ledger/export")[0] == 401, "the log is closed"

    first, before_upgrade, *_ = records_in(folder.own_backups)
    assert first == old_backup and set(before_upgrade.linkable) == set(old_backup.linkable)
    assert elections["open"].hex() in old_backup.linkable and elections["counted"].hex() not in old_backup.linkable
    with (folder.own_backups / before_upgrade.name).open("rb") as backup, (tmp_path / "plain").open("w+b") as plain:
        assert open_backup(backup, key, plain).belongings.config == folder.config()

    async with sitting(outside, machine) as club:
        assert (await club.organiser.election(elections["counted"]))["status"] == "tallied"
        assert await refusal(club.vote(ADA, elections["open"])) == "AlreadyIssued"
        await club.vote(BOB, elections["open"])
        assert await club.count(elections["open"]) == 2
        if (contests := outside.folder / "contests.json").exists():
            corrected = CORRECTED if file.name.startswith("0.4.0") else {}
            await end_contests(club, json.loads(contests.read_text()), corrected, tmp_path)
        if (corrections := outside.folder / "corrections.json").exists():
            await end_corrections(club, json.loads(corrections.read_text()))
        if (session := outside.folder / "session.json").exists():
            await end_session(club, json.loads(session.read_text()))
            audit = CliRunner().invoke(main, ["replay", "audit", str(outside.folder / "export"), "--workers", "1"])
            assert (audit.exit_code, "concluded without a vote" in audit.output) == (0, True), audit.output
        if (schemes := outside.folder / "schemes").exists():
            await end_each_scheme(club, schemes)
        assert not (await club.audit()).recoveries
    wait_until(lambda: not (folder.own_backups / old_backup.name).exists())  # It could link Ada's vote to her.


@pytest.mark.extended
def test_a_host_that_was_public_is_closed_until_it_is_opened_again(outside):
    machine = unpack_host(DATA / "hosts" / "0.9.0.tar.xz", outside)
    folder = machine.folder
    assert json.loads((folder.path / "host.json").read_text())["members_only"] is False
    environment = folder.node(folder.config()) / "environment"
    for options, setting, status in (([], "1", 401), (["--public"], "0", 200)):
        environment.write_text("export BALLOT_MEMBERS_ONLY=stale\n")
        machine.run(*options)
        assert read_environment(environment)["BALLOT_MEMBERS_ONLY"] == setting
        assert ask(f"http://127.0.0.1:{folder.config().behind_proxy}/api/ledger/export")[0] == status
        machine.stop()


@pytest.mark.extended
@pytest.mark.parametrize("file", HOSTS_WITH_EACH_SCHEME, ids=archive_name)
async def test_a_restore_cancels_the_open_election_of_each_scheme_and_drafts_its_repeat(file, outside, tmp_path):
    extract_host(file, tmp_path)
    [backup] = (tmp_path / "host" / "backups").glob("*.age")
    async with sitting(outside, restored_host(backup, tmp_path / "backup.key", outside, "--cancel")) as club:
        drafts = {draft["title"]: unb64(draft["id"]) async for draft in club.organiser.elections("draft")}
        for scheme, election in elections_in(tmp_path / "schemes").items():
            view = await club.organiser.election(election)
            assert (view["status"], view["cast"], view["closes_at"]) == ("cancelled", 1, None), scheme
            assert len([voter async for voter in club.organiser.voters(drafts[view["title"]])]) == view["roll_size"]
        assert len((await club.audit()).recoveries) == 1
