"""A ballot says whom it elects, and nobody takes two seats without a vote."""

import pytest

from tests.support.drafting import contest, refused, winners

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

LINE = "Yes: Ilka Moor"
CHAIR = contest("Chair", "Ilka Moor", if_unopposed="yes_no")
TWICE = contest("Auditors", "Ada Berg", "ADA BERG", unopposed=True, rules={"seats": 2})


def motion(text, **fields):
    return contest(text, "Yes", "No", id="chair", method="motion", nominee="Ilka Moor", **fields)


async def full_text(vote):
    [question] = (await vote.get())["questions"]
    return question.get("full_text", "")


async def test_a_motion_says_whom_it_elects(committee):
    vote = await committee.draft(contests=[motion("Do you confirm our chair?")])
    answer = await vote.patch(questions=(await vote.get())["questions"])
    assert "elects 'Ilka Moor'" in answer["warnings"][0]
    assert not answer["contests"][0].get("full_text")
    assert (await vote.post("/review"))["questions"] == answer["questions"]
    await vote.open()
    assert await full_text(vote) == LINE
    correction = await vote.make(
        "/reissue", contests=[motion("Do you elect Dr Wu?") | {"nominee": "Mei Wu"}], language="de"
    )
    assert await full_text(correction) == "Ja: Mei Wu"
    assert winners(await correction.count(7)) == [["Mei Wu"]]


async def test_a_further_round_may_shorten_the_name_but_not_drop_it(committee):
    chair = motion("Do you elect Dr Wu?", rules={"needs": ">=2/3", "further_rounds": [{}]})
    first = await committee.opened(contests=[chair | {"nominee": "Mei Wu"}])
    await first.count(4)
    second = await first.make("/second-round")
    [repeated] = (await second.get())["questions"]
    await second.patch(questions=[repeated | {"text": "Do you elect Otto Reed?"}])
    assert (await refused(second.open())).cause == "nominee_not_named"
    await second.patch(questions=[repeated | {"text": "Once more: Dr Wu?", "full_text": ""}])
    await second.open()
    assert await full_text(second) == "Yes: Mei Wu"
    assert winners(await second.count(7)) == [["Mei Wu"]]
    copy = await second.make("/copy")
    await copy.patch(contests=[(await copy.contests())[0] | {"nominee": "Ilka Moor"}])
    assert await full_text(copy) == LINE


@pytest.mark.parametrize(
    ("nominee", "other"),
    [("Can Yilmaz", "Otto Reed"), ("Ilka van Moor", "Otto van Reed"), ("Christine Moor", "Christoph Reed")],
)
async def test_a_similar_word_does_not_pass_for_the_name(committee, nominee, other):
    vote = await committee.draft(contests=[motion(f"Do you elect the candidate {other}?") | {"nominee": nominee}])
    assert await full_text(vote) == f"Yes: {nominee}"


async def test_a_repeat_does_not_take_the_name_out_of_the_full_text(committee):
    chair = motion("Do you confirm our chair?", full_text="The board proposes Ilka Moor.")
    first = await committee.opened(contests=[chair | {"rules": {"needs": ">=2/3", "further_rounds": [{}]}}])
    await first.count(4)
    second = await first.make("/second-round")
    [repeated] = (await second.get())["questions"]
    await second.patch(questions=[repeated | {"full_text": "The board proposes Otto Reed."}])
    await second.open()
    assert await full_text(second) == f"The board proposes Otto Reed.\n{LINE}"
    assert winners(await second.count(7)) == [["Ilka Moor"]]


async def test_a_vote_of_a_meeting_gets_the_line(committee):
    vote = await committee.add_vote(await committee.meeting(), contests=[motion("Do you elect Otto Reed?")])
    await vote.open()
    assert await full_text(vote) == LINE


@pytest.mark.parametrize("is_nominated", [False, True])
async def test_a_reworded_question_on_a_lone_candidate_gets_the_line(committee, is_nominated):
    vote = await committee.draft(["Ilka Moor"], contests=[contest("Chair", nominations={}) if is_nominated else CHAIR])
    if is_nominated:
        await vote.nominate([["Ilka Moor"]], "yes_no")
    shown = await vote.get()
    reworded = shown["questions"][0] | {"text": "Do you elect Otto Reed?"}
    await vote.patch(questions=[reworded], question_ids=shown["question_ids"])
    await vote.open()
    assert await full_text(vote) == LINE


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
    assert await full_text(vote) == chair.get("full_text", "")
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
