"""Every lot that eliminated somebody is named, with who drew it, in Python and JavaScript alike."""

import dataclasses

import pytest

from ballot.mail.results import result_paragraphs
from ballot.reports.catalogue import catalogue
from ballot.voting.definitions.question import Question
from ballot.voting.seating.decision import LaterRound, decide_election
from tests.support.decisions import contest, lettered
from tests.support.statements import page_sentences, record_of, sentences

WHO_DREW = "The computer drew the lot."
CHAIR = Question("Chair?", "irv", ["Ada", "Bo", "Cy", "Di"], 4)
SWAYED = [((0,), 7), ((1, 2), 3), ((2, 3), 3), ((3,), 5)]


def decided(counted):
    return record_of(counted.question, counted.result, decision=decide_election([counted]))


def mail_of(record):
    return "\n".join(result_paragraphs(catalogue("en"), record, [], "", is_change=False))


def test_a_lot_between_two_losers_that_picks_the_winner_is_not_kept_quiet():
    record = decided(contest(CHAIR, SWAYED))
    assert "Bo and Cy were tied. By lot " in mail_of(record) and WHO_DREW in mail_of(record)
    assert record.outcome[0].by_lot and record.decision[0].by_lot
    assert "by lot" not in sentences(record, "lead")[0]


def test_a_lot_between_two_who_both_had_to_leave_is_named_but_gave_no_seat():
    record = decided(lettered("irv", "ABCD", "4 A 3 B 1 CA 1 DA"))
    assert "C and D were tied. By lot " in mail_of(record)
    assert not record.outcome[0].by_lot and not record.decision[0].by_lot


@pytest.mark.parametrize(
    ("counted", "tied"),
    [
        (lettered("irv", "ABCD", "7 A 3 BC 3 CD 5 D"), "B and C"),
        (lettered("stv", "ABCDE", "7 A 3 BC 3 CD 5 D 7 E", seats=2), "B and C"),
        (lettered("meek", "ABCDE", "7 A 3 BC 3 CD 5 D 7 E", seats=2), "B and C"),
        (contest(Question("Who?", "star", list("ABC"), 3), [((5, 2, 2), 3)]), "B and C"),
        (lettered("plurality", "ABC", "3 A 3 B 1 C"), "A and B"),
        (lettered("plurality", "ABCD", "4 A 3 B 3 C 1 D", needs=">1/2", ties="lot"), "B and C"),
    ],
    ids=["irv", "stv", "meek", "star", "plurality", "runoff"],
)
def test_page_and_mail_name_the_lot_and_who_drew_it(counted, tied):
    record = decided(counted)
    lot, who_drew = sentences(record, "count")
    assert lot.startswith(f"{tied} were tied") and "lot" in lot and who_drew == WHO_DREW
    assert f"{lot}\n{who_drew}" in mail_of(record)
    assert page_sentences([record], "count") == [[lot, who_drew]]


def test_no_lot_is_claimed_where_all_who_tied_go_on_to_the_runoff():
    assert "lot" not in mail_of(decided(lettered("plurality", "ABCD", "4 A 3 B 3 C 1 D", needs=">1/2")))


def test_a_lot_that_only_gave_terms_says_who_drew_it():
    counted = lettered("approval", "ABC", "2 AB 1 C", seats=2, terms=["long", "short"])
    assert mail_of(decided(counted)).count(WHO_DREW) == 1


@pytest.mark.parametrize("method", ["plurality", "irv"])
def test_a_lot_in_a_vote_without_a_quorum_gave_no_seat(method):
    void = dataclasses.replace(lettered(method, "AB", "2 A 2 B"), lacks_quorum=True)
    for winner, loser in ("AB", "BA"):
        repeat = lettered(method, "AB", f"7 {winner} 1 {loser}")
        [decision] = decide_election([void], [LaterRound(0, repeat)])
        assert [seat.name for seat in decision.seats] == [winner] and not decision.by_lot
        assert "decided by lot" not in mail_of(record_of(void.question, void.result, decision=[decision]))
    assert "The lot fell to" not in mail_of(decided(void))


@pytest.mark.parametrize("chair", ["A", "B"])
def test_no_lot_is_claimed_where_one_of_two_who_tied_holds_another_office(chair):
    treasurer = lettered("plurality", "AB", "2 A 2 B", "Treasurer")
    _, decision = decide_election([lettered("plurality", "AB", f"3 {chair}", "Chair"), treasurer], one_office=True)
    record = record_of(treasurer.question, treasurer.result, decision=[decision])
    said = sentences(record, "verdict", "reason", "lead")
    assert not decision.by_lot and " lot" not in " ".join(said)
    assert page_sentences([record], "verdict", "reason", "lead") == [said]


def test_a_lot_in_a_ranked_further_round_is_reported():
    void = dataclasses.replace(lettered("irv", "ABCD", "3 A"), lacks_quorum=True)
    [decision] = decide_election([void], [LaterRound(0, lettered("irv", "ABCD", "7 A 3 BC 3 CD 5 D"))])
    assert decision.by_lot
