"""The rules of the Yes/No vote that a candidate faces when there are seats for everybody.

She needs more Yes than No, and also the majority that her contest asks of any winner.

>>> yes_no_rules({"needs": ">=2/3", "quorum": 10, "seats": 2})
{'quorum': 10, 'needs': '>=2/3'}
>>> yes_no_rules({"needs": ">=1/4", "of": "roll"})
{'conditions': [{'needs': '>1/2'}, {'needs': '>=1/4', 'of': 'roll'}]}
"""

from msgspec.structs import replace

from ..counting.conditions import DEFAULTS, MAJORITY_RULES, Condition, conditions_of, main_scope
from ..counting.seat_rules import further_rounds_of
from ..definitions.question import Question, Rules
from .model import as_question

_SIMPLE_MAJORITY: Rules = {"needs": DEFAULTS["needs"]}
_UNSTATED = {"of": "counted", "by": "weight", "group": ""}


def quorum_rules(rules: Rules) -> Rules:
    return {rule: value for rule, value in rules.items() if rule.startswith("quorum")}


def yes_no_rules(rules: Rules, special: Rules | None = None) -> Rules:
    """Translates a contest's rules. A majority in the `special` rules for its Yes/No votes replaces the contest's."""
    special = special or {}
    inherited = quorum_rules(rules)
    for rule in ("abstention_ceiling", "abstentions_of"):
        if rule in rules:
            inherited[rule] = "yes_no" if rules[rule] == "counted" else rules[rule]
    if special.keys().isdisjoint((*MAJORITY_RULES, "ties")):
        inherited |= _majorities(as_question(rules))
    return inherited | special


def _majorities(question: Question) -> Rules:
    """Those of all announced rounds. A candidate who only needs more Yes than No is not put to the vote twice."""
    first = _majority(question)
    if first == _SIMPLE_MAJORITY:
        return {}
    later = []
    for further in further_rounds_of(question):
        question = replace(question, rules=further.applied_to(question))
        later.append(_majority(question))
    return first | {"further_rounds": later} if later else first


def _majority(question: Question) -> Rules:
    more_yes = Condition(DEFAULTS["needs"], "counted", main_scope(question).by)
    conditions = [condition for condition in conditions_of(question) if not _follows_from(more_yes, condition)]
    is_short = len(conditions) == 1 and conditions[0].by == "weight"
    if not any(_ensures(more_yes, condition, tie_fails=is_short) for condition in conditions):
        conditions.insert(0, more_yes)
    stated: list[Rules] = [
        {part: value for part, value in condition._asdict().items() if value != _UNSTATED.get(part)}
        for condition in conditions
    ]
    return stated[0] if len(stated) == 1 and more_yes.by == "weight" else {"conditions": stated}


def _follows_from(more_yes: Condition, condition: Condition) -> bool:
    has_same_base = condition.scope == more_yes.scope and condition.of == more_yes.of
    return has_same_base and condition.share is not None and 2 * condition.share.fraction <= 1


def _ensures(more_yes: Condition, condition: Condition, *, tie_fails: bool) -> bool:
    if condition.scope != more_yes.scope or not (share := condition.share):
        return False
    return 2 * share.fraction > 1 or (2 * share.fraction == 1 and (share.is_more or tie_fails))
