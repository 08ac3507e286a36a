"""Takes a town of one node through a backup and a restore."""

import asyncio
import io
import subprocess
from contextlib import asynccontextmanager

import psycopg

from ballot.host import restore
from ballot.host.dumps import dump_command, load_dump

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


async def restore_town(town, backup=None, *, pause: bool = False) -> str:
    """Returns what the operator is told. `town.recoveries` has the hashes that she would have published."""
    async with restored(town, backup) as node:
        recovery, report = await restore._go_on(node.settings, is_rehearsal=True, pause=pause)
    town.recoveries.append(recovery.hash)
    town.organiser_account.api.index = recovery.index
    return "\n".join(report)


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
