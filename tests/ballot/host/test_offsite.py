"""Copies of backups, through a real rclone."""

import re
import socket
import subprocess
from datetime import UTC, datetime, timedelta
from hashlib import sha256
from pathlib import Path

import pytest
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from msgspec.structs import replace

from ballot.host import backup, doctor, interim, offsite, upkeep
from ballot.host.checks import Advice
from ballot.host.config import HostConfig, HostError, HostFolder
from ballot.host.remotes import storage_of
from ballot.host.retention import BackupRecord, records_in
from ballot.host.service import unit_text
from ballot.local.ports import free_port
from tests.support.hosting import needs_partners, store_backup, wait_until

pytestmark = [needs_partners, pytest.mark.slow]

CONFIG = HostConfig(name="vote.example.org", smtp="", sender="", admin="", copy_to="away:our backups")
SERVER = "us"


def made(index: int, *linkable: str, history: str = "") -> BackupRecord:
    at = datetime(2027, 3, 1, tzinfo=UTC)
    return BackupRecord(f"ballot-{index}.age", at, 10, 0, list(linkable), index, index, SERVER, history)


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> HostFolder:
    (own := tmp_path / "rclone.conf").write_text(
        f"[away]\ntype = alias\nremote = disk:{tmp_path}/away\n[disk]\ntype = local\n[holiday]\ntype = local\n"
    )
    monkeypatch.setenv("RCLONE_CONFIG", str(own))
    monkeypatch.setattr(backup, "server_id", lambda folder, config: SERVER)
    folder = HostFolder(tmp_path / "data")
    folder.keys.mkdir(parents=True)
    folder.rclone_config.write_bytes(offsite.settings_for(folder, CONFIG.copy_to))
    own.unlink()
    return folder


def test_the_server_gets_only_the_remotes_that_it_needs(folder: HostFolder, tmp_path: Path) -> None:
    assert "[disk]" in folder.rclone_config.read_text() and "holiday" not in folder.rclone_config.read_text()
    assert offsite.copies(folder, CONFIG) == {}
    with pytest.raises(HostError, match="no remote named holiday"):
        offsite.settings_for(folder, "holiday:photos")
    (tmp_path / "away" / "file").touch()
    with pytest.raises(HostError, match=r"rclone failed .*not a directory"):
        offsite.settings_for(folder, "away:file/below")


def test_a_copy_that_can_link_votes_goes_only_when_a_later_one_has_arrived(folder: HostFolder, tmp_path: Path) -> None:
    away, before, during, after = tmp_path / "away" / "our backups", made(1), made(2, "board"), made(3)
    store_backup(away, before)
    (away / "notes.txt").write_text("ours")
    store_backup(folder.own_backups, during)
    assert offsite.copy_newest(folder, CONFIG) == during
    store_backup(folder.own_backups, after)
    (away / after.name / "in the way").mkdir(parents=True)
    with pytest.raises(HostError):
        offsite.copy_newest(folder, CONFIG)
    assert records_in(away) == [before, during]
    (away / after.name).rename(tmp_path / "out of the way")
    offsite.copy_newest(folder, CONFIG)
    assert records_in(away) == [before, after] and len(list(away.iterdir())) == 5


def test_a_restored_server_erases_no_copy_of_the_lost_one(folder: HostFolder, tmp_path: Path) -> None:
    store_backup(away := tmp_path / "away" / "our backups", made(9, "board"))
    store_backup(folder.own_backups, made(5, history="restored"))
    offsite.copy_newest(folder, CONFIG)
    assert len(records_in(away)) == 2


def test_the_doctor_replaces_a_damaged_copy_but_never_with_a_damaged_backup(folder, tmp_path):
    record = replace(made(1), sha256=sha256(bytes(10)).hexdigest())
    own, copy = store_backup(folder.own_backups, record), store_backup(tmp_path / "away" / "our backups", record)
    copy.write_bytes(b"0123456789")
    with pytest.raises(Advice, match="was damaged"):
        doctor._copy(folder, CONFIG, record.at)
    assert "its hash is right" in doctor._copy(folder, CONFIG, record.at)
    own.write_bytes(b"0123456789")
    with pytest.raises(HostError, match="is damaged: check that disk"):
        offsite.copy_newest(folder, CONFIG)
    assert copy.read_bytes() == bytes(10)


def made_interim(index: int) -> BackupRecord:
    return replace(made(index, "board"), interim=True)


def copy_all(folder: HostFolder, *records: BackupRecord) -> upkeep.Backups:
    """Stores these backups, and lets a server that has just started copy for as long as it wants to."""
    findings = upkeep.CheckResults(print)
    backups = upkeep.Backups(folder, CONFIG, None, findings, print)
    for record in records:
        store_backup(folder.own_backups, record)
    backups.records = records_in(folder.own_backups)
    for _ in range(3):
        backups.copy()
    assert findings.all() == {"copy": ""}
    return backups


def test_an_interim_backup_never_takes_the_place_of_the_usual_copy(folder, tmp_path):
    away = tmp_path / "away" / "our backups"
    copy_all(folder, made(1), made_interim(2))
    store_backup(away, made_interim(3)).unlink()  # A crash came between the record and the file.
    assert copy_all(folder, made_interim(4)).copied == made_interim(4)
    assert records_in(away) == [made(1), made_interim(2), made_interim(4)] and len(list(away.iterdir())) == 6
    copy_all(folder, made(5, "board"), made_interim(6))
    assert records_in(away) == [made(1), made(5, "board"), made_interim(6)] and len(list(away.iterdir())) == 6


def test_interim_copies_keep_their_pace_but_a_usual_one_does_not_wait(folder, tmp_path, monkeypatch):
    monkeypatch.setattr(interim, "SHORTEST_PAUSE_S", 3600)
    backups = copy_all(folder, made(1), made_interim(2))
    for record, copied in ((made_interim(3), made_interim(2)), (made(4), made(4)), (made_interim(5), made_interim(5))):
        store_backup(folder.own_backups, record)
        backups.records.append(record)
        backups.copy()
        assert backups.copied == copied


def test_a_remote_with_a_trash_gets_only_the_usual_backups(folder, tmp_path, monkeypatch):
    monkeypatch.setattr("ballot.host.remotes.DELETE_FOR_GOOD", ())
    assert copy_all(folder, made(1), made_interim(2)).copied == made(1)
    assert records_in(tmp_path / "away" / "our backups") == [made(1)]
    assert "its hash is right" in doctor._copy(folder, CONFIG, made(1).at)
    with pytest.raises(Advice, match="it is not copied"):
        doctor._interim(folder, CONFIG)


def test_the_doctor_checks_the_usual_copy_behind_an_interim_one(folder, tmp_path):
    away = tmp_path / "away" / "our backups"
    newest = replace(made_interim(2), at=made(1).at + timedelta(days=2))
    copy_all(folder, made(1), newest)
    with pytest.raises(HostError, match="lacks the daily backup"):
        doctor._copy(folder, CONFIG, newest.at)
    for record in (made(1), newest):
        (away / record.name).write_bytes(b"0123456789")
        with pytest.raises(Advice, match=f"{record.name} was damaged"):
            doctor._copy(folder, CONFIG, made(1).at)
    assert f"of {newest.at:%Y-%m-%d}" in doctor._copy(folder, CONFIG, made(1).at)


def test_the_service_may_write_to_the_folder_of_a_local_remote(folder, tmp_path):
    assert f' "-{tmp_path}/away/our backups"\n' in unit_text("ballot", folder, CONFIG, "ballot")
    assert offsite.trash_warning(folder, CONFIG) == ""


REMOTES = {
    "nas": {"type": "local"},
    "secret": {"type": "crypt", "remote": "/mnt/nas/secret"},
    "home": {"type": "onedrive", "drive_type": "personal"},
    "work": {"type": "onedrive", "drive_type": "business"},
    "cloud": {"type": "webdav", "vendor": "nextcloud"},
    "bucket": {"type": "s3"},
    "both": {"type": "union", "upstreams": 'bucket:votes "nas:/mnt/our nas" home:old:ro'},
    "loop": {"type": "alias", "remote": "loop:"},
}


@pytest.mark.parametrize(
    ("place", "found"),
    [
        ("nas:/mnt/nas", [("local", "/mnt/nas")]),
        ("secret:ballot", [("local", "/mnt/nas/secret")]),
        ("both:ballot", [("s3", "votes"), ("local", "/mnt/our nas")]),
        ("loop:", []),
    ],
)
def test_a_remote_is_followed_to_where_it_stores(place, found):
    assert [(storage.kind, storage.path) for storage in storage_of(REMOTES, place)] == found


@pytest.mark.parametrize(
    ("name", "remedy"), [("home", "its trash"), ("cloud", "its trash"), ("work", "1.67"), ("bucket", "versioning")]
)
def test_a_remote_that_keeps_deleted_backups_has_a_remedy(name, remedy):
    [storage] = storage_of(REMOTES, f"{name}:ballot")
    assert remedy in storage.trash_remedy


def test_the_manuals_sftp_remote_takes_the_backups(folder, tmp_path):
    key, port, away = Ed25519PrivateKey.generate(), free_port(), tmp_path / "sftp"
    private = key.private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.OpenSSH, serialization.NoEncryption()
    )
    (tmp_path / "key").write_bytes(private)
    public = key.public_key().public_bytes(serialization.Encoding.OpenSSH, serialization.PublicFormat.OpenSSH)
    (tmp_path / "key.pub").write_bytes(public)
    manual = (Path(__file__).parents[3] / "docs/run/backups.md").read_text()
    [line] = re.findall("^rclone config create away sftp .*", manual, re.MULTILINE)
    line = line.replace("backup.example.org", f"127.0.0.1 port={port}").replace("/root/.ssh/backup", f"{tmp_path}/key")
    subprocess.run(line, shell=True, check=True, capture_output=True)

    away.mkdir()
    keys = [f"--key={tmp_path}/key", f"--authorized-keys={tmp_path}/key.pub"]
    with subprocess.Popen(["rclone", "serve", "sftp", "--quiet", f"--addr=127.0.0.1:{port}", *keys, away]) as server:
        try:
            wait_until(lambda: socket.create_connection(("127.0.0.1", port)).close() is None)
            folder.rclone_config.write_bytes(offsite.settings_for(folder, "away:ballot"))
            (tmp_path / "key").unlink()
            store_backup(folder.own_backups, made(1))
            offsite.copy_newest(folder, replace(CONFIG, copy_to="away:ballot"))
        finally:
            server.terminate()
    assert records_in(away / "ballot") == [made(1)]
