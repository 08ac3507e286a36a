"""What the blind-signature scheme does on a node."""

from typing import Any

from msgspec import UNSET

from ....ledger.machine import Erased
from ....ledger.node import Node
from ....projections import trustees
from ....projections.jobs.duty import Duty
from ....projections.rows import Connection
from ....projections.scheme import NodeScheme, SignatureCheck
from ....voting.events import PrivateErased
from ..voting.casting import BallotCast
from .attesting import Attesting
from .publishing import Erasing, Publishing
from .signatures import BallotSignatures
from .stocking import Stocking
from .tallying import BlindTallying
from .trustee_keys import Offering, Releasing


class BlindNodeScheme(NodeScheme):
    key_steps = ("TrusteeEnrolled",)

    def jobs(self, node: Node, dsn: str, spare_keys: int) -> list[Duty[Any]]:
        after_the_close = [kind(node, dsn) for kind in (Publishing, Attesting, Erasing, Releasing, BlindTallying)]
        return [Offering(node, dsn, spare_keys), Stocking(node, dsn, spare_keys), *after_the_close]

    async def erased(self, connection: Connection, election: bytes, event: PrivateErased) -> list[Erased]:
        if event.eid is UNSET:
            return []
        runs = sorted({(index, index) for index, _ in event.parts or ()}) or [(event.first, event.last)]
        public = BallotCast(election=election, eid=event.eid).encode()
        return [Erased(first, last, BallotCast.__name__, public) for first, last in runs]

    def signature_checks(self) -> list[SignatureCheck]:
        return [BallotSignatures()]

    async def completes_keys(self, connection: Connection, election: bytes, index: int) -> bool:
        enrolled = [trustee.enrolled_at or 0 for trustee in (await trustees.of(connection, [election]))[election]]
        return all(enrolled) and max(enrolled, default=0) == index


SCHEME = BlindNodeScheme()
