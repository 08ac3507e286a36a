"""How the API shows the public log: its entries, its checkpoints, and the digest of its tables."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from time import monotonic
from typing import Annotated

import msgspec
from falcon.asgi import Request

from ...ledger.errors import Unavailable
from ...ledger.format.entry import parse
from ...ledger.format.members import ANNOUNCED, CONF_KINDS
from ...ledger.format.witness import with_lines
from ...ledger.rpc import size_of
from ...projections.digest import public_digest
from ...projections.elections import queries
from ...voting.scheme import schemes
from ..plumbing.fields import EntryHeader, EntryPayload
from ..plumbing.parse import B64, doc
from ..plumbing.problems import Refused
from ..services import Services


class EntryView(msgspec.Struct, frozen=True):
    index: Annotated[int, doc("Its place in the log, from 1.")]
    header: EntryHeader
    public: EntryPayload


MOST_ENTRIES, MOST_BYTES = 500, 4 * 1024 * 1024
MOST_LISTS = 100
OPEN_KINDS = frozenset(
    {
        *CONF_KINDS,
        ANNOUNCED,
        "ElectionStartedEarly",
        "DeadlineMoved",
        "PagesPublished",
        *(kind for scheme in schemes().values() for kind in scheme.claim_kinds),
    }
)
"""Never kept for members. Monitors compare the pages, and a voter checks a receipt or a claim unrecognised."""
RESTS_TIMES = 4
"""After a digest was computed, the next one waits this many times as long as it took."""


class Entries(msgspec.Struct, frozen=True):
    entries: list[EntryView]
    last: Annotated[int, doc("The newest index of the log.")]
    next: Annotated[int | None, doc("The `from` of the next page, if there is one.")]


class Digest(msgspec.Struct, frozen=True):
    index: Annotated[int, doc("The newest entry that the tables reflect.")]
    digest: Annotated[str, doc("That of the public tables, in hex.")]


def _views(entries: Sequence[queries.LogEntry]) -> list[EntryView]:
    return [EntryView(entry.index, B64(entry.header), B64(entry.public)) for entry in entries]


async def _is_open(services: Services, index: int) -> bool:
    found = await services.ask(queries.entry, index)
    return found is not None and parse(found.header, found.public).kind in OPEN_KINDS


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


async def entry_page(services: Services, req: Request, first: int, to: int) -> Entries:
    if services.settings.members_only and not (first == to and await _is_open(services, to)):
        await services.access.require_log_access(req)
    async with services.reading() as connection:
        newest = await queries.applied(connection)
        found = await queries.entries(connection, first, min(to, first + MOST_ENTRIES - 1), MOST_BYTES)
    following = found[-1].index + 1 if found else first
    return Entries(_views(found), newest, following if following <= min(to, newest) else None)


async def public_part(services: Services, index: int) -> bytes:
    """Raises Refused(BadRange)."""
    async with services.reading() as connection:
        newest = await queries.applied(connection)
        found = await queries.entry(connection, index) if index <= newest else None
    if found is None:
        raise Refused("BadRange", f"this node has applied {newest} entries")
    return found.public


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
