"""Results as text and for spreadsheets."""

import csv

import msgspec
import pytest

from ballot.people.results import result_sheet, result_text
from ballot.reports.basis import Basis, DecidingCount, deciding_counts
from ballot.reports.record import PollFacts
from ballot.voting.counting.outcome import outcome_of
from ballot.voting.definitions.question import Question
from ballot.voting.definitions.unopposed import Unopposed
from ballot.voting.seating.decision import Ruling, decide_election
from ballot.voting.seating.unopposed import decide_unopposed
from tests.support.counts import letters, papers, question, ranks, tallied
from tests.support.decisions import lettered, limit


def results(asked, ballots, **more):
    return {
        "questions": [msgspec.to_builtins(asked)],
        "tally": {"questions": [tallied(asked, ballots)]},
        "poll": msgspec.to_builtins(PollFacts(12, 9)),
        "final": True,
        "disputed": False,
    } | more


def rows(asked, ballots):
    return list(csv.DictReader(result_sheet(results(asked, ballots)).decode("utf-8-sig").splitlines()))


def test_the_winner_comes_first_and_then_the_shares():
    asked, ballots = Question("Who?", "plurality", ["Ada", "Grace"], 1), [((0,), 3), ((1,), 5), ((), 1)]
    assert result_text(results(asked, ballots)).splitlines() == [
        "9 of 12 voters have voted (75%).",
        "",
        "Who? Grace wins with 5 votes, 2 more than Ada.",
        "  Grace: 5 votes (62.5 % of 8)",
        "  Ada: 3 votes (37.5 % of 8)",
        "  8 votes counted. 1 vote was blank.",
    ]
    assert "Provisional result" in result_text(results(asked, ballots, final=False))


def test_text_and_table_name_a_tie_and_its_lot():
    asked, ballots = Question("Shall the fee rise?", "plurality", ["Yes", "No"], 1), [((0,), 1), ((1,), 1)]
    for said in (result_text(results(asked, ballots)), rows(asked, ballots)[-1]["note"]):
        assert "wins by lot" in said and "Yes and No were tied" in said


def test_the_table_has_blanks_and_written_names_and_runs_no_formula():
    asked = Question("Who?", "plurality", ['=HYPERLINK("x")', "Grace, Hopper"], 1, write_ins=1)
    found = rows(asked, [([0], 2), ([1], 1), (["x;=2+2"], 5), ([], 12)])
    assert [(row["option"], row["votes"], row["percent"], row["elected"]) for row in found[:-1]] == [
        ('\'=HYPERLINK("x")', "2", "25.0", "yes"),
        ("other names", "5", "62.5", ""),
        ("Grace, Hopper", "1", "12.5", ""),
        ("", "12", "", ""),
        ("x;'=2+2", "5", "", ""),
    ]
    assert "has the most votes (5), but was only written in and cannot be elected" in found[-1]["note"]


def test_nobody_is_elected_before_the_round_of_the_election():
    found = rows(question("irv", 3), papers("3 A 2 B 1 CA", "ABC", letters))
    assert [(row["round"], row["option"]) for row in found if row["elected"]] == [("2", "option 0")]


def test_options_beaten_are_not_called_votes():
    first = rows(question("schulze", 3), papers("7 ABC", "ABC", ranks))[0]
    assert (first["votes"], first["options_beaten"]) == ("", "2")


def test_text_and_table_name_those_who_hold_the_seats_and_not_those_whom_the_count_alone_elects():
    counted = lettered("approval", "ABC", "1 ABC 1 AB 1 A", seats=2, limits=[limit("AB", at_most=1)])
    shown = results(counted.question, counted.ballots.items()) | {
        "decision": msgspec.to_builtins(decide_election([counted])),
        "unopposed": msgspec.to_builtins(decide_unopposed("", 1, [Unopposed("Auditor", ["Jo"])])),
    }
    table = list(csv.DictReader(result_sheet(shown).decode("utf-8-sig").splitlines()))
    assert [row["option"] for row in table if row["elected"]] == ["A", "C", "Jo"]
    assert table[-2]["note"].startswith("A and C are elected. B was passed over")
    for text in (table[-2]["note"], result_text(shown)):
        assert "count alone" not in text and " wins" not in text
    assert "Auditor: Elected unopposed, without a vote: Jo." in result_text(shown).splitlines()


@pytest.mark.parametrize("method", ["plurality", "irv", "stv", "schulze"])
def test_figures_that_favour_somebody_without_a_seat_are_labelled(method):
    counted = lettered(method, "ABC", "4 A 2 B 1 C" if method == "plurality" else "4 AB 2 B 1 C")
    [decision] = decide_election([counted], [Ruling(0, "declined", ["A"])])
    signed = DecidingCount(1, counted.question, counted.result, outcome_of(counted.question, counted.result))
    more = {"decision": [decision], "basis": [Basis(deciding_counts(decision, {1: signed}, 1))]}
    text = result_text(results(counted.question, counted.ballots.items(), **msgspec.to_builtins(more)))
    decided, _, first_count = text.partition("These figures still include A.")
    assert ("A: " in first_count) != bool(decision.recounts) and "A: " not in decided and "B is elected." in decided
    assert ("The ballots were counted again without A." in decided) == bool(decision.recounts)
