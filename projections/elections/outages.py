"""Reads the log's recoveries, and what they mean for an election's result."""

from collections.abc import Iterable
from typing import NamedTuple

from ...ledger.format.entry import parse
from ...reports.record import LostPeriod, lost_periods
from ...voting import tables as t
from ...voting.outages import Outage, allows_double_votes
from ...voting.scheme import DEFAULT_SCHEME, vote_kinds
from ..db.rows import BytesArray, Connection, select
from ..event_index import newest_by_kind
from .interruptions import interrupted_at

_RECOVERIES = """
select previous.header, previous.public, recovery.header, recovery.public
from ledger_entry as recovery join ledger_entry as previous on previous.index = recovery.index - 1
where recovery.kind = 'ClusterRecovered' order by recovery.index"""
_ELECTIONS = """
select election, scheme, opened_at, opens_us, coalesce(closed_at, 0), coalesce(paused_at, 0), draft,
       (select coalesce(min(made_at), 0) from interruptions where election = elections.election and paused)
from elections where election = any(%b::bytea[]) and opened_at > 0 order by opened_at"""


class Losses(NamedTuple):
    periods: list[LostPeriod]
    allows_double_votes: bool


async def read_outages(connection: Connection) -> list[Outage]:
    pairs = [(parse(*row[:2]), parse(*row[2:])) for row in await select(connection, _RECOVERIES)]
    return [Outage(recovery.index, previous.time_us, recovery.time_us) for previous, recovery in pairs]


async def backup_until_us(connection: Connection, election: bytes) -> int:
    """Returns the time from which the committee must redo its work after a restore, or 0."""
    index = await interrupted_at(connection, election)
    outages = await read_outages(connection)
    return max((outage.since_us for outage in outages if outage.recovered_at < index), default=0)


async def losses_of(connection: Connection, elections: Iterable[bytes]) -> Losses:
    """Returns what recoveries may have done to these elections, which are the rounds of one decision."""
    outages = await read_outages(connection)
    rows = await select(connection, _ELECTIONS, (BytesArray(list(elections)),)) if outages else []
    periods: list[LostPeriod] = []
    is_at_risk = False
    for name, scheme, opened_at, opens_us, closed_at, paused_at, draft, first_pause in rows:
        election = t.Election(
            name,
            scheme=scheme or DEFAULT_SCHEME,
            opened_at=opened_at,
            opens_us=opens_us,
            closed_at=closed_at,
            paused_at=paused_at,
            draft=draft,
        )
        newest = await newest_by_kind(connection, name)
        last_vote = max(newest.get(kind, 0) for kind in vote_kinds())
        periods += lost_periods(election, outages)
        is_at_risk |= allows_double_votes(election, outages, first_pause, last_vote)
    return Losses(periods, is_at_risk)
