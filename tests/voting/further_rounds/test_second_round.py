"""Who goes into a second round."""

import pytest

from ballot.voting.definitions.definition import check_questions
from ballot.voting.definitions.question import About, Question
from ballot.voting.further_rounds.second_round import second_round
from tests.support.counts import decided

MAJORITY = {"needs": ">1/2"}


def again(method, rules, papers, best=None, most=1, **more):
    asked = Question("?", method, list("ABCDEF"), most, rules, **more)
    questions = second_round([asked], {"questions": [decided(asked, papers)]}, best)
    if questions:
        check_questions(questions)
    return questions


@pytest.mark.parametrize(
    ("method", "rules", "papers", "best", "options"),
    [
        ("plurality", MAJORITY, "2 A 4 B 3 C 1 D", None, "BC"),
        ("plurality", MAJORITY, "2 A 4 B 3 C 1 D", 3, "ABC"),
        ("plurality", MAJORITY, "4 A 3 B 3 C 1 D", None, "ABC"),
        ("irv", MAJORITY, "4 A 3 B 3 C 1 D", None, "ABC"),
        ("plurality", {"ties": "open"}, "4 A 3 B 4 C", None, "AC"),
    ],
)
def test_the_best_go_on_with_whoever_is_level_with_them(method, rules, papers, best, options):
    [question] = again(method, rules, papers, best)
    assert "".join(question.options) == options and "needs" not in question.rules


def test_two_go_on_for_each_open_seat():
    [question] = again("approval", MAJORITY | {"seats": 3}, "5 ABC 4 ADE 1 AF 2 A", most=3)
    assert (question.options, question.rules, question.max_choices) == (list("BCDE"), {"seats": 2}, 2)


def test_none_of_these_the_quorum_and_what_is_said_of_a_candidate_stay():
    about = [About(text=letter.lower()) for letter in "ABCDEF"]
    [question] = again("plurality", MAJORITY | {"none_of_these": 0, "quorum": 3}, "4 A 1 B 3 C 2 D", about=about)
    assert (question.options, question.rules) == (list("CDA"), {"none_of_these": 2, "quorum": 3})
    assert [one.text for one in question.about] == list("cda")


@pytest.mark.parametrize("rules", [{}, MAJORITY, MAJORITY | {"quorum": 20}, {"none_of_these": 0}])
def test_what_is_decided_or_needs_a_new_election_has_no_second_round(rules):
    assert again("plurality", rules, "6 A 4 B") == []
