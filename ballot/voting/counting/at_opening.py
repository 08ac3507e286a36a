"""Whether a verdict would be another one with the roll of the opening, or the members with which a meeting began.

It needs only the count document, and no ballot. That no longer names the winners whom a rule took away, so for an
election it says which rule would be met or missed.
"""

from collections.abc import Mapping
from typing import Annotated, Literal

import msgspec

from ..definitions.definition import Definition
from ..definitions.question import Question
from ..descriptions import doc
from ..franchise import Franchise
from .condition_counts import base_of, count_condition, counts_in, spare_votes
from .conditions import (
    Electorates,
    conditions_of,
    electorates,
    entitled,
    needs_roll,
    none_of,
    quorum_of,
)
from .motion import motion_verdict
from .result_types import ConditionCount, CountDocument, Result
from .traits import traits_of

Verdict = Literal["carried", "not_carried", "no_quorum", "quorum", "no_majority", "majority"]


class OtherVerdict(msgspec.Struct, frozen=True):
    """What the verdict would be with those who could vote at the beginning."""

    verdict: Annotated[
        Verdict,
        doc(
            "With `quorum`, that would be reached. With `majority`, a candidate who lacks it would have it. With "
            "`no_majority`, the votes that elected somebody would be too few."
        ),
    ]
    of: Annotated[
        Literal["roll", "members"], doc("The `roll` at the opening, or the `members` when the meeting began.")
    ]
    voters: Annotated[int, doc("How many they were.")]


def depends_on_roll(definition: Definition) -> bool:
    return any(map(needs_roll, definition.questions))


def verdicts_at_opening(
    definition: Definition, tally: CountDocument, earlier: Mapping[Franchise, int]
) -> list[OtherVerdict | None]:
    """One for each question, None where it is the same. `earlier`: how many voters each franchise had then."""
    if definition.meeting:
        earlier = definition.meeting.without_excluded(earlier)
    groups, found = electorates(earlier, definition.decimals or 0), list[OtherVerdict | None]()
    for question, result in zip(definition.questions, tally["questions"], strict=True):
        people = entitled(question, groups)
        verdict = _other_verdict(question, result, groups, bool(definition.meeting)) if needs_roll(question) else None
        found.append(verdict and OtherVerdict(verdict, "members" if definition.meeting else "roll", people.voters))
    return found


def _other_verdict(question: Question, result: Result, groups: Electorates, in_meeting: bool) -> Verdict | None:
    """In a meeting, the roll is those present, who stay as they are."""
    rules, has_quorum = question.rules, result["verdict"] != "no_quorum"
    would_have_quorum = has_quorum
    if "quorum" in result and (not in_meeting or rules.get("quorum_of") == "members"):
        needed = quorum_of(question, entitled(question, groups), result.get("decimals", 0))
        would_have_quorum = result["quorum"]["reached"] >= (needed or 0)
    if not would_have_quorum:
        return "no_quorum" if has_quorum else None
    if result["verdict"] == "undecided":
        return None
    bases = ("members",) if in_meeting else ("roll", "members")
    counts = _counts_with(question, result, groups, bases)
    if traits_of(question.method).is_motion:
        decided = motion_verdict(question, counts)
        verdict: Verdict = "carried" if decided == "carried" else "not_carried"
        return None if result["verdict"] in (verdict, decided) else verdict
    if not has_quorum:
        return "quorum"
    is_of_them = any(condition.of in bases for condition in conditions_of(question))
    return _other_majority(question, result, counts) if is_of_them else None


def _counts_with(
    question: Question, result: Result, groups: Electorates, bases: tuple[str, ...]
) -> list[ConditionCount]:
    """The figures of the conditions, if these `bases` were those `groups`."""
    counts = []
    for condition, count in counts_in(question, result):
        people = entitled(question, groups, condition.group)
        whole = base_of(condition.of, condition.by, result, people, people) if condition.of in bases else count["whole"]
        counts.append(count_condition(question, condition, count["votes"], whole, result.get("decimals", 0)))
    return counts


def _other_majority(question: Question, result: Result, counts: list[ConditionCount]) -> Verdict | None:
    qualified = {option for option in map(int, counts[0]["votes"]) if spare_votes(counts, option) >= 0}
    if not qualified.issuperset(result["winners"]):
        return "no_majority"
    others = qualified - {*result["winners"], none_of(question), question.other}
    return "majority" if others and result["verdict"] == "no_majority" else None
