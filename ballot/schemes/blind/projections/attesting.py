"""Every node compares the published ballots with those that it recorded, before any is opened."""

import logging
from collections.abc import Sequence
from typing import Any, LiteralString

from ....ledger.format import rsa
from ....ledger.raft.core import LEADER
from ....ledger.raft.quorum import majority
from ....ledger.store.absence import HAS_PRIVATE_PART
from ....projections.db.rows import Connection, column, select
from ....projections.jobs.duty import DueElection, Duty
from ....voting.attestation import board_message
from ..voting.board import AttestBoard, RejectBoard

log = logging.getLogger("ballot.duties")

_DUE = """
select elections.*, boards.agree, boards.differ, (select max(index) from ledger_applied) as applied
from elections join boards using (election) where attested and status = 'published' and erased_at is null"""

# A node that was away may lack private parts that are erased. Then it cannot compare.
_COMPLETE = f"""
select not exists (
    select from ledger_entry as entry left join ledger_private as private using (index)
    where entry.kind = 'BallotCast' and entry.index between %b and %b and position(%b in entry.public) > 0
      and private.index is null and {HAS_PRIVATE_PART})"""

_COMPARED = """
with recorded as (select name from casts where eid = %b and cast_at < %b),
     shown as (select name, published_at, position from board where eid = %b)
select sha256(coalesce(string_agg(name, ''::bytea order by published_at, position), ''::bytea)) as digest,
    not exists (select name from recorded except select name from shown)
    and not exists (select name from shown except select name from recorded)
    and count(*) = (select published from elections where elections.eid = %b) as agrees,
    (select erased_at is null from elections where elections.eid = %b) as stands
from shown"""

_SAID = "select 1 from board_attestations where election = %b and board = %b and node = %b"

_WRONG = "select board from board_attestations where election = %b and not agrees group by board having count(*) >= %b"


class ToAttest(DueElection, frozen=True, kw_only=True):
    differ: int = 0  # How many nodes recorded other ballots.


class Attesting(Duty[ToAttest]):
    name = "attesting"
    row = ToAttest
    after = ("BallotsPublished",)

    def due(self) -> tuple[LiteralString, Sequence[Any]]:
        return _DUE, ()

    async def work(self, connection: Connection, election: ToAttest) -> None:
        if (said := await self._say(connection, election)) is not None:
            await self.record(said)
        elif self.leads(election) and self._is_majority(election.differ):
            await self.record(RejectBoard(election.election, election.published_at))
        else:
            await self._forsake(connection, election)

    def _is_majority(self, nodes: int) -> bool:
        return nodes >= majority(self._node.core.log.conf.voters)

    async def _say(self, connection: Connection, election: ToAttest) -> AttestBoard | None:
        """What this node must still say about the published ballots. None if it said it, or cannot."""
        node, name, eid, board = self._node, election.election, election.eid, election.published_at
        number, closed_at = node.settings.node, election.closed_at
        if await column(connection, _SAID, (name, board, number)):
            return None
        [is_complete] = await column(connection, _COMPLETE, (election.opened_at, closed_at, eid))
        [(digest, agrees, stands)] = await select(connection, _COMPARED, (eid, closed_at, eid, eid, eid))
        # A node that was behind may have erased the ballots meanwhile.
        if not (is_complete and stands):
            return None
        if not agrees:
            await self.rule_out_damage(election)
            node.metrics.disputes.labels("board").inc()
            log.error("this node recorded other ballots", extra={"election": name.hex()})
        signature = rsa.sign(node.cosigner.keys.rsa, board_message(eid, number, board, digest, agrees))
        return AttestBoard(name, board, number, agrees, digest, signature)

    async def _forsake(self, connection: Connection, election: ToAttest) -> None:
        """Stops following a leader that published other ballots than a majority recorded."""
        core = self._node.core
        if core.role == LEADER or not core.leader:
            return
        wrong = await column(connection, _WRONG, (election.election, majority(core.log.conf.voters)))
        if any(core.log.term(board) == core.term for board in wrong):
            self._node.office.doubt("the leader published unrecorded ballots")
            core.belief.refuse(core.leader, core.term)
