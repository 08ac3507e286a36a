"""Whatever is annulled, replaced, retyped or counted late, an office has one holder, and a person one office."""

import json

import pytest

from ballot.http.actions import ballots
from ballot.ledger.format.base64url import unb64
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount
from tests.support import node
from tests.support.drafting import Committee, contest, question, refused, winners
from tests.support.drafts.offices import CHAIR, TREASURER, declined, held
from tests.support.pages.chair import empty_town as empty_town

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

TIE = {"Ada": 3, "Bo": 3}


async def test_a_corrected_election_elects_nobody_unopposed(committee):
    original = await committee.opened(contests=[CHAIR, TREASURER])
    assert "Lea Roth" in json.dumps(await original.get("/minutes"))
    corrected = await original.make("/reissue", contests=[CHAIR, contest("Treasurer", "Lea Roth", "Max")], mail=False)
    assert winners(await corrected.count({"Ada": 7}, {"Max": 7})) == [["Ada"], ["Max"]]
    for output in ("/results", "/minutes"):
        assert "Lea Roth" not in json.dumps(await original.get(output))


@pytest.mark.parametrize("needs_vote", [True, False])
async def test_a_cancelled_election_elects_nobody_unopposed(committee, needs_vote):
    vote = await committee.draft(["Max"], contests=[contest("Clerk", nominations={}), TREASURER, *[CHAIR] * needs_vote])
    await vote.nominate([["Max"]])
    if needs_vote:
        await vote.open()
    assert (await vote.get("/results"))["unopposed"] and (await vote.nominations("GET"))["elected"]
    await vote.post("/cancel")
    assert (await vote.get("/results"))["unopposed"] == []
    if needs_vote:
        assert "Elected unopposed" not in json.dumps(await vote.get("/minutes?language=en"))
    else:
        assert (await refused(vote.get("/minutes"))).refusal == "NotOpen"
    listed = await vote.nominations("GET")
    assert (listed["elected"], listed["nominations"][0]["elected"]) == ([], False)


async def test_neither_audit_reports_the_unopposed_of_a_cancelled_election(empty_town):
    vote = await (await Committee.of(empty_town)).opened(contests=[CHAIR, TREASURER])
    await vote.post("/cancel")
    with node.running_verifier() as verify:
        for report in ((await empty_town.audit()).to_json(), verify(await empty_town.export(), None, ())):
            assert [own.get("unopposed") for own in report["elections"]] == [None]


async def test_the_nominations_show_who_declined_a_position_that_has_a_term(committee):
    vote = await committee.draft(["Lea"], contests=[contest("Treasurer", nominations={}, rules={"terms": ["2 years"]})])
    await vote.nominate([["Lea"]])
    await vote.post("/rulings", question=0, kind="declined", candidates=["Lea"], reason="She moves abroad.")
    [entry] = (await vote.nominations("GET"))["nominations"]
    assert (entry["elected"], entry["left_office"]) == (False, True)


def standing(shown):
    """On the ballot, in a Yes/No vote, and without a vote."""
    listed = [name for asked in shown["questions"] if asked["method"] != "motion" for name in asked["options"]]
    return [*listed, *filter(None, shown["nominees"]), *(name for won in shown["unopposed"] for name in won["names"])]


@pytest.mark.parametrize("reinstate", [None, True])
async def test_whoever_declined_is_left_out_of_the_repeat(committee, reinstate):
    board, auditor = contest("Board", "Ada", "Bo", "Cy"), contest("Auditor", "Di", if_unopposed="yes_no")
    clerk = contest("Clerk", "Lea Roth", if_unopposed="elected", rules={"terms": ["2 years"]})
    vote = await committee.add_vote(await committee.meeting(), contests=[board, auditor, TREASURER, clerk])
    await held(vote, {"Ada": 7, "Bo": 3}, 7)
    for number, name in ((0, "Ada"), (1, "Di"), (3, "Lea Roth"), (0, "Bo")):
        await declined(vote, number, name)
    await vote.post("/rulings/take-back", number=4, reason="A mistake.")
    repeat = await vote.make("/annul", reason="Guests voted.", reinstate=reinstate)
    shown = await repeat.open()
    if reinstate:
        assert standing(shown) == ["Ada", "Bo", "Cy", "Di", "Lea Roth", "Lea Roth"]
    else:
        assert standing(shown) == ["Bo", "Cy", "Lea Roth"]
        assert [vacancy["position"] for vacancy in shown["vacancies"]] == ["Auditor", "Clerk"]


async def test_a_repeat_leaves_out_a_nominee_who_declined_and_an_officer_beside_questions(committee):
    meeting = await committee.meeting(["Lea Roth"])
    nominated = await committee.add_vote(meeting, contests=[CHAIR, contest("Treasurer", nominations={})])
    await nominated.nominate([["Lea Roth"]])
    typed = await committee.add_vote(meeting, contests=[CHAIR, TREASURER])
    await typed.patch(questions=[question("Chair", "Ada", "Bo")])
    for vote in (nominated, typed):
        await held(vote, {"Ada": 7})
        await declined(vote, 1, "Lea Roth")
        assert standing(await (await vote.make("/annul", reason="Guests voted.")).get()) == ["Ada", "Bo"]


async def test_a_tie_is_settled_if_the_winner_of_its_annulled_runoff_has_declined(committee):
    first = await committee.add_vote(await committee.meeting(), contests=[CHAIR])
    await held(first, TIE)
    second = await first.make("/second-round")
    await held(second, {"Ada": 6, "Bo": 1})
    await declined(second, 0, "Ada")
    assert await second.make("/annul", reason="Guests voted.") == second
    assert winners(await first.get("/results")) == [["Bo"]]


async def test_annulling_a_vote_annuls_its_further_rounds(committee):
    first = await committee.add_vote(await committee.meeting(one_office=True), contests=[CHAIR])
    await held(first, TIE)
    second = await first.make("/second-round")
    await held(second, TIE)
    third = await second.make("/second-round")
    await held(third, {"Bo": 7})
    repeat = await first.make("/annul", reason="Guests voted.")
    assert [(await vote.get("/results"))["annulled"] for vote in (second, third)] == ["Guests voted."] * 2
    assert winners(await held(repeat, {"Bo": 6, "Ada": 1})) == [["Bo"]]


async def test_no_open_or_drafted_round_outlasts_an_annulment(committee):
    first = await committee.add_vote(await committee.meeting(), contests=[CHAIR])
    await held(first, TIE)
    second = await first.make("/second-round")
    await second.open()
    assert "further round first" in str(await refused(first.post("/annul", reason="Guests voted.")))
    await second.count(TIE)
    third = await second.make("/second-round")
    await first.post("/annul", reason="Guests voted.")
    assert (await third.get())["status"] == "cancelled"


@pytest.mark.parametrize("is_annulled", [False, True])
async def test_a_slow_count_does_not_change_the_order_of_offices(committee, is_annulled):
    meeting = await committee.meeting(one_office=True)
    offices = [question("Chair", "Lea", "Bo"), question("Clerk", "Lea", "Max"), question("Auditor", "Cy", "Di")]
    chair, clerk, auditor = [await committee.add_vote(meeting, questions=[office]) for office in offices]
    organiser = committee.town.organiser
    by_hand = (await chair.voter_ids())[0]
    await chair.open()
    await organiser.tick_paper_voters(unb64(chair.id), [unb64(by_hand)])
    await organiser.close(unb64(chair.id))
    await clerk.open()
    await clerk.vote_and_close({"Lea": 6, "Max": 1})
    assert winners(await held(auditor, {"Cy": 7})) == [["Cy"]]
    votes = (await committee.ask("GET", f"/meetings/{meeting}"))["votes"]
    assert [vote["waits_for_vote"] for vote in votes] == [None, chair.id, None]
    if is_annulled:
        await chair.post("/annul", reason="The hands were not counted.")
    else:
        hands = PaperBatch([by_hand], 1, "", [QuestionCount([AnswerCount([0], 1)], 0)])
        await organiser.enter_paper_ballots(unb64(chair.id), [hands])
        assert winners(await chair.results()) == [["Lea"]]
    assert winners(await clerk.results()) == [["Lea" if is_annulled else "Max"]]


async def test_declining_an_unopposed_office_frees_her_for_another(committee):
    meeting = await committee.meeting(one_office=True)
    officers = await committee.add_vote(meeting, contests=[CHAIR, TREASURER])
    await held(officers, {"Ada": 7})
    clerk = await committee.add_vote(meeting, contests=[contest("Clerk", "Lea Roth", "Max")])
    assert "other office is declined" in str(await refused(clerk.open()))
    await officers.post("/rulings", question=1, kind="declined", candidates=["Lea Roth"], reason="In the hall.")
    assert winners(await held(clerk, {"Lea Roth": 7})) == [["Lea Roth"]]
    assert "another office" in str(await refused(officers.post("/rulings/take-back", number=1, reason="A mistake.")))


async def check_late_rule(committee):
    meeting = await committee.meeting()
    chair = await committee.add_vote(meeting, contests=[CHAIR])
    await held(chair, {"Ada": 7})
    await committee.ask("PATCH", f"/elections/{meeting}", {"one_office": True})
    first = await committee.add_vote(meeting, contests=[contest("Clerk", "Cy", "Di", rules={"ties": "open"})])
    await held(first, {"Cy": 3, "Di": 3})
    second = await first.make("/second-round", nominated=[{"name": "Ada"}])
    floor = await committee.add_vote(meeting, contests=[contest("Auditor", "Ada", "Max")])
    obstacles = (await committee.ask("GET", f"/meetings/{meeting}/obstacles"))["obstacles"]
    for vote in (second, floor):
        assert (await refused(vote.open())).cause == "holds_office"
    await declined(chair, 0, "Ada")
    assert winners(await held(second, {"Ada": 7})) == [["Ada"]]
    return [obstacle["cause"] for obstacle in obstacles]


async def test_a_rule_that_is_set_late_keeps_an_earlier_winner_out_of_a_runoff(committee):
    assert await check_late_rule(committee) == ["holds_office"] * 2


async def test_the_leader_keeps_her_out_even_if_the_worker_has_read_an_older_decision(committee, monkeypatch):
    monkeypatch.setattr(ballots, "counted_offices", lambda *_: [])
    assert await check_late_rule(committee) == []


async def test_an_award_is_no_office(committee):
    meeting = await committee.meeting(one_office=True)
    await held(await committee.add_vote(meeting, questions=[question("Award", "Ada", "Cy", things=True)]), {"Ada": 7})
    assert winners(await held(await committee.add_vote(meeting, contests=[CHAIR]), {"Ada": 7})) == [["Ada"]]


async def retype_newcomer(vote, name):
    [chair] = await vote.contests()
    chair["candidates"][-1]["name"] = name
    await vote.patch(contests=[chair])


async def test_an_officer_cannot_join_a_runoff_by_way_of_a_typo(committee):
    first = await committee.opened(contests=[CHAIR, TREASURER], one_office=True)
    await first.count(TIE)
    second = await first.make("/second-round", nominated=[{"name": "Lea Rot"}])
    await retype_newcomer(second, "Lea Roth")
    assert (await refused(second.open())).cause == "candidate_barred"


@pytest.mark.parametrize("spelling", ["lea roth", "Lea  Roth"])
async def test_a_reserve_who_joins_a_runoff_stays_one_person(committee, spelling):
    first = await committee.opened(contests=[CHAIR, contest("Clerk", "Cy", "Lea Roth", "Max")], one_office=True)
    await first.count(TIE, {"Cy": 7, "Lea Roth": 5, "Max": 1})
    second = await first.make("/second-round", nominated=[{"name": spelling}])
    assert (await refused(second.open())).cause == "two_spellings"
    await retype_newcomer(second, "Lea Roth")
    await held(second, {"Lea Roth": 7})
    results = await first.post("/rulings", question=1, kind="declined", candidates=["Cy"], reason="By letter.")
    assert winners(results) == [["Lea Roth"], ["Max"]]


@pytest.mark.parametrize("name", ["Lea Roth", "Max"])
async def test_a_reserve_whom_the_count_cannot_follow_declines_before_joining_a_runoff(committee, name):
    clerk = contest("Clerk", "Cy", "Lea Roth", "Max", {"name": "Di Berg", "person": "di"})
    auditor = contest("Auditor", {"name": "Diana Berg", "person": "di"}, "Eve")
    first = await committee.opened(contests=[CHAIR, clerk, auditor], one_office=True)
    await first.count(TIE, {"Cy": 7, "Lea Roth": 5, "Di Berg": 1}, {"Eve": 7})
    second = await first.make("/second-round", nominated=[{"name": name}])
    assert (await refused(second.open())).cause == "still_in_line"
    await first.post("/rulings", question=1, kind="declined", candidates=[name], reason="Stands for the chair.")
    await held(second, {name: 7})
    results = await first.post("/rulings", question=1, kind="declined", candidates=["Cy"], reason="By letter.")
    assert winners(results) == [[name], ["Lea Roth" if name == "Max" else "Di Berg"], ["Eve"]]


async def test_no_office_follows_a_yes_no_vote_whose_further_round_it_could_not_await(committee):
    rules = {"needs": ">=2/3", "further_rounds": [{"needs": ">1/2"}]}
    chair = contest("Chair", "Lea", rules=rules, if_unopposed="yes_no")
    clerk = contest("Clerk", "Lea", "Max")
    refusal = await refused(committee.draft(contests=[chair, clerk], one_office=True))
    assert refusal.cause == "office_cannot_wait"
    vote = await committee.opened(contests=[clerk, chair], one_office=True)
    await vote.count({"Max": 7}, 4)
    assert winners(await held(await vote.make("/second-round"), 4)) == [["Lea"]]


async def test_a_meeting_holds_that_further_round_before_the_later_office(committee):
    rules = {"needs": ">=2/3", "further_rounds": [{"needs": ">1/2"}]}
    meeting = await committee.meeting(one_office=True)
    chair = await committee.add_vote(meeting, contests=[contest("Chair", "Lea", rules=rules, if_unopposed="yes_no")])
    await committee.add_vote(meeting, contests=[contest("Clerk", "Lea", "Max")])
    await held(chair, 4)
    assert winners(await held(await chair.make("/second-round"), 4)) == [["Lea"]]
