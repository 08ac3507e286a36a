"""Results and minutes of a meeting say what happened: amendments, shows of hands, declarations and what stayed open."""

import pytest

from ballot.ledger.format.base64url import unb64
from tests.support.drafting import WEIGHTS, Vote, contest
from tests.support.meetings import MOTION, count_hands, motion
from tests.support.minutes import minutes_text

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

UNAPPLIED = "An amendment was carried, but the wording of this motion was not changed to include it."
ANNEX = "How to check the count"


async def minutes_of(committee, meeting):
    return await minutes_text(committee.town.organiser, unb64(meeting))


async def hold(vote, *totals):
    await vote.open()
    return await vote.count(*totals)


def decision_in(results):
    return [statement["text"] for statement in results["statements"][0] if statement["topic"] == "decision"]


async def carry_amendment(committee, vote):
    await hold(await committee.add_vote(vote.meeting, questions=[motion("Make it £18,000")], amends=vote.id), 7)


@pytest.mark.parametrize(
    ("wording", "decision"),
    [("Spend £30,000", ["Carried.", UNAPPLIED]), ("Spend £18,000", ["Carried as amended."])],
)
async def test_a_motion_is_carried_as_amended_only_if_it_was_reworded(committee, wording, decision):
    roof = await committee.add_vote(await committee.meeting(), questions=[motion("Spend £30,000")])
    await carry_amendment(committee, roof)
    await roof.patch(questions=[motion(wording)])
    results = await hold(roof, 7)
    assert results["amended"] and decision_in(results) == decision
    mail = (await roof.get("/mail/preview?kind=result"))["text"]
    for text in (mail, await minutes_of(committee, roof.meeting)):
        assert all(sentence in text for sentence in decision)
        assert ("as amended" in text) != (UNAPPLIED in text)


@pytest.mark.parametrize(("description", "sentence"), [("", UNAPPLIED), ("It is £18,000.", "Carried as amended.")])
async def test_an_amendment_between_two_rounds_counts(committee, description, sentence):
    question = motion("Mend the roof", further_rounds=[{"needs": ">1/2"}])
    first = await committee.add_vote(await committee.meeting(), questions=[question])
    await hold(first, 1)
    second = await first.make("/second-round")
    await carry_amendment(committee, second)
    await second.patch(description=description)
    await hold(second, 7)
    for vote in (first, second):
        results = await vote.results()
        assert results["amended"] and sentence in decision_in(results)


@pytest.mark.parametrize("scheme", ["open", "blind"])
async def test_the_minutes_name_a_show_of_hands_and_keep_its_caveat_for_the_annex(committee, scheme):
    vote = await committee.add_vote(await committee.meeting(scheme=scheme), questions=[MOTION])
    await vote.post("/open", by_hand=True)
    await count_hands(vote, {weight: [[0]] for weight in WEIGHTS})
    business, _, annex = (await minutes_of(committee, vote.meeting)).partition(ANNEX)
    assert "The vote was by show of hands. Took part: 3 of 3" in business
    assert "secret" not in business and "traced" not in business
    assert "outcome" not in business and "are enough to decide the outcome" in annex


async def test_the_minutes_name_who_was_declared_elected_and_what_stayed_open(committee):
    meeting = await committee.meeting()
    offices = [
        contest("Secretary", "Colin", "Priya", rules={"ties": "decide"}),
        contest("Treasurer", "Bo", "Cy", "Di", method="plurality", rules={"needs": ">2/3"}),
    ]
    officers = await committee.add_vote(meeting, title="Officers", contests=offices)
    chair = await committee.add_vote(meeting, contests=[contest("Chair", "Ada", unopposed=True)])
    await committee.add_vote(meeting, contests=[contest("Auditor", "Eve", unopposed=True)])
    await committee.add_vote(meeting, questions=[MOTION])
    await hold(officers, {"Colin": 3, "Priya": 3}, {"Bo": 4, "Cy": 2, "Di": 1})
    await chair.post("/declare")
    dues = await committee.add_vote(meeting, questions=[motion("Raise the dues")])
    await hold(dues, 7)
    await dues.make("/annul", reason="Guests voted.")
    assert "Left open" not in await minutes_of(committee, meeting)
    await committee.ask("POST", f"/meetings/{meeting}/end", {})
    minutes = await minutes_of(committee, meeting)
    assert "Declared elected unopposed, without a vote: Ada." in minutes
    assert "Elected unopposed, without a vote: Eve." in minutes
    left_open = minutes.partition("Left open when the meeting ended")[2].partition("The meeting\n")[0]
    assert [line for line in left_open.splitlines() if ": " in line] == [
        "1. Officers (Secretary): The tie was not settled.",
        "1. Officers (Treasurer): A further round was due, but was not held.",
        "Raise the dues: A vote on it did not count, and its repeat was not held.",
        "That the accounts be approved: It was not put to the vote.",
    ]


@pytest.mark.parametrize("is_declared", [False, True])
async def test_a_cancelled_meeting_elected_nobody_unless_it_had_done_so_before(committee, is_declared):
    meeting = await committee.meeting()
    auditor = await committee.add_vote(meeting, contests=[contest("Auditor", "Ada", unopposed=True)])
    if is_declared:
        await auditor.post("/declare")
    await Vote(committee, meeting).post("/cancel")
    minutes = await minutes_of(committee, meeting)
    assert ("The meeting was cancelled, and elected nobody." in minutes) != is_declared
    assert ("without a vote: Ada" in minutes) == is_declared
