"""/api/auth/voting-code: signing in with a code that no server has, by signing a challenge with its key.

Nobody can guess a code, so wrong ones are not counted: a limit would only let one prankster lock out a whole hall.
"""

import hmac
import secrets
from time import time
from typing import Annotated

import msgspec
from falcon.asgi import Request

from ....ledger.format.base64url import b64
from ....ledger.format.frame import frame, read_u64, u64
from ....projections.elections import queries
from ....projections.roll import code_keys
from ....voting.codes import login_of_key, sign_in_message
from ....voting.cryptography.ed25519 import is_signed
from ....voting.drafts.documents import decode_draft
from ...plumbing.describe import route
from ...plumbing.fields import AccessToken, RollMember, TokenLifetime, TokenType
from ...plumbing.parse import B64, Input, Nothing, doc
from ...plumbing.problems import Refused
from .auth import AccountRoutes

LASTS_S = 300
NONCE_BYTES, TAG_BYTES = 16, 32


class CodeChallenge(msgspec.Struct, frozen=True):
    challenge: Annotated[B64, doc("Sign it with the key of the voting code.")]
    expires_in: Annotated[int, doc("In seconds.")]


class SignedChallenge(Input, frozen=True):
    key: Annotated[B64, msgspec.Meta(description="the voter's public key")]
    challenge: Annotated[B64, doc("From `/api/auth/voting-code/challenge`.")]
    signature: Annotated[B64, doc("Of the challenge, by the key that the voting code yields.")]
    election: Annotated[B64 | None, doc("The one that the voter wants to vote in. A typed code names none.")] = None


class PlaceView(msgspec.Struct, frozen=True):
    election: B64
    voter: RollMember
    used: Annotated[bool, doc("The voter has begun to vote, and can still finish that vote and see the result.")]


class CodeLogin(msgspec.Struct, frozen=True):
    """There is no refresh token: sign in again."""

    access_token: AccessToken
    token_type: TokenType
    expires_in: TokenLifetime
    places: Annotated[list[PlaceView], doc("Where the key is on a roll, the newest first.")]


class VotingCodeAuth(AccountRoutes):
    @route("POST /api/auth/voting-code/challenge", "anyone")
    async def voting_code_challenge(self, body: Nothing) -> CodeChallenge:
        """Ask for something to sign with a voting code."""
        said = u64(int(time()) + LASTS_S) + secrets.token_bytes(NONCE_BYTES)
        return CodeChallenge(B64(said + self._tag(said)), LASTS_S)

    @route(
        "POST /api/auth/voting-code",
        "anyone",
        "SignInExpired BadSignature UnknownCode CodeEnded CodeOfAnotherElection Overloaded",
    )
    async def sign_in_with_voting_code(self, req: Request, body: SignedChallenge) -> CodeLogin:
        """Sign in with a voting code.

        The token is only for voting where this key is on the roll, and for reading these elections and the log. With
        `CodeEnded` and `CodeOfAnotherElection`, the header `Ballot-Election` names the code's election.
        """
        await self._accounts.take_turn(req)
        key, challenge = bytes(body.key), bytes(body.challenge)
        said, tag = challenge[:-TAG_BYTES], challenge[-TAG_BYTES:]
        if not hmac.compare_digest(tag, self._tag(said)) or read_u64(said[:8]) < time():
            raise Refused("SignInExpired", "the challenge is too old, or not ours: ask for a new one")
        if not is_signed(key, bytes(body.signature), sign_in_message(challenge)):
            raise Refused("BadSignature", "this key did not sign the challenge")
        places = await self._places(login_of_key(key), bytes(body.election or b""))
        if not await self._services.deps.redis.set(f"challenge:{tag.hex()}", 1, nx=True, ex=2 * LASTS_S):
            raise Refused("SignInExpired", "the challenge was used before: ask for a new one")
        tokens, shown = (
            self._services.tokens,
            [PlaceView(B64(one.election), B64(one.voter), one.used) for one in places],
        )
        return CodeLogin(tokens.issue(login_of_key(key), by_code=True), "Bearer", tokens.lifetime_s, shown)

    def _tag(self, said: bytes) -> bytes:
        """So that nothing is stored for a challenge until a voter has signed it."""
        return hmac.digest(self._services.deps.otp_key, frame("code-challenge", said), "sha256")

    async def _places(self, login: bytes, wanted: bytes) -> list[code_keys.CodePlace]:
        """Raises Refused, unless the code is in force in the election that is `wanted`, or else in any."""
        known = await self._ask(code_keys.places, self._services.private, login)
        if not any(place.in_force and wanted in (b"", place.election) for place in known):
            await self._services.position.ask_majority()  # The code may be newer than this node's tables.
            known = await self._ask(code_keys.places, self._services.private, login)
        meant = [place for place in known if wanted in (b"", place.election)]
        if any(place.in_force for place in meant):
            return [place for place in known if place.in_force]
        if meant:
            detail = "this code was replaced by a newer one, or its voter was taken off the roll"
            raise await self._refusal("CodeEnded", detail, meant[0].election)
        if known:
            raise await self._refusal("CodeOfAnotherElection", "this code is for another election", known[0].election)
        raise Refused("UnknownCode", "no election here has this code")

    async def _refusal(self, name: str, detail: str, election: bytes) -> Refused:
        row = await self._ask(queries.election, election)
        contact = decode_draft(row.draft).contact if row and row.draft else ""
        whom = f". Contact: {contact}" if contact else ""
        return Refused(name, detail + whom, headers={"Ballot-Election": b64(election)})
