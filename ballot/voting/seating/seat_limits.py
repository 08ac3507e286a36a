"""Counts how the people on a board meet a contest's limits. A limit is known by its place in the contest's list."""

from collections import Counter
from collections.abc import Collection, Iterable
from math import prod

from msgspec import UNSET

from ..counting.seat_rules import SeatLimit

Counts = tuple[int, ...]
"""A number for each limit."""


class SeatLimits:
    """The limits of a contest with this many `seats`."""

    def __init__(self, limits: Iterable[SeatLimit], seats: int) -> None:
        self.all = list(limits)
        self.seats = seats
        self.least = [limit.at_least or 0 for limit in self.all]
        self.most = [seats if limit.at_most is UNSET else limit.at_most for limit in self.all]
        self.memberships: dict[str, list[int]] = {}
        """The places of the limits that list each candidate."""
        for place, limit in enumerate(self.all):
            for name in limit.candidates:
                self.memberships.setdefault(name, []).append(place)
        self.search_order = self._search_order()

    def held(self, seated: Iterable[str]) -> Counts:
        """Counts each limit's members among those `seated`."""
        counts = [0] * len(self.all)
        for name in seated:
            for place in self.memberships.get(name, ()):
                counts[place] += 1
        return tuple(counts)

    def unmet(self, seated: Iterable[str]) -> list[tuple[SeatLimit, int]]:
        """Returns each reserved list that misses seats, and how many it misses."""
        rows = zip(self.all, self.least, self.held(seated), strict=True)
        return [(limit, least - held) for limit, least, held in rows if held < least]

    def load(self, seated: Collection[str]) -> int:
        """Counts the seats that are taken, or kept for a reserved list."""
        return len(seated) + sum(missing for limit, missing in self.unmet(seated) if not limit.unfilled)

    def full_limit(self, name: str, seated: Iterable[str]) -> SeatLimit | None:
        """Returns the first of the candidate's limits that takes nobody more."""
        held = self.held(seated)
        places = self.memberships.get(name, ())
        return next((self.all[place] for place in places if held[place] >= self.most[place]), None)

    def search_size(self) -> int:
        """Counts the combinations of the limits' counts that one search can meet, summed over its steps."""
        totals = self.held(self.search_order)
        members_so_far = Counter[int]()
        alike_so_far = Counter[tuple[int, ...]]()  # Candidates are alike if the same limits list them.
        size = 0
        for name in self.search_order:
            members_so_far.update(self.memberships[name])
            alike_so_far[tuple(self.memberships[name])] += 1
            size_by_limits = prod(
                min(number, self.ceiling(place)) + 1
                for place, number in members_so_far.items()
                if number < totals[place]
            )
            size_by_candidates = prod(number + 1 for number in alike_so_far.values())
            size += min(size_by_limits, size_by_candidates)
        return size

    def ceiling(self, place: int) -> int:
        """Returns the number beyond which it makes no difference how many of a limit's members are seated."""
        can_be_exceeded = self.most[place] < min(self.seats, len(self.all[place].candidates))
        return self.most[place] if can_be_exceeded else self.least[place]

    def _search_order(self) -> list[str]:
        """Orders the members of reserved lists so that few limits are begun and unfinished at any time.

        A limit that is begun comes first, and then the one with the fewest members left.
        """
        remaining = {name for name, places in self.memberships.items() if any(self.least[place] for place in places)}
        order: list[str] = []
        while remaining:
            done = self.held(order)
            waiting = self.held(remaining)
            _, _, place = min((not done[place], number, place) for place, number in enumerate(waiting) if number)
            members = (name for name in self.all[place].candidates if name in remaining)
            member = min(members, key=self.memberships.__getitem__)
            order.append(member)
            remaining.remove(member)
        return order
