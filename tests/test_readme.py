"""The commands of the README and of the manual's cluster on one machine do what is said of them."""

import os
import re
import subprocess
from pathlib import Path

import pytest

from tests.support.shortcuts import shortcuts
from tests.support.waiting import PATIENCE_S

ROOT = Path(__file__).parents[1]
ON_ONE_MACHINE = (ROOT / "docs/run/operations.md").read_text().split("## A cluster on this machine")[1]
PAGES = (ROOT / "README.md").read_text() + ON_ONE_MACHINE.split("\n## ")[0]
COMMANDS = [
    line.removeprefix("$ ")
    for block in re.findall(r"```console\n(.*?)```", PAGES, re.DOTALL)
    for line in block.splitlines()
    if line.startswith("$ ")
]
CHECKS = [
    ".venv/bin/ballot replay export $NODE election.ballots",
    ".venv/bin/ballot replay audit election.ballots",
    ".venv/bin/ballot replay rebuild election.ballots --node $NODE",
]
TESTED = {"make demo", "make test", "make up", ".venv/bin/ballot up --verbose", *CHECKS}
"""Whatever is not tested here is in tests/cluster/test_up.py, except `make test`, which CI runs."""
DEMOS = {"blind": "make demo BALLOTS=10", "mixnet": ".venv/bin/ballot demo --scheme mixnet --ballots 6"}
"""With fewer voters than usual: two hundred take two minutes."""

pytestmark = pytest.mark.demo


def environment(home: Path) -> dict[str, str]:
    """As on a fresh machine: an empty HOME, and nothing from the make that runs us."""
    kept = {key: value for key, value in os.environ.items() if not key.startswith(("MAKE", "MFLAGS", "BALLOT_"))}
    return {**kept, "HOME": str(home)}


def test_every_command_of_these_pages_is_known_here() -> None:
    assert set(COMMANDS) == TESTED


@pytest.mark.parametrize("scheme", DEMOS)
def test_the_demo_runs_a_whole_election_and_says_so_on_its_last_line(scheme: str, tmp_path: Path) -> None:
    """The first runs exactly as typed. For the mix-net, the servers need not look for primes again."""
    done = subprocess.run(
        DEMOS[scheme].split(),
        cwd=ROOT,
        env=environment(tmp_path) | (shortcuts() if scheme == "mixnet" else {}),
        capture_output=True,
        text=True,
        timeout=10 * PATIENCE_S,
    )
    last = done.stdout.rstrip().splitlines()[-1]
    assert (done.returncode, last) == (0, "audit: PASS  lost: 0  double: 0"), done.stdout[-3000:] + done.stderr[-3000:]


def check(folder: Path, node: str) -> list[str]:
    """Runs the page's checks of a running node in order; what the audit and the rebuild say at their ends."""
    (folder / ".venv").symlink_to(ROOT / ".venv")
    said = []
    for command in (command for command in COMMANDS if command in CHECKS):
        run = ["sh", "-c", command]
        done = subprocess.run(
            run, cwd=folder, env={**environment(folder), "NODE": node}, capture_output=True, text=True
        )
        assert done.returncode == 0, done.stdout + done.stderr
        said.append(done.stdout.rstrip().splitlines()[-1])
    return [said[1], said[2].rsplit(": ", 1)[1]]
