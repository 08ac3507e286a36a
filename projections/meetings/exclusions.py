"""Reads who may not take part in a meeting's votes, including those whom a waiting amendment inherits."""

from typing import NamedTuple

from ..db.rows import Connection, column, select
from ..roll.replacements import newest_ids
from .lineage import read_lineage


class ExclusionRow(NamedTuple):
    """The entry `at` has the reason. If the exclusion `is_derived`, that entry is about a motion that `vote` amends."""

    vote: bytes
    voter: bytes
    at: int
    is_derived: bool = False


async def exclusion_rows(connection: Connection, meeting: bytes) -> list[ExclusionRow]:
    """Lists the exclusions in force, the oldest first."""
    query = """select election, voter, exclusions.at from elections join exclusions using (election)
               where meeting = %b and exclusions.excluded order by exclusions.at"""
    recorded = [ExclusionRow(*row) for row in await select(connection, query, (meeting,))]
    derived = await _derived_rows(connection, meeting, recorded) if recorded else []
    rows = {(row.vote, row.voter): row for row in (*derived, *recorded)}
    return sorted(rows.values(), key=lambda row: (row.at, row.is_derived, row.vote))


async def _derived_rows(connection: Connection, meeting: bytes, recorded: list[ExclusionRow]) -> list[ExclusionRow]:
    """Passes exclusions on to waiting amendments. They follow a corrected member, and end if she leaves the list."""
    lineage = await read_lineage(connection, meeting)
    query = "select election from elections where meeting = %b and status = 'draft'"
    motions = {vote: lineage.inherited_motions(vote) for vote in await column(connection, query, (meeting,))}
    pairs = [(vote, row) for vote in motions for row in recorded if row.vote in motions[vote]]
    if not pairs:
        return []
    new_ids = await newest_ids(connection, meeting)
    rows = [ExclusionRow(vote, new_ids.get(row.voter, row.voter), row.at, is_derived=True) for vote, row in pairs]
    query = "select voter from roll where election = %b and voter = any(%b::bytea[]) and weight is not null"
    members = set(await column(connection, query, (meeting, [row.voter for row in rows])))
    return [row for row in rows if row.voter in members]
