"""/api/elections/{id}/paper: votes on paper, and by hand in a meeting."""

from typing import Annotated

import msgspec
from falcon.asgi import Request
from msgspec import UNSET, Meta

from ...ledger.format.base64url import b64, unb64
from ...voting.orders import MOST_ORDERED
from ...voting.paper import Answer, PaperBatch
from ..actions.hands import Label, PileCount, TellerReport, note_hand, noted_hands, report_count, teller_reports
from ..actions.paper import confirm_ballots, enter_ballots, tick_off
from ..actions.phones import without_phone
from ..plumbing.describe import ELECTION, MEETING, route
from ..plumbing.order_parameter import OrderParameter, order_in
from ..plumbing.parse import B64, Input, b64_pattern, doc, matching
from ..services import Routes
from ..views.electors import VoterId
from ..views.paper import PaperRoll, PaperView, paper_roll, paper_view

_MEMBER = "A" * 22
_COUNT = {"answers": [{"answer": [0], "ballots": 1}], "spoilt": 0}

Bytes32 = Annotated[str, matching(b64_pattern(32), "32 bytes in base64url, without padding")]
PaperVersion = Annotated[int, Meta(ge=0, lt=2**61)]
Since = Annotated[
    PaperVersion,
    doc(
        "An earlier answer's `version`. `voters` then has only those who were ticked off later: add them to your "
        "list. If that is then longer than `ticked`, a tick was taken back, so ask again without `since`."
    ),
]


class TickBody(Input, frozen=True):
    voters: Annotated[list[VoterId], Meta(min_length=1, max_length=MOST_ORDERED), doc("Their ids on the roll.")]
    undo: Annotated[bool, doc("Takes their ticks back.")] = False
    slips: Annotated[bool, doc("In a meeting's secret vote: they vote on paper slips, and not by hand.")] = False


class PaperBallotsBody(Input, frozen=True):
    batches: Annotated[list[PaperBatch], doc("Together they name everybody who is ticked off.")]
    version: Annotated[PaperVersion | None, doc("That of `GET …/paper`, so that nothing newer is replaced.")] = None
    salt: Annotated[
        Bytes32 | None,
        doc(
            "With an `order`, if `needs_confirming`: 32 new random bytes. The order then signs "
            "H(paper-commitment, salt, document) in place of the document's SHA-256."
        ),
    ] = None


class PaperConfirmationBody(Input, frozen=True):
    digest: Bytes32


class HandBody(Input, frozen=True):
    answer: Annotated[Answer, doc("Written as in a ballot. An empty one is blank.")]


class HandsView(msgspec.Struct, frozen=True):
    answers: Annotated[dict[str, Answer], doc("The answers that were noted, by the id of their member.")]


class TellerCountBody(Input, frozen=True):
    counts: Annotated[
        dict[Label, PileCount], doc("By pile and question, with any keys that the committee's devices agree on.")
    ]


class TellerReports(msgspec.Struct, frozen=True):
    reports: list[TellerReport]


class WithoutPhoneView(msgspec.Struct, frozen=True):
    members: Annotated[list[B64], doc("Their ids.")]
    holders: Annotated[dict[str, B64], doc("The id of the holder, by that of each represented member.")] = {}


class PaperVotes(Routes):
    @route(f"GET {ELECTION}/paper", "organiser", by_teller=True)
    async def paper_votes(self, user: bytes, election: bytes, since: Since = 0) -> PaperView:
        """Who has voted on paper or by hand, and the ballots that were entered for them."""
        return await paper_view(self._services, user, election, since)

    @route(
        f"POST {ELECTION}/paper/voters",
        "organiser",
        "NoPaper ElectionNotOpen TooLate WrongElection UnknownVoter VotedOnline AlreadyTicked NotTicked RollTooLarge",
        appends=True,
        by_teller=True,
        example={"voters": [_MEMBER]},
        private_body=True,
    )
    async def tick_paper_voters(
        self,
        req: Request,
        user: bytes,
        election: bytes,
        body: TickBody,
        order: OrderParameter = UNSET,
        since: Since = 0,
    ) -> PaperView:
        """Tick off members who have voted on paper or by hand, or take that back.

        They can then no longer vote online. After the close this works only while the count still waits.
        """
        voters = list(map(unb64, body.voters))
        await tick_off(self._services, req, user, election, voters, order_in(order), body.undo, body.slips)
        return await paper_view(self._services, user, election, since)

    @route(
        f"POST {ELECTION}/paper/ballots",
        "organiser",
        "NoPaper NotClosed CountWaits TooLate WrongElection BadPaperBallots PaperDiffers PaperChanged",
        appends=True,
        long_body=True,
        by_teller=True,
        example={"batches": [{"voters": [_MEMBER], "weight": 1, "group": "", "questions": [_COUNT]}]},
        private_body=True,
    )
    async def enter_paper_ballots(
        self, req: Request, user: bytes, election: bytes, body: PaperBallotsBody, order: OrderParameter = UNSET
    ) -> PaperView:
        """Enter all paper ballots after the close, in place of any that were entered before.

        Outside a meeting, send `POST …/count` first. If another organiser has to confirm them, they stay private until
        then. Otherwise they are public at once, and the count begins.
        """
        salt = unb64(body.salt) if body.salt else None
        await enter_ballots(self._services, req, user, election, body.batches, body.version, order_in(order), salt)
        return await paper_view(self._services, user, election)

    @route(
        f"POST {ELECTION}/paper/confirm",
        "organiser",
        "NoPaper NotClosed TooLate PaperChanged SecondOrganiserNeeded",
        appends=True,
        example={"digest": "A" * 43},
    )
    async def confirm_paper_ballots(
        self, req: Request, user: bytes, election: bytes, body: PaperConfirmationBody, order: OrderParameter = UNSET
    ) -> PaperView:
        """Confirm the paper ballots that another organiser entered. That publishes them, and the count begins."""
        await confirm_ballots(self._services, req, user, election, unb64(body.digest), order_in(order))
        return await paper_view(self._services, user, election)

    @route(f"GET {ELECTION}/paper/roll", "organiser", "NoPaper", by_teller=True)
    async def paper_roll(self, user: bytes, election: bytes) -> PaperRoll:
        """The members who are entitled in a meeting's vote, as far as a teller needs to know them."""
        return await paper_roll(self._services, user, election)

    @route(f"GET {ELECTION}/paper/hands", "organiser", by_teller=True)
    async def noted_hands(self, user: bytes, election: bytes) -> HandsView:
        """The raised hands that were noted in a meeting's vote, and are not entered yet."""
        return HandsView(await noted_hands(self._services, user, election))

    @route(
        f"PUT {ELECTION}/paper/hands/{{voter:b64(16)}}",
        "organiser",
        "NoPaper TooLate NotTicked AlreadyTicked BadPaperBallots",
        by_teller=True,
        example={"answer": [0]},
    )
    async def note_hand(self, user: bytes, election: bytes, voter: bytes, body: HandBody) -> None:
        """Note the answer of a member who is ticked off, for the committee's other devices.

        A note is not in the log and may be lost. It counts only once it is entered after the close.
        """
        await note_hand(self._services, user, election, voter, body.answer)

    @route(f"GET {ELECTION}/paper/counts", "organiser", by_teller=True)
    async def teller_reports(self, user: bytes, election: bytes) -> TellerReports:
        """What the tellers have counted in a meeting's vote that waits for its hands. A teller gets only their own."""
        return TellerReports(await teller_reports(self._services, user, election))

    @route(
        f"PUT {ELECTION}/paper/counts",
        "organiser",
        "NoPaper NotClosed TooLate",
        long_body=True,
        by_teller=True,
        example={"counts": {"1--0": {"totals": {"0": 12, "1": 5}, "ballots": [], "names": []}}},
    )
    async def report_count(self, user: bytes, election: bytes, body: TellerCountBody) -> None:
        """Send the chair a count of hands or slips after the close, in place of this user's earlier one.

        It may be of a part of the room. It is not in the log and may be lost, and counts only once it is entered.
        """
        await report_count(self._services, user, election, body.counts)

    @route(f"GET {MEETING}/without-phone", "organiser", "UnknownMeeting", by_teller=True)
    async def members_without_phone(self, user: bytes, election: bytes) -> WithoutPhoneView:
        """The members who are present or represented, and for whom nobody has signed in since the meeting began."""
        members, holders = await without_phone(self._services, user, election)
        return WithoutPhoneView(list(map(B64, members)), {b64(voter): B64(holder) for voter, holder in holders.items()})
