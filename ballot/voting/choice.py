"""The choice: what a ballot says, as the plaintext of its envelope.

A choice is the document `{"answers":[[0],[2,1]]}` with one list a question, in the order of the definition. An empty
list is a blank vote. What else a list may hold is the method's (`counting.method.Form`):

- plurality, approval: the options marked, by number; clients sort them (`canonical_choice`)
- cumulative, open_list: a person for each vote, ascending; closed_list: the number of one list
- irv: the ranks in order, each an option, -1 for a rank left empty, -2 for one with more than one mark (paper has both)
- stv: the options in order of preference
- schulze: one rank an option, from 1, equal ones allowed; majority_judgement: one grade an option, 0 for the best;
  score: one number of points an option; in all three -1 where the voter gave none

In a list of options a text is a name written in, where the question has room for such (see `write_in`).
"""

from collections.abc import Sequence

import msgspec

from .counting import METHODS, Choice
from .counting.traits import traits_of
from .definitions import document
from .definitions.question import InvalidChoice as InvalidChoice
from .definitions.question import Question
from .write_in import check_texts, normal_form


class _Choice(msgspec.Struct, forbid_unknown_fields=True):
    answers: list[list[int | str]]


def encode_choice(answers: Choice) -> bytes:
    """The text that is encrypted in a ballot. It is not checked against the questions; `decode_choice` does that.

    >>> encode_choice([[0], [2, 1]])
    b'{"answers":[[0],[2,1]]}'
    """
    return document.encode({"answers": [list(answer) for answer in answers]})


def decode_choice(questions: Sequence[Question], data: bytes) -> list[list[int | str]]:
    """The answers of a ballot, one list for each question. Raises InvalidChoice."""
    try:
        answers = msgspec.convert(document.decode(data), _Choice).answers
    except (document.DocumentError, msgspec.ValidationError) as error:
        raise InvalidChoice("the choice is not a document with lists of answers alone") from error
    if len(answers) != len(questions):
        raise InvalidChoice(f"{len(answers)} answers to {len(questions)} questions")
    for question, answer in zip(questions, answers, strict=True):
        check_texts(question, answer)
        METHODS[question.method].check_answer(question, [mark for mark in answer if isinstance(mark, int)])
    return answers


def canonical_choice(questions: Sequence[Question], answers: Choice) -> list[list[int | str]]:
    """Returns the answers as a client seals them. Raises InvalidChoice.

    Names are in their normal form and ticks are sorted, so that neither makes a published ballot recognisable.
    """
    normal = [[normal_form(mark) if isinstance(mark, str) else mark for mark in answer] for answer in answers]
    return [
        sorted(answer, key=lambda mark: (isinstance(mark, str), mark)) if traits_of(question.method).ticks else answer
        for question, answer in zip(questions, decode_choice(questions, encode_choice(normal)), strict=True)
    ]
