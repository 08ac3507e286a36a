"""The bytes of a ballot: one shape, and two signatures that hold for nothing else. More are in the test vectors."""

import hashlib

import pytest

from ballot.ledger.format.frame import frame
from ballot.schemes.blind.voting.ballot import (
    Ballot,
    BallotError,
    cast_frame,
    parse_ballot,
    verify_credential,
    verify_signature,
)
from ballot.schemes.blind.voting.envelope import ballot_id
from tests.world.election import VOTERS, make_credential, sign_cast
from tests.world.keys import modulus

EID, ENVELOPE = b"e" * 32, b"envelope"
VOTER = VOTERS[0]
BPK, PREFIX = VOTER.bpk, VOTER.prefix
CREDENTIAL = make_credential(EID, VOTER)[2]
CAST = cast_frame(EID, BPK, PREFIX, CREDENTIAL, ENVELOPE)
BODY = sign_cast(VOTER, CAST)
SIGNATURE = parse_ballot(BODY).signature


def altered(data: bytes, position: int = 0) -> bytes:
    return data[:position] + bytes([data[position] ^ 1]) + data[position + 1 :]


def test_a_ballot_is_read_from_exactly_its_bytes() -> None:
    ballot = parse_ballot(BODY)
    assert ballot == Ballot(BODY, CAST, SIGNATURE, EID, BPK, PREFIX, CREDENTIAL, ENVELOPE)
    assert (ballot.name, ballot.bid) == (hashlib.sha256(BODY).digest(), ballot_id(BPK))


@pytest.mark.parametrize(
    "body",
    [
        CAST,
        frame("ballot", CAST, SIGNATURE, b""),
        frame("ballot", CAST + b"\0", SIGNATURE),
        frame("ballot", frame("cast", EID, BPK, PREFIX, CREDENTIAL), SIGNATURE),
        frame("ballot", cast_frame(EID[1:], BPK, PREFIX, CREDENTIAL, ENVELOPE), SIGNATURE),
        frame("ballot", cast_frame(EID, b"\0" + BPK, PREFIX, CREDENTIAL, ENVELOPE), SIGNATURE),
        frame("ballot", cast_frame(EID, BPK, PREFIX + b"p", CREDENTIAL, ENVELOPE), SIGNATURE),
        frame("ballot", cast_frame(EID, BPK, PREFIX, CREDENTIAL[1:], ENVELOPE), SIGNATURE),
    ],
)
def test_any_other_shape_is_refused(body: bytes) -> None:
    with pytest.raises(BallotError) as refusal:
        parse_ballot(body)
    assert refusal.value.name == "MalformedBallot"


def test_a_credential_is_the_registrars_signature_of_this_key_in_this_election() -> None:
    good = {"registrar_n": modulus("registrar"), "eid": EID, "bpk": BPK, "prefix": PREFIX, "credential": CREDENTIAL}
    verify_credential(**good)
    for field, value in good.items():
        with pytest.raises(BallotError) as refusal:
            verify_credential(**good | {field: altered(value, 9)})
        assert refusal.value.name == "BadCredential"


@pytest.mark.parametrize("bpk", [altered(BPK, 9), bytes(256), b"\xff" * 256, b"\x80" + bytes(255)])
def test_a_signature_of_another_key_or_of_none_is_refused(bpk: bytes) -> None:
    verify_signature(parse_ballot(BODY))
    with pytest.raises(BallotError) as refusal:
        verify_signature(parse_ballot(frame("ballot", cast_frame(EID, bpk, PREFIX, CREDENTIAL, ENVELOPE), SIGNATURE)))
    assert refusal.value.name == "BadSignature"
