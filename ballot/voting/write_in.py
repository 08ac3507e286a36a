"""Names that voters write: how a ballot has them, and for whom they count.

A text stands in the answer instead of an option's number. It counts for the option or declared name with the same
normal form. All other texts together are one more number, "other names", which is shown but never elected. If an answer
has a name twice, only the first place counts.

The voter's program writes the normal form into the ballot. The count only compares texts and never changes them. So
different versions of Unicode's tables cannot lead to different results.
"""

import unicodedata
from collections import Counter
from collections.abc import Iterable, Sequence
from typing import Annotated, TypedDict

from .definitions import document
from .definitions.question import DefinitionError, InvalidChoice, Question
from .descriptions import doc

MOST_WRITE_INS = 10
MOST_BYTES = 64
"""The longest text, as it is written in the document, without quotes."""
MOST_LISTED = 100

Marks = tuple[int | str, ...]
"""An answer as the ballot has it."""


class WrittenVotes(TypedDict):
    name: str
    votes: Annotated[int, doc("The sum of the weights of the ballots with this name.")]


class WriteIns(TypedDict):
    """The written names that are no candidate's."""

    listed: Annotated[list[WrittenVotes], doc("The most frequent ones.")]
    more: Annotated[int, doc("The votes for all the others.")]


def normal_form(name: str) -> str:
    """NFKC, case folding, NFKC again, and single spaces.

    >>> normal_form(" Jane  DOE")
    'jane doe'
    """
    folded = unicodedata.normalize("NFKC", unicodedata.normalize("NFKC", name).casefold())
    return " ".join(folded.split())


def check_names(question: Question) -> None:
    """Raises DefinitionError if written names could be mixed up."""
    if not question.write_ins:
        if question.declared:
            raise DefinitionError(
                "names are declared, but none can be written in", cause="no_effect", field="/declared"
            )
        return
    if not 1 <= question.write_ins <= min(MOST_WRITE_INS, question.max_choices):
        raise DefinitionError(
            f"write_ins must be from 0 to max_choices, and at most {MOST_WRITE_INS}",
            cause="bad_value",
            field="/write_ins",
        )
    names = question.options + question.declared
    for name in names:
        # The forms of Unicode 3.2's characters never change any more. Those of newer characters may.
        if any(unicodedata.ucd_3_2_0.category(char) == "Cn" for char in name):
            raise DefinitionError(
                f"{name!r} has a character that is too new to be compared with written names",
                cause="character_too_new",
                field="/options",
                values={"name": name},
            )
    if len({normal_form(name) for name in names}) != len(names):
        raise DefinitionError(
            "two names could not be told apart when written in", cause="names_alike", field="/options"
        )


def check_texts(question: Question, answer: Sequence[int | str]) -> None:
    """Raises InvalidChoice if the answer may not have these texts."""
    texts = [mark for mark in answer if isinstance(mark, str)]
    if not texts:
        return
    if len(texts) > question.write_ins:
        raise InvalidChoice("more names are written in than the ballot has lines for")
    if len(answer) > question.max_choices:
        raise InvalidChoice("more options are marked than allowed")
    for text in texts:
        if not text or len(document.encode(text)) - 2 > MOST_BYTES:
            raise InvalidChoice(f"a written name is empty or longer than {MOST_BYTES} bytes")
        if any(char < " " or "\x7f" <= char < "\xa0" for char in text):
            raise InvalidChoice("a written name has a control character")


def longest(question: Question, numbers: Sequence[int]) -> list[int | str]:
    """The longest possible answer with written names."""
    texts = ["x" * MOST_BYTES] * question.write_ins
    kept = question.max_choices - len(texts)
    return [*(numbers[-kept:] if kept else ()), *texts]


def resolve(question: Question, given: Iterable[tuple[Marks, int]]) -> tuple[Counter[tuple[int, ...]], WriteIns]:
    """Replaces all names by numbers. Also returns what the result says about other names.

    That is `{"listed": [{"name": "jane doe", "votes": 7}, ...], "more": 0}`: the most frequent names, and the number of
    votes for all others.
    """
    numbers = {normal_form(name): number for number, name in enumerate(question.options + question.declared)}
    other = len(numbers)
    ballots: Counter[tuple[int, ...]] = Counter()
    others: Counter[str] = Counter()
    for marks, weight in given:
        ballots[tuple(_numbers(marks, numbers, other))] += weight
        for name in {mark for mark in marks if isinstance(mark, str)} - numbers.keys():
            others[name] += weight
    return ballots, _listed(others)


def _numbers(marks: Marks, numbers: dict[str, int], other: int) -> list[int]:
    answer: list[int] = []
    written: set[int] = set()
    for mark in marks:
        number = numbers.get(mark, other) if isinstance(mark, str) else mark
        if number in written or (isinstance(mark, str) and number in answer):
            continue
        answer.append(number)
        if isinstance(mark, str):
            written.add(number)
    return answer


def _listed(others: Counter[str]) -> WriteIns:
    ordered = sorted(others.items(), key=lambda item: (-item[1], item[0]))
    listed: list[WrittenVotes] = [{"name": name, "votes": votes} for name, votes in ordered[:MOST_LISTED]]
    return {"listed": listed, "more": sum(votes for _, votes in ordered[MOST_LISTED:])}
