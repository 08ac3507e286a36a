"""Whether a candidate fits the limits, given who else could still be seated.

The search takes the members of reserved lists one by one, and remembers only the limits that have members both behind
and ahead of it. So limits are cheap unless many of them interlock, which `search_size` measures.
"""

from bisect import bisect_left
from collections import Counter
from collections.abc import Collection, Iterable, Sequence, Set
from functools import partial
from math import prod

from msgspec import UNSET

from ..counting.seat_rules import SeatLimit
from .decision_types import PassedOver

Counts = tuple[int, ...]
"""A number for each limit."""


class SeatLimits:
    """The limits of a contest with this many `seats`."""

    def __init__(self, limits: Iterable[SeatLimit], seats: int) -> None:
        self.all, self.seats = list(limits), seats
        self.least = [limit.at_least or 0 for limit in self.all]
        self.most = [seats if limit.at_most is UNSET else limit.at_most for limit in self.all]
        self.listing: dict[str, list[int]] = {}
        for at, limit in enumerate(self.all):
            for name in limit.candidates:
                self.listing.setdefault(name, []).append(at)
        self.search_order = self._search_order()

    def held(self, seated: Iterable[str]) -> Counts:
        counts = [0] * len(self.all)
        for name in seated:
            for at in self.listing.get(name, ()):
                counts[at] += 1
        return tuple(counts)

    def unmet(self, seated: Iterable[str]) -> list[tuple[SeatLimit, int]]:
        """The reserved lists that miss seats, and how many."""
        rows = zip(self.all, self.least, self.held(seated), strict=True)
        return [(limit, least - held) for limit, least, held in rows if held < least]

    def load(self, seated: Collection[str]) -> int:
        """The seats that are taken, or kept for a reserved list."""
        return len(seated) + sum(missing for limit, missing in self.unmet(seated) if not limit.unfilled)

    def full_limit(self, name: str, seated: Iterable[str]) -> SeatLimit | None:
        held = self.held(seated)
        return next((self.all[at] for at in self.listing.get(name, ()) if held[at] >= self.most[at]), None)

    def search_size(self) -> int:
        """How many combinations of the limits' counts one search can meet, summed over its steps."""
        total, seen = self.held(self.search_order), Counter[int]()
        kinds, size = Counter[tuple[int, ...]](), 0
        for name in self.search_order:
            seen.update(self.listing[name])
            kinds[tuple(self.listing[name])] += 1
            by_limit = prod(min(number, self.ceiling(at)) + 1 for at, number in seen.items() if number < total[at])
            size += min(by_limit, prod(number + 1 for number in kinds.values()))
        return size

    def ceiling(self, at: int) -> int:
        """Beyond this, it makes no difference how many of a limit's members are seated."""
        return self.most[at] if self.most[at] < min(self.seats, len(self.all[at].candidates)) else self.least[at]

    def _search_order(self) -> list[str]:
        """It always finishes the limit with the fewest members left, and prefers one that it has begun."""
        left = {name for name, own in self.listing.items() if any(self.least[at] for at in own)}
        order: list[str] = []
        while left:
            begun, waiting = self.held(order), self.held(left)
            _, _, at = min((not begun[at], number, at) for at, number in enumerate(waiting) if number)
            following = min((name for name in self.all[at].candidates if name in left), key=self.listing.__getitem__)
            order.append(following)
            left.remove(following)
        return order


class LookAhead:
    """For a walk that may yet seat anybody in the `pool`."""

    def __init__(self, limits: SeatLimits, pool: Set[str]) -> None:
        self._limits = limits
        self._pool = [name for name in limits.search_order if name in pool]
        self._known: dict[tuple[object, ...], bool] = {}
        self._best: dict[frozenset[str], int] = {}  # The fewest reserved seats that a board must leave missing.

    def obstacle(self, name: str, seated: Sequence[str]) -> PassedOver | None:
        """What keeps a candidate from joining those `seated`."""
        limits = self._limits
        if not limits.all:
            return None
        if full := limits.full_limit(name, seated):
            return PassedOver(name, "limit", full.name)
        if (board := frozenset(seated)) not in self._best:
            self._best[board] = bisect_left(range(sum(limits.least)), True, key=partial(self._can_reach, seated))
        if self._can_reach([*seated, name], self._best[board]):
            if name in self._pool or name not in limits.search_order:  # Then she cannot improve on it.
                self._best[board | {name}] = self._best[board]
            return None
        return PassedOver(name, "reserved", ", ".join(limit.name for limit, _ in limits.unmet([*seated, name])))

    def is_eligible(self, name: str, seated: Sequence[str]) -> bool:
        """Whether some vote could seat her."""
        limits, board = self._limits, [*seated, name]
        if limits.full_limit(name, seated):
            return False
        return limits.load(board) <= limits.seats or self._can_reach(board, sum(limits.least))

    def _can_reach(self, seated: Sequence[str], missing: int) -> bool:
        """Whether the pool can complete an allowed board that misses at most this many reserved seats."""
        limits, taken = self._limits, set(seated)
        held = limits.held(seated)
        lists = (limits.listing[name] for name in self._pool if name not in taken)
        useful = tuple(
            tuple(own)
            for own in lists
            if any(held[at] < limits.least[at] for at in own) and all(held[at] < limits.most[at] for at in own)
        )
        key = held, len(seated), useful, missing
        if key not in self._known:
            self._known[key] = self._search(seated, useful, missing)
        return self._known[key]

    def _search(self, seated: Sequence[str], useful: Sequence[Sequence[int]], missing: int) -> bool:
        """`useful` has the limits of each candidate who can fill a reserved seat. A state has the seats in `excess` of
        the allowed load, the reserved seats that it is `short` of, and those of them that are `lost` for good.
        """
        limits, held = self._limits, self._limits.held(seated)
        supply, later = Counter[int](), list[dict[int, int]]()
        for own in reversed(useful):
            later.insert(0, {at: supply[at] for at in own})
            supply.update(own)
        unmet = [max(0, least - number) for least, number in zip(limits.least, held, strict=True)]
        lost = sum(max(0, number - supply[at]) for at, number in enumerate(unmet))
        most_gain = max((sum(unmet[at] > 0 for at in own) for own in useful), default=0)
        stack = [(0, held, limits.seats - len(seated), limits.load(seated) - limits.seats, sum(unmet), lost)]
        seen = set[tuple[object, ...]]()
        while stack:
            step, held, room, excess, short, lost = state = stack.pop()
            is_hopeless = max(lost, short - room * most_gain) > missing or excess > room * max(0, most_gain - 1)
            if is_hopeless or state in seen:
                continue
            if short <= missing and excess <= 0:
                return True
            seen.add(state)
            if not room or step == len(useful):
                continue
            ahead = later[step]
            wanted = [at for at in ahead if held[at] < limits.least[at]]
            forgone = sum(held[at] + ahead[at] < limits.least[at] for at in wanted)
            stack.append((step + 1, self._counted(held, ahead, 0), room, excess, short, lost + forgone))
            if wanted and all(held[at] < limits.most[at] for at in ahead):
                excess += 1 - sum(not limits.all[at].unfilled for at in wanted)
                stack.append((step + 1, self._counted(held, ahead, 1), room - 1, excess, short - len(wanted), lost))
        return False

    def _counted(self, held: Counts, ahead: dict[int, int], added: int) -> Counts:
        """The counts after one candidate. A limit with no member `ahead` is forgotten, so that states coincide."""
        counts = list(held)
        for at, remaining in ahead.items():
            counts[at] = min(held[at] + added, self._limits.ceiling(at)) if remaining else 0
        return tuple(counts)
