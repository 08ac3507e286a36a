"""The published ballots, as the API shows them."""

from collections.abc import AsyncIterator
from hashlib import sha256
from itertools import groupby
from typing import Annotated, NamedTuple

import msgspec

from ...http.plumbing.fields import EntryIndex, PublishedCount
from ...http.plumbing.parse import B64, doc, encode
from ...http.plumbing.problems import Refused
from ...http.services import Services
from ...http.signin.permissions import shown_election
from ...ledger.format.base64url import b64, unb64
from ...ledger.format.entry import decode_map
from ...projections.db.rows import Connection
from ...projections.elections import queries
from .projections import boards
from .projections.boards import Place, bucket_bits
from .voting.board import BallotsPublished

NAMES_AT_ONCE = 1000


class BoardLine(msgspec.Struct, frozen=True):
    """One published ballot: its name, its exact bytes, and the epoch in which it was published, from 0."""

    name: B64
    ballot: B64
    epoch: int


class Chunk(msgspec.Struct, frozen=True):
    index: EntryIndex
    ballots: Annotated[int, doc("How many it publishes.")]


class BoardView(msgspec.Struct, frozen=True):
    published: PublishedCount
    chunks: Annotated[list[Chunk], doc("In the order of the board.")]


class BoardListing(NamedTuple):
    """A part of the board. `version` changes whenever its `content` does."""

    version: str
    content: AsyncIterator[bytes]


async def board_view(connection: Connection, user: bytes, election: bytes) -> BoardView:
    row = (await shown_election(connection, election, user)).election
    return BoardView(row.published, [Chunk(*chunk) for chunk in await boards.chunks(connection, row.eid or b"")])


async def names(services: Services, user: bytes, election: bytes) -> BoardListing:
    row = (await services.ask(shown_election, election, user)).election
    return BoardListing(_version(row), _names(services, row.eid or b""))


async def ballots_after(services: Services, user: bytes, election: bytes, after: str) -> BoardListing:
    """All ballots, or those that follow the one named `after`. Raises Refused."""
    async with services.reading() as connection:
        row = (await shown_election(connection, election, user)).election
        start = await _start(connection, row.eid or b"", unb64(after) if after else b"")
        indexes = [index for index, _ in await boards.chunks(connection, row.eid or b"", start.published_at)]
    return BoardListing(f"{_version(row)}.{after}", _lines(services, indexes, start))


async def bucket(services: Services, user: bytes, election: bytes, prefix: str) -> BoardListing:
    """The ballots whose names begin with these bits. Raises Refused."""
    async with services.reading() as connection:
        row = (await shown_election(connection, election, user)).election
        if len(prefix) > (most := bucket_bits(row.published)):
            raise Refused("BadParameter", f"prefix: more than {most} bits would show which ballot you look for")
        places = await boards.bucket(connection, row.eid or b"", names_with(prefix))
    return BoardListing(f"{_version(row)}.{prefix}", _picked(services, places))


def _version(row: queries.ElectionRow) -> str:
    """The board only grows, so its length identifies its state."""
    return f"{b64(row.eid or b'')}.{row.published}"


async def _names(services: Services, eid: bytes) -> AsyncIterator[bytes]:
    following = Place(0, 0)
    while True:
        found = await services.ask(boards.names, eid, following, NAMES_AT_ONCE)
        yield b"".join(name for _, name in found)
        if len(found) < NAMES_AT_ONCE:
            return
        following = _behind(found[-1][0])


async def _picked(services: Services, places: list[Place]) -> AsyncIterator[bytes]:
    for index, group in groupby(places, lambda place: place.published_at):
        chunk = await _chunk(services, index)
        yield b"".join(_line(chunk.ballots[place.position], chunk.epoch or 0) for place in group)


async def _chunk(services: Services, index: int) -> BallotsPublished:
    # A database connection for each chunk: a slow reader must not keep one for the whole answer.
    entry = await services.ask(queries.entry, index)
    if entry is None:
        raise Refused("InternalError", "a board entry is missing")
    return msgspec.convert(decode_map(entry.public), BallotsPublished)


async def _lines(services: Services, indexes: list[int], start: Place) -> AsyncIterator[bytes]:
    for index in indexes:
        chunk, skipped = await _chunk(services, index), start.position if index == start.published_at else 0
        yield b"".join(_line(body, chunk.epoch or 0) for body in chunk.ballots[skipped:])


def names_with(prefix: str) -> tuple[bytes, bytes]:
    """The first and the last name that begin with these bits."""
    first, last = (int(prefix.ljust(256, rest), 2) for rest in "01")
    return first.to_bytes(32, "big"), last.to_bytes(32, "big")


async def _start(connection: Connection, eid: bytes, after: bytes) -> Place:
    """The first place behind the ballot named `after`. Raises Refused(UnknownBallot)."""
    if not after:
        return Place(0, 0)
    place = await boards.place(connection, eid, after)
    if place is None:
        raise Refused("UnknownBallot", "after: there is no ballot of this name on the board")
    return _behind(place)


def _behind(place: Place) -> Place:
    return Place(place.published_at, place.position + 1)


def _line(body: bytes, epoch: int) -> bytes:
    return encode(BoardLine(B64(sha256(body).digest()), B64(body), epoch)) + b"\n"
