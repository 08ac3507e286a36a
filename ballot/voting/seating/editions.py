"""Which seating rules decide an election. An upgrade never changes who was elected, so an election that was opened
under the first edition (`.first_edition`) keeps it wherever the two can differ.
"""

from collections import Counter
from collections.abc import Sequence
from itertools import permutations
from typing import Literal

from ..counting.seat_rules import candidates_of, is_recounted, limits_of, terms_of
from ..counting.traits import traits_of
from ..definitions.definition import Definition
from ..definitions.one_office import OneOffice, person_of
from ..definitions.question import Question

Edition = Literal[1, 2]
CURRENT: Edition = 2


def editions_can_differ(definition: Definition) -> bool:
    """Whether any ballots and rulings could give other seats, terms or verdicts in one edition than in the other."""
    if definition.first_round or (definition.meeting and definition.one_office):
        return True
    return questions_can_differ(definition.questions, definition.one_office or False)


def questions_can_differ(questions: Sequence[Question], one_office: OneOffice) -> bool:
    """The same for a first round that stands alone."""
    people = Counter(person_of(one_office, name) for own in questions for name in candidates_of(own).values())
    stands_twice = any(person is not None and times > 1 for person, times in people.items())
    return stands_twice or any(
        _can_differ(question) for question in questions if not traits_of(question.method).is_motion
    )


def _can_differ(question: Question) -> bool:
    rules, limits = question.rules, limits_of(question)
    match rules.get("ties"):
        case "decide":
            return True
        case "open" if limits or len(set(terms_of(question))) > 1:
            return True
        case "open" if traits_of(question.method).in_rounds or is_recounted(question):
            return True
        case "lot" if "needs" in rules or "conditions" in rules:
            return True
    return (
        "seat_names" in rules
        or ("default_option" in rules and "none_of_these" not in rules)
        or any(limit.unfilled for limit in limits)
        or any(own.at_least and set(own.candidates) & set(other.candidates) for own, other in permutations(limits, 2))
    )
