"""The count. Every node counts the plain ballots and signs the result, and the leader publishes it."""

import hashlib
import logging
from abc import abstractmethod
from collections.abc import Sequence
from typing import Any, ClassVar, LiteralString

from ...ledger.format import rsa
from ...ledger.node import Node
from ...ledger.raft.quorum import majority
from ...voting import commands as c
from ...voting.attestation import attestation_message
from ...voting.counting.conditions import electorates
from ...voting.definitions.definition import decode_definition
from ...voting.life_cycle import PUBLISHED, TALLIED
from ...voting.scheme import DEFAULT_SCHEME, SchemeName
from ...voting.tally import is_counted_with_roll
from ..db.rows import Connection, column
from ..elections import corrections
from ..elections.count_gate import COUNT_MAY_START
from ..elections.rounds import awaited_vote
from ..roll import franchises, paper
from .counting import CountPool
from .duty import DueElection, Duty

log = logging.getLogger("ballot.duties")

KEPT_COUNTS = 16

_DUE: LiteralString = f"""
select elections.*, (select max(index) from ledger_applied) as applied from elections
where coalesce(scheme, '{DEFAULT_SCHEME}') = %b
  and (status = 'published' and {{ready}} or status = 'tallied' and not exists (
    select from attestations as done where done.election = elections.election and done.node = %b))"""

_ATTESTED = "select 1 from attestations where election = %b and node = %b"
_FOUND = "select nodes from counts where election = %b and digest = %b"


class ToCount(DueElection, frozen=True, kw_only=True):
    seed_chunks: int = 0
    tally_digest: bytes | None = None
    meeting: bytes | None = None


class Tallying(Duty[ToCount]):
    """Each ballot scheme has a subclass, which finds the plain ballots of its elections."""

    name = "tallying"
    row = ToCount
    scheme: ClassVar[SchemeName]
    ready: ClassVar[LiteralString] = "true"
    """A further SQL condition that a published election must meet before it is counted."""

    def __init__(self, node: Node, dsn: str, counter: CountPool) -> None:
        super().__init__(node, dsn)
        self._counter = counter
        self._documents: dict[bytes, bytes] = {}

    def close(self) -> None:
        self._counter.close()

    def due(self) -> tuple[LiteralString, Sequence[Any]]:
        return _DUE.format(ready=f"{COUNT_MAY_START} and {self.ready}"), (self.scheme, self._node.settings.node)

    async def work(self, connection: Connection, election: ToCount) -> None:
        """Counts and signs the result. The leader publishes the result that a majority found."""
        document = await self._document(connection, election)
        if document is None:
            return
        name, digest = election.election, hashlib.sha256(document).digest()
        may_publish = election.status == PUBLISHED and self.leads(election)
        if election.attested:
            if not await column(connection, _ATTESTED, (name, self._node.settings.node)):
                await self.record(c.AttestCount(name, *self._signed(election, digest)))
            found = await column(connection, _FOUND, (name, digest))
            may_publish &= bool(found) and found[0] >= majority(self._node.core.log.conf.voters)
        elif election.status == TALLIED:
            # In elections of earlier versions the leader publishes its own count first.
            await self.record(c.AttestTally(name, *self._signed(election, digest)))
        if may_publish and not (election.meeting and await awaited_vote(connection, name)):
            await self.record(c.PublishTally(name, document))

    @abstractmethod
    async def count(self, connection: Connection, election: ToCount) -> bytes | None:
        """The count document, from the scheme's plain ballots: see `_finish`. None while these are not known."""

    async def _document(self, connection: Connection, election: ToCount) -> bytes | None:
        if (known := self._documents.get(election.eid)) is not None:
            return known
        document = await self.count(connection, election)
        return None if document is None else self._keep(election, document)

    def _keep(self, election: ToCount, document: bytes) -> bytes:
        self._documents[election.eid] = document
        while len(self._documents) > KEPT_COUNTS:
            del self._documents[next(iter(self._documents))]
        return document

    async def _finish(self, connection: Connection, election: ToCount, counts: Sequence[bytes]) -> bytes:
        """The count document, from the counts of all parts."""
        definition, roll = decode_definition(election.definition), None
        if is_counted_with_roll(definition):
            roll = electorates(await franchises.on_roll(connection, election.election), definition.decimals or 0)
        entered = await paper.final_ballots(connection, election.election)
        withdrawn = await corrections.withdrawn(connection, election.election)
        return await self._counter.document(election.definition, counts, roll, entered, withdrawn)

    def _signed(self, election: ToCount, digest: bytes) -> tuple[int, bytes, bytes]:
        """This node, the digest of its count, and its signature. Raises an alarm if a different count was published."""
        node = self._node.settings.node
        if election.tally_digest not in (None, digest):
            self._node.metrics.disputes.labels("count").inc()
            log.error("this node found a different count", extra={"election": election.election.hex()})
        message = attestation_message(election.eid, node, digest)
        return node, digest, rsa.sign(self._node.cosigner.keys.rsa, message)
