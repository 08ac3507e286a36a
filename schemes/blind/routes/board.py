"""/api/elections/{id}/board and /ballots: every published ballot."""

from collections.abc import AsyncIterator
from hashlib import sha256
from itertools import groupby
from typing import Annotated

import msgspec
from falcon.asgi import Response
from msgspec import UNSET, UnsetType

from ....http.plumbing.describe import ELECTION, Media, route
from ....http.plumbing.parse import B64, OCTETS, Name, encode, matching
from ....http.plumbing.problems import Refused
from ....http.services import Routes
from ....http.signin.permissions import shown_election
from ....ledger.format.base64url import b64, unb64
from ....ledger.format.entry import decode_map
from ....projections import queries
from ....projections.rows import Connection
from ..projections import boards
from ..projections.boards import Place, bucket_bits
from ..voting.board import BallotsPublished

NDJSON = "application/x-ndjson"
NAMES_AT_ONCE = 1000
Prefix = Annotated[str, matching("^[01]{0,64}$", "bits, each 0 or 1")]
"""Asks only for ballots whose names begin with these bits. At most as many bits as the election's `bucket_bits` are
allowed. So voters find their own ballot among some hundred others, and the node does not learn which one it is.
"""


class BoardLine(msgspec.Struct, frozen=True):
    """One published ballot: its name, its exact bytes, and the epoch in which it was published, from 0."""

    name: B64
    ballot: B64
    epoch: int


class Chunk(msgspec.Struct, frozen=True):
    """Entry `index` of the log has this number of ballots."""

    index: int
    ballots: int


class BoardView(msgspec.Struct, frozen=True):
    """The chunks in the order of the board. `published` is the number of all their ballots."""

    published: int
    chunks: list[Chunk]


class Board(Routes):
    @route(f"GET {ELECTION}/board", "guest", etag=True)
    async def board_chunks(self, user: bytes, election: bytes) -> BoardView:
        """Where in the log the published ballots are.

        Each chunk is the field `ballots` of `/api/ledger/entry?index=`, which never changes.
        """
        async with self._reading() as connection:
            row = (await shown_election(connection, election, user)).election
            chunks = await boards.chunks(connection, row.eid or b"")
        return BoardView(row.published, [Chunk(*chunk) for chunk in chunks])

    @route(
        f"GET {ELECTION}/board/names",
        "guest",
        answer=Media(OCTETS, "names of 32 bytes each, in the order of the board"),
        etag=True,
    )
    async def board_names(self, resp: Response, user: bytes, election: bytes) -> None:
        """The names of all published ballots.

        Everybody gets all names, so nobody learns which ballot a voter looks for.
        """
        row = (await self._ask(shown_election, election, user)).election
        resp.set_header("ETag", f'W/"{b64(row.eid or b"")}.{row.published}"')
        resp.stream = self._names(row.eid or b"")

    async def _names(self, eid: bytes) -> AsyncIterator[bytes]:
        following = Place(0, 0)
        while True:
            found = await self._ask(boards.names, eid, following, NAMES_AT_ONCE)
            yield b"".join(name for _, name in found)
            if len(found) < NAMES_AT_ONCE:
                return
            following = _behind(found[-1][0])

    @route(
        f"GET {ELECTION}/ballots",
        "guest",
        "UnknownBallot",
        answer=Media(NDJSON, "one BoardLine a line, epoch by epoch, in the order of their names"),
        etag=True,
        gzip=True,
    )
    async def board(
        self,
        resp: Response,
        user: bytes,
        election: bytes,
        after: Name | UnsetType = UNSET,
        prefix: Prefix | UnsetType = UNSET,
    ) -> None:
        """The published ballots.

        Without a token only if the election's audience is everyone.
        """
        if prefix is not UNSET:
            await self._bucket(resp, election, user, prefix)
            return
        async with self._reading() as connection:
            row = (await shown_election(connection, election, user)).election
            start = await _start(connection, row.eid or b"", unb64(after) if after else b"")
            indexes = [index for index, _ in await boards.chunks(connection, row.eid or b"", start.published_at)]
        # The board only grows, so its length identifies its state.
        resp.set_header("ETag", f'W/"{b64(row.eid or b"")}.{row.published}.{after or ""}"')
        resp.stream = self._lines(indexes, start)

    async def _bucket(self, resp: Response, election: bytes, user: bytes, prefix: str) -> None:
        async with self._reading() as connection:
            row = (await shown_election(connection, election, user)).election
            if len(prefix) > bucket_bits(row.published):
                most = bucket_bits(row.published)
                raise Refused("BadParameter", f"prefix: more than {most} bits would show which ballot you look for")
            places = await boards.bucket(connection, row.eid or b"", names_with(prefix))
        resp.set_header("Ballot-Bucket", str(len(prefix)))
        resp.set_header("ETag", f'W/"{b64(row.eid or b"")}.{row.published}.{prefix}"')
        resp.stream = self._picked(places)

    async def _picked(self, places: list[Place]) -> AsyncIterator[bytes]:
        for index, group in groupby(places, lambda place: place.published_at):
            chunk = await self._chunk(index)
            yield b"".join(_line(chunk.ballots[place.position], chunk.epoch or 0) for place in group)

    async def _chunk(self, index: int) -> BallotsPublished:
        # A database connection for each chunk: a slow reader must not keep one for the whole answer.
        entry = await self._ask(queries.entry, index)
        if entry is None:
            raise Refused("InternalError", "a board entry is missing")
        return msgspec.convert(decode_map(entry.public), BallotsPublished)

    async def _lines(self, indexes: list[int], start: Place) -> AsyncIterator[bytes]:
        for index in indexes:
            chunk, skipped = await self._chunk(index), start.position if index == start.published_at else 0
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
