"""/api/elections/{id}/mixnet/ballot: a signed-in voter casts an encrypted ballot."""

from falcon.asgi import Request, Response

from ....http.actions.online_voting import VOTING_REFUSALS, CastReceipt
from ....http.plumbing.describe import ELECTION, route
from ....http.services import Routes
from ..actions.ballots import MixBallotBody, cast_ballot


class MixBallots(Routes):
    @route(
        f"POST {ELECTION}/mixnet/ballot",
        "user",
        f"{VOTING_REFUSALS} ElectionInterrupted WrongClass WrongLength InvalidPoint InvalidScalar BallotProof",
        status=(201, 200),
        appends=True,
        by_code=True,
        private_body=True,
    )
    async def cast_mix_ballot(
        self, req: Request, resp: Response, user: bytes, election: bytes, body: MixBallotBody
    ) -> CastReceipt:
        """Cast an encrypted ballot in a mix-net election.

        The same ballot again gets the same receipt, also after the close.
        """
        cast, is_new = await cast_ballot(self._services, req, user, election, body)
        resp.status = 201 if is_new else 200
        return cast
