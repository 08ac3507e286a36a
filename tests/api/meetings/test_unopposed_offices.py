"""An office that is won without a vote is nobody's second one, and is not lost through what others do."""

import json
from unittest.mock import AsyncMock

import pytest

from ballot.http.actions import meetings
from ballot.http.plumbing.problems import Refused
from tests.support.drafting import EMPLOYER, STUDENT, contest, employee, question, refused, winners

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

CHAIR = contest("Chair", "Ada", "Bo")
CLERK = contest("Clerk", "Ada", "Cy")
MOTION = {"text": "Dues", "method": "motion", "options": ["Yes", "No"], "max_choices": 1}
BALLOT = ("questions", "unopposed", "vacancies", "nominees")
RULE = "Nobody can hold two offices"


async def held(vote, *totals):
    await vote.open()
    return await vote.count(*totals)


async def declined(vote, number, name):
    await vote.post("/rulings", question=number, kind="declined", candidates=[name], reason="By letter.")


async def end(committee, meeting):
    await committee.ask("POST", f"/meetings/{meeting}/end", {})


async def states_rule(committee, meeting):
    return RULE in json.dumps(await committee.ask("GET", f"/elections/{meeting}/minutes"))


async def unopposed(vote):
    return [name for position in (await vote.get("/results"))["unopposed"] for name in position["names"]]


async def entry_of(vote, name):
    return next(entry["id"] for entry in (await vote.nominations("GET"))["nominations"] if entry["name"] == name)


async def erase(vote, name):
    await vote.nominations("DELETE", f"/entries/{await entry_of(vote, name)}")


async def ballot_of(vote):
    shown = await vote.get()
    return {name: shown[name] for name in BALLOT}


# -- erased nominations


@pytest.mark.parametrize("rule", ["elected", "yes_no"])
async def test_a_correction_keeps_those_whose_nominations_were_erased(committee, rule):
    board = contest("Board", nominations={"details": [EMPLOYER, STUDENT]}, rules={"seats": 2})
    vote = await committee.draft(["Ada", "Bo", "Cy", "Di"], contests=[board, contest("Clerk", nominations={})])
    ada = {"name": "Ada", "details": {"Employer": "Acme", "Student": "yes"}, "statement": "I can add.\n\nWell."}
    await vote.nominate([[ada, employee("Bo", "Birch"), "Cy"], ["Di"]], rule)
    await vote.open()
    before = await vote.get("/reissue")
    for name in ("Ada", "Di"):
        await erase(vote, name)
    assert await vote.get("/reissue") == before
    assert (await vote.nominations("GET"))["on_ballot"]
    assert await ballot_of(await vote.make("/reissue", title="Corrected", mail=False)) == await ballot_of(vote)


async def test_the_ballot_is_converted_if_it_does_not_show_all_that_was_erased(committee):
    board = contest("Board", nominations={"details": [STUDENT]}, rules={"seats": 2})
    vote = await committee.draft(["Di", "Eve"], contests=[CHAIR, board])
    await vote.nominate([[{"name": "Di", "details": {"Student": "yes"}}, "Eve"]])
    await vote.open()
    for name in ("Di", "Eve"):
        await erase(vote, name)
    assert (await vote.get("/reissue"))["converted"]
    assert await ballot_of(await vote.make("/reissue", title="Corrected", mail=False)) == await ballot_of(vote)


async def test_erasing_a_nominee_as_a_person_does_not_elect_her_rival(committee):
    ada = await committee.town.account(password=True)
    vote = await committee.draft(["Bo Kern"], contests=[contest("Chair", nominations={})])
    await vote.post("/roll", voters=[{"name": "Ada Berg", "email": ada.email}])
    await vote.nominate([["Ada Berg", "Bo Kern"]])
    await vote.open()
    await vote.post("/cancel")
    await ada.erase()
    assert "Ada Berg" not in json.dumps(await vote.nominations("GET"))
    assert await ballot_of(await vote.make("/reissue", mail=False)) == await ballot_of(vote)


async def test_an_erased_nominee_stays_one_person_in_a_meeting_and_stands_in_the_repeat(committee):
    meeting = await committee.meeting(["Ada Berg", "Bo"], one_office=True)
    chair, clerk = [await committee.add_vote(meeting, contests=[contest(text, nominations={})]) for text in "AB"]
    await chair.nominate([["Ada Berg", "Bo"], [{"name": "A. Berg", "member": "Ada Berg"}]])
    await held(chair, {"Ada Berg": 7})
    await erase(chair, "Ada Berg")
    assert (await refused(clerk.open())).cause == "holds_office"
    assert await ballot_of(await chair.make("/annul", reason="Guests voted.")) == await ballot_of(chair)


# -- a confirmed office stays


async def two_declared_officers(committee):
    """Returns the vote that elects Ada, and a request with which Bo withdraws from another one."""
    meeting = await committee.meeting(["Ada"])
    bo = committee.voters[0]
    chair, _ = [await committee.add_vote(meeting, contests=[contest(text, nominations={})]) for text in "AB"]
    await chair.nominate([["Ada"], [{"name": "Bo", "member": bo.email}]])
    path = f"/api/nominations/{meeting}/own/{await entry_of(chair, 'Bo')}/withdrawal"
    return chair, lambda: bo.api.ask("POST", path, {})


async def test_a_withdrawal_costs_nobody_else_her_office(committee):
    chair, withdraw = await two_declared_officers(committee)
    await withdraw()
    for request in (end(committee, chair.meeting), chair.nominations("DELETE")):
        assert (await refused(request)).cause == "unopposed_unconfirmed"
    await chair.nominations("POST", "/ballot", {})
    await end(committee, chair.meeting)
    assert await unopposed(chair) == ["Ada"]


async def test_nobody_withdraws_before_an_interrupted_end_is_completed(committee, monkeypatch):
    chair, withdraw = await two_declared_officers(committee)
    with monkeypatch.context() as patch:
        patch.setattr(meetings, "record_unopposed", AsyncMock(side_effect=Refused("BadRequest", "it was cut off")))
        await refused(end(committee, chair.meeting))
    assert (await refused(withdraw())).refusal == "NominationsClosed"
    await end(committee, chair.meeting)
    assert await unopposed(chair) == ["Ada"]


async def test_a_meeting_does_not_end_halfway_over_an_item_that_awaits_nominations(committee):
    meeting = await committee.meeting()
    officers = [contest("Treasurer", "Ada", unopposed=True), contest("Clerk", nominations={})]
    item = await committee.add_vote(meeting, contests=officers)
    assert (await refused(end(committee, meeting))).cause == "unopposed_unconfirmed"
    await item.patch(contests=officers[:1])
    await end(committee, meeting)
    assert await unopposed(item) == ["Ada"]


# -- one office each


@pytest.mark.parametrize("in_meeting", [False, True])
async def test_whoever_declined_and_joined_a_runoff_does_not_get_her_office_back(committee, in_meeting):
    contests = [contest("Chair", "Bo", "Cy", rules={"ties": "open"}), contest("Clerk", "Ada", if_unopposed="elected")]
    if in_meeting:
        first = await committee.add_vote(await committee.meeting(), contests=contests, one_office=True)
    else:
        first = await committee.draft(contests=contests, one_office=True)
    await held(first, {"Bo": 3, "Cy": 3})
    await declined(first, 1, "Ada")
    second = await first.make("/second-round", nominated=[{"name": "Ada"}])
    await held(second, {"Ada": 7})
    for path in ("/rulings/take-back/preview", "/rulings/take-back"):
        assert (await refused(first.post(path, number=1, reason="A mistake."))).cause == "has_stood_since"
    if in_meeting:
        await second.post("/annul", reason="Guests voted.")
        await first.post("/rulings/take-back", number=1, reason="A mistake.")


async def test_an_officer_whose_nomination_was_erased_takes_no_item_that_is_moved_ahead(committee):
    meeting = await committee.meeting(["Ada"], one_office=True)
    chair = await committee.add_vote(meeting, contests=[contest("Chair", nominations={})])
    await chair.nominate([["Ada"]])
    await chair.nominations("DELETE")
    clerk = await committee.add_vote(meeting, contests=[contest("Clerk", "Ada", if_unopposed="elected")])
    await committee.ask("PUT", f"/meetings/{meeting}/agenda", {"votes": [clerk.id]})
    await end(committee, meeting)
    assert (await unopposed(chair), await unopposed(clerk)) == (["Ada"], [])


@pytest.mark.parametrize("questions", [[question("Clerk", "Cy", "Di")], [MOTION]])
async def test_a_winner_is_not_added_as_unopposed_beside_questions(committee, questions):
    meeting = await committee.meeting(one_office=True)
    await held(await committee.add_vote(meeting, contests=[CHAIR]), {"Ada": 7})
    vote = await committee.add_vote(meeting, questions=questions)
    await vote.patch(unopposed=[{"position": "Treasurer", "names": ["ADA"]}])
    [obstacle] = (await committee.ask("GET", f"/meetings/{meeting}/obstacles"))["obstacles"]
    assert obstacle["cause"] == (await refused(vote.open())).cause == "stands_elsewhere"


async def test_neither_a_ruling_nor_the_end_makes_a_second_office_final(committee):
    meeting = await committee.meeting(["Eve"], one_office=True)
    await held(await committee.add_vote(meeting, contests=[CHAIR]), {"Ada": 7})
    vote = await committee.add_vote(meeting, contests=[contest("Treasurer", nominations={})])
    await vote.nominate([["Eve"]])
    await vote.nominations("DELETE")
    await vote.patch(unopposed=[{"position": "Treasurer", "names": ["ADA"]}])
    accepted = vote.post("/rulings", kind="accepted", candidates=["ADA"], reason="In the hall.")
    for request in (accepted, end(committee, meeting)):
        assert (await refused(request)).cause == "stands_elsewhere"
    await declined(vote, 0, "ADA")
    await end(committee, meeting)
    assert await states_rule(committee, meeting)


async def test_a_winner_is_not_elected_unopposed_under_a_corrected_name(committee):
    meeting = await committee.meeting(one_office=True)
    await held(await committee.add_vote(meeting, contests=[CHAIR]), {"Ada": 7})
    clerk = await committee.add_vote(meeting, contests=[contest("Clerk", "Ada", if_unopposed="elected")])
    [corrected] = await clerk.contests()
    corrected["candidates"][0]["name"] = "Ada Berg"
    await clerk.patch(contests=[corrected])
    assert (await refused(end(committee, meeting))).cause == "two_spellings"


async def test_a_rule_that_is_set_late_binds_the_earlier_winners(committee):
    meeting = await committee.meeting()
    await held(await committee.add_vote(meeting, contests=[CHAIR]), {"Ada": 7})
    clerk = await committee.add_vote(meeting, contests=[CLERK])
    await committee.ask("PATCH", f"/elections/{meeting}", {"one_office": True})
    assert (await refused(clerk.open())).cause == "holds_office"


@pytest.mark.parametrize("case", ["dropped", "set again", "of one vote"])
async def test_the_minutes_do_not_state_a_rule_that_did_not_hold(committee, case):
    meeting = await committee.meeting(one_office=case != "of one vote")
    await held(await committee.add_vote(meeting, contests=[CHAIR], one_office=True), {"Ada": 7})
    await committee.ask("PATCH", f"/elections/{meeting}", {"one_office": False})
    assert await states_rule(committee, meeting)
    await held(await committee.add_vote(meeting, contests=[CLERK]), {"Cy" if case == "dropped" else "Ada": 7})
    await committee.ask("PATCH", f"/elections/{meeting}", {"one_office": case == "set again"})
    assert not await states_rule(committee, meeting)


@pytest.mark.parametrize(("stated", "clerk"), [({}, "Cy"), ({"one_office": False}, "Ada")])
async def test_a_reworded_repeat_keeps_one_office_each_unless_it_is_dropped(committee, stated, clerk):
    vote = await committee.add_vote(await committee.meeting(), contests=[CHAIR, CLERK], one_office=True)
    await vote.open()
    repeat = await vote.make("/annul", reason="A typo.", repeat={"contests": [CHAIR, CLERK]} | stated)
    assert winners(await held(repeat, {"Ada": 7}, {"Ada": 6, "Cy": 1})) == [["Ada"], [clerk]]
