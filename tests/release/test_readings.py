"""Generated inputs reveal what 0.7.0 broke."""

import pytest

from tests.release.inputs import generate
from tests.release.readings import changed_readings, follows_renumbering, readings_of
from tests.support.releases import RELEASE_0_6, RELEASE_0_7


@pytest.mark.cluster
@pytest.mark.long
def test_the_four_breaks_between_two_releases_are_found():
    inputs = generate(seed=1, count=60)
    changes = list(changed_readings(inputs, readings_of(RELEASE_0_6, inputs), readings_of(RELEASE_0_7, inputs)))
    refusals = "\n".join(change.after.get("refusal", "") for change in changes)
    assert not any(map(follows_renumbering, changes))
    assert any(change.kind == "office" and "refusal" not in change.after for change in changes)
    for reason in ("unknown_candidate_id", "nominee_not_named", "has no yes or no", "the places of one ranking"):
        assert reason in refusals
