"""The answers that a member gives the holder of her proxy in contested elections.

An answer marks candidates by id, and has the hash of the ballot that she saw. Everywhere here, `ids` has an id for each
of the question's `candidates`.
"""

from collections.abc import Iterable, Sequence
from typing import Annotated

import msgspec
from msgspec import Meta

from ..ledger.format.frame import frame, frame_hash, u64
from .choice import decode_choice, encode_choice
from .counting import METHODS
from .counting.list_rules import lists_of
from .counting.method import NO_NUMBER, Form, NumberMethod
from .counting.seat_rules import read_rule
from .counting.traits import traits_of
from .definitions.question import InvalidChoice, Question
from .descriptions import doc
from .directions import SUBJECT_LENGTH, shortened

SUMMARY_LENGTH = 6000
ECHO_LENGTH = 8000
"""The longest text of a form that may repeat the summary of its member's answers."""

MarkedId = Annotated[str, doc("One of the contest's `candidates`, or empty for a name that is written in.")]
MarkValue = Annotated[
    Annotated[int, Meta(ge=0, lt=2**31)] | None,
    doc("The rank, the grade's number, the points or the votes. Null where a ballot only ticks or orders."),
]


class CandidateMark(msgspec.Struct, frozen=True):
    """What a member gives to one candidate or list."""

    candidate: MarkedId
    name: Annotated[str, doc("As the member saw or wrote it.")]
    value: MarkValue

    def framed(self) -> bytes:
        """Returns what a signature covers. The wording's hash covers the names of candidates."""
        written = "" if self.candidate else self.name
        value = b"" if self.value is None else u64(self.value)
        return frame("contest-mark", self.candidate.encode(), written.encode(), value)


class ContestAnswer(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Without `marks`, it abstains. The later fields say what the member saw, so that it stays readable."""

    contest: Annotated[bytes, Meta(min_length=16, max_length=16)]
    wording: Annotated[bytes, Meta(min_length=32, max_length=32)]
    marks: list[CandidateMark]
    subject: Annotated[str, Meta(max_length=SUBJECT_LENGTH)] = ""
    method: str = ""
    grades: list[str] = []
    max_points: int = 0
    seats: int = 1
    round: int = 1
    candidates: list[str] = []
    names: list[str] = []  # Of all candidates, so that erasing one removes the form whether or not it marks her.

    def framed(self) -> bytes:
        """Returns what a signature covers."""
        return frame("contest-answer", self.contest, self.wording, *(mark.framed() for mark in self.marks))


def contest_wording_hash(description: str, question: Question, ids: Sequence[str]) -> bytes:
    """Hashes all that a member relies on when she marks a ballot. The candidates' order counts only within a list."""
    pairs = zip(ids, question.candidates, strict=True)
    candidates = sorted(_part([key, name]) for key, name in pairs if key)
    lists = sorted(_part([entry.name, *entry.candidates]) for entry in lists_of(question))
    allowance = [question.number("per_candidate"), int(bool(question.rules.get("list_votes")))]
    return frame_hash(
        "contest-wording",
        _part([description, question.text, question.full_text]),
        frame("contest-part", *candidates),
        frame("contest-part", *lists),
        _part([question.method, question.seats]),
        _part([question.number("max_score"), *question.grades, *read_rule(question, "points", list[int], [])]),
        _part([question.max_choices, question.write_ins, *allowance]),
    )


def _part(values: Iterable[str | int]) -> bytes:
    return frame("contest-part", *(str(value).encode() for value in values))


def contests_digest(directions: bytes, answers: Iterable[ContestAnswer]) -> bytes:
    """Hashes a whole form. `directions` is the salted digest of its text and its answers to motions."""
    return frame_hash("contest-directions", directions, *(answer.framed() for answer in answers))


def max_points(question: Question) -> int:
    """Returns the top of the scale, or 0 if voters give no points."""
    method = METHODS[question.method]
    return method.numbers(question)[-1] if isinstance(method, NumberMethod) and method.form is Form.POINTS else 0


def checked_marks(question: Question, ids: Sequence[str], marks: Sequence[CandidateMark]) -> list[CandidateMark]:
    """Returns the marks with their candidates' names. Raises InvalidChoice unless they make a valid ballot."""
    decode_choice([question], encode_choice([ballot_answer(question, ids, marks)]))
    names = {key: name for key, name in zip(ids, question.candidates, strict=True) if key}
    return [CandidateMark(mark.candidate, names.get(mark.candidate, mark.name), mark.value) for mark in marks]


def ballot_answer(question: Question, ids: Sequence[str], marks: Sequence[CandidateMark]) -> Sequence[int | str]:
    """Returns the marks as a ballot has them. Raises InvalidChoice if no ballot could."""
    numbers = {key: number for number, key in enumerate(ids) if key}
    marked = [mark.candidate for mark in marks if mark.candidate]
    if not numbers.keys() >= set(marked):
        raise InvalidChoice("somebody is marked who does not stand")
    if len(set(marked)) < len(marked):
        raise InvalidChoice("a candidate is marked twice")
    heaps_votes = traits_of(question.method).repeats_marks
    if METHODS[question.method].form is Form.LIST and not heaps_votes:
        if any(mark.value is not None for mark in marks):
            raise InvalidChoice(f"the marks of {question.method} have no value")
        return [numbers.get(mark.candidate, mark.name) for mark in marks]
    values = {numbers[mark.candidate]: mark.value for mark in marks if mark.candidate and mark.value is not None}
    if len(values) < len(marks):
        raise InvalidChoice(f"each mark of {question.method} needs a candidate and a value")
    if not heaps_votes:
        return [values.get(number, NO_NUMBER) for number in range(len(ids))] if marks else []
    if 0 in values.values() or sum(values.values()) > question.max_choices:
        raise InvalidChoice("a mark gives no vote, or more votes are given than allowed")
    return [number for number in sorted(values) for _ in range(values[number])]


def summary_lines(answers: Sequence[ContestAnswer], abstention: str) -> list[str]:
    """Writes a line for each answer, for programs that know only texts and motions.

    >>> marks = [CandidateMark("k2", "Bo", None), CandidateMark("k1", "Ada", None)]
    >>> board = ContestAnswer(bytes(16), bytes(32), marks, "Board", "stv")
    >>> summary_lines([board], "Abstain")
    ['[Board → 1. Bo; 2. Ada]']
    """
    share = SUMMARY_LENGTH // max(len(answers), 1) - len("[]\n")
    lines = (f"{shortened(answer.subject, share // 2)} → {_in_words(answer) or abstention}" for answer in answers)
    return [f"[{shortened(' '.join(line.split()), share)}]" for line in lines]


def _in_words(answer: ContestAnswer) -> str:
    marks = answer.marks
    match traits_of(answer.method).marking:
        case "order":
            words = [f"{rank}. {mark.name}" for rank, mark in enumerate(marks, 1)]
        case "levels":
            words = [f"{mark.value}. {mark.name}" for mark in sorted(marks, key=lambda mark: mark.value or 0)]
        case "grades":
            words = [f"{mark.name}: {answer.grades[mark.value or 0]}" for mark in marks]
        case "points":
            words = [f"{mark.name}: {mark.value}/{answer.max_points}" for mark in marks]
        case "votes":
            words = [f"{mark.name}: {mark.value}" for mark in marks]
        case _:
            words = [mark.name for mark in marks]
    return "; ".join(words)


def without_summary(text: str, lines: Iterable[str]) -> str:
    """Takes out the lines of a summary that were sent back. One that the member has edited stays, as her own words.

    >>> without_summary("[Board → Bo] Thank you!", ["[Board → Bo]"])
    'Thank you!'
    """
    for line in lines:
        text = text.replace(f"{line}\n", "").replace(line, "")
    return text.strip()
