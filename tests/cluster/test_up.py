"""`ballot up` from outside, as the README begins: its cluster can be checked, takes its first organiser, and comes
back where it was after it was killed.
"""

import json
import os
import re
import select
import shutil
import signal
import socket
import subprocess
import sys
import time
import urllib.error
import urllib.request
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

import psycopg
import pytest

from ballot.http.actions.trial_cluster import LocalState
from ballot.local.cluster import read_environment
from ballot.local.guard import open_pidfd, send_signal
from tests.chaos.machines import with_descendants
from tests.support.hosting import wait_until
from tests.support.readme import check, up
from tests.support.readme import folder as folder
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.cluster

NODES = 3


def addresses(printed: str) -> list[str]:
    return list(dict.fromkeys(re.findall(r"http://(\S+)/api", printed)))


def all_ended(children: Sequence[int]) -> bool:
    deadline = time.monotonic() + PATIENCE_S
    return all(select.select([child], [], [], max(0, deadline - time.monotonic()))[0] for child in children)


def makes_the_first_organiser_once(printed: str) -> str:
    """Returns her refresh token."""
    (found,) = re.findall(r"(http://\S+)/manage/#first=(\S+)", printed)
    node, token = found
    assert ask(f"{node}/") == (200, None)
    assert ask(f"{node}/api/local")[1]["first_organiser"] is True
    first = {"token": token, "email": "ada@example.org"}
    status, login = ask(f"{node}/api/local/organiser", first)
    assert (status, set(login["user"]["roles"])) == (200, {"admin", "organiser"})
    assert ask(f"{node}/api/local/organiser", first)[1]["refusal"] == "LinkUsed"
    question = {"text": "?", "method": "plurality", "options": ["A"], "max_choices": 1}
    assert ask(f"{node}/api/elections", {"title": "First", "questions": [question]}, login["access_token"])[0] == 201
    return login["refresh_token"]


def ask(url: str, fields: Any = None, token: str = "") -> tuple[int, Any]:
    """Status and JSON of an answer; None for a page."""
    body = None if fields is None else json.dumps(fields).encode()
    headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {token}"} if token else {})
    try:
        with urllib.request.urlopen(urllib.request.Request(url, body, headers), timeout=PATIENCE_S) as answer:
            is_page = answer.headers["Content-Type"].startswith("text/html")
            return answer.status, None if is_page else json.load(answer)
    except urllib.error.HTTPError as error:
        return error.code, json.load(error)


def sample_elections(node: dict[str, str]) -> int:
    """All elections but the first organiser's."""
    with psycopg.connect(node["BALLOT_DSN"]) as connection:
        return len(connection.execute("select from elections").fetchall()) - 1


def test_it_can_be_checked_takes_its_first_organiser_and_killed_comes_back_where_it_was(
    folder: Path, tmp_path: Path
) -> None:
    with up(folder, "--public") as (process, printed):
        first = addresses(printed)
        assert len(first) == NODES, printed
        assert "With --public, anybody can read the whole log" in printed
        assert check(tmp_path, f"http://{first[0]}") == ["audit: PASS", "same"]
        token = makes_the_first_organiser_once(printed)
        children = []
        for pid in with_descendants(process.pid)[1:]:
            with suppress(ProcessLookupError):  # PostgreSQL has a process for each connection.
                children.append(open_pidfd(pid))
        # Ledger process, gunicorn with a worker, PostgreSQL; Redis and the guard.
        assert len(children) >= 4 * NODES + 2
        process.kill()
        try:
            assert all_ended(children)
        finally:
            for child in children:
                send_signal(child, signal.SIGKILL)
                os.close(child)
    shutil.rmtree(folder / "local")  # Now it is a folder with a real election that `ballot up` knows nothing of.
    host, port = first[0].split(":")
    with socket.create_server((host, int(port))), up(folder, "--nodes", "5") as (_, printed):
        assert addresses(printed)[1:] == first[1:], "where nobody took its place"
        assert f"node 1, API: not at port {port} as before" in printed
        assert "first organiser" not in printed
        assert "Sign in to read the log" in printed
        assert ask(f"http://{first[1]}/api/ledger/export")[0] == 401
        renewed = ask(f"http://{first[1]}/api/auth/refresh", {"refresh_token": token})
        assert renewed[0] == 200, "the organiser is still signed in"
        sites = {read_environment(file)["BALLOT_SITE"] for file in folder.glob("node*/environment")}
        assert sites == {f"http://{addresses(printed)[0]}"}, "every mail leads to the page that was printed"
        node = read_environment(folder / "node1" / "environment")
        before = sample_elections(node)
        subprocess.run([sys.executable, "-m", "ballot.demo.sample_election"], env=node, check=True, timeout=PATIENCE_S)
        assert sample_elections(node) == before, "a log with a real election gets no sample"
    assert not list(folder.glob("node*/environment"))


def test_the_sample_is_published_although_the_log_is_closed(folder: Path) -> None:
    with up(folder, "--nodes", "1") as (_, printed):
        api = f"http://{addresses(printed)[0]}/api"
        state = LocalState(folder / "local")
        wait_until(lambda: state.sample.election)
        assert ask(f"{api}/elections/{state.sample.election}")[0] == 200
        assert ask(f"{api}/ledger/export")[0] == 401
