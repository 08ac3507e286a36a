"""Reads why voters were taken off a roll."""

from ...voting.election.messages import read_private
from ...voting.election.removal_reasons import RemovalExplained
from ..db.private import PrivateReader
from ..db.rows import Connection, select

# A reason belongs to one removal, so it lapses if the voter returns.
_REASONS = """
select voter, reasons.at from removal_reasons as reasons join removals using (election, voter)
join roll using (election, voter)
where election = %b and roll.weight is null and reasons.at > removals.at order by reasons.at"""


async def removal_reasons(connection: Connection, private: PrivateReader, election: bytes) -> dict[bytes, str]:
    """Returns the reason for each voter who has one that was not erased, the oldest first."""
    places: dict[bytes, int] = dict(await select(connection, _REASONS, (election,)))
    entries = await private.entries(connection, places.values())
    parts = {index: read_private(entry, RemovalExplained.Private) for index, entry in entries.items()}
    return {voter: part.reason for voter, index in places.items() if (part := parts.get(index)) and part.reason}
