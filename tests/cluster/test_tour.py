"""The tour in docs/reference/api-tour.md and the README's drill run as written, and print what their comments say."""

import json
import os
import re
import shutil
import subprocess

import pytest

from tests.support.readme import (
    ROOT,
    environment,
    folder,  # noqa: F401
    up,
)
from tests.support.waiting import PATIENCE_S

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.skipif(not (shutil.which("curl") and shutil.which("jq")), reason="the tour needs curl and jq"),
]

TOUR = (ROOT / "docs/reference/api-tour.md").read_text()
SCRIPT = "".join(re.findall(r"```sh\n(.*?)```", TOUR, re.DOTALL))
READ_CODE = r"""
until CODE=$(curl -s "$API/local/mail" | jq -r '.messages[0].text' | grep -m1 -oE '\b[0-9]{6}\b'); do sleep 1; done
"""


def test_the_tour(folder, tmp_path):  # noqa: F811
    assert "$ ballot up --drills --public --verbose\n" in TOUR
    expected = re.findall(r"^# (.*)", SCRIPT, re.MULTILINE)
    variables = environment(tmp_path) | {"DATA": str(folder), "PATH": f"{ROOT / '.venv/bin'}:{os.environ['PATH']}"}
    console = []
    with up(folder, "--drills", "--public", console=console):
        done = subprocess.run(
            ["bash", "-ec", SCRIPT], cwd=tmp_path, env=variables, capture_output=True, text=True, timeout=5 * PATIENCE_S
        )
    printed = iter(done.stdout.splitlines())
    assert len(expected) == 11 and all(line in printed for line in expected), done.stdout + done.stderr

    logged = "".join(console)
    appended = [int(index) for index in re.findall(r"event +(\d+) \w+ appended in term \d+, commit index", logged)]
    assert appended == list(range(1, len(appended) + 1))
    for words in ("with a mailed code", "mutex taken", "BallotCast", "refused  BadSignature", "refused  AlreadyIssued"):
        assert words in logged
    assert logged.count("migration") == 1 and logged.count("elected for term") >= 2
    assert "@example.org" not in logged


def test_the_drill_of_the_readme(folder, tmp_path):  # noqa: F811
    section = (ROOT / "README.md").read_text().partition("\n## Run a drill\n")[2].partition("\n## ")[0]
    asking, drilling = re.findall(r"```sh\n(.*?)```", section, re.DOTALL)
    with up(folder, "--drills", "--public") as (_, printed):
        [(node, token)] = re.findall(r"(http://\S+)/manage/#first=(\S+)", printed)
        first = json.dumps({"token": token, "email": "you@example.org"})
        script = [
            f"curl -sf {node}/api/local/organiser --json '{first}' >/dev/null\n",
            asking.replace("http://127.0.0.1:PORT", node),
            READ_CODE,
            drilling,
        ]
        done = subprocess.run(
            ["bash", "-ec", "".join(script)],
            env=environment(tmp_path),
            capture_output=True,
            text=True,
            timeout=5 * PATIENCE_S,
        )
    expected = re.findall(r"^# (.*)", drilling, re.MULTILINE)
    assert expected and done.stdout.splitlines() == expected, done.stdout + done.stderr
