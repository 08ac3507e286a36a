"""`python -m bench.compare`: casts and the audit, with this checkout and with an earlier commit."""

import json
import os
import statistics
import subprocess
import sys
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

import click

from ballot.replay.export.records import MAGICS
from bench import goals
from bench.audit.__main__ import made_export
from bench.report import Row, progress, show
from tests.support.releases import RELEASE, unpack
from tests.support.shortcuts import ROOT, shortcuts

Measure = Callable[[], Row]
"""Does the work once, and returns its `seconds` and `cpu_s`."""

WORKERS = 2


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--commit", default=RELEASE, show_default=True, help="The earlier commit.")
@click.option("--pairs", default=10, show_default=True, type=click.IntRange(1), help="Measurements of each side.")
@click.option("--ballots", default=1000, show_default=True, help="Ballots of each measurement, or 0 for no casts.")
@click.option("--clients", default=64, show_default=True, type=click.IntRange(1), help="Clients that cast at once.")
@click.option("--entries", default=10_000, show_default=True, help="Entries of the audited log, or 0 for no audit.")
@click.option("--json", "as_json", is_flag=True, help="Print one JSON document.")
@goals.option
def main(commit: str, pairs: int, ballots: int, clients: int, entries: int, as_json: bool, check: bool) -> None:
    """Measure both sides in alternating pairs, and print this checkout's time as a multiple of the earlier one's.

    Each side casts ballots over HTTP at three nodes of its own, and audits the same export. A first pair warms both up
    and does not count. The sides take turns in going first, and the median of the pairs' ratios counts. On a busy
    machine, trust only the processor time.
    """
    rows = []
    with TemporaryDirectory(prefix="ballot-bench-") as folder:
        ours = os.environ | shortcuts() | {"PYTHONSAFEPATH": "1", "PYTHONDONTWRITEBYTECODE": ""}
        theirs = ours | unpack(commit, earlier := Path(folder, "earlier"))
        if ballots:
            with (
                _casting(ours, ROOT, ballots, pairs + 1, clients) as now,
                _casting(theirs, earlier, ballots, pairs + 1, clients) as before,
            ):
                rows.append(compare("casts", now, before, pairs))
        if entries:
            made_export(export := Path(folder, "export"), entries, WORKERS)
            with export.open("r+b") as file:
                file.write(MAGICS[0])  # It has no labels, so the earlier commit can read it too.
            rows.append(compare("audit", partial(_audit, ours, export), partial(_audit, theirs, export), pairs))
    show({f"this checkout's time, as a multiple of that of {commit}": rows}, as_json)
    if check:
        goals.compare({f"{row['work']}, of an earlier commit's processor time": row["processor_time"] for row in rows})


def compare(work: str, now: Measure, before: Measure, pairs: int) -> Row:
    measured = []
    with progress(work, pairs + 1) as advance:
        for pair in range(pairs + 1):
            taken = {side: side() for side in ((now, before) if pair % 2 else (before, now))}
            measured.append({name: taken[now][name] / taken[before][name] for name in ("cpu_s", "seconds")})
            advance(pair + 1)
    cpu, wall = ([pair[name] for pair in measured[1:]] for name in ("cpu_s", "seconds"))
    return {
        "work": work,
        "processor_time": statistics.median(cpu),
        "lowest_pair": min(cpu),
        "highest_pair": max(cpu),
        "elapsed_time": statistics.median(wall),
    }


@contextmanager
def _casting(
    environment: Mapping[str, str], checkout: Path, ballots: int, parts: int, clients: int
) -> Iterator[Measure]:
    """Runs in `checkout`, because gunicorn prefers the code in the current folder."""
    command = [sys.executable, str(Path(__file__).with_name("casting.py")), *map(str, (ballots, parts, clients))]
    pipe = subprocess.PIPE
    with subprocess.Popen(command, cwd=checkout, env=environment, stdin=pipe, stdout=pipe, text=True) as side:

        def read() -> Row:
            assert side.stdout is not None
            if not (line := side.stdout.readline()):
                raise SystemExit("one side of the comparison has failed")
            return dict(json.loads(line))

        def cast() -> Row:
            print(file=side.stdin, flush=True)
            return read()

        read()
        yield cast


def _audit(environment: Mapping[str, str], export: Path) -> Row:
    """The processor time includes the start of Python and of the audit's workers."""
    command = [sys.executable, "-m", "bench.audit.ours", "count", str(export), str(WORKERS)]
    return dict(json.loads(subprocess.run(command, env=environment, stdout=subprocess.PIPE, check=True).stdout))


if __name__ == "__main__":
    main()
