"""/api/elections/{id}/committee and its neighbours: who runs an election, who did what, and how long it is kept."""

import secrets
from typing import Annotated

from falcon.asgi import Request, Response

from ...mail.address import normal_address
from ...voting import commands as c
from ...voting.definitions.moment import from_time
from ...voting.drafts.calling import Detail
from ...voting.drafts.requests import Time
from ...voting.election.committee import Seat
from ..actions.committee import appoint, appoint_teller, dismiss, dismiss_teller, hand_over
from ..actions.succession import pass_everything_on
from ..plumbing.describe import ELECTION, MEETING, route
from ..plumbing.parse import Input, Text, doc
from ..services import Routes
from ..signin.permissions import own_election
from ..views.committee import ActList, CommitteeView, UnfinishedList, act_list, committee_view, unfinished_list


class SeatBody(Input, frozen=True):
    email: Text
    seat: Seat


class SuccessorBody(Input, frozen=True):
    email: Text


class TellerBody(Input, frozen=True):
    email: Text
    name: Annotated[Detail, doc("For the minutes.")] = ""


class RetentionBody(Input, frozen=True):
    until: Annotated[Time | None, doc("Nobody in the election is erased before then. Null for no certain time.")]


class Committees(Routes):
    @route(f"GET {ELECTION}/committee", "organiser", etag=True)
    async def show_committee(self, user: bytes, election: bytes) -> CommitteeView:
        """Who runs an election, and who observes it."""
        await self._ask(own_election, election, user)
        return await committee_view(self._services, election)

    @route(
        f"POST {ELECTION}/committee",
        "organiser",
        "BadAddress AddressTaken UnknownUser OwnsElection CommitteeFull",
        appends=True,
        limited=True,
        by_api_key=False,
        example={"email": "treasurer@example.org", "seat": "organiser"},
        key_per="person and seat",
    )
    async def appoint(
        self, req: Request, resp: Response, user: bytes, election: bytes, body: SeatBody
    ) -> CommitteeView:
        """Give somebody a seat on the committee, and mail them.

        An `organiser` may do all that the election's own one may. An `observer` sees what they see, and changes
        nothing. Neither needs a role. A new address gets an account, to which its owner signs in with a mailed code.
        """
        await appoint(self._services, req, resp, user, election, normal_address(body.email), body.seat)
        return await committee_view(self._services, election)

    @route(f"DELETE {ELECTION}/committee/{{seated:b64(16)}}", "organiser", "UnknownUser OwnsElection")
    async def dismiss(self, user: bytes, election: bytes, seated: bytes) -> CommitteeView:
        """Take a seat away. It counts at once."""
        await dismiss(self._services, user, election, seated)
        return await committee_view(self._services, election)

    @route(
        f"POST {MEETING}/tellers",
        "organiser",
        "BadDefinition AgendaFull DraftChanged BadAddress AddressTaken UnknownUser CommitteeFull",
        appends=True,
        limited=True,
        by_api_key=False,
        example={"email": "teller@example.org"},
        key_per="person",
    )
    async def appoint_teller(
        self, req: Request, resp: Response, user: bytes, election: bytes, body: TellerBody
    ) -> CommitteeView:
        """Make somebody a teller of a meeting, and mail them.

        A teller ticks off raised hands and paper slips, enters their totals, and may do nothing else.
        """
        await appoint_teller(self._services, req, resp, user, election, normal_address(body.email), body.name)
        return await committee_view(self._services, election)

    @route(f"DELETE {MEETING}/tellers/{{teller:b64(16)}}", "organiser", "UnknownUser")
    async def dismiss_teller(self, user: bytes, election: bytes, teller: bytes) -> CommitteeView:
        """Dismiss a teller. It counts at once, and what they have entered stays."""
        await dismiss_teller(self._services, user, election, teller)
        return await committee_view(self._services, election)

    @route(f"GET {ELECTION}/acts", "organiser", etag=True)
    async def acts(self, user: bytes, election: bytes) -> ActList:
        """Who did what, oldest first."""
        return await act_list(self._services, user, election)

    @route(f"PUT {ELECTION}/retention", "organiser", "BadRetention", example={"until": None})
    async def keep_records(self, user: bytes, election: bytes, body: RetentionBody) -> CommitteeView:
        """Keep an election's records until a date.

        Until then, a request to erase one of its people waits. After the opening, or once a meeting has begun, the date
        can only become later.
        """
        await self._record(c.KeepRecords(secrets.token_bytes(16), election, user, max(0, from_time(body.until))))
        return await committee_view(self._services, election)

    @route("GET /api/unfinished-elections", "admin")
    async def unfinished_elections(self) -> UnfinishedList:
        """The elections that are not over, and whose they are."""
        return await unfinished_list(self._services)

    @route(
        f"POST {ELECTION}/hand-over",
        "admin",
        "BadAddress AddressTaken UnknownUser InAMeeting",
        appends=True,
        key_per="successor",
    )
    async def hand_over(self, req: Request, user: bytes, election: bytes, body: SuccessorBody) -> CommitteeView:
        """Hand an election over to another organiser, in public.

        The successor gets the role organiser and a mail. The earlier organiser has no part in the election any more.
        """
        await hand_over(self._services, req, user, election, normal_address(body.email))
        return await committee_view(self._services, election)

    @route(
        "POST /api/hand-over",
        "organiser",
        "RoleMissing BadAddress AddressTaken UnknownUser OwnSuccessor",
        appends=True,
        limited=True,
        by_api_key=False,
        example={"email": "successor@example.org"},
        key_per="successor",
    )
    async def hand_everything_over(self, req: Request, resp: Response, user: bytes, body: SuccessorBody) -> None:
        """Hand all your elections and meetings, and your role, to a successor.

        Finished ones too. Your API keys end, and your seats on other people's committees stay. The successor and
        every admin get a mail.
        """
        await pass_everything_on(self._services, req, resp, user, normal_address(body.email))
