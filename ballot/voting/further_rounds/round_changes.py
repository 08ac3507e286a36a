"""How a further round differs from the one that the rules announced. Nobody states this: it is derived from the log.

`web/lib/further-rounds/round-changes.mjs` is the port.
"""

import unicodedata
from collections.abc import Iterator, Mapping
from typing import Annotated, Literal, NamedTuple

import msgspec

from ..counting.conditions import MAJORITY_RULES, conditions_of
from ..counting.heads import is_by_heads
from ..counting.seat_rules import limits_of
from ..counting.traits import traits_of
from ..definitions import document
from ..definitions.meeting import InMeeting
from ..definitions.question import Question
from ..descriptions import doc
from ..franchise import Franchise

READ_TOGETHER = (MAJORITY_RULES, ("quorum", "quorum_by", "quorum_of"), ("abstention_ceiling", "abstentions_of"))
"""If one rule of such a set differs, all of them are reported."""

VoterChange = Literal["voters_added", "voters_removed", "voters_changed"]


class RoundChange(msgspec.Struct, frozen=True):
    """One way in which a round differs from what was announced."""

    kind: Literal["text", "full_text", "respelled", "added", "removed", "threshold", "rules"] | VoterChange
    before: Annotated[
        list[str], doc("The earlier wording or name, the candidates who were removed, or rules as `name: value`.")
    ] = []
    after: Annotated[
        list[str], doc("The new wording or name, the candidates who were added, or rules as `name: value`.")
    ] = []
    count: Annotated[
        int, doc("How many voters were added or removed, or have another weight, group or voting code.")
    ] = 0


class RollLine(NamedTuple):
    """A voter's class on the roll of the round `before` and `now`, or None where they are not on it."""

    before: Franchise | None
    now: Franchise | None
    has_new_code: bool
    has_voted: bool


ComparedRoll = Mapping[RollLine, int]
"""How many voters each line stands for."""


def turnout(question: Question, roll: ComparedRoll) -> tuple[int, int]:
    """How many could answer the question, and how many of them voted."""
    lines = [(line, voters) for line, voters in roll.items() if _is_asked(question, line.now)]
    return sum(voters for _, voters in lines), sum(voters for line, voters in lines if line.has_voted)


def _is_asked(question: Question, voter: Franchise | None) -> bool:
    return voter is not None and question.is_for(voter.group)


def wording_changes(announced: Question, held: Question) -> Iterator[RoundChange]:
    if held.text != announced.text:
        yield RoundChange("text", [announced.text], [held.text])
    if held.full_text != announced.full_text:
        yield RoundChange("full_text", [announced.full_text], [held.full_text])


def unrecorded_respellings(earlier: list[str], held: list[str]) -> dict[str, str]:
    """The new names by the old ones, where only accents or case differ. Version 0.4 did not record who is who."""
    missing = {_unaccented(name): name for name in earlier if name not in held}
    return {missing[_unaccented(name)]: name for name in held if name not in earlier and _unaccented(name) in missing}


def _unaccented(name: str) -> str:
    return "".join(
        letter for letter in unicodedata.normalize("NFKD", name).lower() if not "\u0300" <= letter <= "\u036f"
    )


def field_changes(announced: list[str], held: list[str]) -> Iterator[RoundChange]:
    if added := [name for name in held if name not in announced]:
        yield RoundChange("added", after=added)
    if removed := [name for name in announced if name not in held]:
        yield RoundChange("removed", before=removed)


def rule_changes(announced: Mapping[str, object], held: Mapping[str, object]) -> Iterator[RoundChange]:
    before, after = _written(announced), _written(held)
    differing = {rule for rule in before | after if before.get(rule) != after.get(rule)}
    differing.update(*(rules for rules in READ_TOGETHER if differing.intersection(rules)))
    for is_threshold in (True, False):
        if rules := [rule for rule in sorted(differing) if (rule in MAJORITY_RULES) == is_threshold]:
            old, new = ([side[rule] for rule in rules if rule in side] for side in (before, after))
            yield RoundChange("threshold" if is_threshold else "rules", old, new)


def rules_of(question: Question) -> dict[str, object]:
    """All that decides how it is answered and counted, whatever the order of its candidates."""
    rules: dict[str, object] = dict(question.rules)
    rules |= {name: getattr(question, name) for name in ("method", "max_choices", "grades", "write_ins", "groups")}
    rules["seats"] = question.seats
    rules["limits"] = [msgspec.to_builtins(own) | {"candidates": sorted(own.candidates)} for own in limits_of(question)]
    for rule in {"none_of_these", "drop_in_round_1"} & rules.keys():
        rules[rule] = question.candidates[question.number(rule)]
    return rules | ({"answers": question.options} if traits_of(question.method).is_motion else {})


def _written(rules: Mapping[str, object]) -> dict[str, str]:
    return {
        rule: f"{rule}: {value if isinstance(value, str) else document.encode(value).decode()}"
        for rule, value in rules.items()
        if value
    }


def voter_changes(earlier: Question, held: Question, roll: ComparedRoll, *, has_same_ids: bool) -> list[RoundChange]:
    """Up to version 0.4 a round gave its voters new ids, so that only their numbers can be compared."""
    groups = {condition.group for condition in conditions_of(held)} & {own.group for own in conditions_of(earlier)}
    is_weighed = not (is_by_heads(earlier) or is_by_heads(held))
    added = removed = changed = 0
    for (before, now, has_new_code, _), voters in roll.items():
        was_asked, is_asked = _is_asked(earlier, before), _is_asked(held, now)
        added += voters * (is_asked and not was_asked)
        removed += voters * (was_asked and not is_asked)
        if before and now and was_asked and is_asked:
            has_moved = before.group != now.group and any(groups & {before.group, now.group})
            changed += voters * (has_new_code or has_moved or (is_weighed and before.weight != now.weight))
    unknown = 0 if has_same_ids else min(added, removed)
    return _counted({"voters_added": added - unknown, "voters_removed": removed - unknown, "voters_changed": changed})


def exclusion_changes(earlier: InMeeting, held: InMeeting) -> list[RoundChange]:
    """Those present vote in a meeting, so the chair can change only who is excluded."""
    before, now = ({person.id for person in meeting.excluded or ()} for meeting in (earlier, held))
    return _counted({"voters_added": len(before - now), "voters_removed": len(now - before)})


def _counted(voters: Mapping[VoterChange, int]) -> list[RoundChange]:
    return [RoundChange(kind, count=count) for kind, count in voters.items() if count]
