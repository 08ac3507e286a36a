"""The courses of a round's count: one if the lot breaks ties, or else one for each way in which they can fall."""

from collections.abc import Iterable, Iterator, Sequence, Set
from dataclasses import dataclass, replace
from decimal import Decimal
from itertools import groupby, islice
from typing import NamedTuple

from ..counting.conditions import has_simple_majority, rule_of
from ..counting.lot import Lot
from ..counting.result_types import DropReason, Result, Round, VerdictName
from ..counting.seat_rules import candidates_of, is_recounted
from ..counting.traits import traits_of
from .contest import Contest
from .finishing_order import VOID, FinishingOrder, finishing_order
from .ties import Draw, Tier, TieRuling, among, split


def most_courses(options: int) -> int:
    """The work of one count grows with the square of its options."""
    return min(128, 400_000 // options**2)


@dataclass(frozen=True)
class Course:
    """A `FinishingOrder` by name, from this `result` of a count `without` some candidates, after these `draws`.

    `untried_ties`: the count has more courses than the rules try.
    """

    qualified: list[Tier]
    unqualified: list[Tier]
    shortfall: VerdictName | None
    is_partial: bool
    dropped: dict[str, DropReason]
    even_split: Tier
    result: Result
    without: list[str]
    draws: tuple[Draw, ...]
    untried_ties: bool = False

    @property
    def tiers(self) -> list[Tier]:
        return self.qualified + self.unqualified


class _Pick(NamedTuple):
    """In this round of counting, the lot puts one `option` last or first among those `tied`."""

    round: int
    tied: list[int]
    option: int
    is_last: bool


class VotingRound:
    """One round of a contest, with the rulings on its ties."""

    def __init__(self, number: int, contest: Contest) -> None:
        self.number, self.contest, self.question = number, contest, contest.question
        default = self.question.rules.get("default_option")
        self.names = {option: name for option, name in candidates_of(self.question).items() if name != default}
        self.withdrawn = self.named(contest.result["withdrawn"]["options"] if "withdrawn" in contest.result else ())
        self.ties, self.recounts = rule_of(self.question, "ties"), is_recounted(self.question)
        self.is_void = contest.binding_result.get("verdict") in VOID
        self.rulings: list[TieRuling] = []
        self._options = {name: option for option, name in self.names.items() if name not in self.withdrawn}
        self._courses: dict[tuple[frozenset[int], int], list[Course]] = {}

    def named(self, options: Iterable[int]) -> Tier:
        return tuple(self.names[option] for option in options if option in self.names)

    def tiers(self, tiers: Iterable[Iterable[int]]) -> list[Tier]:
        return split(filter(None, map(self.named, tiers)), self.rulings)

    def courses(self, left_out: Set[str] = frozenset()) -> list[Course]:
        """Of the count as if these candidates had withdrawn. Raises BallotsNeeded."""
        without = frozenset(option for name, option in self._options.items() if name in left_out)
        key = without, len(self.rulings)
        if key not in self._courses:
            self._courses[key] = list(self._count(without))
        return self._courses[key]

    def _count(self, without: frozenset[int]) -> Iterator[Course]:
        contest, method = self.contest, self.question.method
        if self.is_void or (traits_of(method).independent_totals and not self.recounts and self._options):
            yield self._course(contest.order(), contest.result, without)
        elif len(without) == len(self._options):
            yield self._course(FinishingOrder([], []), contest.result, without)
        elif self.ties != "lot" and traits_of(method).in_rounds:
            yield from self._every_course(without)
        elif without:
            result, continued = contest.count_by_lot(without, contest.lot)
            yield self._course(finishing_order(self.question, result, contest.lot, continued), result, without)
        else:
            yield self._course(contest.order(), contest.result, without)

    def _course(
        self, order: FinishingOrder, result: Result, without: frozenset[int], picks: Sequence[_Pick] = ()
    ) -> Course:
        left_out = self.named(sorted(without))
        standing = self._options.keys() - left_out
        return Course(
            qualified=among(self.tiers(order.qualified), standing),
            unqualified=among(self.tiers(order.unqualified), standing),
            shortfall=order.shortfall or ("none_of_these" if order.dropped else None),
            is_partial=order.is_partial,
            dropped={self.names[option]: reason for option, reason in sorted(order.dropped.items())},
            even_split=self._even_split(result) if order.shortfall == "no_majority" else (),
            result=result,
            without=list(left_out),
            draws=tuple(Draw(self.number, self.named(pick.tied), self.named([pick.option])) for pick in picks),
        )

    def _even_split(self, result: Result) -> Tier:
        question = self.question
        if (
            question.seats > 1
            or question.rules.get("ties") not in ("lot", "decide")
            or not has_simple_majority(question)
        ):
            return ()
        last, whole = result["rounds"][-1], result["whole"]
        halves = self.named(at for at in self.contest.lot if 2 * int(last["votes"].get(str(at), 0)) == whole)
        return halves if len(halves) == 2 and last["threshold"] == whole // 2 + 1 else ()

    def _every_course(self, without: frozenset[int]) -> list[Course]:
        """Those that depart least from the published lot come first, in case there are too many."""
        queue, most = [list[_Pick]()], most_courses(len(self.question.candidates))
        courses: list[Course] = []
        for given in islice(queue, most):
            course, picks = self._follow(without, given)
            courses.append(course)
            others = (
                [*picks[:at], picks[at]._replace(option=option)]
                for at in reversed(range(len(given), len(picks)))
                for option in picks[at].tied
                if option != picks[at].option
            )
            queue += islice(others, most + 1 - len(queue))
        return [replace(course, untried_ties=len(queue) > most) for course in courses]

    def _follow(self, without: frozenset[int], given: Sequence[_Pick]) -> tuple[Course, list[_Pick]]:
        """The course that begins with these picks, and then follows the rulings and the lot."""
        first, last = ([pick.option for pick in given if pick.is_last == side] for side in (False, True))
        lot = (*first, *(option for option in self.contest.lot if option not in first + last), *reversed(last))
        result, continued = self.contest.count_by_lot(without, lot)
        find = _star_picks if traits_of(self.question.method).has_finalists else _transfer_picks
        picks: list[_Pick] = []
        for pick in find(continued or result, tuple(option for option in lot if option in self.names)):
            end = -1 if pick.is_last else 0
            tied = [self._options[name] for name in self.tiers([sorted(pick.tied, key=self.contest.lot.index)])[end]]
            if pick.option not in tied:
                return self._follow(without, [*picks, pick._replace(option=tied[end])])
            picks.append(pick._replace(tied=tied))
        order = _without_lot(finishing_order(self.question, result, self.contest.lot, continued), result)
        return self._course(order, _with_rulings(result, picks), without, picks), picks


def is_drawn(entry: Round) -> bool:
    return "tie" in entry and entry["tie"]["broken_by"] == "lot"


def _transfer_picks(result: Result, lot: Lot) -> Iterator[_Pick]:
    rounds = result["rounds"]
    for entry in filter(is_drawn, rounds):
        [picked] = entry["tie"]["chosen"]
        history = (
            []
            if traits_of(result["method"]).quota == "falling"
            else [past["votes"] for past in rounds[: entry["round"]]]
        )
        tied = [
            option
            for option in entry["tie"]["options"]
            if option in lot and all(votes[str(option)] == votes[str(picked)] for votes in history)
        ]
        has_votes = any(Decimal(other["votes"].get(str(option), 0)) for option in tied for other in rounds)
        if len(tied) > 1 and (has_votes or set(tied) & set(result["winners"])):
            yield _Pick(entry["round"], tied, picked, picked in entry["eliminated"])


def _star_picks(result: Result, lot: Lot) -> Iterator[_Pick]:
    """The lot only ever parts candidates with equal points."""
    points, settled = result["rounds"][0]["votes"], set[int]()
    for entry in result["rounds"]:
        if is_drawn(entry):
            level = points[str(entry["tie"]["options"][0])]
            tied = [option for option in lot if points.get(str(option)) == level and option not in settled]
            settled.update(tied)
            yield from (_Pick(entry["round"], tied[at:], tied[at], False) for at in range(len(tied) - 1))
        settled.update(entry["elected"])


def _without_lot(order: FinishingOrder, result: Result) -> FinishingOrder:
    """The order whose tiers are the ties that no draw has broken. Meek orders equal winners without noting a draw."""
    if traits_of(result["method"]).has_finalists:
        return replace(order, qualified=[[option] for tier in order.qualified for option in tier])
    if traits_of(result["method"]).quota != "falling":
        return order
    elected = {at: (entry["round"], entry["votes"][str(at)]) for entry in result["rounds"] for at in entry["elected"]}
    winners = [list(tier) for _, tier in groupby(result["winners"], key=elected.get)]
    return replace(order, qualified=winners + [tier for tier in order.qualified if tier[0] not in result["winners"]])


def _with_rulings(result: Result, picks: Sequence[_Pick]) -> Result:
    """The result that says which of its ties a ruling broke."""
    if not (ruled := {pick.round for pick in picks if len(pick.tied) == 1}):
        return result
    rounds = [
        entry | {"tie": entry["tie"] | {"broken_by": "ruling"}} if entry["round"] in ruled and "tie" in entry else entry
        for entry in result["rounds"]
    ]
    return result | {"rounds": rounds}
