"""What becomes of a member's answer to an election when its ballot changes, for every method."""

import json
from itertools import permutations

from ballot.voting.counting.traits import TRAITS
from tests.support import node
from tests.support.contest_ballots import ANSWERS, ballot


def case(method, answer=None, now=None, **more):
    before = ballot(method)
    answers = [ANSWERS[method] if answer is None else answer]
    return {"before": before, "now": before | (now or {}), "answers": answers} | more


def outcomes(*cases):
    results = node.run("tests/web/answer_states.mjs", data=json.dumps(cases))
    assert len(results) == len(cases)
    return results


def states(*cases):
    return [
        ("advice", *each["advice"]) if each["advice"] else ("applies", *each["filled"]) for each in outcomes(*cases)
    ]


def test_an_answer_fills_an_unchanged_ballot_and_any_other_is_a_departure():
    assert {*ANSWERS, "motion"} == set(TRAITS)
    cases = [case(method, answers=[answer, []], cast=answer) for method, answer in ANSWERS.items()]
    for answer, outcome in zip(ANSWERS.values(), outcomes(*cases), strict=True):
        assert (outcome["filled"], outcome["departs"]) == ([answer, []], [False, True])


def test_after_a_rewording_an_answer_is_advice_that_can_be_followed():
    cases = [case(method, now={"full_text": "For two years."}) for method in ANSWERS]
    for answer, outcome in zip(ANSWERS.values(), outcomes(*cases), strict=True):
        assert (outcome["filled"], outcome["advice"], outcome["hands"]) == ([None], [answer], {})


def test_other_candidates_seats_methods_scales_and_allowances_make_advice():
    yes_no = {"method": "motion", "options": ["Yes", "No"]}
    changes = [
        (case("plurality", [1], {"options": ["Bo", "Ida", "Jo", "Kim"]}), [2]),
        (case("approval", [0, 1], {"options": ["Ida", "Joe", "Kim"]}), None),
        (case("stv", [2, 0], {"rules": {"seats": 2}}), [2, 0]),
        (case("irv", [2, 0], ballot("plurality")), [2]),
        (case("approval", [0, 2], ballot("irv")), None),
        (case("score", now={"rules": {"max_score": 20}}), None),
        (case("majority_judgement", now={"grades": ["Poor", "Good"]}), None),
        (case("approval", [0, 2], {"max_choices": 1}), None),
        (case("plurality", [0], yes_no), [0]),
        (case("plurality", [1], yes_no), None),
    ]
    assert states(*(change for change, _ in changes)) == [("advice", advice) for _, advice in changes]


def test_in_a_runoff_only_a_single_mark_for_somebody_who_still_stands_applies():
    runoff = ballot("plurality") | {"options": ["Jo", "Kim"]}
    lone = {"options": ["Kim", "None of these"], "rules": {"none_of_these": 1}}
    expectations = [
        (case("plurality", [2], runoff), ("applies", [1])),
        (case("approval", [1], runoff), ("applies", [0])),
        (case("plurality", [2], lone), ("applies", [0])),
        (case("plurality", [0], runoff), ("advice", None)),
        (case("approval", [0, 2], runoff), ("advice", [1])),
        (case("score", [-1, 0, -1], runoff), ("advice", None)),
        (case("plurality", [2], {"options": ["Bo", "Kim"]}), ("advice", [1])),
        (case("plurality", [2], runoff | {"text": "Who is to leave?"}), ("advice", [1])),
        (case("plurality", [2], runoff | {"full_text": "For life."}), ("advice", [1])),
        (case("plurality", [2], runoff, withdrawn=["Kim"]), ("advice", None)),
    ]
    assert states(*(each | {"round": 2} for each, _ in expectations)) == [state for _, state in expectations]


def test_a_withdrawal_in_an_open_vote_makes_advice_of_the_answers_that_mark_her():
    cases = [case("plurality", [1]), case("plurality", [0]), case("stv", [0, 2]), case("schulze", [1, 3, 2])]
    expected = [("applies", [1]), ("advice", None), ("advice", [2]), ("advice", [-1, 2, 1])]
    assert states(*(each | {"withdrawn": ["Ida"]} for each in cases)) == expected


def test_hands_add_up_ticks_and_equal_rankings():
    ticks, votes, ranks = outcomes(
        case("approval", answers=[[0, 2], [2], []], cast=[2, 0]),
        case("cumulative", answers=[[0, 0, 1], [0]]),
        case("stv", answers=[[0, 2], [2, 0], [0, 2]]),
    )
    assert ticks["hands"] == {"[0]": 1, "[2]": 2, "[]": 1}
    assert ticks["departs"] == [False, True, True], "the order of ticks means nothing"
    assert votes["hands"] == {"[0]": 3, "[1]": 1}
    assert ranks["hands"] == {"[0,2]": 2, "[2,0]": 1}


def test_much_different_advice_takes_one_decision_unless_the_holder_wants_more():
    [outcome] = outcomes(case("stv", answers=list(permutations(range(3))) * 5, withdrawn=["Ida"]))
    assert outcome["decisions"] == {"usual": 1, "following": 0, "separate": 6}


def test_a_no_from_a_form_without_contests_turns_her_marks_into_advice():
    assert states(case("plurality", [0], choices=[{"motion": "ida", "answer": "no"}])) == [("advice", [0])]
