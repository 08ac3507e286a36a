"""What the recoveries of a log mean for an election that was running. The API and the audit both find it here."""

from collections.abc import Sequence
from typing import NamedTuple

from . import tables as t
from .scheme import scheme_named


class Outage(NamedTuple):
    """A recovery. What happened since `since_us`, the time of the entry before it, may be lost."""

    recovered_at: int
    since_us: int
    until_us: int


def outages_during(election: t.Election, outages: Sequence[Outage]) -> list[Outage]:
    """Returns those during which people could vote in this election."""
    return [
        outage
        for outage in outages
        if 0 < election.opened_at < outage.recovered_at
        and election.opens_us <= outage.until_us
        and not 0 < election.closed_at < outage.recovered_at
    ]


def allows_double_votes(election: t.Election, outages: Sequence[Outage], first_pause: int, last_vote: int) -> bool:
    """Tells whether voting went on without a pause after a recovery, which may have lost credentials.

    `first_pause` and `last_vote` are entries of the election, or 0. From its first pause on, nobody votes twice.
    """
    if not scheme_named(election.scheme).reserving_kinds:
        return False
    recoveries = [outage.recovered_at for outage in outages_during(election, outages)]
    if first_pause:
        recoveries = [index for index in recoveries if index < first_pause][:-1]
    return any(index < last_vote for index in recoveries)
