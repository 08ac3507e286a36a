"""`python -m bench.rebuild`: time and memory of `ballot node rebuild`, for logs of several lengths."""

import asyncio
import os
import time
from collections.abc import Iterable, Iterator
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import click
import psycopg

from ballot.ledger.format.entry import Entry
from ballot.ledger.store.absence import HAS_PRIVATE_PART
from ballot.ledger.store.vault import KEY_BYTES, Vault
from ballot.projections.engine.rebuild import rebuild
from ballot.replay.export.source import open_source
from ballot.replay.rebuild.memory import entries_of
from bench import goals
from bench.audit.__main__ import made_export
from bench.processes import cpu_s, memory_mib, own_cpu_s
from bench.report import Row, numbers, show
from tests.support.postgres import running_postgres


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--lengths", default="10000,100000", show_default=True, callback=numbers, help="Entries of the logs.")
@click.option(
    "--folder", type=click.Path(file_okay=False, path_type=Path), help="Keep the logs there, and use them again."
)
@click.option("--json", "as_json", is_flag=True, help="Print one JSON document.")
@goals.option
def main(lengths: list[int], folder: Path | None, as_json: bool, check: bool) -> None:
    """Rebuild a node's tables from the logs of `bench.audit`: counted elections of up to 25,000 voters.

    The logs have no private parts, as after their erasure. Each rebuild has a new PostgreSQL and a process of its own.
    """
    rows = [measure(export) for export in exports(lengths, folder)]
    show({"a rebuild of the tables": rows}, as_json)
    if check:
        shortest, longest = rows[0], rows[-1]
        goals.compare(
            {
                "rebuild, time an entry, longest log by shortest": longest["cpu_us"] / shortest["cpu_us"],
                "rebuild, memory, longest log by shortest": longest["peak_mib"] / shortest["peak_mib"],
            }
        )


def exports(lengths: list[int], folder: Path | None) -> Iterator[Path]:
    """Yields an export of each length. Without a `folder`, they are deleted at the end."""
    with TemporaryDirectory(prefix="ballot-bench-") as temporary:
        place = folder or Path(temporary)
        place.mkdir(parents=True, exist_ok=True)
        for entries in lengths:
            export = place / f"{entries}.ballots"
            made_export(export, entries, os.cpu_count() or 1)
            yield export


def measure(export: Path) -> Row:
    """`cpu_us` is the processor time for one entry, of the rebuild and of PostgreSQL."""
    with running_postgres() as postgres, ProcessPoolExecutor(1, mp_context=get_context("spawn")) as pool:
        store_log(postgres.dsn, export)
        before = cpu_s([postgres.pid])
        entries, seconds, own_s, peak_mib = pool.submit(run_rebuild, postgres.dsn).result()
        postgres_s = cpu_s([postgres.pid]) - before
    cpu_us = (own_s + postgres_s) / entries * 1e6
    return {"entries": entries, "seconds": seconds, "cpu_us": cpu_us, "peak_mib": peak_mib}


def store_log(dsn: str, export: Path) -> None:
    with psycopg.connect(dsn) as connection:
        store_entries(connection, entries_of(open_source(export)))
        connection.execute("insert into ledger_absent select index from ledger_entry where " + HAS_PRIVATE_PART)


def store_entries(connection: psycopg.Connection[Any], entries: Iterable[Entry]) -> None:
    """Stores the entries as committed, without their private parts."""
    with connection.cursor().copy("copy ledger_entry (index, term, kind, header, public) from stdin") as copy:
        for entry in entries:
            copy.write_row((entry.index, entry.term, entry.kind, entry.header, entry.public))
    connection.execute("update ledger_state set commit = (select max(index) from ledger_entry)")
    connection.execute("analyze ledger_entry")


def run_rebuild(dsn: str) -> tuple[int, float, float, float]:
    begun, cpu_before = time.perf_counter(), own_cpu_s()
    entries = asyncio.run(rebuild(dsn, Vault(bytes(KEY_BYTES)), lambda applied, target: None))
    figures = entries, time.perf_counter() - begun, own_cpu_s() - cpu_before, memory_mib(os.getpid())[1]
    with psycopg.connect(dsn) as connection:
        if connection.execute("select from skipped_entries").fetchall():
            raise SystemExit("the log has void entries, so the figures would be too good")
    return figures


if __name__ == "__main__":
    from bench.rebuild.__main__ import main as importable  # A new process cannot import from `__main__`.

    importable()
