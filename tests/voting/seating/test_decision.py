"""From the count to the decision, rule by rule."""

from dataclasses import replace

import pytest

from ballot.voting.counting.seat_rules import FurtherRound
from ballot.voting.counting.withdrawal import without_candidates
from ballot.voting.definitions.definition import DefinitionError, Question, check_questions
from ballot.voting.further_rounds.second_round import further_round
from ballot.voting.rulings import misfit
from ballot.voting.seating.contest import BallotsNeeded
from ballot.voting.seating.decision import LaterRound, decide_election
from ballot.voting.seating.decision_types import OpenTie, PassedOver
from tests.support.decisions import contest, holders, lettered, limit, ruling

FALLING = "1 ABCDE 1 ABCD 1 ABC 1 AB 1 A"


def decided(counted, *rulings):
    [decision] = decide_election([counted], rulings)
    return decision


def test_a_limit_passes_over_its_next_candidate():
    decision = decided(lettered("approval", "ABCDE", FALLING, seats=3, limits=[limit("ABD", at_most=1)]))
    assert (holders(decision), decision.differs, decision.reserves) == ("ACE", True, ["B", "D"])
    assert decision.passed_over == [PassedOver(name, "limit", "list ABD") for name in "BD"]


def test_a_seat_stays_open_when_the_candidates_run_out():
    decision = decided(lettered("approval", "ABC", "1 ABC 1 AB 1 A", seats=2, limits=[limit("ABC", at_most=1)]))
    assert (holders(decision), decision.open_seats, decision.verdict) == ("A", 1, "elected")


def test_a_reserved_seat_is_kept_until_it_is_the_last():
    decision = decided(lettered("approval", "ABCDE", FALLING, seats=3, limits=[limit("E", at_least=1)]))
    assert holders(decision) == "ABE"
    assert decision.passed_over == [PassedOver(name, "reserved", "list E") for name in "CD"]


def test_somebody_who_was_passed_over_may_fit_a_vacancy():
    counted = lettered("approval", "ABCDE", FALLING, seats=2, limits=[limit("AB", at_most=1)])
    assert holders(decided(counted, ruling("resigned", "A"))) == "BC"
    assert holders(decided(counted, ruling("resigned", "C"))) == "AD"


def test_those_behind_somebody_who_declines_move_up_and_a_successor_serves_the_rest_of_a_term():
    counted = lettered("approval", "ABCDE", FALLING, seats=2, terms=["2 years", "1 year"])
    seats = {kind: decided(counted, ruling(kind, "A")).seats for kind in ("declined", "resigned")}
    assert [(seat.name, seat.term) for seat in seats["declined"]] == [("B", "2 years"), ("C", "1 year")]
    assert [(seat.name, seat.term, seat.replaces) for seat in seats["resigned"]] == [
        ("C", "2 years", "A"),
        ("B", "1 year", None),
    ]


def test_a_recount_gives_the_seat_to_the_next_choice_of_the_leavers_voters():
    ballots = "7 AE 8 B 5 C 4 D"
    assert holders(decided(lettered("stv", "ABCDE", ballots, seats=3), ruling("declined", "A"))) == "BCE"
    following = lettered("stv", "ABCDE", ballots, seats=3, replacement="next")
    assert holders(decided(replace(following, ballots=None), ruling("declined", "A"))) == "BCD"


def test_only_a_recount_takes_the_ballots():
    counted = replace(lettered("irv", "ABC", "5 AB 3 B 1 C"), ballots=None)
    assert holders(decided(counted, ruling("declined", "B"))) == "A"
    with pytest.raises(BallotsNeeded):
        decided(counted, ruling("declined", "A"))


def test_nobody_moves_up_who_lacks_the_majority_or_lost_to_none_of_these():
    majority = decided(lettered("plurality", "AB", "9 A 7 B", needs=">1/2"), ruling("declined", "A"))
    none = decided(lettered("plurality", "ABN", "9 A 2 B 3 N", none_of_these=2), ruling("declined", "A"))
    assert [(decision.verdict, decision.seats) for decision in (majority, none)] == [
        ("no_majority", []),
        ("none_of_these", []),
    ]


def test_star_and_schulze_go_on_past_the_last_seat():
    scores = [((5, 4, 3, 0), 2), ((5, 0, 1, 0), 3)]
    assert decided(contest(Question("?", "star", list("ABCD"), 4), scores)).order == [["A"], ["C"], ["B"], ["D"]]
    assert list(map(sorted, decided(lettered("schulze", "ABCD", "3 DAB=C")).order)) == [["D"], ["A"], ["B", "C"]]


def test_an_earlier_office_leaves_its_winner_out_of_a_later_one():
    offices = [
        lettered("plurality", "LM", "13 L 11 M", "President"),
        lettered("irv", "LOP", "9 LO 5 OL 10 P", "Treasurer"),
    ]
    assert list(map(holders, decide_election(offices))) == ["L", "L"]
    president, treasurer = decide_election(offices, one_office=True)
    assert (holders(president), holders(treasurer)) == ("L", "O")
    assert treasurer.passed_over == [PassedOver("L", "other_office", "President")]
    assert list(map(holders, decide_election(offices, one_office=[["M", "O"]]))) == ["L", "L"]


@pytest.mark.parametrize(
    ("rulings", "expected"),
    [
        ([ruling("declined", "A")], ["C", "B"]),
        ([ruling("declined", "B", question=1), ruling("declined", "A")], ["B", "D"]),
        ([ruling("accepted", "B", question=1), ruling("declined", "A")], ["C", "B"]),
        ([ruling("resigned", "A")], ["C", "B"]),
    ],
)
def test_a_runner_up_takes_the_earlier_office_only_after_giving_up_the_later_one(rulings, expected):
    offices = [lettered("plurality", "ABC", "3 A 2 B 1 C", "Chair"), lettered("plurality", "BD", "3 B 2 D", "Deputy")]
    assert list(map(holders, decide_election(offices, rulings, one_office=True))) == expected


def test_a_ruling_decides_a_tie_among_the_tied_only():
    counted = lettered("approval", "ABCD", "1 ABCD 1 ABC 1 A", seats=2, ties="decide")
    tie = decided(counted).tie
    assert (sorted(tie.candidates), tie.seats, tie.decidable) == (["B", "C"], 1, True)
    assert [holders(decided(counted, ruling("tie", "BC", name))) for name in "BC"] == ["AB", "AC"]
    for wrong in (ruling("tie", "BD", "D"), ruling("tie", "BC", "D"), ruling("tie", "BC", "BC")):
        assert holders(decided(counted, wrong)) == "A" and misfit(wrong, decided(counted))


def test_a_runoff_goes_on_from_the_tie_that_was_decided():
    counted = lettered("irv", "ABC", "4 A 3 BC 3 CB", ties="decide")
    assert decided(counted).verdict == "tied"
    assert [holders(decided(counted, ruling("tie", "BC", name))) for name in "BC"] == ["B", "C"]


def test_a_tie_can_be_about_a_limit_or_about_terms():
    ballots, rules = "2 AB 1 C", {"seats": 2, "ties": "decide"}
    limited = lettered("approval", "ABC", ballots, limits=[limit("AB", at_most=1)], **rules)
    assert (holders(decided(limited)), holders(decided(limited, ruling("tie", "AB", "B")))) == ("C", "BC")
    termed = lettered("approval", "ABC", ballots, terms=["long", "short"], **rules)
    assert (decided(termed).verdict, decided(termed).tie.seats) == ("elected", 0)
    assert [holders(decided(termed, ruling("tie", "AB", name))) for name in "AB"] == ["AB", "BA"]


def test_the_decision_says_if_the_lot_gave_out_the_terms():
    def by_lot(*terms):
        return decided(lettered("approval", "ABC", "2 AB 1 C", seats=2, terms=list(terms))).by_lot

    assert by_lot("long", "short") and not by_lot("long", "long")


def test_a_casting_vote_decides_a_tied_motion():
    counted = lettered("motion", "YNA", "25 Y 25 N 1 A", ties="decide")
    assert (decided(counted).verdict, decided(counted).tie) == ("tied", OpenTie(["Y", "N"], 1, True))
    assert [decided(counted, ruling("tie", "YN", side)).verdict for side in "YN"] == ["carried", "not_carried"]
    assert (
        decided(lettered("motion", "YNA", "24 Y 25 N", ties="decide"), ruling("tie", "YN", "Y")).verdict
        == "not_carried"
    )


@pytest.mark.parametrize(
    ("ballots", "rules", "verdict"),
    [
        ("4 Y 1 N", {"needs": ">=2/3", "min_yes": 5}, "not_carried"),
        ("5 Y 1 N", {"needs": ">=2/3", "min_yes": 5}, "carried"),
        ("4 Y 1 N 4 A 1 -", {"abstention_ceiling": ">1/2"}, "carried"),
        ("4 Y 1 N 4 A 1 -", {"abstention_ceiling": ">=1/2"}, "undecided"),
        ("4 Y 1 N 5 A", {"abstention_ceiling": ">=1/10", "abstentions_of": "roll"}, "carried"),
    ],
)
def test_further_thresholds_of_a_motion(ballots, rules, verdict):
    assert decided(lettered("motion", "YNA", ballots, **rules)).verdict == verdict


def test_stv_can_require_a_quota_which_a_last_transfer_may_still_bring():
    assert holders(decided(lettered("stv", "ABC", "6 A 2 B 1 C", seats=2))) == "AB"
    short = decided(lettered("stv", "ABC", "6 A 2 B 1 C", seats=2, quota_required=True))
    assert (holders(short), short.verdict) == ("A", "no_majority")
    assert holders(decided(lettered("stv", "AB", "7 AB 2 B", seats=2, quota_required=True))) == "AB"


def test_an_option_must_pass_its_tests_against_the_default():
    rules = {"default_option": "F", "option_quorum": 3, "ratios": {"A": 3}}
    decision = decided(lettered("schulze", "ABCDF", "5 ABF 2 DBFA 1 BCF 2 BCAF", **rules))
    assert holders(decision) == "B"
    assert [(passed.name, passed.reason) for passed in decision.passed_over] == [
        ("A", "ratio"),
        ("C", "default_option"),
        ("D", "option_quorum"),
    ]


def test_no_opinion_says_nothing_about_a_pair():
    ballots = "5 A 2 BA"
    assert holders(decided(lettered("schulze", "AB", ballots))) == "A"
    assert holders(decided(lettered("schulze", "AB", ballots, unranked="no_opinion"))) == "B"


def test_points_by_rank():
    assert lettered("borda", "ABC", "3 AB 2 BC").result["rounds"][0]["votes"] == {"0": 9, "1": 12, "2": 4}
    assert lettered("borda", "ABC", "3 AB 2 BCA", points=[5, 1]).result["rounds"][0]["votes"] == {
        "0": 15,
        "1": 13,
        "2": 2,
    }


def next_round(counted, *rulings, **more):
    return further_round([counted.question], {"questions": [counted.result]}, [decided(counted, *rulings)], **more)


def test_each_further_round_has_its_own_field_and_threshold():
    planned = [{"field": "all_but_last", "needs": ">=2/3"}, {"best": 2, "needs": ">1/2"}]
    first = lettered("plurality", "ABCD", "5 A 4 B 3 C 1 D", needs=">=2/3", further_rounds=planned)
    [second] = next_round(first)
    assert (second.options, second.rules) == (list("ABC"), {"needs": ">=2/3", "further_rounds": planned[1:]})
    [third] = next_round(contest(second, [((0,), 5), ((1,), 4), ((2,), 3)]))
    assert (third.options, third.rules) == (list("AB"), {"needs": ">1/2"})
    assert next_round(first, plan=FurtherRound("all"))[0].options == list("ABCD")


def test_rounds_end_in_one_decision_whose_reserves_begin_with_the_last_round():
    first = lettered("approval", "ABCD", "1 ABCD 1 ABC 1 A", seats=2, ties="open", terms=["long", "short"])
    [asked] = next_round(first)
    assert (asked.options, asked.rules) == (["B", "C"], {"ties": "open", "terms": ["short"]})
    decision = decided(first, LaterRound(0, contest(asked, [((1,), 3), ((0,), 2)])))
    assert [(seat.name, seat.term, seat.round) for seat in decision.seats] == [("A", "long", 1), ("C", "short", 2)]
    assert (decision.verdict, decision.reserves) == ("elected", ["B", "D"])


def test_a_vacancy_can_wait_for_a_new_vote_with_new_candidates():
    first, leaving = lettered("plurality", "AB", "9 A 7 B"), ruling("declined", "A", new_vote=True)
    assert decided(first, leaving).verdict == "new_vote"
    [asked] = next_round(first, leaving, nominated={0: ["C"]})
    assert asked.options == ["B", "C"]
    assert holders(decided(first, leaving, LaterRound(0, contest(asked, [((1,), 9)])))) == "C"


def test_a_copy_without_a_candidate_keeps_valid_rules():
    rules = {"seats": 2, "terms": ["long", "short"], "limits": [limit("A", at_least=1), limit("AB", at_most=1)]}
    copy = without_candidates(Question("?", "approval", list("AB"), 2, rules), {"A"})
    assert copy.rules == {"seats": 1, "terms": ["long"], "limits": [limit("B", at_most=1) | {"name": "list AB"}]}


@pytest.mark.parametrize(
    ("method", "rules", "message"),
    [
        ("approval", {"limits": [limit("AX", at_most=1)]}, "'list AX' lists 'X', who is not a candidate"),
        ("approval", {"limits": [limit("A")]}, "needs at_most or at_least"),
        ("approval", {"limits": [limit("A", at_most="1")]}, r"Expected `int`, got `str` - at `limits\[0\].at_most`"),
        ("approval", {"limits": [limit("A", at_most=1, unfilled="release")]}, "no seat that could be released"),
        ("approval", {"limits": [limit("A", at_least=1), limit("B", at_least=1)]}, r"more seats \(2\) than there are"),
        ("approval", {"limits": [limit("A", at_least=1), limit("AB", at_most=0)]}, "leaves too few candidates"),
        ("approval", {"seats": 2, "terms": ["long"]}, "one term for each seat"),
        ("approval", {"terms": [" "]}, "a term is empty"),
        ("approval", {"replacement": ["next"]}, "'replacement' must be one of"),
        ("approval", {"seats": [2]}, "'seats' must be from"),
        ("approval", {"min_yes": 3}, "is for motions"),
        ("approval", {"further_rounds": [{"field": "all", "best": 2}]}, "round 2: 'best' goes only with"),
        ("meek", {"quota_required": True}, "is for stv"),
        ("motion", {"terms": ["long"]}, "a motion fills no seat"),
        ("motion", {"abstentions_of": "roll"}, "give that too"),
        ("schulze", {"ratios": {"A": 2}}, "name that too"),
        ("schulze", {"default_option": "C", "ratios": {"A": "1/2"}}, "needs a ratio from 1"),
        ("borda", {"points": [3, 2, 1, 0]}, "at most one for each option"),
    ],
)
def test_rules_that_cannot_hold_are_refused_by_name(method, rules, message):
    with pytest.raises(DefinitionError, match=f"question 1: .*{message}"):
        check_questions([Question("?", method, list("ABC"), 1 if method == "motion" else 3, rules)])


@pytest.mark.parametrize(
    ("bounds", "field"),
    [(limit("AB", at_most=1), "CD"), (limit("DE", at_least=1), "DE"), (limit("E", at_most=0), "BC")],
)
def test_a_further_round_is_between_those_who_fit_the_limits(bounds, field):
    counted = lettered("approval", "ABCDE", "4 A 2 ABCDE 1 ABCD 1 BC 1 B 3 A", seats=2, needs=">1/2", limits=[bounds])
    [again] = further_round([counted.question], {"questions": [counted.result]}, [decided(counted)])
    assert "".join(again.options) == field


def test_a_further_round_leaves_out_whoever_holds_an_earlier_office():
    contests = [
        lettered("plurality", "AB", "2 A 1 B", "Chair?"),
        lettered("plurality", "ACDE", "4 A 3 C 2 D 1 E", "Treasurer?", needs=">1/2"),
    ]
    questions, tally = [own.question for own in contests], {"questions": [own.result for own in contests]}
    [again] = further_round(questions, tally, decide_election(contests, one_office=True), one_office=True)
    assert again.options == ["C", "D"]
    steps = [LaterRound(1, lettered("plurality", "CD", "2 C 1 D"))]
    assert decide_election(contests, steps, one_office=True)[1].passed_over == [
        PassedOver("A", "other_office", "Chair?")
    ]


def test_a_recount_that_gives_a_seat_shows_its_figures():
    counted = lettered("irv", "ABC", "4 AB 3 BA 5 C")
    assert decided(counted).recounts == []
    [recount] = decided(counted, ruling("declined", "A")).recounts
    assert (recount.without, recount.candidates, recount.votes) == (["A"], ["B", "C"], [7, 5])
    assert recount.result["winners"] == [1]
