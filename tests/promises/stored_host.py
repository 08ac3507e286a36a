"""Keeps the folder of a real `ballot host`, for later versions to upgrade: `python -m tests.promises.stored_host FILE`.

The host has counted one election. In a second, which is still open, Ada has voted. Since 0.4.0 it also has the
elections of `stored_contests.py` and an export, since 0.5.0 those of `stored_corrections.py`, since 0.6.0 those of
`stored_session.py`, and since 0.8.0 those of `stored_schemes.py`. PostgreSQL's own files would fit only one of its
versions and one kind of processor, so a dump takes their place. Of the backups, only the newest is kept. Nothing in the
file is a secret of anybody.
"""

import asyncio
import json
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from ballot.client.wallet import MemoryStore
from ballot.ledger.format.base64url import b64
from ballot.local.embedded import EmbeddedPostgres
from tests.promises.archives import write_archive
from tests.promises.stored_contests import hold_contests
from tests.promises.stored_corrections import hold_corrections
from tests.promises.stored_schemes import open_each_scheme, vote_in_each
from tests.promises.stored_session import hold_session_and_tidy
from tests.support.club import sitting
from tests.support.hosting import backup_key, outside_world


async def hold(outside, machine, kept):
    async with sitting(outside, machine) as club:
        await club.vote("ada@example.org", counted := await club.open("counted"))
        await club.count(counted)
        await club.vote("ada@example.org", still_open := await club.open("open"))
        (kept / "contests.json").write_text(json.dumps(await hold_contests(club)))
        (kept / "corrections.json").write_text(json.dumps(await hold_corrections(club)))
        (kept / "session.json").write_text(json.dumps(await hold_session_and_tidy(club)))
        await open_each_scheme(club, kept / "schemes")
        await club.log(MemoryStore()).checkpoint(at_least=club.admin.index)  # An export ends at the newest one.
        (kept / "export").write_bytes((await club.admin.ask("GET", "/api/ledger/export")).body)
    return {"counted": b64(counted), "open": b64(still_open)}


async def vote_after_backup(outside, machine, kept):
    async with sitting(outside, machine) as club:
        await vote_in_each(club, kept / "schemes", "lost", 2)


def dump(home):
    postgres = EmbeddedPostgres(home)
    postgres.start()
    try:
        return subprocess.check_output([postgres.programs / "pg_dump", "--format=custom", "-Z0", postgres.dsn])
    finally:
        postgres.stop()


def keep(file):
    with outside_world() as outside, tempfile.TemporaryDirectory() as name:
        kept, machine = Path(name), outside.machine("host")
        machine.run("localhost", "--behind-proxy", str(outside.port()), *outside.options)
        (kept / "elections.json").write_text(json.dumps(asyncio.run(hold(outside, machine, kept))))
        newest = Path(machine.ballot_host("backup").strip())
        asyncio.run(vote_after_backup(outside, machine, kept))
        machine.stop()
        (kept / "backup.key").write_text(backup_key(machine.output.read_text()))
        (kept / "database").write_bytes(dump(machine.folder.path / "node1" / "postgres"))
        # The logs name folders of this machine.
        left_out = shutil.ignore_patterns("postgres", "*.sock", "metrics-*", "*.log", "ballot-*")
        shutil.copytree(machine.folder.path, kept / "host", ignore=left_out)
        for part in (newest, newest.with_suffix(".json")):
            shutil.copy(part, kept / "host" / "backups")
        write_archive(kept, file)


if __name__ == "__main__":
    keep(sys.argv[1])
