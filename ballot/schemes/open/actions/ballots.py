"""Records a signed-in voter's named ballot."""

from typing import Annotated

from falcon.asgi import Request

from ....http.actions.online_voting import CastReceipt, VoterBody, record_cast, voting
from ....http.plumbing.parse import B64
from ....http.services import Services
from ....voting.descriptions import doc
from ..voting.casting import CastNamedBallot


class NamedBallotBody(VoterBody, frozen=True):
    """A named ballot.

    `refresh_token`, `voter` and `signature` are as in a request for a credential. The signature is of F(named-cast,
    ...).
    """

    ballot: Annotated[B64, doc("32 random bytes, followed by the choice.")]


async def cast_ballot(
    services: Services, req: Request, user: bytes, election: bytes, body: NamedBallotBody
) -> tuple[CastReceipt, bool]:
    """The receipt, and whether the ballot is new. The leader checks the ballot."""
    async with voting(services, req, user, election, body) as (opened, elector, authority):
        request = elector.voter, bytes(body.ballot), *authority
        return await record_cast(services, opened.eid, CastNamedBallot(election, opened.eid, *request))
