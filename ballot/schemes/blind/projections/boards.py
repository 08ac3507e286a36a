"""Published ballots: in which entry of the log they are, and which nodes confirm the board."""

from typing import NamedTuple

from ....projections.db.rows import Connection, column, fetch, first, select
from ....projections.elections.queries import ElectionRow
from ..voting.opener import SEEDS_A_CHUNK

LEAST_BUCKET = 256


def bucket_bits(published: int) -> int:
    """How many bits of a ballot's name a voter may ask for, so that some `LEAST_BUCKET` ballots begin with them."""
    return max(0, (published // LEAST_BUCKET).bit_length() - 1)


def opened_ballots(row: ElectionRow) -> int:
    """How many published ballots were opened for the count so far."""
    return row.published if row.tally_digest else min(row.published, row.seed_chunks * SEEDS_A_CHUNK)


class Place(NamedTuple):
    """An entry of the log, and the position of a ballot in it, from 0."""

    published_at: int
    position: int


async def place(connection: Connection, eid: bytes, name: bytes) -> Place | None:
    """Where the ballot with this name is."""
    query = "select published_at, position from board where eid = %b and name = %b"
    return await first(connection, Place, query, (eid, name))


async def bucket(connection: Connection, eid: bytes, names: tuple[bytes, bytes]) -> list[Place]:
    """The places of the ballots with names between these two, in the order of the board."""
    query = """select published_at, position from board where eid = %b and name between %b and %b
                              order by published_at, position"""
    return await fetch(connection, Place, query, (eid, *names))


async def chunks(connection: Connection, eid: bytes, start: int = 0) -> list[tuple[int, int]]:
    """(entry, number of its ballots), from entry `start` on, in the order of the board."""
    query = """select published_at, count(*) from board where eid = %b and published_at >= %b
                              group by published_at order by published_at"""
    return await select(connection, query, (eid, start))


async def names(connection: Connection, eid: bytes, start: Place, limit: int) -> list[tuple[Place, bytes]]:
    """The names of the next ballots from that place on, in the order of the board."""
    query = """select published_at, position, name from board
                              where eid = %b and (published_at, position) >= (%b, %b)
                              order by published_at, position limit %b"""
    return [(Place(*row[:2]), row[2]) for row in await select(connection, query, (eid, *start, limit))]


async def attesting(connection: Connection, election: bytes) -> list[int]:
    """The entries in which nodes confirm the present published ballots."""
    query = """
    select board_attestations.at from board_attestations join elections using (election)
    where election = %b and board = published_at and agrees order by at"""
    return await column(connection, query, (election,))


async def ballot_status(connection: Connection, name: bytes) -> str:
    """Returns unknown, recorded, published or counted."""
    board = """select elections.tally_at is not null from elections
               join board on board.eid = elections.eid and board.name = %b"""
    published = await column(connection, board, (name,))
    if published:
        return "counted" if published[0] else "published"
    recorded = await column(connection, "select 1 from casts where name = %b", (name,))
    return "recorded" if recorded else "unknown"


async def is_spent(connection: Connection, eid: bytes, bid: bytes) -> bool:
    """Whether a ballot with this key is recorded or published."""
    query = """select exists (select from casts where eid = %(eid)b and bid = %(bid)b)
                   or exists (select from spent where eid = %(eid)b and bid = %(bid)b)"""
    return bool((await column(connection, query, {"eid": eid, "bid": bid}))[0])
