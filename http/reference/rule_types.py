"""The types of a question's and a contest's `rules`, for the OpenAPI document.

Requests are not decoded with them: the counting methods check the rules, and refuse with a cause. The methods also
declare which rules there are, and which of them are numbers or switches. This module adds the rest, and the words.
"""

from typing import Annotated, Any, Literal

import msgspec
from msgspec import UNSET, UnsetType

from ...voting.contests.model import ANSWER_RULES
from ...voting.counting import METHODS
from ...voting.counting.apportionment import Formula
from ...voting.counting.conditions import CONDITIONS
from ...voting.counting.list_rules import CandidateList
from ...voting.counting.seat_rules import SEAT_RULES, FurtherRound, SeatLimit
from ...voting.definitions.question import Question
from ..plumbing.parse import Input, doc

ShareBase = Literal["yes_no", "counted", "took_part", "roll", "members"]


class MajorityCondition(Input, frozen=True):
    """One of several majorities that must all be reached."""

    needs: Annotated[int | str, doc("A number of votes, or a share such as `>=2/3`.")]
    of: Annotated[ShareBase | UnsetType, doc("The base of that share, as in the rule `of`.")] = UNSET
    by: Annotated[Literal["weight", "heads"], doc("With `heads`, each voter counts once.")] = "weight"
    group: Annotated[str | UnsetType, doc("Counts only this group's ballots, and publishes their totals.")] = UNSET


_TYPES: dict[str, Any] = {
    **dict.fromkeys(("quota_required", "none_of_these_eliminated", "half_suffices", "things"), bool),
    **dict.fromkeys(("needs", "abstention_ceiling", "threshold"), str),
    **dict.fromkeys(("quorum", "min_yes"), int | str),
    **dict.fromkeys(("of", "abstentions_of"), ShareBase),
    **dict.fromkeys(("terms", "seat_names"), list[str]),
    "quorum_by": Literal["heads", "weight"],
    "quorum_of": Literal["roll", "members"],
    "count_by": Literal["weight", "heads", "both"],
    "ties": Literal["lot", "open", "decide"],
    "conditions": list[MajorityCondition],
    "limits": list[SeatLimit],
    "reserves": int,
    "replacement": Literal["next", "recount"],
    "further_rounds": list[FurtherRound],
    "unranked": Literal["last", "no_opinion"],
    "ratios": dict[str, int | str],
    "points": list[int],
    "lists": list[CandidateList],
    "formula": Formula,
    "exhausted": Literal["vacant", "pass_on"],
}
"""The types that no method declares."""

MEANINGS = {
    "seats": "How many are elected. By default 1.",
    "max_skipped_ranks": "More skipped ranks in a row than this exhaust a ballot. By default there is no limit.",
    "overvote_skips": "A rank with several marks is ignored, and does not exhaust the ballot.",
    "repeat_exhausts": "Ranking an option again exhausts the ballot, and is not just ignored.",
    "batch_elimination": "Options that cannot win are eliminated together.",
    "drop_in_round_1": "The option that is eliminated first.",
    "unranked": "With `no_opinion`, a ballot says nothing about a pair unless it ranks both.",
    "default_option": "The option that every other must beat.",
    "ratios": "By option: how many times as many must prefer it to the default as the reverse, like 3 or `3/2`.",
    "option_quorum": "How many votes must prefer an option to the default.",
    "max_score": "The most points that a voter can give to one option. By default 10.",
    "points": "What each rank is worth, like `[3, 2, 1]`.",
    "per_candidate": "The most votes that a voter can give to one person.",
    "lists": "Required. Each candidate stands on exactly one, in the list's order.",
    "formula": "Required. How the seats are divided among the lists.",
    "exhausted": "Required. What becomes of the seats that a list cannot fill.",
    "threshold": "The share of all lists' votes that a list needs, like `>=1/20` or `5%`.",
    "larger_first": "Between equal claims, the list with more votes wins.",
    "list_votes": "A voter's single vote may go to a list instead of a person.",
    "quorum": "How many must take part: a number, or a share like `1/4`, `25%` or `>1/2`.",
    "quorum_by": "What the quorum counts. By default `heads`.",
    "quorum_of": "The base of the quorum's share. By default the `roll`, which in a meeting has those present.",
    "needs": "The share of the votes that a motion or a winner needs, like `>=2/3`. A motion's default is `>1/2`.",
    "of": "The base of `needs`. The default leaves out abstentions and blanks: `yes_no` for a motion, else `counted`.",
    "ties": "By default a `lot` decides. `open` leaves the seat open, and `decide` also allows a ruling.",
    "none_of_these": "The option that means electing nobody.",
    "count_by": "How a motion is counted. By default by `weight`. With `both`, it needs its majority in each.",
    "min_yes": "The yes votes that a motion needs besides its share: a number, or a share of all members like `8%`.",
    "abstention_ceiling": "The share of abstentions and blanks that leaves the question undecided, like `>1/2`.",
    "abstentions_of": "The base of `abstention_ceiling`. By default `took_part`.",
    "quota_required": "In `stv`, nobody is elected without reaching the quota.",
    "conditions": "Several majorities at once, in place of `needs`, `of`, `count_by` and `min_yes`.",
    "none_of_these_eliminated": "`irv`, `stv` and `meek` eliminate that option like a candidate.",
    "half_suffices": "The server sets it on a motion where exactly half meets a condition of at least half.",
    "limits": "Caps and reserved seats for sets of candidates.",
    "replacement": "How a seat is filled when somebody is passed over or leaves.",
    "terms": "One for each seat, like `2 years`, given out in the order of seating.",
    "seat_names": "An office for each seat, like `Deputy`, in place of `terms`.",
    "further_rounds": "Who stands in each round after this one, and what wins it.",
    "reserves": "How many of those next in line the result lists.",
    "things": "The options are not people, so they are chosen and hold no office.",
}


def rule_types() -> dict[str, type[msgspec.Struct]]:
    """Returns the type of `rules` by the name of the schema that has them."""
    question = _rules_type("QuestionRules", "They refer to options by name, or to one by its number.", int | str)
    contest = _rules_type("ContestRules", "They refer to a candidate by id.", str)
    return {"Question": question, "DraftContest": contest}


def _rules_type(name: str, note: str, option_type: Any) -> type[msgspec.Struct]:
    """Makes a struct with an optional field for each rule. `option_type` is for those that name one option."""
    declarations = {key: method.rules(Question("", key, [], 1)) for key, method in METHODS.items()}
    kinds = {rule: kind for rules in declarations.values() for rule, kind in rules.items()}
    types = {rule: int if isinstance(kind, range) else kind for rule, kind in kinds.items()}
    types |= _TYPES | dict.fromkeys(ANSWER_RULES, option_type)
    fields: list[Any] = []
    for rule in (*kinds, *CONDITIONS, *SEAT_RULES):
        methods = ", ".join(f"`{key}`" for key, rules in declarations.items() if rule in rules)
        scope = f" For {methods}." if methods else ""
        fields.append((rule, Annotated[types.get(rule, Any), doc(MEANINGS.get(rule, "") + scope)], UNSET))
    description = f"The rules of the count and the seats, as in docs/reference/counting.md. {note}"
    return msgspec.defstruct(name, fields, namespace={"__doc__": description})
