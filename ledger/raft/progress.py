"""What a leader knows about each follower, and how fast it may append so that slow ones can catch up."""

from collections.abc import Mapping
from dataclasses import dataclass

from .config import Config

UNLIMITED = 1 << 62


@dataclass(slots=True)
class Progress:
    """What the leader knows about one follower.

    While `probing`, it sends one append at a time, and `next` is a guess. `told` is the last commit index that it sent.
    `still` counts the ticks since `match` last rose.
    """

    next: int
    match: int = 0
    told: int = 0
    probing: bool = True
    inflight: int = 0
    silent: int = 0
    still: int = UNLIMITED
    active: bool = False
    fetching: bool = False
    round: int = 0

    def probe(self) -> None:
        """Begins to guess again. Whatever was on its way counts as lost."""
        if not self.probing:
            self.next = self.match + 1
        self.probing, self.inflight, self.fetching, self.silent = True, 0, False, 0

    def forget_match(self) -> None:
        """Forgets what the follower has stored. The leader does not slow down for it until it answers again."""
        self.match = 0
        self.still = UNLIMITED


class Pace:
    """Slows the leader down for a slow follower, so that it can catch up even under full load (trap 27 in
    tests/ledger/test_traps.py).

    If the slowest follower is more than `max_lag_entries` behind, the leader may append one entry for every two that it
    stores. One entry a tick is always allowed, so a sick node cannot stop the cluster. A follower that stores nothing
    for `patience_ticks` is not waited for.
    """

    def __init__(self, config: Config) -> None:
        self._config = config
        self._credit = 0
        self.waits_for = 0

    @property
    def room(self) -> int:
        """How many entries the leader may append now."""
        return max(0, self._credit) if self.waits_for else UNLIMITED

    def tick(self, last_index: int, peers: Mapping[int, Progress]) -> None:
        for progress in peers.values():
            progress.still += 1
        enough = last_index - self._config.max_lag_entries
        lagging = [
            peer
            for peer, progress in peers.items()
            if progress.match < enough and progress.still <= self._config.patience_ticks
        ]
        behind = min(lagging, key=lambda peer: peers[peer].match, default=0)
        self._credit = min(self._credit + 1, self._config.max_write_entries) if behind and self.waits_for else 0
        self.waits_for = behind

    def stored(self, peer: int, count: int) -> None:
        """`peer` has stored `count` more entries."""
        if peer == self.waits_for:
            self._credit = min(self._credit + count // 2, self._config.max_write_entries)

    def spend(self, count: int) -> None:
        self._credit -= count
