"""The rules of an election by lists, and their checks.

- `lists`: each list's `name`, and its `candidates` by name, in order. Everybody stands on exactly one.
- `formula`: see `.apportionment`.
- `exhausted`: a list with too few people keeps its further seats `vacant`, or they `pass_on` to the other lists.
- `threshold`: the share of all lists' votes that a list needs to be admitted.
- `larger_first`: among equal claims, the list with more votes comes first.
- `list_votes`: in an open list with one vote, that vote may go to a list instead of a person.
"""

from collections import Counter
from collections.abc import Set
from typing import Annotated, cast

import msgspec

from ..definitions.question import DefinitionError, Question, rule_error
from ..descriptions import doc
from .apportionment import FORMULAS, Formula
from .conditions import Share, read_share
from .seat_rules import read_rule

MAX_SEATS = 200
LIST_RULES = ("lists", "formula", "exhausted", "threshold", "larger_first")
COMMON_RULES = ("ties", "quorum", "quorum_by", "quorum_of")
"""The only rules of other methods that go together with lists."""
_REQUIRED_WORDS: dict[str, tuple[str, ...]] = {"formula": FORMULAS, "exhausted": ("vacant", "pass_on")}


class CandidateList(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    name: str
    candidates: Annotated[list[str], doc("In the list's order. Names in a question, and ids in a contest.")]


def lists_of(question: Question) -> list[CandidateList]:
    """Reads the lists, of which other methods have none. Raises DefinitionError."""
    return read_rule(question, "lists", list[CandidateList], [])


def lists_among(question: Question, standing: Set[str]) -> list[CandidateList]:
    """Returns the lists with only those who are still `standing`. An emptied list is dropped."""
    lists = (
        CandidateList(entry.name, [name for name in entry.candidates if name in standing])
        for entry in lists_of(question)
    )
    return [entry for entry in lists if entry.candidates]


def formula_of(question: Question) -> Formula:
    return cast("Formula", question.rules["formula"])


def threshold_of(question: Question) -> Share | None:
    return read_share("threshold", question.rules["threshold"]) if "threshold" in question.rules else None


def passes_on(question: Question) -> bool:
    """Tells whether a list claims no more seats than it has people."""
    return question.rules.get("exhausted") == "pass_on"


def check_list_rules(question: Question) -> None:
    """Raises DefinitionError for rules that are missing, malformed or do not go together."""
    rules = question.rules
    for rule, words in _REQUIRED_WORDS.items():
        if rules.get(rule) not in words:
            cause = "bad_value" if rule in rules else "rule_missing"
            detail = f"{question.method} needs the rule {rule!r}, as one of {', '.join(words)}"
            raise rule_error(rule, cause, detail, allowed=list(words))
    threshold_of(question)
    if rules.get("ties") == "open":
        detail = "a tie between lists cannot stay open, because lists have no further round: choose 'lot' or 'decide'"
        raise rule_error("ties", "not_for_method", detail)
    if passes_on(question) and formula_of(question) == "largest_remainder":
        detail = "seats cannot pass on with the largest remainder, which does not say to whom: choose 'vacant'"
        raise rule_error("exhausted", "rules_conflict", detail)
    if rules.get("list_votes") and question.max_choices != 1:
        detail = "a vote can go to a list only if each voter has one vote: set max_choices to 1"
        raise rule_error("list_votes", "rules_conflict", detail)
    if question.shuffle:
        detail = "lists are not shuffled, because their order gives the seats"
        raise DefinitionError(detail, cause="not_for_method", field="/shuffle")
    _check_members(question)


def _check_members(question: Question) -> None:
    if not (lists := lists_of(question)):
        raise rule_error("lists", "rule_missing", f"{question.method} needs the rule 'lists', with at least one list")
    for number, entry in enumerate(lists):
        field = f"/rules/lists/{number}"
        if not entry.candidates:
            detail = f"the list {entry.name!r} is empty: add a candidate, or remove it"
            raise DefinitionError(detail, cause="empty_list", values={"list": entry.name}, field=field)
        if strangers := [name for name in entry.candidates if name not in question.options]:
            detail = f"the list {entry.name!r} names {strangers[0]!r}, who is not a candidate"
            values: dict[str, int | str | list[str]] = {"list": entry.name, "name": strangers[0]}
            raise DefinitionError(detail, cause="stranger_on_list", values=values, field=field)
    places = Counter(name for entry in lists for name in entry.candidates)
    for name in question.options:
        if not places[name]:
            raise rule_error("lists", "on_no_list", f"{name!r} is on no list: everybody stands on one", name=name)
        if places[name] > 1:
            raise rule_error("lists", "listed_twice", f"{name!r} is listed twice: everybody stands once", name=name)
