"""The election definition: a clear reason for every one that is refused. More of them are in the test vectors."""

from typing import Any

import msgspec
import pytest

from ballot.schemes.blind.voting.definition import ListedTrustee, Registrar, pad_length
from ballot.voting.definitions import document
from ballot.voting.definitions.definition import (
    DefinitionError,
    Question,
    Roll,
    check_questions,
    decode_definition,
    encode_definition,
)
from tests.world.election import define

BUDGET = Question("Budget?", "plurality", ["Yes", "No"], 1)


def ranked(count: int) -> Question:
    return Question("?", "irv", [str(i) for i in range(count)], count)


def test_a_definition_decodes_to_itself() -> None:
    assert decode_definition(encode_definition(define())) == define()


def test_a_question_without_its_rules_is_refused_although_they_may_be_empty() -> None:
    value = document.decode(encode_definition(define()))
    del value["questions"][1]["rules"]
    with pytest.raises(DefinitionError, match="leaves out a field"):
        decode_definition(document.encode(value))


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({"title": "x" * 201}, "the title is longer than 200 characters"),
        ({"title": "a\nb"}, "the title has a control character"),
        ({"opens_us": -1}, "opening time"),
        ({"trustees": [ListedTrustee("", "a" * 768)]}, "name is empty"),
        ({"registrars": [Registrar(1, "c" * 768), Registrar(1, "d" * 768)]}, "same weight"),
        ({"roll": Roll(-1, "0" * 64)}, "size of the roll"),
        ({"genesis": ""}, "genesis"),
        ({"origin": " "}, "origin is empty"),
    ],
)
def test_an_unacceptable_definition_is_refused_by_both_directions(changes: dict[str, Any], reason: str) -> None:
    bad = define(**changes)
    with pytest.raises(DefinitionError, match=reason):
        encode_definition(bad)
    with pytest.raises(DefinitionError, match=reason):
        decode_definition(document.encode(msgspec.to_builtins(bad)))


@pytest.mark.parametrize(
    ("question", "reason"),
    [
        (Question("", "irv", ["A"], 1), "the text is empty"),
        (Question("?", "coombs", ["A"], 1), "method 'coombs' is not one of plurality, approval, irv"),
        (ranked(201), "1 to 200 options, not 201"),
        (Question("?", "irv", ["\u00e9", "e\u0301"], 1), "two options have the same name"),
        (Question("?", "irv", ["A", ""], 1), "an option is empty"),
        (Question("?", "irv", ["A", "B "], 1), "begins or ends with a space"),
        (Question("?", "irv", ["A", "B" * 201], 1), "longer than 200"),
        (Question("?", "irv", ["A", "\ud800"], 1), "control character"),
        (Question("?", "approval", ["A", "B"], 3), "max_choices of approval must be from 1 to 2, not 3"),
        (Question("?", "plurality", ["A"], 1, {"batch_elimination": True}), "has no rule 'batch_elimination'"),
        (Question("?", "approval", ["A"], 1, {"seats": 2}), "rule 'seats' must be from 1 to 1"),
        (Question("?", "irv", ["A"], 1, {"batch_elimination": 1}), "must be true or false"),
        (Question("?", "schulze", [str(i) for i in range(101)], 101), "at most 100 options"),
        (Question("?", "majority_judgement", ["A"], 1, {}, ["Good"]), "has 2 to 20 grades"),
    ],
)
def test_a_refused_question_is_named_with_the_reason(question: Question, reason: str) -> None:
    with pytest.raises(DefinitionError, match=f"question 2: .*{reason}"):
        check_questions([BUDGET, question])


def test_the_padding_is_the_next_multiple_of_64() -> None:
    # {"answers":[[ and ]]} are 16 bytes, the length 2, every further rank below ten 3 ("-1,").
    assert [pad_length([one]) for one in (BUDGET, ranked(15), ranked(16))] == [64, 64, 128]


def test_the_largest_election_still_fits_the_length_prefix() -> None:
    for options, written, questions in ((200, 10, 4), (52, 10, 50), (63, 0, 50)):
        largest = [msgspec.structs.replace(ranked(options - bool(written)), write_ins=written)] * questions
        encode_definition(define(questions=largest))
    with pytest.raises(DefinitionError, match="1 to 50 questions, not 51"):
        check_questions([BUDGET] * 51)
