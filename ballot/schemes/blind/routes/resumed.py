"""The two steps of a vote in an election that was resumed after a restore."""

from falcon.asgi import Request, Response

from ....http.actions.online_voting import VOTING_REFUSALS
from ....http.plumbing.describe import ELECTION, route
from ....http.services import Routes
from ..actions.credentials import CredentialBody
from ..actions.resumed import SignedInBallot, UnrecordedView, record_signed_in, sign_unrecorded
from .votes import CastView, cast_view

_REQUEST = {"blinded": "PasteTheBlindedBytesHere", "refresh_token": "PasteTheRefreshTokenHere"}


class ResumedVoting(Routes):
    @route(
        f"POST {ELECTION}/unrecorded-credential",
        "user",
        f"{VOTING_REFUSALS} NotResumed BadRequest",
        by_code=True,
        example=_REQUEST,
        private_body=True,
    )
    async def unrecorded_credential(
        self, req: Request, user: bytes, election: bytes, body: CredentialBody
    ) -> UnrecordedView:
        """Have a ballot key signed blindly, in a resumed election.

        Nothing is recorded. The credential shows only the ballot's weight and group, and gives no right to cast it.
        """
        return await sign_unrecorded(self._services, req, user, election, body)

    @route(
        f"POST {ELECTION}/signed-in-ballot",
        "user",
        f"{VOTING_REFUSALS} NotResumed BadRequest MalformedBallot AlreadyCast AlreadyPublished WeakKey BadEnvelope "
        "BadCredential",
        status=(201, 200),
        appends=True,
        by_code=True,
        example={**_REQUEST, "ballot": "PasteTheSealedBallotHere"},
        private_body=True,
        long_body=True,
    )
    async def cast_signed_in(
        self, req: Request, resp: Response, user: bytes, election: bytes, body: SignedInBallot
    ) -> CastView:
        """Cast a ballot with the login, in a resumed election.

        The server sees whose ballot it is, so tell the voter first. Send the ballot to `POST /api/votes` before, if it
        may be in the backup. The same request again gets the same receipt, until the ballot is published.
        """
        cast = await record_signed_in(self._services, req, user, election, body)
        resp.status = 201 if cast.new else 200
        return cast_view(cast)
