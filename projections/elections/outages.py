"""Reads the log's recoveries, and what they mean for an election's result."""

from collections.abc import Iterable
from typing import NamedTuple

from ...ledger.format.entry import parse
from ...reports.record import LostPeriod, lost_periods
from ...voting import tables as t
from ...voting.outages import Outage, allows_double_votes
from ...voting.scheme import DEFAULT_SCHEME, vote_kinds
from ..db.rows import BytesArray, Connection, column, fetch, select
from ..event_index import newest_by_kind
from .interruptions import interrupted_at


class Losses(NamedTuple):
    """The periods whose votes may be lost, and whether somebody may have been counted twice."""

    periods: list[LostPeriod]
    allows_double_votes: bool


async def read_outages(connection: Connection) -> list[Outage]:
    """Returns each recovery, with the time between the entry before it and itself."""
    query = """
        select previous.header, previous.public, recovery.header, recovery.public
        from ledger_entry as recovery join ledger_entry as previous on previous.index = recovery.index - 1
        where recovery.kind = 'ClusterRecovered' order by recovery.index"""
    outages = []
    for previous_header, previous_public, recovery_header, recovery_public in await select(connection, query):
        previous = parse(previous_header, previous_public)
        recovery = parse(recovery_header, recovery_public)
        outages.append(Outage(recovery.index, previous.time_us, recovery.time_us))
    return outages


async def backup_until_us(connection: Connection, election: bytes) -> int:
    """Returns the time from which the committee must redo its work after a restore, or 0."""
    index = await interrupted_at(connection, election)
    outages = await read_outages(connection)
    return max((outage.since_us for outage in outages if outage.recovered_at < index), default=0)


async def losses_of(connection: Connection, elections: Iterable[bytes]) -> Losses:
    """Returns what recoveries may have done to these elections, which are the rounds of one decision."""
    outages = await read_outages(connection)
    if not outages:
        return Losses([], allows_double_votes=False)
    periods: list[LostPeriod] = []
    is_at_risk = False
    for election in await _opened_elections(connection, elections):
        first_pause = await _first_pause(connection, election.election)
        newest_entries = await newest_by_kind(connection, election.election)
        last_vote = max(newest_entries.get(kind, 0) for kind in vote_kinds())
        periods += lost_periods(election, outages)
        is_at_risk |= allows_double_votes(election, outages, first_pause, last_vote)
    return Losses(periods, is_at_risk)


async def _opened_elections(connection: Connection, elections: Iterable[bytes]) -> list[t.Election]:
    """Returns those that were opened, in that order, with the columns that say when and how people voted."""
    query = """
        select election, coalesce(nullif(scheme, ''), %s) as scheme, opened_at, opens_us, draft,
               coalesce(closed_at, 0) as closed_at, coalesce(paused_at, 0) as paused_at
        from elections where election = any(%b::bytea[]) and opened_at > 0 order by opened_at"""
    return await fetch(connection, t.Election, query, (DEFAULT_SCHEME, BytesArray(list(elections))))


async def _first_pause(connection: Connection, election: bytes) -> int:
    """Returns the index of the entry that first paused the election, or 0."""
    query = "select coalesce(min(made_at), 0) from interruptions where election = %b and paused"
    [index] = await column(connection, query, (election,))
    return int(index)
