"""A further round opens only if its ballot states the rules that will decide it."""

import json

import pytest

from tests.support.drafting import EMPLOYER, Vote, contest, employee, question, refused, winners

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

OPEN_TIES = {"ties": "open"}
TIE = {"Ada": 3, "Bo": 3}
CHAIR = contest("Chair", "Ada", "Bo", rules=OPEN_TIES)
CLERK = contest("Clerk", "Cy", "Di", rules=OPEN_TIES)
CLERK_TIE = {"Cy": 3, "Di": 3}
ACME = {"name": "Acme", "candidates": ["Ada", "Bo"], "at_most": 1}
STUDENTS = {"name": "Students", "candidates": ["Di"], "at_least": 1}


async def held(vote, *totals):
    await vote.open()
    return await vote.count(*totals)


async def cause_with(vote, **change):
    await vote.patch(**change)
    return (await refused(vote.open())).cause


def with_rules(drafted, **changes):
    """A rule that is set to None is removed."""
    rules = {rule: value for rule, value in (drafted["rules"] | changes).items() if value is not None}
    return drafted | {"rules": rules}


async def board_runoff(committee):
    """Cy is elected, and two seats are open."""
    candidates = [{"name": name, "id": name} for name in ("Ada", "Bo", "Cy", "Di", "Eve")]
    rules = {"seats": 3, "needs": ">1/2", "terms": ["3 years", "2 years", "1 year"], "limits": [ACME, STUDENTS]}
    first = await committee.opened(contests=[contest("Board", *candidates, rules=rules)])
    await first.count({"Cy": 7, "Ada": 3, "Bo": 2, "Di": 1, "Eve": 1})
    second = await first.make("/second-round")
    [board] = await second.contests()
    return first, second, board


async def test_seats_terms_and_limits_stay_those_of_the_first_round(committee):
    _, second, board = await board_runoff(committee)
    acme, students = board["rules"]["limits"]
    changes = [
        ("round_seats", {"seats": 1, "terms": ["2 years"]}),
        ("round_seats", {"seats": 3, "terms": ["2 years", "1 year", "1 year"]}),
        ("round_terms", {"terms": ["1 year", "2 years"]}),
        ("round_terms", {"terms": None, "seat_names": ["2 years", "1 year"]}),
        ("round_kind", {"things": True}),
        ("round_limit", {"limits": [acme | {"at_most": 2}, students]}),
        ("round_limit", {"limits": [acme | {"candidates": acme["candidates"][:1]}, students]}),
        ("round_limit", {"limits": [acme | {"at_least": 1}, students]}),
        ("round_limit", {"limits": [acme, students | {"at_most": 1}]}),
        ("round_limit", {"limits": [acme, students | {"unfilled": "release"}]}),
    ]
    for cause, change in changes:
        assert await cause_with(second, contests=[with_rules(board, **change)]) == cause, change
    await second.patch(contests=[board])
    await second.open()
    corrected = with_rules(board, terms=["1 year", "1 year"])
    assert (await refused(second.post("/reissue", contests=[corrected]))).cause == "round_terms"
    assert winners(await second.count({"Ada": 7, "Bo": 6, "Di": 1})) == [["Cy", "Ada", "Di"]]


async def test_a_round_inherits_the_rules_that_a_request_leaves_out(committee):
    _, second, board = await board_runoff(committee)
    acme, students = board["rules"]["limits"]
    [announced] = (await second.get())["questions"]
    plain = question("Board", *announced["options"]) | {"max_choices": announced["max_choices"]}
    for change in (
        {"contests": [with_rules(board, terms=None)]},
        {"contests": [with_rules(board, limits=[acme])]},
        {"contests": [with_rules(board, limits=[students])]},
        {"contests": [board | {"rules": {}}]},
        {"questions": [plain]},
    ):
        shown = await second.patch(**change)
        rules = shown["questions"][0]["rules"]
        assert rules | {"limits": sorted(rules["limits"], key=lambda limit: limit["name"])} == announced["rules"]
    await second.open()
    correction = await second.make("/reissue", questions=[plain])
    assert winners(await correction.count({"Ada": 7, "Bo": 6, "Di": 1})) == [["Cy", "Ada", "Di"]]


@pytest.mark.parametrize("rules", [{"terms": ["3 years"]}, {"seat_names": ["Chair"]}, {"things": True}])
@pytest.mark.parametrize("is_amended", [False, True])
async def test_a_runoff_may_be_a_plain_question(committee, rules, is_amended):
    first = await committee.opened(contests=[with_rules(CHAIR, **rules)])
    await first.count(TIE)
    plain = {"questions": [question("Chair", "Ada", "Bo")]}
    second = await first.make("/second-round", **({} if is_amended else plain))
    if is_amended:
        await second.patch(**plain)
    assert (await second.open())["questions"][0]["rules"] == rules
    [seat] = (await second.count({"Bo": 7}))["decision"][0]["seats"]
    assert [seat["name"], seat["term"]] == ["Bo", *rules.get("terms", rules.get("seat_names", [None]))]


async def test_a_runoff_inherits_the_term_of_an_election_that_was_drafted_as_questions(committee):
    first = await committee.opened(questions=[question("Chair", "Ada", "Bo", ties="open", terms=["3 years"])])
    await first.count(TIE)
    second = await first.make("/second-round")
    await second.patch(questions=[question("Chair", "Ada", "Bo")])
    assert (await second.open())["questions"][0]["rules"] == {"terms": ["3 years"]}
    [seat] = (await second.count({"Bo": 7}))["decision"][0]["seats"]
    assert (seat["name"], seat["term"]) == ("Bo", "3 years")


async def test_a_repeat_of_a_round_inherits_its_term(committee):
    first = await committee.add_vote(await committee.meeting(), contests=[with_rules(CHAIR, terms=["3 years"])])
    await held(first, TIE)
    second = await first.make("/second-round")
    await second.open()
    repeat = await second.post("/annul", reason="Noise.", repeat={"questions": [question("Chair", "Ada", "Bo")]})
    assert repeat["questions"][0]["rules"] == {"terms": ["3 years"]}


async def test_a_newcomer_stays_under_a_limit_that_a_request_leaves_out(committee):
    first, second, _ = await board_runoff(committee)
    await second.post("/cancel")
    second = await first.make("/second-round", nominated=[{"name": "Zed", "limits": ["Acme"]}])
    await second.patch(questions=[question("Board", "Ada", "Di", "Zed")])
    [acme, _] = (await second.open())["questions"][0]["rules"]["limits"]
    assert acme == ACME | {"candidates": ["Ada", "Zed"]}


async def test_a_replacement_with_a_similar_name_is_not_put_under_a_limit_in_silence(committee):
    candidates = [{"name": name, "id": name[:3]} for name in ("Lea", "Noe", "Maria Weber", "Yan")]
    youth = {"name": "Youth", "candidates": ["Mar", "Yan"], "at_least": 1}
    rules = {"seats": 2, "needs": ">1/2", "limits": [youth]}
    first = await committee.opened(contests=[contest("Board", *candidates, rules=rules)])
    await first.count({"Lea": 3, "Noe": 2, "Maria Weber": 1, "Yan": 1})
    second = await first.make("/second-round")
    assert await cause_with(second, questions=[question("Board", "Martin Weber", "Yan")]) == "round_limit"


async def test_a_ballot_that_cannot_state_its_seats_is_refused_for_that(committee):
    _, second, board = await board_runoff(committee)
    assert await cause_with(second, contests=[board | {"method": "irv", "rules": {}}]) == "round_seats"


async def test_a_round_may_change_whatever_takes_effect(committee):
    _, second, board = await board_runoff(committee)
    acme, students = board["rules"]["limits"]
    limits = [acme, students | {"candidates": [*students["candidates"], "zed"]}]
    board = with_rules(board, needs=">1/3", ties="decide", limits=limits)
    candidates = [
        own | {"details": {"Employer": "Ajax"}} if own["name"] == "Di" else own for own in board["candidates"]
    ]
    candidates += [{"name": "Zed", "id": "zed"}, employee("Max", "Ajax")]
    await second.patch(contests=[board | {"text": "Council", "candidates": candidates, "details": [EMPLOYER]}])
    assert winners(await held(second, {"Max": 7, "Di": 6, "Zed": 5})) == [["Cy", "Max", "Zed"]]


async def test_a_round_is_prepared_again_if_another_seat_has_fallen_vacant(committee):
    first, second, _ = await board_runoff(committee)
    await first.post("/rulings", question=0, kind="declined", candidates=["Cy"], reason="By letter.")
    assert (await refused(second.open())).cause == "round_seats"
    await second.post("/cancel")
    second = await first.make("/second-round")
    assert winners(await held(second, {"Ada": 7, "Eve": 6, "Di": 5})) == [["Ada", "Eve", "Di"]]


async def test_a_round_about_terms_only_orders_those_who_are_tied(committee):
    rules = OPEN_TIES | {"seats": 3, "terms": ["3 years", "2 years", "1 year"]}
    first = await committee.opened(contests=[contest("Board", "Ada", "Bo", "Cy", "Di", rules=rules)])
    await first.count({"Ada": 3, "Bo": 3, "Cy": 3})
    second = await first.make("/second-round")
    [board] = await second.contests()
    listed = board["candidates"]
    cap = {"name": "Acme", "candidates": [own["id"] for own in listed], "at_most": 1}
    for changed in (
        board | {"candidates": listed[:2], "max_choices": 1},
        board | {"candidates": [*listed, {"name": "Zed"}]},
        with_rules(board, limits=[cap]),
    ):
        assert await cause_with(second, contests=[changed]) == "round_about_terms"
    await second.patch(contests=[with_rules(board, seats=2, terms=["3 years", "2 years"])])
    assert winners(await held(second, {"Cy": 7, "Bo": 3})) == [["Cy", "Bo", "Ada"]]
    minutes = json.dumps(await first.get("/minutes?language=en"))
    assert "Elected in this round: " in minutes and "Not every seat" not in minutes


@pytest.mark.parametrize("has_rule", [False, True])
async def test_one_office_each_stays_as_in_the_first_round(committee, has_rule):
    first = await committee.opened(contests=[CHAIR, CLERK], one_office=has_rule)
    await first.count(TIE, CLERK_TIE)
    second = await first.make("/second-round")
    cause = await cause_with(second, one_office=not has_rule)
    assert cause == ("round_drops_one_office" if has_rule else "round_adds_one_office")
    await second.patch(one_office=has_rule)
    await second.open()


@pytest.mark.parametrize("has_rule", [False, True])
async def test_a_meeting_holds_a_round_under_the_rule_of_its_first(committee, has_rule):
    meeting = Vote(committee, await committee.meeting(one_office=has_rule))
    first = await committee.add_vote(meeting.id, contests=[CHAIR])
    await held(first, TIE)
    await meeting.patch(one_office=not has_rule)
    second = await first.make("/second-round")
    cause = (await refused(second.open())).cause
    assert cause == ("round_drops_one_office" if has_rule else "round_adds_one_office")
    await meeting.patch(one_office=has_rule)
    assert (await second.open())["one_office"] == has_rule


async def test_a_round_keeps_the_order_of_offices_and_who_is_who(committee):
    first = await committee.opened(contests=[CHAIR, CLERK], one_office=True)
    await first.count(TIE, CLERK_TIE)
    second = await first.make("/second-round", nominated=[{"name": "Zed", "question": at} for at in (0, 1)])
    chair, clerk = await second.contests()
    assert await cause_with(second, contests=[clerk, chair]) == "round_order"
    joined = [
        own | {"candidates": [own["candidates"][0] | {"person": "ada"}, *own["candidates"][1:]]}
        for own in (chair, clerk)
    ]
    assert await cause_with(second, contests=joined) == "round_joins_people"
    await second.patch(contests=[clerk | {"candidates": clerk["candidates"][:2], "max_choices": 1}, chair])
    assert winners(await held(second, {"Cy": 7}, {"Zed": 7})) == [["Cy"], ["Zed"]]
