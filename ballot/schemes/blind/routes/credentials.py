"""/api/elections/{id}/credential: signs one credential for each voter, without seeing it (a blind signature)."""

from falcon.asgi import Request, Response
from msgspec import UNSET

from ....http.actions.online_voting import VOTING_REFUSALS
from ....http.plumbing.describe import ELECTION, route
from ....http.services import Routes
from ....http.views.electors import VoterParameter
from ..actions import keepsakes
from ..actions.credentials import CredentialBody, IssuedView, issue_credential
from ..actions.keepsakes import Keepsake


class Credentials(Routes):
    @route(
        f"POST {ELECTION}/credential",
        "user",
        f"{VOTING_REFUSALS} BadRequest SignInToCast",
        status=(201, 200),
        appends=True,
        by_code=True,
        example={"blinded": "PasteTheBlindedBytesHere", "refresh_token": "PasteTheRefreshTokenHere"},
        private_body=True,
    )
    async def issue_credential(
        self, req: Request, resp: Response, user: bytes, election: bytes, body: CredentialBody
    ) -> IssuedView:
        """Have a ballot key signed blindly.

        This is the first half of a vote. Blinding takes cryptography, so no fixed example works: `vote` in
        `/protocol/client.mjs` and `ballot voter cast` send this request, and then the ballot.
        """
        issued, is_new = await issue_credential(self._services, req, user, election, body)
        resp.status = 201 if is_new else 200
        return issued


class Keepsakes(Routes):
    """Keeps a voting file, so that its voter can change to another browser. The browser encrypts it, and only the voter
    has the code, in a link. It is in Redis until the claims are over, or the room is needed. If it is lost, the first
    browser has everything.
    """

    @route(
        f"PUT {ELECTION}/keepsake", "user", "NotOnRoll WhoseVote ClaimsClosed AlreadyIssued Overloaded", by_code=True
    )
    async def keep_keepsake(self, user: bytes, election: bytes, body: Keepsake, voter: VoterParameter = UNSET) -> None:
        """Keep a sealed voting file for another device.

        Send it before you ask for the credential. Afterwards it cannot change, so that nobody with a stolen access
        token can replace it.
        """
        await keepsakes.keep(self._services, user, election, voter, body)

    @route(f"GET {ELECTION}/keepsake", "user", "NotOnRoll WhoseVote ClaimsClosed NoKeepsake", by_code=True)
    async def keepsake(self, user: bytes, election: bytes, voter: VoterParameter = UNSET) -> Keepsake:
        """The sealed voting file that was kept."""
        return await keepsakes.fetch(self._services, user, election, voter)
