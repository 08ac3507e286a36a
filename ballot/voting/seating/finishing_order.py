"""The finishing order: all candidates of a count from first to last, and how far down a seat may be given.

Totals and grades rank directly, and Schulze goes on past the last seat. Instant runoff and STV list those elected, then
those still standing, then the eliminated, last first. STAR goes on past the last seat too, which takes the ballots.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from itertools import groupby, takewhile

from ..counting.conditions import conditions_of, meets_conditions, none_of
from ..counting.lot import Lot
from ..counting.majority import majority_value
from ..counting.result_types import DropReason, Figure, Result, VerdictName
from ..counting.schulze import layers
from ..counting.seat_rules import candidates_of
from ..counting.traits import traits_of
from ..definitions.question import Question

Tiers = list[list[int]]
"""Options from first to last. Those in one tier are tied, and stand in the order of the lot."""

VOID = ("no_quorum", "undecided")
"""The verdicts of a vote that decides nothing."""


@dataclass(frozen=True)
class FinishingOrder:
    """The `qualified` meet the question's thresholds, and `shortfall` says why the `unqualified` after them do not.

    `open_tie`: a tie in some round keeps the count from going on after the qualified. `is_partial`: the order of the
    others takes the ballots. `dropped`: the options that failed against Schulze's default option.
    `recounted`: the votes in the last round, if this order comes from a `recount` that transfers votes.
    """

    qualified: Tiers
    unqualified: Tiers
    shortfall: VerdictName | None = None
    open_tie: list[int] = field(default_factory=list)
    is_partial: bool = False
    dropped: dict[int, DropReason] = field(default_factory=dict)
    recounted: dict[str, Figure] = field(default_factory=dict)
    recount: Result | None = None

    @property
    def tiers(self) -> Tiers:
        return self.qualified + self.unqualified


def finishing_order(question: Question, result: Result, lot: Lot, continued: Result | None = None) -> FinishingOrder:
    """`continued`: for STAR, the same count with a seat for every option."""
    gone = result["withdrawn"]["options"] if "withdrawn" in result else ()
    standing = [option for option in lot if option in candidates_of(question) and option not in gone]
    if traits_of(question.method).has_finalists:
        order = _star_order(question, result, standing, continued)
    elif traits_of(question.method).transfers:
        order = _transfer_order(question, result, standing)
    else:
        order = _direct_order(question, result, standing)
    verdict = result.get("verdict")
    if verdict in VOID or result["ballots"] == result["blank"]:
        return FinishingOrder([], order.tiers, verdict if verdict in VOID else "nobody")
    if traits_of(question.method).in_rounds and verdict in ("tied", "none_of_these", "no_majority"):
        ties = [entry["tie"] for entry in result["rounds"] if "tie" in entry and entry["tie"]["broken_by"] == "open"]
        tied = [
            option for option in standing if option not in result["winners"] and ties and option in ties[0]["options"]
        ]
        return replace(_cut(order.tiers, result["winners"].__contains__, verdict), open_tie=tied)
    return order


def _cut(tiers: Tiers, qualifies: Callable[[int], bool], shortfall: VerdictName | None) -> FinishingOrder:
    qualified = list(takewhile(lambda tier: qualifies(tier[0]), tiers))
    return FinishingOrder(qualified, tiers[len(qualified) :], shortfall)


def _tiers(options: Iterable[int], are_tied: Callable[[int, int], bool]) -> Tiers:
    tiers: Tiers = []
    for option in options:
        if tiers and are_tied(tiers[-1][-1], option):
            tiers[-1].append(option)
        else:
            tiers.append([option])
    return tiers


def _direct_order(question: Question, result: Result, standing: Sequence[int]) -> FinishingOrder:
    """A candidate must do better than "none of these", if that meets the thresholds itself."""
    none = none_of(question)
    dropped = {int(option): reason for option, reason in result.get("dropped", {}).items()}
    options = [option for option in ([] if none is None else [none]) + list(standing) if option not in dropped]
    place, qualifies = _places(question, result, options)
    tiers = [list(tier) for _, tier in groupby(sorted((o for o in options if o != none), key=place), key=place)]
    if none in options and none is not None and qualifies(none):
        order = _cut(tiers, lambda option: place(option) < place(none), "none_of_these")
    else:
        order = _cut(tiers, qualifies, "no_majority" if conditions_of(question) else "nobody")
        order = order if order.unqualified else replace(order, shortfall=None)
    last = [option for option in standing if option in dropped]
    return replace(order, unqualified=order.unqualified + ([last] if last else []), dropped=dropped)


def _places(
    question: Question, result: Result, options: Sequence[int]
) -> tuple[Callable[[int], list[int]], Callable[[int], bool]]:
    """A key that sorts options from best to worst, and whether an option has the votes that a seat takes."""
    if "paths" in result:
        ranks = {option: [rank] for rank, tier in enumerate(layers(result["paths"], options)) for option in tier}
        return ranks.__getitem__, lambda _: True
    if "grades" in result:
        return {option: majority_value(result["grades"], option) for option in options}.__getitem__, lambda _: True
    entry = result["rounds"][0]
    votes, least = {option: int(entry["votes"][str(option)]) for option in options}, max(1, int(entry["threshold"]))
    qualified = {option for option in options if votes[option] >= least and meets_conditions(result, option)}
    return lambda option: [option not in qualified, -votes[option]], qualified.__contains__


def _transfer_order(question: Question, result: Result, standing: Sequence[int]) -> FinishingOrder:
    rounds, winners, none = result["rounds"], result["winners"], none_of(question)
    votes = {
        option: [Decimal(entry["votes"][str(option)]) for entry in rounds if str(option) in entry["votes"]]
        for option in ([] if none is None else [none]) + list(standing)
    }
    eliminated = {option for entry in rounds for option in entry["eliminated"]}

    def place(option: int) -> tuple[int, bool, list[Decimal]]:
        return -len(votes[option]), option in eliminated, [-figure for figure in reversed(votes[option])]

    def are_tied(first: int, second: int) -> bool:
        return all(a == b for a, b in zip(votes[first], votes[second], strict=False))

    losers = sorted((option for option in standing if option not in winners), key=place)
    tiers = _tiers(winners, are_tied) + _tiers(losers, are_tied)
    if "needs" in question.rules or question.rules.get("quota_required"):
        return _cut(tiers, winners.__contains__, "no_majority")

    def qualifies(option: int) -> bool:
        last = len(votes[option]) - 1
        bar = votes[none][last] if none is not None and last < len(votes[none]) else 0
        return option in winners or votes[option][-1] > bar

    order = _cut(tiers, qualifies, "nobody" if none is None else "none_of_these")
    return order if order.unqualified else replace(order, shortfall=None)


def _star_order(
    question: Question, result: Result, standing: Sequence[int], continued: Result | None
) -> FinishingOrder:
    winners, whole = result["winners"], continued or result
    drawn = [
        entry["tie"]["options"] for entry in whole["rounds"] if "tie" in entry and entry["tie"]["broken_by"] == "lot"
    ]

    def are_tied(first: int, second: int) -> bool:
        return any(first in tie and second in tie for tie in drawn)

    if continued is None:
        return FinishingOrder(_tiers(winners, are_tied), [], is_partial=len(winners) < len(standing))
    ranked, none = continued["winners"], none_of(question)
    further = [option for option in ranked if option in standing and option not in winners]
    without_points = [option for option in standing if option not in ranked and option not in winners]
    ahead = ranked[: ranked.index(none)] if none in ranked and none is not None else ranked
    before, after = [o for o in further if o in ahead], [o for o in further if o not in ahead]
    shortfall: VerdictName | None = "none_of_these" if none in ranked else "nobody" if without_points else None
    unqualified = _tiers(after, are_tied) + ([without_points] if without_points else [])
    return FinishingOrder(_tiers(winners, are_tied) + _tiers(before, are_tied), unqualified, shortfall)
