"""Runs the commands of the README as on a fresh machine."""

import os
import re
import signal
import subprocess
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from ballot.local.cluster import Cluster
from tests.support.shortcuts import shortcuts
from tests.support.waiting import PATIENCE_S

ROOT = Path(__file__).parents[2]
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


def environment(home: Path) -> dict[str, str]:
    """As on a fresh machine: an empty HOME, and nothing from the make that runs us."""
    kept = {key: value for key, value in os.environ.items() if not key.startswith(("MAKE", "MFLAGS", "BALLOT_"))}
    return {**kept, "HOME": str(home)}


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


@pytest.fixture
def folder() -> Iterator[Path]:
    """Where PostgreSQL's user may go, which pytest's own folders do not allow when we are root."""
    cluster = Cluster.temporary()
    yield cluster.folder
    cluster.remove()


def command(folder: Path, *options: str) -> dict[str, Any]:
    """How the README's command is run, with its data in this folder."""
    # What it cannot remove when it is killed, the folders of its sockets, goes with the folder.
    known = environment(folder) | shortcuts() | {"TMPDIR": str(folder)}
    return {"args": [".venv/bin/ballot", "up", "--verbose", "--data", str(folder), *options], "cwd": ROOT, "env": known}


@contextmanager
def up(folder: Path, *options: str, console: list[str] | None = None) -> Iterator[tuple[subprocess.Popen[str], str]]:
    """`ballot up` and what it prints once the cluster runs. Unless it was killed, it ends in order when told.

    `console` gets the lines that it prints later.
    """
    process = subprocess.Popen(**command(folder, *options), stdout=subprocess.PIPE, text=True)
    assert process.stdout is not None
    try:
        printed = ""
        while "Ctrl-C" not in printed and (line := process.stdout.readline()):
            printed += line
        reader = threading.Thread(target=([] if console is None else console).extend, args=[process.stdout])
        reader.start()
        yield process, printed
        process.terminate()
        assert process.wait(PATIENCE_S) in (0, -signal.SIGKILL)
        reader.join(PATIENCE_S)
    finally:
        process.kill()
        process.wait()
        process.stdout.close()
