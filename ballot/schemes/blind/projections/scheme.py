"""What the blind-signature scheme does on a node."""

from typing import Any

from msgspec import UNSET

from ....ledger.machine import Erased
from ....ledger.node import Node
from ....projections.db.rows import Connection, column
from ....projections.elections import trustees
from ....projections.jobs.duty import DueElection, Duty
from ....projections.scheme import NodeScheme, SignatureCheck
from ....voting.definitions.definition import decode_definition
from ....voting.events import PrivateErased
from ..voting.casting import BallotCast
from ..voting.definition import as_blind
from ..voting.trustee_keys import TrusteeKeyOffered
from .attesting import Attesting
from .publishing import Erasing, Publishing
from .signatures import BallotSignatures
from .stocking import Stocking
from .tallying import BlindTallying
from .trustee_keys import Discarding, Offering, Releasing

_ABANDONED_KEYS = """
select offered_at from offered_keys join elections using (election)
where election = %b and status = 'cancelled' and annulled_at > 0 order by offered_at"""


class BlindNodeScheme(NodeScheme):
    key_steps = ("TrusteeEnrolled",)

    def jobs(self, node: Node, dsn: str, spare_keys: int) -> list[Duty[Any]]:
        kinds = Publishing, Attesting, Erasing, Releasing, Discarding, BlindTallying
        after_the_close = [kind(node, dsn) for kind in kinds]
        return [Offering(node, dsn, spare_keys), Stocking(node, dsn, spare_keys), *after_the_close]

    async def erased(self, connection: Connection, election: bytes, event: PrivateErased) -> list[Erased]:
        if event.eid is UNSET:
            return []
        if event.kind == TrusteeKeyOffered.__name__:
            return [Erased(at, at, event.kind) for at in await column(connection, _ABANDONED_KEYS, (election,))]
        runs = sorted({(index, index) for index, _ in event.parts or ()}) or [(event.first, event.last)]
        public = BallotCast(election=election, eid=event.eid).encode()
        return [Erased(first, last, BallotCast.__name__, public) for first, last in runs]

    async def is_readable(self, connection: Connection, election: DueElection) -> bool:
        holders = (await trustees.of(connection, [election.election]))[election.election]
        released = [bool(trustee.released_at) for trustee in holders]
        return sum(released) >= as_blind(decode_definition(election.definition)).k

    def signature_checks(self) -> list[SignatureCheck]:
        return [BallotSignatures()]

    async def completes_keys(self, connection: Connection, election: bytes, index: int) -> bool:
        enrolled = [trustee.enrolled_at or 0 for trustee in (await trustees.of(connection, [election]))[election]]
        return all(enrolled) and max(enrolled, default=0) == index


SCHEME = BlindNodeScheme()
