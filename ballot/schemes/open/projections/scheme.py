"""What a named vote does on a node."""

from typing import Any

from ....ledger.machine import Erased
from ....ledger.node import Node
from ....projections.db.private import named_in
from ....projections.db.rows import Connection, select
from ....projections.jobs.counting import CountPool
from ....projections.jobs.duty import Duty
from ....projections.scheme import NodeScheme
from ....voting.events import PrivateErased
from ..voting.casting import NamedBallotCast
from .jobs import NamedErasing, NamedPublishing, NamedTallying

_OF_KIND = "select index, public from ledger_entry where kind = %b and index between %b and %b order by index"


class OpenNodeScheme(NodeScheme):
    def jobs(self, node: Node, dsn: str, spare_keys: int) -> list[Duty[Any]]:
        return [NamedPublishing(node, dsn), NamedTallying(node, dsn, CountPool()), NamedErasing(node, dsn)]

    async def erased(self, connection: Connection, election: bytes, event: PrivateErased) -> list[Erased]:
        if event.kind != NamedBallotCast.__name__:
            return []
        casts = await select(connection, _OF_KIND, (event.kind, event.first, event.last))
        return [Erased(at, at, event.kind) for at, public in casts if named_in(public, "election") == election]


SCHEME = OpenNodeScheme()
