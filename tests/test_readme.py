"""The commands of the README and of the manual's cluster on one machine do what is said of them."""

import re
import subprocess
from pathlib import Path

import pytest

from tests.support.readme import CHECKS, COMMANDS, ROOT, environment
from tests.support.shortcuts import shortcuts
from tests.support.waiting import PATIENCE_S

TESTED = {"make demo", "make test", "make up", ".venv/bin/ballot up --public --verbose", *CHECKS}
"""Whatever is not tested here is in tests/cluster/test_up.py, except `make test`, which CI runs."""
DEMOS = {"blind": "make demo BALLOTS=10", "mixnet": ".venv/bin/ballot demo --scheme mixnet --ballots 6"}
"""With fewer voters than usual: two hundred take two minutes."""

pytestmark = pytest.mark.demo


def test_every_command_of_these_pages_is_known_here() -> None:
    assert set(COMMANDS) == TESTED


def test_the_manual_installs_a_server_with_the_commands_of_the_readme() -> None:
    installation, *_ = re.findall(r"```sh\n.*?```", (ROOT / "docs/run/hosting.md").read_text(), re.DOTALL)
    assert installation in (ROOT / "README.md").read_text()


@pytest.mark.parametrize("scheme", ["blind", pytest.param("mixnet", marks=pytest.mark.extended)])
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
