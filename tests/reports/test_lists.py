"""What is said of elections by lists and of cumulative votes, in sentences, tables and spreadsheets."""

import csv
import re

import msgspec
import pytest

from ballot.people.results import question_lines, result_sheet, result_text
from ballot.replay.audit.report import RulingReport
from ballot.replay.audit.show import _ruling_line
from ballot.reports.catalogue import catalogue
from ballot.reports.count import CountReport
from ballot.reports.record import PollFacts, RulingView
from ballot.voting.definitions.question import Question
from ballot.voting.seating.decision import decide_election
from tests.support.decisions import contest, ruling
from tests.support.histories import random_list_history
from tests.support.party_lists import list_question
from tests.support.statements import ported, record_of, sentences


def closed(lists, votes, rulings=(), decimals=0, **rules):
    question = list_question("closed_list", lists, **rules)
    ballots = [((len(question.options) + place,), count) for place, count in enumerate(votes) if count]
    return recorded(contest(question, ballots, decimals=decimals), rulings)


def recorded(counted, rulings=(), **facts):
    views = [
        RulingView("", 1, 0, made.kind, made.candidates, made.chosen, False, "", "", None, None) for made in rulings
    ]
    decision = decide_election([counted], rulings)
    return record_of(counted.question, counted.result, decision=decision, rulings=views, **facts)


def told(record):
    return " ".join(sentences(record, "verdict", "lead", "reason"))


def report_of(record, **fields):
    count = record.signed_count(0)
    lists = record.decision[0].lists or ()
    return CountReport(catalogue("en"), count.question, count.result, count.outcome, lists=lists, **fields)


def test_each_list_has_its_seats_holders_and_reserves_and_a_successor_comes_from_the_same_list():
    record = closed("ABCD E F", [520, 430, 49], [ruling("declined", "A")], seats=4, threshold=">=1/20")
    assert sentences(record, "verdict", "lead", "reason", "votes") == [
        "Seats by list: list ABCD (2) and list E (2). Vacant among these seats: 1.",
        "Elected from “list ABCD”: B and C. Reserves, in order: D.",
        "Elected from “list E”: E.",
        "“list E” has too few candidates for its seats (vacant: 1).",
        "This result takes account of a ruling after the count.",
        "A declined.",
        "C takes the place of A.",
        "Seats are shared by the D\N{RIGHT SINGLE QUOTATION MARK}Hondt method.",
        "Threshold: at least 5% of all votes, without blank ballots. Not reached by list F.",
        "Votes \N{EN DASH} list ABCD: 520 (52.1%) · list E: 430 (43%) · list F: 49 (4.9%)",
        "Filling the seats that are still vacant takes a new election.",
    ]


@pytest.mark.parametrize(
    ("record", "sentence"),
    [
        (closed("AB CD", [4, 2], seats=2, larger_first=True), "The greater number of votes decided for list AB."),
        (closed("A CD", [4, 2], seats=2), "list A and list CD had equal claims to a seat. No candidate was left"),
        (
            closed("A B", [20, 2], threshold="1/10"),
            "Threshold: at least 10% of all votes, without blank ballots. Not reached by list B.",
        ),
        (closed("A B", [20, 2], threshold=">1/3"), "Threshold: more than 1/3 of all votes, without blank ballots."),
        (closed("A B", [2, 2]), "list A and list B were tied. The lot fell to list"),
        (closed("A B", [2, 2], ties="decide"), "Not decided yet between list A and list B (seats: 1)."),
        (closed("A B", [2, 2], [ruling("tie", "AB", "B")], ties="decide"), "and list B was decided for list B."),
        (closed("A B", [2, 2], [ruling("declined", "A")], ties="decide"), "No candidate was left for it on list A."),
        (closed("A BC", [9, 2], seats=2, exhausted="pass_on"), "“list A” had no candidate for a further seat"),
        (closed("A B", [3, 2], seats=3, exhausted="pass_on"), "No list that qualified for seats has anybody left."),
        (closed("A B", [2, 2], threshold=">1/2"), "Nobody is elected. No list reached the threshold."),
        (closed("A B", [0, 0]), "Nobody is elected. No list got a vote."),
        (closed("A B", [2, 1], quorum=50), "Not decided: there was no quorum."),
    ],
)
def test_a_tie_and_an_open_seat_are_explained_by_their_lists(record, sentence):
    assert sentence in told(record)


def test_a_share_just_below_the_threshold_is_not_rounded_up_to_it():
    [votes] = sentences(closed("A B", [9504, 496], threshold="1/20"), "votes")
    assert "list B: 496 (4.96%)" in votes


def test_the_votes_of_somebody_who_withdrew_are_in_the_table_of_her_list():
    question = list_question("open_list", "AB C", 2)
    record = recorded(contest(question, [((0, 0), 2), ((1,), 1), ((2, 2), 2)], withdrawn=[0]))
    assert "Withdrawn: A. Votes for those who withdrew still count for their list." in told(record)
    _, _, people, _ = report_of(record).tables()
    assert (people.rows, people.total, people.marks[0].text) == ([["A", "4"], ["B", "1"]], ["Total", "5"], "withdrew")


def test_a_seat_that_the_order_of_an_open_list_gave_is_named():
    counted = contest(list_question("open_list", "CBA", 3, seats=2), [((0, 0, 1), 1), ((2,), 1)])
    assert "C has as many votes as B, but stands higher on “list CBA”." in told(recorded(counted))
    assert "stands higher" not in told(recorded(counted, [ruling("declined", "A")]))
    assert "stands higher" not in told(closed("CBA", [2], seats=2))


def test_the_table_of_claims_can_be_checked_by_hand():
    _, claims = report_of(closed("AB CD", [105, 40], decimals=1, seats=3, formula="sainte_lague")).tables()
    assert claims.rows == [
        ["list AB", "10.5 ÷ 1", "10.5", "1"],
        ["list CD", "4 ÷ 1", "4", "2"],
        ["list AB", "10.5 ÷ 3", "3.5", "3"],
        ["list AB", "10.5 ÷ 5", "2.1", "\N{EN DASH}"],
        ["list CD", "4 ÷ 3", "1.33", "\N{EN DASH}"],
    ]
    record = closed("A B C D", [50, 33, 17, 1], seats=4, formula="largest_remainder", threshold="1/20")
    _, shares = report_of(record).tables()
    assert "its votes \N{MULTIPLICATION SIGN} 4 ÷ 100" in shares.caption
    assert shares.rows == [
        ["list A", "2", "2", "0", "\N{EN DASH}"],
        ["list B", "1.32", "1", "0.32", "\N{EN DASH}"],
        ["list C", "0.68", "0", "0.68", "1"],
    ]


def test_heaped_votes_are_called_neither_ballots_nor_shares():
    counted = contest(Question("Board", "cumulative", ["Ada", "Bo"], 3), [((0, 0, 0), 25), ((0, 1, 1), 10)], decimals=1)
    record = recorded(counted, poll=PollFacts(has_shares=True))
    assert sentences(record, "lead", "total") == [
        "Ada wins with 8.5 votes, 6.5 more than Bo.",
        "Shares counted: 3.5. Valid votes in all: 10.5.",
    ]
    report = report_of(record, is_weighted=True)
    assert "cumulative voting. Votes on each ballot: 3. Each vote is multiplied" in report.method()
    [table] = report.tables()
    assert (table.columns[1].label, table.rows[0]) == ("Votes", ["Ada", "8.5", "81%"])


def test_every_output_has_the_holders_and_the_lists_votes_and_none_has_a_margin():
    histories = map(random_list_history, range(80))
    records = [recorded(history.contests[0], history.steps) for history in histories]
    for record, port in zip(records, ported(records, []), strict=True):
        [decision] = record.decision
        answer = msgspec.to_builtins(record) | {"final": True, "disputed": False}
        assert not re.search(r"wins|margin|List \d (is|are) elected", result_text(answer))
        votes = {record.questions[0].candidates[entry.option]: str(entry.votes) for entry in record.outcome[0].lists}
        for sheet in (result_sheet(answer).decode(), port["sheet"]):
            _, *rows = csv.reader(sheet.splitlines())
            assert [row[2] for row in rows if row[4]] == [seat.name for seat in decision.seats]
            assert [row[-1] for row in rows if row[4]] == [
                entry.name for entry in decision.lists for _ in entry.holders
            ]
            assert {row[2]: row[3] for row in rows if row[-1].startswith("List, Seats")} == votes
        if decision.verdict != "no_quorum" and record.outcome[0].counted:
            assert port["card"].count("seat filled") == len(decision.seats)
            assert len(re.findall("seat (vacant|undecided)", port["card"])) == decision.open_seats
        assert dict(row[:2] for row in next(report_of(record).tables()).rows) == votes


def test_the_audit_names_the_lists_of_a_ruling_as_the_result_does():
    tie = RulingReport(7, 0, "tie", ["A", "B"], ["B"], False, "", "")
    line = _ruling_line(tie, closed("A B", [2, 2], ties="decide"))
    assert line.endswith("The tie between list A and list B was decided for list B.")


def test_names_with_commas_are_separated_by_semicolons():
    people = ["Martin, Thomas", "Paul, Simon", "Frank, Anna", "Kai"]
    rules = {"lists": [{"name": "Red", "candidates": people}], "formula": "dhondt", "exhausted": "vacant", "seats": 2}
    record = recorded(contest(Question("?", "closed_list", people, 1, rules), [((4,), 1)]))
    assert "Martin, Thomas; Paul, Simon. Reserves, in order: Frank, Anna; Kai." in told(record)


def test_the_unelected_of_a_french_list_are_not_called_its_substitutes():
    [port] = ported([closed("ABC D", [5, 1], seats=1)], ["fr"])
    assert "Suivants de liste" in " ".join(port["texts"]["fr"])


def test_the_terminal_states_a_resignation_once_with_its_reason():
    record = closed("ABC D", [5, 1], [ruling("resigned", "A")], seats=1)
    record.rulings[0] = msgspec.structs.replace(record.rulings[0], reason="Moved.")
    text = " ".join(question_lines(record, 0))
    assert text.count("A resigned.") == 1 and "A resigned. The reason: “Moved.” B takes" in text
