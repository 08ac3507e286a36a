"""Which questions and answers lists and cumulative votes accept, and what their counts say."""

import json

import msgspec
import pytest
from msgspec.structs import replace

from ballot.voting.choice import decode_choice, encode_choice
from ballot.voting.counting.outcome import outcome_of
from ballot.voting.counting.stability import could_change
from ballot.voting.counting.withdrawal import without_candidates
from ballot.voting.definitions.definition import check_questions, longest_answer
from ballot.voting.definitions.entering import as_defined
from ballot.voting.definitions.one_office import check_one_office
from ballot.voting.definitions.question import DefinitionError, InvalidChoice, Question
from tests.support import node
from tests.support.decisions import contest
from tests.support.party_lists import list_question

CLOSED = list_question("closed_list", "BA C", seats=5)
OPEN = list_question("open_list", "BA C", 3, seats=2)
CUMULATIVE = Question("?", "cumulative", list("ABC"), 5, {"seats": 2})


def with_rules(question, **rules):
    return replace(
        question, rules={rule: value for rule, value in (question.rules | rules).items() if value is not None}
    )


def lists(*entries):
    return with_rules(CLOSED, lists=[{"name": name, "candidates": list(people)} for name, people in entries])


SHARED_REFUSALS = [
    (change, cause)
    for question in (CLOSED, OPEN, CUMULATIVE)
    for change, cause in [
        (replace(question, write_ins=1), "not_for_method"),
        (replace(question, declared=["D"]), "not_for_method"),
        (with_rules(question, none_of_these=2), "not_for_method"),
        (with_rules(question, needs=">1/2"), "not_for_method"),
        (with_rules(question, conditions=[{"needs": ">1/2"}]), "not_for_method"),
        (with_rules(question, abstention_ceiling=">1/2"), "not_for_method"),
        (replace(question, max_choices=0), "out_of_range"),
        (replace(question, max_choices=101), "out_of_range"),
    ]
]
REFUSALS = [
    *SHARED_REFUSALS,
    (with_rules(CUMULATIVE, per_candidate=6), "out_of_range"),
    (with_rules(CUMULATIVE, seats=4), "out_of_range"),
    (with_rules(CUMULATIVE, further_rounds=[{"needs": ">1/2"}]), "bad_value"),
    (with_rules(CUMULATIVE, lists=CLOSED.rules["lists"]), "not_for_method"),
    (replace(CLOSED, max_choices=2), "out_of_range"),
    (replace(CLOSED, shuffle=True), "not_for_method"),
    (with_rules(CLOSED, seats=201), "out_of_range"),
    (with_rules(CLOSED, formula=None), "rule_missing"),
    (with_rules(CLOSED, exhausted=None), "rule_missing"),
    (with_rules(CLOSED, lists=None), "rule_missing"),
    (with_rules(CLOSED, formula="hare"), "bad_value"),
    (with_rules(CLOSED, formula=["dhondt"]), "bad_value"),
    (with_rules(CLOSED, formula="largest_remainder", exhausted="pass_on"), "rules_conflict"),
    (with_rules(CLOSED, threshold=5), "bad_share"),
    (with_rules(CLOSED, threshold="3/2"), "never_met"),
    (with_rules(CLOSED, larger_first=1), "bad_value"),
    (with_rules(CLOSED, ties="open"), "not_for_method"),
    (with_rules(CLOSED, list_votes=True), "not_for_method"),
    (with_rules(CLOSED, per_candidate=1), "not_for_method"),
    (with_rules(CLOSED, reserves=2), "not_for_method"),
    (with_rules(CLOSED, things=True), "not_for_method"),
    (with_rules(CLOSED, further_rounds=[{}]), "not_for_method"),
    (with_rules(CLOSED, limits=[{"name": "Acme", "candidates": ["A"], "at_most": 0}]), "not_for_method"),
    (with_rules(OPEN, list_votes=True), "rules_conflict"),
    (with_rules(CLOSED, lists="AB"), "bad_value"),
    (with_rules(CLOSED, lists=["AB"]), "bad_value"),
    (with_rules(CLOSED, lists=[{"name": 1, "candidates": list("ABC")}]), "bad_value"),
    (with_rules(CLOSED, lists=[{"name": "X", "candidates": list("ABC"), "colour": "red"}]), "bad_value"),
    (lists(("X", "ABC"), ("Y", "")), "empty_list"),
    (lists(("X", "ABC"), ("Y", "D")), "stranger_on_list"),
    (lists(("X", "AB")), "on_no_list"),
    (lists(("X", "ABC"), ("Y", "C")), "listed_twice"),
    (lists(("X", "AB"), ("X", "C")), "names_alike"),
    (lists(("X", "AB"), ("C", "C")), "list_named_as_candidate"),
    (lists(("X", "AB"), (" ", "C")), "text_empty"),
]
MANY = [str(number) for number in range(1000)]
ACCEPTED = [
    with_rules(CLOSED, seats=200, threshold="1/20", larger_first=True, ties="decide", quorum="1/4", quorum_by="weight"),
    lists(("X", "CBA")),
    replace(lists(("X", MANY)), options=MANY),
    with_rules(replace(OPEN, max_choices=1), list_votes=True),
    with_rules(replace(OPEN, max_choices=100), per_candidate=3),
    replace(with_rules(CUMULATIVE, ties="open", terms=["long", "short"], reserves=1), shuffle=True, max_choices=100),
]
REFUSALS += [
    (replace(lists(("X", MANY), ("Y", "A")), options=[*MANY, "A"]), "number_of_options"),
    (replace(lists(*((f"List {name}", [name]) for name in MANY[:201])), options=MANY[:201]), "number_of_options"),
    (replace(CUMULATIVE, options=MANY[:201]), "number_of_options"),
]


@pytest.mark.parametrize(("question", "cause"), REFUSALS)
def test_a_question_is_refused_with_its_cause(question, cause):
    with pytest.raises(DefinitionError) as refusal:
        check_questions([question])
    assert refusal.value.grounds["cause"] == cause


@pytest.mark.parametrize("question", ACCEPTED)
def test_the_longest_answer_to_an_accepted_question_is_valid(question):
    check_questions([question])
    answer = longest_answer(question)
    assert decode_choice([question], encode_choice([answer])) == [answer]
    assert len(answer) == min(question.max_choices, 3 * question.rules.get("per_candidate", 100))


def test_the_browser_accepts_the_same_questions_and_finds_the_same_longest_answers():
    questions = [*ACCEPTED, *(question for question, _ in REFUSALS)]
    [answers] = node.evaluate(f"""
        import {{ FORMS }} from "./web/lib/counting/forms.mjs";
        import {{ DefinitionError, readQuestion }} from "./web/lib/definitions/definition.mjs";
        console.log(JSON.stringify({json.dumps(msgspec.to_builtins(questions))}.map((fields) => {{
          try {{
            return FORMS[fields.method].longest(readQuestion(fields));
          }} catch (error) {{
            if (error instanceof DefinitionError) return null;
            throw error;
          }}
        }})));""")
    assert answers == [*map(longest_answer, ACCEPTED), *[None] * len(REFUSALS)]


def test_lists_do_not_go_with_one_office_each():
    with pytest.raises(DefinitionError) as refusal:
        check_one_office(True, [CUMULATIVE, CLOSED])
    assert refusal.value.grounds["cause"] == "lists_with_one_office"


@pytest.mark.parametrize(
    ("question", "answer"),
    [
        (CLOSED, [0]),
        (CLOSED, [5]),
        (CLOSED, [3, 4]),
        (OPEN, [3]),
        (OPEN, [-1]),
        (OPEN, [1, 0]),
        (OPEN, [0, 0, 0, 0]),
        (with_rules(CUMULATIVE, per_candidate=2), [0, 1, 1, 1]),
        (CUMULATIVE, [0, 3]),
    ],
)
def test_an_answer_is_invalid(question, answer):
    with pytest.raises(InvalidChoice):
        decode_choice([question], encode_choice([answer]))


def test_a_threshold_in_per_cent_is_met_by_exactly_that_share():
    question = as_defined(with_rules(CLOSED, seats=40, threshold="5%"))
    assert [entry["admitted"] for entry in contest(question, [((3,), 95), ((4,), 5)]).result["lists"]] == [True, True]
    assert [entry["seats"] for entry in contest(question, [((3,), 96), ((4,), 5)]).result["lists"]] == [40, 0]


def test_somebody_who_withdrew_takes_no_seat_but_their_votes_stay_with_the_list():
    result = contest(with_rules(OPEN, seats=1), [((1, 1, 1), 2), ((2, 2), 2)], withdrawn=[1]).result
    assert result["lists"] == [{"votes": 6, "seats": 1, "admitted": True}, {"votes": 4, "seats": 0, "admitted": True}]
    assert (result["winners"], result["blank"], result["rounds"][0]["votes"]) == ([0], 0, {"0": 0, "1": 6, "2": 4})


def test_without_a_quorum_no_list_has_a_seat_or_a_claim():
    question = with_rules(CLOSED, seats=1, quorum=5)
    result = contest(question, [((3,), 1), ((4,), 1)]).result
    outcome = outcome_of(question, result)
    assert (outcome.verdict, outcome.winners, outcome.ties) == ("no_quorum", [], [])
    assert [(entry.votes, entry.seats, entry.claims) for entry in outcome.lists] == [(1, 0, [])] * 2


def test_the_claims_have_enough_decimals_to_show_who_won_the_last_seat():
    question = with_rules(CLOSED, seats=3)
    first, second = outcome_of(question, contest(question, [((3,), 30_001), ((4,), 10_000)], decimals=2).result).lists
    assert [(claim.figure, claim.seat) for claim in first.claims] == [("300.010", 1), ("150.005", 2), ("100.003", 3)]
    assert [(claim.figure, claim.seat, claim.tied) for claim in second.claims] == [("100.000", None, False)]


def test_cumulative_shares_are_of_all_votes_given():
    outcome = outcome_of(CUMULATIVE, contest(CUMULATIVE, [((0, 0, 0, 0, 0), 1), ((1, 1, 2), 1)]).result)
    assert [(line.votes, line.percent) for line in outcome.deciding.standing] == [(5, 62.5), (2, 25.0), (1, 12.5)]
    assert (outcome.winners, outcome.counted) == ([0, 1], 2)


def test_nothing_is_proven_about_paper_in_an_election_by_lists():
    result = contest(with_rules(CLOSED, seats=1), [((3,), 1000)]).result
    assert could_change(CLOSED, result, result, extra=1)


def test_a_new_ballot_keeps_its_seats_votes_and_order_and_drops_an_emptied_list():
    remaining = without_candidates(with_rules(OPEN, seats=5), {"C"})
    assert (remaining.seats, remaining.max_choices, remaining.rules["lists"]) == (5, 3, OPEN.rules["lists"][:1])
    assert without_candidates(CUMULATIVE, {"A", "B"}).max_choices == 5
