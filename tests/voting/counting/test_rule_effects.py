"""No rule is accepted and then ignored: with every method that takes it, it changes some generated decision."""

import random
from contextlib import suppress

import pytest
from msgspec.structs import replace

from ballot.voting.counting import METHODS
from ballot.voting.counting.seat_rules import is_recounted
from ballot.voting.definitions.question import DefinitionError
from ballot.voting.seating.decision import decide_election
from ballot.voting.seating.decision_types import Ruling
from ballot.voting.seating.workable import check_effects, check_limits
from tests.support.decisions import contest, random_contest

pytestmark = pytest.mark.slow

SURVEYED, MOST_TRIED = 150, 5000
NOT_COMPARED = {"things", "per_candidate", "list_votes", "lists", "formula", "exhausted"}
"""These are about wording or about what a ballot may say, or cannot be left out."""


def accepted_contests(method):
    rng = random.Random(method)
    for _ in range(MOST_TRIED):
        counted = random_contest(rng, method)
        with suppress(DefinitionError):
            check_effects(counted.question)
            check_limits(counted.question)
            yield counted


def outcomes(question, ballots):
    """After the count, and after the first winner declines."""
    contests = [contest(question, ballots.items())]
    decisions = decide_election(contests)
    decisions += decide_election(contests, [Ruling(0, "declined", [seat.name]) for seat in decisions[0].seats[:1]])
    return [(own.verdict, {(seat.name, seat.term) for seat in own.seats}, own.runoff, own.tie) for own in decisions]


@pytest.mark.parametrize("method", METHODS)
def test_every_rule_that_a_contest_accepts_can_change_its_decision(method):
    stated, effective = set(), set()
    for number, counted in enumerate(accepted_contests(method)):
        question = counted.question
        for rule in question.rules.keys() - effective - NOT_COMPARED:
            without = replace(question, rules={name: value for name, value in question.rules.items() if name != rule})
            if rule == "replacement" and is_recounted(without) == is_recounted(question):
                continue  # It states the method's default.
            stated.add(rule)
            with suppress(DefinitionError):  # Another rule depends on it.
                if outcomes(without, counted.ballots) != outcomes(question, counted.ballots):
                    effective.add(rule)
        if number >= SURVEYED and stated == effective:
            break
    assert len(stated) >= 4 and effective == stated
