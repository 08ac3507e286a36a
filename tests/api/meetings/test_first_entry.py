"""A chair who always takes the first entry of the open business finishes any generated meeting well."""

import os
from collections import Counter
from random import Random

import pytest

from tests.api.meetings.chair import Chair
from tests.support.meetings import open_business

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

MEETINGS = int(os.environ.get("GENERATED_MEETINGS", "7"))


@pytest.mark.parametrize("seed", range(MEETINGS))
async def test_taking_the_first_entry_fills_every_office_or_states_it_as_vacant(committee, seed):
    chair = Chair(committee, Random(seed))
    await chair.prepare()
    await chair.preside()

    stated = (await open_business(committee, chair.meeting))["vacancies"]
    vacant = {(vacancy["vote"], vacancy["question"]): vacancy["seats"] for vacancy in stated}
    decisions = (await chair.decisions()).values()
    for decision in decisions:
        latest = decision["rounds"][-1]
        is_unfilled_nomination = bool(decision["order"]) and not (decision["seats"] or decision["open_seats"])
        assert decision["verdict"] != "waiting" and not decision["runoff"], decision
        assert (
            vacant.get((latest["election"], latest["question"]), 0) == decision["open_seats"] + is_unfilled_nomination
        )
    offices = Counter(seat["name"] for decision in decisions for seat in decision["seats"])
    assert not chair.has_one_office or max(offices.values(), default=0) <= 1, offices
    votes = (await committee.ask("GET", f"/meetings/{chair.meeting}"))["votes"]
    assert not [vote for vote in votes if vote["status"] == "draft" and vote["questions"]]
    await committee.ask("POST", f"/meetings/{chair.meeting}/end", {})
