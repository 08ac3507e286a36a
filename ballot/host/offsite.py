"""Copies of the backups on another machine, through rclone (https://rclone.org).

Nothing is mirrored, because a new or damaged server would then erase the copies that it needs. The newest backup is
added, and only when it has arrived whole are those deleted that their own records show to be outdated.
"""

import configparser
import io
import os
import re
import secrets
import signal
import subprocess
import tempfile
from pathlib import Path

import msgspec

from ..local.guard import CHILDREN
from .backup import checked_hash, exclusively, own_records, usable_folder
from .config import HostConfig, HostError, HostFolder
from .remotes import Storage, read_remotes, storage_of
from .retention import BackupRecord, outdated, read_records

TIMEOUT_S = 6 * 3600.0
FOLDER_NOT_FOUND = 3
OPTIONS = ("--ask-password=false", "--contimeout=20s", "--timeout=2m", "--retries=1", "--low-level-retries=3")
# A backup that can link votes must not live on in a wastebasket.
NO_TRASH = {
    "RCLONE_DRIVE_USE_TRASH": "false",
    **{f"RCLONE_{service}_HARD_DELETE": "true" for service in ("B2", "JOTTACLOUD", "MEGA", "SUGARSYNC", "YANDEX")},
}


class _File(msgspec.Struct, rename="pascal"):
    name: str
    size: int


def _rclone(settings: Path | None, *words: str, given: str = "", may_be_missing: bool = False) -> str:
    """What it prints. Without `settings` it has those of whoever runs this. Raises HostError."""
    own = {"RCLONE_CONFIG": str(settings), "HOME": str(settings.parent)} if settings else {}
    if settings and all(remote.get("drive_type") != "personal" for remote in read_remotes(settings).values()):
        own["RCLONE_ONEDRIVE_HARD_DELETE"] = "true"  # A personal OneDrive would refuse to delete at all.
    command, pipe = ["rclone", *OPTIONS, *words], subprocess.PIPE
    try:
        process = subprocess.Popen(
            command, stdin=pipe, stdout=pipe, stderr=pipe, text=True, env=os.environ | NO_TRASH | own, cwd="/"
        )
    except FileNotFoundError:
        raise HostError("backups cannot be copied without rclone: apt install rclone") from None
    CHILDREN.watch(process.pid, signal.SIGTERM)
    try:
        printed, errors = process.communicate(given, TIMEOUT_S)
    except subprocess.TimeoutExpired:
        process.kill()
        printed, errors = process.communicate()[0], "it took too long"
    if may_be_missing and process.returncode == FOLDER_NOT_FOUND:
        return ""
    if process.returncode:
        reason = re.sub(r"^[\d/]+ [\d:]+ ", "", errors.strip().rpartition("\n")[2])
        raise HostError(f"rclone failed ({reason}): {_remedy(reason)}")
    return printed


def _remedy(reason: str) -> str:
    if "read-only file system" in reason:
        return "mount its disk for writing, and run `ballot host install`, which lets the service write there"
    if "permission denied" in reason:
        return "let the server's user write there"
    return (
        "see that the place is there and has room, or correct it with `rclone config` and give it to "
        "`ballot host install --copy-to` again"
    )


def _storage(folder: HostFolder, config: HostConfig) -> list[Storage]:
    return storage_of(read_remotes(folder.rclone_config), config.copy_to) if config.copy_to else []


def local_folders(folder: HostFolder, config: HostConfig) -> list[Path]:
    """The folders of this machine that the copies go to, such as that of a mounted network disk."""
    return [Path("/", storage.path) for storage in _storage(folder, config) if storage.kind == "local"]


def trash_warning(folder: HostFolder, config: HostConfig) -> str:
    """Empty if the remote is of a kind that deletes for good."""
    for storage in _storage(folder, config):
        if remedy := storage.trash_remedy:
            return f"{config.copy_to} may keep deleted backups, which can link votes to voters: {remedy}"
    return ""


def read_place(text: str) -> str:
    """Raises HostError. The text is not quoted: rclone's connection strings may have a password."""
    if text and not re.match(r"\w[\w.+@ -]*:(?!//)", text):
        raise HostError("--copy-to takes NAME:FOLDER, where NAME is a remote that you made with `rclone config`")
    return text


def settings_for(folder: HostFolder, place: str) -> bytes:
    """Of the operator's settings for rclone, those that lead to `place`. They are tried. Raises HostError."""
    remotes = msgspec.json.decode(_rclone(None, "config", "dump"), type=dict[str, dict[str, str]])
    names = [place.partition(":")[0]]
    if names[0] in remotes:
        for name in names:  # A remote may be built on others.
            built_on = " ".join(remotes[name].get(key, "") for key in ("remote", "upstreams"))
            names += [other for other in remotes if other not in names and f"{other}:" in built_on]
        parser, text = configparser.ConfigParser(interpolation=None), io.StringIO()
        parser.read_dict({name: remotes[name] for name in names})
        parser.write(text)
        settings = text.getvalue().encode()
    elif folder.rclone_config.exists() and f"[{names[0]}]".encode() in folder.rclone_config.read_bytes():
        settings = folder.rclone_config.read_bytes()
    else:
        raise HostError(f"rclone has no remote named {names[0]}: make it with `rclone config`")
    with tempfile.TemporaryDirectory() as scratch:
        (file := Path(scratch, "rclone.conf")).write_bytes(settings)
        trial = _inside(place, f"trial-{secrets.token_hex(4)}")
        _rclone(file, "rcat", trial, given="Can backups be written and deleted here?\n")
        _rclone(file, "deletefile", trial)
        return file.read_bytes()  # It may have renewed a token.


def _inside(place: str, name: str) -> str:
    return place + name if place.endswith((":", "/")) else f"{place}/{name}"


def copies(folder: HostFolder, config: HostConfig) -> dict[str, int]:
    """The size of each file there. Raises HostError."""
    words = ("lsjson", "--files-only", "--no-modtime", "--no-mimetype", config.copy_to)
    listed = _rclone(folder.rclone_config, *words, may_be_missing=True) or "[]"
    return {file.name: file.size for file in msgspec.json.decode(listed, type=list[_File])}


def is_intact(folder: HostFolder, config: HostConfig, record: BackupRecord) -> bool:
    """Reads the copy back, since few remotes know a file's hash. Raises HostError, OSError."""
    expected = checked_hash(folder, config, record)
    words = ("hashsum", "sha256", "--download", _inside(config.copy_to, record.name))
    return _rclone(folder.rclone_config, *words, may_be_missing=True).split()[:1] == [expected]


def takes_interim(folder: HostFolder, config: HostConfig) -> bool:
    """Says whether the remote gets interim backups. A trash would collect them by the hundred."""
    return not trash_warning(folder, config)


def copy_newest(folder: HostFolder, config: HostConfig, *, interim: bool = False) -> BackupRecord:
    """Copies the newest usual backup, or with `interim` the newest of all, and returns its record.

    It also replaces a damaged copy of that backup. Raises HostError, OSError.
    """
    backups, settings, place = usable_folder(folder, config), folder.rclone_config, config.copy_to
    with exclusively(folder, "copy"), tempfile.TemporaryDirectory() as fetched:
        if not (records := [record for record in own_records(folder, config) if interim or not record.interim]):
            raise HostError(f"{backups} has no backup to copy: run `ballot host backup`")
        newest = records[-1]
        checked_hash(folder, config, newest)  # A damaged backup must not replace a good copy.
        # The record goes first and is deleted last: without it, a backup would stay there for ever.
        for name in (newest.record_name, newest.name):
            _rclone(settings, "copyto", "--size-only", str(backups / name), _inside(place, name))
        if not is_intact(folder, config, newest):
            _rclone(settings, "copyto", "--ignore-times", str(backups / newest.name), _inside(place, newest.name))
            if not is_intact(folder, config, newest):
                raise HostError(f"{newest.name} did not arrive whole in {place}: see that there is room")
        there = copies(folder, config)
        _rclone(settings, "copy", "--max-depth=1", "--include=/ballot-*.json", place, fetched)
        remote_records = read_records(Path(fetched))
        broken = {record.name for record in remote_records if there.get(record.name) != record.size}
        old = outdated(remote_records, newest, broken)
        for names in ([record.name for record in old if record.name in there], [record.record_name for record in old]):
            if names:
                _rclone(settings, "delete", "--files-from-raw=-", place, given="\n".join(names))
    return newest
