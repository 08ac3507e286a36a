"""The rules of the Yes/No vote that a candidate faces when there are seats for everybody.

She needs more Yes than No, and also the majority that her contest asks of any winner.

>>> yes_no_rules({"needs": ">=2/3", "quorum": 10, "seats": 2})
{'quorum': 10, 'needs': '>=2/3'}
>>> yes_no_rules({"needs": ">=1/4", "of": "roll"})
{'conditions': [{'needs': '>1/2'}, {'needs': '>=1/4', 'of': 'roll'}]}
"""

from msgspec.structs import replace

from ..counting.conditions import (
    DEFAULTS,
    MAJORITY_RULES,
    MOTION,
    Condition,
    check_conditions,
    conditions_of,
    main_scope,
)
from ..counting.seat_rules import check_seat_rules, further_rounds_of
from ..definitions.question import DefinitionError, Question, Rules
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
    return with_more_yes(inherited | special)


def with_more_yes(rules: Rules) -> Rules:
    """Adds "more Yes than No" to a motion's rules that lack it. A mistake stays, for the checks to name."""
    motion = replace(as_question(rules), method=MOTION)
    try:
        check_conditions(motion)
        check_seat_rules(motion)
    except DefinitionError:
        return rules
    if all(map(_needs_more_yes, _rounds(motion))):
        return rules
    others = {rule: value for rule, value in rules.items() if rule not in (*MAJORITY_RULES, "further_rounds")}
    return others | _majorities(motion)


def _rounds(question: Question) -> list[Question]:
    rounds = [question]
    for further in further_rounds_of(question):
        rounds.append(replace(question, rules=further.applied_to(rounds[-1])))
    return rounds


def _more_yes(question: Question) -> Condition:
    return Condition(DEFAULTS["needs"], "counted", main_scope(question).by)


def _needs_more_yes(motion: Question) -> bool:
    tie_fails = "conditions" not in motion.rules
    return any(_ensures(_more_yes(motion), condition, tie_fails=tie_fails) for condition in conditions_of(motion))


def _majorities(question: Question) -> Rules:
    """Those of all announced rounds. A candidate who only needs more Yes than No is not put to the vote twice."""
    first, *later = map(_majority, _rounds(question))
    if first == _SIMPLE_MAJORITY:
        return {}
    return first | {"further_rounds": later} if later else first


def _with_usual_base(condition: Condition) -> Condition:
    """A motion has another name for the votes counted, and a number of votes has no base."""
    return condition._replace(of="counted") if condition.of == "yes_no" or not condition.share else condition


def _majority(question: Question) -> Rules:
    more_yes = _more_yes(question)
    asked = map(_with_usual_base, conditions_of(question))
    conditions = [condition for condition in asked if not _follows_from(more_yes, condition)]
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
