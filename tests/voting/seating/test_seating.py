"""Seating where limits, ties, offices and rounds meet. Each election is decided in Python and in the browser."""

from dataclasses import replace

import pytest

from ballot.voting.definitions.question import Question
from ballot.voting.seating.decision_types import LaterRound, NewContest, PassedOver, Unfilled
from ballot.voting.seating.editions import CURRENT, questions_can_differ
from tests.support.decision_properties import compare_with_browser
from tests.support.decisions import contest, holders, lettered, limit, ruling
from tests.support.histories import History


@pytest.fixture(scope="module")
def decide():
    histories = []

    def decisions(contests, *steps, edition=CURRENT):
        histories.append(history := History(len(histories), edition, contests, one_office=True))
        for step in steps:
            history.add(step)
        return history.states[-1]

    yield decisions
    compare_with_browser(histories)


def plurality(votes, text="?", **rules):
    return lettered("plurality", sorted(set(votes.split()[1::2])), votes, text, **rules)


def everybody(decisions):
    return list(map(holders, decisions))


def terms(decision):
    return {seat.name: seat.term for seat in decision.seats}


def ties(decision):
    return [(tie.about, "".join(sorted(tie.candidates))) for tie in decision.ties]


@pytest.mark.parametrize("method", ["plurality", "stv", "meek"])
@pytest.mark.parametrize("votes", ["9 A 8 D 6 B", "9 A 8 B 6 D"])
def test_nobody_is_seated_who_would_block_a_reserved_seat(decide, method, votes):
    board = [lettered(method, "ABD", votes, seats=2, limits=[limit("AD", at_most=1), limit("D", at_least=1)])]
    [decision] = decide(board)
    assert (set(holders(decision)), decision.passed_over) == ({"B", "D"}, [PassedOver("A", "reserved", "list D")])
    assert everybody(decide(board, edition=1)) == ["A"]


def test_the_limit_that_is_named_was_full_when_the_candidate_was_reached(decide):
    [decision] = decide([plurality("3 A 2 B", seats=2, limits=[limit("AB", at_most=1), limit("A", at_most=0)])])
    assert decision.passed_over == [PassedOver("A", "limit", "list A")]


def test_nobody_gives_way_to_a_candidate_who_cannot_qualify(decide):
    rules = {"seats": 2, "limits": [limit("AD", at_most=1), limit("D", at_least=1)], "quota_required": True}
    assert everybody(decide([lettered("stv", "ABDN", "9 A 8 B 1 D 5 N", none_of_these=3, **rules)])) == ["A"]


@pytest.mark.parametrize(("votes", "elected"), [("9 A 1 B 7 C 6 D", "ACD"), ("1 A 9 B 7 C 6 D 8 E", "BEA")])
def test_one_candidate_counts_for_two_reserved_lists(decide, votes, elected):
    limits = [limit("AD", at_least=1), limit("AC", at_least=1)]
    assert everybody(decide([plurality(votes, seats=3, limits=limits)])) == [elected]


@pytest.mark.parametrize("method", ["plurality", "stv"])
@pytest.mark.parametrize("members", ["W", ""])
def test_a_reserved_seat_that_nobody_can_fill_stays_open_unless_it_is_released(decide, method, members):
    def decision(**more):
        women = limit(members, at_least=1, name="Women", **more)
        return decide([lettered(method, "ABCW", "9 A 8 B 5 C 2 W", seats=2, limits=[women])], ruling("declined", "W"))[
            0
        ]

    kept, released = decision(), decision(unfilled="release")
    assert (holders(kept), kept.unfilled) == ("A", [Unfilled(1, "reserved", "nominate", "Women")])
    assert (holders(released), released.released) == ("AB", ["Women"])


def test_whoever_wins_however_a_tie_falls_is_seated_for_her_own_term(decide):
    rules = {"seats": 2, "ties": "open", "limits": [limit("AB", at_most=1)], "terms": ["long", "short"]}
    board = [plurality("5 A 5 B 4 C 1 D", **rules)]
    [decision] = decide(board)
    assert (terms(decision), decision.runoff) == ({"C": "short"}, ["A", "B"])
    assert decision.unfilled == [Unfilled(1, "tied", "further_round")]
    assert terms(decide(board, LaterRound(0, plurality("1 A 2 B")))[0]) == {"B": "long", "C": "short"}


@pytest.mark.parametrize(
    ("rule", "step"), [("open", LaterRound(0, plurality("1 A 2 B"))), ("decide", ruling("tie", "AB", "B"))]
)
@pytest.mark.parametrize("method", ["plurality", "stv", "meek", "schulze"])
def test_no_lot_gives_out_terms_against_the_rules(decide, method, rule, step):
    board = [lettered(method, "ABC", "5 A 5 B 1 C", seats=2, ties=rule, terms=["long", "short"])]
    [decision] = decide(board)
    assert (terms(decision), ties(decision), decision.by_lot) == ({"A": None, "B": None}, [("terms", "AB")], False)
    assert terms(decide(board, step)[0]) == {"B": "long", "A": "short"}


@pytest.mark.parametrize("first", "DE")
def test_a_ruling_orders_tied_reserves(decide, first):
    board, leaving = [plurality("30 A 25 B 20 C 15 D 15 E", seats=2, ties="decide")], ruling("declined", "A")
    assert ties(decide(board, leaving)[0]) == [("reserves", "DE")]
    assert everybody(decide(board, leaving, ruling("tie", "DE", first), ruling("declined", "B"))) == [f"C{first}"]


@pytest.mark.parametrize("method", ["plurality", "approval", "irv"])
def test_an_even_split_follows_the_rule_for_ties(decide, method):
    def decision(*steps, needs=">1/2", **rules):
        return decide([lettered(method, "AB", "5 A 5 B", needs=needs, **rules)], *steps)[0]

    casting_vote = ruling("tie", "AB", "B")
    assert decision(ties="decide").unfilled == [Unfilled(1, "tied", "ruling")]
    assert holders(decision(casting_vote, ties="decide")) == "B"
    assert decision(casting_vote, ruling("declined", "B"), ties="decide").verdict != "elected"
    assert decision(ties="lot").by_lot
    assert decision().verdict == decision(casting_vote, needs=">=2/3", ties="decide").verdict == "no_majority"


def test_the_last_place_in_a_runoff_follows_the_rule_for_ties(decide):
    def decision(rule, *steps):
        return decide([plurality("3 A 2 B 2 C", needs=">1/2", ties=rule)], *steps)[0]

    assert ties(decision("decide")) == [("runoff", "BC")]
    assert decision("decide", ruling("tie", "BC", "C")).runoff == ["A", "C"]
    assert (len(decision("lot").runoff), len(decision("open").runoff)) == (2, 3)


@pytest.mark.parametrize(("ballots", "winners"), [("4 A 3 BC 3 CA", "AC"), ("4 A 3 BA 3 CB", "BA")])
def test_a_tie_between_two_who_may_both_lose_is_open_if_it_picks_the_winner(decide, ballots, winners):
    chair = [lettered("irv", "ABC", ballots, ties="decide")]
    assert (everybody(decide(chair)), ties(decide(chair)[0])) == ([""], [("seats", "BC")])
    assert [holders(decide(chair, ruling("tie", "BC", name))[0]) for name in "BC"] == list(winners)


@pytest.mark.parametrize("method", ["irv", "stv"])
@pytest.mark.parametrize("replacement", ["next", "recount"])
@pytest.mark.parametrize(("ballots", "votes"), [("4 LM 5 N 3 MN", [7, 5]), ("4 N 3 LM 2 MN", [5, 4])])
def test_a_later_office_is_counted_without_the_earlier_winner(decide, method, replacement, ballots, votes):
    offices = [plurality("2 L 1 X", "President"), lettered(method, "LMN", ballots, replacement=replacement)]
    assert (everybody(decide(offices)), everybody(decide(offices, edition=1))) == (["L", "M"], ["L", "N"])
    assert list(map(float, decide(offices)[1].recounts[-1].votes)) == votes
    assert decide(offices[:1], NewContest(offices[1])) == decide(offices)


def test_a_recount_that_ends_in_a_tie_is_shown_without_a_winner(decide):
    _, treasurer = decide([plurality("2 L 1 X"), lettered("irv", "LMN", "2 LM 2 LN 1 M 1 N", ties="open")])
    [recount] = treasurer.recounts
    assert (recount.without, recount.votes, recount.result["winners"]) == (["L"], [3, 3], [])


def test_declining_to_move_up_costs_no_office(decide):
    offices = [plurality("6 L 4 M", "President"), plurality("9 M 1 N", "Treasurer")]
    leaving = ruling("declined", "L")
    assert decide(offices, leaving)[0].unfilled == [Unfilled(1, "other_office", "nominate", "Treasurer")]
    assert everybody(decide(offices, leaving, ruling("declined", "M"))) == ["", "M"]
    assert everybody(decide(offices, leaving, ruling("resigned", "M", question=1))) == ["M", "N"]


@pytest.mark.parametrize(("runoff", "elected"), [("9 L 1 O", ["L", "N"]), ("1 L 9 O", ["O", "L"])])
def test_a_later_office_waits_for_an_earlier_runoff(decide, runoff, elected):
    offices = [plurality("4 L 4 O 2 P", "President", needs=">1/2"), plurality("9 L 1 N", "Treasurer")]
    assert decide(offices)[1].unfilled == [Unfilled(1, "waiting", "earlier_office", "President")]
    assert everybody(decide(offices, ruling("accepted", "L", question=1), LaterRound(0, plurality(runoff)))) == elected


def test_only_what_depends_on_the_earlier_office_waits(decide):
    offices = [plurality("5 A 5 B", ties="decide"), plurality("4 A 3 B 2 C 1 D", seats=2), plurality("2 E 1 A")]
    assert everybody(decide(offices)) == ["", "C", "E"]
    assert everybody(decide(offices, ruling("tie", "AB", "A"))) == ["A", "BC", "E"]


def test_a_withdrawal_holds_in_all_rounds(decide):
    runoff = contest(Question("?", "plurality", ["A", "B"], 1), [((0,), 3)], withdrawn=[1])
    story = [plurality("5 A 5 B 1 C", ties="open")], LaterRound(0, runoff), ruling("resigned", "A")
    assert (everybody(decide(*story)), everybody(decide(*story, edition=1))) == (["C"], ["B"])


def test_a_default_option_takes_no_seat(decide):
    [decision] = decide([lettered("schulze", "ABN", "5 ANB", seats=2, default_option="N", terms=["2 years", "1 year"])])
    assert (terms(decision), decision.unfilled) == ({"A": "2 years"}, [Unfilled(1, "none_of_these", "nominate")])


def test_a_nominee_who_won_a_yes_no_vote_holds_an_office_and_can_decline_it(decide):
    offices = [replace(lettered("motion", "YN", "3 Y 1 N"), nominee="A"), plurality("2 A 1 B")]
    assert everybody(decide(offices)) == ["A", "B"]
    left, _ = decide(offices, ruling("declined", "A"))
    assert (left.seats, left.open_seats, left.passed_over) == ([], 1, [PassedOver("A", "declined")])


@pytest.mark.parametrize("method", ["plurality", "stv"])
def test_a_tie_with_too_many_ways_elects_nobody_by_chance_and_can_be_settled(decide, method):
    names = "ABCDEFGHIJKLMN"
    votes = " ".join(f"1 {name}" for name in names)
    offices = [lettered(method, f"{names}Z", f"9 Z {votes}", seats=7, ties="decide"), plurality("2 A 1 Y")]
    board, deputy = decide(offices)
    assert (holders(board), ties(board), deputy.verdict) == ("Z", [("seats", names)], "waiting")
    board, deputy = decide(offices, ruling("tie", names, names[:6]))
    assert (set(holders(board)), holders(deputy)) == (set("ABCDEFZ"), "Y")


@pytest.mark.parametrize(
    "rules",
    [
        {},
        {"needs": ">1/2", "ties": "open"},
        {"terms": ["long", "short"]},
        {"limits": [limit("AB", at_most=1), limit("C", at_least=1)]},
    ],
)
def test_ordinary_rules_need_no_record_of_their_edition(rules):
    assert not questions_can_differ([plurality("3 A 2 B 1 C", seats=2, **rules).question], one_office=True)


def test_one_office_each_leaves_things_alone(decide):
    first, second = (plurality("5 A 3 B", trip, things=True) for trip in ("Spring", "Autumn"))
    offices = [plurality("5 A 3 B", office) for office in ("Chair", "Treasurer")]
    assert everybody(decide([first, offices[0], second, offices[1]])) == ["A", "A", "A", "B"]


def test_a_decision_says_when_not_every_tie_of_a_ranked_count_was_tried(decide):
    def level(names):
        return lettered("irv", names, " ".join(f"1 {name}" for name in names), ties="open")

    assert [decide([level(names)])[0].untried_ties for names in ("ABCDE", "ABCDEF")] == [False, True]
