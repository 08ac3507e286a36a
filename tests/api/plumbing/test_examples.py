"""Examples in docstrings and the manual that need a cluster. `tests/test_docs.py` runs the others."""

import ast
import asyncio
import os
import re
import subprocess
import sys
import textwrap
from pathlib import Path
from types import FunctionType

import pytest

from ballot.client.voter import Voter
from tests.support.api.accounts import create, organiser
from tests.support.town import Town

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def test_the_example_of_a_voter_casts_a_ballot(town: Town) -> None:
    voter = await town.voter()
    election = await town.open_for([voter.account.email])
    example = textwrap.dedent(str(Voter.__doc__).split("With a running cluster:")[1])
    code = compile(example, "Voter", "exec", ast.PyCF_ALLOW_TOP_LEVEL_AWAIT)
    await FunctionType(code, {"voter": voter, "election_id": election})()
    assert await town.cast_count(election) == 1


async def test_the_manuals_organiser_holds_an_election(town: Town) -> None:
    owner, _ = await organiser(town)
    page = (Path(__file__).parents[3] / "docs/reference/api-elections.md").read_text()
    [example] = re.findall(r"```python\n(.*?)```", page, re.DOTALL)
    settings = {"SERVER_URL": town.cluster.nodes[0].url, "BALLOT_API_KEY": (await create(owner, "limited"))["key"]}
    printed = await asyncio.to_thread(
        subprocess.check_output, [sys.executable, "-c", example], env=os.environ | settings, text=True
    )
    assert "'verdict'" in printed
