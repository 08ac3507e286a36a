"""Backups, purges and the pages that read an extract, after few and many elections: `python -m bench.history`."""

import asyncio
import os
import subprocess
import sys
import time
import tracemalloc
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext

import click
import psycopg

from ballot.client.voter import Voter
from ballot.demo.crowd import each
from ballot.host.dumps import dump_command
from ballot.ledger.format.base64url import b64
from ballot.ledger.store.applier import PRIVATE_TABLE
from ballot.ledger.store.purge import purge
from ballot.local.cluster import ClusterNode
from ballot.replay.export.stream import stream_export
from ballot.voting.extracts import Extract
from ballot.voting.state import Scope
from ballot.voting.tables import TABLES
from bench.processes import cpu_s
from bench.report import Row, numbers, show
from tests.support import node as javascript
from tests.support.extracts import download_extract
from tests.support.town import Town, running_town

AT_ONCE = 8
MB = 1e6
NEVER_S = 10**6
PRIVATE_TABLES = [PRIVATE_TABLE, *(name for name, table in TABLES.items() if table.scope is Scope.NODES)]


async def hold_election(town: Town, voters: list[Voter], attachment_kb: int) -> bytes:
    election = await town.draft(voters)
    if attachment_kb:
        pdf = b"%PDF-1.4\n" + os.urandom(1000 * attachment_kb) + b"\n%%EOF\n"
        await town.organiser.attach(election, "report.pdf", pdf)
    await town.organiser.open(election)
    trusted = await voters[0].fetch_election(election)

    async def vote(number: int) -> None:
        await town.ready_to_cast(voters[number], trusted)
        await town.cast(voters[number], trusted)

    await each(range(len(voters)), vote, AT_ONCE)
    await town.counted(election)
    return election


@contextmanager
def timed(node: ClusterNode, figures: Row, name: str) -> Iterator[None]:
    """Notes the processor time of PostgreSQL, of this process, and of the programs that it runs."""

    def used_s() -> float:
        server_s = cpu_s([node.postgres.pid])
        return server_s + time.process_time() + os.times().children_user + os.times().children_system

    before = used_s()
    yield
    figures[name] = used_s() - before


def upkeep_costs(node: ClusterNode) -> Row:
    dsn = node.settings.dsn
    figures: Row = {}
    with timed(node, figures, "purge, s"):
        purged = asyncio.run(purge(dsn, PRIVATE_TABLES, node.folder))
    with psycopg.connect(dsn) as connection:
        sizes = "select sum(pg_total_relation_size(name::regclass)), pg_database_size(current_database())"
        [(rewritten, database)] = connection.execute(f"{sizes} from unnest(%s::text[]) as name", (purged,))
    with timed(node, figures, "backup, s"):
        dump = subprocess.check_output(dump_command(node.postgres.programs, dsn))
    return figures | {"purge, MB": int(rewritten) / MB, "backup, MB": len(dump) / MB, "database, MB": database / MB}


async def streaming_peak(dsn: str, election: bytes) -> int:
    """Writes an election's extract as a node does, and returns the most bytes that Python held meanwhile."""
    async with await psycopg.AsyncConnection.connect(dsn, autocommit=True) as connection:
        pieces = stream_export(lambda: nullcontext(connection), sys.maxsize, extract=Extract(frozenset([election])))
        tracemalloc.start()
        async for _ in pieces:
            pass
        _, peak = tracemalloc.get_traced_memory()
        tracemalloc.stop()
    return peak


def reading_costs(town: Town, election: bytes) -> Row:
    export = town.cluster.folder / "log.ballots"
    extract = town.run(download_extract(town, town.organiser_account, b64(election)))
    figures: Row = {"whole log, MB": len(town.run(town.export())) / MB, "extract, MB": export.write_bytes(extract) / MB}
    figures["node, MB held"] = town.run(streaming_peak(town.cluster.nodes[0].settings.dsn, election)) / MB
    for page in ("check", "trustee"):
        [read] = javascript.run("bench/history/read.mjs", page, export, town.cluster.genesis.hash.hex(), b64(election))
        figures |= {"entries": read["entries"], f"{page}, s": read["cpu_s"], f"{page}, MB held": read["held_mb"]}
    return figures


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--elections", default="10,100", show_default=True, callback=numbers, help="Measure after so many.")
@click.option("--voters", default=40, show_default=True, type=click.IntRange(1), help="Of each election.")
@click.option("--attachment", default=500, show_default=True, type=click.IntRange(0), help="Its size in kB.")
@click.option("--json", "as_json", is_flag=True, help="Print one JSON document.")
def main(elections: list[int], voters: int, attachment: int, as_json: bool) -> None:
    """Hold elections with blind signatures on one node, and print what their history costs in size and processor time.

    The pages' code runs in Node.js, and reads the newest election's extract.
    """
    rows: list[Row] = []
    with contextmanager(running_town)(nodes=1, BALLOT_PURGE_S=str(NEVER_S)) as town:
        people = [town.run(town.voter()) for _ in range(voters)]
        for held in range(1, max(elections, default=0) + 1):
            election = town.run(hold_election(town, people, attachment))
            if held in elections:
                rows.append({"elections": held} | reading_costs(town, election) | upkeep_costs(town.cluster.nodes[0]))
    show({f"after so many elections of {voters} voters": rows}, as_json)


if __name__ == "__main__":
    main()
