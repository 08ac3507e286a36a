"""One counted question, which can be counted again without some candidates, or with ties that were decided."""

import dataclasses
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from msgspec.structs import replace

from ..counting import count_question
from ..counting.conditions import rule_of
from ..counting.lot import Lot
from ..counting.method import Answer
from ..counting.result_types import Result, Round
from ..counting.traits import traits_of
from ..counting.verdict import judge_election
from ..counting.withdrawal import can_withdraw
from ..definitions.question import Question
from ..write_in import Marks
from .finishing_order import FinishingOrder, finishing_order

Ballots = Mapping[Marks, int] | Mapping[Answer, int]
"""The answers to one question, each with its votes."""


class BallotsNeeded(Exception):
    """The decision takes a recount, and the ballots were not given."""


class Preference(NamedTuple):
    """A tie that was decided: these options come `ahead` of those `behind`."""

    ahead: frozenset[int]
    behind: frozenset[int]


@dataclass(frozen=True)
class Contest:
    """`result` is the signed count, and `lot` the one that it was made with. Recounts need the `ballots`.

    `lacks_quorum`: its meeting had no quorum, and needs one to decide. `nominee`: the person whom a motion elects.
    """

    question: Question
    result: Result
    lot: Lot
    ballots: Ballots | None = None
    lacks_quorum: bool = False
    nominee: str = field(default="", kw_only=True)
    _orders: dict[tuple[frozenset[int], tuple[Preference, ...]], FinishingOrder] = field(default_factory=dict)

    @property
    def binding_result(self) -> Result:
        return self.result | {"verdict": "no_quorum"} if self.lacks_quorum else self.result

    def order(self, without: frozenset[int] = frozenset(), decided: tuple[Preference, ...] = ()) -> FinishingOrder:
        """The finishing order as if these options had withdrawn. Each is counted once. Raises BallotsNeeded."""
        if (without, decided) not in self._orders:
            lot = _rearranged(self.lot, decided)
            result = self._recount(without, lot, decided) if without or decided else self.binding_result
            order = finishing_order(self.question, result, lot, self._continued(without, lot))
            if without and traits_of(self.question.method).transfers:
                order = dataclasses.replace(order, recounted=result["rounds"][-1]["votes"], recount=result)
            self._orders[without, decided] = order
        return self._orders[without, decided]

    def count_by_lot(self, without: frozenset[int], lot: Lot) -> tuple[Result, Result | None]:
        """The count in which this lot breaks every tie, and its continuation for STAR. Raises BallotsNeeded."""
        if not without and lot == self.lot and self.result.get("verdict") != "tied":
            return self.result, self._continued(without, lot)
        question = replace(self.question, rules=self.question.rules | {"ties": "lot"})
        return self._judged(question, self._count(self.question, without, lot)), self._continued(without, lot)

    def _continued(self, without: frozenset[int], lot: Lot) -> Result | None:
        if not traits_of(self.question.method).has_finalists or self.ballots is None:
            return None
        everybody = replace(self.question, rules=self.question.rules | {"seats": len(self.question.options)})
        return self._count(everybody, without, lot)

    def _recount(self, without: frozenset[int], lot: Lot, decided: Sequence[Preference]) -> Result:
        counted = self._count(self.question, without, lot)
        counted["rounds"] = [_settled(entry, decided) for entry in counted["rounds"]]
        return self._judged(self.question, counted)

    def _judged(self, question: Question, counted: Result) -> Result:
        if "decimals" in self.result:
            counted["decimals"] = self.result["decimals"]
        is_of_counted = rule_of(self.question, "of") == "counted"
        whole = counted["ballots"] - counted["blank"] if is_of_counted else self.result["whole"]
        return judge_election(question, counted, whole)

    def _count(self, question: Question, without: frozenset[int], lot: Lot) -> Result:
        if self.ballots is None:
            raise BallotsNeeded
        withdrawn = {option for option in without if can_withdraw(question, option)}
        withdrawn.update(self.result["withdrawn"]["options"] if "withdrawn" in self.result else ())
        decimals, conditions = self.result.get("decimals", 0), self.result.get("conditions", ())
        return count_question(question, self.ballots.items(), lot, withdrawn, decimals, conditions)


def _rearranged(lot: Lot, decided: Sequence[Preference]) -> Lot:
    """The lot in which the options of each decided tie have changed places as it was decided."""
    for ahead, behind in decided:
        tied = iter(sorted((option for option in lot if option in ahead | behind), key=behind.__contains__))
        lot = tuple(next(tied) if option in ahead | behind else option for option in lot)
    return lot


def _settled(entry: Round, decided: Sequence[Preference]) -> Round:
    """The round whose tie by lot is only between those whom no decision has parted."""
    if "tie" not in entry or entry["tie"]["broken_by"] != "lot":
        return entry
    tie = entry["tie"]
    chosen, others = tie["chosen"], [option for option in tie["options"] if option not in tie["chosen"]]
    first, second = (others, chosen) if set(chosen) <= set(entry["eliminated"]) else (chosen, others)
    pairs = [(a, b) for a in first for b in second if not any(a in ahead and b in behind for ahead, behind in decided)]
    if not (tied := sorted({option for pair in pairs for option in pair})):
        return entry | {"tie": tie | {"broken_by": "ruling"}}
    return entry | {"tie": tie | {"options": tied, "chosen": [option for option in chosen if option in tied]}}
