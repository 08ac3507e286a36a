"""/api/elections/{id}/named-votes: a signed-in voter casts a named ballot, and members see who voted how."""

from falcon.asgi import Request, Response

from ...http.actions.online_voting import VOTING_REFUSALS, CastReceipt
from ...http.plumbing.describe import ELECTION, route
from ...http.services import Routes
from .actions.ballots import NamedBallotBody, cast_ballot
from .views import NamedVoteList, named_votes


class NamedVotes(Routes):
    @route(
        f"POST {ELECTION}/named-votes",
        "user",
        f"{VOTING_REFUSALS} MalformedBallot",
        status=(201, 200),
        appends=True,
        by_code=True,
        private_body=True,
    )
    async def cast_named_ballot(
        self, req: Request, resp: Response, user: bytes, election: bytes, body: NamedBallotBody
    ) -> CastReceipt:
        """Cast a ballot in a named vote.

        The same ballot again gets the same receipt, also after the close.
        """
        cast, is_new = await cast_ballot(self._services, req, user, election, body)
        resp.status = 201 if is_new else 200
        return cast

    @route(f"GET {ELECTION}/named-votes", "user", "NotOnRoll WrongElection NotPublished", by_code=True, by_api_key=True)
    async def named_votes(self, user: bytes, election: bytes) -> NamedVoteList:
        """Who voted how in a named vote that is counted.

        Only for its committee and its members, whatever its audience.
        """
        return await named_votes(self._services, user, election)


ROUTES = (NamedVotes,)
