"""Brings a backup to an empty machine, without giving anybody two votes.

The elections that may have gone on after the backup are settled before the node serves anybody or does any duty.
"""

import asyncio
import os
import shutil
import tempfile
from collections.abc import Callable, Iterable
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import IO

import msgspec
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from psycopg import AsyncConnection

from ..keys.certificates import pem
from ..ledger.format.entry import Entry, EntryError
from ..node.config import Settings
from ..node.recover import Forecast, describe_loss, recover, recoveries_to_accept
from ..node.settling import finish_recovery
from ..projections.accounts.people import addresses_of
from ..projections.db.private import PrivateReader
from ..projections.db.rows import column
from ..projections.elections import committee
from ..voting.tables import ids_in
from .admins import holders_of
from .backup import BackupHead, open_backup
from .config import HostConfig, HostError, HostFolder, replace_file
from .dumps import load_dump
from .servers import host_servers, is_running

TO_REDO = (
    "Before they resume an election or open its repeat, organisers must redo these, if they came after the backup:",
    "  additions and removals of voters, corrections of addresses, and erasures",
    "  changes of dates, and withdrawals of candidates",
    "  revocations of proxies, and replacements of voting codes",
    "  in a paused election, the ticks for those who voted on paper",
    "A repeat has no notice on its ballot, so they must add that again once it is open.",
)
_EVER_HAD_A_ROLE = "select role from roles join accounts using (user_id) where tag = %s"
_SEATS = (
    "select organiser || coalesce(organisers, '') || coalesce(observers, '') from elections where election = any(%s)"
)


def require_room(folder: HostFolder) -> None:
    """Raises HostError unless the folder is empty, or has only what an interrupted restore left."""
    if not folder.restoring.exists():
        folder.require_empty()


def rehearse(file: IO[bytes], key: str) -> BackupHead:
    """Restores into a temporary folder, which serves nobody and is deleted. Raises what `restore` does."""
    heads: list[BackupHead] = []

    def confirm(head: BackupHead, forecast: Forecast) -> bool:
        if forecast.loss:
            raise HostError(describe_loss(forecast.loss))
        heads.append(head)
        return True

    # /tmp may be in memory, which a database could fill.
    with tempfile.TemporaryDirectory(prefix="ballot-", dir=os.environ.get("TMPDIR", "/var/tmp")) as scratch:
        restore(HostFolder(Path(scratch)), file, key, confirm, is_rehearsal=True)
    return heads[0]


def restore(
    folder: HostFolder,
    file: IO[bytes],
    key: str,
    confirm: Callable[[BackupHead, Forecast], bool],
    *,
    is_rehearsal: bool = False,
    pause: bool = True,
) -> list[str]:
    """Returns what happened, in sentences. Raises HostError, and what `recover` does.

    If `confirm` returns False, the folder is left as it was. After any other error, it is of use only to another
    restore.
    """
    require_room(folder)
    folder.make()
    with tempfile.TemporaryFile(dir=folder.path) as dump:
        head = open_backup(file, key, dump)
        earlier_files = _begin(folder)
        head.belongings.write_keys(folder)
        # The old key would admit access tokens of logins that were ended after the backup, until they expire.
        replace_file(folder.token_key, pem(Ed25519PrivateKey.generate()))
        # Whatever belonged to the old machine is chosen anew.
        config = msgspec.structs.replace(
            head.belongings.config, hosts=(), address="", backups="", proxy_address="", trusted_proxy=""
        )
        with host_servers(folder, config, head.postgres) as servers:
            load_dump(dump, servers.postgres.dsn, servers.postgres.programs)
            # With the old addresses it finds out whether other nodes still run.
            others = {one.node: (one.name, config.peer_port) for one in head.belongings.config.hosts}
            others.pop(config.node, None)
            settings = replace(servers.node.settings, peers=others)
            if recovery := _recover(settings, partial(confirm, head), force=is_rehearsal, pause=pause):
                report = asyncio.run(_finish(folder, head, settings, recovery))
                accepted = recoveries_to_accept(settings, recovery)
    if recovery is None:
        _remove(set(folder.path.iterdir()) - earlier_files)
        raise HostError("not restored: nothing was changed")
    folder.save(msgspec.structs.replace(config, accept_recovery=accepted or config.accept_recovery))
    folder.restoring.unlink()
    return report


def _begin(folder: HostFolder) -> set[Path]:
    """Clears what an interrupted restore left, which has never served anybody. Returns the files that stay."""
    if is_running(folder):
        raise HostError(f"another restore into {folder.path} is running: wait for it")
    require_room(folder)  # Another one may have finished while this one was reading its backup.
    _remove([folder.keys, *folder.path.glob("node[0-9]*")])
    earlier_files = set(folder.path.iterdir())
    folder.restoring.touch()
    return earlier_files


def _remove(paths: Iterable[Path]) -> None:
    for path in paths:
        if path.is_dir():
            shutil.rmtree(path)
        else:
            path.unlink(missing_ok=True)


def _recover(settings: Settings, confirm: Callable[[Forecast], bool], *, force: bool, pause: bool) -> Entry | None:
    try:
        return asyncio.run(recover(settings, force=force, confirm=confirm, restored=True, pause=pause))
    except EntryError as error:
        raise HostError(f"the log in this backup is damaged, so try an earlier backup ({error})") from error


async def _finish(folder: HostFolder, head: BackupHead, settings: Settings, recovery: Entry) -> list[str]:
    """Settles the elections, and returns what the operator is told."""
    config = head.belongings.config
    report = [
        f"Entry {recovery.index} of the log says for ever that what came after the backup is lost.",
        f"Publish its hash, by which voters' and observers' programs accept that: {recovery.hash.hex()}",
        *await finish_recovery(settings),
    ]
    if recoveries_to_accept(settings, recovery):
        report.append("The pages accept this recovery. Make any pages in one file again, with --accept-recovery.")
    async with await AsyncConnection.connect(settings.dsn, autocommit=True) as connection:
        # The first admin gets no roles again that were withdrawn.
        if await column(connection, _EVER_HAD_A_ROLE, (settings.vault().address_tag(config.admin),)):
            replace_file(folder.welcomed, config.admin.encode())
    return [*report, *_advice_for_cluster(config), *await _what_may_be_back(settings)]


def _advice_for_cluster(config: HostConfig) -> list[str]:
    """Says what a server lacks that was one of several hosts."""
    if not config.hosts:
        return []
    advice = [
        "To count an election that was already open and has no invited trustees, you may need the key of another host. "
        "Keep the other hosts' backups, which contain their keys."
    ]
    if not config.is_first:
        name = config.cluster[0].name
        advice.append(
            f"This backup is that of {config.name}, but the links in mails and letters lead to {name}. To keep them "
            f"working, let that name lead to this machine, and start the server with `ballot host install {name}`."
        )
    return advice


async def _what_may_be_back(settings: Settings) -> list[str]:
    """The backup cannot know what was withdrawn after it. So this names all that could have been."""
    said = ["Roles and seats are as in the backup. Withdraw again those that were withdrawn since:"]
    for role in ("admin", "organiser", "trustee"):
        if holders := await holders_of(settings, role):
            said.append(f"  {role}: {', '.join(holders)}")
    async with await AsyncConnection.connect(settings.dsn, autocommit=True) as connection:
        committees = await column(connection, _SEATS, (await committee.unfinished(connection),))
        users = {user for ids in committees for user in ids_in(ids)}
        if seated := await addresses_of(connection, PrivateReader(settings.vault()), users):
            said.append(f"  on the committee of an unfinished election: {', '.join(seated)}")
    return [*said, *TO_REDO]
