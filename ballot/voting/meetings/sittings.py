"""Finds the sitting of a meeting in which something happened, and says when each sitting began and ended."""

from collections.abc import Sequence
from typing import NamedTuple

from .. import tables as t

Adjournment = tuple[int, int]
"""When the meeting was adjourned, and when it was resumed, which is 0 if it was not."""


class SittingSpan(NamedTuple):
    """`began_us` is 0 if the sitting has not begun, and `ended_us` if it has not ended."""

    sitting: t.Sitting
    began_us: int
    ended_us: int

    @property
    def is_second_call(self) -> bool:
        """Tells whether it began as soon as it was called, without an adjournment."""
        return 0 < self.began_us == self.sitting.called_us

    def overlaps(self, since_us: int, until_us: int) -> bool:
        """Tells whether a period falls partly into the sitting. Its `until_us` is 0 if it has not ended."""
        if not self.began_us or 0 < until_us <= self.began_us:
            return False
        return not 0 < self.ended_us <= since_us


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
    sittings: Sequence[t.Sitting], adjournments: Sequence[Adjournment], began_us: int, ended_us: int
) -> list[SittingSpan]:
    """Says when each sitting began and ended. An adjournment in which none was called is only a break.

    >>> sittings = [t.Sitting(b"m", 1), t.Sitting(b"m", 2, called_us=15), t.Sitting(b"m", 3, called_us=45)]
    >>> [span[1:] for span in sitting_spans(sittings, [(20, 30), (40, 50)], 10, 60)]
    [(10, 15), (15, 40), (50, 60)]
    """
    gaps = [_gap_before(sitting, adjournments) for sitting in sittings[1:]]
    beginnings = [began_us, *(until_us for _, until_us in gaps)]
    endings = [*(since_us for since_us, _ in gaps), ended_us]
    spans = []
    for sitting, beginning, ending in zip(sittings, beginnings, endings, strict=True):
        has_begun = beginning and not 0 < ending < beginning  # The next one may be called in the same adjournment.
        spans.append(SittingSpan(sitting, beginning, ending) if has_begun else SittingSpan(sitting, 0, 0))
    return spans


def _gap_before(sitting: t.Sitting, adjournments: Sequence[Adjournment]) -> Adjournment:
    """Returns the adjournment in which it was called. A second call has none, and takes effect at once."""
    for adjourned_us, resumed_us in adjournments:
        if adjourned_us < sitting.called_us and not 0 < resumed_us < sitting.called_us:
            return adjourned_us, resumed_us
    return sitting.called_us, sitting.called_us
