"""The word of a majority of the nodes that an opening is not void."""

import asyncio
from contextlib import suppress
from typing import Annotated
from weakref import WeakValueDictionary

import msgspec

from ...ledger.errors import Unavailable
from ...ledger.format.entry import decode_map
from ...ledger.format.members import Membership, membership_of
from ...ledger.raft.quorum import has_majority
from ...projections.elections import queries
from ...voting.attestation import OPENING, confirmers
from ..plumbing.fields import NodeNumber
from ..plumbing.parse import B64, doc
from ..services import KEPT, OpenedElection, Services


class Confirmation(msgspec.Struct, frozen=True):
    node: NodeNumber
    signature: Annotated[B64, doc("PSS(the node's RSA key, F(opening, election, eid)).")]


class ConfirmedOpening(msgspec.Struct, frozen=True):
    members: Annotated[int, doc("The entry with the list of the nodes that were asked.")]
    confirmations: list[Confirmation]


class Confirmations:
    """Collects each opening's confirmations once, and keeps them."""

    def __init__(self, services: Services) -> None:
        self._services = services
        self._kept: dict[tuple[bytes, int], ConfirmedOpening] = {}
        self._collecting: WeakValueDictionary[bytes, asyncio.Lock] = WeakValueDictionary()

    async def confirmed_opening(self, eid: bytes) -> ConfirmedOpening:
        opened = await self._services.opened.by_eid(eid)
        async with self._services.reading() as connection:
            listed_at = await queries.newest_members(connection, await queries.applied(connection))
        if (eid, listed_at) not in self._kept:
            with self._services.gate:
                async with self._collecting.setdefault(eid, asyncio.Lock()):  # A hall asks all at once.
                    if (eid, listed_at) not in self._kept:
                        await self._keep(opened, listed_at)
        return self._kept[eid, listed_at]

    async def _keep(self, opened: OpenedElection, listed_at: int) -> None:
        [listed] = await self._services.ask(queries.membership_entries, listed_at, 1)
        signed = await self._collect(opened, membership_of(decode_map(listed.public)))
        if len(self._kept) >= KEPT:
            self._kept.clear()
        self._kept[opened.eid, listed_at] = ConfirmedOpening(listed_at, signed)

    async def _collect(self, opened: OpenedElection, members: Membership) -> list[Confirmation]:
        """Asks all nodes, and waits only for a majority. Raises Unavailable."""
        signed: dict[int, bytes] = {}

        async def ask(node: int) -> None:
            with suppress(Unavailable):
                said = await self._services.deps.ledger.ask(node, OPENING, [opened.election, opened.opened_at])
                if isinstance(said, bytes) and confirmers(members, opened.election, opened.eid, {node: said}):
                    signed[node] = said

        asking = [asyncio.create_task(ask(node)) for node in members.conf.voters]
        try:
            for answered in asyncio.as_completed(asking):
                await answered
                if has_majority(set(signed), members.conf.voters):
                    return [Confirmation(node, B64(signed[node])) for node in sorted(signed)]
        finally:
            for task in asking:
                task.cancel()
        raise Unavailable("no majority of the nodes has confirmed the opening yet: try again")
