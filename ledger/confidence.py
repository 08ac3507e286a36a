"""A vote of no confidence: a majority takes the lead away from a node, and it cannot take it back (docs/adr/0106).

One node's doubt changes nothing, because its own clock or database may be the reason.
"""

import time
from collections.abc import Callable, Collection

from .raft.quorum import has_majority

DOUBT_S = 30.0
"""So long a doubt counts."""
BARRED_S = 600.0
"""So long the node may not lead: time to finish the work, and for the operators to remove it."""


class Confidence:
    """`now()` is a steady clock in seconds."""

    def __init__(self, now: Callable[[], float] = time.monotonic) -> None:
        self._now = now
        self._doubts: dict[int, tuple[int, float]] = {}
        self._barred, self._until = 0, 0.0

    def doubts(self, node: int, leader: int, voters: Collection[int]) -> bool:
        """Notes that `node` doubts `leader`. Returns whether this bars it."""
        now = self._now()
        self._doubts[node] = leader, now + DOUBT_S
        doubting = {one for one, (whom, until) in self._doubts.items() if whom == leader and now < until}
        if not has_majority(doubting, voters):
            return False
        self._doubts.clear()
        self._barred, self._until = leader, now + BARRED_S
        return True

    def barred(self, running: Collection[int], voters: Collection[int]) -> int:
        """The node that may not lead now, or 0. Nobody is barred while the others are too few to go on alone."""
        is_barred = self._now() < self._until and has_majority(set(running) - {self._barred}, voters)
        return self._barred if is_barred else 0
