"""The time that the leader writes into entries, agreed with the other nodes.

Heartbeats measure how far the nodes' clocks differ (four timestamps, RFC 5905 section 8), and each node corrects its
own to the median of a majority. Times are microseconds since 1970, UTC. Only the index orders the log, not the time.
"""

import time
from collections import deque
from collections.abc import Callable, Collection
from dataclasses import dataclass

SAMPLES = 16


def system_time_us() -> int:
    return time.time_ns() // 1000


def steady_time_us() -> int:
    return time.monotonic_ns() // 1000


@dataclass(frozen=True, slots=True)
class Sample:
    """`offset_us`: the other clock minus ours. It is wrong by at most half of `round_trip_us`."""

    offset_us: int
    round_trip_us: int


def measure(sent: int, received: int, replied: int, returned: int) -> Sample:
    """One exchange. `sent` and `returned` are times of our clock, `received` and `replied` of the other one."""
    return Sample(((received - sent) + (replied - returned)) // 2, (returned - sent) - (replied - received))


class Clock:
    """One node's clock, corrected to the median of a majority."""

    def __init__(
        self,
        voters: int,
        source: Callable[[], int] = system_time_us,
        bound_us: int = 1_000_000,
        steady: Callable[[], int] | None = None,
    ) -> None:
        """`steady` is a clock that never jumps, to notice when `source` does. `voters` 0: `follow` will tell it."""
        self._source, self._voters, self.bound_us, self._steady = source, voters, bound_us, steady
        self._samples: dict[int, deque[Sample]] = {}
        self._correction_us = 0
        self._synchronised = voters == 1
        self._lead_us = self._lead()
        self._counted: frozenset[int] | None = None

    def follow(self, node: int, voters: Collection[int]) -> None:
        """The members changed: `voters` and this `node` now decide about the time. Learners are only measured."""
        self._counted = frozenset(voters) - {node}
        self._voters = len(self._counted) + 1
        if self._voters == 1:
            self._agree()

    @property
    def synchronised(self) -> bool:
        """Whether a majority agreed on this clock's correction, and the clock has not jumped since."""
        if self._voters > 1 and abs(self._lead() - self._lead_us) > self.bound_us:
            # All measured offsets are wrong by the jump. No time is used until they are measured again.
            self._samples.clear()
            self._synchronised, self._lead_us = False, self._lead()
        return self._synchronised

    def _lead(self) -> int:
        """How far the machine's clock is ahead of the steady one."""
        return self._source() - self._steady() if self._steady is not None else 0

    def raw_us(self) -> int:
        """This machine's own clock."""
        return self._source()

    def now_us(self) -> int:
        """The corrected time."""
        return self._source() + self._correction_us

    def observe(self, peer: int, sample: Sample) -> None:
        """The leader adds a measurement with `peer`, and computes the correction again."""
        # The clock jumped during the exchange.
        if not 0 <= sample.round_trip_us <= self.bound_us:
            return
        self._samples.setdefault(peer, deque(maxlen=SAMPLES)).append(sample)
        self._correct()

    def _correct(self) -> None:
        """Changes the correction only as far as the clocks that answered prove.

        A clock that has not answered could show anything. So the median of all clocks lies somewhere between two of
        those that did answer. One wrong clock must not decide because it answered first.
        """
        counted = self._samples if self._counted is None else self._samples.keys() & self._counted
        heard = sorted([0, *(self.offset_us(known) for known in counted)])
        missing = self._voters - len(heard)
        lowest, highest = (self._voters - 1) // 2 - missing, self._voters // 2
        if lowest < 0 or highest >= len(heard):
            return
        low, high = heard[lowest], heard[highest]
        self._correction_us = min(max(self._correction_us, low), high)
        if self.synchronised or high - low <= self.bound_us:
            self._agree()

    def _agree(self) -> None:
        self._synchronised, self._lead_us = True, self._lead()

    def offset_us(self, peer: int) -> int:
        """The peer's clock minus ours, from the newest measurements: the one with the shortest round trip."""
        return min(self._samples[peer], key=lambda sample: sample.round_trip_us).offset_us

    def offsets(self) -> dict[int, Sample]:
        return {peer: min(samples, key=lambda sample: sample.round_trip_us) for peer, samples in self._samples.items()}

    def correction_for(self, peer: int) -> int | None:
        """What `peer` must add to its clock to agree with the majority. None if it is not measured yet."""
        return self._correction_us - self.offset_us(peer) if peer in self._samples and self.synchronised else None

    def accept_correction(self, correction_us: int) -> None:
        """A follower uses the correction that the leader computed for it. What it measured as a leader is outdated."""
        self._samples.clear()
        self._correction_us = correction_us
        self._agree()

    def forget(self) -> None:
        """Leadership changed: deletes old measurements and keeps the last correction.

        A very large correction is measured again before it is used. Otherwise this node would hand over at once,
        although its clock may have been repaired long ago, and then the next node would do the same.
        """
        self._samples.clear()
        if self._voters > 1 and abs(self._correction_us) > self.bound_us:
            self._synchronised = False

    @property
    def correction_us(self) -> int:
        return self._correction_us

    @property
    def out_of_bound(self) -> bool:
        """Whether this machine's clock is so wrong that the node should not lead (rule R8 in
        docs/develop/architecture.md)."""
        return self.synchronised and abs(self._correction_us) > self.bound_us
