"""Finds the sitting of a meeting in which something happened, and says when each sitting began and ended."""

from collections.abc import Sequence
from typing import NamedTuple

from .. import tables as t


class Adjournment(NamedTuple):
    """When a meeting was adjourned, and when it was resumed, if it was."""

    adjourned_us: int
    resumed_us: int | None = None


class SittingSpan(NamedTuple):
    """When a sitting began and ended. A time is None if that has not happened."""

    sitting: t.Sitting
    began_us: int | None = None
    ended_us: int | None = None

    @property
    def is_second_call(self) -> bool:
        """Tells whether the sitting began as soon as it was called, without an adjournment."""
        return self.began_us == self.sitting.called_us

    def includes(self, time_us: int) -> bool:
        """Tells whether a time is after the sitting's beginning, and not after its end."""
        if self.began_us is None:
            return False
        return self.began_us < time_us and (self.ended_us is None or time_us <= self.ended_us)

    def overlaps(self, since_us: int, until_us: int | None) -> bool:
        """Tells whether a period falls partly into the sitting. `until_us` is None if the period has not ended."""
        if self.began_us is None:
            return False
        ends_before_sitting = until_us is not None and until_us <= self.began_us
        begins_after_sitting = self.ended_us is not None and self.ended_us <= since_us
        return not (ends_before_sitting or begins_after_sitting)


def first_sitting(meeting: bytes, quorum: str) -> t.Sitting:
    """Returns the sitting with which every meeting begins. No table has a row for it."""
    return t.Sitting(meeting, 1, quorum)


def sitting_at_entry(sittings: Sequence[t.Sitting], index: int) -> t.Sitting:
    """Returns the sitting that was in force at this entry. `sittings` are all of them, in their order."""
    return next((sitting for sitting in reversed(sittings) if sitting.at < index), sittings[0])


def sitting_at_time(sittings: Sequence[t.Sitting], time_us: int) -> t.Sitting:
    """Returns the sitting that was in force at this time."""
    return next((sitting for sitting in reversed(sittings) if sitting.called_us < time_us), sittings[0])


def sitting_spans(
    sittings: Sequence[t.Sitting], adjournments: Sequence[Adjournment], began_us: int | None, ended_us: int | None
) -> list[SittingSpan]:
    """Says when each sitting began and ended, given the meeting's own times.

    An adjournment in which no sitting was called is only a break.

    >>> sittings = [t.Sitting(b"m", 1), t.Sitting(b"m", 2, called_us=15), t.Sitting(b"m", 3, called_us=45)]
    >>> spans = sitting_spans(sittings, [Adjournment(20, 30), Adjournment(40, 50)], 10, 60)
    >>> [(span.began_us, span.ended_us) for span in spans]
    [(10, 15), (15, 40), (50, 60)]
    """
    gaps = [_gap_before(sitting, adjournments) for sitting in sittings[1:]]
    beginnings = [began_us, *(gap.resumed_us for gap in gaps)]
    endings = [*(gap.adjourned_us for gap in gaps), ended_us]
    return list(map(_span, sittings, beginnings, endings, strict=True))


def _span(sitting: t.Sitting, began_us: int | None, ended_us: int | None) -> SittingSpan:
    """Returns the sitting's span. If the next sitting was called in the same adjournment, this one never began."""
    if began_us is None or (ended_us is not None and ended_us < began_us):
        return SittingSpan(sitting)
    return SittingSpan(sitting, began_us, ended_us)


def _gap_before(sitting: t.Sitting, adjournments: Sequence[Adjournment]) -> Adjournment:
    """Returns the adjournment in which the sitting was called. A second call has one that takes no time."""
    called_us = sitting.called_us
    for adjourned_us, resumed_us in adjournments:
        if adjourned_us < called_us and (resumed_us is None or resumed_us >= called_us):
            return Adjournment(adjourned_us, resumed_us)
    return Adjournment(called_us, called_us)
