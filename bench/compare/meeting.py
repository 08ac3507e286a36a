"""`python -m bench.compare.meeting`: a large hall's opening and a holder's ballots, beside an earlier commit."""

import json
import os
import statistics
import subprocess
import sys
from collections import defaultdict
from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory

import click

from bench.report import Row, show
from tests.support.releases import RELEASE, unpack
from tests.support.shortcuts import ROOT, shortcuts


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--commit", default=RELEASE, show_default=True, help="The earlier commit.")
@click.option("--pairs", default=2, show_default=True, type=click.IntRange(1), help="Meetings of each side.")
@click.option("--votes", default=5, show_default=True, type=click.IntRange(1), help="Votes in each meeting.")
@click.option("--members", default=10_000, show_default=True, help="Members of the large hall, or 0 for none.")
@click.option("--ballots", default=30, show_default=True, help="The holder's directed ballots, or 0 for none.")
@click.option("--reading", default=10, show_default=True, help="Seconds for which she reads before her tap.")
def main(commit: str, pairs: int, votes: int, members: int, ballots: int, reading: int) -> None:
    """Hold the same meetings with both sides in turn, and print the medians of their votes.

    In the large hall, it measures the leader's longest decision while a vote opens. For the holder, it measures from
    her tap in Chromium to the last receipt, with blind signatures. On a busy machine, trust only the processor time.
    """
    tables = {}
    with TemporaryDirectory(prefix="ballot-bench-") as folder:
        earlier = Path(folder)
        ours = os.environ | shortcuts() | {"PYTHONSAFEPATH": "1"}
        sides = {earlier: ours | unpack(commit, earlier), ROOT: ours}
        (earlier / "node_modules").symlink_to(ROOT / "node_modules")
        if members:
            tables[f"Opening for {members:,} members"] = compare(sides, "opening", [members, votes], pairs)
        if ballots:
            tables[f"Casting {ballots} ballots"] = compare(sides, "holder", [ballots, votes, reading], pairs)
    show(tables)


def compare(sides: dict[Path, dict[str, str]], script: str, arguments: Sequence[int], pairs: int) -> list[Row]:
    """Runs a script of this folder in each checkout, with its environment. The earlier one comes first in `sides`."""
    command = [sys.executable, str(Path(__file__).with_name(f"{script}.py")), *map(str, arguments)]
    figures: dict[Path, dict[str, list[float]]] = {checkout: defaultdict(list) for checkout in sides}
    for pair in range(pairs):
        for checkout in reversed(sides) if pair % 2 else sides:
            run = subprocess.run(command, cwd=checkout, env=sides[checkout], stdout=subprocess.PIPE, check=True)
            for name, values in json.loads(run.stdout.splitlines()[-1]).items():
                figures[checkout][name] += values
    before, now = ({name: statistics.median(values) for name, values in side.items()} for side in figures.values())
    ratios = {name: now[name] / before[name] for name in now}
    return [{"side": "earlier"} | before, {"side": "this checkout"} | now, {"side": "ratio"} | ratios]


if __name__ == "__main__":
    main()
