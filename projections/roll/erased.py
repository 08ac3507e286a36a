"""Who has been erased. Nothing else tells them from voters who never had more than a voting code."""

from collections.abc import Collection, Sequence

from ...voting.events import PrivateErased, read_private
from ..db.private import PrivateReader
from ..db.rows import BytesArray, Connection, column

_ERASURES = """
select index from ledger_entry
where kind = 'PrivateErased' and position('person'::bytea in public) > 0
  and index > (select drafted_at from elections where election = %b)"""
_TOUCHED = """
select exists (select from erased_rolls where election = any(%(elections)b::bytea[]))
    or exists (select from redacted_copies where election = any(%(elections)b::bytea[]))
    or exists (select from roll where voter = any(%(ids)b::bytea[]) and election = any(%(elections)b::bytea[])
               and (weight is not null or (select meeting from elections where election = roll.election) is not null))
    or exists (select from elections, unnest(%(ids)b::bytea[]) as erased (id)
               where election = any(%(elections)b::bytea[])
                 and position(id in organiser || coalesce(organisers, '') || coalesce(tellers, '')) > 0)"""


async def erased_since(connection: Connection, private: PrivateReader, election: bytes) -> set[bytes]:
    """The ids of all people who were erased since this election was drafted."""
    erasures = await private.entries(connection, await column(connection, _ERASURES, (election,)))
    found = (read_private(entry, PrivateErased.Private) for entry in erasures.values())
    return {person for erasure in found if erasure for person in erasure.ids}


async def roll_erased_us(connection: Connection, election: bytes) -> int:
    """When the details of all its voters were erased, or 0."""
    return int(sum(await column(connection, "select time_us from erased_rolls where election = %b", (election,))))


async def erased_among(
    connection: Connection, private: PrivateReader, election: bytes, nameless: Collection[bytes]
) -> set[bytes]:
    """Those of the election's voters without details who had some once."""
    if not nameless or await roll_erased_us(connection, election):
        return set(nameless)
    return set(nameless) & await erased_since(connection, private, election)


async def has_erasures(connection: Connection, private: PrivateReader, elections: Sequence[bytes]) -> bool:
    """Whether somebody's details were erased from the records of these elections. The oldest comes first."""
    ids = BytesArray([*await erased_since(connection, private, elections[0])])
    return any(await column(connection, _TOUCHED, {"elections": BytesArray(elections), "ids": ids}))


async def notes_version(connection: Connection, election: bytes, kind: str, written_at: int) -> int:
    """The entry that last wrote or redacted an agenda or remarks. Read it before their text."""
    query = "select redacted_at from redacted_notes where election = %b and kind = %s"
    return int(max([written_at, *await column(connection, query, (election, kind))]))
