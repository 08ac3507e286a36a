"""Holds the times of entries against those of the members' cosignatures (docs/protocol/log.md, section 4).

Only the leader dates an entry, and rules believe that date. But every member dates its own cosignature. A machine's
clock may be wrong, so an entry is reported only if no signer's clock speaks for it.
"""

from collections.abc import Sequence

from ...ledger.format.entry import Entry
from ...ledger.format.members import ANNOUNCED, CONF_KINDS
from .state import AuditState

AHEAD_S = 300
"""Followers take an entry that is so far ahead of their clocks."""
BEHIND_S = 3600
"""An entry may be on its way while the checkpoint before it is signed, and the machine may stall then."""
_UNTIMED = CONF_KINDS | {ANNOUNCED}
"""The leader does not read its clock for these."""
_CLOCK_SET_BACK = "ClockSetBack"


class TimeCheck:
    """Takes entries and checkpoints in their order. Times are in whole seconds."""

    def __init__(self, state: AuditState) -> None:
        self._state = state
        self._term = 0
        self._latest = 0  # Of all cosignatures so far: after a clock has jumped ahead, the times of entries stay there.
        self._earliest = 0  # Of the cosignatures of the newest checkpoint.
        self._rising: list[tuple[int, int]] = []  # (place, time) since that checkpoint, whenever the time rose.
        self._dated_back: tuple[int, int] | None = None

    def entry(self, entry: Entry, place: int) -> None:
        time_s = entry.time_us // 1_000_000
        if not self._rising or time_s > self._rising[-1][1]:
            self._rising.append((place, time_s))
        if entry.kind == _CLOCK_SET_BACK:
            self._earliest = 0
        if entry.term != self._term:
            # After an outage, a checkpoint may be signed long after the entries that follow it were appended.
            self._term, self._dated_back = entry.term, None
        elif time_s < self._earliest - BEHIND_S and entry.kind not in _UNTIMED:
            self._dated_back = self._dated_back or (place, self._earliest - time_s)

    def checkpoint(self, times: Sequence[int]) -> None:
        """`times`: those of the members' cosignatures of a checkpoint over all entries so far."""
        if not times:
            return
        self._latest, self._earliest = max(self._latest, *times), min(times)
        if ahead := next((one for one in self._rising if one[1] > self._latest + AHEAD_S), None):
            detail = f"it is dated {ahead[1] - self._latest} s after every cosignature of its checkpoint"
            self._state.find("DatedAhead", ahead[0], detail)
        if back := self._dated_back:
            detail = f"it is dated {back[1]} s before every cosignature of the checkpoint that it follows"
            self._state.find("DatedBack", back[0], detail)
        self._rising, self._dated_back = [], None
