"""Brings a backup to an empty machine, without giving anybody two votes.

A credential is a blind signature, so one that was issued after the backup stays valid, and nothing here knows of it.
Its voter could get a second one. So an election that may have gone on after the backup is cancelled, and copied into a
new draft, which gets new keys when it opens. All of this happens before the node serves anybody or does any duty.
"""

import asyncio
import os
import secrets
import shutil
import tempfile
import time
from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import IO

import msgspec
import psycopg
from psycopg import AsyncConnection

from ..http.actions.roll_parsing import SALT_BYTES
from ..ledger.format.entry import Entry
from ..node.config import Settings
from ..node.operator import record
from ..node.recover import end_api_keys, recover, recoveries_to_accept, without_duties
from ..projections.db.private import PrivateReader, addresses_in
from ..projections.db.rows import Connection, column, select
from ..projections.elections import committee, queries, trustees
from ..projections.mail import mail_views
from ..projections.roll.copying import mixed_voters, voters_after
from ..projections.scheme import node_scheme
from ..voting import commands as c
from ..voting.drafts.documents import decode_draft, encode_draft
from ..voting.election.mail import CANCELLATION
from ..voting.life_cycle import SCHEDULED, Status
from ..voting.scheme import DEFAULT_SCHEME
from ..voting.tables import ids_in
from .admins import addresses_of, holders_of
from .backup import BackupHead, open_backup
from .config import HostError, HostFolder, replace_file
from .dumps import load_dump
from .servers import host_servers, is_running

ID_BYTES = 16
_ELECTIONS = "select election, scheme, status from elections order by drafted_at"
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
    # /tmp may be in memory, which a database could fill.
    with tempfile.TemporaryDirectory(prefix="ballot-", dir=os.environ.get("TMPDIR", "/var/tmp")) as scratch:
        restore(HostFolder(Path(scratch)), file, key, heads.append, is_rehearsal=True)
    return heads[0]


def restore(
    folder: HostFolder, file: IO[bytes], key: str, confirm: Callable[[BackupHead], None], *, is_rehearsal: bool = False
) -> list[str]:
    """Returns what happened, in sentences. `confirm` raises to leave all as it is. Raises HostError, and what `recover`
    does. After an error, the folder is of use only to another restore.
    """
    require_room(folder)
    folder.make()
    with tempfile.TemporaryFile(dir=folder.path) as dump:
        head = open_backup(file, key, dump)
        confirm(head)
        _begin(folder)
        head.belongings.write_keys(folder)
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
            recovery, said = asyncio.run(_go_on(settings, force=is_rehearsal))
            if accepted := recoveries_to_accept(settings, recovery):
                config = msgspec.structs.replace(config, accept_recovery=accepted)
                said.append("The pages accept this recovery. Make any pages in one file again, with --accept-recovery.")
            said += asyncio.run(_what_may_be_back(settings))
            with psycopg.connect(settings.dsn) as connection:
                # The first admin gets no roles again that were withdrawn.
                if connection.execute(_EVER_HAD_A_ROLE, (settings.vault().address_tag(config.admin),)).fetchone():
                    replace_file(folder.welcomed, config.admin.encode())
    folder.save(config)
    folder.restoring.unlink()
    return said


def _begin(folder: HostFolder) -> None:
    """Clears what an interrupted restore left, which has never served anybody."""
    if is_running(folder):
        raise HostError(f"another restore into {folder.path} is running: wait for it")
    require_room(folder)  # Another one may have finished while this one was asking.
    folder.restoring.touch()
    for left in (folder.keys, *folder.path.glob("node[0-9]*")):
        shutil.rmtree(left, ignore_errors=True)


async def _what_may_be_back(settings: Settings) -> list[str]:
    """The backup cannot know what was withdrawn after it. So this names all that could have been."""
    said = ["Roles and seats are as in the backup. Withdraw again those that were withdrawn since:"]
    for role in ("admin", "organiser", "trustee"):
        if holders := await holders_of(settings, role):
            said.append(f"  {role}: {', '.join(holders)}")
    async with await AsyncConnection.connect(settings.dsn, autocommit=True) as connection:
        committees = await column(connection, _SEATS, (await committee.unfinished(connection),))
        if seated := await addresses_of(settings, connection, {user for ids in committees for user in ids_in(ids)}):
            said.append(f"  on the committee of an unfinished election: {', '.join(seated)}")
    return [
        *said,
        "Voting codes that were replaced since are valid again, also in the copy of a cancelled election: its "
        "organiser must replace them again before opening it. People who were erased since must be erased again.",
    ]


async def _go_on(settings: Settings, *, force: bool) -> tuple[Entry, list[str]]:
    """Recovers, and settles the elections. Returns the recovery's entry, and what the operator is told."""
    entry = await recover(settings, force=force, confirm=lambda plan: True, restored=True)
    assert entry is not None
    said = [
        f"Entry {entry.index} of the public log says for ever that what came after the backup is lost.",
        f"Publish its hash, by which voters' and observers' programs accept that: {entry.hash.hex()}",
        "Whoever audits this log needs version 0.2.0 or later.",
    ]
    async with (
        without_duties(settings, entry.index),
        await AsyncConnection.connect(settings.dsn, autocommit=True) as connection,
    ):
        said.append(await end_api_keys(settings))
        for election, scheme, status in await select(connection, _ELECTIONS):
            if Status(status) in node_scheme(scheme or DEFAULT_SCHEME).endangered_by_restore:
                said.append(await _settle(settings, connection, election))
    return entry, said


async def _settle(settings: Settings, connection: Connection, name: bytes) -> str:
    """Lets an election go on, makes it a draft, or cancels and copies it. Says which."""
    election, now_us = await queries.election(connection, name), time.time_ns() // 1000
    assert election is not None and election.draft is not None, "an opening shows the draft"
    draft = election.with_dates(decode_draft(election.draft))
    if election.status == SCHEDULED and now_us < draft.opens_us and not draft.way:
        # It may have been started early after the backup, and its registrar's keys may have signed credentials. With
        # codes, this would need the code file.
        await record(settings, c.TakeOpeningBack(secrets.token_bytes(ID_BYTES), name, election.organiser))
        return f'"{draft.title}" had not begun, and is a draft again: ITS ORGANISER MUST OPEN IT AGAIN.'
    scheme = node_scheme(draft.scheme or DEFAULT_SCHEME)
    if (cancellation := await scheme.cancellation_after_restore(connection, election, draft)) is None:
        return f'"{draft.title}" goes on: nobody can have voted in it after the backup.'
    await record(settings, cancellation)
    if is_mailed := await mail_views.is_known_to_voters(connection, name):
        await record(settings, c.OrderMail(secrets.token_bytes(ID_BYTES), name, election.organiser, CANCELLATION))
    copy, closes_us = secrets.token_bytes(ID_BYTES), draft.closes_us if draft.closes_us > now_us else 0
    document = encode_draft(msgspec.structs.replace(draft, opens_us=0, closes_us=closes_us))
    await record(settings, c.DraftElection(copy, election.organiser, document))
    for commands in (_voters, _trustees):
        for command in await commands(settings, connection, election, copy):
            await record(settings, command)
    reason = "it may have been counted" if election.closed_at else "people may have voted"
    return (
        f'"{draft.title}" is cancelled, because {reason} after the backup. '
        "Its organiser has a copy with the same voters, to check and to open: everybody votes again. "
        + ("Voters with an address are mailed when the server starts." if is_mailed else "TELL THE VOTERS.")
    )


async def _voters(
    settings: Settings, connection: Connection, election: queries.ElectionRow, copy: bytes
) -> Sequence[c.Command]:
    private, commands = PrivateReader(settings.vault()), []
    read_page = partial(voters_after, connection, private, election.election)
    async for voters in mixed_voters(read_page, settings.vault(), copy):
        # A code file knows a voter by the id, and so does the organiser if there is no private part.
        added = [
            msgspec.structs.replace(one, voter=secrets.token_bytes(ID_BYTES), salt=secrets.token_bytes(SALT_BYTES))
            if one.tag and not one.key
            else one
            for one in voters
        ]
        commands.append(c.AddVoters(secrets.token_bytes(ID_BYTES), copy, election.organiser, added))
    return commands


async def _trustees(
    settings: Settings, connection: Connection, election: queries.ElectionRow, copy: bytes
) -> Sequence[c.Command]:
    """They make new keys: the old ones may have been released."""
    found = (await trustees.of(connection, [election.election]))[election.election]
    names = {trustee.invited_at: trustee.name for trustee in found if trustee.invited_at}
    invitations = await PrivateReader(settings.vault()).entries(connection, names)
    return [
        c.InviteTrustee(
            secrets.token_bytes(ID_BYTES),
            copy,
            election.organiser,
            secrets.token_bytes(ID_BYTES),
            invited.tag,
            invited.address,
            names[at],
        )
        for at, entry in sorted(invitations.items())
        for invited in addresses_in(entry)
    ]
