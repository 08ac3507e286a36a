"""/api/ledger: the log.

Each caller gets the entries of the elections that she reads (`signin/log_access.py`). Hashes, signatures and the lists
of nodes are for everybody: witnesses need them, and a voter verifies a receipt with them, without saying who she is.

Old entries and proofs stay true for ever, so a removed node still shows them: its record is evidence. It refuses to say
what is newest (`checkpoint`, `digest`).
"""

import asyncio
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from time import monotonic
from typing import Annotated, Literal

import msgspec
from falcon.asgi import Request, Response
from msgspec import UNSET, UnsetType

from ...projections.db.rows import Connection
from ...projections.elections import queries
from ...projections.event_index import WHOLE_LOG
from ...replay.export.stream import export_bytes, exportable, stream_export
from ...voting.election.labelling import BeginLabels
from ...voting.extracts import Extract
from ..actions.witnessing import Witnessed, take_cosignatures
from ..plumbing.describe import Media, route
from ..plumbing.limits import Gate, hold
from ..plumbing.parse import B64, OCTETS, TEXT, Flag, Index, doc, media_type, read_body
from ..plumbing.problems import Refused
from ..plumbing.proofs import ConsistencyProof, InclusionProof
from ..services import Routes, Services
from ..views.ledger import (
    Digest,
    DigestCache,
    Entries,
    ExtractPage,
    checkpoint_note,
    entry_page,
    membership_page,
    public_part,
)
from .ledger_events import ElectionId, election_in

MOST_NOTE_BYTES = 16 * 1024
EXPORTS_AT_ONCE, PIECES_AT_ONCE = 50, 2
SLOW_S = 5.0
"""A client that needs more seconds than this for one piece is slow."""
WITHHELD_BYTES = 94

Family = Annotated[
    ElectionId | UnsetType,
    doc(
        "Withholds all but this election, with its meeting, its rounds and what it corrects. If it is published, no "
        "login is needed."
    ),
]
Widen = Annotated[
    Flag,
    doc(
        "With `1`, an `election` that is older than labels comes with all else that the caller reads, so that its "
        "audit is as complete as it can be. Do not pass that answer on."
    ),
]


class Log(Routes):
    @route(
        "GET /api/ledger/checkpoint",
        "anyone",
        "NoCheckpoint",
        answer=Media("text/plain; charset=utf-8", "a signed note (C2SP tlog-checkpoint)"),
        etag=True,
    )
    async def checkpoint(
        self, witnessed: Annotated[Literal[0, 1], doc("`1` asks for the newest one that a witness has signed.")] = 0
    ) -> bytes:
        """The newest tree head that a majority signed.

        Witnesses' signatures for this checkpoint follow those of the members.
        """
        return await checkpoint_note(self._services, witnessed=bool(witnessed))

    @route("GET /api/ledger/entries", "reader", "NotAReader UnknownElection", current=False, large=True, etag=True)
    async def entries(
        self,
        req: Request,
        from_: Annotated[Index, doc("The index of the first entry.")] = 1,
        to: Annotated[
            Index, doc("The index of the last entry. If the page ends earlier, it has a `next`.")
        ] = sys.maxsize,
        election: Family = UNSET,
        widen: Widen = "0",
        eid: Annotated[
            B64 | UnsetType,
            doc("With it, one entry with a change of that election's dates, or with a claim, needs no login."),
        ] = UNSET,
    ) -> ExtractPage:
        """Entries of the log.

        Those about accounts and about elections that the caller does not read are withheld.
        """
        return await entry_page(self._services, req, from_, to, election_in(election), eid or b"", widen=widen == "1")

    @route(
        "GET /api/ledger/entry",
        "reader",
        "BadRange NotAReader",
        answer=Media(OCTETS, "the msgpack map whose SHA-256 is in the entry's header"),
        current=False,
        large=True,
        etag=True,
        forever=True,
    )
    async def entry(self, req: Request, index: Annotated[Index, doc("The entry's place in the log, from 1.")]) -> bytes:
        """What one entry of the log says publicly.

        It never changes, so a cache may keep it for ever.
        """
        return await public_part(self._services, req, index)

    @route("GET /api/ledger/members", "anyone", current=False, large=True, etag=True, gzip=True)
    async def members(self, from_: Annotated[Index, doc("The index at which to begin.")] = 1) -> Entries:
        """Who the members are and were before.

        All entries from `from` on that have a list of members. The genesis is the first one.

        Each later one names its announcement, and has a checkpoint over it that the old members signed
        (`ledger/format/succession.py`). So anybody can find out, from the genesis on, who signs today, without trusting
        this node. If there is a `next`, ask again from there.
        """
        return await membership_page(self._services, from_)

    @route("GET /api/ledger/proof/inclusion", "anyone", "BadRange", current=False)
    async def inclusion_proof(
        self,
        index: Annotated[Index, doc("The entry's place in the log, from 1.")],
        size: Annotated[Index, doc("How many entries the tree has, as its checkpoint says.")],
    ) -> InclusionProof:
        """That an entry is in a tree."""
        return await self._services.proofs.inclusion(index, size)

    @route("GET /api/ledger/proof/consistency", "anyone", "BadRange", current=False)
    async def consistency_proof(
        self,
        new: Annotated[Index, doc("How many entries the later tree has.")],
        old: Annotated[int, msgspec.Meta(ge=0, le=sys.maxsize), doc("How many entries the earlier tree has.")],
    ) -> ConsistencyProof:
        """That one tree begins with another."""
        return await self._services.proofs.consistency(old, new)


class Labels(Routes):
    @route("POST /api/ledger/labels", "admin", "UpgradeNeeded", status=204)
    async def begin_labels(self) -> None:
        """Begin the labels in an upgraded log now.

        Only an election that is drafted afterwards has an extract that is proven complete. The nodes begin by
        themselves once no election or meeting is under way. Until then, a voting page that was loaded before the
        upgrade could not verify its receipt.
        """
        await self._record(BeginLabels())


class Witnesses(Routes):
    """Witnesses watch the log from outside."""

    @route(
        "POST /api/ledger/witness",
        "anyone",
        "UnknownWitness UnknownCheckpoint BadSignature MalformedNote",
        media=(TEXT,),
        body=Media(TEXT, "a signed note: a checkpoint of this log with the witness's own line (C2SP tlog-cosignature)"),
    )
    async def witness(self, req: Request) -> Witnessed:
        """Leave a witness's cosignature.

        Accepts signatures of the witnesses in BALLOT_WITNESSES, for a checkpoint that this node has too. Of each
        witness, the signature for the largest checkpoint is kept and shown in `/api/ledger/checkpoint`.
        """
        body = await read_body(req, MOST_NOTE_BYTES)
        if media_type(req) != TEXT:
            raise Refused("WrongContentType", f"send {TEXT}")
        return await take_cosignatures(self._services, body)


class ExportSize(msgspec.Struct, frozen=True):
    entries: Annotated[int, doc("How many the export has.")]
    bytes: Annotated[int, doc("An estimate.")]


class Export(Routes):
    """Clients may read as slowly as they like: between two pieces only their place is kept. If all places are taken,
    slow clients lose theirs, and continue later from where they were.
    """

    def __init__(self, services: Services) -> None:
        super().__init__(services)
        self._places = Gate(EXPORTS_AT_ONCE)
        self._turns = asyncio.Semaphore(PIECES_AT_ONCE)
        self._sizes: dict[bytes, ExportSize] = {}
        self._measuring = asyncio.Lock()

    @route("GET /api/ledger/export/size", "reader", "NotAReader UnknownElection", current=False)
    async def export_size(self, req: Request, election: Family = UNSET, widen: Widen = "0") -> ExportSize:
        """How large the caller's export is."""
        extract = await self._services.log_access.extract(req, election_in(election), widen=widen == "1")
        async with self._measuring, self._reading() as connection:
            last = await exportable(connection, await queries.applied(connection))
            parts = extract.elections if extract else [WHOLE_LOG]
            shown_bytes = sum([await self._measure(connection, part, last) for part in parts])
        return ExportSize(last, shown_bytes + (WITHHELD_BYTES * last if extract else 0))

    async def _measure(self, connection: Connection, election: bytes, last: int) -> int:
        """Returns the bytes of an election's entries up to `last`. Each entry is measured only once."""
        size = self._sizes.get(election, ExportSize(0, 0))
        if last > size.entries:
            new_bytes = await export_bytes(connection, election, size.entries, last)
            size = self._sizes[election] = ExportSize(last, size.bytes + new_bytes)
        return size.bytes

    @route(
        "GET /api/ledger/export",
        "reader",
        "NoCheckpoint BadRange Overloaded NotAReader UnknownElection",
        answer=Media(OCTETS, "what `ballot replay audit` reads"),
        current=False,
    )
    async def export(
        self,
        req: Request,
        resp: Response,
        from_: Annotated[
            Index,
            doc(
                "Continues a download at this entry, also one from another node. If it is one more than the last "
                "entry, only the end of the file follows."
            ),
        ] = 1,
        election: Family = UNSET,
        widen: Widen = "0",
    ) -> None:
        """The record in one file.

        All entries up to the newest checkpoint, and the checkpoints. An admin gets the whole log. Anybody else gets an
        extract, which withholds the entries about accounts and about elections that she does not read.

        The header `Ledger-Extract` names an extract. If it has changed, a download cannot continue, and must begin
        again.
        """
        size = await self._ask(exportable, await self._ask(queries.applied))
        # In this order, the extract has every relative that an exported entry names.
        extract = await self._services.log_access.extract(req, election_in(election), widen=widen == "1")
        hold(req, self._places)
        if not size:
            raise Refused("NoCheckpoint", "no majority has signed a checkpoint yet")
        if from_ > size + 1:
            raise Refused("BadRange", f"this node's export ends at entry {size}")
        resp.set_header("Content-Disposition", f'attachment; filename="ballot-{size}.export"')
        if extract:
            resp.set_header("Ledger-Extract", extract.name)
        resp.stream = self._pieces(from_, size, extract)

    async def _pieces(self, first: int, last: int, extract: Extract | None) -> AsyncIterator[bytes]:
        async for piece in stream_export(self._connection, last, first, extract):
            began = monotonic()
            yield piece
            if not self._places.free and monotonic() - began > SLOW_S:
                return  # The last record is missing, so every reader sees that there is more.

    @asynccontextmanager
    async def _connection(self) -> AsyncIterator[Connection]:
        async with self._turns, self._services.deps.db.connection() as connection:
            yield connection


class StateDigest(Routes):
    def __init__(self, services: Services) -> None:
        super().__init__(services)
        self._cache = DigestCache(services)

    @route("GET /api/ledger/digest", "anyone")
    async def digest(self, req: Request) -> Digest:
        """The digest of the public state.

        If the tables are large, the digest may be some entries old. `index` says which entry it belongs to.
        With the header `Cache-Control: no-cache`, the answer waits until the tables have been read again.
        """
        if req.get_header("Cache-Control") == "no-cache":
            return await self._cache.fresh()
        return await self._cache.newest()
