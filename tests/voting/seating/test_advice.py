"""Advice to give up an office comes true when it is followed, and is given whenever it would."""

import random

import pytest

from ballot.voting.further_rounds.advice import SkippedOfficer, skipped_officers
from ballot.voting.seating.decision import Ruling, decide_election
from tests.support.decisions import contest, limit
from tests.world.rounds import office


def counted(title, votes, method="plurality", **rules):
    ballots = [((option,), count) for option, count in enumerate(votes.values())]
    return contest(office(title, " ".join(votes), method, **rules), ballots)


@pytest.mark.parametrize(("leaver", "advice"), [("S", []), ("G", [SkippedOfficer("A", "Chair")])])
def test_nobody_is_advised_to_resign_for_a_seat_that_is_reserved_for_others(leaver, advice):
    hospitals = [limit("AG", at_least=1), limit("S", at_least=1)]
    committee = counted("Committee", {"A": 5, "G": 3, "S": 2}, seats=2, limits=hospitals)
    contests = [counted("Chair", {"A": 7, "B": 3}), committee]
    assert skipped_officers(contests, [], True, Ruling(1, "declined", [leaver])) == advice


def random_office(rng, number):
    names = rng.sample("ABCDEFG", 4)
    rules = {"seats": rng.randint(1, 2)}
    if rules["seats"] == 2:
        rules["limits"] = [limit(rng.sample(names, 2), **{rng.choice(["at_least", "at_most"]): 1})]
    return counted(
        f"Office {number}", {name: rng.randint(1, 9) for name in names}, rng.choice(["plurality", "stv"]), **rules
    )


def seats_after(contests, *rulings):
    decisions = decide_election(contests, rulings, True)
    return {seat.name: place for place, decision in enumerate(decisions) for seat in decision.seats}


def test_exactly_those_are_named_who_would_move_up():
    rng = random.Random(1)
    advised = 0
    for _ in range(60):
        contests = [random_office(rng, number) for number in range(3)]
        seats = seats_after(contests)
        leaver, vacant = rng.choice(sorted(seats.items()))
        ruling = Ruling(vacant, "declined", [leaver], new_vote=rng.random() < 0.1)
        moving_up = {
            SkippedOfficer(name, f"Office {place}")
            for name, place in seats.items()
            if seats_after(contests, Ruling(place, "resigned", [name]), ruling).get(name) == vacant
            and seats_after(contests, Ruling(place, "resigned", [name])).get(name) != vacant
        }
        assert set(skipped_officers(contests, [], True, ruling)) == moving_up
        advised += len(moving_up)
    assert advised > 10
