"""Requests that use nothing new work while a node runs version 0.5, so they write only what that version can read."""

import pytest

from tests.support.drafting import contest, during_upgrade, question, refused, winners
from tests.support.drafts.offices import tied_board
from tests.support.nominating import NAMES, Society

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

HALF = {"method": "motion", "max_choices": 1, "rules": {"conditions": [{"needs": "50%", "of": "roll"}]}}


@pytest.mark.parametrize(("form", "build"), [("questions", question), ("contests", contest)])
async def test_half_suffices_in_votes_that_open_after_the_upgrade(committee, form, build):
    with during_upgrade():
        early = await committee.opened(**{form: [build("Roof", "Yes", "No") | HALF]})
        early = await early.make("/reissue", mail=False)
        late = await early.make("/copy", voters=True)
    await late.post("/roll", voters=[{"email": "absent@example.org"}])
    reviewed = (await late.get())["questions"]
    assert (await late.open())["questions"] == reviewed
    assert "half_suffices" not in (await early.get())["questions"][0]["rules"]
    assert (await late.get())["questions"][0]["rules"]["half_suffices"]


@pytest.mark.parametrize(("form", "build"), [("questions", question), ("contests", contest)])
async def test_a_motion_that_needs_half_follows_its_meeting(committee, form, build):
    with during_upgrade():
        meeting = await committee.meeting()
        vote = await committee.add_vote(meeting, **{form: [build("Roof", "Yes", "No") | HALF]})
        await committee.ask("PATCH", f"/elections/{meeting}", {"organised_by": "The owners"})
        assert (await vote.open())["organised_by"] == "The owners"


async def test_members_can_be_nominated(town):
    with during_upgrade():
        society = await Society().begin(town, {"title": "Chair"})
        await society.nominate(NAMES[0])
        assert (await society.confirm())["unopposed"][0]["names"] == [NAMES[0]]


async def runoff_without_bo(committee, totals, **rules):
    first = await committee.add_vote(await committee.meeting(), questions=[question("Chair", *totals, **rules)])
    await first.open()
    await first.count(totals)
    second = await first.make("/second-round")
    await second.open()
    await second.post("/withdraw", name="Bo")
    return second


async def test_an_annulment_leaves_a_withdrawal_alone_if_the_round_can_be_repeated(committee):
    with during_upgrade():
        second = await runoff_without_bo(committee, {"Ada": 4, "Bo": 3}, needs=">=2/3")
        repeat = await second.make("/annul", reason="Too early.")
        await repeat.open()
        assert winners(await repeat.count({"Ada": 6, "Bo": 7})) == [["Ada"]]


async def test_undoing_a_withdrawal_that_settled_a_tie_waits_for_the_upgrade(committee):
    with during_upgrade():
        second = await runoff_without_bo(committee, {"Ada": 3, "Bo": 3}, ties="open")
        assert (await refused(second.post("/annul", reason="A mistake."))).refusal == "UpgradeNeeded"
    repeat = await second.make("/annul", reason="A mistake.")
    await repeat.open()
    assert winners(await repeat.count({"Ada": 6, "Bo": 7})) == [["Bo"]]


async def test_a_round_and_a_correction_keep_only_the_caps_on_their_ballots(committee):
    cap = {"name": "Staff", "candidates": ["Cy"], "at_most": 1}
    with during_upgrade():
        second = await (await tied_board(committee)).make("/second-round")
        await second.open()
        assert winners(await second.count({"Bo": 7, "Cy": 6})) == [["Ada", "Bo", "Cy"]]
        vote = await committee.opened(questions=[question("Board", "Ada", "Bo", "Cy", seats=2, limits=[cap])])
        await vote.post("/withdraw", name="Cy")
        [board] = await (await vote.make("/reissue", mail=False)).contests()
        assert board["rules"] == {"seats": 2}


@pytest.mark.parametrize("is_annulled", [True, False])
async def test_a_candidate_in_a_repeat_is_not_unopposed_for_a_later_office(committee, is_annulled):
    """Version 0.5 stores a repeat as questions."""
    with during_upgrade():
        meeting = await committee.meeting(("Ada", "Bo"), one_office=True)
        chair = await committee.add_vote(meeting, contests=[contest("Chair", nominations={})])
        clerk = await committee.add_vote(meeting, contests=[contest("Clerk", nominations={})])
        await chair.nominate([["Ada", "Bo"], ["Bo"]])
        await chair.open()
        await chair.post("/cancel")
        repeat = await (chair.make("/annul", reason="Too early.") if is_annulled else chair.make("/repeat"))
    assert (await clerk.get())["unopposed"] == []
    await repeat.open()
    assert winners(await repeat.count({"Bo": 7})) == [["Bo"]]
