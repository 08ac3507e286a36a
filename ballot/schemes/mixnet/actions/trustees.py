"""Records what trustees send. The rule book checks the proofs and signatures."""

from typing import Annotated, NamedTuple

from ....http.actions.scheme import actions_of
from ....http.plumbing.parse import B64, Input, Text, doc
from ....http.plumbing.problems import Refused
from ....http.services import Services
from ....http.signin.permissions import seen_election
from ....ledger.client import Answer
from ....projections.elections.trustees import TrusteeRow
from ....projections.elections.trustees import of as trustees_of
from ....voting import tables as t
from ....voting.cryptography.ed25519 import KEY_BYTES, SIGNATURE_BYTES
from ....voting.election.trustees import invitation_of
from ..projections.progress import scope_for
from ..projections.state import load
from ..views import require_mixnet
from ..voting.ceremony import ENROLMENT_BYTES
from ..voting.counting import SendMixPart
from ..voting.ending import LoseMixKey
from ..voting.enrolling import DropMixKey, EnrolMixTrustee, enrolment_of
from ..voting.key_making import ConfirmKey, DealKey, DisputeDeal
from ..voting.messages import U32, Attempt
from ..voting.parts import StepKind

HASH_BYTES = 32


class MixEnrolmentBody(Input, frozen=True):
    name: Annotated[Text, doc("As in the invitation.")]
    enrolment: Annotated[B64, doc("The trustee's public keys, signed as `mix-enrolment`.")]


class DealBody(Input, frozen=True):
    attempt: Annotated[Attempt, doc("The attempt to make the key, from 1.")]
    trustee: Annotated[U32, doc("The sender's number.")]
    deal: Annotated[B64, doc("The commitments and each trustee's encrypted share, signed as `mix-deal`.")]


class ConfirmationBody(Input, frozen=True):
    attempt: Annotated[Attempt, doc("The attempt to make the key, from 1.")]
    trustee: Annotated[U32, doc("The sender's number.")]
    signature: Annotated[B64, doc("Of F(mix-confirmation, transcript).")]


class ComplaintBody(Input, frozen=True):
    attempt: Annotated[Attempt, doc("The attempt to make the key, from 1.")]
    trustee: Annotated[U32, doc("The sender's number.")]
    dealer: Annotated[U32, doc("The number of the first trustee whose share is wrong.")]
    signature: Annotated[B64, doc("Of F(mix-complaint, context, u32 dealer).")]


class PartBody(Input, frozen=True):
    """One part of a step."""

    kind: StepKind
    author: Annotated[U32, doc("The trustee's number.")]
    previous: Annotated[B64, doc("The digest that this part follows.")]
    part: Annotated[U32, doc("Its number within the step, from 0.")]
    data: Annotated[B64, doc("This part of the step's bytes.")]
    signature: Annotated[B64, doc("The author's, of F(mix-part-signature, digest).")]


class _Trustee(NamedTuple):
    """`invited` is the user's invitation to the scope, or to the election itself once that has opened."""

    invited: t.Invitation
    is_opened: bool


async def _trustee(services: Services, user: bytes, election: bytes) -> _Trustee:
    """Raises Refused(UnknownElection, WrongElection, NotInvited)."""
    async with services.reading() as connection:
        seen = await seen_election(connection, election, user)
        require_mixnet(draft := await services.draft(connection, seen.election))
        is_opened = seen.election.eid is not None
        if not is_opened and (scope := await scope_for(connection, seen.election, draft)) != election:
            seen = await seen_election(connection, scope, user)
        key = seen.election.election, seen.trustee or b""
        invited = invitation_of(await load(connection, [t.Invitation.place(*key)]), *key)
    if invited is None:
        raise Refused("NotInvited", "this account is not invited as a trustee of this election")
    return _Trustee(invited, is_opened)


async def _number(services: Services, invited: t.Invitation) -> int:
    """The trustee's number in the definition of an opened election."""
    listed = (await services.ask(trustees_of, [invited.election]))[invited.election]
    number = next((trustee.number for trustee in listed if trustee.name == invited.name), None)
    if number is None:
        raise Refused("NotInvited", "the election was opened without this trustee")
    return number


def _exactly(value: B64, length: int, field: str) -> bytes:
    if len(value) != length:
        raise Refused("WrongLength", f"{field} has {len(value)} bytes instead of {length}")
    return bytes(value)


async def enrol(services: Services, command: bytes, user: bytes, election: bytes, body: MixEnrolmentBody) -> Answer:
    """A key that the trustee enrolled while the draft had another scheme is dropped."""
    enrolment = _exactly(body.enrolment, ENROLMENT_BYTES, "enrolment")
    invited, is_opened = await _trustee(services, user, election)
    if invited.n and not enrolment_of(invited) and not is_opened:
        earlier = TrusteeRow(invited.election, None, invited.name, invited.n, invited.user_id, None, None)
        await actions_of(earlier.key_scheme).report_lost_key(services, command, user, earlier)
    return await services.record(EnrolMixTrustee(invited.election, invited.user_id, body.name, enrolment))


async def deal(services: Services, user: bytes, election: bytes, body: DealBody) -> Answer:
    scope = (await _trustee(services, user, election)).invited.election
    return await services.record(DealKey(scope, body.attempt, body.trustee, bytes(body.deal)))


async def confirm(services: Services, user: bytes, election: bytes, body: ConfirmationBody) -> Answer:
    signature = _exactly(body.signature, SIGNATURE_BYTES, "signature")
    scope = (await _trustee(services, user, election)).invited.election
    return await services.record(ConfirmKey(scope, body.attempt, body.trustee, signature))


async def complain(services: Services, user: bytes, election: bytes, body: ComplaintBody) -> Answer:
    signature = _exactly(body.signature, SIGNATURE_BYTES, "signature")
    scope = (await _trustee(services, user, election)).invited.election
    return await services.record(DisputeDeal(scope, body.attempt, body.trustee, body.dealer, signature))


async def send_part(services: Services, user: bytes, election: bytes, body: PartBody) -> Answer:
    """Only its author may send a part. It is public and stays valid, so others could replay one to discard a step."""
    previous = _exactly(body.previous, HASH_BYTES, "previous")
    signature = _exactly(body.signature, SIGNATURE_BYTES, "signature")
    invited, is_opened = await _trustee(services, user, election)
    if not is_opened:
        raise Refused("StepOutOfTurn", "the election has not opened")
    if body.author != await _number(services, invited):
        raise Refused("NotInvited", f"this account is not trustee {body.author}")
    part = body.kind, body.author, previous, body.part, bytes(body.data), signature
    return await services.record(SendMixPart(election, *part))


async def report_lost_mix_key(services: Services, command: bytes, user: bytes, election: bytes) -> bool:
    """Drops the key before the opening, and makes the loss public after it. Returns whether that is news."""
    invited, is_opened = await _trustee(services, user, election)
    if is_opened:
        lost = LoseMixKey(election, invited.user_id, await _number(services, invited), invited.name)
        return (await services.record(lost)).new
    if enrolment := enrolment_of(invited):
        dropped = DropMixKey(command, invited.election, invited.user_id, enrolment[:KEY_BYTES])
        return (await services.record(dropped)).new
    return False
