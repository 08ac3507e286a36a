"""Checks ballots and claims of unused credentials in the HTTP worker, and sends them to the leader as commands.

The worker checks what depends only on the election's definition, such as signatures. Whatever can change meanwhile,
such as whether the election is open or the credential is used, is decided by the leader (`../voting/casting.py`).

`bpk` is the public half of the one-time ballot key, and `bid` is its hash. `prefix` is the 32 bytes that the voter
put before the credential's message when she blinded it. `opened` is an election with its immutable definition.
"""

from ....http.plumbing.problems import Refused
from ....http.plumbing.proofs import ConsistencyProof
from ....http.services import Services
from ....ledger.client import Answer
from ....ledger.format import rsa
from ....ledger.format.base64url import b64
from ....ledger.format.frame import frame
from ....ledger.rpc import size_of
from ....ledger.turns import take_turn
from ....voting.cryptography.keycheck import check_one_use_key
from ..projections import boards
from ..voting.ballot import (
    BALLOT_KEY_BYTES,
    CREDENTIAL_BYTES,
    EID_BYTES,
    PREFIX_BYTES,
    Ballot,
    parse_ballot,
    verify_signature,
)
from ..voting.casting import CastBallot, ClaimUnused
from ..voting.envelope import ballot_id, check_shape
from .elections import BlindElection, blind_election

CLAIM_LENGTHS = (EID_BYTES, BALLOT_KEY_BYTES, PREFIX_BYTES, CREDENTIAL_BYTES, BALLOT_KEY_BYTES)


def check_ballot(opened: BlindElection, ballot: Ballot) -> None:
    """Checks everything about a ballot that needs no leader, the cheap things first.

    Raises Refused, WeakKey, EnvelopeError or BallotError. `problems.refusal_of` turns each into an HTTP refusal.
    """
    if len(ballot.body) != opened.body_bytes:
        raise Refused("MalformedBallot", f"a ballot of this election has {opened.body_bytes} bytes")
    check_one_use_key(ballot.bpk)
    check_shape(opened.context(ballot.bid), ballot.envelope)
    opened.registrars.signer(opened.eid, ballot.bpk, ballot.prefix, ballot.credential)  # Verifies the credential.
    verify_signature(ballot)


def check_claim(opened: BlindElection, bpk: bytes, prefix: bytes, credential: bytes, signature: bytes) -> None:
    """Checks everything about a claim that needs no leader. Raises as `check_ballot`."""
    check_one_use_key(bpk)
    opened.registrars.signer(opened.eid, bpk, prefix, credential)
    try:
        rsa.verify(bpk, signature, frame("unused", opened.eid, bpk, prefix, credential))
    except rsa.BadSignature as error:
        raise Refused("BadSignature", "the ballot key did not sign this claim") from error


async def record_ballot(services: Services, body: bytes) -> tuple[Answer, ConsistencyProof | None]:
    """Checks a ballot and has the leader record it. Raises as `check_ballot`, and Unavailable.

    Returns the parts of the receipt and, in a meeting, a proof that its checkpoint extends that of the vote's opening.
    The Redis mutex only spares the leader from concurrent duplicates: the leader's decision prevents a double vote.
    """
    with services.gate:  # Refuses the request if this worker has too many in progress.
        ballot = parse_ballot(body)
        opened = blind_election(await services.opened.by_eid(ballot.eid))
        await take_turn()  # Lets other tasks run first if the event loop has been busy for long.
        check_ballot(opened, ballot)
        async with services.mutex.hold(f"cast:{b64(ballot.eid)}:{b64(ballot.bid)}"):
            cast = await services.record(CastBallot(opened.election, body), receipt=True)
    return cast, await services.proofs.since_opening(ballot.eid, size_of(cast.note))


async def record_claim(
    services: Services, eid: bytes, bpk: bytes, prefix: bytes, credential: bytes, signature: bytes
) -> Answer:
    """Checks a voter's claim that a credential was never used, and has the leader record it."""
    with services.gate:
        if tuple(map(len, (eid, bpk, prefix, credential, signature))) != CLAIM_LENGTHS:
            raise Refused("BadRequest", "a field has the wrong length")
        opened = blind_election(await services.opened.by_eid(eid))
        bid = ballot_id(bpk)
        await take_turn()
        check_claim(opened, bpk, prefix, credential, signature)
        # The same lock as for casting: at the close, one credential may be used for a ballot and a claim at once.
        async with services.mutex.hold(f"cast:{b64(eid)}:{b64(bid)}"):
            if await services.ask(boards.is_spent, eid, bid):
                raise Refused("AlreadyCast", "this credential was used for a ballot")
            return await services.record(ClaimUnused(opened.election, eid, bpk, prefix, credential, signature))
