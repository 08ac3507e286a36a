"""The Yes/No ballot for a further round's only candidate, whom a single vote would otherwise elect.

It is an election by plurality between that candidate and "None of these", which the pages word as Yes and No.
`web/lib/further-rounds/lone-candidate.mjs` is the port.
"""

from msgspec.structs import replace

from ..counting.conditions import CONDITIONS, none_of
from ..counting.seat_rules import SEAT_RULES
from ..counting.traits import traits_of
from ..definitions.question import About, Question, Rules

METHOD = "plurality"
NONE_OF_THESE = "None of these"
_KEPT_RULES = frozenset((*CONDITIONS, *SEAT_RULES)) - {"none_of_these", "none_of_these_eliminated", "quota_required"}


def is_yes_no(question: Question) -> bool:
    """Tells whether a question has this form. Option 0 is then Yes, and option 1 is No."""
    has_answers = question.options[1:] == [NONE_OF_THESE] and none_of(question) == 1
    return question.method == METHOD and has_answers and not question.write_ins


def needs_yes_no(question: Question) -> bool:
    """Tells whether a question has a single candidate, and no answer of the organiser's own that rejects her."""
    if traits_of(question.method).is_motion or question.write_ins or "default_option" in question.rules:
        return False
    candidates = [name for name in question.options if name != NONE_OF_THESE]
    has_usual_answer = len(candidates) < len(question.options)
    return len(candidates) == 1 and has_usual_answer == (none_of(question) is not None)


def kept_rules(rules: Rules) -> Rules:
    """Returns the rules that do not depend on the method."""
    return {rule: value for rule, value in rules.items() if rule in _KEPT_RULES}


def as_yes_no(question: Question) -> Question:
    """Returns the question in this form if it `needs_yes_no`, and otherwise as it is."""
    if not needs_yes_no(question):
        return question
    option = int(none_of(question) == 0)
    return replace(
        question,
        method=METHOD,
        options=[question.options[option], NONE_OF_THESE],
        max_choices=1,
        grades=[],
        rules=kept_rules(question.rules) | {"none_of_these": 1},
        about=[question.about[option], About()] if question.about else [],
    )
