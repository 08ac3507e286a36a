"""Tells a private part that is erased from one that is lost."""

from collections.abc import Sequence
from typing import Any

from psycopg import AsyncConnection
from psycopg.rows import tuple_row

from ..format.entry import EntryError, decode_map
from ..turns import take_turn

HAS_PRIVATE_PART = "octet_length(header) - octet_length(kind) not in (139, 159, 175)"
"""A condition on `ledger_entry`. Those are the lengths of a header without the digest, with no label, one and two."""

# A part that never came counts as erased once its entry is applied, because `ledger_erased` may lack its erasure.
# It lists every erased ballot, though.
_NOT_ERASED_SINGLY = f"""
select index, was_received, case when cardinality(erasures) > 0 then public end, erasures
from ledger_entry as entry, lateral (
    select (select true from ledger_absent where index = entry.index) is null as was_received,
           array(select (select public from ledger_entry where index = by) from ledger_erased
                 where kind = entry.kind and first < last and entry.index between first and last) as erasures
    offset 0) as history
where index = any(%b::bigint[]) and {HAS_PRIVATE_PART}
  and not exists (select from ledger_erased where kind = entry.kind and last = entry.index and first = last offset 0)
  and (was_received or kind in ('BallotCast', 'NamedBallotCast') or index > (select index from ledger_applied))
order by index"""


async def unerased_parts(connection: AsyncConnection[Any], indexes: Sequence[int]) -> dict[int, bool]:
    """Returns those of the entries whose private part no applied erasure took, and whether this node ever had it."""
    async with connection.cursor(row_factory=tuple_row) as cursor:
        await cursor.execute(_NOT_ERASED_SINGLY, (list(indexes),), binary=True)
        rows = await cursor.fetchall()
    parts = {}
    for index, was_received, public, erasures in rows:
        await take_turn()
        # The erasure of a range spares the ballots of other elections in it.
        if not any(_election(erasure or b"") in (None, _election(public)) for erasure in erasures):
            parts[index] = was_received
    return parts


async def expected_parts(connection: AsyncConnection[Any], indexes: Sequence[int]) -> list[int]:
    """Returns those of the entries whose private part this node must have: it received it, and has not erased it."""
    return [index for index, was_received in (await unerased_parts(connection, indexes)).items() if was_received]


def _election(public: bytes) -> object:
    try:
        return decode_map(public).get("election")
    except EntryError:
        return None
