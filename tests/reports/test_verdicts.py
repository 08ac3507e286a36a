"""A verdict contradicts neither itself nor the ballot: partial elections, amendments, and votes on one candidate."""

import dataclasses

import pytest
from msgspec.structs import replace

from ballot.reports.catalogue import catalogue
from ballot.reports.count import CountReport
from ballot.reports.statements.minutes import interim_statement
from ballot.reports.wording import worded
from ballot.voting.counting.at_opening import OtherVerdict
from ballot.voting.definitions.question import Question
from ballot.voting.further_rounds.standing import RoundSummary
from ballot.voting.seating.decision import LaterRound, decide_election
from tests.support.decisions import contest, lettered, ruling
from tests.support.statements import page_sentences, record_of, sentences

ENGLISH = catalogue("en")
YES_NO = Question("Chair", "plurality", ["Ada", "None of these"], 1, {"none_of_these": 1})
UNAPPLIED = "An amendment was carried, but the wording of this motion was not changed to include it."


def decided(counted, *steps, **facts):
    return record_of(counted.question, counted.result, decision=decide_election([counted], steps), **facts)


def said(record, *kinds):
    """Returns the sentences of these roles or topics, which the pages must word alike."""
    lines = sentences(record, *kinds)
    assert page_sentences([record], *kinds) == [lines]
    return lines


def round_on(text, *candidates):
    return RoundSummary(
        election="", question=0, text=text, full_text="", candidates=list(candidates), voters=9, voted=9, changes=[]
    )


def test_a_majority_that_one_candidate_reached_was_missed_only_by_the_others():
    record = decided(lettered("approval", "ABCD", "12 AB 10 AC 8 D", seats=3, needs=">1/2"))
    others = "None of the others reached the majority needed."
    assert said(record, "verdict") == [f"A is elected. 2 seats stay open. {others}"]
    interim = worded(ENGLISH, interim_statement(record.signed_count(0), record.decision[0]))
    assert interim == f"Elected in this round: A. 2 seats stayed open. {others} A further round followed."


def test_a_result_says_beforehand_that_no_further_round_fills_a_seat_without_candidates():
    board = lettered("approval", "AB", "3 A 2 B", seats=2, terms=["long", "short"])
    sentence = "A further round cannot fill a seat that had no candidate. That needs a new election."
    declined = ruling("declined", "B")
    assert said(decided(board, declined, vacant_seats=[1]), "next") == [sentence]
    assert said(decided(board, declined), "next") == said(decided(board, vacant_seats=[1]), "next") == []


@pytest.mark.parametrize(
    ("ballots", "amended", "unapplied", "expected"),
    [
        ("3 Y 1 N", True, False, ["Carried as amended."]),
        ("3 Y 1 N", True, True, ["Carried.", UNAPPLIED]),
        ("1 Y 3 N", False, True, ["Not carried.", UNAPPLIED]),
        ("3 Y 1 N", True, None, ["Carried.", "An amendment to this motion had been carried."]),
        ("3 Y 1 N", False, False, ["Carried."]),
    ],
)
def test_a_motion_is_carried_as_amended_only_if_its_wording_is_known_to_have_changed(
    ballots, amended, unapplied, expected
):
    record = decided(lettered("motion", "YN", ballots), amended=amended, unapplied_amendment=unapplied)
    assert said(record, "decision") == expected


@pytest.mark.parametrize(
    ("text", "verdict"), [("Mend the  Roof", "Carried."), ("Sell the roof", "Carried as amended.")]
)
def test_capital_letters_and_spaces_do_not_amend_a_repeated_motion(text, verdict):
    record = decided(lettered("motion", "YN", "3 Y"), rounds=[[round_on("mend the roof"), round_on(text)]])
    assert said(record, "verdict") == [verdict]


@pytest.mark.parametrize(
    ("ballots", "other", "sentence"),
    [("1 Y 3 N", "carried", "“Ada is elected.”"), ("3 Y 1 N", "not_carried", "“Ada is not elected.”")],
)
def test_a_warning_about_a_vote_on_a_nominee_speaks_of_her_election(ballots, other, sentence):
    vote = dataclasses.replace(lettered("motion", "YN", ballots), nominee="Ada")
    [warning] = said(decided(vote, at_opening=[OtherVerdict(other, "roll", 9)]), "doubt")
    assert warning.endswith(sentence)


@pytest.mark.parametrize(
    ("yes", "no", "verdict"),
    [
        (5, 2, "Ada is elected."),
        (2, 5, "Nobody is elected. Ada did not get more votes for than against."),
        (3, 3, "Nobody is elected. Ada did not get more votes for than against."),
    ],
)
def test_a_lone_candidate_gets_yes_and_no(yes, no, verdict):
    record = decided(contest(YES_NO, [((0,), yes), ((1,), no)]))
    assert said(record, "verdict", "lead", "count") == [verdict]
    [votes] = said(record, "votes")
    assert f"Yes (Ada): {yes}" in votes and f"No: {no}" in votes


def test_the_minutes_count_yes_and_no_for_a_lone_candidate():
    count = decided(contest(YES_NO, [((0,), 5), ((1,), 2)])).signed_count(0)
    report = CountReport(ENGLISH, YES_NO, count.result, count.outcome, holders={"Ada": "Elected"})
    [table] = report.tables()
    assert [row[:2] for row in table.rows] == [["Yes (Ada)", "5"], ["No", "2"]]
    assert [mark.row for mark in table.marks] == [0] and not report.method()


def test_the_first_round_names_the_lone_candidate_whom_a_further_round_rejected():
    first = contest(replace(YES_NO, options=["Ada", "Bo"], rules={"ties": "open"}), [((0,), 2), ((1,), 2)])
    steps = ruling("declined", ["Bo"], new_vote=True), LaterRound(0, contest(YES_NO, [((1,), 3)]))
    void = dataclasses.replace(first, lacks_quorum=True)
    record = decided(void, *steps, rounds=[[round_on("Chair", "Ada", "Bo"), round_on("Chair", "Ada")]])
    assert said(record, "verdict") == ["Nobody is elected. Ada did not get more votes for than against."]
