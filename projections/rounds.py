"""Finds an election's second round.

A second round's id follows from that of the first, and an id is drafted only once. So the leader allows no second draft
of it, without reading any: they are sealed. Once one is deleted, cancelled or annulled, the next id takes its place.
"""

from itertools import count

from ..ledger.format.frame import frame_hash, u64
from ..voting.life_cycle import CANCELLED
from . import corrections, queries
from .rows import Connection, column

# Earlier versions drew the id at random, and so does the repeat of an annulled round. A definition has one spelling.
_OPENED = """
select election from elections
where drafted_at > %b and status <> 'cancelled' and annulled_at is null and position(%b in definition) > 0
order by drafted_at limit 1"""


async def second_round_id(connection: Connection, first: queries.ElectionRow) -> tuple[bytes, bool]:
    """The id that the second round has or will have, and whether it exists."""
    for attempt in count():
        second = frame_hash("second-round", first.election, u64(attempt))[:16]
        if (row := await queries.election(connection, second)) is None:
            break
        if row.status is not CANCELLED and await corrections.annulment(connection, second) is None:
            return second, True
    opened = await column(connection, _OPENED, (first.drafted_at, f'"first_round":"{first.election.hex()}"'.encode()))
    return (opened[0], True) if opened else (second, False)
