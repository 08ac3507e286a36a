"""/api/meetings: calls a meeting, keeps its agenda, begins and ends it. Its votes open and close as any election."""

from typing import Annotated, Literal

import msgspec
from falcon.asgi import Request
from msgspec import UNSET, UnsetType
from msgspec.structs import asdict, replace

from ...voting.drafts.calling import MeetingBody, QuorumBody, VoteBody
from ...voting.election.meetings import MOST_VOTES
from ...voting.meetings.agenda import MAX_ITEMS
from ..actions.agenda import put_next
from ..actions.amending import Version
from ..actions.attending import adjourn_meeting, resume_meeting
from ..actions.by_elections import VacancyLink, add_by_election
from ..actions.calls import announce_new_positions
from ..actions.meeting_copy import copy_meeting
from ..actions.meetings import (
    add_amendment,
    add_to_agenda,
    begin_meeting,
    call_meeting,
    declare_code_file_lost,
    end_meeting,
    set_quorum,
)
from ..actions.obstacles import ObstacleList, list_obstacles
from ..actions.open_business import open_business_view
from ..actions.phones import note_phone
from ..actions.publishing import follow_requested_audience
from ..plumbing.describe import MEETING, route
from ..plumbing.parse import B64, Input, Nothing, doc
from ..plumbing.problems import Refused
from ..services import Routes
from ..views.drafts import audience_warnings, with_warnings
from ..views.elections import ElectionView
from ..views.meetings import (
    MeetingCopyView,
    MeetingList,
    MeetingStatus,
    MeetingView,
    VoteDetail,
    meeting_list,
    meeting_status,
    meeting_view,
    vote_view,
    with_detail,
)
from ..views.open_business import OpenBusinessView
from ..views.outsiders import MeetingSignIn, meeting_sign_in


class AgendaBody(Input, frozen=True):
    votes: Annotated[
        list[B64],
        msgspec.Meta(max_length=MOST_VOTES + MAX_ITEMS),
        doc("The ids of votes and items, in their new order."),
    ]
    version: Annotated[Version | None, doc("The meeting's `agenda_version` as read. Refused if it has changed.")] = None


class NewVote(VoteBody, frozen=True, forbid_unknown_fields=True):
    """A vote for the agenda."""

    amends: Annotated[B64 | None, doc("The id of a motion on the agenda, if this is an amendment to it.")] = None
    fills: Annotated[
        VacancyLink | None, doc("Makes it a by-election, so that the minutes no longer call those seats open.")
    ] = None
    inherits: Annotated[
        bool,
        doc(
            "With `amends`: whoever is excluded from the motion when this opens is excluded from it too. Unless its "
            "rules say otherwise, it also gets the motion's counting by heads and casting vote."
        ),
    ] = True


class QuorumChange(QuorumBody, frozen=True, forbid_unknown_fields=True, kw_only=True):
    version: Annotated[Version | None, doc("The meeting's `quorum_version` as read. Refused if it has changed.")] = None


class MeetingCopyBody(Input, frozen=True):
    title: Annotated[str | None, doc("By default that of the original.")] = None


EXAMPLE = {"title": "General meeting 2027", "quorum": "1/4"}
MOTION = {"text": "Are the accounts approved?", "method": "motion", "options": ["Yes", "No"], "max_choices": 1}


class Meetings(Routes):
    @route(
        "POST /api/meetings",
        "organiser",
        "RoleMissing BadDefinition MeetingEnded",
        status=201,
        appends=True,
        links="meeting addVote beginMeeting endMeeting addToRoll",
        example=EXAMPLE,
    )
    async def call_meeting(self, req: Request, user: bytes, body: MeetingBody) -> MeetingView:
        """Call a meeting.

        Its id is also that of its list of members. Members, codes, trustees, committee, invitations and later changes
        of these fields go to `/api/elections/{id}`, as for any draft.
        """
        election = await call_meeting(self._services, req, user, body)
        await follow_requested_audience(self._services, req, user, election, body.audience)
        meeting = await meeting_view(self._services, req, election, user)
        warnings = audience_warnings(meeting.member_list, body.audience)
        return replace(meeting, member_list=replace(meeting.member_list, warnings=warnings))

    @route(
        f"POST {MEETING}/copy",
        "organiser",
        "RoleMissing BadDefinition MeetingEnded NotADraft",
        status=201,
        appends=True,
        example={"title": "General meeting 2028"},
    )
    async def copy_meeting(self, req: Request, user: bytes, election: bytes, body: MeetingCopyBody) -> MeetingCopyView:
        """Plan a new meeting like this one.

        It has the same settings, quorum, place, documents and members, and the agenda as worded when this one began.
        Nominees and unopposed candidates are left out, and the trustees are invited again. Dates, committee, guests,
        attendance, proxies, exclusions, notes and codes stay behind.

        If it is cut off, the same request with the same `Idempotency-Key` finishes the copy.

        You need the organiser role, and must be an organiser on the meeting's committee. Members, items and votes get
        new ids, and an amendment follows its motion. Nothing is recorded if the wording was erased (`meeting_erased`),
        or if a vote cannot be drafted again (`vote_not_copied`).
        """
        copy = await copy_meeting(self._services, req, user, election, body.title)
        meeting = await meeting_view(self._services, req, copy.id, user)
        return MeetingCopyView(**asdict(meeting), left_behind=copy.left_behind)

    @route(f"GET {MEETING}/obstacles", "organiser", etag=True)
    async def obstacles(self, user: bytes, election: bytes) -> ObstacleList:
        """What would keep each vote on the agenda from being opened, if all members were present.

        It has the first reason for each vote that has any, and can be asked before the meeting begins.
        """
        return await list_obstacles(self._services, user, election)

    @route(f"GET {MEETING}/open-business", "organiser", etag=True)
    async def open_business(self, user: bytes, election: bytes) -> OpenBusinessView:
        """What is due in a meeting, in the order in which its chair would take it.

        Annulled and cancelled votes have no entries. After the meeting, only counts and rulings remain.
        """
        return await open_business_view(self._services, user, election)

    @route("GET /api/meetings", "user", etag=True, by_api_key=True, by_code=True)
    async def meetings(
        self,
        req: Request,
        user: bytes,
        role: Annotated[Literal["organiser"] | UnsetType, doc("Only those whose committee has the user.")] = UNSET,
        archived: Annotated[Literal["1"] | UnsetType, doc("Lists the archive instead.")] = UNSET,
    ) -> MeetingList:
        """The meetings in which the user has a part, newest first."""
        return await meeting_list(self._services, req, user, only_own=role is not UNSET, archived=bool(archived))

    @route(f"GET {MEETING}/status", "guest", etag=True, by_trustee_link=True)
    async def meeting_status(self, election: bytes) -> MeetingStatus:
        """What a meeting is called, and how far it is."""
        return await meeting_status(self._services, election)

    @route(f"GET {MEETING}/sign-in", "anyone", etag=True)
    async def meeting_sign_in(self, election: bytes) -> MeetingSignIn:
        """How far a meeting is, and how its members sign in.

        This is all that a meeting tells those who may not read it.
        """
        return meeting_sign_in(await meeting_status(self._services, election))

    @route(f"GET {MEETING}", "guest", "NotOnRoll", etag=True, by_trustee_link=True)
    async def meeting(
        self,
        req: Request,
        user: bytes,
        election: bytes,
        votes: Annotated[
            VoteDetail,
            doc(
                "With `brief`, the finished votes before the latest one are as in a brief list of elections. With "
                "`titles`, `votes` is empty, and `opened_votes` names those that were opened. In both cases the "
                "agenda leaves out the `text` of these votes."
            ),
        ] = "full",
    ) -> MeetingView:
        """One meeting, with its votes.

        Even if it is published, a meeting that has not begun, and votes that were not opened, are shown only to its
        members, trustees and committee.
        """
        view = await meeting_view(self._services, req, election, user)
        await note_phone(self._services, user, view)
        return with_detail(view, votes)

    @route(
        f"PUT {MEETING}/quorum", "organiser", "BadDefinition MeetingEnded TooLate DraftChanged", example={"quorum": 25}
    )
    async def set_quorum(self, req: Request, user: bytes, election: bytes, body: QuorumChange) -> MeetingView:
        """Change the quorum, until the first vote opens."""
        await set_quorum(self._services, user, election, body, body.version)
        return await meeting_view(self._services, req, election, user)

    @route(
        f"POST {MEETING}/votes",
        "organiser",
        "BadDefinition AgendaFull MeetingEnded UnknownItem DraftChanged BadAgenda",
        status=201,
        appends=True,
        long_body=True,
        example={"questions": [MOTION]},
    )
    async def add_vote(self, req: Request, user: bytes, election: bytes, body: NewVote) -> ElectionView:
        """Put a vote at the end of the agenda, also from the floor.

        It is a draft. Amend it, drop it, open it and close it at `/api/elections/{id}`: `PATCH`, `cancel`, `open` and
        `close`. Its roll is made when it opens, of those who are present.
        """
        if body.amends and body.fills:
            raise Refused("BadRequest", "a vote either amends a motion or fills a seat")
        if body.fills:
            vote = await add_by_election(self._services, req, user, election, body.draft, body.fills)
        elif body.amends:
            vote = await add_amendment(
                self._services, req, user, election, body.draft, motion=bytes(body.amends), inherits=body.inherits
            )
        else:
            vote = await add_to_agenda(self._services, req, user, election, body.draft)
        if body.draft.takes_nominations:
            await announce_new_positions(self._services, user, election)
        view = await self._ask(vote_view, self._services, vote, user)
        return with_warnings(view, body)

    @route(
        f"PUT {MEETING}/agenda", "organiser", "BadAgenda AgendaFull MeetingEnded DraftChanged", example={"votes": []}
    )
    async def order_agenda(self, req: Request, user: bytes, election: bytes, body: AgendaBody) -> MeetingView:
        """Put the votes, and the items without a vote, into another order.

        Those that are named come next. The others follow in the order that they had.
        """
        await put_next(self._services, user, election, list(map(bytes, body.votes)), body.version)
        return await meeting_view(self._services, req, election, user)

    @route(f"POST {MEETING}/begin", "organiser", "MeetingEnded", appends=True)
    async def begin_meeting(self, req: Request, user: bytes, election: bytes, body: Nothing) -> MeetingView:
        """Open the doors: members can be present from now on."""
        await begin_meeting(self._services, req, user, election)
        return await meeting_view(self._services, req, election, user)

    @route(f"POST {MEETING}/code-file-lost", "organiser", "MeetingNotBegun MeetingEnded BadRequest", appends=True)
    async def declare_code_file_lost(self, req: Request, user: bytes, election: bytes, body: Nothing) -> MeetingView:
        """Go on without the code file, in public and for good.

        From now on its votes are opened, closed and cancelled without an order. Members keep their codes, and the list
        can no longer change.
        """
        await declare_code_file_lost(self._services, req, user, election)
        return await meeting_view(self._services, req, election, user)

    @route(f"POST {MEETING}/adjourn", "organiser", "MeetingNotBegun MeetingEnded VoteRunning", appends=True)
    async def adjourn_meeting(self, req: Request, user: bytes, election: bytes, body: Nothing) -> MeetingView:
        """Adjourn the meeting.

        Everybody is marked as gone, and nobody can arrive until it is resumed. The agenda and the proxies stay.
        """
        await adjourn_meeting(self._services, req, user, election)
        return await meeting_view(self._services, req, election, user)

    @route(f"POST {MEETING}/resume", "organiser", "MeetingNotBegun MeetingEnded", appends=True)
    async def resume_meeting(self, req: Request, user: bytes, election: bytes, body: Nothing) -> MeetingView:
        """Resume an adjourned meeting: members can arrive again."""
        await resume_meeting(self._services, req, user, election)
        return await meeting_view(self._services, req, election, user)

    @route(f"POST {MEETING}/end", "organiser", "VoteRunning NominationsPending BadDefinition NoQuorum", appends=True)
    async def end_meeting(self, req: Request, user: bytes, election: bytes, body: Nothing) -> MeetingView:
        """End the meeting for good.

        Items that need no vote become final, and the rest of the agenda is dropped. A count that is under way goes on.
        It is refused while such an item waits for its ballot to be confirmed, or would be somebody's second office.
        If a binding quorum is missing, the unopposed who were not declared are not elected: their items are dropped.
        """
        await end_meeting(self._services, req, user, election)
        return await meeting_view(self._services, req, election, user)
