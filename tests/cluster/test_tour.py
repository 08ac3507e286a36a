"""The tour in docs/reference/api-tour.md runs as it is written, and prints what its comments say."""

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


def test_the_tour(folder, tmp_path):  # noqa: F811
    assert "$ ballot up --drills --verbose\n" in TOUR
    expected = re.findall(r"^# (.*)", SCRIPT, re.MULTILINE)
    variables = environment(tmp_path) | {"DATA": str(folder), "PATH": f"{ROOT / '.venv/bin'}:{os.environ['PATH']}"}
    console = []
    with up(folder, "--drills", console=console):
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
