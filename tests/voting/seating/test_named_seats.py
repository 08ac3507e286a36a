"""Seats that are offices, such as representative and deputy, from the draft to the words of the result."""

import pytest

from ballot.reports.catalogue import catalogue
from ballot.reports.statements.decision import unopposed_statement
from ballot.reports.wording import worded
from ballot.voting.contests.model import DraftCandidate, DraftContest, NominationTerms
from ballot.voting.definitions.decision_rules import rules_version_of
from ballot.voting.definitions.definition import check_questions
from ballot.voting.definitions.question import DefinitionError, Question
from ballot.voting.drafts.draft import without_contests
from ballot.voting.drafts.questions.as_contests import contests_of
from ballot.voting.further_rounds.second_round import next_question
from ballot.voting.seating.decision_types import LaterRound
from ballot.voting.seating.editions import CURRENT
from ballot.voting.seating.unopposed import decide_unopposed
from tests.support.contests import EMPTY, called, drafted, nominee, saved
from tests.support.decision_properties import compare_with_browser
from tests.support.decisions import contest, lettered, ruling
from tests.support.histories import History
from tests.support.statements import decision_sentences

OFFICES = ["Representative", "Deputy"]
RULES = {"seats": 2, "seat_names": OFFICES}
POSITION = DraftContest("5a", "approval", id="n0", rules=RULES, nominations=NominationTerms())


def history_of(votes, *steps, **rules):
    history = History(0, CURRENT, [lettered("plurality", sorted(votes.split()[1::2]), votes, **RULES | rules)], False)
    for step in steps:
        history.add(step)
    return history


def in_words(history):
    compare_with_browser([history])
    return " ".join(decision_sentences(catalogue("en"), history.contests[0].question, history.states[-1][0]))


def without_vote(draft, *rulings):
    positions = decide_unopposed("", 0, draft.unopposed or (), rulings, draft.vacancies or ())
    return [worded(catalogue("en"), unopposed_statement(position.decision)) for position in positions]


@pytest.mark.parametrize("kind", ["declined", "resigned", "ineligible"])
def test_the_deputy_moves_up_and_the_next_in_line_becomes_deputy(kind):
    words = in_words(history_of("9 A 5 B 2 C", ruling(kind, "A")))
    assert words.startswith("B (Representative) and C (Deputy) are elected.") and "takes the place" not in words


def test_a_new_vote_after_a_resignation_is_for_the_deputy():
    history = history_of("9 A 5 B 2 C 1 D", ruling("resigned", "A", new_vote=True))
    assert in_words(history).startswith("B (Representative) is elected. Not filled: Deputy. A new vote is needed.")
    again = next_question(history.contests, history.states[-1][0], None, {})
    assert (again.options, again.rules) == (["C", "D"], {"seat_names": ["Deputy"]})
    history.add(LaterRound(0, contest(again, [((1,), 3)])))
    assert in_words(history).startswith("B (Representative) and D (Deputy) are elected.")


def test_the_rule_for_ties_says_who_is_representative():
    assert "decided by lot" in in_words(history_of("5 A 5 B 2 C"))
    assert "not settled who holds which office" in in_words(history_of("5 A 5 B 2 C", ties="decide"))
    ruled = history_of("5 A 5 B 2 C", ruling("tie", "AB", "B"), ties="decide")
    assert in_words(ruled).startswith("B (Representative) and A (Deputy) are elected.")
    history = history_of("5 A 5 B 2 C", ties="open")
    again = next_question(history.contests, history.states[-1][0], None, {})
    assert (again.options, again.rules["seat_names"]) == (["A", "B"], ["Representative"])
    history.add(LaterRound(0, contest(again, [((0,), 3)])))
    assert in_words(history).startswith("A (Representative) and B (Deputy) are elected.")


def test_two_nominees_for_two_offices_need_a_vote():
    draft = drafted(POSITION, called(nominee("Ada"), nominee("Bo")))
    assert [question.rules for question in draft.questions] == [RULES | {"ties": "decide"}] and not draft.unopposed
    assert rules_version_of(draft.questions) == 6
    typed = DraftContest("5a", "approval", list(map(DraftCandidate, ("Ada", "Bo"))), rules=RULES, unopposed=True)
    with pytest.raises(DefinitionError, match="not all candidates can have the same seat"):
        saved(EMPTY, called(), contests=[typed])


def test_with_too_few_nominees_the_last_offices_stay_vacant():
    short = "There were not enough candidates."
    off_ballot = "Seats that had no candidate at the start were not on the ballot."
    assert without_vote(drafted(POSITION, called())) == [f"Not filled: Representative and Deputy. {off_ballot}"]
    alone = drafted(POSITION, called(nominee("Ada")))
    assert without_vote(alone) == [
        f"Elected unopposed, without a vote: Ada (Representative). Not filled: Deputy. {short}"
    ]
    assert without_vote(alone, ruling("resigned", ["Ada"])) == [
        f"Elected unopposed, without a vote: Ada. Ada resigned. Not filled: Representative and Deputy. {short}"
    ]
    assert [own.rules for own in contests_of(without_contests(alone))] == [RULES]
    asked = drafted(POSITION, called(nominee("Ada"), unopposed="yes_no"))
    assert asked.questions[0].text.startswith("5a (Representative): ")
    assert without_vote(asked) == [f"Not filled: Deputy. {off_ballot}"]


@pytest.mark.parametrize(
    ("rules", "message"),
    [
        ({"terms": ["long", "short"]}, "does not go together with 'terms'"),
        ({"seat_names": ["Chair"]}, "one name for each seat: 2, not 1"),
        ({"seat_names": ["Chair", ""]}, "a seat's name"),
        ({"seat_names": "Chair"}, "seat_names"),
    ],
)
def test_wrong_names_are_refused_at_their_field(rules, message):
    with pytest.raises(DefinitionError, match=message) as refusal:
        check_questions([Question("?", "approval", list("ABC"), 2, RULES | rules)])
    assert refusal.value.grounds["field"].endswith("/rules/seat_names")
    with pytest.raises(DefinitionError, match=message):
        saved(EMPTY, called(), contests=[DraftContest("5a", "approval", rules=RULES | rules, unopposed=True)])
