"""After the close of a named vote: the leader publishes the ballots, every node counts them, and the copies go."""

from collections.abc import AsyncIterator, Sequence
from contextlib import aclosing
from typing import Any, LiteralString

from ....ledger.format.entry import Entry
from ....projections.db.rows import Connection, column, select
from ....projections.elections.count_gate import COUNT_MAY_START
from ....projections.jobs.counting import count_part
from ....projections.jobs.duty import DueElection, Duty
from ....projections.jobs.tallying import Tallying, ToCount
from ....voting.definitions.definition import decode_definition
from ..voting.ballot import plain_ballot
from ..voting.publishing import MAX_PUBLISHED, EraseNamedBallots, PublishNamedBallots
from .ballots import BallotRow, published_ballots

CHUNK_BYTES = 100_000
ERASED_AT_ONCE = 500

_NAMED: LiteralString = """
select elections.*, (select max(index) from ledger_applied) as applied from elections where scheme = 'open' and """
_UNPUBLISHED = """
select voter, voted_at from participation where eid = %b and voter > %b and online
  and not exists (select from named_ballots where eid = participation.eid and voter = participation.voter)
order by voter limit %b"""
_CASTS = "select voted_at from participation where eid = %b and online order by voted_at"


class NamedPublishing(Duty[DueElection]):
    name = "named publishing"
    row = DueElection
    after = ("ElectionClosed", "CountAllowed", "PaperBallotsEntered", "PaperBallotsConfirmed")

    def due(self) -> tuple[LiteralString, Sequence[Any]]:
        return _NAMED + f"status = 'closed' and {COUNT_MAY_START}", ()

    async def work(self, connection: Connection, election: DueElection) -> None:
        if not self.leads(election):
            return
        ballots = await self._chunk(connection, election, b"")
        await self.record(PublishNamedBallots(election.election, election.eid, ballots))
        while ballots and (ballots := await self._chunk(connection, election, ballots[-1][0])):
            await self.record(PublishNamedBallots(election.election, election.eid, ballots))

    async def _chunk(self, connection: Connection, election: DueElection, after: bytes) -> list[tuple[bytes, bytes]]:
        """The next ballots that are not published yet, in the order of their voters' ids."""
        casts = await select(connection, _UNPUBLISHED, (election.eid, after, MAX_PUBLISHED))
        ballots = await self._node.parts.read_ballots([index for _, index in casts])
        chunk, size = list[tuple[bytes, bytes]](), 0
        for (voter, _), ballot in zip(casts, ballots, strict=True):
            chunk.append((voter, ballot))
            if (size := size + len(ballot)) > CHUNK_BYTES:
                break
        return chunk


class NamedTallying(Tallying):
    scheme = "open"
    after = ("NamedBallotsPublished", "CountAttested")

    def notice(self, entries: Sequence[Entry]) -> None:
        super().notice(entries)
        if any(entry.kind == "NamedBallotCast" for entry in entries):
            self._counter.warm_up(self.scheme)

    async def count(self, connection: Connection, election: ToCount) -> bytes:
        async def parts() -> AsyncIterator[tuple[bytes, list[BallotRow]]]:
            async for page in published_ballots(connection, election.election, election.eid):
                yield election.definition, page

        counts: list[bytes] = []
        async with aclosing(self._counter.each(count_named, parts())) as counted:
            async for part in counted:
                counts = await self._counter.added(counts, part)
        return await self._finish(connection, election, counts)


def count_named(document: bytes, ballots: Sequence[BallotRow]) -> bytes:
    """Runs in another process."""
    definition = decode_definition(document)
    return count_part(document, (plain_ballot(definition, row.ballot, row.franchise) for row in ballots))


class NamedErasing(Duty[DueElection]):
    """The ballots of a cancelled vote are never published, and no server keeps them."""

    name = "named erasing"
    row = DueElection

    def due(self) -> tuple[LiteralString, Sequence[Any]]:
        return _NAMED + "status in ('tallied', 'cancelled') and cast_count > 0 and erased_at is null", ()

    async def work(self, connection: Connection, election: DueElection) -> None:
        casts = await column(connection, _CASTS, (election.eid,)) if self.leads(election) else []
        for start in range(0, len(casts), ERASED_AT_ONCE):
            part = casts[start : start + ERASED_AT_ONCE]
            await self.record(EraseNamedBallots(election.election, part[0], part[-1], part[-1] == casts[-1]))
