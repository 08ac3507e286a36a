"""Checks and records the keys that trustees enrol and release."""

import asyncio
from collections.abc import Sequence
from typing import Annotated

import msgspec

from ....http.plumbing.fields import EntryIndex
from ....http.plumbing.parse import B64, Index, Input, doc
from ....http.plumbing.problems import Refused
from ....http.services import Services
from ....http.signin.permissions import seen_election
from ....http.views.trustees import KeysEvent
from ....ledger.errors import Unavailable
from ....ledger.format import rsa
from ....ledger.format.checkpoint import read_note
from ....ledger.format.entry import decode_map
from ....ledger.format.proof import ProofError, verify_consistency
from ....projections.elections import queries
from ....projections.elections import trustees as rows
from ....voting.cryptography.keycheck import WeakKey, check_long_lived_key
from ....voting.drafts.documents import decode_draft
from ....voting.known_keys import key_hash
from ..voting.release import ReleaseTrusteeKey
from ..voting.trustee import PRIME_BYTES, enrolment_message, key_problem, product, release_message
from ..voting.trustee_keys import EnrolTrustee

ROOT_BYTES = 32


class EnrolBody(Input, frozen=True):
    n: Annotated[B64, doc("The modulus of the trustee's new RSA-3072 key.")]
    name: Annotated[str, doc("As in the invitation.")]
    proof: Annotated[B64, doc("PSS(trustee, F(trustee-key, election, name, n)).")]


class ReleaseBody(Input, frozen=True):
    p: Annotated[B64, doc("The larger factor of the key.")]
    q: Annotated[B64, doc("The smaller factor.")]
    size: Annotated[Index, doc("That of a checkpoint which covers all published ballots.")]
    root: Annotated[B64, doc("That checkpoint's root hash.")]
    signature: Annotated[B64, doc("PSS(trustee, F(release, eid, u64 size, root)).")]


class EnrolledView(msgspec.Struct, frozen=True):
    number: Annotated[int, doc("The trustee's number.")]
    fingerprint: Annotated[str, doc("H(rsa-key, n) in hex.")]
    index: EntryIndex


class ReleasedView(msgspec.Struct, frozen=True):
    number: Annotated[int, doc("The trustee's number.")]
    index: EntryIndex
    missing: Annotated[int, doc("How many more keys the count waits for.")]


async def enrol_key(services: Services, user: bytes, election: bytes, body: EnrolBody) -> tuple[EnrolledView, bool]:
    """The enrolment, and whether it is new."""
    n, proof = bytes(body.n), bytes(body.proof)
    seen = await services.ask(seen_election, election, user)
    if seen.trustee is None:
        raise Refused("NotInvited", "this account is not invited as a trustee of this election")
    try:
        await asyncio.to_thread(check_long_lived_key, n)
        rsa.verify(n, proof, enrolment_message(election, body.name, n))
    except WeakKey as error:
        raise Refused("WeakKey", f"the trustee's key is refused: {error}") from error
    except (rsa.BadSignature, UnicodeEncodeError) as error:
        raise Refused("BadSignature", "the key did not sign its own enrolment under this name") from error
    recorded = await services.record(EnrolTrustee(election, seen.trustee, body.name, n, proof))
    return EnrolledView(decode_map(recorded.public)["number"], key_hash(n).hex(), recorded.index), recorded.new


async def release_key(services: Services, user: bytes, election: bytes, body: ReleaseBody) -> tuple[ReleasedView, bool]:
    """The release, and whether it is new."""
    row, trustees, applied = await _state(services, election, user)
    if row.eid is None or not row.published_at:
        raise Refused("NotPublished", "keys can be released only after the ballots are published")
    number = await _check_key(body, row.eid, trustees)
    await _check_point(services, body, row.published_at, applied)
    p, q, root, signature = map(bytes, (body.p, body.q, body.root, body.signature))
    recorded = await services.record(ReleaseTrusteeKey(election, number, p, q, body.size, root, signature))
    row, trustees, _ = await _state(services, election, user)
    missing = KeysEvent.of(row, decode_draft(row.draft or b""), trustees).missing
    return ReleasedView(number, recorded.index, missing), recorded.new


async def _state(
    services: Services, election: bytes, user: bytes
) -> tuple[queries.ElectionRow, list[rows.TrusteeRow], int]:
    """The election, its trustees, and the applied index. Raises Refused(UnknownElection)."""
    async with services.reading() as connection:
        row = (await seen_election(connection, election, user)).election
        trustees = (await rows.of(connection, [election]))[election]
        return row, trustees, await queries.applied(connection)


async def _check_point(services: Services, body: ReleaseBody, published_at: int, applied: int) -> None:
    """Checks that the signed checkpoint covers all published ballots and belongs to this log."""
    if body.size < published_at:
        raise Refused("CheckpointTooEarly", f"the whole board is in the log from entry {published_at} on")
    if body.size > applied:
        raise Refused("BadRange", f"this node has applied {applied} entries")
    ledger = services.deps.ledger
    note = await ledger.checkpoint()
    newest = read_note(note) if note else None
    if newest is None or newest.size < body.size:
        raise Unavailable("this node does not have a checkpoint as new as this yet")
    proof = await ledger.consistency(body.size, newest.size) if body.size < newest.size else []
    try:
        verify_consistency(body.size, newest.size, bytes(body.root), newest.root, proof)
    except ProofError as error:
        raise Refused("CheckpointDiffers", "the checkpoint is not one of this log") from error


async def _check_key(body: ReleaseBody, eid: bytes, trustees: Sequence[rows.TrusteeRow]) -> int:
    """The number of the trustee who has this key. Raises Refused(BadTrusteeKey, BadSignature)."""
    p, q = bytes(body.p), bytes(body.q)
    if len(p) != PRIME_BYTES or len(q) != PRIME_BYTES:
        raise Refused("BadTrusteeKey", f"p and q have {PRIME_BYTES} bytes each")
    n = product(p, q)
    number = next((one.number for one in trustees if one.n == n), None)
    if number is None:
        raise Refused("BadTrusteeKey", "p and q are not the factors of any trustee's modulus")
    if problem := await asyncio.to_thread(key_problem, n, p, q):
        raise Refused("BadTrusteeKey", problem)
    if len(body.root) != ROOT_BYTES:
        raise Refused("CheckpointDiffers", f"a root has {ROOT_BYTES} bytes")
    try:
        rsa.verify(n, bytes(body.signature), release_message(eid, body.size, bytes(body.root)))
    except rsa.BadSignature as error:
        raise Refused("BadSignature", "the key did not sign this checkpoint for this election") from error
    return number
