"""A voter's steps in a named vote: make the ballot, sign its digest, and compare the receipt."""

from contextlib import suppress
from hashlib import sha256
from secrets import token_bytes
from typing import Any

from ...client.api import Api
from ...client.cursor import entries_after
from ...client.log import Log
from ...client.organiser import Organiser
from ...client.scheme import SignedInVoting
from ...client.trust import Untrusted
from ...client.vote import TrustedElection
from ...ledger.format import receipt as receipts
from ...ledger.format.base64url import b64, unb64
from ...ledger.format.entry import decode_map
from ...voting.choice import canonical_choice
from ...voting.counting import Choice
from ...voting.cryptography.ed25519 import SigningKey
from ...voting.events import EventError, read_event
from .voting.ballot import SALT_BYTES, cast_message, make_ballot
from .voting.casting import NamedBallotCast
from .voting.publishing import NamedBallotsPublished


class NamedVoting(SignedInVoting):
    request = NamedBallotCast
    path = "named-votes"

    def make_ballot(self, election: TrustedElection, answers: Choice) -> bytes:
        return make_ballot(token_bytes(SALT_BYTES), canonical_choice(election.definition.questions, answers))

    def cast_fields(self, election: TrustedElection, ballot: bytes, key: SigningKey | None) -> dict[str, Any]:
        fields = {"voter": b64(election.voter), "ballot": b64(ballot)}
        message = cast_message(election.eid, election.voter, election.holder, sha256(ballot).digest())
        return fields if key is None else fields | {"signature": b64(key.sign(message))}

    def check_recorded(self, election: TrustedElection, receipt: bytes) -> None:
        if decode_map(receipts.parse(receipt).public).get("voter") != election.voter:
            raise Untrusted("the ballot is recorded for another voter")

    def signed_message(self, election: bytes, request: NamedBallotCast) -> bytes:
        return cast_message(request.eid, request.voter, request.holder or b"", request.digest)

    async def published_names(self, api: Api, log: Log, election: bytes) -> set[bytes]:
        shown, names = await Organiser(api).election(election), set[bytes]()
        if shown["published_at"] is None:
            return names
        async for entry in entries_after(log, await log.entry(shown["closed_at"]), shown["published_at"]):
            with suppress(EventError):
                event = read_event(entry) if entry.kind == NamedBallotsPublished.__name__ else None
                if isinstance(event, NamedBallotsPublished) and event.eid == unb64(shown["eid"]):
                    names.update(sha256(ballot).digest() for _, ballot in event.ballots)
        return names


SCHEME = NamedVoting()
