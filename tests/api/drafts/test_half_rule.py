"""A motion opens without `half_suffices` if another of its conditions fails every even split."""

import json
from unittest.mock import patch

import pytest

from ballot.voting.definitions import exact_half
from tests.support.drafting import Committee, contest, question

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

CONDITIONS = [{"needs": ">1/2"}, {"needs": ">=1/2", "of": "roll"}]
RULES = {"conditions": CONDITIONS, "further_rounds": [{"conditions": CONDITIONS}]}
MOTION = {"method": "motion", "max_choices": 1, "rules": RULES}
FORMS = [
    {"questions": [question("Roof", "Yes", "No") | MOTION]},
    {"contests": [contest("Roof", "Yes", "No") | MOTION]},
]
THIRD_VOTER = 4


@pytest.mark.parametrize("form", FORMS)
async def test_an_even_split_fails_and_half_is_still_called_half(town, form):
    committee = await Committee.of(town, weights=(1, 2, 3))
    vote = await committee.opened(**form)
    assert "half_suffices" not in (await vote.get())["questions"][0]["rules"]
    results = await vote.count(THIRD_VOTER)
    assert results["decision"][0]["verdict"] == "not_carried"
    assert [condition["needed"] for condition in results["tally"]["questions"][0]["conditions"]] == [4, 4]
    for document in (results["statements"], await vote.get("/minutes")):
        text = json.dumps(document)
        assert "Needed: 4 of 6. Not met." in text
        assert "Needed: 3 of 6. Met." in text


@pytest.mark.parametrize("form", FORMS)
async def test_a_vote_that_opened_with_the_rule_keeps_it_in_its_further_round(committee, form):
    with patch.object(exact_half, "_half_can_decide", return_value=True):  # As under 0.6.0.
        first = await committee.opened(**form)
    await first.count(1)
    second = await first.make("/second-round")
    await second.open()
    for vote in (first, second):
        assert (await vote.get())["questions"][0]["rules"]["half_suffices"]
    await second.count(1)


@pytest.mark.parametrize("form", ["questions", "contests"])
async def test_a_round_gets_the_rule_if_it_drops_the_stricter_condition(town, form):
    committee = await Committee.of(town, weights=(1, 2, 3))
    first = await committee.opened(**FORMS[0])
    await first.count(1)
    second = await first.make("/second-round")
    [motion] = await second.contests() if form == "contests" else (await second.get())["questions"]
    await second.patch(**{form: [motion | {"rules": {"conditions": CONDITIONS[1:]}}]})
    await second.open()
    assert (await second.count(THIRD_VOTER))["decision"][0]["verdict"] == "carried"
