"""What the mix-net does on a node."""

from typing import Any

from ....ledger.machine import Erased
from ....ledger.node import Node
from ....projections.db.rows import Connection, column, select
from ....projections.elections.queries import ElectionRow
from ....projections.jobs.duty import DueElection, Duty
from ....projections.scheme import CallsToTrustees, NodeScheme
from ....voting.drafts.draft import ElectionDraft
from ....voting.events import ElectionOpened, PrivateErased
from ....voting.life_cycle import Status
from ..voting.ending import CancelInterrupted
from .calls import TrusteeCalls
from .checker import StepChecker
from .key_making import KeyMaking
from .mixing import Mixing, MixTallying
from .progress import attempt_of
from .servers_key import servers_seed
from .state import is_decrypted, turns_of

_OPENED_AT = "select opened_at from elections where election = %b"
_UNFINISHED = """
select definition, opened_at from elections
where election = %b and scheme = 'mixnet' and status not in ('tallied', 'cancelled')"""
_LAST_OF_ATTEMPT = """
select greatest(at, (select max(at) from mix_dealers where election = mix_attempts.election))
from mix_attempts where election = %b"""


class MixnetNodeScheme(NodeScheme):
    key_steps = ("CeremonyStarted", "KeyConfirmed")
    endangered_by_restore = (Status.SCHEDULED, Status.OPEN, Status.CLOSED, Status.PUBLISHED)

    def jobs(self, node: Node, dsn: str, spare_keys: int) -> list[Duty[Any]]:
        checker = StepChecker(dsn, node.settings.node)
        return [KeyMaking(node, dsn), Mixing(node, dsn, checker), MixTallying(node, dsn, checker)]

    async def erased(self, connection: Connection, election: bytes, event: PrivateErased) -> list[Erased]:
        """The servers' key is the private part of the opening."""
        return [Erased(at, at, ElectionOpened.__name__) for at in await column(connection, _OPENED_AT, (election,))]

    async def is_readable(self, connection: Connection, election: DueElection) -> bool:
        turns = await turns_of(connection, election.election)
        return sum(turns.has_delivered(row.author) for row in turns.authors) > turns.opened.definition.k

    def calls_to_trustees(self) -> list[CallsToTrustees]:
        return [TrusteeCalls()]

    async def completes_keys(self, connection: Connection, election: bytes, index: int) -> bool:
        attempt = await attempt_of(connection, election)
        if attempt is None or not attempt.is_complete:
            return False
        return [index] == await column(connection, _LAST_OF_ATTEMPT, (election,))

    async def holds_keys(self, node: Node, connection: Connection, election: bytes) -> bool:
        for definition, opened_at in await select(connection, _UNFINISHED, (election,)):
            return bool(await servers_seed(node, election, definition, opened_at))
        return True

    async def cancellation_after_restore(
        self, connection: Connection, election: ElectionRow, draft: ElectionDraft
    ) -> CancelInterrupted | None:
        if await is_decrypted(connection, election.election):
            return None
        return CancelInterrupted(election.election, restored=True)


SCHEME = MixnetNodeScheme()
