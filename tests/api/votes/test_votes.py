"""What a worker checks of a ballot before consensus hears of it."""

from functools import cache

import pytest

from ballot.http.services import OpenedElection
from ballot.ledger.format import rsa
from ballot.ledger.format.frame import frame
from ballot.schemes.blind.actions.elections import BlindElection, blind_election
from ballot.schemes.blind.actions.votes import check_ballot, check_claim
from ballot.schemes.blind.voting.ballot import cast_frame, parse_ballot
from ballot.schemes.blind.voting.definition import Registrar
from ballot.voting.choice import encode_choice
from ballot.voting.definitions.definition import election_id, encode_definition
from tests.support.services import refuses
from tests.world.election import ANSWERS, Voter, define, make_body, make_credential, sign_cast
from tests.world.keys import modulus

ADA, BO = Voter(0), Voter(1, weight=2)
WEAK = ADA.bpk[:-1] + bytes([ADA.bpk[-1] & 0xFE])


@cache
def opened() -> BlindElection:
    registrars = [Registrar(voter.weight, modulus(voter.registrar).hex()) for voter in (ADA, BO)]
    definition = define(registrars=registrars)
    return blind_election(OpenedElection(bytes(16), election_id(encode_definition(definition)), 5, definition))


@cache
def credential(voter: Voter = ADA, eid: bytes | None = None) -> bytes:
    return make_credential(eid or opened().eid, voter)[2]


@cache
def body(voter: Voter = ADA) -> bytes:
    return make_body(opened().definition, opened().eid, voter, credential(voter), encode_choice(ANSWERS[0]))


def test_a_ballot_as_it_should_be_passes_whatever_its_weight() -> None:
    for voter in (ADA, BO):
        assert len(body(voter)) == opened().body_bytes
        check_ballot(opened(), parse_ballot(body(voter)))


def test_any_other_ballot_is_refused_by_name() -> None:
    envelope = parse_ballot(body()).envelope

    def other(credential: bytes = credential(), envelope: bytes = envelope) -> bytes:
        return sign_cast(ADA, cast_frame(opened().eid, ADA.bpk, ADA.prefix, credential, envelope))

    for refusal, ballot in (
        ("MalformedBallot", other(envelope=envelope + b"x")),
        ("BadSignature", body()[:-1] + bytes([body()[-1] ^ 1])),
        ("BadCredential", other(credential(eid=bytes(32)))),
        ("BadCredential", other(bytes(383) + b"\1")),
        ("BadEnvelope", other(envelope=bytes(len(envelope)))),
        ("WeakKey", body().replace(ADA.bpk, WEAK)),
    ):
        with refuses(refusal):
            check_ballot(opened(), parse_ballot(ballot))


def claimed(voter: Voter = ADA, eid: bytes | None = None, kind: str = "unused") -> dict[str, bytes]:
    """A claim that the voter's credential was not used."""
    fields = {"bpk": voter.bpk, "prefix": voter.prefix, "credential": credential(voter)}
    signed = frame(kind, eid or opened().eid, *fields.values())
    return {**fields, "signature": rsa.sign(voter.ballot_key, signed)}


@pytest.mark.parametrize("voter", [ADA, BO], ids=["weight 1", "weight 2"])
def test_a_claim_is_signed_by_its_own_ballot_key_for_its_own_election_and_as_a_claim(voter: Voter) -> None:
    good = claimed(voter)
    check_claim(opened(), **good)
    for refusal, other in (
        ("BadSignature", {"signature": bytes(256)}),
        ("BadSignature", claimed(voter, eid=bytes(32))),
        ("BadSignature", claimed(voter, kind="cast")),
        ("BadCredential", {"credential": credential(voter, bytes(32))}),
        ("BadCredential", {"prefix": bytes([1]) * 32}),
        ("WeakKey", {"bpk": WEAK}),
    ):
        with refuses(refusal):
            check_claim(opened(), **good | other)
