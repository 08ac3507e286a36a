"""Fills the seats of one question: it walks down the finishing order, and seats each candidate who fits.

A seat that is given stays given until its holder leaves. So every vacancy is filled by a new walk from the top, in
which those who remain are already seated.
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Literal

import msgspec
from msgspec.structs import replace

from ...counting.conditions import rule_of
from ...counting.result_types import VerdictName
from ...counting.seat_rules import SeatLimit, candidates_of, is_recounted, limits_of, terms_of
from ..contest import BallotsNeeded, Contest, Preference
from ..decision_types import Departure, FurtherCount, OpenTie, PassedOver, Seat
from ..finishing_order import VOID, FinishingOrder, Tiers

OtherOffice = Callable[[str], str | None]
"""The office that keeps a candidate from taking this one, if there is any."""

_AWAITS_VOTE: Literal["awaits a new vote"] = "awaits a new vote"


@dataclass
class _Round:
    number: int
    contest: Contest
    decided: tuple[Preference, ...] = ()
    names: dict[int, str] = field(init=False)

    def __post_init__(self) -> None:
        self.names = candidates_of(self.contest.question)

    @property
    def ties(self) -> str:
        return rule_of(self.contest.question, "ties")

    def options(self, is_meant: Callable[[str], object]) -> frozenset[int]:
        return frozenset(option for option, name in self.names.items() if is_meant(name))

    def tiers(self, tiers: Tiers) -> list[list[str]]:
        """By name, and parted where a tie was decided."""
        for ahead, behind in self.decided:
            parted: Tiers = []
            for tier in tiers:
                first, rest = [o for o in tier if o in ahead], [o for o in tier if o not in ahead]
                parted += [first, rest] if first and behind.intersection(rest) else [tier]
            tiers = parted
        return [[self.names[option] for option in tier] for tier in tiers]


class Seating:
    """The seats of one question, through all its rounds and rulings. Call `fill` after every change."""

    def __init__(self, contest: Contest) -> None:
        self.question = contest.question
        self.passed_over: dict[str, PassedOver] = {}
        self.recounts: list[FurtherCount] = []
        self._is_seated_by_lot = False
        self._rounds = [_Round(1, contest)]
        self._limits = {limit.name: limit for limit in limits_of(self.question)}
        self._slots: list[Seat | Literal["awaits a new vote"] | None] = [None] * self.question.seats
        self._departed: set[str] = set()
        self._predecessors: list[str] = []
        self._seated_level: list[list[str]] = []  # Tied candidates who all got a seat, where a ruling may order them,
        self._drawn_level: list[list[str]] = []  # and where the lot does.
        self._tie: OpenTie | None = None
        self._shortfall: VerdictName | None = None

    # -- what it has come to

    @property
    def seats(self) -> list[Seat]:
        terms = terms_of(self.question)
        held = [(place, slot) for place, slot in enumerate(self._slots) if isinstance(slot, Seat)]
        return [replace(seat, term=terms[place]) if terms else seat for place, seat in held]

    @property
    def holders(self) -> list[str]:
        return [slot.name for slot in self._slots if isinstance(slot, Seat)]

    @property
    def verdict(self) -> VerdictName | Literal["new_vote"]:
        if _AWAITS_VOTE in self._slots:
            return "new_vote"
        if self._tie:
            return "tied"
        if None in self._slots and self._shortfall and self._shortfall != "nobody":
            return self._shortfall
        return "elected" if self.holders else "nobody"

    @property
    def tie(self) -> OpenTie | None:
        """The tie that keeps seats open, or else one that a ruling may decide for the sake of the terms."""
        seats = {seat.name: seat for seat in self.seats}
        for tied in self._seated_level if not self._tie else ():
            if len({seats[name].term for name in tied if name in seats}) > 1:
                candidates = [name for name in tied if name in seats]
                return OpenTie(candidates, 0, decidable=True, round=seats[candidates[0]].round, about="terms")
        return self._tie

    @property
    def by_lot(self) -> bool:
        """Whether the lot gave somebody a seat, or another term than a candidate with whom they were tied."""
        terms = ({seat.term for seat in self.seats if seat.name in tied} for tied in self._drawn_level if tied[1:])
        return self._is_seated_by_lot or any(len(own) > 1 for own in terms)

    @property
    def order(self) -> list[list[str]]:
        """The finishing order of the first round."""
        first = self._rounds[0]
        return first.tiers(first.contest.order().tiers)

    def reserves(self, other_office: OtherOffice) -> list[str]:
        """Those next in line. After a recount somebody else may come first, and may meet a threshold only then."""
        names: list[str] = []
        for current in reversed(self._rounds):
            order = current.contest.order()
            may_gain = is_recounted(current.contest.question) and order.shortfall not in VOID
            names += [name for tier in current.tiers(order.tiers if may_gain else order.qualified) for name in tier]
            if order.shortfall and not may_gain:
                break
        unavailable = {*self.holders, *self._departed}
        return [name for name in dict.fromkeys(names) if name not in unavailable and not other_office(name)]

    # -- what happens after the count

    def add_round(self, contest: Contest) -> None:
        """A further round fills the seats that are open. Its limits may add candidates to those of the same name."""
        self._rounds.append(_Round(len(self._rounds) + 1, contest))
        self._slots = [None if slot == _AWAITS_VOTE else slot for slot in self._slots]
        for limit in limits_of(contest.question):
            known = self._limits.setdefault(limit.name, limit)
            self._limits[limit.name] = replace(known, candidates=list({*known.candidates, *limit.candidates}))

    def accept(self, name: str) -> None:
        if (place := self._place_of(name)) is not None and isinstance(seat := self._slots[place], Seat):
            self._slots[place] = replace(seat, accepted=True)

    def depart(self, name: str, why: Departure, *, new_vote: bool) -> None:
        self._departed.add(name)
        self.vacate(PassedOver(name, why), new_vote=new_vote)

    def vacate(self, leaver: PassedOver, *, new_vote: bool = False) -> None:
        """The successor of somebody who resigns serves the rest of that term. Otherwise the others move up."""
        self.passed_over[leaver.name] = leaver
        if (place := self._place_of(leaver.name)) is None:
            return
        self._predecessors += [] if new_vote else [leaver.name]
        del self._slots[place]
        vacancy = _AWAITS_VOTE if new_vote else None
        self._slots.insert(place if leaver.reason == "resigned" else len(self._slots), vacancy)

    def decide_tie(self, tied: Sequence[str], chosen: Sequence[str]) -> None:
        """It has no effect unless exactly these are tied, and a ruling may decide that."""
        tie = self.tie
        if not (tie and tie.decidable and set(tied) == set(tie.candidates) and set() < set(chosen) < set(tied)):
            return
        first, rest = [n for n in tie.candidates if n in chosen], [n for n in tie.candidates if n not in chosen]
        if tie.seats:
            current = self._rounds[tie.round - 1]
            current.decided += (Preference(current.options(first.__contains__), current.options(rest.__contains__)),)
            return
        seats = {slot.name: slot for slot in self._slots if isinstance(slot, Seat)}
        moved = (seats[name] for name in first + rest)
        self._slots = [next(moved) if isinstance(slot, Seat) and slot.name in tied else slot for slot in self._slots]
        self._seated_level = [first, rest, *(level for level in self._seated_level if first[0] not in level)]

    def _place_of(self, name: str) -> int | None:
        return next((at for at, slot in enumerate(self._slots) if isinstance(slot, Seat) and slot.name == name), None)

    # -- the walk

    def fill(self, other_office: OtherOffice) -> None:
        """The latest round comes first. An earlier one counts only if its successor has run out of candidates."""
        self._tie = self._shortfall = None
        standing = set(self._rounds[-1].names.values())
        for name in self._rounds[0].names.values():  # This explains who is missing from a further round.
            if name not in standing and (office := other_office(name)):
                self.passed_over.setdefault(name, PassedOver(name, "other_office", office))
        for current in reversed(self._rounds):
            if None in self._slots and not (self._tie or self._shortfall):
                self._fill_from(current, other_office)

    def _fill_from(self, current: _Round, other_office: OtherOffice) -> None:
        question = current.contest.question
        recounts = is_recounted(question)
        left_out = current.options(self._departed.__contains__) if recounts else frozenset()
        while True:
            order = self._order(current, left_out)
            self._note_dropped(current, order)
            skipped = set[str]()
            for tier in _leading(current.tiers(order.qualified), question.seats if recounts else len(current.names)):
                vacancies = self._slots.count(None)
                skipped |= self._seat_tier(current, tier, other_office)
                if order.recounted and self._slots.count(None) < vacancies:
                    self._note_recount(current, order, left_out)
                if self._tie or None not in self._slots:
                    return
            tied = [current.names[option] for option in order.open_tie]
            unfit = {name for name in tied if name in self._departed or self._is_passed_over(name, other_office)}
            more = current.options((unfit | skipped if recounts else unfit).__contains__) - left_out
            if not more:
                break
            left_out |= more
        if order.is_partial:
            raise BallotsNeeded
        self._shortfall = order.shortfall
        if contenders := [name for name in tied if name not in self.holders]:
            self._tie = OpenTie(contenders, self._slots.count(None), current.ties == "decide", current.number)

    def _order(self, current: _Round, left_out: frozenset[int]) -> FinishingOrder:
        order = current.contest.order()
        if order.shortfall in VOID:
            return order
        if {option for tier in order.tiers for option in tier} <= left_out and not order.is_partial:
            return FinishingOrder([], [])
        order = current.contest.order(left_out)
        return current.contest.order(left_out, current.decided) if order.open_tie else order

    def _note_dropped(self, current: _Round, order: FinishingOrder) -> None:
        for option, reason in sorted(order.dropped.items()):
            if option in current.names and current.names[option] not in self.holders:
                self.passed_over.setdefault(current.names[option], PassedOver(current.names[option], reason))

    def _note_recount(self, current: _Round, order: FinishingOrder, left_out: frozenset[int]) -> None:
        final = {name: order.recounted[str(at)] for at, name in current.names.items() if str(at) in order.recounted}
        without, decimals = [current.names[at] for at in sorted(left_out)], current.contest.result.get("decimals", 0)
        recount = FurtherCount(without, list(final), list(final.values()), decimals, current.number, order.recount)
        if recount not in self.recounts:
            self.recounts.append(recount)

    def _seat_tier(self, current: _Round, tier: Sequence[str], other_office: OtherOffice) -> set[str]:
        """Seats tied candidates, unless it matters who comes first and no lot may say. Returns those passed over."""
        waiting = [name for name in tier if name not in self._departed and name not in self.holders]
        fitting = [name for name in waiting if not self._is_passed_over(name, other_office)]
        is_contested = not self._all_fit(fitting)
        if is_contested and current.ties != "lot":
            self._tie = OpenTie(fitting, self._slots.count(None), current.ties == "decide", current.number)
            return set()
        self._is_seated_by_lot |= is_contested
        (self._seated_level if current.ties == "decide" else self._drawn_level).append(fitting)
        for name in fitting:
            if None in self._slots and not self._is_passed_over(name, other_office):
                self.passed_over.pop(name, None)
                predecessor = self._predecessors.pop(0) if self._predecessors else None
                self._slots[self._slots.index(None)] = Seat(name, round=current.number, replaces=predecessor)
        return set(waiting) - set(self.holders)

    def _all_fit(self, names: Sequence[str]) -> bool:
        if len(names) > self._slots.count(None):
            return False
        return not any(self._obstacle(name, {*self.holders, *names[:place]}) for place, name in enumerate(names))

    def _is_passed_over(self, name: str, other_office: OtherOffice) -> bool:
        """It also records why."""
        if name in self.holders:
            return False
        office = other_office(name)
        why = PassedOver(name, "other_office", office) if office else self._obstacle(name, set(self.holders))
        if why:
            self.passed_over[name] = why
        return bool(why)

    def _obstacle(self, name: str, seated: set[str]) -> PassedOver | None:
        return obstacle(name, seated, self._limits.values(), len(self._slots))


def obstacle(name: str, seated: set[str], limits: Collection[SeatLimit], seats: int) -> PassedOver | None:
    """The limit that keeps a candidate from joining those `seated`."""
    for limit in limits:
        if limit.at_most is not msgspec.UNSET and name in limit.candidates and _held(limit, seated) >= limit.at_most:
            return PassedOver(name, "limit", limit.name)
    seated = seated | {name}
    unmet = {limit.name: limit.at_least - _held(limit, seated) for limit in limits if limit.at_least}
    unmet = {reserved: missing for reserved, missing in unmet.items() if missing > 0}
    if sum(unmet.values()) > seats - len(seated):
        return PassedOver(name, "reserved", ", ".join(unmet))
    return None


def _held(limit: SeatLimit, seated: set[str]) -> int:
    return len(seated.intersection(limit.candidates))


def _leading(tiers: Sequence[list[str]], places: int) -> Iterator[list[str]]:
    """The tiers that begin within the first places."""
    for tier in tiers:
        if places > 0:
            yield tier
        places -= len(tier)
