"""/api/meetings/{id}: what a meeting has beside its votes, and what its chair decides about one of them."""

import secrets
from typing import Annotated

import msgspec
from falcon.asgi import Request
from msgspec import UNSET, UnsetType
from msgspec.structs import asdict

from ...ledger.format.base64url import unb64
from ...voting import commands as c
from ...voting.definitions.definition import MAX_DESCRIPTION, MAX_FULL_TEXT, MAX_OPTIONS, MAX_TITLE
from ...voting.drafts.calling import Detail, VoteBody
from ...voting.election.corrections import MOST_LETTERS
from ...voting.election.rulings import MAX_RULINGS
from ...voting.meetings.presence import Presence
from ...voting.redrafting.late_nominees import LateNominee
from ..actions.agenda import (
    drop_item,
    note_printed_agenda,
    save_item,
    set_details,
    show_for_debate,
    tidy_details,
    write_notes,
)
from ..actions.amending import Version
from ..actions.motions import annul_and_repeat, change_exclusion, repeat_cancelled, repeat_with_nominees
from ..actions.originals import YesNoIfAlone
from ..actions.unopposed import declare
from ..plumbing.describe import ELECTION, MEETING, route
from ..plumbing.idempotency import claim_key
from ..plumbing.order_parameter import OrderParameter, OrderText, order_in
from ..plumbing.parse import B64, Input, doc
from ..services import Routes, derive_id
from ..views.agenda import ExclusionList, NotesView, exclusion_list, notes_view, presence_for
from ..views.annulment import AnnulmentPreview, annulment_preview
from ..views.elections import ElectionView
from ..views.meetings import MeetingView, meeting_view, vote_view

ITEM = f"{MEETING}/items/{{item:b64(16)}}"
GUEST = f"{MEETING}/guests/{{voter:b64(16)}}"
EXCLUSION = f"{ELECTION}/exclusions/{{voter:b64(16)}}"
MARKING = "UnknownElection NotOnRoll ProxyGiven CodeFileLost MeetingEnded"
Notes = Annotated[str, msgspec.Meta(max_length=MAX_FULL_TEXT)]


class DetailsBody(Input, frozen=True):
    """Fields that are left out do not change."""

    place: Detail | UnsetType = UNSET
    chair: Detail | UnsetType = UNSET
    minute_taker: Detail | UnsetType = UNSET

    @property
    def given(self) -> dict[str, str]:
        return tidy_details(**{name: text for name, text in asdict(self).items() if text is not UNSET})


class ItemBody(Input, frozen=True):
    title: Annotated[str, msgspec.Meta(max_length=MAX_TITLE)]
    text: Annotated[str, msgspec.Meta(max_length=MAX_DESCRIPTION)] = ""


class NotesBody(Input, frozen=True):
    text: Notes
    replaces: Annotated[Notes | None, doc("The notes as they were read. Refused if they have changed since.")] = None


class DebateBody(Input, frozen=True):
    item: Annotated[B64 | None, doc("An item, or a vote that is not opened yet. Null ends the debate.")]


class ReasonBody(Input, frozen=True):
    reason: Annotated[str, msgspec.Meta(max_length=MOST_LETTERS)]


class AnnulBody(ReasonBody, frozen=True):
    """The `reason` is public for good."""

    repeat: Annotated[VoteBody | None, doc("The wording of the new vote. By default that of the annulled one.")] = None
    reinstate: Annotated[
        bool | None,
        doc(
            "Those who withdrew from it, or left by a ruling, stand again. By default they do only if it is a further "
            "round that could not be repeated without those who withdrew, and nobody left it by a ruling."
        ),
    ] = None
    yes_no_if_alone: YesNoIfAlone = True
    ruling_orders: Annotated[
        list[OrderText],
        msgspec.Meta(max_length=MAX_RULINGS),
        doc("With voting codes, they sign the rulings that `GET …/annul` lists. Without them none is recorded."),
    ] = msgspec.field(default_factory=list)


class RepeatBody(Input, frozen=True):
    yes_no_if_alone: YesNoIfAlone = True
    nominated: Annotated[
        list[LateNominee],
        msgspec.Meta(max_length=MAX_OPTIONS),
        doc("For an item that needs no vote: it is dropped, and repeated with these and without those who left."),
    ] = msgspec.field(default_factory=list)


class DeclareBody(Input, frozen=True):
    version: Annotated[Version | None, doc("That of the draft as read. Refused if its names may have changed.")] = None


class Agendas(Routes):
    @route(f"PATCH {MEETING}/details", "organiser", "BadDefinition AgendaFull DraftChanged", example={"place": "Hall"})
    async def set_details(self, req: Request, user: bytes, election: bytes, body: DetailsBody) -> MeetingView:
        """Say where a meeting is, who chairs it, and who takes the minutes."""
        await set_details(self._services, user, election, body.given)
        return await meeting_view(self._services, req, election, user)

    @route(
        f"POST {MEETING}/items",
        "organiser",
        "BadDefinition AgendaFull MeetingEnded DraftChanged",
        status=201,
        appends=True,
        long_body=True,
        example={"title": "The treasurer's report"},
    )
    async def add_item(self, req: Request, user: bytes, election: bytes, body: ItemBody) -> MeetingView:
        """Put an item without a vote at the end of the agenda."""
        await save_item(self._services, user, election, derive_id(req, user), body.title, body.text, is_new=True)
        return await meeting_view(self._services, req, election, user)

    @route(
        f"PUT {ITEM}",
        "organiser",
        "UnknownItem BadDefinition AgendaFull MeetingEnded DraftChanged",
        long_body=True,
        example={"title": "Any other business"},
    )
    async def amend_item(self, req: Request, user: bytes, election: bytes, item: bytes, body: ItemBody) -> MeetingView:
        """Amend an item without a vote."""
        await save_item(self._services, user, election, item, body.title, body.text, is_new=False)
        return await meeting_view(self._services, req, election, user)

    @route(f"DELETE {ITEM}", "organiser", "UnknownItem MeetingEnded DraftChanged")
    async def drop_item(self, user: bytes, election: bytes, item: bytes) -> None:
        """Take an item without a vote off the agenda, with its notes."""
        await drop_item(self._services, user, election, item)

    @route(
        f"PUT {ITEM}/notes",
        "organiser",
        "UnknownItem NotesChanged BadDefinition AgendaFull DraftChanged",
        long_body=True,
        example={"text": "There were no questions."},
    )
    async def write_notes(self, user: bytes, election: bytes, item: bytes, body: NotesBody) -> NotesView:
        """Write the notes on an item or a vote, also after the meeting."""
        await write_notes(self._services, user, election, item, body.text, body.replaces)
        return await notes_view(self._services, user, election)

    @route(f"GET {MEETING}/notes", "organiser", etag=True)
    async def meeting_notes(self, user: bytes, election: bytes) -> NotesView:
        """The notes for the minutes."""
        return await notes_view(self._services, user, election)

    @route(
        f"PUT {MEETING}/debate",
        "organiser",
        "UnknownItem MeetingNotBegun MeetingEnded VoteRunning AgendaFull DraftChanged",
        example={"item": None},
    )
    async def show_for_debate(self, req: Request, user: bytes, election: bytes, body: DebateBody) -> MeetingView:
        """Show an item or a motion on the projector and the phones, until the next vote opens.

        Everybody who may follow the meeting's events can read it.
        """
        await show_for_debate(self._services, user, election, None if body.item is None else bytes(body.item))
        return await meeting_view(self._services, req, election, user)

    @route(f"PUT {MEETING}/agenda/printed", "organiser", "AgendaFull DraftChanged")
    async def note_printed_agenda(self, user: bytes, election: bytes) -> None:
        """Record that the agenda went out in letters as it stands now, so that the minutes use its numbers.

        It has no effect once invitations were mailed, or the meeting has begun.
        """
        await note_printed_agenda(self._services, user, election)

    @route(f"PUT {GUEST}", "organiser", MARKING)
    async def mark_guest(self, user: bytes, election: bytes, voter: bytes) -> None:
        """Say that somebody on the list is no member. A guest can hold proxies, and has no vote."""
        await self._record(c.MarkGuest(secrets.token_bytes(16), election, user, voter, True))

    @route(f"DELETE {GUEST}", "organiser", MARKING)
    async def unmark_guest(self, user: bytes, election: bytes, voter: bytes) -> None:
        """Make a guest a member, with the weight that the list has."""
        await self._record(c.MarkGuest(secrets.token_bytes(16), election, user, voter, False))

    @route(f"GET {MEETING}/exclusions", "organiser", etag=True)
    async def exclusions(self, user: bytes, election: bytes) -> ExclusionList:
        """Who may not take part in which vote, and why."""
        return await exclusion_list(self._services, user, election, only_own=False)

    @route(f"GET {ELECTION}/presence", "organiser", "UnknownMeeting", etag=True)
    async def presence_for_vote(self, user: bytes, election: bytes) -> Presence:
        """How many would count towards the meeting's quorum if this vote opened now. The excluded do not."""
        return await self._services.ask(presence_for, user, election)

    @route(f"GET {MEETING}/exclusions/own", "user", etag=True, by_code=True)
    async def own_exclusions(self, user: bytes, election: bytes) -> ExclusionList:
        """The votes in which the user's own members may not take part, and why."""
        return await exclusion_list(self._services, user, election, only_own=True)

    @route(
        f"PUT {EXCLUSION}",
        "organiser",
        "UnknownMeeting NotOnRoll NotADraft BadDefinition",
        example={"reason": "The contract is with his company."},
    )
    async def exclude(self, user: bytes, election: bytes, voter: bytes, body: ReasonBody) -> None:
        """Say that somebody may not take part in this vote of a meeting, neither by proxy nor as a holder."""
        await change_exclusion(self._services, user, election, voter, body.reason)

    @route(f"DELETE {EXCLUSION}", "organiser", "UnknownMeeting NotADraft BadAgenda")
    async def lift_exclusion(self, user: bytes, election: bytes, voter: bytes) -> None:
        """Let somebody take part in this vote after all. An inherited exclusion is lifted on the motion."""
        await change_exclusion(self._services, user, election, voter, None)

    @route(f"GET {ELECTION}/annul", "organiser")
    async def preview_annulment(self, user: bytes, election: bytes) -> AnnulmentPreview:
        """The rulings on this further round that its annulment would record anew on earlier rounds.

        With voting codes, `ruling_orders` needs an order for each, in this sequence, signed for its `election`.
        """
        return await self._services.ask(annulment_preview, user, election)

    @route(
        f"POST {ELECTION}/annul",
        "organiser",
        "BadAgenda UnknownMeeting NotClosed TooLate MeetingEnded AgendaFull BadDefinition SecondRoundExists",
        appends=True,
        long_body=True,
        example={"reason": "The motion named the wrong sum."},
    )
    async def annul_vote(
        self, user: bytes, election: bytes, body: AnnulBody, order: OrderParameter = UNSET
    ) -> ElectionView:
        """Annul a vote of a running meeting, and make its repeat the next vote. The answer is the repeat.

        An open vote is cancelled. With voting codes, cancel it yourself first. Its further rounds are annulled with it,
        but annul them yourself first if they are open or have voting codes. A further round's repeat has the candidates
        and seats that the decision calls for. If it calls for no round, the answer is the annulled vote.
        """
        claim_key(user)
        repeat = await annul_and_repeat(
            self._services,
            user,
            election,
            body.reason,
            body.repeat,
            order_in(order),
            reinstate=body.reinstate,
            yes_no_if_alone=body.yes_no_if_alone,
            ruling_orders=tuple(map(unb64, body.ruling_orders)),
        )
        return await self._ask(vote_view, self._services, repeat, user)

    @route(
        f"POST {ELECTION}/repeat",
        "organiser",
        "UnknownMeeting BadAgenda MeetingEnded AgendaFull BadDefinition DraftChanged NoSecondRound",
        status=201,
        appends=True,
    )
    async def repeat_vote(self, user: bytes, election: bytes, body: RepeatBody) -> ElectionView:
        """Hold a cancelled vote of a meeting again, as the next vote. The answer is the repeat.

        It excludes the same people, and leaves out the candidates who withdrew. A vote has one repeat at a time.
        While that is a draft, this request returns it. Once it has opened, the request is refused.
        """
        claim_key(user)
        if body.nominated:
            repeat = await repeat_with_nominees(self._services, user, election, body.nominated)
        else:
            repeat = await repeat_cancelled(self._services, user, election, yes_no_if_alone=body.yes_no_if_alone)
        return await self._ask(vote_view, self._services, repeat, user)

    @route(
        f"POST {ELECTION}/declare",
        "organiser",
        "UnknownMeeting NotCounted NotADraft NominationsPending BadDefinition DraftChanged MeetingNotBegun "
        "MeetingEnded MeetingAdjourned VoteRunning AgendaFull NoQuorum",
        example={},
    )
    async def declare_elected(self, user: bytes, election: bytes, body: DeclareBody) -> ElectionView:
        """Declare those elected who are unopposed in an item of a running meeting, and show them to the room.

        The item can then no longer be amended. Rulings stay possible, and `cancel` drops it.
        """
        await declare(self._services, user, election, body.version)
        return await self._ask(vote_view, self._services, election, user)
