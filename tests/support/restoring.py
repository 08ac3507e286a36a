"""Takes a town of one node through a backup and a restore."""

import asyncio
import io
import subprocess
from contextlib import asynccontextmanager, contextmanager
from itertools import count
from unittest.mock import patch

import psycopg

from ballot.host.dumps import dump_command, load_dump
from ballot.ledger.client import LedgerClient
from ballot.ledger.format.entry import parse
from ballot.node.recover import recover
from ballot.node.recovery_order import remove_order
from ballot.node.settling import finish_recovery
from ballot.projections.db.rows import select

_SCHEMAS = "select nspname from pg_namespace where nspname !~ '^pg_' and nspname <> 'information_schema'"


async def back_up_town(town):
    """Returns a dump of the running node's database, as a backup has it."""
    [node] = town.cluster.nodes
    await town.settled()
    command = dump_command(node.postgres.programs, node.settings.dsn)
    return (await asyncio.to_thread(subprocess.run, command, capture_output=True, check=True)).stdout


@asynccontextmanager
async def restored(town, backup=None):
    """Yields the stopped node, which has only the backup's database. By default that is the present one."""
    [node] = town.cluster.nodes
    await town.settled()
    await asyncio.to_thread(node.stop)
    node.settings.node_settings().state_file.unlink()
    try:
        if backup:
            await asyncio.to_thread(_replace_database, node, backup)
        yield node
    finally:
        await _start(town)


async def restore_town(town, backup=None, *, pause: bool = True) -> str:
    """Returns what the operator is told afterwards. `town.recoveries` has the hashes that she would have published."""
    async with restored(town, backup) as node:
        await recover(node.settings, force=True, confirm=lambda forecast: True, restored=True, pause=pause)
        report = await finish_recovery(node.settings)
    await accept_recovery(town)
    return "\n".join(report)


async def restore_without_settling(town, backup):
    """Lets the open elections go on, as `ballot node recover` did by default up to 0.9.0."""
    async with restored(town, backup) as node:
        await recover(node.settings, force=True, confirm=lambda forecast: True, restored=True)
        remove_order(node.settings.state)
    await accept_recovery(town)


async def accept_recovery(town):
    """Lets the town's clients accept the newest recovery, as if the operator had published its hash."""
    [node] = town.cluster.nodes
    async with await psycopg.AsyncConnection.connect(node.settings.dsn) as connection:
        query = "select header, public from ledger_entry where kind = 'ClusterRecovered' order by index"
        recovery = parse(*(await select(connection, query))[-1])
    town.recoveries.append(recovery.hash)
    town.organiser_account.api.index = recovery.index


@contextmanager
def interruption_after(commands):
    """Presses Ctrl-C when the ledger has been sent so many commands."""
    submit, numbers = LedgerClient.submit, count()

    async def submit_until_interrupted(*arguments, **options):
        if next(numbers) >= commands:
            raise KeyboardInterrupt
        return await submit(*arguments, **options)

    with patch.object(LedgerClient, "submit", submit_until_interrupted):
        yield


def _replace_database(node, backup):
    with psycopg.connect(node.settings.dsn) as connection:
        for (schema,) in connection.execute(_SCHEMAS).fetchall():
            connection.execute(f"drop schema {schema} cascade")
        connection.execute("create schema public")
    load_dump(io.BytesIO(backup), node.settings.dsn, node.postgres.programs)


async def restart_town(town):
    await asyncio.to_thread(town.cluster.nodes[0].stop)
    await _start(town)


async def _start(town):
    [node] = town.cluster.nodes
    node.start_ledger()
    node.start_http()
    await asyncio.to_thread(town.cluster.wait_ready)
