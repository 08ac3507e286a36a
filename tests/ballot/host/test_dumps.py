"""No dump keeps the erased rows that an interrupted rebuild or purge has left behind."""

import asyncio
import io
import re
import shlex
import subprocess
from pathlib import Path

import pytest

from ballot.host.dumps import LEFT_OUT, dump_command, load_dump
from ballot.ledger.store import rewrite
from ballot.ledger.store.maintenance import REBUILD_SCHEMA
from ballot.projections.db.rows import column
from ballot.projections.engine.rebuild import Rebuild, is_under_way
from tests.support.postgres import running_postgres
from tests.support.stores import VAULT
from tests.support.views import connect


@pytest.mark.cluster
async def test_a_dump_has_no_rows_of_unfinished_work_and_can_be_loaded(monkeypatch):
    async def interrupted(copy):
        raise InterruptedError

    monkeypatch.setattr(rewrite._Copy, "swap", interrupted)
    with running_postgres() as server:
        async with Rebuild.begin(server.dsn, VAULT), await connect(server.dsn) as connection:
            await connection.execute("insert into accounts (tag, at) values ('erased', 1), ('stays', 1)")
            await connection.execute(f"insert into {REBUILD_SCHEMA}.accounts select * from accounts")
            with pytest.raises(InterruptedError):
                await rewrite.rewrite(connection, "accounts", 60)
            await connection.execute("delete from accounts where tag = 'erased'")

            dump = await asyncio.to_thread(
                subprocess.check_output, [*dump_command(server.programs, server.dsn), "--compress=0"]
            )
            assert b"stays".hex().encode() in dump and b"erased".hex().encode() not in dump

            await connection.execute(f"drop schema public, {REBUILD_SCHEMA}, {rewrite.SCRATCH_SCHEMA} cascade")
            await connection.execute("create schema public")
            load_dump(io.BytesIO(dump), server.dsn, server.programs)
            assert await column(connection, "delete from accounts returning tag") == [b"stays"]
            assert not await is_under_way(connection)


def test_the_manual_leaves_out_the_same_and_notices_a_failure():
    manual = (Path(__file__).parents[3] / "docs/run/cluster-backups.md").read_text()
    [command] = re.findall(r"set -o pipefail\n(.*pg_dump.*)", manual)
    assert set(LEFT_OUT) <= set(shlex.split(command))
