"""The count in the minutes: its tables add up, and it says the same as the pages."""

import re
from decimal import Decimal

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from msgspec.structs import replace

from ballot.reports.basis import moved_up
from ballot.reports.catalogue import catalogue
from ballot.reports.count import CountReport
from ballot.reports.statements.minutes import below_quota
from ballot.reports.wording import lines_of
from ballot.voting.counting.outcome import PaperShare, outcome_of, outcomes_of
from ballot.voting.definitions.question import Question
from ballot.voting.seating.decision_types import Decision, Seat
from tests.support.counts import ELECTING, decided, elections, tallied
from tests.support.statements import record_of, sentences

ENGLISH = catalogue("en")


def report(question, ballots, language="en", **more):
    result = tallied(question, ballots)
    return CountReport(catalogue(language), question, result, outcome_of(question, result), **more)


def figure(text):
    return Decimal(text.replace(",", "").replace("\N{EN DASH}", "0"))


@pytest.mark.parametrize("method", ELECTING)
@settings(max_examples=8, deadline=None)
@given(data=st.data())
def test_every_total_is_the_sum_of_its_column_and_every_ballot_is_accounted_for(method, data):
    question, ballots = data.draw(elections(method))
    counted = report(question, ballots)
    tables = [table for table in counted.tables() if table.total]
    for table in tables:
        for at, total in enumerate(table.total[1:], 1):
            assert not total or sum(figure(row[at]) for row in table.rows) == figure(total)
    totals = [counted.ballots().split()[-1].rstrip(".")] if counted.ballots() else tables[-1].total[1:]
    assert {figure(total) for total in totals if total} == {sum(weight for _, weight in ballots)}
    for language in ("de", "fr"):
        translated = report(question, ballots, language)
        assert "{" not in translated.method() + translated.ballots() + str(list(translated.tables()))


def test_several_ticks_make_one_table_with_shares_of_the_valid_ballots():
    counted = report(
        Question("Who?", "approval", ["Ada", "Bo", "Cy"], 2, {"seats": 2}), [((1, 2), 3), ((2,), 1), ((), 1)]
    )
    [table] = counted.tables()
    assert table.rows == [["Cy", "4", "100%"], ["Bo", "3", "75%"], ["Ada", "0", "0%"]]
    assert counted.ballots() == "Valid ballots: 4. Blank: 1. Total: 5."


@pytest.mark.parametrize("winner", ["Ada", "Bo"])
def test_the_winner_of_a_tie_stands_above_its_loser(winner):
    question = Question("Who?", "plurality", ["Ada", "Bo"], 1, {"ties": "decide"})
    [table] = report(question, [((0,), 2), ((1,), 2)], holders={winner: "Elected by ruling"}).tables()
    assert (table.rows[0][0], table.marks[0].row) == (winner, 0)


def test_a_winner_whom_the_table_does_not_explain_is_named():
    question = Question("Who?", "stv", ["Ada", "Bo", "Cy"], 3, {"seats": 2})
    counted = report(question, [((0,), 6), ((1,), 2), ((2,), 1)])
    count = record_of(question, counted.result).signed_count(0)
    assert lines_of(ENGLISH, below_quota(count, ["Ada", "Bo"])) == [
        "Elected without reaching the quota, because no rival was left: Bo."
    ]
    assert list(below_quota(count, ["Ada", "Cy"])) == []
    assert "A dash means" in next(counted.tables()).caption
    for last, moved in [(Seat("Bo"), []), (Seat("Cy"), ["Cy"]), (Seat("Cy", replaces="Bo"), [])]:
        assert moved_up(Decision(verdict="elected", seats=[Seat("Ada"), last]), 1, question, counted.result) == moved


def test_no_lot_is_said_to_have_decided_a_tie_with_none_of_these():
    rules = {"none_of_these": 3, "none_of_these_eliminated": True}
    question = Question("Who?", "irv", ["Ada", "Bo", "Cy", "None of these"], 4, rules)
    counted = report(question, [((0,), 4), ((1,), 3), ((2,), 1), ((3,), 1)])
    assert sentences(record_of(question, counted.result), "method") == ["Tied: Cy and None of these."]


@pytest.mark.parametrize(("is_weighted", "label"), [(False, "Total"), (True, "Sum over all marks")])
def test_shares_that_count_for_several_ticks_are_not_called_a_total(is_weighted, label):
    question = Question("Who?", "approval", ["Ada", "Bo", "Cy"], 2, {"seats": 2})
    [table] = report(question, [((0, 1), 10), ((0, 2), 5)], is_weighted=is_weighted).tables()
    assert table.total[:2] == [label, "30"]


def test_a_spoilt_paper_is_not_also_blank():
    question = Question("Who?", "plurality", ["Ada", "Bo"], 1)
    counted = report(question, [((0,), 11), ((1,), 8), ((), 2)])
    with_paper = replace(counted.outcome, paper=PaperShare(5, 5, spoilt=1, could_change=True))
    [table] = CountReport(ENGLISH, question, counted.result, with_paper).tables()
    assert table.rows == [["Ada", "11", "57.9%"], ["Bo", "8", "42.1%"], ["Blank", "1", ""], ["Spoilt", "1", ""]]
    assert table.total == ["Total", "21", ""] and counted.method() == "One seat, won by the most votes."


@pytest.mark.parametrize(("options", "label"), [(["Yes", "No"], "Abstain"), (["Yes", "No", "Pass"], "Blank")])
def test_a_blank_answer_is_called_what_the_ballot_called_it(options, label):
    counted = report(Question("Agreed?", "motion", options, 1), [((0,), 3), ((1,), 1), ((), 2)])
    [table] = counted.tables()
    assert table.rows[-1] == [label, "2", ""]
    assert (
        "75% voted in favour, leaving out abstentions."
        in sentences(record_of(counted.question, counted.result), "threshold")[0]
    ) == (label == "Abstain")


def test_a_majority_of_those_present_is_given_in_heads():
    question = Question("Ändern?", "motion", ["Ja", "Nein"], 1, {"needs": ">=3/4", "of": "roll"})
    result = decided(question, "11 A 3 B", roll=16)
    assert sentences(record_of(question, result, in_meeting=True), "threshold", language="de") == [
        "11 von 16 anwesenden Stimmen waren dafür, nötig waren 12 (mindestens 3/4)."
    ]


@pytest.mark.parametrize(("votes", "could_change"), [("7 A 5 B 4 C", True), ("9 A 8 B 2 C", False)])
def test_hands_that_may_decide_who_enters_the_second_round_could_change_the_outcome(votes, could_change):
    question = Question("Who?", "plurality", ["A", "B", "C"], 1, {"needs": ">1/2"})
    hands = {"ballots": 3, "votes": 3, "spoilt": 0, "could_change": False}
    [outcome] = outcomes_of([question], {"questions": [decided(question, votes)], "paper": {"questions": [hands]}})
    assert (outcome.verdict, outcome.paper.could_change) == ("no_majority", could_change)


def test_a_share_of_the_roll_adds_up_to_the_roll():
    question = Question("Sell?", "motion", ["Yes", "No"], 1, {"of": "roll"})
    result = decided(question, "11 A 3 B", roll=16)
    [table] = CountReport(ENGLISH, question, result, outcome_of(question, result)).tables()
    assert (table.rows[-1], table.total) == (["Did not vote", "2", ""], ["Total", "16", ""])


def test_the_minutes_state_the_ticks_and_the_limits_that_can_apply():
    limits = [
        {"name": "Acme", "candidates": ["Ada", "Bo"], "at_most": 1},
        {"name": "Globex", "candidates": ["Cy"], "at_most": 1},
        {"name": "Students", "candidates": ["Cy"], "at_least": 1},
    ]
    board = report(Question("Board", "approval", ["Ada", "Bo", "Cy"], 2, {"seats": 2, "limits": limits}), [((0, 2), 3)])
    assert board.method() == "2 seats, won by the most votes. Each voter had up to 2 votes."
    assert list(board.limits()) == ["Seats for Acme (Ada, Bo): at most 1.", "Seats for Students (Cy): at least 1."]


def test_meek_is_printed_to_three_decimals():
    question = Question("Who?", "meek", ["Ada", "Bo", "Cy", "Di"], 4, {"seats": 2})
    counted = report(question, [((0, 1), 5), ((0, 2), 4), ((0,), 2), ((1,), 2), ((2,), 2), ((3, 2), 1)])
    printed = counted.method() + str(list(counted.tables()))
    assert max(map(len, re.findall(r"\.(\d+)", printed))) == 3 and "Quota: about 5.333 at first" in printed
