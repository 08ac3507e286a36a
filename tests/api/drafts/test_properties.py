"""What must hold for every draft, through the real routes. `DRAFT_SEEDS=0:2000` runs these seeds instead of a few."""

import random

import pytest

from tests.support.drafting import Committee, question, refused, winners
from tests.support.drafts.chairing import Sitting
from tests.support.drafts.detours import NAMES, PEOPLE, Course, random_plan, with_mistakes
from tests.support.drafts.properties import BALLOT, part, seeded

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]


@pytest.fixture(scope="module")
def regular_committee(town):
    return town.run(Committee.of(town))


@pytest.fixture
def committee(town, regular_committee):
    """The same voters serve all seeds. A long run would outlast their tokens."""
    for voter in regular_committee.voters:
        town.run(voter.refresh())
    return regular_committee


@seeded(8)
async def test_a_detour_changes_nothing(committee, seed):
    rng = random.Random(seed)
    plan = random_plan(rng)
    direct = await Course(committee, plan.with_all(nominated=False)).begin()
    detour = await Course(committee, *with_mistakes(plan, rng), erases=seed % 3 > 0).begin(in_meeting=seed % 4 == 3)
    await detour.wander(rng)
    assert await detour.seats() == await direct.seats()


@seeded(3)
async def test_a_meeting_gives_nobody_two_offices_and_loses_none(committee, seed):
    sitting = Sitting(committee, random.Random(seed))
    await sitting.play(length=(3, 6, 10)[seed % 3])
    holders = await sitting.holders()
    assert len({name for _, name in holders}) == len(holders), holders
    assert sitting.promised <= set(holders)


@seeded(8)
async def test_writing_a_draft_back_changes_nothing(committee, seed):
    rng = random.Random(seed)
    course = await Course(committee, *with_mistakes(random_plan(rng), rng)).begin(in_meeting=seed % 4 == 3)
    if seed % 3 == 2:
        await course.withdraw_and_redraft()
    before = await course.vote.get()
    for fields in (["contests"], ["questions"], ["questions", "question_ids", "one_office", "unopposed"]):
        after = await course.vote.patch(**part(before, *fields))
        assert part(after, *BALLOT, "contests", "one_office") == part(before, *BALLOT, "contests", "one_office"), fields


@seeded(2)
async def test_typed_and_nominated_candidates_get_the_same_decision(committee, seed):
    plan = random_plan(random.Random(seed))
    decisions = []
    for nominated in (False, True):
        for in_meeting in (False, True):
            course = await Course(committee, plan.with_all(nominated=nominated)).begin(in_meeting=in_meeting)
            decisions.append(await course.seats())
    assert decisions == [decisions[0]] * 4


@seeded(5)
async def test_a_change_is_reported_if_and_only_if_somebody_made_it(committee, seed):
    rng = random.Random(seed)
    leader, *tied, newcomer = rng.sample(NAMES, 5)
    limit = {"name": "Youth", "candidates": tied[:2], rng.choice(["at_most", "at_least"]): 1}
    if "at_least" in limit:
        limit["candidates"] = tied
    first = await committee.opened(questions=[question("Board", leader, *tied, seats=2, ties="open", limits=[limit])])
    await first.count({leader: 7} | dict.fromkeys(tied, 3))
    made = {
        kind for kind in ("added", "removed", "respelled", "text", "threshold", "voters_added") if rng.random() < 0.4
    }
    plan = {"nominated": [{"name": newcomer, "limits": ["Youth"]}]} if "added" in made else {}
    second = await first.make("/second-round", **plan, **({"needs": ">=2/3"} if "threshold" in made else {}))
    [board] = await second.contests()
    if "removed" in made:
        gone = board["candidates"].pop(0)
        board["rules"]["limits"][0]["candidates"].remove(gone["id"])
        board["max_choices"] = min(4, len(board["candidates"]))
    if "respelled" in made:
        board["candidates"][0]["name"] += " Jr"
    if "text" in made:
        board["text"] = "The last seat"
    if "voters_added" in made:
        await second.post("/roll", voters=[{"email": "late@example.org"}])
    [previewed] = (await second.patch(contests=[board]))["round_changes"]
    await second.open()
    if rng.random() < 0.5:
        second = await second.make("/reissue", title="Sent again", mail=False)
    [[_, held]] = (await second.count({tied[2]: 7}))["rounds"]
    assert {change["kind"] for change in held["changes"]} == made
    assert previewed == held["changes"]


@seeded(5)
async def test_the_review_comes_true(committee, seed):
    rng = random.Random(seed)
    course = await Course(committee, *with_mistakes(random_plan(rng), rng)).begin()
    if seed % 2:
        await course.open()
    review = await course.vote.post("/review")
    if seed % 2:
        course.vote = await course.vote.make("/reissue", mail=False)
    seats = await course.seats()
    assert part(await course.vote.get(), *BALLOT) == part(review, *BALLOT)
    standing = [name for office in course.plan.offices for name in office.names]
    for mentions in review["people"]:
        [person] = {PEOPLE[mention["text"]] for mention in mentions}
        assert all(mention["text"] in standing for mention in mentions)
        assert not review["one_office"] or sum(person in seats[mention["title"]] for mention in mentions) <= 1
    for limit in review["limits"]:
        elected = seats[limit["title"]].keys() - {"open"}
        members = {PEOPLE[name] for name in limit["candidates"]}
        [office] = [office for office in course.plan.offices if office.title == limit["title"]]
        assert limit["at_most"] is None or len(elected & members) <= limit["at_most"]
        assert len(elected - members) <= office.rules["seats"] - (limit["at_least"] or 0)


@seeded(2)
async def test_the_advice_about_an_unclear_name_comes_true(committee, seed):
    twice, rival = random.Random(seed).sample(NAMES, 2)
    offices = [question("Chair", twice, "Bo"), question("Clerk", twice, rival)]
    vote = await committee.opened(questions=offices, one_office=True)
    offices[1]["options"][0] = changed = f"{twice}e"
    assert "send contests" in str(await refused(vote.post("/reissue", questions=offices)))
    contests = (await vote.get("/reissue"))["contests"]
    is_same = seed % 2 == 0
    candidates = contests[1]["candidates"]
    candidates[0] = (candidates[0] if is_same else {}) | {"name": changed}
    corrected = await vote.make("/reissue", contests=contests, mail=False)
    results = await corrected.count({twice: 7}, {changed: 6, rival: 1})
    assert winners(results) == [[twice], [rival if is_same else changed]]
