"""How the API shows the log: its entries, its checkpoints, and the digest of its tables."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from functools import partial
from time import monotonic
from typing import Annotated

import msgspec
from falcon.asgi import Request
from msgspec import UNSET, UnsetType

from ...ledger.errors import Unavailable
from ...ledger.format.entry import Entry, parse
from ...ledger.format.witness import with_lines
from ...ledger.rpc import size_of
from ...ledger.turns import in_turns
from ...projections.digest import public_digest
from ...projections.elections import queries
from ...voting.extracts import Extract
from ..plumbing.fields import EntryHeader, EntryPayload
from ..plumbing.parse import B64, doc
from ..plumbing.problems import Refused
from ..services import Services


class EntryView(msgspec.Struct, frozen=True):
    index: Annotated[int, doc("Its place in the log, from 1.")]
    header: EntryHeader
    public: EntryPayload


class EntryOrLeaf(msgspec.Struct, frozen=True):
    """It has `header` and `public`, unless it is withheld."""

    index: Annotated[int, doc("Its place in the log, from 1.")]
    header: EntryHeader | UnsetType = UNSET
    public: EntryPayload | UnsetType = UNSET
    leaf: Annotated[
        B64 | UnsetType, doc("The Merkle leaf of an entry about an account, or about somebody else's election.")
    ] = UNSET


MOST_ENTRIES, MOST_BYTES = 500, 4 * 1024 * 1024
MOST_LISTS = 100
RESTS_TIMES = 4
"""After a digest was computed, the next one waits this many times as long as it took."""


class Entries(msgspec.Struct, frozen=True):
    entries: list[EntryView]
    last: Annotated[int, doc("The newest index of the log.")]
    next: Annotated[int | None, doc("The `from` of the next page, if there is one.")]


class ExtractPage(msgspec.Struct, frozen=True):
    entries: list[EntryOrLeaf]
    last: Annotated[int, doc("The newest index of the log.")]
    next: Annotated[int | None, doc("The `from` of the next page, if there is one.")]
    extract: Annotated[
        str, doc("Names the elections that are shown, if some may be withheld. Earlier pages fit only while it stays.")
    ]


class Digest(msgspec.Struct, frozen=True):
    index: Annotated[int, doc("The newest entry that the tables reflect.")]
    digest: Annotated[str, doc("That of the public tables, in hex.")]


def _views(rows: Sequence[queries.LogEntry]) -> list[EntryView]:
    return [EntryView(row.index, B64(row.header), B64(row.public)) for row in rows]


def _parsed(row: queries.LogEntry) -> Entry:
    return parse(row.header, row.public)


async def checkpoint_note(services: Services, *, witnessed: bool) -> bytes:
    """Raises Refused(NoCheckpoint)."""
    if witnessed:
        size = await services.ask(queries.newest_witnessed)
        note = await services.ask(queries.checkpoint_note, size)
        if note is None:
            raise Refused("NoCheckpoint", "no witness has cosigned a checkpoint here")
    else:
        note = await services.deps.ledger.checkpoint()
        if not note:
            raise Refused("NoCheckpoint", "no majority has signed a checkpoint yet")
        size = size_of(note)
    known = [witness.vkey for witness in services.settings.witnesses]
    return with_lines(note, await services.ask(queries.witness_lines, size, known)) if known else note


async def entry_page(
    services: Services, req: Request, first: int, to: int, election: bytes, eid: bytes, *, widen: bool
) -> ExtractPage:
    """Raises Refused(NotAuthenticated, NotAReader)."""
    async with services.reading() as connection:
        rows = await queries.entries(connection, first, min(to, first + MOST_ENTRIES - 1), MOST_BYTES)
        newest = await queries.applied(connection)
    access = services.log_access
    is_single = first == to and not election
    is_shown = is_single and (not rows or await access.is_evidently_shown(req, _parsed(rows[0]), eid))
    extract = None if is_shown else await access.extract(req, election, widen=widen)
    views = await in_turns(partial(_view_in, extract), rows)
    following = rows[-1].index + 1 if rows else first
    next_index = following if following <= min(to, newest) else None
    return ExtractPage(views, newest, next_index, extract.name if extract else "")


def _view_in(extract: Extract | None, row: queries.LogEntry) -> EntryOrLeaf:
    if extract and not extract.shows(entry := _parsed(row)):
        return EntryOrLeaf(row.index, leaf=B64(entry.leaf))
    return EntryOrLeaf(row.index, B64(row.header), B64(row.public))


async def public_part(services: Services, req: Request, index: int) -> bytes:
    """Raises Refused(BadRange, NotAuthenticated, NotAReader)."""
    async with services.reading() as connection:
        newest = await queries.applied(connection)
        row = await queries.entry(connection, index) if index <= newest else None
    if row is None:
        raise Refused("BadRange", f"this node has applied {newest} entries")
    await services.log_access.require_shown(req, _parsed(row))
    return row.public


async def membership_page(services: Services, first: int) -> Entries:
    with suppress(Unavailable):
        await services.deps.ledger.checkpoint()  # The tables follow to the receipt that the voter just got.
    async with services.reading() as connection:
        newest = await queries.applied(connection)
        found = await queries.membership_entries(connection, first, MOST_LISTS)
    return Entries(_views(found), newest, found[-1].index + 1 if len(found) == MOST_LISTS else None)


class DigestCache:
    """The digest of the public tables. Computing it reads all of them, so it is done once for everybody, and not again
    for several times as long as it took. Until then everybody gets the last one, with its entry.

    It expires even while the log stands still, because it must show a row that was edited since.
    """

    def __init__(self, services: Services) -> None:
        self._services = services
        self._computing: asyncio.Task[None] | None = None
        self._newest: Digest | None = None
        self._read_at = 0.0
        self._again_at = 0.0

    async def fresh(self) -> Digest:
        """Waits for a digest of the tables as they are after this call. It does not shorten the rest."""
        asked_at = monotonic()
        while True:
            digest = await self.newest()
            if self._read_at >= asked_at:
                return digest
            await asyncio.sleep(self._again_at - monotonic())

    async def newest(self) -> Digest:
        if self._computing is None and monotonic() >= self._again_at:
            self._computing = asyncio.create_task(self._compute())
        if self._computing is not None:
            # A client that goes away must not stop it for the others.
            await asyncio.shield(self._computing)
        assert self._newest is not None
        return self._newest

    async def _compute(self) -> None:
        began = monotonic()
        try:
            async with self._services.reading() as connection:
                self._newest = Digest(*await public_digest(connection))
            self._read_at = began
            self._again_at = monotonic() + RESTS_TIMES * (monotonic() - began)
        finally:
            self._computing = None
