"""What a tie does, and what a lone candidate faces, if the organiser says nothing."""

import pytest

from tests.support.both_audits import both
from tests.support.drafting import contest, question, winners

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


def ties_of(election):
    return [asked["rules"].get("ties") for asked in election["questions"]]


async def test_a_tie_waits_for_a_casting_vote(committee):
    tied = await committee.opened(questions=[question("Chair", "Ada", "Bo")])
    assert winners(await tied.count({"Ada": 3, "Bo": 3})) == [[]]
    await tied.post("/rulings", kind="tie", candidates=["Ada", "Bo"], chosen=["Bo"], reason="Casting vote.")
    assert winners(await tied.results()) == [["Bo"]]


async def test_the_rule_follows_the_method_and_the_majority_until_it_is_chosen(committee):
    vote = await committee.draft(contests=[contest("Chair", "Ada", "Bo")])

    async def ties_after(**changes):
        [saved] = await vote.contests()
        return ties_of(await vote.patch(contests=[saved | changes]))

    assert ties_of(await vote.get()) == ["decide"]
    assert await ties_after(rules={"needs": ">1/2"}) == ["open"]
    assert await ties_after(method="irv", rules={}) == [None]
    assert await ties_after(method="plurality") == ["decide"]
    assert await ties_after(rules={"ties": "decide"}) == ["decide"]
    assert await ties_after(rules={"ties": "decide", "needs": ">1/2"}) == ["decide"]
    assert await ties_after(rules={"ties": "lot"}) == ["lot"]


async def test_questions_that_are_sent_again_get_the_rule_for_their_new_majority(committee):
    vote = await committee.draft(questions=[question("Chair", "Ada", "Bo")])
    assert ties_of(await vote.get()) == ["decide"]
    assert ties_of(await vote.patch(questions=[question("Chair", "Ada", "Bo", needs=">1/2")])) == ["open"]
    assert ties_of(await (await vote.make("/copy")).get()) == ["open"]


@pytest.mark.own_town
@pytest.mark.parametrize("ballot", [{"questions": [question("Chair", "Ada")]}, {"contests": [contest("Chair", "Ada")]}])
async def test_one_vote_does_not_elect_the_only_candidate(committee, ballot, tmp_path):
    vote = await committee.opened(**ballot)
    [asked] = (await vote.get())["questions"]
    assert (asked["method"], asked["options"]) == ("motion", ["Yes", "No"])
    assert winners(await vote.count(1)) == [[]]
    [report] = both({"lone": await committee.town.export()}, tmp_path)
    assert report["findings"] == []


async def test_candidates_face_yes_and_no_as_soon_as_there_is_a_seat_for_each(committee):
    def methods(election):
        return [asked["method"] for asked in election["questions"]]

    vote = await committee.draft(questions=[question("Board", "Ada", "Bo", "Cy", seats=2)])
    for _ in range(2):
        assert methods(await vote.patch(questions=[question("Board", "Ada", "Bo", seats=2)])) == ["motion", "motion"]
    ordinary = [
        contest("Board", "Ada", if_unopposed="ballot"),
        contest("Lunch", "Soup", rules={"things": True}),
        contest("Chair", "Ada", {"name": "Nobody", "id": "no"}, rules={"none_of_these": "no"}),
    ]
    assert methods(await vote.patch(contests=ordinary)) == ["approval"] * 3


async def test_a_candidate_whose_rival_has_withdrawn_faces_yes_and_no_in_the_correction(committee):
    vote = await committee.opened(questions=[question("Chair", "Ada", "Bo")])
    await vote.post("/withdraw", name="Bo")
    corrected = await vote.make("/reissue", mail=False)
    assert [asked["method"] for asked in (await corrected.get())["questions"]] == ["motion"]
