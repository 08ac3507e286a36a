"""From when to when each member was at a meeting, in person or by proxy."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Literal, NamedTuple


class Movement(NamedTuple):
    """What an entry says about a member. `holder` is that of a proxy which they gave."""

    time_us: int
    kind: Literal["came", "left", "gave", "took back"]
    voter: bytes
    holder: bytes = b""


@dataclass
class Period:
    """`holder` is empty for a member who was there in person. `until_us` is 0 if it has not ended."""

    voter: bytes
    holder: bytes
    since_us: int
    until_us: int = 0

    def covers(self, time_us: int) -> bool:
        return self.since_us <= time_us and not 0 < self.until_us <= time_us


def periods(steps: Iterable[Movement]) -> list[Period]:
    """In the order in which they began. A member is represented while away, as long as the holder is present.

    >>> steps = [Movement(1, "gave", b"a", b"b"), Movement(2, "came", b"b")]
    >>> steps += [Movement(3, "came", b"a"), Movement(4, "left", b"b")]
    >>> [(period.voter, period.holder, period.since_us, period.until_us) for period in periods(steps)]
    [(b'b', b'', 2, 4), (b'a', b'b', 2, 3), (b'a', b'', 3, 0)]
    """
    present: set[bytes] = set()
    holders: dict[bytes, bytes] = {}
    givers: dict[bytes, list[bytes]] = {}
    running: dict[bytes, Period] = {}
    found: list[Period] = []

    def update(voter: bytes, time_us: int) -> None:
        holder = b"" if voter in present else holders[voter] if holders.get(voter) in present else None
        period = running.get(voter)
        if period and period.holder != holder:
            running.pop(voter).until_us = time_us
        if holder is not None and voter not in running:
            running[voter] = Period(voter, holder, time_us)
            found.append(running[voter])

    for step in steps:
        match step.kind:
            case "came":
                present.add(step.voter)
            case "left":
                present.discard(step.voter)
            case "gave":
                holders[step.voter] = step.holder
                givers.setdefault(step.holder, []).append(step.voter)
            case "took back":
                holders.pop(step.voter, None)
        for voter in (step.voter, *givers.get(step.voter, ())):
            update(voter, step.time_us)
    return found
