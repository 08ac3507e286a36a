"""Mistakes and failures beside a server neither stop it nor lose its data. No server is started here."""

import errno
import fcntl
import os
from contextlib import nullcontext
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import msgspec
import pytest
from click.testing import CliRunner

from ballot.host import backup, changeover, doctor, offsite, restore, service, upkeep
from ballot.host.cli import host
from ballot.host.config import PID_FILE, HostConfig, HostError, HostFolder
from ballot.host.retention import BackupRecord, ElectionSteps, newest_beside, records_in
from ballot.host.servers import is_running
from ballot.host.supervisor import Supervisor
from ballot.keys.make import init_keys
from ballot.local.embedded import EmbeddedPostgres
from tests.support.hosting import NAME, SENDER, store_backup

NOW = datetime.now(UTC) - timedelta(hours=12)
CONFIG = HostConfig(name=NAME, smtp="", sender=SENDER, admin="", behind_proxy=8000, backup_every=0, copy_to="away:")


def made(hour, server="us", **more):
    record = BackupRecord(f"ballot-{hour}.age", NOW + timedelta(hours=hour), 1, 4, [], hour, hour, server)
    return msgspec.structs.replace(record, **more)


def set_up(path):
    (folder := HostFolder(path)).make()
    init_keys(folder.keys, 1, NAME)
    folder.save(CONFIG)
    return folder


@pytest.fixture
def folder(tmp_path):
    return set_up(tmp_path / "data")


@pytest.fixture
def findings():
    return upkeep.CheckResults(print)


@pytest.fixture
def backups(folder, findings, monkeypatch):
    """Its database says that elections have taken four steps."""
    monkeypatch.setattr(upkeep.psycopg, "connect", lambda *_, **__: nullcontext())
    monkeypatch.setattr(backup, "progress_of", lambda _: ElectionSteps(4, []))
    servers = SimpleNamespace(postgres=SimpleNamespace(dsn="", programs=None))
    return upkeep.Backups(folder, CONFIG, servers, findings, print)


def test_the_backups_of_another_server_in_the_folder_make_none_due_and_do_not_move(folder, backups, findings, tmp_path):
    server = backup.server_id(folder, CONFIG)
    for record in (ours := made(1, server), theirs := made(2, "them", steps=9)):
        store_backup(folder.own_backups, record)
    backups.make()
    assert backups.records == [ours] and findings.all() == {"backup": ""}
    (new := tmp_path / "new").mkdir()
    backup.move_backups(folder.own_backups, new, server)
    assert (records_in(new), records_in(folder.own_backups)) == ([ours], [theirs])


def test_a_second_restore_is_not_sent_back_to_before_the_first(tmp_path):
    lost, newest = made(1, index=900, serial=300), made(4, index=30, serial=2, history="restored")
    misdated = made(3, index=20, serial=1, history="restored", at=NOW + timedelta(days=30))
    for record in (lost, misdated, newest, made(5, "them")):
        store_backup(tmp_path, record)
    assert newest_beside(tmp_path / lost.name) == newest_beside(tmp_path / newest.name) == newest


def test_a_failing_backup_disk_is_reported_and_stops_nothing(backups, findings, monkeypatch):
    def fail(*_):
        raise OSError(errno.EIO, "Input/output error")

    backups.records = [made(1)]
    backups.copy()
    assert "has no backup to copy" in findings.all()["copy"]
    monkeypatch.setattr(backup, "records_in", fail)
    backups.make()
    assert "Input/output error" in findings.all()["backup"]


def test_an_unforeseen_error_is_a_finding_too(findings):
    with findings.minding("copy"):
        raise IndexError
    assert findings.all() == {"copy": "IndexError"}


def test_a_backup_that_hangs_is_reported_until_one_works(folder, backups, findings, monkeypatch):
    monkeypatch.setattr(upkeep, "STALLED_S", 0.0)
    backups.check_for_stall()
    assert not findings.all(), "none has begun"
    store_backup(folder.own_backups, made(1, backup.server_id(folder, CONFIG)))
    backups.make()
    backups.check_for_stall()
    assert "waiting for hours" in findings.all()["backup"]
    backups.make()
    assert findings.all() == {"backup": ""}


def test_a_new_backup_ends_the_wait_after_a_failed_copy(backups, findings, monkeypatch):
    backups.records = [made(1)]
    backups.copy()
    monkeypatch.setattr(offsite, "copy_newest", lambda *_: backups.records[-1])
    backups.copy()
    assert findings.all()["copy"], "it waits"
    backups.records = [made(1), made(2)]
    backups.copy()
    assert findings.all() == {"copy": ""} and backups.copied == made(2)


def test_a_typo_in_the_settings_is_reported_and_the_server_goes_on(folder):
    printed = []
    supervisor = Supervisor(folder, CONFIG, None, printed.append)
    (folder.path / "host.json").write_text('{"mail_per_day": 2,000}')
    assert not supervisor._have_settings_changed() and not supervisor._have_settings_changed()
    assert len(printed) == 1 and "correct it with an editor" in printed[0]
    folder.save(msgspec.structs.replace(CONFIG, mail_per_day=2000))
    assert supervisor._have_settings_changed()


def test_no_server_can_start_while_an_upgrade_tries_its_copy(folder, monkeypatch):
    def copy(*_):
        raise HostError(f"taken: {is_running(folder)}")

    monkeypatch.setattr(EmbeddedPostgres, "start", lambda _: None)
    monkeypatch.setattr(EmbeddedPostgres, "programs", None)
    monkeypatch.setattr(backup, "make_backup", lambda *_: "")
    monkeypatch.setattr(changeover.dumps, "dump_command", lambda *_: ["true"])
    monkeypatch.setattr(changeover, "_copy", copy)
    with pytest.raises(HostError, match="taken: True"):
        changeover.prepare(folder)
    assert not is_running(folder)


def test_the_doctor_warns_of_what_the_server_does_not_look_after_and_still_succeeds(folder, monkeypatch):
    folder.save(msgspec.structs.replace(CONFIG, copy_to=""))
    folder.smtp_password.write_text("secret")
    for name in ("name_leads_here", "disk", "mail_login", "spf", "dkim", "dmarc"):
        monkeypatch.setattr(doctor.checks, name, lambda *_: "fine")
    for name in ("_server", "_site", "_programs", "_clock", "_backup"):
        monkeypatch.setattr(doctor, name, lambda *_: "fine")
    done = CliRunner().invoke(host, ["doctor", "--data", str(folder.path)])
    assert done.exit_code == 0, done.output
    others = [line.split()[:2] for line in done.output.splitlines() if not line.startswith("ok")]
    assert others == [["WARN", "certificate"], ["WARN", "mail"], ["WARN", "inbox"], ["WARN", "copy"]]
    folder.save(msgspec.structs.replace(CONFIG, copy_to="", sender="Club <vote@club.OnMicrosoft.com>"))
    assert ("sender", "WARN", doctor.checks.ONMICROSOFT_WARNING) in doctor.examine(folder)


def test_an_ipv6_address_gets_a_warning_only_where_docker_hides_its_clients(monkeypatch):
    checks, direct = doctor.checks, msgspec.structs.replace(CONFIG, behind_proxy=0)
    monkeypatch.setattr(checks, "addresses_of", lambda _: ["127.0.0.1", "::1"])
    monkeypatch.setattr(checks, "_is_own", lambda *_: True)
    assert "::1" in checks.name_leads_here(direct)
    monkeypatch.setenv(PID_FILE, "unused")
    assert "::1" in checks.name_leads_here(CONFIG)
    with pytest.raises(checks.Advice, match="remove the AAAA record"):
        checks.name_leads_here(direct)


def test_during_an_upgrade_the_doctor_says_to_wait(folder):
    held = os.open(folder.path, os.O_RDONLY)
    try:
        fcntl.flock(held, fcntl.LOCK_EX)
        assert "wait for it" in next(doctor.examine(folder))[2]
    finally:
        os.close(held)


def test_deleting_one_folder_never_deletes_that_of_the_service(folder, tmp_path, monkeypatch):
    other, unit, removed = set_up(tmp_path / "trial"), tmp_path / "ballot.service", []
    unit.write_text(service.unit_text("ballot", folder, CONFIG, "ballot"))
    monkeypatch.setattr(service, "require_systemd", lambda _: None)
    monkeypatch.setattr(service, "uninstall_service", removed.append)
    words = ["uninstall", "--unit", str(unit), "--delete-data", "--yes"]
    refused = CliRunner().invoke(host, [*words, "--data", str(other.path)])
    assert "nothing was changed" in refused.output and folder.has_keys and other.has_keys and not removed
    assert CliRunner().invoke(host, words).exit_code == 0 and other.has_keys and not folder.path.exists()


def test_a_restore_that_was_reading_its_backup_spares_one_that_finished_meanwhile(tmp_path, monkeypatch):
    monkeypatch.setattr(restore, "open_backup", lambda *_: set_up(folder.path))
    folder = HostFolder(tmp_path / "data")
    with pytest.raises(HostError, match="is not empty"):
        restore.restore(folder, None, "", lambda head, forecast: True)
    assert folder.has_keys and not folder.restoring.exists()


@pytest.mark.parametrize("words", [["backup", "--check"], ["restore"]])
def test_the_record_beside_a_backup_is_not_blamed_on_the_key(words, tmp_path):
    record = store_backup(tmp_path, made(1)).with_suffix(".json")
    result = CliRunner().invoke(host, [*words, str(record), "--data", str(tmp_path / "data")])
    assert "only describes a backup: give ballot-1.age" in result.output


def test_no_upgrade_clears_the_database_that_an_interrupted_undo_left_aside(folder):
    for name in ("failed", "before/pg15"):
        (folder.upgrade / name).mkdir(parents=True)
    with pytest.raises(HostError, match=r"your database is still in .*before/pg15"):
        changeover.check(folder)
