"""/api/meetings/{id}/attendance: who is present. A member stays so until they or the chair say otherwise."""

from typing import Annotated

from falcon.asgi import Request

from ..actions.attending import attend, mark_member, retract_attendance
from ..plumbing.describe import MEETING, route
from ..plumbing.fields import OwnVoter
from ..plumbing.parse import B64, Input, doc
from ..services import Routes
from ..views.attendance import AttendanceView, MarkedView, PeriodList, attendance_view, period_list

REFUSALS = "MeetingAdjourned MeetingNotBegun MeetingEnded NotOnRoll"


class PresentBody(Input, frozen=True):
    present: Annotated[bool, doc("False records a departure.")]


class OwnPresenceBody(PresentBody, frozen=True):
    voter: OwnVoter = None
    signature: Annotated[B64 | None, doc("By the member's voting code, if there is one and the login is by mail.")] = (
        None
    )


class Attendances(Routes):
    @route(
        f"POST {MEETING}/attendance",
        "user",
        f"{REFUSALS} WhoseVote MailboxNeeded CodeNeeded BadSignature",
        appends=True,
        by_code=True,
        example={"present": True},
        key_per="member's arrival or departure",
    )
    async def attend(self, req: Request, user: bytes, election: bytes, body: OwnPresenceBody) -> MarkedView:
        """Arrive at a meeting, or leave it."""
        return await attend(
            self._services, req, user, election, body.voter, body.signature or b"", present=body.present
        )

    @route(f"PUT {MEETING}/attendance/{{voter:b64(16)}}", "organiser", REFUSALS, example={"present": True})
    async def mark_member(self, user: bytes, election: bytes, voter: bytes, body: PresentBody) -> MarkedView:
        """Mark a member as present, or as gone."""
        return await mark_member(self._services, user, election, voter, present=body.present)

    @route(
        f"DELETE {MEETING}/attendance/{{voter:b64(16)}}",
        "organiser",
        "MeetingNotBegun MeetingEnded VoteRunning TookPart",
    )
    async def retract_attendance(self, user: bytes, election: bytes, voter: bytes) -> None:
        """Say that a member who was marked as present never came.

        Votes that were opened meanwhile keep their rolls.
        """
        await retract_attendance(self._services, user, election, voter)

    @route(f"GET {MEETING}/attendance", "organiser", etag=True)
    async def attendance(self, user: bytes, election: bytes) -> AttendanceView:
        """Everybody who came, in the order in which they last came or went."""
        return await attendance_view(self._services, user, election)

    @route(f"GET {MEETING}/attendance/periods", "organiser", etag=True)
    async def attendance_periods(self, user: bytes, election: bytes) -> PeriodList:
        """From when to when each member was present or represented, in the order in which that began."""
        return await period_list(self._services, user, election)
