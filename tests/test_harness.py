"""The helpers that keep tests steady hide no failure."""

import os
import subprocess
import sys
from unittest.mock import AsyncMock

import pytest

from ballot.client.api import NoAnswer, Refused
from ballot.node.operator import OperatorError
from tests.support.resending import final_answer
from tests.support.source_tree import ROOT
from tests.support.town import Told

SHARED_FIXTURE = """
import pytest
from tests.support.closing_checks import closing_check

@pytest.fixture(scope="session", params=["first", "last"])
def server(request):
    yield
    with closing_check(request.config, f"audit[{request.param}]"):
        assert False, "a forged entry"

def test_it(server):
    pass
"""


@pytest.mark.slow
@pytest.mark.parametrize("workers", ["0", "1"])
def test_a_closing_check_fails_the_run_but_not_the_next_test(tmp_path, workers):
    (tmp_path / "test_shared.py").write_text(SHARED_FIXTURE)
    command = [
        sys.executable,
        "-m",
        "pytest",
        "-p",
        "xdist.plugin",
        "-p",
        "tests.support.closing_checks",
        "-n",
        workers,
    ]
    environment = os.environ | {"PYTHONPATH": str(ROOT), "PYTEST_ADDOPTS": "", "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    result = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True)
    assert result.returncode == 1, result.stdout + result.stderr
    for words in ("2 failed, 2 passed", "::audit[first]", "::audit[last]", "a forged entry"):
        assert words in result.stdout


async def test_temporary_refusals_are_resent_until_another_answer_comes():
    busy = Told(503, {}, b'{"refusal": "Overloaded"}')
    final = Told(503, {}, b'{"refusal": "NotAMember"}')
    send = AsyncMock(
        side_effect=[NoAnswer("503 VoteInProgress: held"), OperatorError("Unavailable: wait"), busy, final]
    )
    assert await final_answer(send) is final


@pytest.mark.parametrize(
    "error",
    [
        NoAnswer("500 InternalError: Unavailable: a bug"),
        NoAnswer("POST /api/votes: TimeoutError"),
        Refused(409, "AlreadyCast", ""),
        OperatorError("NotOrganiser: no"),
    ],
)
async def test_no_other_error_is_resent(error):
    with pytest.raises(type(error)):
        await final_answer(AsyncMock(side_effect=[error, "a second answer"]))
