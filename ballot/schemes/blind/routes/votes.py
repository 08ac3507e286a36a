"""The routes under /api/votes, which take anonymous ballots and say what became of them.

A route only parses the request, calls an action, and builds the response. `@route` names its path, who may call it, and
its refusals. Here the caller is "nobody": a request that carries a login is refused, since it would identify the voter.
The docstrings of the routes and of their bodies become the OpenAPI description.
"""

from typing import Annotated, Literal

import msgspec
from falcon.asgi import Request, Response

from ....http.plumbing.describe import route
from ....http.plumbing.fields import EntryHeader, EntryIndex
from ....http.plumbing.parse import B64, JSON, OCTETS, Input, decode, doc, media_type, read_body
from ....http.plumbing.problems import Refused
from ....http.plumbing.proofs import ConsistencyProof
from ....http.services import Routes
from ....ledger.client import Answer
from ....ledger.format import receipt as receipts
from ..actions.votes import record_ballot, record_claim
from ..projections import boards


class CastBody(Input, frozen=True):
    """The ballot as JSON, for clients that cannot send octets."""

    ballot: Annotated[B64, doc("Encrypted and signed, as in docs/protocol/blind.md.")]


class CastView(msgspec.Struct, frozen=True, omit_defaults=True):
    """The receipt of a ballot.

    Show this text with it: "Keep this file to yourself: after the count, anybody who has it can see how you voted."
    """

    index: EntryIndex
    header: EntryHeader
    salt: Annotated[B64, doc("With the ballot, it opens the header's commitment to the entry's private part.")]
    receipt: Annotated[str, doc("A C2SP tlog-proof of the entry.")]
    consistency: Annotated[
        ConsistencyProof | None, doc("In a meeting: from the checkpoint of the event `opening`.")
    ] = None


def cast_view(cast: Answer, proof: ConsistencyProof | None = None) -> CastView:
    # A receipt numbers the Merkle tree's leaves from 0, but the log numbers its entries from 1.
    receipt = receipts.Receipt(cast.index - 1, cast.header, cast.salt, cast.proof, cast.note)
    return CastView(cast.index, B64(cast.header), B64(cast.salt), receipts.encode(receipt).decode(), proof)


class UnusedBody(Input, frozen=True):
    election: Annotated[B64, doc("Its `eid`, not its id.")]
    bpk: Annotated[B64, doc("The modulus of the ballot key.")]
    prefix: Annotated[B64, doc("The random bytes before the message that the credential signs.")]
    credential: Annotated[B64, doc("The registrar's signature, unblinded.")]
    signature: Annotated[B64, doc("PSS(ballot key, F(unused, eid, bpk, prefix, credential)).")]


class UnusedView(msgspec.Struct, frozen=True):
    index: EntryIndex


class BallotStatus(msgspec.Struct, frozen=True):
    status: Literal["unknown", "recorded", "published", "counted"]


class Votes(Routes):
    @route(
        "POST /api/votes",
        "nobody",
        "MalformedBallot UnknownElection WrongElection ElectionNotOpen ElectionClosed ElectionCancelled "
        "AlreadyCast AlreadyPublished WeakKey BadEnvelope BadCredential BadSignature TooLarge VoteInProgress "
        "Overloaded ElectionPaused SignInToCast",
        status=(201, 200),
        media=(OCTETS, JSON),
        limited=True,
        body=CastBody,
        example={"ballot": "PasteTheSealedBallotHere"},
    )
    async def cast(self, req: Request, resp: Response) -> CastView:
        """Cast a ballot.

        It is encrypted, signed with the key of a credential, and sent without a token.
        The same ballot again gets the same receipt, until it is published. After that everybody gets
        `AlreadyPublished`, and finds the ballot on the board.
        """
        self._services.casts.take()  # Refuses the request if ballots arrive faster than the rate limit.
        body = await self._body(req)
        cast, proof = await record_ballot(self._services, body)
        resp.status = 201 if cast.new else 200
        return cast_view(cast, proof)

    async def _body(self, req: Request) -> bytes:
        """Reads the ballot's bytes, which come raw or wrapped in JSON."""
        media = media_type(req)
        limit = self._settings.max_ballot
        if media == OCTETS:
            return await read_body(req, limit)
        if media == JSON:
            # base64 needs four characters for three bytes, and then there is the JSON around it.
            return bytes(decode(CastBody, await read_body(req, limit * 4 // 3 + 64)).ballot)
        raise Refused("WrongContentType", f"send {OCTETS} or {JSON}")

    @route("GET /api/votes/{name:b64(32)}", "nobody")
    async def ballot_status(self, name: bytes) -> BallotStatus:
        """What became of a ballot.

        It is better not to ask this, because it shows which ballot you look for: download the board instead.

        A majority is asked first. Otherwise a node that is behind would show of a published ballot whether it was cast
        before the node fell behind.
        """
        await self._services.position.ask_majority()
        return msgspec.convert({"status": await self._ask(boards.ballot_status, name)}, BallotStatus)


class Unused(Routes):
    @route(
        "POST /api/votes/unused",
        "nobody",
        "BadRequest UnknownElection NotClosed ClaimsClosed WrongElection AlreadyCast WeakKey BadCredential "
        "BadSignature TooLarge VoteInProgress Overloaded SignInToCast",
        status=(201, 200),
        limited=True,
    )
    async def claim_unused(self, resp: Response, body: UnusedBody) -> UnusedView:
        """Claim that a credential was never used."""
        self._services.casts.take()
        fields = body.election, body.bpk, body.prefix, body.credential, body.signature
        recorded = await record_claim(self._services, *map(bytes, fields))
        resp.status = 201 if recorded.new else 200
        return UnusedView(recorded.index)
