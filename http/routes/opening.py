"""/api/elections/{id}: opens, closes and cancels an election."""

from typing import Annotated, Literal

from falcon.asgi import Request
from msgspec import UNSET, Meta, field

from ...voting import commands as c
from ...voting.election.corrections import MOST_LETTERS
from ...voting.election.roll import MOST_MEMBERS
from ...voting.orders import MOST_ORDERED
from ..actions.amending import Version
from ..actions.cancelling import cancel_election
from ..actions.opening import open_election
from ..actions.show_of_hands import SignedHands, open_by_hand
from ..actions.signed_opening import PreparedOpening, open_prepared, prepare_opening
from ..actions.texts import tidy_text
from ..plumbing.describe import ELECTION, route
from ..plumbing.idempotency import claim_key
from ..plumbing.order_parameter import OrderParameter, order_in
from ..plumbing.parse import B64, Input, Nothing, doc
from ..plumbing.problems import Refused
from ..services import Routes
from ..views.elections import ElectionView, election_view


class CancelBody(Input, frozen=True):
    mail: Annotated[bool, doc("Every voter is told, if the election was opened or its invitations were sent.")] = True
    reason: Annotated[str, Meta(max_length=MOST_LETTERS), doc("It goes into the mail.")] = ""


class PrepareBody(Input, frozen=True):
    version: Annotated[Version | None, doc("That of the draft as reviewed. Refused if it has changed since.")] = None


class OpenBody(PrepareBody, frozen=True):
    eid: Annotated[
        B64 | None, doc("For an opening with an order: the prepared definition's hash, in place of the versions.")
    ] = None
    roll_version: Annotated[Version | None, doc("That of the roll as reviewed. Refused if it has changed since.")] = (
        None
    )
    by_hand: Annotated[bool, doc("Makes a meeting's vote a show of hands.")] = False
    hand_orders: Annotated[
        list[B64],
        Meta(max_length=MOST_MEMBERS // MOST_ORDERED + 1),
        doc(
            "With `by_hand`, the orders that follow the opening's: one to tick off each 1,000 of the entitled, sorted "
            "by the bytes of their ids, and one for the close."
        ),
    ] = field(default_factory=list)


Merge = Annotated[Literal["1"], doc("Names the default: classes that no question tells apart are merged.")]


class OpeningAndClosing(Routes):
    @route(
        f"POST {ELECTION}/opening",
        "organiser",
        "NominationsPending "
        "NotADraft AlreadyOpened RollEmpty RollChanged DraftChanged TrusteeMissing BadDefinition NodeKeysMissing "
        "CodesMissing TooLarge KeysNotReady IsAMeeting MeetingNotBegun MeetingEnded VoteRunning RollTooLarge "
        "ProxyGiven ExclusionOutdated NotSecret",
        by_limited_key=True,
    )
    async def prepare_opening(
        self,
        user: bytes,
        election: bytes,
        body: PrepareBody,
        merge: Merge = "1",
    ) -> PreparedOpening:
        """Prepare an opening that is to be signed.

        Nothing is frozen yet. Compare the definition with what you mean to open, and open within an hour.

        Weights and groups that no question tells apart are merged. So the Merkle leaves, and orders for late voters,
        have the voter's own class if the definition lists it. Otherwise they have the class that gets the same
        questions, and that has the same weight if any of those questions uses weights. `group` in a voter's view and
        in `…/paper` is the group of her ballot.
        """
        return await prepare_opening(self._services, user, election, body.version)

    @route(
        f"POST {ELECTION}/open",
        "organiser",
        "NominationsPending NoSecondRound SecondRoundExists "
        "NotADraft AlreadyOpened RollEmpty RollChanged DraftChanged TrusteesChanged TrusteeMissing BadDefinition "
        "NodeKeysMissing KeysNotReady IsAMeeting MeetingNotBegun MeetingEnded VoteRunning RollTooLarge "
        "NotPrepared KeyReused CodesMissing ProxyGiven ExclusionOutdated UnknownMeeting VotedOnline TooLate NotSecret",
        appends=True,
        by_limited_key=True,
        example={},
    )
    async def open_election(
        self,
        req: Request,
        user: bytes,
        election: bytes,
        body: OpenBody,
        order: OrderParameter = UNSET,
        merge: Merge = "1",
    ) -> ElectionView:
        """Freeze the roll and open.

        A vote in a meeting opens for those who are present. Asked again, it stays as it is.

        With `by_hand`, everybody who is entitled is ticked off and the vote closes at once, so that no phone can vote.
        Enter the hands at `paper/ballots`. If the request is interrupted, sending it again finishes it.
        """
        is_prepared = body.eid is not None or order is not UNSET
        if body.roll_version is not None and is_prepared:
            raise Refused("MalformedBody", "the eid stands for the roll already: leave out roll_version")
        if body.roll_version is not None and body.by_hand:
            raise Refused("MalformedBody", "a show of hands is for those who are present: leave out roll_version")
        if body.hand_orders and not (body.by_hand and is_prepared):
            raise Refused("MalformedBody", "hand_orders go with by_hand and a signed opening")
        claim_key(user)
        if body.by_hand:
            orders = list(map(bytes, body.hand_orders))
            signed = SignedHands(bytes(body.eid or b""), order_in(order), orders) if is_prepared else None
            await open_by_hand(self._services, user, election, body.version, signed)
        elif is_prepared:
            await open_prepared(self._services, user, election, bytes(body.eid or b""), order_in(order))
        else:
            await open_election(self._services, req, user, election, body.version, seen_roll=body.roll_version)
        return await election_view(self._services, election, user)

    @route(
        f"POST {ELECTION}/close",
        "organiser",
        "NotOpen ElectionPaused TooLittleTime",
        appends=True,
        by_limited_key=True,
        example={},
    )
    async def close_election(
        self, user: bytes, election: bytes, body: Nothing, order: OrderParameter = UNSET
    ) -> ElectionView:
        """Close before its time."""
        await self._record(c.CloseElection(election, user, order_in(order)))
        return await election_view(self._services, election, user)

    @route(f"POST {ELECTION}/cancel", "organiser", "TooLate VoteRunning BadDefinition", appends=True)
    async def cancel_election(
        self, req: Request, user: bytes, election: bytes, body: CancelBody, order: OrderParameter = UNSET
    ) -> ElectionView:
        """Cancel for good.

        A meeting's open vote is cancelled with it. `order` is then that for the vote.
        """
        reason = tidy_text(body.reason, "the reason")
        if not reason:  # A reason is erasable, so its fingerprint belongs into the mail's entry.
            claim_key(user)
        await cancel_election(self._services, req, user, election, order_in(order), mail=body.mail, reason=reason)
        claim_key(user)
        return await election_view(self._services, election, user)
