"""What the committee sees of the reasons for taking voters off the roll."""

import msgspec

from ...projections.roll.removal_reasons import removal_reasons
from ..services import Services
from ..signin.permissions import own_election
from .members import MemberView, member_views


class RemovalReasonView(msgspec.Struct, frozen=True):
    """Why a member is no longer on the roll."""

    member: MemberView
    reason: str


class RemovalReasonList(msgspec.Struct, frozen=True):
    reasons: list[RemovalReasonView]


async def removal_reason_list(services: Services, user: bytes, election: bytes) -> RemovalReasonList:
    async with services.reading() as connection:
        await own_election(connection, election, user)
        reasons = await removal_reasons(connection, services.private, election)
        members = await member_views(services, connection, election, set(reasons))
    return RemovalReasonList([RemovalReasonView(members[voter], reason) for voter, reason in reasons.items()])
