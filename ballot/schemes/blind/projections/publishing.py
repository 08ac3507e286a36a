"""The leader publishes the board, and then erases the private parts of the casts."""

import asyncio
from collections.abc import AsyncGenerator, AsyncIterator, Sequence
from contextlib import aclosing, asynccontextmanager
from secrets import token_hex
from time import monotonic
from typing import Any, LiteralString

from psycopg import AsyncServerCursor
from psycopg.rows import scalar_row

from ....ledger.node import Node
from ....ledger.private_parts import PrivateParts
from ....ledger.raft.quorum import majority
from ....projections.db.rows import Connection, column
from ....projections.jobs.duty import DueElection, Duty
from ....voting import commands as c
from ....voting.election.book import definition_of
from ....voting.life_cycle import OPEN, PUBLISHED
from ..voting.board import EndEpoch, PublishBallots
from ..voting.erasing import EraseCasts

CHUNK_BYTES = 100_000
"""About fifty ballots. The leader decides on a chunk in one step."""
CHUNKS_AT_ONCE = 4
"""They share a round of replication and a transaction."""
LAST_NODE_S = 5.0
"""So long the erasure waits for a running node that has not compared the board. Afterwards it could not."""
ERASED_AT_ONCE = 500
"""How many ballots are erased with one entry. With thousands, everything after it would have to wait."""

# Sorted by their names, so that nothing shows the order of voting.
_BOARD = """
select casts.cast_at from casts left join board on board.eid = casts.eid and board.name = casts.name
where casts.eid = %b and casts.cast_at < %b and board.name is null order by casts.name"""
# Whether the ballots that are left cannot follow those on the board, or some of these were never cast.
_BROKEN = """
select exists (select name from board where eid = %b except select name from casts where eid = %b)
    or exists (select from casts left join board on board.eid = casts.eid and board.name = casts.name
               where casts.eid = %b and casts.cast_at < %b and board.name is null and casts.name <= %b)"""
_CASTS = "select cast_at from casts where eid = %b order by cast_at"
_RECORDED = "select count(*) from casts where eid = %b"
_COUNTED = "select count(*) from ledger_entry where kind = 'BallotCast' and index between %b and %b"


class ToPublish(DueElection, frozen=True, kw_only=True):
    """An election, with the epoch that is published next."""

    chunks: int = 0
    closed_count: int = 0
    epoch: int = 0
    ended_at: int | None = None
    casts: int = 0
    begun: bool = False
    last_name: bytes | None = None


class ToErase(DueElection, frozen=True, kw_only=True):
    heard: int = 0  # How many nodes have compared the board.


async def publication(connection: Connection, parts: PrivateParts, election: ToPublish) -> AsyncGenerator[c.Command]:
    """The commands that publish the ballots. `election` must be as new as the log."""
    name, status, ended_at = election.election, election.status, election.ended_at
    if status == OPEN and ended_at is None:
        yield EndEpoch(name, election.epoch)
        return
    of_epoch = ended_at is not None and (status == OPEN or election.begun)
    before, total = election.closed_at, election.closed_count
    if of_epoch and ended_at is not None:
        before, total = ended_at, election.casts
    number, epoch, left = election.chunks, election.epoch, total - election.published
    # The number at the close includes void entries. If the nodes confirm the board, only what they recorded counts.
    attested = election.attested
    if attested and election.begun and await _is_broken(connection, election, before):
        # A dishonest leader began this. The nodes will reject it, and then all ballots are published again.
        yield PublishBallots(name, number, not of_epoch, [], epoch)
        return
    async with _listed(connection, _BOARD, (election.eid, before)) as casts:
        ballots = await parts.read_ballots(await _next(casts, 1))
        # All ballots of an election have the same size.
        a_chunk = max(1, CHUNK_BYTES // len(ballots[0])) if ballots else 1
        ballots += await parts.read_ballots(await _next(casts, a_chunk - 1))
        is_empty = not ballots
        while ballots:
            left -= len(ballots)
            following = await parts.read_ballots(await _next(casts, a_chunk))
            is_last = not following if attested else not left
            yield PublishBallots(name, number, not of_epoch and is_last, ballots, epoch)
            number, ballots = number + 1, following
    if (is_empty or (of_epoch and left)) and (attested or not left):
        yield PublishBallots(name, number, not of_epoch, [], epoch)


async def _is_broken(connection: Connection, election: ToPublish, before: int) -> bool:
    eid = election.eid
    [broken] = await column(connection, _BROKEN, (eid, eid, eid, before, election.last_name))
    return bool(broken)


async def erasure(connection: Connection, election: DueElection) -> AsyncGenerator[EraseCasts]:
    """The commands that erase the private parts. Each names a range if no other election's ballots are in it."""
    async with _listed(connection, _CASTS, (election.eid,)) as casts:
        places = await _next(casts, ERASED_AT_ONCE) or [election.opened_at]
        while places:
            following = await _next(casts, ERASED_AT_ONCE)
            [count] = await column(connection, _COUNTED, (places[0], places[-1]))
            single = places if count > len(places) else []
            yield EraseCasts(election.election, places[0], places[-1], not following, single)
            places = following


@asynccontextmanager
async def _listed(
    connection: Connection, query: LiteralString, values: Sequence[Any]
) -> AsyncIterator[AsyncServerCursor[int]]:
    """The entries that a query finds. The list may be too long to read at once."""
    async with connection.cursor(token_hex(8), row_factory=scalar_row, withhold=True) as cursor:
        await cursor.execute(query, values)
        yield cursor


async def _next(casts: AsyncServerCursor[int], count: int) -> list[int]:
    return await casts.fetchmany(count) if count else []


# `scheme` is null in the elections of this scheme.
_TO_PUBLISH = """
select elections.*, epochs.number as epoch, epochs.ended_at, epochs.begun, epochs.last_name, epochs.casts,
    (select max(index) from ledger_applied) as applied
from elections left join epochs using (election)
where (status = 'open' and ended_at is null and since_us + interval_us <= %b
       and cast_count - coalesce(published, 0) >= ballots and election <> all(%b::bytea[]))
   or (status = 'open' and ended_at is not null and (begun or cast_count - casts >= ballots))
   or (status = 'closed' and scheme is null)"""

_TO_ERASE = """
select elections.*, (select max(index) from ledger_applied) as applied,
    (select agree + differ from boards where boards.election = elections.election) as heard
from elections
where scheme is null and erased_at is null
  and (status = 'cancelled' and cast_count > 0 or status in ('published', 'tallied') and (
    attested is not true or exists (select from boards where boards.election = elections.election and agree >= %b)))"""


class Publishing(Duty[ToPublish]):
    """Publishes the ballots, after the close or in epochs."""

    name = "publishing"
    row = ToPublish
    after = ("ElectionClosed",)

    def __init__(self, node: Node, dsn: str) -> None:
        super().__init__(node, dsn)
        self._held_back: list[bytes] = []

    def due(self) -> tuple[LiteralString, Sequence[Any]]:
        return _TO_PUBLISH, (self._node.clock.now_us(), self._held_back)

    async def work(self, connection: Connection, election: ToPublish) -> None:
        ends_epoch = election.status == OPEN and election.ended_at is None
        if ends_epoch and definition_of(election.definition).holds_epochs_back():
            self._held_back.append(election.election)
        elif self.leads(election):
            [recorded] = await column(connection, _RECORDED, (election.eid,))
            if election.status != OPEN and recorded != election.closed_count:
                await self.rule_out_damage(election)  # Void ballots explain that too.
            async with aclosing(publication(connection, self._node.parts, election)) as steps:
                while batch := [command for _ in range(CHUNKS_AT_ONCE) if (command := await anext(steps, None))]:
                    await asyncio.gather(*map(self.record, batch))


class Erasing(Duty[ToErase]):
    """Erases the private parts of ballots after these are published, or when the election was cancelled."""

    name = "erasing"
    row = ToErase
    after = ("BoardAttested",)
    at_once = 2

    def __init__(self, node: Node, dsn: str) -> None:
        super().__init__(node, dsn)
        self._due_since: dict[bytes, float] = {}

    def waits_for_a_node(self, election: ToErase) -> bool:
        """A majority is enough. But audits name a node that said nothing, so it gets a moment."""
        if not election.attested or election.status != PUBLISHED:
            return False
        since = self._due_since.setdefault(election.election, monotonic())
        return election.heard <= len(self._node.transport.connected()) and monotonic() < since + LAST_NODE_S

    def due(self) -> tuple[LiteralString, Sequence[Any]]:
        return _TO_ERASE, (majority(self._node.core.log.conf.voters),)

    async def work(self, connection: Connection, election: ToErase) -> None:
        if self.leads(election) and not self.waits_for_a_node(election):
            async with aclosing(erasure(connection, election)) as steps:
                async for command in steps:
                    await self.record(command)
            self._due_since.pop(election.election, None)
