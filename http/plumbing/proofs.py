"""Merkle proofs about the log, which the ledger process computes."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from typing import TYPE_CHECKING, Annotated

import msgspec
import psycopg

from ...ledger.errors import Unavailable
from ...ledger.rpc import TABLES_FOLLOW_S
from ...projections.elections import queries
from .parse import B64, doc
from .problems import Refused

if TYPE_CHECKING:
    from ..services import Services

MAX_ANNOUNCED = 512


class InclusionProof(msgspec.Struct, frozen=True):
    """Proves that an entry is in the log's tree."""

    index: Annotated[int, doc("The entry, from 1.")]
    size: Annotated[int, doc("How many entries the tree has.")]
    proof: Annotated[list[B64], doc("The hashes, from the leaf to the root.")]


class ConsistencyProof(msgspec.Struct, frozen=True):
    """Proves that a newer tree begins with an older one (RFC 9162, section 2.1.4)."""

    old: Annotated[int, doc("How many entries the older tree has.")]
    new: Annotated[int, doc("How many entries the newer tree has.")]
    proof: Annotated[list[B64], doc("The hashes of the consistency path.")]
    members: Annotated[
        int,
        doc("The newest entry with a list of members in that tree. If it is new to you, ask `/api/ledger/members`."),
    ]


class Proofs:
    def __init__(self, services: Services) -> None:
        self._services = services
        self._same_members = range(0)  # The sizes of trees whose newest list of members is in the first of them.
        self._asking = asyncio.Lock()
        self._announced: dict[bytes, int] = {}

    async def inclusion(self, index: int, size: int) -> InclusionProof:
        """Raises Refused(BadRange), Unavailable."""
        await self._reached(index, size)
        return InclusionProof(index, size, list(map(B64, await self._services.deps.ledger.inclusion(index, size))))

    async def consistency(self, old: int, new: int) -> ConsistencyProof:
        """Raises Refused(BadRange), Unavailable."""
        await self._reached(old, new)
        proof = await self._services.deps.ledger.consistency(old, new)
        return ConsistencyProof(old, new, list(map(B64, proof)), await self._newest_members(new))

    def announce(self, eid: bytes, size: int) -> None:
        """Notes that a meeting's stream showed this vote with the checkpoint of `size` entries."""
        if len(self._announced) >= MAX_ANNOUNCED:
            self._announced.clear()
        self._announced[eid] = size

    async def since_opening(self, eid: bytes, size: int) -> ConsistencyProof | None:
        """The proof that every phone in a hall needs for its receipt, and would open another connection for.

        It is the same for all of them, so a ballot need not say what its sender has seen. A receipt never fails for it.
        """
        if old := self._announced.get(eid):
            with suppress(Refused, Unavailable, psycopg.Error):
                return await self.consistency(old, size)
        return None

    async def _newest_members(self, size: int) -> int:
        """Every receipt leads here, and the answer seldom changes."""
        async with self._asking:  # The receipts of one batch come at once, and one query serves them all.
            if size not in self._same_members:
                async with self._services.reading() as connection:
                    newest = max(size, await queries.applied(connection))
                    self._same_members = same = range(await queries.newest_members(connection, newest), newest + 1)
                    return same.start if size in same else await queries.newest_members(connection, size)
            return self._same_members.start

    async def _reached(self, part: int, size: int) -> None:
        """Raises Refused(BadRange) unless `part` is within `size`, and this node has applied `size` entries."""
        newest = self._services.position.index
        if size > newest:
            # A checkpoint is signed a moment before its entries are in the tables.
            with suppress(Unavailable):
                newest = await self._services.deps.ledger.wait(size, TABLES_FOLLOW_S)
        if size > newest:
            newest = await self._services.ask(queries.applied)
        if not part <= size <= newest:
            raise Refused("BadRange", f"this node has applied {newest} entries, and a part is no larger than the whole")
