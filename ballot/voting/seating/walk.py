"""Walks down the finishing order and seats each candidate who fits, once for every way in which the ties can fall."""

from collections.abc import Hashable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass, field
from functools import cached_property
from itertools import takewhile

from ..counting.result_types import Result, VerdictName
from ..counting.traits import traits_of
from ..counting.verdict import swayed, without_lots
from .contest import BallotsNeeded
from .courses import Course, VotingRound, is_drawn
from .decision_types import FurtherCount, PassedOver
from .finishing_order import VOID
from .look_ahead import LookAhead
from .runoff import runoff_field
from .seat_limits import SeatLimits
from .ties import Draw, Tier, decisive_draw, leading, members, split

MOST_WAYS = 1000
"""The bound on the outcomes of one filling, and on the subsets of one tier that are tried."""
MOST_COUNTING = 40_000
"""The bound on the courses of one filling, each weighted by its number of candidates."""
VOTED_AGAIN = (*VOID, "no_majority")
"""The shortfalls after which the same candidates go to a further round."""


class TooManyWays(Exception):
    """The ties can fall in more ways than the rules try."""


@dataclass
class WalkStart:
    """What a walk starts from. It may fill the `vacant` seats, but not those `awaiting` a new vote.

    `offices` has everybody's other office, and the counts leave out those whose office is an `earlier` one.
    """

    rounds: Sequence[VotingRound]
    limits: SeatLimits
    holders: list[str]
    vacant: int
    awaiting: int
    out: Set[str]
    earlier: frozenset[str]
    offices: Mapping[str, str]
    _look_aheads: dict[frozenset[str], LookAhead] = field(default_factory=dict)
    _courses: dict[Hashable, list[tuple[Course, Draw]]] = field(default_factory=dict)
    _selections: dict[Hashable, list[Tier]] = field(default_factory=dict)

    @cached_property
    def available(self) -> list[str]:
        names = dict.fromkeys(name for voting in self.rounds for name in voting.names.values())
        barred = {*self.holders, *self.out, *self.offices}
        return [name for name in names if name not in barred]

    @cached_property
    def pool(self) -> frozenset[str]:
        """Those who might be reached. Leaving out the others from the start saves a second walk."""
        if not any(self.limits.least):
            return frozenset()
        hopeful = set[str]()
        for voting in self.rounds:
            courses = [] if voting.recounts else voting.courses(self.earlier)
            hopeless = [set(members(course.unqualified)) - set(course.even_split) for course in courses]
            hopeful |= set(voting.names.values()) - (hopeless[0].intersection(*hopeless) if hopeless else set[str]())
        return frozenset(hopeful.intersection(self.available))

    def look_ahead(self, pool: frozenset[str]) -> LookAhead:
        if pool not in self._look_aheads:
            self._look_aheads[pool] = LookAhead(self.limits, pool)
        return self._look_aheads[pool]

    def eligible(self, seated: Sequence[str], also: Sequence[str] = ()) -> list[str]:
        """Who could take a seat that is still open once these are `seated` too, were these others `also` available."""
        if len(seated) == self.vacant + self.awaiting:
            return []
        names = [*self.available, *also]
        ahead, board = self.look_ahead(frozenset(names)), [*self.holders, *seated]
        return [name for name in names if name not in seated and ahead.is_eligible(name, board)]

    def _places(self, voting: VotingRound) -> int:
        """A further round may have to fill more seats than it was held for."""
        return max(voting.question.seats, self.vacant + len(set(self.holders).intersection(voting.names.values())))

    def walked(self, voting: VotingRound, course: Course) -> list[Tier]:
        return leading(course.qualified, self._places(voting)) if voting.recounts else course.qualified

    def _kind(self, voting: VotingRound, course: Course) -> Hashable:
        """All that a walk can see of a course. Where a majority is missing, each course may give another field."""
        tiers = self.walked(voting, course)
        shortfall = course.shortfall if not voting.recounts or len(members(tiers)) < self._places(voting) else None
        return tuple(map(frozenset, tiers)), course.draws if shortfall == "no_majority" else shortfall

    def distinct_courses(self, voting: VotingRound, without: frozenset[str]) -> list[tuple[Course, Draw]]:
        """The first of each kind that a walk can tell apart."""
        if (voting, without) not in self._courses:
            kinds, ways = dict[Hashable, tuple[int, Course]](), []
            for course in voting.courses(without):
                ways.append((course.draws, kinds.setdefault(self._kind(voting, course), (len(kinds), course))[0]))
            self._courses[voting, without] = [(own, Draw(voting.number, (), at, ways)) for at, own in kinds.values()]
        return self._courses[voting, without]

    def selections(self, tier: Tier, seated: Tier, pool: frozenset[str]) -> list[Tier]:
        """The parts of a tier that some order of it would seat: those that fit, and cannot grow. Raises TooManyWays."""
        if (key := (tier, seated, pool)) not in self._selections:
            ahead, parts = self.look_ahead(pool), list[Tier]([()])
            for name in tier:
                with_room = (part for part in parts if len(seated) + len(part) < self.vacant)
                parts += [
                    (*part, name) for part in with_room if not ahead.obstacle(name, [*self.holders, *seated, *part])
                ]
                if len(parts) > MOST_WAYS:
                    raise TooManyWays
            smaller = {part[:at] + part[at + 1 :] for part in parts for at in range(len(part))}
            self._selections[key] = [part for part in parts if part not in smaller]
        return self._selections[key]


@dataclass
class WalkOutcome:
    """The end of one walk. `seated` has the round that elected each, and `groups` has them by tier.

    `drawn` are the tiers that the lot put in order. `end` is the last round and course that the walk took. `runoff` is
    the field of the next round, and `level` those in it who are tied for its last place. `stopped_at` is the tie at
    which a walk was cut short. `undrawn` has the `recounts` with their ties left open.
    """

    seated: dict[str, int] = field(default_factory=dict)
    groups: list[Tier] = field(default_factory=list)
    drawn: list[Tier] = field(default_factory=list)
    by_lot: bool = False
    untried_ties: bool = False
    passed_over: dict[str, PassedOver] = field(default_factory=dict)
    recounts: list[FurtherCount] = field(default_factory=list)
    undrawn: list[FurtherCount] = field(default_factory=list)
    draws: list[Draw] = field(default_factory=list)
    end: tuple[VotingRound, Course] | None = None
    runoff: list[str] = field(default_factory=list)
    level: Tier = ()
    stopped_at: Draw | None = None

    @property
    def shortfall(self) -> VerdictName | None:
        return self.end[1].shortfall if self.end else None


def every_outcome(vacancies: Sequence[WalkStart]) -> list[list[WalkOutcome]]:
    """For each vacancy. Raises TooManyWays and BallotsNeeded."""
    found, courses, ways = list[list[WalkOutcome]](), dict[Hashable, int](), 0
    for vacancy in vacancies:
        found.append([])
        for walk in _walks(vacancy):
            found[-1].append(walk.outcome)
            for voting, without in walk.courses:
                courses[voting, without] = len(voting.courses(without)) * len(voting.names)
            ways += 1
            if ways > MOST_WAYS or (ways > 1 and sum(courses.values()) > MOST_COUNTING):
                raise TooManyWays
    return found


def until_first_tie(vacancy: WalkStart) -> WalkOutcome:
    return _Walk(vacancy, None).outcome


def _walks(vacancy: WalkStart) -> Iterator[_Walk]:
    """Like an odometer: each walk repeats the one before, up to the last choice that has another option."""
    choices: list[int] = []
    while True:
        walk = _Walk(vacancy, choices)
        yield walk
        if not (untried := [at for at, (choice, options) in enumerate(walk.choices) if choice + 1 < options]):
            return
        choices = [choice for choice, _ in walk.choices[: untried[-1] + 1]]
        choices[-1] += 1


class _Walk:
    """It makes the `given` choices, and then always the first. With None, it stops where it would have to choose."""

    def __init__(self, vacancy: WalkStart, given: Sequence[int] | None) -> None:
        self._vacancy, self._given = vacancy, given
        self.choices: list[tuple[int, int]] = []
        self.courses: dict[tuple[VotingRound, frozenset[str]], Course] = {}
        self.outcome, self._reached = WalkOutcome(), set[str]()
        self._pool = vacancy.pool if vacancy.vacant else frozenset()
        while not self._is_over:
            for voting in reversed(vacancy.rounds):
                if not self._take_round(voting):
                    break
            if self._is_over or self._pool <= self._reached:
                break
            self._pool &= self._reached
            self.outcome, self._reached = WalkOutcome(draws=self.outcome.draws), set()
        self._name_field()

    @property
    def _room(self) -> int:
        return self._vacancy.vacant - len(self.outcome.seated)

    @property
    def _is_over(self) -> bool:
        return not self._room or self.outcome.stopped_at is not None

    @property
    def _board(self) -> list[str]:
        return [*self._vacancy.holders, *self.outcome.seated]

    def _choose[T](self, options: Sequence[T]) -> T:
        at = len(self.choices)
        choice = self._given[at] if self._given and at < len(self._given) else 0
        self.choices.append((choice, len(options)))
        return options[choice]

    def _take_round(self, voting: VotingRound) -> bool:
        """Returns whether the walk goes on to the round before."""
        vacancy, standing = self._vacancy, set(voting.names.values()).difference(voting.withdrawn)
        without = (vacancy.earlier | vacancy.out if voting.recounts else vacancy.earlier) & standing
        while course := self._course(voting, without):
            room, tiers = self._room, self._vacancy.walked(voting, course)
            self._seat_tiers(voting, tiers)
            skipped = set(members(tiers)).difference(self._board) if voting.recounts else set()
            if not skipped and self._room == 1 and course.even_split and not self._is_over:
                both_fit = all(name in vacancy.available and not self._obstacle(name) for name in course.even_split)
                self._seat_tiers(voting, split([course.even_split], voting.rulings) if both_fit else [])
            if self._room < room or (vacancy.earlier and not skipped):
                self._note_count(voting, course)
            if self._is_over:
                break
            if not skipped:
                if course.is_partial:
                    raise BallotsNeeded
                return standing.intersection(vacancy.available) <= self._reached
            without |= skipped
        return False

    def _course(self, voting: VotingRound, without: frozenset[str]) -> Course | None:
        self.outcome.untried_ties |= voting.courses(without)[0].untried_ties
        if (voting, without) not in self.courses:
            options = self._vacancy.distinct_courses(voting, without)
            if len(options) > 1 and self._given is None:
                self._stop_in_count(voting, options)
                return None
            self.courses[voting, without], draw = self._choose(options)
            self.outcome.draws.append(draw)
        course = self.courses[voting, without]
        self.outcome.end = voting, course
        for name, reason in course.dropped.items():
            if name not in self._vacancy.out:
                self.outcome.passed_over.setdefault(name, PassedOver(name, reason))
        return course

    def _stop_in_count(self, voting: VotingRound, options: Sequence[tuple[Course, Draw]]) -> None:
        """It still takes the tiers with which all courses begin."""
        rows = zip(*(self._vacancy.walked(voting, course) for course, _ in options), strict=False)
        self._seat_tiers(voting, [row[0] for row in takewhile(lambda row: len(set(map(frozenset, row))) == 1, rows)])
        if not self._is_over:
            self.outcome.stopped_at = decisive_draw(options[0][1].courses)
            self.outcome.runoff = self._vacancy.eligible(list(self.outcome.seated))

    def _seat_tiers(self, voting: VotingRound, tiers: Sequence[Tier]) -> None:
        for tier in tiers:
            if self._is_over:
                return
            self._reached.update(tier)
            waiting = [name for name in tier if name not in self._vacancy.out and name not in self._board]
            if fitting := tuple(name for name in waiting if not self._passes_over(name)):
                self._seat_tier(voting, fitting)

    def _seat_tier(self, voting: VotingRound, tier: Tier) -> None:
        outcome = self.outcome
        is_contested = len(tier) > self._room or any(self._obstacle(tier[at], tier[:at]) for at in range(1, len(tier)))
        if is_contested and voting.ties != "lot":
            if self._given is None:
                outcome.stopped_at, outcome.runoff = Draw(voting.number, tier, ()), list(tier)
                return
            picked = self._choose(self._vacancy.selections(tier, tuple(outcome.seated), self._pool))
            outcome.draws.append(Draw(voting.number, tier, picked))
            tier = (*picked, *(name for name in tier if name not in picked))
        for name in tier:
            if self._room and not self._passes_over(name):
                outcome.seated[name] = voting.number
        group = tuple(name for name in tier if name in outcome.seated)
        if voting.ties == "lot":
            outcome.by_lot |= is_contested
            outcome.drawn.append(group)
            outcome.groups += [(name,) for name in group]
        else:
            outcome.groups.append(group)

    def _obstacle(self, name: str, beside: Tier = ()) -> PassedOver | None:
        if name in self._vacancy.offices:
            return PassedOver(name, "other_office", self._vacancy.offices[name])
        return self._vacancy.look_ahead(self._pool).obstacle(name, [*self._board, *beside])

    def _passes_over(self, name: str) -> bool:
        """It also records why."""
        if obstacle := self._obstacle(name):
            self.outcome.passed_over[name] = obstacle
        return obstacle is not None

    def _note_count(self, voting: VotingRound, course: Course) -> None:
        result = course.result
        # Independent totals keep their ties in the tiers, where `_seat_tier` sees whether the lot decides anything.
        if voting.ties == "lot" and not traits_of(voting.question.method).independent_totals:
            self.outcome.by_lot |= any(self.outcome.seated.get(name) == voting.number for name in lucky(voting, result))
        if result is voting.contest.result:
            return
        self.outcome.recounts.append(_further_count(voting, course.without, result))
        if voting.ties != "lot" and course.without:
            self.outcome.undrawn.append(_further_count(voting, course.without, without_lots(result)))

    def _name_field(self) -> None:
        outcome, vacancy = self.outcome, self._vacancy
        if vacancy.awaiting:
            outcome.runoff = vacancy.eligible(list(outcome.seated))
        elif not self._is_over and outcome.end and outcome.shortfall in VOTED_AGAIN:
            # The field must not change because somebody who missed it has won a later office.
            later = [name for name in vacancy.offices if name not in vacancy.earlier and name not in vacancy.out]
            for also in (later, []):
                eligible = vacancy.eligible(list(outcome.seated), also)
                outcome.runoff, outcome.level = runoff_field(*outcome.end, eligible, self._room)
                if set(later).isdisjoint(outcome.runoff):
                    break


def _further_count(voting: VotingRound, without: list[str], result: Result) -> FurtherCount:
    last = result["rounds"][-1]["votes"]
    votes = {name: last[str(option)] for option, name in voting.names.items() if str(option) in last}
    return FurtherCount(without, list(votes), list(votes.values()), result.get("decimals", 0), voting.number, result)


def lucky(voting: VotingRound, result: Result) -> Tier:
    """The winners who may owe their seat to the lot."""
    return voting.named(at for entry in filter(is_drawn, result["rounds"]) for at in swayed(entry, result["winners"]))
