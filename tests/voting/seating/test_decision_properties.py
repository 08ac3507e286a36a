"""What every decision promises, with every method and whatever happens after the count."""

import random
from dataclasses import replace
from functools import cache
from typing import get_args

import pytest

from ballot.voting.counting.seat_rules import candidates_of
from ballot.voting.definitions.question import Question
from ballot.voting.further_rounds.second_round import further_round, second_round
from ballot.voting.seating.decision import decide_election
from ballot.voting.seating.decision_types import OpenReason, TieSubject
from ballot.voting.seating.editions import questions_can_differ
from tests.support.counts import ELECTING
from tests.support.decision_properties import (
    PROPERTIES,
    compare_with_browser,
    the_seats_are_those_of_the_slow_reference,
)
from tests.support.decisions import contest, random_contest
from tests.support.histories import History, random_history, random_list_history
from tests.support.statements import headline_of

pytestmark = pytest.mark.slow

RARE_SEEDS = (2700, 4296, 5787, 26840, 37458, 46534, 88587)


@cache
def histories(edition=2):
    return [random_history(seed, edition) for seed in (*range(600 if edition == 2 else 300), *RARE_SEEDS)]


@pytest.mark.parametrize("check", PROPERTIES)
def test_it_always_holds(check):
    for history in histories():
        try:
            check(history)
        except AssertionError as error:
            raise AssertionError(f"seed {history.seed}") from error


def test_the_winner_of_a_star_final_stays_ahead_of_a_finalist_whom_the_lot_prefers():
    question = Question("?", "star", list("ABC"), 3, {"seats": 2, "terms": ["long", "short"]})
    counted = contest(question, [((5, 3, 3), 1), ((0, 0, 5), 1), ((3, 5, 0), 1)])
    assert counted.lot == (2, 0, 1) and counted.order().qualified[0] == [0, 2]
    history = History(0, 2, [counted], one_office=False)
    assert [(seat.name, seat.term) for seat in history.states[0][0].seats] == [("A", "long"), ("C", "short")]
    the_seats_are_those_of_the_slow_reference(history)
    compare_with_browser([history])


def test_the_generated_elections_meet_every_reason_and_every_kind_of_tie():
    decisions = [decision for history in histories() for _, decision in history.offices()]
    decisions += [random_list_history(seed).states[-1][0] for seed in range(200)]
    assert {unfilled.reason for own in decisions for unfilled in own.unfilled} == set(get_args(OpenReason))
    assert {tie.about for own in decisions for tie in own.ties} == set(get_args(TieSubject))
    assert any(own.released for own in decisions)


@pytest.mark.parametrize("method", ELECTING)
def test_without_seat_rules_the_winners_of_the_count_are_seated(method):
    rng = random.Random(method)
    for _ in range(120):
        contest = replace(random_contest(rng, method, has_seat_rules=False), lacks_quorum=False)
        question, result = contest.question, contest.result
        [decision] = decide_election([contest], edition=1 if questions_can_differ([question], False) else 2)
        assert [seat.name for seat in decision.seats] == [question.options[winner] for winner in result["winners"]]
        assert not decision.differs and (decision.verdict == "tied") == (result.get("verdict") == "tied")
        gone = result.get("withdrawn", {}).get("options", [])
        standing = [name for option, name in candidates_of(question).items() if option not in gone]
        assert sorted(name for tier in decision.order for name in tier) == standing
        assert headline_of(question, result)
        if decision.verdict not in ("undecided", "no_quorum"):  # Only a decision repeats those.
            tally = {"questions": [result]}
            assert further_round([question], tally, [decision]) == second_round([question], tally)


@pytest.mark.parametrize("edition", [1, 2])
def test_the_browser_counts_and_decides_the_same(edition):
    compare_with_browser(histories(edition))
