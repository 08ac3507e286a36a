"""Seats for which nobody stood belong to one question, even if another has the same wording."""

from base64 import b64encode

import pytest

from tests.support import node
from tests.support.drafting import contest

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]


def delegates(key, seats, *names):
    return contest("Delegates", *names, id=key, rules={"seats": seats}, if_unopposed="ballot")


async def test_questions_with_the_same_wording_keep_their_own_vacancies(committee):
    contests = [delegates("north", 2, "Ada"), delegates("south", 1, "Bo", "Cy"), delegates("west", 3, "Di")]
    vote = await committee.opened(contests=contests)
    results = await vote.count({"Ada": 7}, {"Bo": 7}, {"Di": 7})
    assert results["vacant_seats"] == [1, 0, 2]
    export = b64encode(await committee.town.export()).decode()
    [record] = node.run("tests/support/checked.mjs", data=export)
    assert record["vacant_seats"] == [1, 0, 2]
