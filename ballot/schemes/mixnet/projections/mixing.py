"""The nodes' part in a count. Each node checks and attests the steps. The leader starts, shuffles and gives shares.

All progress is in the log. A new leader makes a step again unless the old one had sent its last part.
"""

from collections.abc import Sequence
from typing import Any, LiteralString

from ....ledger.format import rsa
from ....ledger.format.entry import Entry
from ....ledger.node import Node
from ....projections.db.rows import Connection
from ....projections.jobs.duty import DueElection, Duty
from ....projections.jobs.tallying import Tallying, ToCount
from ....voting import tables as t
from ....voting.election.book import election_of
from ....voting.election.count_gate import count_waits_for
from ....voting.life_cycle import CLOSED, FINISHED, PUBLISHED
from ..voting.counting import AttestMixStep, SendMixPart, StartMix, step_message
from ..voting.ending import CancelInterrupted, EraseServersKey
from ..voting.keys import SERVERS
from ..voting.parts import StepKind, extend_digest, step_start
from ..voting.turns import MixTurns, is_interrupted, turn_rows
from .checker import StepChecker
from .servers_key import servers_seed
from .state import load, steps_of, turns_of
from .work import count_ballots, make_servers_step

_DUE = """
select elections.*, (select max(index) from ledger_applied) as applied from elections
where scheme = 'mixnet' and erased_at is null
  and (status not in ('scheduled', 'open')
       or greatest(opened_at, paused_at, resumed_at) < (select max(recovered_at) from cluster_members))"""

_SHARES_ARE_COMING: LiteralString = """exists (
    select from mix_steps as step
    where step.election = elections.election and step.kind = 'shares' and step.outcome = 'accepted')"""


class Mixing(Duty[DueElection]):
    name = "mixing"
    row = DueElection
    after = ("ElectionClosed", "MixStarted", "MixPartSent", "MixStepAttested", "TallyPublished", "CountAbandoned")
    needs_checkpoint = True

    def __init__(self, node: Node, dsn: str, checker: StepChecker) -> None:
        super().__init__(node, dsn)
        self._checker = checker

    def notice(self, entries: Sequence[Entry]) -> None:
        super().notice(entries)
        if any(entry.kind in ("MixTrusteeEnrolled", "MixBallotCast") for entry in entries):
            self._checker.prepare()

    def due(self) -> tuple[LiteralString, Sequence[Any]]:
        return _DUE, ()

    async def work(self, connection: Connection, election: DueElection) -> None:
        name = election.election
        view = await load(connection, [t.Election.place(name), *turn_rows(name)])
        row, leads = election_of(view, name), self.leads(election)
        if row.status in FINISHED or is_interrupted(view, row):
            if leads:
                await self.record(EraseServersKey(name) if row.status in FINISHED else CancelInterrupted(name))
        elif row.status is CLOSED and leads and not (count_waits_for(row) or row.annulled_at):
            await self.record(StartMix(name, len(MixTurns.of(view, row).opened.classes)))
        elif row.status is PUBLISHED:
            turns = MixTurns.of(view, row)
            if leads and not row.annulled_at and (kind := turns.turn_of(SERVERS)):
                await self._send_step(connection, election, kind)
            elif any(turns.pending(author.author) for author in turns.authors):
                await self._attest_next(connection, election)

    async def _attest_next(self, connection: Connection, election: DueElection) -> None:
        steps, node = await steps_of(connection, election.election), self._node.settings.node
        # The turns are read last: a shuffle that has lost a race among these steps would seem to be wrong.
        turns = await turns_of(connection, election.election)
        for step in steps:
            if turns.pending(step.author) == step.step and await self._checker.attested(connection, step) is None:
                fault = await self._checker.fault_of(connection, election, steps, step)
                message = step_message(election.eid, node, step.step, step.digest, fault)
                signature = rsa.sign(self._node.cosigner.keys.rsa, message)
                await self.record(AttestMixStep(election.election, step.step, node, fault, signature))
                return

    async def _send_step(self, connection: Connection, election: DueElection, kind: StepKind) -> None:
        name = election.election
        count = await self._checker.verified(connection, election, await steps_of(connection, name))
        seed = await servers_seed(self._node, name, election.definition, election.opened_at)
        if count is None or seed is None:
            raise RuntimeError("the nodes accepted a wrong shuffle" if seed else "this node lacks the servers' key")
        previous, parts = await self._checker.run(make_servers_step, count, kind, seed)
        digest = step_start(election.eid, kind, SERVERS, previous)
        for number, (data, signature) in enumerate(parts):
            if not self.leads(election):
                return
            digest = extend_digest(digest, data)
            if number == len(parts) - 1:
                self._checker.remember(digest)
            await self.record(SendMixPart(name, kind, SERVERS, previous, number, data, signature))
        await self._node.applier.reached(self._node.core.commit)  # Otherwise the step would seem to be due again.


class MixTallying(Tallying):
    name = "mix tallying"
    scheme = "mixnet"
    after = ("MixStepAttested", "CountAttested")
    ready = _SHARES_ARE_COMING
    _counter: StepChecker

    async def count(self, connection: Connection, election: ToCount) -> bytes | None:
        """None while shares are missing, and if a step that the count rests on is wrong."""
        turns = await turns_of(connection, election.election)
        if len(turns.decryptors) <= turns.opened.definition.k:
            return None
        count = await self._counter.verified(connection, election, await steps_of(connection, election.election))
        if count is None:
            self._node.metrics.disputes.labels("count").inc()
            raise RuntimeError("the nodes accepted a wrong step")
        return await self._finish(connection, election, [await self._counter.run(count_ballots, count)])
