"""Examples in docstrings that need a cluster. `tests/test_docs.py` runs the others."""

import ast
import textwrap
from types import FunctionType

import pytest

from ballot.client.voter import Voter
from tests.support.town import Town

pytestmark = [pytest.mark.cluster, pytest.mark.one_node]


async def test_the_example_of_a_voter_casts_a_ballot(town: Town) -> None:
    voter = await town.voter()
    election = await town.open_for([voter.account.email])
    example = textwrap.dedent(str(Voter.__doc__).split("With a running cluster:")[1])
    code = compile(example, "Voter", "exec", ast.PyCF_ALLOW_TOP_LEVEL_AWAIT)
    await FunctionType(code, {"voter": voter, "election_id": election})()
    assert await town.cast_count(election) == 1
