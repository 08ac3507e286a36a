"""The leader refuses what only the console used to catch, where it would elect the wrong people."""

import pytest

from tests.support.drafting import contest, refused, winners

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

CHAIR = contest("Chair", "Ilka Moor", if_unopposed="yes_no")
TWICE = contest("Auditors", "Ada Berg", "ADA BERG", unopposed=True, rules={"seats": 2})


def motion(text, **fields):
    return contest(text, "Yes", "No", id="chair", method="motion", nominee="Ilka Moor", **fields)


async def test_a_motion_does_not_elect_somebody_else_than_it_names(committee):
    vote = await committee.draft(contests=[motion("Do you elect Otto Reed?")])
    refusal = await refused(vote.open())
    assert refusal.cause == "nominee_not_named" and "'Ilka Moor'" in refusal.detail
    await vote.patch(contests=[motion("Do you elect Ilka Moor?")])
    await vote.open()
    refusal = await refused(vote.post("/reissue", contests=[motion("Do you elect Otto Reed?")]))
    assert refusal.cause == "nominee_not_named"
    assert winners(await vote.count(7)) == [["Ilka Moor"]]


@pytest.mark.parametrize(
    ("nominee", "other"),
    [("Can Yilmaz", "Otto Reed"), ("Ilka van Moor", "Otto van Reed"), ("Christine Moor", "Christoph Reed")],
)
async def test_a_similar_word_does_not_pass_for_the_name(committee, nominee, other):
    vote = await committee.draft(contests=[motion(f"Do you elect the candidate {other}?") | {"nominee": nominee}])
    assert (await refused(vote.open())).cause == "nominee_not_named"


async def test_a_repeat_does_not_take_the_name_out_of_the_full_text(committee):
    chair = motion("Do you confirm our chair?", full_text="The board proposes Ilka Moor.")
    first = await committee.opened(contests=[chair | {"rules": {"needs": ">=2/3", "further_rounds": [{}]}}])
    await first.count(4)
    second = await first.make("/second-round")
    [repeated] = (await second.get())["questions"]
    await second.patch(questions=[repeated | {"full_text": "The board proposes Otto Reed."}])
    assert (await refused(second.open())).cause == "nominee_not_named"
    await second.patch(questions=[repeated])
    await second.open()
    assert winners(await second.count(7)) == [["Ilka Moor"]]


async def test_neither_does_a_vote_of_a_meeting(committee):
    vote = await committee.add_vote(await committee.meeting(), contests=[motion("Do you elect Otto Reed?")])
    assert (await refused(vote.open())).cause == "nominee_not_named"


@pytest.mark.parametrize("is_nominated", [False, True])
async def test_neither_does_a_reworded_question_on_a_lone_candidate(committee, is_nominated):
    vote = await committee.draft(["Ilka Moor"], contests=[contest("Chair", nominations={}) if is_nominated else CHAIR])
    if is_nominated:
        await vote.nominate([["Ilka Moor"]], "yes_no")
    shown = await vote.get()
    reworded = shown["questions"][0] | {"text": "Do you elect Otto Reed?"}
    await vote.patch(questions=[reworded], question_ids=shown["question_ids"])
    assert (await refused(vote.open())).cause == "nominee_not_named"


@pytest.mark.parametrize(
    "chair",
    [
        motion("Do you elect Dr Moor?"),
        motion("Czy wybierasz Ilkę Moorową?"),
        motion("Do you confirm our chair?", full_text="The board proposes Ilka Moor."),
        CHAIR | {"yes_no": {"text": "Do you confirm our chair?"}},
    ],
)
async def test_a_question_need_not_have_the_whole_name(committee, chair):
    vote = await committee.opened(contests=[chair])
    assert winners(await vote.count(7)) == [["Ilka Moor"]]


async def test_nobody_takes_two_seats_without_a_vote(committee):
    beside_a_ballot = await committee.draft(contests=[TWICE, CHAIR])
    assert (await refused(beside_a_ballot.open())).cause == "names_alike"
    alone = await committee.draft(contests=[TWICE])
    assert (await refused(alone.post("/conclude"))).cause == "names_alike"
    meeting = await committee.meeting()
    await committee.add_vote(meeting, contests=[TWICE])
    assert (await refused(committee.ask("POST", f"/meetings/{meeting}/end", {}))).cause == "names_alike"


async def test_namesakes_who_are_told_apart_take_a_seat_each(committee):
    namesakes = [candidate | {"person": candidate["name"]} for candidate in TWICE["candidates"]]
    vote = await committee.opened(contests=[TWICE | {"candidates": namesakes}, CHAIR])
    assert (await vote.get())["unopposed"] == [{"position": "Auditors", "names": ["Ada Berg", "ADA BERG"]}]
