"""How the API shows that a restore has paused an election."""

from datetime import datetime
from typing import Annotated

import msgspec

from ...projections.db.rows import Connection
from ...projections.elections import queries, trustees
from ...projections.elections.outages import losses_of
from ...reports.record import LostPeriod
from ...voting.definitions.moment import to_time
from ...voting.election.pausing import RETURN_US
from ..plumbing.parse import B64, doc


class PauseView(msgspec.Struct, frozen=True):
    """The newest pause of an election. `after_restore` says whether it lasts."""

    hash: Annotated[B64, doc("That of its entry. The order for `POST …/resume` signs it.")]
    lost_periods: Annotated[list[LostPeriod], doc("One for each restore while the election was open.")]
    return_until: Annotated[
        datetime | None, doc("After the resumption: until then it closes only if everybody has voted.")
    ]
    needs_lost_key: Annotated[bool, doc("The count needs the key of a host that was lost.")]


async def pause_view(connection: Connection, row: queries.ElectionRow, keys_needed: int) -> PauseView:
    holders = (await trustees.of(connection, [row.election]))[row.election]
    nodes = {node.id for node in await queries.voting_nodes(connection)}
    available = sum(holder.node is None or holder.node in nodes or bool(holder.released_at) for holder in holders)
    return PauseView(
        hash=B64(row.pause or b""),
        lost_periods=(await losses_of(connection, [row.election])).periods,
        return_until=None if row.is_paused else to_time(row.resumed_us + RETURN_US),
        needs_lost_key=bool(holders) and available < keys_needed,
    )
