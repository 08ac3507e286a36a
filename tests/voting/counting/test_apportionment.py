"""The formulas give the published seats of real elections, and those that votelib gives."""

import json
from pathlib import Path
from random import Random

import pytest
from votelib.evaluate.core import Tie
from votelib.evaluate.proportional import HighestAverages, LargestRemainder
from votelib.evaluate.threshold import RelativeThreshold

from ballot.voting.counting.apportionment import FORMULAS, ListTie, apportion
from ballot.voting.counting.conditions import Share, read_share
from tests.support import node

ELECTIONS = json.loads((Path(__file__).parents[2] / "data/list-elections.json").read_text())
VOTELIB = {
    "dhondt": HighestAverages("d_hondt"),
    "sainte_lague": HighestAverages("sainte_lague"),
    "largest_remainder": LargestRemainder("hare"),
}


@pytest.mark.parametrize("election", ELECTIONS, ids=lambda election: election["id"])
def test_a_published_election_gets_its_seats_by_exactly_the_formulas_that_fit(election):
    rules = election["rules"]
    votes = [entry["votes"] for entry in election["lists"]]
    published = [entry["seats"] for entry in election["lists"]]
    threshold = read_share("threshold", rules["threshold"]) if "threshold" in rules else None
    fitting = [
        formula
        for formula in FORMULAS
        if apportion(votes, rules["seats"], formula, threshold=threshold).seats == published
    ]
    assert rules["formula"] in fitting and fitting == election["formulas_that_fit"]
    assert election["source"] and election["licence"]


@pytest.mark.parametrize("formula", FORMULAS)
def test_votelib_gives_the_same_seats_and_finds_the_same_ties(formula):
    rng = Random(formula)
    ties = 0
    for _ in range(500):
        votes = [rng.randint(1, rng.choice((6, 100, 10**6))) for _ in range(rng.randint(1, 8))]
        seats = rng.randint(1, 40)
        threshold = rng.choice((None, Share(1, 10, is_more=False), Share(1, 10, is_more=True)))
        can_pass_on = formula != "largest_remainder" and rng.random() < 0.4
        people = [rng.randint(1, 12) for _ in votes] if can_pass_on else None
        ours = apportion(votes, seats, formula, threshold=threshold, people=people, pass_on=can_pass_on)

        admitted = dict(enumerate(votes))
        if threshold:
            passing = RelativeThreshold(threshold.fraction, accept_equal=not threshold.is_more).evaluate(admitted)
            admitted = {number: votes[number] for number in passing}
        theirs = VOTELIB[formula].evaluate(admitted, seats, max_seats=dict(enumerate(people or ())))

        tie = ours.tie or ListTie([], [], "lot")
        ties += bool(ours.tie)
        assert [won - (number in tie.chosen) for number, won in enumerate(ours.seats)] == [
            theirs.get(number, 0) for number in range(len(votes))
        ], (votes, seats, threshold, people)
        their_ties = [(sorted(key), won) for key, won in theirs.items() if isinstance(key, Tie)]
        assert their_ties == ([(tie.lists, len(tie.chosen))] if ours.tie else [])
    assert ties >= 5


@pytest.mark.parametrize(
    ("options", "seats", "broken_by"),
    [
        ({"lot": [1, 0]}, [1, 1], "lot"),
        ({"lot": [0, 1]}, [2, 0], "lot"),
        ({"lot": [1, 0], "larger_first": True}, [2, 0], "more_votes"),
        ({"lot": [0, 1], "people": [1, 1]}, [1, 1], "candidate_left"),
        ({"lot": [1, 0], "people": [1, 1], "larger_first": True}, [2, 0], "more_votes"),
    ],
)
def test_equal_claims_go_by_votes_if_asked_then_by_who_has_somebody_left_and_then_by_lot(options, seats, broken_by):
    shares = apportion([20, 10], 2, "dhondt", **options)
    assert (shares.seats, shares.tie.lists, shares.tie.broken_by) == (seats, [0, 1], broken_by)


def test_claims_that_floating_point_cannot_tell_apart_are_no_tie_in_either_language():
    small = 2**45
    cases = [[[199 * small + 1, small], 199, "dhondt"], [[199 * small - 1, small], 199, "dhondt"]]
    cases += [[[2**52, 2**52 - 1], 199, formula] for formula in FORMULAS]
    cases += [
        [[entry["votes"] for entry in own["lists"]], own["rules"]["seats"], own["rules"]["formula"]]
        for own in ELECTIONS
    ]
    expected = [apportion(*case) for case in cases]
    assert [shares.seats for shares in expected[:5]] == [[199, 0], [198, 1], [100, 99], [100, 99], [100, 99]]
    [ported] = node.evaluate(f"""
        import {{ apportion }} from "./web/lib/counting/apportionment.mjs";
        console.log(JSON.stringify({json.dumps(cases)}.map((entry) => apportion(...entry))));""")
    assert [(shares["seats"], shares["tie"]) for shares in ported] == [(shares.seats, None) for shares in expected]
