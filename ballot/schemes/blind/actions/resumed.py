"""Takes votes in a resumed election, where a ballot comes with its voter's login: see `../voting/resumed.py`."""

from typing import Annotated

import msgspec
from falcon.asgi import Request

from ....http.actions.online_voting import voting
from ....http.plumbing.parse import B64, doc
from ....http.plumbing.problems import Refused
from ....http.services import Services
from ....http.signin.permissions import known_election
from ....ledger.client import Answer
from ....voting.life_cycle import NO_VOTING, OPEN
from ..voting.ballot import parse_ballot
from ..voting.resumed import CastSignedIn
from .credentials import BlindSignature, CredentialBody, sign_blindly
from .elections import blind_election
from .votes import check_ballot


class SignedInBallot(CredentialBody, frozen=True):
    ballot: Annotated[B64, doc("As for `POST /api/votes`. Its credential may be a lost or an unrecorded one.")]


class UnrecordedView(msgspec.Struct, frozen=True):
    blind_sig: BlindSignature


async def sign_unrecorded(
    services: Services, req: Request, user: bytes, election: bytes, body: CredentialBody
) -> UnrecordedView:
    """Signs a credential that gives no right to vote. No leader need decide, because a resumption is never undone."""
    async with voting(services, req, user, election, body) as (opened, elector, _):
        row = await services.ask(known_election, election)
        if row.status is not OPEN:
            raise Refused(NO_VOTING[row.status], f"the election is {row.status}")
        if row.is_paused:
            raise Refused("ElectionPaused", "the organiser has not yet decided whether voting goes on")
        if not row.resumed_at:
            raise Refused("NotResumed", "ask for the usual credential, unless the election went on after a restore")
        if elector.began:
            raise Refused("AlreadyIssued", "the voter has already begun to vote")
        return UnrecordedView(B64(await sign_blindly(services, opened, elector, bytes(body.blinded))))


async def record_signed_in(
    services: Services, req: Request, user: bytes, election: bytes, body: SignedInBallot
) -> Answer:
    """Checks the login and the ballot, and has the leader record both. Raises as `check_ballot`."""
    blinded = bytes(body.blinded)
    ballot = parse_ballot(bytes(body.ballot))
    async with voting(services, req, user, election, body) as (opened, elector, authority):
        if ballot.eid != opened.eid:
            raise Refused("WrongElection", "the ballot is for another election")
        check_ballot(blind_election(opened), ballot)
        blind_sig = await sign_blindly(services, opened, elector, blinded)
        command = CastSignedIn(election, opened.eid, elector.voter, ballot.body, blinded, blind_sig, *authority)
        return await services.record(command, receipt=True)
