"""Tells whether a candidate fits the limits, given who else could still be seated.

The search takes the members of reserved lists one by one, and remembers only the limits that have members both behind
and ahead of it. So limits are cheap unless many of them interlock, which `SeatLimits.search_size` measures.
"""

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence, Set
from functools import partial

from msgspec import Struct

from .decision_types import PassedOver
from .seat_limits import Counts, SeatLimits

Membership = tuple[int, ...]
"""The places of the limits that list one candidate."""


class LookAhead:
    """Answers for a walk that may yet seat anybody in the `pool`."""

    def __init__(self, limits: SeatLimits, pool: Set[str]) -> None:
        self._limits = limits
        self._pool = [name for name in limits.search_order if name in pool]
        self._answers: dict[tuple[object, ...], bool] = {}
        self._shortfalls: dict[frozenset[str], int] = {}
        """The fewest reserved seats that each board must leave missing."""

    def obstacle(self, name: str, seated: Sequence[str]) -> PassedOver | None:
        """Returns what keeps a candidate from joining those `seated`, if anything does."""
        limits = self._limits
        if not limits.all:
            return None
        if full_limit := limits.full_limit(name, seated):
            return PassedOver(name, "limit", full_limit.name)
        board = frozenset(seated)
        if board not in self._shortfalls:
            can_reach = partial(self._can_reach, seated)
            self._shortfalls[board] = bisect_left(range(sum(limits.least)), True, key=can_reach)
        if self._can_reach([*seated, name], self._shortfalls[board]):
            if name in self._pool or name not in limits.search_order:  # Then she cannot reduce the shortfall.
                self._shortfalls[board | {name}] = self._shortfalls[board]
            return None
        return PassedOver(name, "reserved", ", ".join(limit.name for limit, _ in limits.unmet([*seated, name])))

    def is_eligible(self, name: str, seated: Sequence[str]) -> bool:
        """Tells whether some vote could seat the candidate."""
        limits = self._limits
        if limits.full_limit(name, seated):
            return False
        board = [*seated, name]
        return limits.load(board) <= limits.seats or self._can_reach(board, sum(limits.least))

    def _can_reach(self, seated: Sequence[str], allowed_shortfall: int) -> bool:
        """Tells whether the pool can complete an allowed board that misses at most this many reserved seats."""
        limits = self._limits
        board = set(seated)
        held = limits.held(seated)
        memberships = (limits.memberships[name] for name in self._pool if name not in board)
        candidates = tuple(
            tuple(places)
            for places in memberships
            if any(held[place] < limits.least[place] for place in places)
            and all(held[place] < limits.most[place] for place in places)
        )
        key = held, len(seated), candidates, allowed_shortfall
        if key not in self._answers:
            self._answers[key] = _Search(limits, seated, candidates).succeeds(allowed_shortfall)
        return self._answers[key]


class SearchState(Struct, frozen=True):
    step: int
    """How many candidates the search has seated or passed over."""
    held: Counts
    """How many members of each limit are seated. A limit with no member ahead has 0, so that states coincide."""
    room: int
    """How many seats are free."""
    excess: int
    """By how many seats the board's load exceeds the contest's seats."""
    shortfall: int
    """How many reserved seats are missing."""
    lost: int
    """How many of the missing seats no candidate ahead can fill."""


class _Search:
    """A depth-first search among the `candidates` who can fill a reserved seat beside those `seated`."""

    def __init__(self, limits: SeatLimits, seated: Sequence[str], candidates: Sequence[Membership]) -> None:
        self._limits = limits
        self._members_ahead: list[dict[int, int]] = []
        """For each step: the candidate's limits, each with the number of its members who come later."""
        supply = Counter[int]()
        for places in reversed(candidates):
            self._members_ahead.insert(0, {place: supply[place] for place in places})
            supply.update(places)
        held = limits.held(seated)
        missing = [max(0, least - number) for least, number in zip(limits.least, held, strict=True)]
        self._best_gain = max((sum(missing[place] > 0 for place in places) for places in candidates), default=0)
        """The most reserved seats that one candidate fills."""
        self._start = SearchState(
            step=0,
            held=held,
            room=limits.seats - len(seated),
            excess=limits.load(seated) - limits.seats,
            shortfall=sum(missing),
            lost=sum(max(0, number - supply[place]) for place, number in enumerate(missing)),
        )

    def succeeds(self, allowed_shortfall: int) -> bool:
        """Tells whether it finds an allowed board that misses at most this many reserved seats."""
        stack = [self._start]
        visited = set[SearchState]()
        while stack:
            state = stack.pop()
            if self._is_hopeless(state, allowed_shortfall) or state in visited:
                continue
            if state.shortfall <= allowed_shortfall and state.excess <= 0:
                return True
            visited.add(state)
            if state.room and state.step < len(self._members_ahead):
                stack.extend(self._next_states(state))
        return False

    def _is_hopeless(self, state: SearchState, allowed_shortfall: int) -> bool:
        """Tells whether the state would fail even if each free seat brought the best gain."""
        least_shortfall = max(state.lost, state.shortfall - state.room * self._best_gain)
        return least_shortfall > allowed_shortfall or state.excess > state.room * max(0, self._best_gain - 1)

    def _next_states(self, state: SearchState) -> Iterator[SearchState]:
        """Yields the state after passing over the next candidate, and after seating her if that is of use."""
        limits = self._limits
        held = state.held
        ahead = self._members_ahead[state.step]
        unmet = [place for place in ahead if held[place] < limits.least[place]]
        yield SearchState(
            step=state.step + 1,
            held=self._counts_after(held, ahead, added=0),
            room=state.room,
            excess=state.excess,
            shortfall=state.shortfall,
            lost=state.lost + sum(held[place] + ahead[place] < limits.least[place] for place in unmet),
        )
        if unmet and all(held[place] < limits.most[place] for place in ahead):
            yield SearchState(
                step=state.step + 1,
                held=self._counts_after(held, ahead, added=1),
                room=state.room - 1,
                excess=state.excess + 1 - sum(not limits.all[place].unfilled for place in unmet),
                shortfall=state.shortfall - len(unmet),
                lost=state.lost,
            )

    def _counts_after(self, held: Counts, ahead: Mapping[int, int], *, added: int) -> Counts:
        """Returns the limits' counts after one candidate, who adds this much to each of hers."""
        counts = list(held)
        for place, remaining in ahead.items():
            counts[place] = min(held[place] + added, self._limits.ceiling(place)) if remaining else 0
        return tuple(counts)
