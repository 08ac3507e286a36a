"""Finds the rounds that follow an election.

A second round's id follows from that of the first, and an id is drafted only once. So the leader allows no second draft
of it, without reading any: they are sealed. Once that round is over, or its draft deleted, the next id takes its place.
"""

from itertools import count
from typing import NamedTuple

from ..ledger.format.frame import frame_hash, u64
from ..voting.life_cycle import CANCELLED, Status
from . import corrections, queries
from .rows import Connection, column

# Earlier versions drew the id at random, and so does the repeat of an annulled round. A definition has one spelling.
_OPENED = """
select election from elections
where drafted_at > %b and meeting is not distinct from %b::bytea and position(%b in definition) > 0"""


class LaterRounds(NamedTuple):
    """`rounds` are neither cancelled nor annulled, the oldest first. `next_id` is the only one that can be drafted."""

    rounds: list[queries.ElectionRow]
    next_id: bytes


async def later_rounds(connection: Connection, first: queries.ElectionRow) -> LaterRounds:
    found: dict[bytes, queries.ElectionRow] = {}
    for attempt in count():
        next_id = frame_hash("second-round", first.election, u64(attempt))[:16]
        if row := await queries.election(connection, next_id):
            found[next_id] = row
        if row is None or row.status not in (CANCELLED, Status.TALLIED):
            break
    naming = f'"first_round":"{first.election.hex()}"'.encode()
    for election in await column(connection, _OPENED, (first.drafted_at, first.meeting, naming)):
        if election not in found and (row := await queries.election(connection, election)):
            found[election] = row
    for row in list(found.values()):  # A corrected round takes the place of its original, also while it is a draft.
        if row.replaced_by and (corrected := await queries.election(connection, row.replaced_by)):
            found[corrected.election] = corrected
    rows = sorted((row for row in found.values() if row.status is not CANCELLED), key=lambda row: row.drafted_at)
    return LaterRounds([row for row in rows if await corrections.annulment(connection, row.election) is None], next_id)
