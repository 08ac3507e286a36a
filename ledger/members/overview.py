"""Asks every member how it is, through one node."""

import asyncio

from ..client import LedgerClient
from ..status import NodeStatus
from .summary import MemberSummary, summary_of

STATUS_TIMEOUT_S = 2.0


async def member_summaries(client: LedgerClient, status: NodeStatus) -> list[MemberSummary]:
    """Returns the members in the order of their numbers. `status` is that of the client's node."""

    async def summarise(node: int) -> MemberSummary:
        answer = status if node == status.node else await client.status_within(STATUS_TIMEOUT_S, node)
        return summary_of(node, answer, voter=node in status.voters)

    return await asyncio.gather(*map(summarise, sorted(status.members | {status.node})))
