"""Every program in bench/ runs, with a tiny size: what nobody runs, breaks."""

import subprocess
import sys
from pathlib import Path

import pytest

BENCH = Path(__file__).parents[2] / "bench"
QUICK = {
    "audit": ("--lengths", "200", "--workers", "1", "--json"),
    "mixnet": ("--ballots", "10"),
    "party_lists": ("--ballots", "50", "--runs", "1"),
    "tally": ("--ballots", "20", "--trustees", "2/3", "--rounds", "1", "--workers", "1"),
}
WITH_SERVERS = {
    "accounts": ("--people", "1", "--each", "2"),
    "api": ("--ballots", "20", "--clients", "2", "--rounds", "1", "--json"),
    "backups": ("--voters", "20", "--rounds", "1"),
    "city": ("--ballots", "30"),
    "codes": ("--members", "20", "--letters", "5", "--voters", "2", "--nodes", "1"),
    "compare": ("--pairs", "1", "--ballots", "64", "--entries", "200"),
    "compare.meeting": (
        "--commit",
        "HEAD",
        "--pairs",
        "1",
        "--votes",
        "1",
        "--members",
        "20",
        "--ballots",
        "2",
        "--reading",
        "0",
    ),
    "console": ("--voters", "50"),
    "events": ("--lengths", "1000,2000", "--ballots", "20", "--pairs", "1", "--subscribers", "3", "--seconds", "0.2"),
    "growth": ("--sizes", "10,20", "--json"),
    "history": ("--elections", "1,2", "--voters", "5"),
    "mail": ("--voters", "50"),
    "meeting": ("--voters", "10", "--json"),
    "meeting.business": ("--members", "3", "--items", "6"),
    "rebuild": ("--lengths", "200,400"),
    "roll": ("--lines", "200"),
    "scrub": ("--lengths", "200,400", "--live", "100", "--pairs", "1"),
    "stalls": ("--sizes", "300", "--earlier", "2"),
    "ledger": (
        "--clients",
        "1",
        "--seconds",
        "0.5",
        "--rounds",
        "1",
        "--kills",
        "1",
        "--length",
        "900",
        "--catch-up",
        "1",
    ),
}


def run(name: str, arguments: tuple[str, ...]) -> None:
    command = [sys.executable, "-m", f"bench.{name}", *arguments]
    done = subprocess.run(command, cwd=BENCH.parent, capture_output=True, text=True, timeout=900, check=False)
    assert done.returncode == 0, done.stderr[-3000:]
    assert done.stdout.strip()


def test_no_program_is_left_out() -> None:
    packages = {name.partition(".")[0] for name in (*QUICK, *WITH_SERVERS)}
    assert {path.parent.name for path in BENCH.glob("*/__main__.py")} <= packages


@pytest.mark.slow
@pytest.mark.parametrize("name", QUICK)
def test_it_runs_on_files(name: str) -> None:
    run(name, QUICK[name])


@pytest.mark.cluster
@pytest.mark.long
@pytest.mark.parametrize("name", WITH_SERVERS)
def test_it_runs_on_servers(name: str) -> None:
    """That of the ledger measures etcd too, where it is installed."""
    run(name, WITH_SERVERS[name])
