"""How the API shows who is present at a meeting, and who was."""

import asyncio
from datetime import datetime
from itertools import filterfalse
from typing import Annotated

import msgspec

from ...ledger.turns import in_turns
from ...projections.meetings import attendance, meetings
from ...projections.meetings.sittings import read_adjournments
from ...voting.definitions.moment import to_time
from ...voting.election.addresses import NOBODY
from ...voting.meetings.attendance import Period, periods
from ..plumbing.fields import MemberNumber, RollMember
from ..plumbing.parse import B64, doc
from ..services import Services
from ..signin.permissions import own_meeting


class MarkedView(msgspec.Struct, frozen=True):
    voter: RollMember
    present: Annotated[bool, doc("The member is at the meeting.")]
    index: Annotated[int, doc("The entry from which it counts: for every vote whose `opened_at` is later.")]


class AttendeeView(msgspec.Struct, frozen=True):
    """A member who came."""

    id: B64
    number: MemberNumber
    name: str | None
    email: str | None
    present: Annotated[bool, doc("The member is there now.")]
    since: Annotated[datetime | None, doc("When the member last arrived or left.")]
    holder: Annotated[B64 | None, doc("Who holds the member's proxy, which does not count while she is present.")]


class PeriodView(msgspec.Struct, frozen=True):
    """A time in which a member was present or represented."""

    id: Annotated[B64, doc("The member's.")]
    holder: Annotated[B64 | None, doc("Who represented the member, if anybody.")]
    since: datetime | None
    until: Annotated[datetime | None, doc("Null if it lasts, or lasted to the meeting's end.")]


class PeriodList(msgspec.Struct, frozen=True):
    periods: list[PeriodView]


class AttendanceView(msgspec.Struct, frozen=True):
    attendance: list[AttendeeView]


async def attendance_view(services: Services, user: bytes, election: bytes) -> AttendanceView:
    async with services.reading() as connection:
        await own_meeting(connection, election, user)
        found = await meetings.attendance(connection, election)
        members = await services.private.members(connection, {(one.address_at, one.voter) for one in found})

    def line(one: meetings.AttendanceRow) -> AttendeeView:
        member = members.get(one.voter, NOBODY)
        who = member.number or None, member.name or None, member.address or None
        return AttendeeView(B64(one.voter), *who, one.present, to_time(one.since_us), _id(one.holder))

    return AttendanceView(await in_turns(line, found))


async def period_list(services: Services, user: bytes, election: bytes) -> PeriodList:
    async with services.reading() as connection:
        await own_meeting(connection, election, user)
        steps = await attendance.steps(connection, election)
        adjournments = await read_adjournments(connection, election)

    def began_while_adjourned(period: Period) -> bool:
        """An adjournment marks the members as gone one by one, so a holder may outlast the giver by a moment."""
        return any(
            adjourned_us < period.since_us and (resumed_us is None or resumed_us > period.since_us)
            for adjourned_us, resumed_us in adjournments
        )

    def line(period: Period) -> PeriodView:
        return PeriodView(B64(period.voter), _id(period.holder), to_time(period.since_us), to_time(period.until_us))

    found = await asyncio.to_thread(periods, steps)
    return PeriodList(await in_turns(line, list(filterfalse(began_while_adjourned, found))))


def _id(member: bytes | None) -> B64 | None:
    return B64(member) if member else None
