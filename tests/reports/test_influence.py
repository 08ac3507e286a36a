"""A warning about paper ballots is true, and so is the assurance that they changed nothing."""

import random
from collections import Counter
from itertools import combinations_with_replacement, product

import pytest

from ballot.reports.decisions import listed_reserves
from ballot.reports.influence import Doubt, across_offices, paper_influence, unfinished_influence
from ballot.voting.counting import count_election
from ballot.voting.counting.stability import could_change
from ballot.voting.definitions.question import Question
from ballot.voting.seating.contest import Contest
from ballot.voting.seating.decision import Ruling, decide_election
from tests.support.party_lists import list_question

NAMES = ["Ada", "Bo", "Cy", "Di"]
TERMS = {"seats": 2, "terms": ["2 years", "1 year"]}
NONE_OF_THESE = {"none_of_these": 3}
RULES = [
    {},
    {"seats": 2},
    TERMS,
    {"replacement": "next"},
    {"needs": ">1/2"},
    NONE_OF_THESE,
    NONE_OF_THESE | {"seats": 2},
    NONE_OF_THESE | {"replacement": "next"},
    {"seats": 2, "limits": [{"name": "Acme", "candidates": NAMES[:2], "at_most": 1}]},
    {"seats": 2, "limits": [{"name": "Youth", "candidates": NAMES[2:], "at_least": 1}]},
]
DECLINED = [Ruling(0, "declined", ["Ada"])]


def marks(*votes):
    return [(option,) for option, count in enumerate(votes) for _ in range(count)]


def counted(question, ballots):
    return count_election([question], [[ballot] for ballot in ballots])[0]


def decided(question, ballots, rulings):
    return decide_election([Contest(question, counted(question, ballots), (0, 1, 2, 3), Counter(ballots))], rulings)[0]


def stated(question, ballots, rulings):
    decision = decided(question, ballots, rulings)
    reserves = listed_reserves(question, decision)
    ties = [
        sorted(tie.candidates)
        for tie in decision.ties
        if tie.about == "terms" or (reserves and tie.about == "reserves")
    ]
    return decision.verdict, {(seat.name, seat.term) for seat in decision.seats}, reserves, ties


def of_paper(question, online, papers, rulings=()):
    result, decision = counted(question, online + papers), decided(question, online + papers, rulings)
    is_stable = not could_change(question, counted(question, online), result, len(papers))
    return paper_influence(question, result, decision, counted(question, papers), len(papers), is_stable=is_stable)


def test_terms_are_no_reason_for_a_warning():
    question = Question("Who?", "plurality", NAMES, 1, TERMS)
    assert [of_paper(question, marks(6, 3, 1), [(option,)]) for option in range(3)] == ["none"] * 3
    assert of_paper(question, marks(6, 5, 1), marks(1)) == "possible"


def test_papers_that_chose_the_successor_have_changed_the_decision():
    question = Question("Who?", "plurality", NAMES, 1)
    assert of_paper(question, marks(5, 1), marks(0, 0, 2)) == "none"
    assert of_paper(question, marks(5, 1), marks(0, 0, 2), DECLINED) == "possible"


def test_one_paper_with_heaped_votes_can_close_a_gap_of_three():
    question = Question("Board", "cumulative", NAMES, 3)
    assert of_paper(question, [(0, 0, 0)], [(2,)]) == "possible"
    assert of_paper(question, [(0, 0, 0), (0,)], [(2,)]) == "none"
    following = Question("Board", "cumulative", NAMES, 3, {"replacement": "next", "reserves": 1})
    assert of_paper(following, [(0, 0, 0)] * 3 + [(1, 1, 1), (2,), (3,)], [(0,)]) == "possible"


@pytest.mark.parametrize("papers", [1, 200])
def test_nothing_is_proven_about_papers_for_lists(papers):
    question = list_question("closed_list", "AB C")
    assert of_paper(question, [(3,)] * 90, [(3,)] * papers) == "unknown"


def test_both_claims_agree_with_trying_every_way_to_mark_the_ballots():
    dice, claims = random.Random(1), Counter()
    for _ in range(400):
        method, rules = dice.choice(["plurality", "plurality", "stv"]), dice.choice(RULES)
        question = Question(
            "Who?",
            "plurality" if {"needs", *NONE_OF_THESE} & rules.keys() else method,
            NAMES,
            1,
            rules | {"ties": "decide"},
        )
        online, rulings = marks(*(dice.randrange(12) for _ in NAMES)), dice.choice([[], DECLINED])
        ways = [list(way) for way in combinations_with_replacement([(), *marks(1, 1, 1, 1)], dice.randint(1, 2))]
        papers, without = dice.choice(ways), stated(question, online, rulings)
        can_change = any(stated(question, online + way, rulings) != without for way in ways)
        more = len(papers)
        unfinished = unfinished_influence(
            question, counted(question, online), decided(question, online, rulings), more, more
        )
        for claim in (of_paper(question, online, papers, rulings), unfinished):
            assert claim != ("none" if can_change else "possible"), (question, Counter(online), papers, rulings)
            claims[claim] += 1
    assert min(claims["none"], claims["possible"]) > 100


def test_a_ranked_seat_that_was_given_by_lot_could_have_changed():
    question, ballots = Question("Who?", "stv", NAMES, 4, {"seats": 2}), marks(7, 1, 1)
    result, decision = counted(question, ballots), decided(question, ballots, ())
    assert decision.by_lot and unfinished_influence(question, result, decision, 1, 1) == "possible"


def offices(questions, ballots):
    contests = [
        Contest(office, counted(office, cast), (0, 1, 2, 3), Counter(cast))
        for office, cast in zip(questions, ballots, strict=True)
    ]
    return decide_election(contests, one_office=True)


def holders(questions, ballots):
    return [(decision.verdict, [seat.name for seat in decision.seats]) for decision in offices(questions, ballots)]


@pytest.mark.slow
def test_with_one_office_each_every_seat_that_one_more_ballot_could_change_is_flagged():
    dice, claims, ways = random.Random(1), Counter(), [(), *marks(1, 1, 1, 1)]
    for _ in range(250):
        rules = dice.choice([{}, NONE_OF_THESE]) | {"ties": "decide"}
        questions = [Question(office, "plurality", NAMES, 1, rules) for office in ("Chair", "Secretary")]
        ballots = [marks(*(dice.randrange(1, 7) for _ in NAMES)) for _ in questions]
        decisions, without = offices(questions, ballots), holders(questions, ballots)
        counts = [
            (office, counted(office, cast), decision)
            for office, cast, decision in zip(questions, ballots, decisions, strict=True)
        ]
        found = across_offices(True, [(unfinished_influence(*count, 1, 1), Doubt.of(*count, 1)) for count in counts])
        others = [
            holders(questions, [[*cast, mark] for cast, mark in zip(ballots, ballot, strict=True)])
            for ballot in product(ways, ways)
        ]
        for number, claim in enumerate(found):
            can_change = any(other[number] != without[number] for other in others)
            assert claim != ("none" if can_change else "possible"), (rules, list(map(Counter, ballots)), number)
            if can_change and all(decision.seats for decision in decisions):
                assert claim == "possible", (rules, list(map(Counter, ballots)), number)
            claims[number, claim] += 1
    assert min(claims[1, "none"], claims[1, "possible"]) > 10
