"""A further round opens only if each of its candidates could be seated, and if it leaves the earlier rounds alone."""

import pytest

from tests.support.drafting import Committee, contest, question, refused, winners
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

OPEN_TIES = {"ties": "open"}
TIE = {"Ada": 3, "Bo": 3}
CHAIR = contest("Chair", "Ada", "Bo", rules=OPEN_TIES)
ZED = [{"name": "Zed"}]


async def held(vote, *totals):
    await vote.open()
    return await vote.count(*totals)


async def runoff(committee, **plan):
    first = await committee.opened(contests=[CHAIR])
    await first.count(TIE)
    return first, await first.make("/second-round", **plan)


async def respell(vote, old, new):
    contests = await vote.contests()
    for candidate in contests[0]["candidates"]:
        if candidate["name"] == old:
            candidate["name"] = new
    await vote.patch(contests=contests)


async def declined(vote, number, name):
    return await vote.post("/rulings", question=number, kind="declined", candidates=[name], reason="By letter.")


@pytest.mark.parametrize(
    ("method", "old", "new", "may_open"),
    [
        ("irv", "Ana Berg", "Anna Berg", False),
        ("irv", "Ana Berg", "Ana BERG", True),
        ("irv", "Bo", "Bob", True),
        ("approval", "Ana Berg", "Anna Berg", True),
    ],
)
async def test_a_written_name_keeps_its_spelling_where_it_may_be_counted_again(town, method, old, new, may_open):
    committee = await Committee.of(town, (1, 1, 1))
    chair = question("Chair", "Bo", "Cy", ties="open") | {"method": method, "write_ins": 1, "declared": ["Ana Berg"]}
    first = await committee.opened(questions=[chair])
    await first.count([["Ana Berg"], ["Bo"], []])
    second = await first.make("/second-round")
    await respell(second, old, new)
    if not may_open:
        assert (await refused(second.open())).cause == "round_changes_earlier"
        await respell(second, new, old)
    winner = new if may_open else old
    assert winners(await held(second, [[winner]] * 3)) == [[winner]]


async def test_a_newcomer_who_withdrew_does_not_stand_again(committee):
    first, second = await runoff(committee, nominated=ZED)
    await second.open()
    await second.post("/withdraw", name="Zed")
    await second.post("/cancel")
    assert (await refused(first.post("/second-round", nominated=ZED))).cause == "candidate_barred"
    third = await first.make("/second-round")
    await respell(third, "Bo", "Zed")
    assert (await refused(third.open())).cause == "candidate_barred"


@pytest.mark.parametrize("is_unopposed", [False, True])
async def test_nobody_is_respelled_into_an_officer(committee, is_unopposed):
    clerk = contest("Clerk", "Adah", unopposed=True) if is_unopposed else contest("Clerk", "Adah", "Cy")
    first = await committee.opened(contests=[clerk, CHAIR], one_office=True)
    await first.count(*[] if is_unopposed else [{"Adah": 7}], TIE)
    second = await first.make("/second-round")
    await respell(second, "Ada", "Adah")
    assert (await refused(second.open())).cause == "candidate_barred"


async def test_a_respelling_joins_two_candidacies_only_if_that_changes_no_decision(committee):
    clerk = contest("Clerk", "Adah", "Cy", "Bob", rules=OPEN_TIES)
    first = await committee.opened(contests=[CHAIR, clerk], one_office=True)
    await first.count(TIE, {"Adah": 3, "Cy": 3, "Bob": 1})
    second = await first.make("/second-round")
    drafted = await second.contests()
    await respell(second, "Ada", "Adah")
    assert (await refused(second.open())).cause == "round_changes_earlier"
    await respell(second, "Adah", "Ada")  # The draft still takes both for one person.
    assert (await refused(second.open())).cause == "round_joins_people"
    await second.patch(contests=drafted)
    await respell(second, "Bo", "Bob")
    assert winners(await held(second, {"Bob": 7}, {"Cy": 7})) == [["Bob"], ["Cy"]]


async def test_a_newcomer_gets_no_other_office_by_a_ruling_while_the_round_runs(committee):
    first = await committee.opened(contests=[CHAIR, contest("Clerk", "Cy", "Zed")], one_office=True)
    await first.count(TIE, {"Cy": 7, "Zed": 1})
    second = await first.make("/second-round", nominated=ZED)
    await second.open()
    assert (await first.get("/results"))["in_open_round"] == [0, 1]
    assert (await refused(declined(first, 1, "Cy"))).refusal == "RoundRunning"


async def doubts_about(vote):
    matches = (await vote.post("/review"))["near_matches"]
    return [[mention["text"] for mention in match["mentions"]] for match in matches]


async def test_the_review_compares_a_newcomer_with_those_who_stood_for_other_offices(committee):
    first = await committee.opened(contests=[contest("President", "Dr Jo Lind", "Adah"), CHAIR], one_office=True)
    await first.count({"Dr Jo Lind": 7}, TIE)
    second = await first.make("/second-round")
    assert await doubts_about(second) == []  # Ada and Adah were told apart before the first round.
    await held(second, TIE)
    third = await second.make("/second-round", nominated=[{"name": "Jo Lind"}])
    assert await doubts_about(third) == [["Jo Lind", "Dr Jo Lind"]]


async def test_a_newcomer_is_compared_with_the_other_votes_of_a_meeting(committee):
    meeting = await committee.meeting(one_office=True)
    president = await committee.add_vote(meeting, contests=[contest("President", "Dr Jo Lind", "Cy")])
    await held(president, {"Dr Jo Lind": 7})
    first = await committee.add_vote(meeting, contests=[CHAIR])
    await held(first, TIE)
    second = await first.make("/second-round", nominated=[{"name": "Jo Lind"}])
    assert await doubts_about(second) == [["Jo Lind", "Dr Jo Lind"]]


async def listed_people(committee, *contests):
    """An election in which somebody has two names, so that its counts follow only her between offices."""
    board = contest("Board", "Eve", {"name": "Di Berg", "person": "di"})
    auditor = contest("Auditor", "Fay", {"name": "Diana Berg", "person": "di"})
    first = await committee.opened(contests=[*contests, board, auditor], one_office=True)
    return first, [{"Eve": 7}, {"Fay": 7}]


async def test_whoever_declined_to_join_a_runoff_stays_out_of_the_other_office(committee):
    first, others = await listed_people(committee, CHAIR, contest("Clerk", "Cy", "Zed"))
    await first.count(TIE, {"Zed": 7, "Cy": 1}, *others)
    await declined(first, 1, "Zed")
    second = await first.make("/second-round", nominated=ZED)
    await held(second, {"Zed": 7})
    for path in ("/rulings/take-back/preview", "/rulings/take-back"):
        assert (await refused(first.post(path, number=1, reason="A mistake."))).cause == "has_stood_since"
    await declined(second, 0, "Zed")
    assert winners(await first.post("/rulings/take-back", number=1, reason="A mistake."))[1] == ["Zed"]
    assert (await refused(second.post("/rulings/take-back", number=1, reason="A mistake."))).cause == "has_stood_since"


async def test_a_newcomer_whom_no_count_follows_joins_only_one_of_two_running_rounds(committee):
    first, others = await listed_people(committee, CHAIR, contest("Clerk", "Cy", "Max", rules=OPEN_TIES))
    await first.count(TIE, {"Cy": 3, "Max": 3}, *others)
    chair = await first.make("/second-round", nominated=ZED)
    await chair.patch(contests=(await chair.contests())[:1])
    await chair.open()
    clerk = await first.make("/second-round", nominated=[{"name": "Zed", "question": 1}])
    assert (await refused(clerk.open())).cause == "two_spellings"
    await chair.count({"Ada": 6, "Zed": 1})
    assert (await refused(clerk.open())).cause == "still_in_line"


async def test_a_round_declares_nobody_elected(committee):
    first = await committee.opened(contests=[CHAIR, contest("Clerk", "Cy", "Di", rules=OPEN_TIES)])
    await first.count(TIE, {"Cy": 3, "Di": 3})
    second = await first.make("/second-round")
    chair, clerk = await second.contests()
    chair |= {"candidates": chair["candidates"][:1], "unopposed": True, "max_choices": 1}
    await second.patch(contests=[chair, clerk])
    assert (await refused(second.open())).cause == "round_without_vote"


def yes_no(name):
    return contest("Auditor", name, rules={"needs": ">=2/3", "further_rounds": [{}]}, if_unopposed="yes_no")


async def test_a_repeated_yes_no_vote_keeps_its_nominee(committee):
    first = await committee.opened(contests=[yes_no("Bo")])
    await first.count(4)
    second = await first.make("/second-round")
    [auditor] = await second.contests()
    await second.patch(contests=[auditor | {"nominee": "Cy"}])
    assert (await refused(second.open())).cause == "round_other_nominee"
    await second.patch(contests=[auditor])
    assert winners(await held(second, 7)) == [["Bo"]]


async def repeated_yes_no(committee, **fields):
    first = await committee.opened(contests=[yes_no("Ilka Moor") | fields])
    await first.count(4)
    return await first.make("/second-round")


@pytest.mark.parametrize("form", ["questions", "contests"])
async def test_a_repeated_yes_no_vote_names_whom_it_elects(committee, form):
    second = await repeated_yes_no(committee)
    [drafted] = (await second.get())[form]
    for name in ("Otto Reed", "Otto Moorhouse"):
        await second.patch(**{form: [drafted | {"text": drafted["text"].replace("Ilka Moor", name)}]})
        refusal = await refused(second.open())
        assert refusal.cause == "nominee_not_named" and "Ilka Moor" in refusal.detail
    await second.patch(**{form: [drafted | {"text": "Once more: do you elect ILKA  MOOR?"}]})
    await second.open()
    refusal = await refused(second.post("/reissue", **{form: [drafted | {"text": "Do you elect Otto Reed?"}]}))
    assert refusal.cause == "nominee_not_named"
    assert winners(await second.count(7)) == [["Ilka Moor"]]


async def test_a_yes_no_vote_can_be_repeated_in_its_own_words(committee):
    second = await repeated_yes_no(committee, yes_no={"text": "Do you confirm our auditor?"})
    assert winners(await held(second, 7)) == [["Ilka Moor"]]


async def test_a_repeated_yes_no_vote_asks_for_the_earlier_spelling(committee):
    second = await repeated_yes_no(committee)
    [auditor] = await second.contests()
    await second.patch(contests=[auditor | {"nominee": "Ilka Moore", "text": auditor["text"].replace("Moor", "Moore")}])
    refusal = await refused(second.open())
    assert refusal.cause == "round_nominee_respelled"
    assert refusal.detail.endswith("keep the earlier spelling, 'Ilka Moor'")


@pytest.mark.parametrize("has_declined", [False, True])
async def test_no_yes_no_vote_is_repeated_for_somebody_who_could_not_be_seated(committee, has_declined):
    first = await committee.opened(contests=[contest("Clerk", "Bo", "Cy"), yes_no("Bo")], one_office=True)
    await first.count({"Cy" if has_declined else "Bo": 7}, 4)
    if has_declined:
        second = await first.make("/second-round")
        await declined(first, 1, "Bo")
        assert (await refused(second.open())).cause == "round_not_due"
    assert (await first.get("/results"))["next_round"] == []


async def test_a_refused_correction_cancels_nothing(committee):
    _, second = await runoff(committee, nominated=ZED)
    await second.open()
    await second.post("/withdraw", name="Zed")
    [chair] = (await second.get("/reissue"))["contests"]
    mistakes = [
        {"candidates": [*chair["candidates"], {"name": "Zed", "id": "again"}]},
        {"groups": ["Nobody"]},
        {"method": "motion", "candidates": [{"name": "Yes"}, {"name": "No"}], "max_choices": 1, "rules": {}},
    ]
    for mistake in mistakes:
        assert (await refused(second.post("/reissue", contests=[chair | mistake]))).refusal == "BadDefinition"
        assert (await second.get())["status"] == "open"


async def test_a_withdrawal_from_a_cancelled_round_outdates_the_mailed_result(committee):
    first, second = await runoff(committee)

    async def is_outdated():
        return (await first.get("/result-mail"))["outdated"]

    await second.open()
    await second.post("/withdraw", name="Bo")
    await first.post("/mail", kind="result")
    await second.post("/cancel")
    await until(is_outdated)
    await first.post("/mail", kind="result")
    assert not await is_outdated()
