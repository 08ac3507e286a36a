"""The count of a question from which candidates have withdrawn.

The method counts the question without them, and the result gets the ballot's numbers back. So they are in no round. It
also has `withdrawn`: these `options`, and the `votes` of the ballots that mark nobody else.

Those ballots are blank, except where a winner may need a majority of the votes. Their voters did vote, so there they
stay part of the whole (docs/reference/counting-ballots.md).
"""

from collections.abc import Callable, Iterable, Mapping, Sequence, Set
from typing import Any, cast

from msgspec import to_builtins
from msgspec.structs import replace

from ..definitions.question import Question, Rules
from .irv import OVERVOTED, SKIPPED
from .list_rules import lists_among
from .lot import Lot
from .method import Answer, Form, Method, Result, is_blank
from .seat_rules import label_rule, limits_among, limits_of, read_rule, terms_of
from .traits import traits_of

Withdrawn = Mapping[int, Set[int]]
"""The numbers of the candidates who have withdrawn, by the number of their question."""

_NAMING_AN_OPTION = ("none_of_these", "drop_in_round_1")


def can_withdraw(question: Question, option: int) -> bool:
    """The answers to a motion are no candidates, and nor are "none of these", a default option or all other names."""
    is_listed = 0 <= option < len(question.options) + len(question.declared)
    if not is_listed or question.candidates[option] == question.rules.get("default_option"):
        return False
    return not traits_of(question.method).is_motion and option not in map(question.rules.get, _NAMING_AN_OPTION)


def without_candidates(question: Question, names: Set[str]) -> Question | None:
    """The question for a new ballot, on which these candidates no longer stand. None if no candidate is left on it."""
    listed = [*question.options, *question.declared]
    standing = [option for option, name in enumerate(listed) if name not in names or not can_withdraw(question, option)]
    if len(standing) == len(listed):
        return question
    remaining = _among(question, {option: place for place, option in enumerate(standing)})
    candidates = sum(can_withdraw(question, option) for option in standing)
    if not (candidates and remaining.options):
        return None
    traits = traits_of(question.method)
    seats = question.seats if traits.has_lists else min(question.seats, candidates)
    rules = remaining.rules | rules_among(question, {listed[option] for option in standing}, seats)
    return replace(
        remaining,
        max_choices=question.max_choices if traits.repeats_marks else min(question.max_choices, remaining.lines),
        rules={rule: value for rule, value in rules.items() if value not in ([], {})},
        about=[about for option, about in enumerate(question.about) if option in standing],
    )


def rules_among(question: Question, standing: set[str], seats: int, seated: Set[str] = frozenset()) -> Rules:
    """The rules that change when only those `standing` compete for these `seats`. An empty one no longer applies."""
    ratios = read_rule(question, "ratios", dict[str, int | str], {})
    return ({"seats": seats} if seats != question.seats else {}) | {
        "limits": to_builtins(limits_among(limits_of(question), standing, set(seated), seats)),
        label_rule(question): terms_of(question)[:seats],
        "ratios": {name: ratio for name, ratio in ratios.items() if name in standing},
        "points": read_rule(question, "points", list[int], [])[: len(standing)],
        "lists": to_builtins(lists_among(question, standing)),
    }


def count_without(
    method: Method, question: Question, ballots: Iterable[tuple[Answer, int]], lot: Lot, withdrawn: Set[int]
) -> Result:
    """As `method.count`."""
    standing = [option for option in range(len(question.candidates)) if option not in withdrawn]
    places = {option: place for place, option in enumerate(standing)}
    remaining, lost = [], 0
    if traits_of(question.method).keeps_spoilt_ranks:
        # The rank is not skipped. It goes to an option that is not in the count, like one that was eliminated.
        marks = {mark: places.get(mark, len(places) + mark) for mark in range(len(question.candidates))}
        renumber, void = (marks | {SKIPPED: SKIPPED, OVERVOTED: OVERVOTED}).__getitem__, {SKIPPED, *withdrawn}
        for answer, weight in ballots:
            lost += weight if void.issuperset(answer) and not is_blank(answer) else 0
            remaining.append((tuple(map(renumber, answer)), weight))
    else:
        for answer, weight in ballots:
            rest = _without(method, answer, places)
            lost += weight if is_blank(rest) and not is_blank(answer) else 0
            remaining.append((rest, weight))
    drawn = tuple(places[option] for option in lot if option in places)
    counted = _renumbered(method.count(_among(question, places), remaining, drawn), question, standing)
    if traits_of(question.method).ticks:
        counted["blank"] -= lost
    return counted | {"withdrawn": {"options": sorted(withdrawn), "votes": lost}}


def _without(method: Method, answer: Answer, places: Mapping[int, int]) -> Answer:
    if method.form is Form.LIST:
        return tuple(places.get(mark, mark) for mark in answer if mark < 0 or mark in places)
    return tuple(number for option, number in enumerate(answer) if option in places)


def _among(question: Question, places: Mapping[int, int]) -> Question:
    moved = {rule: places[question.number(rule)] for rule in _NAMING_AN_OPTION if rule in question.rules}
    return replace(
        question,
        options=[name for option, name in enumerate(question.options) if option in places],
        declared=[name for option, name in enumerate(question.declared, len(question.options)) if option in places],
        rules=question.rules | moved,
    )


def _renumbered(counted: Result, question: Question, standing: Sequence[int]) -> Result:
    """Tables with a line for each option get an empty one for each who has withdrawn."""

    def listed(places: Iterable[int]) -> list[int]:
        return [standing[place] for place in places]

    def keyed(figures: Mapping[str, Any]) -> dict[str, Any]:
        return {str(standing[int(place)]): figure for place, figure in figures.items()}

    def padded(lines: Sequence[Any], empty: Any) -> list[Any]:
        known = dict(zip(standing, lines, strict=True))
        return [known.get(option, empty) for option in range(len(question.options))]

    def square(rows: Sequence[Sequence[Any]], empty: Any) -> list[Any]:
        return padded([padded(row, empty) for row in rows], [empty] * len(question.options))

    def renumbered(part: Mapping[str, Any]) -> dict[str, Any]:
        return {name: fields[name](value) if name in fields else value for name, value in part.items()}

    fields: dict[str, Callable[[Any], Any]] = {
        **dict.fromkeys(("winners", "elected", "eliminated", "surplus", "finalists", "options", "chosen"), listed),
        **dict.fromkeys(("votes", "keep", "dropped"), keyed),
        "rounds": lambda rounds: list(map(renumbered, rounds)),
        "tie": renumbered,
        "pairwise": lambda rows: square(rows, 0),
        "paths": lambda rows: square(rows, [0, 0]),
        "grades": lambda rows: padded(rows, [0] * len(question.grades)),
        "majority": lambda rows: rows and padded(rows, {"grade": len(question.grades) - 1, "above": 0, "below": 0}),
    }
    return cast("Result", renumbered(counted))
