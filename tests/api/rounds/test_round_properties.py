"""What must hold whatever a committee does with further rounds. `DRAFT_SEEDS=0:500` runs these seeds instead of a few.

Whoever clearly wins a round that could open is seated, nobody holds two offices, and a refused request changes nothing.
A ballot states the rules that decide, and no round that the server drafted is refused for its rules.
The town's log is audited when the town ends.
"""

import random

import pytest

from tests.support.drafting import Committee
from tests.support.drafts.properties import seeded
from tests.support.drafts.round_courses import Course

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]


@pytest.fixture(scope="module")
def committee(town):
    """Its voters have equal weights, so that ranked counts can end in a tie."""
    return town.run(Committee.of(town, (1, 1, 1)))


@seeded(3)
async def test_whoever_wins_a_round_is_seated_and_holds_one_office(committee, seed):
    for voter in committee.voters:
        await voter.refresh()
    course = Course(committee, random.Random(seed))
    try:
        await course.run(f"Seed {seed}", steps=30)
    finally:
        print(*course.history, sep="\n")
