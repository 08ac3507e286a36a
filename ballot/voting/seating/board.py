"""The seats of one contest as a row of slots, each with its term."""

from collections.abc import Sequence
from copy import copy
from dataclasses import dataclass, field
from typing import Literal

from .decision_types import FurtherCount, PassedOver, Seat
from .ties import Tier, among, common_tiers, members
from .walk import WalkOutcome

AWAITING: Literal["awaits a new vote"] = "awaits a new vote"


def _key(recount: FurtherCount) -> tuple[int | str, ...]:
    return recount.round, *recount.without


@dataclass
class Board:
    """A slot is None while it is vacant. The holders in one of the `levels` are tied for their slots, and those in one
    of the tiers that were `drawn` got theirs by lot. `predecessors` have left, and have no successor yet.
    """

    terms: Sequence[str | None]
    slots: list[Seat | Literal["awaits a new vote"] | None]
    levels: list[Tier] = field(default_factory=list)
    drawn: list[Tier] = field(default_factory=list)
    predecessors: list[str] = field(default_factory=list)
    passed_over: dict[str, PassedOver] = field(default_factory=dict)
    recounts: list[FurtherCount] = field(default_factory=list)
    by_lot: bool = False
    untried_ties: bool = False

    @property
    def places(self) -> dict[str, int]:
        """The slot of each holder, in order."""
        return {slot.name: at for at, slot in enumerate(self.slots) if isinstance(slot, Seat)}

    @property
    def seats(self) -> list[Seat]:
        return [slot for slot in self.slots if isinstance(slot, Seat)]

    def differ_in_terms(self, names: Tier) -> bool:
        return len({self.terms[at] for name, at in self.places.items() if name in names}) > 1

    def possible_slots(self, outcomes: Sequence[WalkOutcome]) -> dict[str, set[int]]:
        """For each candidate whom some outcome seats."""
        possible: dict[str, set[int]] = {}
        for groups in {tuple(outcome.groups) for outcome in outcomes}:
            vacant = (at for at, slot in enumerate(self.slots) if slot is None)
            for group in groups:
                slots = [next(vacant) for _ in group]
                for name in group:
                    possible.setdefault(name, set()).update(slots)
        return possible

    def filled(self, outcomes: Sequence[WalkOutcome]) -> Board:
        """A new board, with all that these outcomes agree on."""
        board, first = Board(**{name: copy(value) for name, value in vars(self).items()}), outcomes[0]
        levels, possible = common_tiers([outcome.groups for outcome in outcomes]), self.possible_slots(outcomes)
        for name in sorted(members(levels), key=lambda name: min(possible[name])):
            predecessor = board.predecessors.pop(0) if board.predecessors else None
            seat = Seat(name, round=first.seated[name], replaces=predecessor)
            board.slots[board.slots.index(None, min(possible[name]))] = seat
        board.levels += levels
        board.drawn += first.drawn
        board.by_lot |= bool(levels) and any(outcome.by_lot for outcome in outcomes)
        board.untried_ties |= any(outcome.untried_ties for outcome in outcomes)
        for name, why in first.passed_over.items():
            if all(name in outcome.passed_over for outcome in outcomes):
                board.passed_over[name] = why
        for name in [*possible, *board.places]:
            board.passed_over.pop(name, None)
        shared = (own for own in first.undrawn if all(_key(own) in map(_key, way.undrawn) for way in outcomes))
        recounts = first.recounts if len(possible) == len(members(levels)) else shared
        board.recounts = list({_key(own): own for own in (*self.recounts, *recounts)}.values())
        return board

    def reorder(self, level: Tier, tiers: Sequence[Tier]) -> None:
        """The holders in a level take its slots in this order."""
        seats = {seat.name: seat for seat in self.seats}
        for at, name in zip(sorted(self.places[name] for name in level), members(tiers), strict=True):
            self.slots[at] = seats[name]
        self.levels = [part for other in self.levels for part in (tiers if other == level else [other])]

    def vacate(self, leaver: PassedOver, *, new_vote: bool, others_move_up: bool) -> None:
        """Unless the others move up, the successor gets this very slot."""
        staying = self.places.keys() - {leaver.name}
        if len(set(self.terms)) > 1:
            level = next(level for level in self.levels if leaver.name in level)
            self.reorder(level, [*among([level], staying), (leaver.name,)])
        self.levels = among(self.levels, staying)
        self.predecessors += [] if new_vote else [leaver.name]
        del self.slots[place := self.places[leaver.name]]
        self.slots.insert(len(self.slots) if others_move_up else place, AWAITING if new_vote else None)
