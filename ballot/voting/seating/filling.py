"""One attempt to fill a contest's vacant seats: what its outcomes agree on, and why the other seats stay open."""

from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence, Set
from functools import cached_property

from ..counting.result_types import VerdictName
from .board import AWAITING, Board
from .courses import VotingRound
from .decision_types import DecisionVerdict, NextStep, OpenReason, OpenTie, TieSubject, Unfilled
from .other_offices import OtherOffices, Prospect, Prospects
from .runoff import next_plan
from .seat_limits import SeatLimits
from .ties import Tier, decisive_draw
from .walk import TooManyWays, WalkOutcome, WalkStart, every_outcome, until_first_tie


class Filling:
    """It starts from the `confirmed` board, which it leaves unchanged. Raises BallotsNeeded."""

    def __init__(
        self, confirmed: Board, rounds: Sequence[VotingRound], limits: SeatLimits, out: Set[str], others: OtherOffices
    ) -> None:
        def vacancy(earlier: frozenset[str]) -> WalkStart:
            offices = {name: office for name, office in others.pending.items() if name in earlier} | others.held
            slots = confirmed.slots.count(None), confirmed.slots.count(AWAITING)
            return WalkStart(rounds, limits, list(confirmed.places), *slots, out, earlier, offices)

        self.others, self.vacancy = others, vacancy(others.earlier)
        is_untried = bool(self.vacancy.vacant and others.untried.intersection(self.vacancy.available))
        try:
            self._by_scenario = [] if is_untried else every_outcome(list(map(vacancy, others.scenarios)))
        except TooManyWays:
            self._by_scenario = []
        if self._by_scenario:
            self._waits = self._scenarios_differ(lambda way: (frozenset(way.seated), frozenset(way.runoff)))
            self._outcomes = [outcome for outcomes in self._by_scenario for outcome in outcomes]
        else:
            self._waits = is_untried or len(others.scenarios) > 1
            self._outcomes = [WalkOutcome() if self._waits else until_first_tie(self.vacancy)]
        self.board, self._possible = confirmed.filled(self._outcomes), confirmed.possible_slots(self._outcomes)
        self._seated = [name for name in self.board.places if name in self._possible]
        self._fullest = max(self._outcomes, key=lambda outcome: len(outcome.seated))
        self._tie = None if self._waits else self._tie_about_seats()
        terms_wait = self._scenarios_differ(lambda way: tuple(map(frozenset, way.groups)))
        self.is_provisional = self._waits or bool(self._tie) or terms_wait

    def _scenarios_differ(self, end: Callable[[WalkOutcome], Hashable]) -> bool:
        return len({frozenset(map(end, outcomes)) for outcomes in self._by_scenario}) > 1

    def open_tie(self, tied: Tier, number: int, about: TieSubject, seats: int = 0) -> OpenTie:
        return OpenTie(list(tied), seats, self.vacancy.rounds[number - 1].ties == "decide", number, about)

    def _tie_about_seats(self) -> OpenTie | None:
        if draw := self._fullest.stopped_at:
            return self.open_tie(draw.tied, draw.round, "seats", self.board.slots.count(None))
        if len(self._possible) == len(self._seated):
            return None
        draw = decisive_draw([(outcome.draws, frozenset(outcome.seated)) for outcome in self._by_scenario[0]])
        return self.open_tie(draw.tied, draw.round, "seats", len(self._fullest.seated) - len(self._seated))

    @cached_property
    def tie(self) -> OpenTie | None:
        """The one that keeps seats open, or that comes before the next round."""
        if self._tie or self._waits:
            return self._tie
        ties = (
            self.open_tie(way.level, way.end[0].number, "runoff") for way in self._outcomes if way.level and way.end
        )
        return next(ties, None)

    def term_of(self, name: str) -> str | None:
        places = self.board.places
        if self.is_provisional and name in self._possible:
            slots = self._possible[name]
        else:
            slots = {places[other] for level in self.board.levels if name in level for other in level}
        terms = {self.board.terms[at] for at in slots}
        return terms.pop() if len(terms) == 1 else None

    @property
    def prospects(self) -> Prospects:
        """None at all if the filling was cut short."""
        holders, seats = self.vacancy.holders, self.vacancy.vacant + self.vacancy.awaiting
        return {
            earlier: [Prospect([*holders, *way.seated], way.runoff, seats - len(way.seated)) for way in outcomes]
            for earlier, outcomes in zip(self.others.scenarios, self._by_scenario, strict=False)
        }

    @cached_property
    def eligible(self) -> list[str]:
        return self.vacancy.eligible(self._seated)

    @property
    def runoff(self) -> list[str]:
        """Who stands in the next round for the open seats."""
        if self._waits:
            return []
        going = {*self._possible, *(name for outcome in self._outcomes for name in outcome.runoff)}
        if self._tie and next_plan(voting := self.vacancy.rounds[self._tie.round - 1]).field == "all":
            going.update(voting.names.values())
        return [name for name in self.eligible if name in going]

    @property
    def _shortfall(self) -> VerdictName | None:
        """A void round explains no open seat once it was repeated, unless somebody has yet to be voted on."""
        end = self._fullest.end
        was_repeated = end is not None and end[0].is_void and not self.vacancy.rounds[-1].is_void
        return None if was_repeated and not self.eligible else self._fullest.shortfall

    @property
    def verdict(self) -> DecisionVerdict:
        if self._waits:
            return "waiting"
        if self.vacancy.awaiting:
            return "new_vote"
        if self._tie:
            return "tied"
        if None in self.board.slots and (shortfall := self._shortfall) and shortfall != "nobody":
            return shortfall
        return "elected" if self.board.places else "nobody"

    @property
    def unfilled(self) -> list[Unfilled]:
        left, found = len(self.board.slots) - len(self.board.places), []
        for seats, reason, step, names in self._reasons() if left else ():
            if seats := min(seats, left):
                found.append(Unfilled(seats, reason, step, ", ".join(dict.fromkeys(names))))
                left -= seats
        return found

    def _reasons(self) -> Iterator[tuple[int, OpenReason, NextStep, Iterable[str]]]:
        """In the order in which they claim the open seats, each with the most seats that it can explain."""
        vacancy, limits, shortfall = self.vacancy, self.vacancy.limits, self._shortfall
        if self._waits:
            yield limits.seats, "waiting", "earlier_office", self.others.pending.values()
        vote: NextStep = "further_round" if self.runoff else "nominate"
        step: NextStep = "ruling" if self.tie and self.tie.decidable else vote
        yield vacancy.awaiting, "new_vote", vote, ()
        yield self._tie.seats if self._tie else 0, "tied", step, ()
        if shortfall == "no_quorum" or shortfall == "undecided":
            yield limits.seats, shortfall, vote, ()
        board, eligible = [*vacancy.holders, *self._fullest.seated], vacancy.eligible(list(self._fullest.seated))
        hopeful = set(eligible if shortfall == "no_majority" else ())
        kept = ((limit, seats) for limit, seats in limits.unmet(board) if not limit.unfilled)
        reserved = {limit.name: max(0, seats - len(hopeful.intersection(limit.candidates))) for limit, seats in kept}
        yield sum(reserved.values()), "reserved", "nominate", filter(reserved.get, reserved)
        if shortfall == "no_majority":
            yield len(eligible), shortfall, step, ()
        else:
            yield len(eligible), "none_of_these" if shortfall == "none_of_these" else "no_votes", "nominate", ()
        full = [
            limit.name for name in vacancy.available if name not in board and (limit := limits.full_limit(name, board))
        ]
        yield len(full), "limit", "nominate", full
        offices = [office for name, office in vacancy.offices.items() if name not in vacancy.out]
        yield len(offices), "other_office", "nominate", offices
        yield limits.seats, "no_candidate", "nominate", ()
