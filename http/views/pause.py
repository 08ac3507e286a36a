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
    """The newest pause of an election. The election's `after_restore` says whether it is still paused."""

    hash: Annotated[
        B64, doc("The hash of the entry that paused the election. The order for `POST …/resume` signs this hash.")
    ]
    lost_periods: Annotated[
        list[LostPeriod], doc("The periods whose votes may be lost: one for each restore while the election was open.")
    ]
    return_until: Annotated[
        datetime | None,
        doc(
            "The time that voters have to return. Before it, the election closes only if everybody has voted. "
            "It is null while the election is paused."
        ),
    ]
    needs_lost_key: Annotated[bool, doc("Whether the count needs the key of a host that was lost.")]


async def pause_view(connection: Connection, row: queries.ElectionRow, keys_needed: int) -> PauseView:
    """Describes the election's newest pause. Its count needs the keys of `keys_needed` holders."""
    holders = (await trustees.of(connection, [row.election]))[row.election]
    nodes = {node.id for node in await queries.voting_nodes(connection)}
    lost_holders = [
        holder for holder in holders if holder.node is not None and holder.node not in nodes and not holder.released_at
    ]
    losses = await losses_of(connection, [row.election])
    return PauseView(
        hash=B64(row.pause or b""),
        lost_periods=losses.periods,
        return_until=None if row.is_paused else to_time(row.resumed_us + RETURN_US),
        needs_lost_key=bool(holders) and len(holders) - len(lost_holders) < keys_needed,
    )
