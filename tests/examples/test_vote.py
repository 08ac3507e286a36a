"""examples/vote.py casts a ballot that counts. The three nodes are its trustees, so it has to share the seed."""

import ast
import sys

import pytest

from ballot.people.results import result_text
from ballot.voting.definitions.question import Question
from tests.support.examples import EXAMPLES, vote_by_example, vote_with_random_seed

pytestmark = pytest.mark.cluster

FRUIT = Question("Which fruit?", "plurality", ["Apple", "Pear"], 1)


def test_it_imports_only_cryptography_and_the_standard_library():
    nodes = list(ast.walk(ast.parse((EXAMPLES / "vote.py").read_text())))
    modules = [node.module for node in nodes if isinstance(node, ast.ImportFrom)]
    modules += [alias.name for node in nodes if isinstance(node, ast.Import) for alias in node.names]
    assert {module.partition(".")[0] for module in modules} - sys.stdlib_module_names == {"cryptography"}


async def test_its_ballot_counts_and_one_with_ordinary_oaep_is_reported_as_invalid(town, tmp_path):
    careful = f"careful{next(town.numbers)}@example.org"
    careless = f"careless{next(town.numbers)}@example.org"
    election = await town.open_for([careful, careless], [FRUIT])
    status, output = await vote_by_example(town, careful, election, "Pear")
    assert status == 0, output
    await vote_with_random_seed(town, careless, election, "Apple", tmp_path)
    await town.counted(election)

    results = await town.organiser.results(election)
    assert results["tally"]["ballots"] == {"published": 2, "valid": 1, "invalid": 1}
    assert results["outcome"][0]["winners"] == [1]
    totals = "1 vote counted. 1 online ballot was invalid."
    assert totals in [statement["text"] for statement in results["statements"][0]]
    assert totals in result_text(results)


@pytest.mark.parametrize(
    ("settings", "option", "message"),
    [
        ({"questions": [FRUIT]}, "Durian", "Choose one of these"),
        ({"questions": [FRUIT, FRUIT]}, "Pear", "one question"),
        ({"questions": [FRUIT], "scheme": "open"}, "Pear", "blind signatures"),
    ],
)
async def test_it_uses_up_no_credential_for_a_ballot_that_would_not_count(town, settings, option, message):
    email = f"voter{next(town.numbers)}@example.org"
    election = await town.open_for([email], **settings)
    status, output = await vote_by_example(town, email, election, option)
    assert status == 1 and message in output, output
    assert (await town.organiser.election(election))["issued"] == 0
