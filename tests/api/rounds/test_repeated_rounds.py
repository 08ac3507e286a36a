"""A further round that is annulled, repeated or corrected has the candidates and seats that the decision calls for."""

import asyncio

import pytest

from tests.support import node
from tests.support.drafting import Committee, contest, names_in, question, refused, winners

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town, pytest.mark.extended]

CHAIR = contest("Chair", "Ada", "Bo", "Cy", rules={"needs": ">1/2", "ties": "open"})
REASON = "Guests voted."


async def without_majority(committee, *, in_meeting=True, **fields):
    """Returns a first round that calls for a runoff between Ada and Bo, with Cy next in line."""
    chair = contest("Chair", "Ada", "Bo", "Cy", rules={"needs": ">3/4"}, **fields)
    if in_meeting:
        first = await committee.add_vote(await committee.meeting(), contests=[chair])
    else:
        first = await committee.draft(contests=[chair])
    await first.open()
    await first.count({"Ada": 5, "Bo": 2, "Cy": 1})
    return first


async def held(vote, *totals):
    await vote.open()
    return await vote.count(*totals)


async def options(vote):
    return [asked["options"] for asked in (await vote.get())["questions"]]


async def declines(vote, name, **fields):
    return await vote.post("/rulings", kind="declined", candidates=[name], reason="In the hall.", **fields)


async def annul(vote, **body):
    return await vote.make("/annul", reason=REASON, **body)


async def cancel_and_repeat(vote, **body):
    await vote.post("/cancel")
    return await vote.make("/repeat", **body)


async def correct(vote, **body):
    return await vote.make("/reissue", send=False, mail=False, **body)


async def correct_as_the_console(vote):
    shown = await vote.get("/reissue")
    return await correct(vote, contests=shown["contests"], basis=shown["basis"])


async def correct_with_the_old_questions(vote):
    return await correct(vote, questions=(await vote.get())["questions"])


WAYS = [annul, cancel_and_repeat, correct, correct_as_the_console, correct_with_the_old_questions]


@pytest.mark.parametrize("repeated", WAYS)
async def test_the_next_in_line_replaces_somebody_who_withdrew(committee, repeated):
    first = await without_majority(committee, in_meeting=repeated in (annul, cancel_and_repeat))
    second = await first.make("/second-round")
    await second.open()
    await second.post("/withdraw", question=0, name="Bo")
    repeat = await repeated(second)
    assert await options(repeat) == [["Ada", "Cy"]]
    results = await held(repeat, {"Cy": 6, "Ada": 1})
    assert winners(results) == [["Cy"]]
    assert results["rounds"][0][1]["changes"] == []


async def test_it_keeps_the_wording_the_majority_the_spellings_and_an_added_candidate(committee):
    first = await without_majority(committee)
    second = await first.make("/second-round", needs=">=2/3", nominated=[{"name": "Di"}], title="Runoff")
    [chair] = await second.contests()
    chair["candidates"][0]["name"] = "Ada Berg"
    await second.patch(contests=[chair | {"text": "Who shall chair?"}])
    await second.open()
    await second.post("/withdraw", question=0, name="Bo")
    repeat = await annul(second)
    shown = await repeat.open()
    [asked] = shown["questions"]
    assert (shown["title"], asked["text"], asked["rules"]["needs"]) == ("Runoff", "Who shall chair?", ">=2/3")
    assert asked["options"] == ["Ada Berg", "Cy", "Di"]


async def test_somebody_who_only_moved_up_gives_way_again(committee):
    first = await without_majority(committee)
    await declines(first, "Bo")
    second = await first.make("/second-round")
    await second.open()
    await second.post("/cancel")
    await first.post("/rulings/take-back", number=1, reason="A mistake.")
    assert await options(await second.make("/repeat")) == [["Ada", "Bo"]]


async def test_a_seat_that_has_fallen_vacant_meanwhile_is_filled_too(committee):
    board = contest(
        "Board", "Ada", "Bo", "Cy", "Di", rules={"seats": 2, "needs": ">1/2", "terms": ["2 years", "1 year"]}
    )
    first = await committee.add_vote(await committee.meeting(), contests=[board])
    await held(first, {"Ada": 7, "Bo": 3, "Cy": 2, "Di": 1})
    second = await first.make("/second-round")
    await held(second, {"Bo": 7})
    await declines(first, "Ada", new_vote=True)
    repeat = await annul(second)
    [asked] = (await repeat.open())["questions"]
    assert (asked["rules"]["seats"], asked["rules"]["terms"]) == (2, ["2 years", "1 year"])
    assert winners(await repeat.count({"Bo": 7, "Di": 6})) == [["Bo", "Di"]]


async def test_a_yes_no_ballot_becomes_an_election_when_a_rival_returns(committee):
    first = await without_majority(committee)
    for name in ("Cy", "Bo"):
        await declines(first, name)
    second = await first.make("/second-round", yes_no_if_alone=True)
    await second.open()
    repeat = await annul(second)
    assert await options(repeat) == [["Ada", "None of these"]]
    await repeat.post("/cancel")
    await first.post("/rulings/take-back", number=2, reason="A mistake.")
    [asked] = (await (await repeat.make("/repeat")).open())["questions"]
    assert (asked["method"], asked["options"], asked["rules"]) == ("approval", ["Ada", "Bo"], {"ties": "decide"})


async def test_whoever_declined_in_an_annulled_round_stays_out(town):
    first = await without_majority(await Committee.of(town))
    second = await first.make("/second-round")
    await held(second, {"Ada": 6, "Bo": 1})
    await declines(second, "Ada")
    repeat = await annul(second)
    assert await annul(second) == repeat
    [ruling] = (await first.get("/results"))["rulings"]
    assert (ruling["election"], ruling["candidates"], ruling["reason"]) == (first.id, ["Ada"], "In the hall.")
    assert await options(repeat) == [["Bo", "Cy"]]
    await held(repeat, {"Bo": 7})
    assert "Ada" not in winners(await declines(first, "Bo"))[0]
    assert (await town.audit()).passed
    with node.running_verifier() as verify:
        assert verify(await town.export(), None, ())["findings"] == []


async def test_departures_from_several_annulled_rounds_keep_their_earlier_spellings(committee):
    first = await without_majority(committee)
    second = await first.make("/second-round", needs=">3/4")
    [chair] = await second.contests()
    chair["candidates"][0]["name"] = "Ada Berg"
    await second.patch(contests=[chair])
    await held(second, {"Ada Berg": 5, "Bo": 2})
    third = await second.make("/second-round")
    await held(third, {"Ada Berg": 6, "Bo": 1})
    await declines(third, "Ada Berg")
    await declines(second, "Bo")
    repeat = await annul(second, yes_no_if_alone=True)
    assert [ruling["candidates"] for ruling in (await first.get("/results"))["rulings"]] == [["Ada"], ["Bo"]]
    assert (await repeat.open())["questions"][0]["options"] == ["Cy", "None of these"]


@pytest.mark.parametrize(("ruled_on", "field"), [(0, ["Bo", "Cy"]), (1, ["Ada", "Bo"])])
async def test_reinstating_undoes_only_what_was_recorded_on_the_annulled_round(committee, ruled_on, field):
    first = await without_majority(committee)
    second = await first.make("/second-round")
    await held(second, {"Ada": 6, "Bo": 1})
    await declines([first, second][ruled_on], "Ada")
    repeat = await annul(second, reinstate=True)
    assert (await repeat.open())["questions"][0]["options"] == field


async def test_a_round_that_is_no_longer_due_gets_no_repeat(committee):
    first = await committee.add_vote(await committee.meeting(), contests=[CHAIR | {"rules": {"ties": "open"}}])
    await held(first, {"Ada": 3, "Bo": 3})
    second = await first.make("/second-round")
    await second.open()
    await second.post("/withdraw", question=0, name="Bo")
    await second.post("/cancel")
    assert (await refused(second.post("/repeat"))).cause == "round_not_due"
    assert await annul(second, reinstate=False) == second
    assert winners(await first.get("/results")) == [["Ada"]]
    assert len((await committee.ask("GET", f"/meetings/{first.meeting}"))["votes"]) == 2


async def test_a_cancelled_vote_has_one_repeat_at_a_time(committee):
    vote = await committee.add_vote(await committee.meeting(), contests=[CHAIR])
    await vote.open()
    await vote.post("/cancel")
    dropped, same = await asyncio.gather(vote.make("/repeat"), vote.make("/repeat"))
    assert dropped == same
    await dropped.post("/cancel")
    repeat = await vote.make("/repeat")
    assert names_in((await repeat.contests())[0]) == ["Ada", "Bo", "Cy"]
    await held(repeat, {"Ada": 7})
    assert (await refused(vote.post("/repeat"))).cause == "repeated_already"
    assert await annul(vote) == repeat


async def test_a_runoff_is_named_after_an_office_that_it_fills(committee):
    offices = [question(office, "Ada", "Bo", ties="open") for office in ("Chair", "Treasurer")]
    meeting = await committee.meeting()
    for title, expected in (("", "Treasurer: second round"), ("Officers", "Officers: second round")):
        first = await committee.add_vote(meeting, questions=offices, title=title)
        await held(first, {"Ada": 7}, {"Ada": 3, "Bo": 3})
        assert (await (await first.make("/second-round")).get())["title"] == expected


async def test_one_annulment_repeats_a_whole_ballot_that_lacked_its_quorum(committee):
    meeting = await committee.meeting(["Late"], one_office=True, quorum=4, needs_quorum=True)
    offices = [contest("Chair", "Ada", "Bo"), contest("Clerk", "Ada", "Cy")]
    first = await committee.add_vote(meeting, contests=offices)
    assert (await held(first, {"Ada": 7}, {"Ada": 7}))["next_round"] == [0]
    assert await options(await annul(first)) == [["Ada", "Bo"], ["Ada", "Cy"]]
