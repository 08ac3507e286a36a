"""Seat rules that are refused before the opening."""

import pytest
from msgspec.structs import replace

from ballot.voting.definitions.definition import check_questions, decode_definition, encode_definition
from ballot.voting.definitions.question import DefinitionError, Question
from ballot.voting.drafts.draft import ElectionDraft
from ballot.voting.drafts.editing import amended, draft_of
from ballot.voting.drafts.questions.from_questions import contest_of
from ballot.voting.drafts.requests import DraftBody, DraftChange
from tests.support.decisions import limit
from tests.world.life import Ledger, Life
from tests.world.log import refused
from tests.world.rounds import Rounds

NAMES = [chr(0x4E00 + number) for number in range(144)]
ROWS_AND_COLUMNS = [
    *(limit(NAMES[12 * row : 12 * row + 12], at_least=1) for row in range(12)),
    *(limit(NAMES[column::12], at_most=1) for column in range(12)),
]


def board(names="ABC", **rules):
    return Question("Board?", "approval", list(names), 2, {"seats": 2, "ties": "lot"} | rules)


@pytest.mark.parametrize(
    ("question", "cause", "field"),
    [
        (board(NAMES, seats=12, limits=ROWS_AND_COLUMNS), "limits_too_entangled", "limits"),
    ],
)
def test_they_are_refused_at_their_field_but_stay_valid_where_they_exist(question, cause, field):
    with pytest.raises(DefinitionError) as raised:
        draft_of(DraftBody(title="Club", questions=[board(), question]))
    assert (raised.value.grounds["cause"], raised.value.grounds["field"]) == (cause, f"/questions/1/rules/{field}")
    check_questions([question])
    assert amended(ElectionDraft("Club", [question], 0, 0), DraftChange(title="Copy")).questions == [question]


@pytest.mark.parametrize(
    ("rules", "cause", "field"),
    [
        ({"terms": ["long"]}, "bad_value", "terms"),
        ({"limits": [limit("A", at_most=1), limit("X", at_most=1)]}, "bad_limit", "limits/1"),
        ({"limits": [limit("A", at_least=1), limit("AB", at_most=0)]}, "contradicting_limits", "limits"),
        ({"further_rounds": [{"field": "all", "best": 2}]}, "bad_value", "further_rounds"),
    ],
)
def test_malformed_rules_name_their_field_too(rules, cause, field):
    with pytest.raises(DefinitionError) as raised:
        check_questions([board(**rules)])
    assert (raised.value.grounds["cause"], raised.value.grounds["field"]) == (cause, f"/questions/0/rules/{field}")


@pytest.mark.parametrize(
    ("question", "cause", "field"),
    [
        (board(replacement="recount"), "no_effect", "replacement"),
        (board(further_rounds=[{"best": 3}]), "no_effect", "further_rounds"),
        (board(limits=[limit("AB", at_most=1), limit("ABC", at_most=2)]), "idle_limit", "limits/1"),
        (board(limits=[limit("A", at_least=0)]), "idle_limit", "limits/0"),
    ],
)
def test_a_redundant_rule_is_refused_in_a_contest_but_earlier_programs_may_send_it(question, cause, field):
    with pytest.raises(DefinitionError) as raised:
        draft_of(DraftBody(title="Club", contests=[contest_of(question)]))
    assert (raised.value.grounds["cause"], raised.value.grounds["field"]) == (cause, f"/contests/0/rules/{field}")
    assert draft_of(DraftBody(title="Club", questions=[question])).questions == [question]


@pytest.mark.parametrize(
    "limits", [[limit("AB", at_least=2, unfilled="release")], [limit("A", at_least=1), limit("AB", at_least=1)]]
)
def test_a_candidate_on_no_list_may_stand_if_a_seat_can_be_left_for_her(limits):
    assert draft_of(DraftBody(title="Club", questions=[board(limits=limits)])).questions == [board(limits=limits)]


def test_the_leader_opens_no_ballot_whose_limits_are_too_entangled():
    ledger, life = Ledger(), Life(voters=3, trustees=2)
    ledger.record_all([*life.people(), *life.drafting()])
    question = board(NAMES, seats=12, limits=ROWS_AND_COLUMNS)
    definition = encode_definition(replace(decode_definition(life.definition), questions=[question]))
    assert "too many limits overlap" in refused(ledger, life.open(definition=definition), "BadDefinition")


@pytest.mark.parametrize("barring", [limit("A", at_most=0), limit("BC", at_least=2)])
def test_a_candidate_who_cannot_win_may_stand_and_is_passed_over(barring):
    log = Rounds()
    draft = draft_of(DraftBody(title="Club", questions=[board(limits=[barring])]))
    assert log.seats(log.hold(draft.questions, {"A B": 2, "A C": 1})) == [["B", "C"]]
