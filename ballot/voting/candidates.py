"""Finds a candidate by the name that an organiser types."""

from collections.abc import Sequence
from typing import NamedTuple

from .contests.names import same_key
from .counting.withdrawal import can_withdraw
from .definitions.question import Question


class UnknownCandidate(ValueError):
    """The name does not mean exactly one candidate. The message says why."""


class Candidate(NamedTuple):
    """The numbers count from 0. `name` is as in the definition."""

    question: int
    option: int
    name: str


def find_candidate(questions: Sequence[Question], name: str, question: int | None = None) -> Candidate:
    """Case, spaces and apostrophes matter only where names differ in nothing else. Raises UnknownCandidate.

    >>> find_candidate([Question("Chair?", "plurality", ["Ada Berg", "Bo"], 1)], "ada  berg")
    Candidate(question=0, option=0, name='Ada Berg')
    """
    if question is not None and not 0 <= question < len(questions):
        raise UnknownCandidate(f"there is no such question: the election has {len(questions)}")
    listed = [
        Candidate(number, option, own)
        for number, asked in enumerate(questions)
        for option, own in enumerate(asked.options + asked.declared)
        if question in (None, number)
    ]
    candidates = [entry for entry in listed if can_withdraw(questions[entry.question], entry.option)]
    alike = [entry for entry in candidates if same_key(entry.name) == same_key(name)]
    match [entry for entry in alike if entry.name == name] or alike:
        case [found]:
            return found
        case [] if any(same_key(entry.name) == same_key(name) for entry in listed):
            raise UnknownCandidate(f"{name!r} is an answer, and no candidate who could withdraw")
        case []:
            names = ", ".join(dict.fromkeys(entry.name for entry in candidates)) or "none"
            raise UnknownCandidate(f"no candidate is called {name!r}. The candidates are: {names}")
        case several:
            places = "; ".join(f"{entry.question + 1}. {questions[entry.question].text}" for entry in several)
            raise UnknownCandidate(f"{name!r} stands more than once, so name the question: {places}")
