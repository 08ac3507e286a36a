"""Backups: one file, encrypted with age (https://age-encryption.org) to a key that the server does not have.

Inside are one line of JSON with settings and keys, and then what `pg_dump -Fc` writes. Beside each lies a small record
that says nothing private, because the server cannot look into its own backups.
"""

import asyncio
import fcntl
import os
import shutil
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime, timedelta
from hashlib import file_digest, sha256
from pathlib import Path
from typing import IO, Any

import msgspec
import psycopg
import pyrage

from .. import __version__
from ..client.files import sync_folder
from ..keys.make import GENESIS_FILE, load_genesis
from ..ledger.store.damage import CORRUPTION
from ..ledger.store.diagnosis import reason_of
from ..ledger.store.indexes import MAX_REPAIRS, repair
from ..ledger.store.maintenance import MAINTENANCE_LOCK, RETRY_S
from ..voting.scheme import schemes
from .checks import DAMAGE_REMEDY
from .config import Belongings, HostConfig, HostError, HostFolder, replace_file
from .dumps import dump_command, private_file
from .health import NO_ANSWER, ledger_status
from .log_check import find_damage
from .retention import BackupRecord, ElectionSteps, outdated, read_records, records_in
from .servers import node_settings

KEY_PREFIX, KEY_LENGTH = "AGE-SECRET-KEY-1", 74

# The backup before a migration runs these on the schema of every earlier release. Where `elections` does not have a
# column yet, its name resolves to the one in `missing`.
_PROGRESS = """
select progress.* from (select null::text as scheme) as missing, lateral (
    select coalesce(sum(num_nonnulls(opened_at, closed_at, erased_at, tally_at)), 0),
           coalesce(array_agg(encode(election, 'hex')) filter (
               where (cast_count > 0 or scheme = any(%s)) and erased_at is null), '{}')
    from elections) as progress"""
_LAST_RECOVERY = "select header from ledger_entry where kind = 'ClusterRecovered' order by index desc limit 1"


class BackupHead(msgspec.Struct, frozen=True):
    """The first line of a backup. `version` is this software's, `postgres` that of the program that made the dump."""

    version: str
    at: datetime
    postgres: int
    belongings: Belongings


def new_key() -> tuple[str, str]:
    """The secret half and the public one."""
    identity = pyrage.x25519.Identity.generate()
    return str(identity), str(identity.to_public())


def recipient_of(key: str) -> Any:
    """Raises HostError."""
    try:
        return pyrage.x25519.Recipient.from_str(key)
    except pyrage.RecipientError:
        # It is not quoted: it may be the secret half.
        raise HostError("--backup-key takes the public half of an age key, age1..., or the word new") from None


def progress_of(connection: psycopg.Connection[Any]) -> ElectionSteps:
    with_key = [name for name, scheme in schemes().items() if scheme.opening_has_key]
    [row] = connection.execute(_PROGRESS, (with_key,))
    return ElectionSteps(*row)


def history_of(connection: psycopg.Connection[Any]) -> str:
    """Returns a name for the log since its last restore, or "" if it has had none."""
    recovery = connection.execute(_LAST_RECOVERY).fetchone()
    return sha256(recovery[0]).hexdigest()[:16] if recovery else ""


def server_time(folder: HostFolder, config: HostConfig) -> datetime:
    """The time without a jump that the node has not followed. People take the latest date for the newest backup."""
    jump_us = 0
    with suppress(HostError, *NO_ANSWER):
        jump_us = ledger_status(node_settings(folder, config)).clock.jump_us
    return datetime.now(UTC) - timedelta(microseconds=jump_us)


def usable_folder(folder: HostFolder, config: HostConfig) -> Path:
    """The chosen folder for backups. While its disk is away, they wait in the server's own."""
    chosen = folder.backups(config)
    return chosen if os.access(chosen, os.W_OK) else folder.own_backups


def server_id(folder: HostFolder, config: HostConfig) -> str:
    """It tells this server's backups from those of others who use the same folder."""
    return f"{load_genesis(folder.keys / GENESIS_FILE).hash.hex()[:16]}-{config.node}"


def own_records(folder: HostFolder, config: HostConfig) -> list[BackupRecord]:
    """This server's whole backups in the folder that it uses now, the oldest first."""
    return records_in(usable_folder(folder, config), server_id(folder, config))


def make_backup(folder: HostFolder, config: HostConfig, dsn: str, programs: Path, *, interim: bool = False) -> Path:
    """Makes one while the node goes on, and deletes outdated ones. A damaged index is recreated on the way.

    It refuses to make an interim backup of a damaged log, because nothing would delete it. Raises HostError,
    StorageDamaged, OSError, psycopg.Error.
    """
    for _ in range(MAX_REPAIRS):
        try:
            return _make_backup(folder, config, dsn, programs, interim=interim)
        except CORRUPTION as error:
            asyncio.run(repair(dsn, reason_of(error)))
    return _make_backup(folder, config, dsn, programs, interim=interim)


def _make_backup(folder: HostFolder, config: HostConfig, dsn: str, programs: Path, *, interim: bool) -> Path:
    backups = usable_folder(folder, config)
    backups.mkdir(mode=0o700, exist_ok=True)
    server = server_id(folder, config)
    with exclusively(folder, "backup"), _without_maintenance(dsn), psycopg.connect(dsn) as connection:
        move_backups(folder.own_backups, backups, server)
        # The record must speak of the very moment that the dump has.
        connection.isolation_level = psycopg.IsolationLevel.REPEATABLE_READ
        at = server_time(folder, config)
        [(snapshot,)] = connection.execute("select pg_export_snapshot()")
        [(index,)] = connection.execute("select max(index) from ledger_entry")
        damage = find_damage(folder, dsn, snapshot)
        if damage and interim:
            raise HostError(f"the log is damaged, because {damage}. {DAMAGE_REMEDY}")
        progress, earlier = progress_of(connection), read_records(backups)
        postgres = connection.info.server_version // 10_000
        head = BackupHead(__version__, at, postgres, Belongings.of(config, folder.keys))
        file, draft = backups / f"ballot-{at:%Y%m%d-%H%M%S-%f}.age", backups / f".ballot-draft-{server}"
        try:
            _write(draft, head, [*dump_command(programs, dsn), f"--snapshot={snapshot}"])
            record = BackupRecord(
                file.name,
                at,
                draft.stat().st_size,
                *progress,
                index=index or 0,
                serial=1 + max((record.serial for record in earlier), default=0),
                server=server,
                history=history_of(connection),
                sha256=hash_of(draft),
                key=config.backup_key,
                damage=damage,
                interim=interim,
            )
            replace_file(backups / record.record_name, msgspec.json.encode(record))
            draft.rename(file)
        finally:
            draft.unlink(missing_ok=True)
        sync_folder(backups)
        broken = {old.name for old in earlier} - {whole.name for whole in records_in(backups)}
        for old in outdated(earlier, record, broken):
            (backups / old.name).unlink(missing_ok=True)
            (backups / old.record_name).unlink()
    return file


@contextmanager
def _without_maintenance(dsn: str) -> Iterator[None]:
    """Waits for a purge or a rebuild to end, and keeps the next purge off. They replace tables that a dump needs."""
    with psycopg.connect(dsn, autocommit=True) as connection:
        # A statement that waited for the lock would hold a snapshot, for whose end the purge waits in turn.
        while connection.execute("select pg_try_advisory_lock(%s)", (MAINTENANCE_LOCK,)).fetchone() != (True,):
            time.sleep(RETRY_S)
        yield


def hash_of(file: Path) -> str:
    with file.open("rb") as content:
        return file_digest(content, "sha256").hexdigest()


def checked_hash(folder: HostFolder, config: HostConfig, record: BackupRecord) -> str:
    """The hash of one of this server's backups. Raises HostError if it has changed since it was made, and OSError."""
    found = hash_of(file := usable_folder(folder, config) / record.name)
    if record.sha256 not in ("", found):
        raise HostError(f"{file} is damaged: check that disk, and run `ballot host backup`")
    return found


def move_backups(source: Path, target: Path, server: str) -> None:
    """Brings a server's backups to where new ones are made: only there are they deleted in time. Raises OSError."""
    if not source.is_dir() or source.samefile(target):
        return
    for record in read_records(source):
        if not record.is_of(server):
            continue
        files = [file for file in (source / record.record_name, source / record.name) if file.exists()]
        for file in files:
            with file.open("rb") as original, private_file(target / file.name) as copy:
                shutil.copyfileobj(original, copy)
        sync_folder(target)
        for file in reversed(files):
            file.unlink()


@contextmanager
def exclusively(folder: HostFolder, work: str) -> Iterator[None]:
    """Waits until no other process does this work."""
    with (folder.path / f"{work}.lock").open("a") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


class _Headed:
    """Reads `head`, and then the stream."""

    def __init__(self, head: bytes, stream: IO[bytes]) -> None:
        self._head, self._stream = head, stream

    def read(self, size: int) -> bytes:
        part, self._head = self._head[:size], self._head[size:]
        return part or self._stream.read(size)


def _write(file: Path, head: BackupHead, dump: list[str]) -> None:
    recipient = recipient_of(head.belongings.config.backup_key)
    with private_file(file) as out, subprocess.Popen(dump, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as process:
        assert process.stdout is not None
        try:
            pyrage.encrypt_io(_Headed(msgspec.json.encode(head) + b"\n", process.stdout), out, [recipient])
        except pyrage.EncryptError as error:
            raise HostError(f"the backup could not be written ({error}): make room in {file.parent}") from error
        _, said = process.communicate()
        if process.returncode:
            raise HostError(f"the database could not be read for the backup: {said.decode(errors='replace').strip()}")


def _identity(typed: str) -> Any:
    """Raises HostError, which names the mistake without quoting the key."""
    key = "".join(typed.split()).upper()
    try:
        return pyrage.x25519.Identity.from_str(key)
    except pyrage.IdentityError:
        if not key.startswith(KEY_PREFIX):
            mistake = f"this is not a backup key, which begins with {KEY_PREFIX}"
        elif len(key) != KEY_LENGTH:
            mistake = f"this key has {len(key)} characters, but a backup key has {KEY_LENGTH}"
        else:
            mistake = (
                "a character of this key is mistyped, as its checksum shows: compare it again (0 is always a zero)"
            )
        raise HostError(mistake) from None


def open_backup(file: IO[bytes], key: str, plain: IO[bytes]) -> BackupHead:
    """Decrypts all of it into `plain`, which then stands at the dump. Raises HostError."""
    identity = _identity(key)
    try:
        pyrage.decrypt_io(file, plain, [identity])
        plain.seek(0)
        return msgspec.json.decode(plain.readline(), type=BackupHead)
    except (pyrage.DecryptError, OSError, msgspec.MsgspecError) as error:
        raise HostError(f"this key does not open a whole backup here ({error}): try another copy or key") from error
