"""The minutes name only the candidates whom a meeting really added, removed or renamed."""

from msgspec.structs import replace

from ballot.reports.candidates import candidate_changes, own_questions
from ballot.reports.catalogue import catalogue
from ballot.voting.contests.model import DraftCandidate
from tests.support.contests import board, called, drafted, nominee, saved

ADA, BO = nominee("Ada"), nominee("Bo")


def changes(first, last):
    return list(candidate_changes(catalogue("en"), first, last))


def test_nominees_who_had_no_rival_are_not_added_with_a_candidate_from_the_floor():
    for unopposed in ("yes_no", "elected"):
        nominations = called(ADA, BO, unopposed=unopposed)
        first = drafted(board(2), nominations)
        contest = replace(first.contests[0], candidates=[DraftCandidate(name="Cy")])
        last = saved(first, nominations, contests=[contest])
        assert changes(first, last) == ["Added to the ballot in the meeting: Cy."]
        assert changes(last, first) == ["Taken off the ballot in the meeting: Cy."]
        assert own_questions(first, last) == []
        assert own_questions(last, last) == last.questions


def test_a_nominee_whose_name_was_corrected_stays_the_same_candidate():
    first, last = (drafted(board(2), called(ADA, own, unopposed="yes_no")) for own in (BO, BO._replace(name="Bob")))
    assert changes(first, last) == ["The name Bo was changed to Bob."]
