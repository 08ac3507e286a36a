"""Counts from which candidates have withdrawn."""

import msgspec
import pytest

from ballot.voting.counting import NO_SEED, Tally
from ballot.voting.counting.outcome import outcome_of
from ballot.voting.counting.withdrawal import without_candidates
from ballot.voting.definitions.definition import check_questions
from ballot.voting.definitions.question import About, Question
from ballot.voting.further_rounds.second_round import second_round
from tests.support.counts import ELECTING
from tests.support.statements import headline_of, text_of
from tests.support.vectors.counts import counts

NAMES = ["Ada", "Bo", "Cy", "Di"]


def count(question, ballots, *withdrawn):
    tally = Tally([question])
    for answer, weight in ballots:
        tally.add([answer], weight)
    return tally.results(NO_SEED, withdrawn={0: set(withdrawn)})[0]


def test_votes_for_a_withdrawn_candidate_help_nobody_to_a_majority():
    ballots = [([0], 35), ([1], 40), ([2], 20), ([3], 5), ([], 7)]
    assert count(Question("?", "plurality", NAMES, 1), ballots, 1)["winners"] == [0]
    question = Question("?", "plurality", NAMES, 1, {"needs": ">1/2"})
    result = count(question, ballots, 1)
    assert (result["verdict"], result["whole"], result["blank"]) == ("no_majority", 100, 7)
    assert second_round([question], {"questions": [result]})[0].options == ["Ada", "Cy"]
    text = text_of(question, result)
    assert "Votes needed to be elected: 51 of 100 (more than half)." in text
    assert "Withdrawn: Bo. Votes for withdrawn candidates only: 40." in text


def test_the_other_marks_of_a_ballot_count():
    result = count(Question("?", "approval", NAMES, 2), [([0, 2], 3), ([0], 2), ([1], 2)], 0)
    assert (result["winners"], result["withdrawn"]) == ([2], {"options": [0], "votes": 2})


def test_in_a_runoff_the_rank_of_a_withdrawn_candidate_is_not_a_skipped_one():
    question = Question("?", "irv", NAMES, 4, {"max_skipped_ranks": 1})
    [entry] = count(question, [([-1, 0, -1, 2], 3), ([1], 2), ([0], 4)], 0)["rounds"]
    assert (entry["votes"], entry["elected"]) == ({"1": 2, "2": 3, "3": 0}, [2])
    assert (entry["inactive"]["exhausted_choices"], entry["inactive"]["skipped_rankings"]) == (4, 0)


@pytest.mark.parametrize(("method", "quota"), [("stv", 11), ("meek", "10.000000001")])
def test_ballots_for_the_withdrawn_alone_do_not_raise_the_quota(method, quota):
    question = Question("?", method, NAMES, 4, {"seats": 2})
    result = count(question, [([0], 60), ([0, 3], 12), ([1], 11), ([2], 7)], 0)
    assert (result["rounds"][0]["threshold"], result["blank"], result["winners"]) == (quota, 60, [3, 1])


def test_no_path_leads_through_a_withdrawn_candidate():
    circle = [([1, 2, 3], 4), ([3, 1, 2], 3), ([2, 3, 1], 2)]
    question = Question("?", "schulze", NAMES[:3], 3)
    assert (count(question, circle)["winners"], count(question, circle, 1)["winners"]) == ([0], [2])


def test_a_withdrawn_candidate_takes_no_place_in_the_final():
    result = count(Question("?", "star", NAMES[:3], 3), [([5, 5, 0], 2), ([5, 2, 3], 3)], 0)
    assert (result["rounds"][0]["finalists"], result["winners"]) == ([1, 2], [2])


def test_grading_only_a_withdrawn_candidate_does_not_reject_the_others():
    question = Question("?", "majority_judgement", NAMES[:3], 3, grades=["Good", "Fair", "Poor"])
    result = count(question, [([0, -1, -1], 5), ([-1, 1, 0], 2)], 0)
    assert (result["grades"], result["winners"]) == ([[0, 0, 0], [0, 2, 0], [2, 0, 0]], [2])


def test_a_written_name_that_spells_a_withdrawn_candidate_is_passed_over_too():
    question = Question("?", "irv", NAMES[:2], 2, write_ins=1, declared=["Cy"])
    result = count(question, [(["ada", 1], 3), (["cy"], 5), ([0], 1)], 0, 2)
    assert (result["winners"], result["write_ins"]["listed"], result["withdrawn"]["votes"]) == ([1], [], 6)


def test_the_last_candidate_must_still_beat_none_of_these():
    question = Question("?", "plurality", ["Ada", "Bo", "None"], 1, {"none_of_these": 2})
    assert count(question, [([0], 9), ([1], 2), ([2], 3)], 0)["verdict"] == "none_of_these"


def test_whoever_withdraws_is_in_no_round_and_no_second_round():
    for case in counts(40, seed=2)["cases"]:
        if "withdrawn" not in case:
            continue
        question, result = msgspec.convert(case["question"], Question), case["result"]
        outcome = outcome_of(question, result)
        rounds = [] if outcome.lists else outcome.rounds  # Their votes still count for their list.
        named = {*outcome.winners, *(line.option for entry in rounds for line in entry.standing)}
        assert named.isdisjoint(case["withdrawn"])
        assert headline_of(question, result)
        for again in second_round([question], {"questions": [result]}):
            check_questions([again])
            assert {question.candidates[option] for option in case["withdrawn"]}.isdisjoint(again.options)


def test_a_repeat_leaves_out_whoever_withdrew_and_keeps_what_belongs_to_the_others():
    about = list(map(About, "abcd"))
    board = Question("?", "approval", [*NAMES[:3], "Nobody"], 4, {"seats": 3, "none_of_these": 3}, about=about)
    lone, other = Question("?", "plurality", ["Ada"], 1), Question("?", "plurality", NAMES, 1)
    assert without_candidates(lone, {"Ada"}) is None and without_candidates(other, set()) == other
    repeated = without_candidates(board, {"Bo"})
    assert (repeated.options, repeated.max_choices) == (["Ada", "Cy", "Nobody"], 3)
    assert (repeated.rules, repeated.about) == ({"seats": 2, "none_of_these": 2}, list(map(About, "acd")))
    reworded = Question("!", "plurality", ["Cy", "Eve", "Bo"], 1)
    assert without_candidates(reworded, {"Bo"}).options == ["Cy", "Eve"]


@pytest.mark.parametrize("method", ELECTING)
@pytest.mark.parametrize("withdrawn", [{0}, {0, 1, 3}])
def test_what_is_left_of_a_question_can_be_put_on_a_ballot(method, withdrawn):
    grades = ["Good", "Poor"] if method == "majority_judgement" else []
    question = Question("?", method, NAMES, 1 if method == "plurality" else 4, grades=grades)
    check_questions([without_candidates(question, {NAMES[option] for option in withdrawn})])
