"""Gives an amendment its motion's counting by heads and casting vote. It keeps its own majority."""

from typing import Any

from msgspec.structs import replace

from ..counting.conditions import has_simple_majority
from ..counting.heads import is_by_heads
from ..counting.traits import traits_of
from ..definitions.question import Question
from ..drafts.draft import ElectionDraft, with_contests


def with_rules_of_motion(amendment: ElectionDraft, motion: Question) -> ElectionDraft:
    """Adds the rules on which the amendment is silent."""
    if amendment.contests:
        contests = [
            replace(contest, rules=_inherited_rules(contest.method, contest.rules, motion))
            for contest in amendment.contests
        ]
        return with_contests(amendment, contests)
    questions = [
        replace(question, rules=_inherited_rules(question.method, question.rules, motion))
        for question in amendment.questions
    ]
    return replace(amendment, questions=questions)


def _inherited_rules(method: str, rules: dict[str, Any], motion: Question) -> dict[str, Any]:
    if not traits_of(method).is_motion:
        return rules
    if is_by_heads(motion):
        rules = _by_heads(rules)
    if "ties" in motion.rules and has_simple_majority(replace(motion, rules=rules)):
        rules = {"ties": motion.rules["ties"]} | rules
    return rules


def _by_heads(rules: dict[str, Any]) -> dict[str, Any]:
    if "conditions" not in rules:
        return {"count_by": "heads"} | rules
    if any("by" in condition for condition in rules["conditions"]):
        return rules
    return rules | {"conditions": [condition | {"by": "heads"} for condition in rules["conditions"]]}
