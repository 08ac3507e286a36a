"""Signs one credential for each voter, without seeing it (a blind signature)."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from typing import Annotated

import msgspec
from falcon.asgi import Request

from ....http.actions.online_voting import VoterBody, voting
from ....http.plumbing.fields import EntryIndex
from ....http.plumbing.parse import B64, doc
from ....http.services import OpenedElection, Services
from ....ledger.format.entry import decode_map
from ....projections.roll.electors import Elector
from ....voting.franchise import Franchise
from ..voting.casting import IssueCredential
from .elections import blind_election

_signing_thread = ThreadPoolExecutor(1, "blind-signing")
"""A signature takes 3 ms. In the default pool, a hall's signatures would delay all other work and occupy every core."""


class CredentialBody(VoterBody, frozen=True):
    blinded: Annotated[B64, doc("The ballot key's message, blinded for the voter's registrar (RFC 9474).")]


BlindSignature = Annotated[B64, doc("The registrar's signature of `blinded`. Unblind it to get the credential.")]


class IssuedView(msgspec.Struct, frozen=True):
    blind_sig: BlindSignature
    index: EntryIndex


async def sign_blindly(services: Services, opened: OpenedElection, elector: Elector, blinded: bytes) -> bytes:
    """Signs with the registrar of the voter's class."""
    signer = await blind_election(opened).signer(services, Franchise(elector.weight, elector.group))
    return await asyncio.get_running_loop().run_in_executor(_signing_thread, signer.sign, blinded)


async def issue_credential(
    services: Services, req: Request, user: bytes, election: bytes, body: CredentialBody
) -> tuple[IssuedView, bool]:
    """The signature, and whether it is new."""
    blinded = bytes(body.blinded)
    async with voting(services, req, user, election, body) as (opened, elector, authority):
        blind_sig = await sign_blindly(services, opened, elector, blinded)
        request = blinded, blind_sig, *authority
        issued = await services.record(IssueCredential(opened.election, opened.eid, elector.voter, *request))
    # The leader sees the entry and mails a note to the voter. We answer with the signature from the log, not with
    # our own: a signature that is not recorded never leaves the node.
    return IssuedView(B64(decode_map(issued.public)["blind_sig"]), issued.index), issued.new
