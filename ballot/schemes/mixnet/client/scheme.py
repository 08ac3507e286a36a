"""A voter's steps in the mix-net: check the keys, encrypt, sign, and compare the receipt."""

import secrets
from collections.abc import Callable, Iterator, Mapping
from functools import lru_cache
from typing import Any

from ....client.api import Api
from ....client.log import Log
from ....client.organiser import Organiser
from ....client.scheme import NotReady, SignedInVoting, require_member
from ....client.trust import Untrusted, doubting
from ....client.vote import TrustedElection
from ....ledger.format import receipt as receipts
from ....ledger.format.base64url import b64, unb64
from ....ledger.format.entry import Entry, decode_map
from ....voting.choice import canonical_choice
from ....voting.counting import Choice
from ....voting.cryptography.ed25519 import SigningKey, is_signed
from ....voting.definitions.definition import Definition
from ....voting.events import read_event
from ....voting.uncast_ballot import UncastBallot
from ..voting.ballots import BallotContext, cast_message
from ..voting.casting import MixBallotCast
from ..voting.definition import as_mixnet, mixnet_election
from ..voting.embedding import pack_choice
from ..voting.sealing import SEED_BYTES, seal
from .key import Fingerprint, comparison, fingerprints, shown_attempt
from .reader import input_names


class MixnetVoting(SignedInVoting):
    request = MixBallotCast
    path = "mixnet/ballot"
    receipt_shows_vote = False

    def check_keys(self, election: bytes, definition: bytes) -> None:
        _check_keys(election, definition)

    def describe_keys(self, election: bytes, definition: Definition) -> Iterator[str]:
        return comparison(fingerprints(as_mixnet(definition).keys(election)))

    async def show_fingerprints(
        self, organiser: Organiser, draft: Mapping[str, Any], tell: Callable[[str], None]
    ) -> list[Fingerprint]:
        status = await organiser.mixnet(unb64(draft["id"]))
        attempt = shown_attempt(status)
        if attempt is None or not attempt.is_complete:
            waiting = ", ".join(status["waiting_for"])
            reason = f"is waiting for {waiting}" if waiting else "needs trustees, and a `k` of more than half of them"
            raise NotReady(f"it was not opened: the key of the mix-net {reason}")
        shown = fingerprints(attempt)
        tell("\n".join(comparison(shown)))
        return shown

    def fingerprints(self, election: bytes, definition: Definition) -> list[Fingerprint]:
        keys = as_mixnet(definition).keys(election)
        keys.check_servers()
        return fingerprints(keys)

    def make_ballot(self, election: TrustedElection, answers: Choice) -> bytes:
        return self.seal(election, answers).release()

    def seal(self, election: TrustedElection, answers: Choice) -> UncastBallot:
        require_member(election)
        definition = as_mixnet(election.definition)
        context = BallotContext(election.eid, definition.keys(election.id).public_key, definition.mixnet.width)
        plaintext = pack_choice(definition.questions, canonical_choice(definition.questions, answers))
        return seal(context, election.voter, weight_class(election), plaintext, secrets.token_bytes(SEED_BYTES))

    def recorded_ballot(self, election: TrustedElection, entry: Entry, key: SigningKey | None) -> bytes:
        with doubting(f"entry {entry.index}"):
            cast = read_event(entry)
        expected = election.id, election.eid, election.voter
        if not isinstance(cast, MixBallotCast) or (cast.election, cast.eid, cast.voter) != expected:
            raise Untrusted(f"entry {entry.index} is not this member's ballot in this election")
        if key and not is_signed(key.public, cast.signature or b"", self.signed_message(election.id, cast)):
            raise Untrusted(f"the ballot in entry {entry.index} was not signed with this voting code")
        return cast.ballot

    def cast_fields(self, election: TrustedElection, ballot: bytes, key: SigningKey | None) -> dict[str, Any]:
        position = weight_class(election)
        fields = {"voter": b64(election.voter), "weight_class": position, "ballot": b64(ballot)}
        message = cast_message(election.eid, election.voter, election.holder, position, ballot)
        return fields if key is None else fields | {"signature": b64(key.sign(message))}

    def check_recorded(self, election: TrustedElection, receipt: bytes) -> None:
        recorded = decode_map(receipts.parse(receipt).public)
        if (recorded.get("voter"), recorded.get("weight_class")) != (election.voter, weight_class(election)):
            raise Untrusted("the ballot is recorded for another voter, weight or group")

    def signed_message(self, election: bytes, request: MixBallotCast) -> bytes:
        return cast_message(request.eid, request.voter, request.holder or b"", request.weight_class, request.ballot)

    async def published_names(self, api: Api, log: Log, election: bytes) -> set[bytes]:
        return await input_names(api, log, election)


SCHEME = MixnetVoting()


def weight_class(election: TrustedElection) -> int:
    return election.definition.franchises().index(election.franchise)


@lru_cache(maxsize=8)
def _check_keys(election: bytes, definition: bytes) -> None:
    mixnet_election(election, definition).keys.check()
