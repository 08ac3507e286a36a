"""What the server says is due in a meeting."""

import pytest

from tests.support.drafting import Vote, contest, refused, winners
from tests.support.meetings import MOTION, motion, open_business

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

MAJORITY = {"needs": ">1/2", "ties": "open"}


def office(title, *names, **rules):
    return contest(title, *names, method="plurality", rules=rules)


async def due(committee, meeting):
    """Lists each entry's kind, vote and question, and the codes of its warnings."""
    return [
        (entry["kind"], entry["vote"], entry["question"], *(warning["code"] for warning in entry["warnings"]))
        for entry in (await open_business(committee, meeting))["entries"]
    ]


async def hold(vote, *totals):
    await vote.open()
    return await vote.count(*totals)


async def mark(vote, *, present):
    """Lets the first voter come or go."""
    voter, _, _ = await vote.voter_ids()
    await vote.committee.ask("PUT", f"/meetings/{vote.meeting}/attendance/{voter}", {"present": present})


async def add_item(committee, meeting, title):
    return (await committee.ask("POST", f"/meetings/{meeting}/items", {"title": title}))["agenda"]["items"][-1]["id"]


async def test_running_votes_come_first_then_counted_ones_then_the_agenda(committee):
    meeting = await committee.meeting()
    welcome = await add_item(committee, meeting, "Welcome")
    tied = await committee.add_vote(meeting, contests=[office("Secretary", "Colin", "Priya", ties="decide")])
    unopposed = await committee.add_vote(meeting, contests=[contest("Chair", "Ada", unopposed=True)])
    by_lot = await committee.add_vote(meeting, contests=[office("Treasurer", "Bo", "Cy", ties="lot")])
    hands = await committee.add_vote(meeting, questions=[MOTION])
    phones = await committee.add_vote(meeting, questions=[motion("That the fee be raised")])
    farewell = await add_item(committee, meeting, "Any other business")
    dropped = await committee.add_vote(meeting, questions=[motion("That we go home")])
    await dropped.post("/cancel")
    first, *_ = (await open_business(committee, meeting))["entries"]
    assert (first["kind"], first["item"], first["vote"]) == ("discuss", welcome, None)

    await hold(tied, {"Colin": 3, "Priya": 4})
    await tied.post("/rulings", kind="declined", candidates=["Priya"], new_vote=True, reason="In the hall.")
    await hands.post("/open", by_hand=True)
    await phones.open()
    assert await due(committee, meeting) == [
        ("close", phones.id, None),
        ("count", hands.id, None),
        ("further_round", tied.id, 0),
        ("declare", unopposed.id, None),
        ("vote", by_lot.id, None, "lot"),
        ("discuss", None, None),
    ]
    await phones.count(7)
    await unopposed.post("/declare")
    for item in (farewell, None):
        await committee.ask("PUT", f"/meetings/{meeting}/debate", {"item": item})
    assert [kind for kind, *_ in await due(committee, meeting)] == ["count", "further_round", "vote"]
    await committee.ask("POST", f"/meetings/{meeting}/end", {})
    assert await due(committee, meeting) == [("count", hands.id, None)]


async def test_only_the_committee_sees_it(town, committee):
    meeting = await committee.meeting()
    asking = committee.voters[0].api.ask("GET", f"/api/meetings/{meeting}/open-business")
    assert (await refused(asking)).status == 403


async def test_a_tie_offers_a_ruling_and_a_second_ballot_until_one_is_chosen(committee):
    meeting = await committee.meeting()
    first = await committee.add_vote(
        meeting, contests=[contest("Secretary", "Colin", "Priya", rules={"ties": "decide"})]
    )
    await hold(first, {"Colin": 3, "Priya": 3})
    assert await due(committee, meeting) == [("ruling", first.id, 0), ("further_round", first.id, 0)]
    second = await first.make("/second-round")
    [entry] = (await open_business(committee, meeting))["entries"]
    assert (entry["kind"], entry["item"], entry["vote"]) == ("vote", first.id, second.id)
    await hold(second, {"Colin": 3, "Priya": 4})
    assert await open_business(committee, meeting) == {"entries": [], "vacancies": []}


async def test_a_drafted_round_that_a_ruling_has_settled_cannot_open(committee):
    meeting = await committee.meeting()
    first = await committee.add_vote(
        meeting, contests=[contest("Secretary", "Colin", "Priya", rules={"ties": "decide"})]
    )
    await hold(first, {"Colin": 3, "Priya": 3})
    await first.make("/second-round")
    await first.post("/rulings", kind="tie", candidates=["Colin", "Priya"], chosen=["Priya"], reason="Casting vote.")
    [entry] = (await open_business(committee, meeting))["entries"]
    assert [warning["obstacle"]["cause"] for warning in entry["warnings"]] == ["round_not_due"]


async def test_the_runoff_of_one_office_brings_up_that_of_another(committee):
    meeting = await committee.meeting(one_office=True)
    offices = [
        contest("Chair", "Ada", "Bo", rules=MAJORITY),
        contest("Treasurer", "Ada", "Cy", "Di", rules=MAJORITY),
    ]
    first = await committee.add_vote(meeting, contests=offices)
    await hold(first, {"Ada": 3, "Bo": 3}, {"Ada": 7, "Cy": 3, "Di": 3})
    assert await due(committee, meeting) == [("further_round", first.id, 0)]
    await hold(await first.make("/second-round"), {"Ada": 4, "Bo": 3})
    assert await due(committee, meeting) == [("further_round", first.id, 1)]


async def test_an_office_that_would_wait_for_a_vote_without_a_quorum_is_warned_of(committee):
    meeting = await committee.meeting(one_office=True, quorum=3, needs_quorum=True)
    first = await committee.add_vote(meeting, contests=[contest("Treasurer", "Ada", if_unopposed="yes_no")])
    await mark(first, present=False)
    assert await due(committee, meeting) == [("vote", first.id, None, "no_quorum")]
    await first.open()
    await first.post("/close")
    await first.results()
    assert await due(committee, meeting) == [("repeat", first.id, 0, "no_quorum")]
    await mark(first, present=True)
    floor = await committee.add_vote(meeting, contests=[office("Treasurer", "Ada", "Bo", ties="decide")])
    repeat, vote = (await open_business(committee, meeting))["entries"]
    assert (repeat["warnings"], vote["warnings"]) == ([], [{"code": "office_open", "vote": first.id}])
    await (await first.make("/annul", reason="Bo stands too.")).post("/cancel")
    assert await due(committee, meeting) == [("vote", floor.id, None)]
    assert winners(await hold(floor, {"Ada": 6, "Bo": 1})) == [["Ada"]]


async def test_a_ballot_without_a_quorum_is_repeated_in_one_vote_by_annulling_it(committee):
    meeting = await committee.meeting(one_office=True, quorum=3, needs_quorum=True)
    offices = [office("Chair", "Ada", "Bo", ties="open"), office("Treasurer", "Ada", "Cy", ties="open")]
    first = await committee.add_vote(meeting, contests=offices)
    await mark(first, present=False)
    await first.open()
    await first.post("/close")
    await first.results()
    await mark(first, present=True)
    assert await due(committee, meeting) == [("repeat", first.id, 0, "partial_repeat")]
    repeat = await first.make("/annul", reason="It had no quorum.")
    assert winners(await hold(repeat, {"Ada": 7}, {"Ada": 1, "Cy": 6})) == [["Ada"], ["Cy"]]
    assert await due(committee, meeting) == []


async def test_an_exclusion_can_cost_one_vote_its_quorum(committee):
    meeting = await committee.meeting(quorum=3)
    discharge = await committee.add_vote(meeting, questions=[motion("That the board be discharged")])
    accounts = await committee.add_vote(meeting, questions=[MOTION])
    voter, _, _ = await discharge.voter_ids()
    await committee.ask("PUT", f"/elections/{discharge.id}/exclusions/{voter}", {"reason": "She is on the board."})
    assert await due(committee, meeting) == [("vote", discharge.id, None, "no_quorum"), ("vote", accounts.id, None)]


async def test_a_seat_that_needs_new_candidates_is_stated_as_vacant(committee):
    meeting = await committee.meeting()
    board = await committee.add_vote(
        meeting, contests=[contest("Board", "Ada", "Bo", rules={"seats": 2}, if_unopposed="ballot")]
    )
    clerk = await committee.add_vote(meeting, contests=[contest("Clerk", "Cy", unopposed=True)])
    await hold(board, {"Ada": 7, "Bo": 7})
    for vote, name in ((board, "Bo"), (clerk, "Cy")):
        await vote.post("/rulings", kind="declined", candidates=[name], reason="In the hall.")
    vacancies = [
        {"item": vote.id, "vote": vote.id, "question": 0, "seats": 1, "title": title}
        for vote, title in ((board, "Board"), (clerk, "Clerk"))
    ]
    assert await open_business(committee, meeting) == {"entries": [], "vacancies": vacancies}


async def test_a_carried_amendment_asks_for_a_new_wording_until_there_is_one(committee):
    meeting = await committee.meeting()
    roof = await committee.add_vote(meeting, title="Roof", questions=[motion("That £30,000 be spent")])
    lost = await committee.add_vote(meeting, questions=[motion("Replace £30,000 by £1")], amends=roof.id)
    carried = await committee.add_vote(meeting, questions=[motion("Replace £30,000 by £18,000")], amends=roof.id)
    assert [vote for _, vote, *_ in await due(committee, meeting)] == [lost.id, carried.id, roof.id]
    await hold(lost, 1)
    assert await due(committee, meeting) == [("vote", carried.id, None), ("vote", roof.id, None, "amendment_waiting")]
    await hold(carried, 6)
    await roof.patch(questions=[motion("that £30,000  be spent")])
    [entry] = (await open_business(committee, meeting))["entries"]
    assert (entry["kind"], entry["amendments"]) == ("reword", [carried.id])

    await hold(roof, 7)
    repeat = await roof.make("/annul", reason="The amendment was forgotten.")
    assert await due(committee, meeting) == [("reword", repeat.id, None)]
    await repeat.patch(questions=[motion("That £18,000 be spent")])
    assert await due(committee, meeting) == [("vote", repeat.id, None)]


@pytest.mark.parametrize("is_carried_again", [False, True])
async def test_a_wording_for_an_annulled_amendment_is_warned_of_unless_its_repeat_is_carried(
    committee, is_carried_again
):
    meeting = await committee.meeting()
    fee = await committee.add_vote(meeting, title="Fee", questions=[motion("That the fee be £120")])
    amendment = await committee.add_vote(meeting, questions=[motion("Make it £105")], amends=fee.id)
    await hold(amendment, 6)
    await fee.patch(questions=[motion("That the fee be £105")])
    await hold(await amendment.make("/annul", reason="Guests voted."), 6 if is_carried_again else 1)
    [entry] = (await open_business(committee, meeting))["entries"]
    warnings = [] if is_carried_again else [{"code": "amendment_undone", "vote": amendment.id}]
    assert (entry["kind"], entry["warnings"]) == ("vote", warnings)
    await fee.patch(questions=[motion("That the fee be £120")])
    assert await due(committee, meeting) == [("reword" if is_carried_again else "vote", fee.id, None)]


async def test_an_obstacle_comes_with_its_reason(committee):
    meeting = (await committee.ask("POST", "/meetings", {"title": "Meeting"}))["id"]
    vote = Vote(committee, (await committee.ask("POST", f"/meetings/{meeting}/votes", {"questions": [MOTION]}))["id"])
    [entry] = (await open_business(committee, meeting))["entries"]
    [obstacle] = (await committee.ask("GET", f"/meetings/{meeting}/obstacles"))["obstacles"]
    assert (entry["vote"], entry["warnings"]) == (vote.id, [{"code": "obstacle", "obstacle": obstacle}])


async def test_a_motion_that_is_put_before_its_amendment_is_warned_of_and_its_result_says_so(committee):
    meeting = await committee.meeting()
    fee = await committee.add_vote(meeting, title="Fee", questions=[motion("That the fee be £120")])
    amendment = await committee.add_vote(meeting, questions=[motion("Make it £105")], amends=fee.id)
    entries = (await open_business(committee, meeting))["entries"]
    assert [entry["warnings"] for entry in entries] == [[], [{"code": "amendment_waiting", "vote": amendment.id}]]
    await hold(fee, 7)
    [entry] = (await open_business(committee, meeting))["entries"]
    assert entry["warnings"] == [{"code": "motion_held", "vote": fee.id}]
    await hold(amendment, 6)
    assert (await fee.results())["unapplied_amendment"] is True


@pytest.mark.parametrize("is_carried_again", [False, True])
async def test_a_result_says_that_its_wording_rests_on_an_annulled_amendment(committee, is_carried_again):
    meeting = await committee.meeting()
    boat = await committee.add_vote(meeting, title="Boat", questions=[motion("That £9,000 be spent")])
    amendment = await committee.add_vote(meeting, questions=[motion("Make it £7,000")], amends=boat.id)
    await hold(amendment, 6)
    await boat.patch(questions=[motion("That £7,000 be spent")])
    await hold(boat, 7)
    assert (await boat.results())["undone_amendment"] is False
    await hold(await amendment.make("/annul", reason="Guests voted."), 6 if is_carried_again else 1)
    results = await boat.results()
    assert (results["undone_amendment"], results["unapplied_amendment"]) == (not is_carried_again, False)


@pytest.mark.parametrize("was_applied", [False, True])
async def test_a_rewording_for_another_amendment_is_not_blamed_on_an_annulled_one(committee, was_applied):
    meeting = await committee.meeting()
    dues = await committee.add_vote(meeting, title="Dues", questions=[motion("£60, due in May")])
    amount = await committee.add_vote(meeting, questions=[motion("Make it £50")], amends=dues.id)
    await hold(amount, 6)
    if was_applied:
        await dues.patch(questions=[motion("£50, due in May")])
    await hold(await amount.make("/annul", reason="A miscount."), 1)
    await hold(await committee.add_vote(meeting, questions=[motion("Make it June")], amends=dues.id), 6)
    await dues.patch(questions=[motion("£60, due in June")])
    [entry] = (await open_business(committee, meeting))["entries"]
    assert (entry["kind"], entry["warnings"]) == ("vote", [])
    await hold(dues, 7)
    results = await dues.results()
    assert (results["undone_amendment"], results["unapplied_amendment"]) == (False, False)


async def test_an_amendment_that_a_later_one_reverses_is_not_called_unapplied(committee):
    meeting = await committee.meeting()
    dues = await committee.add_vote(meeting, title="Dues", questions=[motion("£60")])
    for amount in ("£50", "£60"):
        await hold(await committee.add_vote(meeting, questions=[motion(f"Make it {amount}")], amends=dues.id), 6)
        assert await due(committee, meeting) == [("reword", dues.id, None)]
        await dues.patch(questions=[motion(amount)])
    assert await due(committee, meeting) == [("vote", dues.id, None)]


async def test_a_motion_is_reworded_again_if_the_repeat_of_its_amendment_has_other_words(committee):
    meeting = await committee.meeting()
    dues = await committee.add_vote(meeting, title="Dues", questions=[motion("£60")])
    amendment = await committee.add_vote(meeting, questions=[motion("Make it £50")], amends=dues.id)
    await hold(amendment, 6)
    await dues.patch(questions=[motion("£50")])
    repeat = await amendment.make("/annul", reason="The sum was misheard.")
    await repeat.patch(questions=[motion("Make it £40")])
    await hold(repeat, 6)
    assert await due(committee, meeting) == [("reword", dues.id, None)]
    await hold(dues, 7)
    assert (await dues.results())["unapplied_amendment"] is True


@pytest.mark.parametrize("is_carried_again", [False, True])
async def test_a_further_round_of_an_amendment_counts_as_that_amendment(committee, is_carried_again):
    meeting = await committee.meeting()
    dues = await committee.add_vote(meeting, title="Dues", questions=[motion("£60")])
    question = motion("Make it £50", needs=">=2/3", further_rounds=[{"needs": ">1/2"}])
    amendment = await committee.add_vote(meeting, questions=[question], amends=dues.id)
    await hold(amendment, 4)
    second = await amendment.make("/second-round")
    entries = (await open_business(committee, meeting))["entries"]
    assert [(entry["vote"], entry["warnings"]) for entry in entries] == [
        (second.id, []),
        (dues.id, [{"code": "amendment_waiting", "vote": second.id}]),
    ]
    await hold(second, 4)
    await dues.patch(questions=[motion("£50")])
    await hold(await second.make("/annul", reason="Guests voted."), 4 if is_carried_again else 1)
    await hold(dues, 7)
    results = await dues.results()
    assert (results["undone_amendment"], results["unapplied_amendment"]) == (not is_carried_again, False)


async def test_an_item_is_done_once_it_has_notes_from_the_meeting(committee):
    meeting = await committee.plan_meeting()
    report = await add_item(committee, meeting, "Report")
    other_business = await add_item(committee, meeting, "Any other business")
    await committee.ask("PUT", f"/meetings/{meeting}/items/{report}/notes", {"text": "Written the day before."})
    await committee.begin(meeting)
    await committee.ask("PUT", f"/meetings/{meeting}/items/{other_business}/notes", {"text": "Bo thanks the board."})
    assert [entry["item"] for entry in (await open_business(committee, meeting))["entries"]] == [report]


@pytest.mark.parametrize("inherits", [False, True])
async def test_an_amendment_warns_if_its_motion_excludes_others(committee, inherits):
    meeting = await committee.meeting()
    main = await committee.add_vote(meeting, questions=[MOTION])
    await committee.add_vote(meeting, questions=[motion("More pay")], amends=main.id, inherits=inherits)
    member, *_ = await main.voter_ids()
    await committee.ask("PUT", f"/elections/{main.id}/exclusions/{member}", {"reason": "It is his contract."})
    entry, _ = (await open_business(committee, meeting))["entries"]
    assert entry["warnings"] == ([] if inherits else [{"code": "exclusions_differ", "vote": main.id, "members": 1}])
