"""The plaintext of a ballot: every valid choice passes unchanged. What is refused is in the test vectors."""

import msgspec
import pytest
from hypothesis import given
from hypothesis import strategies as st

from ballot.schemes.blind.voting.definition import LENGTH_PREFIX, PAD_STEP, pad_length
from ballot.voting.choice import InvalidChoice, decode_choice, encode_choice
from ballot.voting.counting import METHODS
from ballot.voting.counting.method import Form
from ballot.voting.definitions.definition import Question, check_questions, longest_answer
from tests.support.counts import ELECTING, question
from tests.support.counts import answers as answers_to


@st.composite
def questions_and_answers(draw: st.DrawFn) -> tuple[list[Question], list[list[int | str]]]:
    questions, answers = [], []
    for _ in range(draw(st.integers(1, 4))):
        asked = question(draw(st.sampled_from(ELECTING)), draw(st.integers(1, 100)))
        answer: list[int | str] = list(draw(answers_to(asked)))
        if (
            METHODS[asked.method].form is Form.LIST
            and asked.method not in ("borda", "cumulative")
            and draw(st.booleans())
        ):
            asked = msgspec.structs.replace(asked, write_ins=draw(st.integers(1, min(asked.max_choices, 10))))
            for place in range(min(len(answer), asked.write_ins)):
                answer[place] = draw(st.sampled_from(["jane doe", "x" * 64, "é" * 32]))
        questions.append(asked)
        answers.append(answer)
    check_questions(questions)
    return questions, answers


@given(questions_and_answers())
def test_a_valid_choice_decodes_to_its_answers_and_fits_the_padding_of_which_none_is_wasted(
    case: tuple[list[Question], list[list[int | str]]],
) -> None:
    questions, answers = case
    data = encode_choice(answers)
    assert decode_choice(questions, data) == answers
    longest = encode_choice([longest_answer(asked) for asked in questions])
    decode_choice(questions, longest)
    assert len(data) <= len(longest)
    assert pad_length(questions) - PAD_STEP < LENGTH_PREFIX + len(longest) <= pad_length(questions)


@pytest.mark.parametrize(
    ("answers", "reason"),
    [
        ([[0], [0]], "2 answers to 1 questions"),
        ([[0, 1, 2]], "more options are marked than allowed"),
        ([[3]], "an option is marked that does not exist"),
        ([[1, 1]], "an option is marked twice"),
        ([["a", "b"]], "more names are written in than the ballot has lines for"),
        ([["x" * 65]], "a written name is empty or longer than 64 bytes"),
        ([["a\nb"]], "a written name has a control character"),
    ],
)
def test_a_refused_answer_has_a_reason(answers: list[list[int | str]], reason: str) -> None:
    asked = Question("Days?", "approval", ["Mon", "Tue", "Wed"], 2, write_ins=1)
    with pytest.raises(InvalidChoice) as caught:
        decode_choice([asked], encode_choice(answers))
    assert caught.value.reason == reason


@pytest.mark.parametrize(
    "data", [b'{"answers":[[0]],"note":"x"}', b'{"answers":{"0":[0]}}', b'{"answers":[[{}]]}', b'{"answers":[[0]] }']
)
def test_bytes_that_are_not_a_choice_are_refused(data: bytes) -> None:
    with pytest.raises(InvalidChoice):
        decode_choice([Question("Chair?", "plurality", ["Ada", "Bo", "Cy"], 1)], data)
