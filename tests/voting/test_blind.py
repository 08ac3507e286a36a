"""Blind signatures: the vectors of RFC 9474, and no signature of anything else."""

import json

import pytest
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding

from ballot.ledger.format import rsa
from ballot.schemes.blind.voting import signatures as blind
from tests.world.keys import DATA, long_key

VECTORS: list[dict[str, str]] = json.loads((DATA / "rfc9474-vectors.json").read_text())
KEY = long_key(1)
MODULUS = rsa.modulus(KEY)
PREPARED = blind.prepare(b"a credential")


@pytest.fixture
def signer() -> blind.BlindSigner:
    return blind.BlindSigner(KEY)


@pytest.mark.parametrize("vector", VECTORS, ids=lambda vector: vector["name"])
def test_the_published_vectors_byte_for_byte(vector: dict[str, str]) -> None:
    value = {name: bytes.fromhex(text.removeprefix("0x")) for name, text in vector.items() if name != "name"}
    n, prepared = value["n"], value["msg"]
    if vector["msg_prefix"]:
        prepared = blind.prepare(prepared, value["msg_prefix"])
    assert prepared == value["input_msg"]
    r = pow(int(vector["inv"], 16), -1, int(vector["n"], 16))
    blinded = blind.blind(n, prepared, salt=value["salt"], r=r)
    assert blinded == blind.Blinded(value["blinded_msg"], int(vector["inv"], 16))
    key = rsa.private_from_primes(int(vector["p"], 16), int(vector["q"], 16))
    signature = blind.BlindSigner(key).sign(blinded.message)
    assert signature == value["blind_sig"]
    if vector["salt"]:
        assert blind.finalize(n, prepared, signature, blinded.inverse) == value["sig"]
    else:
        with pytest.raises(blind.BlindError):
            blind.finalize(n, prepared, signature, blinded.inverse)


def test_the_whole_exchange_gives_an_ordinary_signature_and_blinding_twice_shows_nothing(
    signer: blind.BlindSigner,
) -> None:
    blinded = blind.blind(MODULUS, PREPARED)
    signature = blind.finalize(MODULUS, PREPARED, signer.sign(blinded.message), blinded.inverse)
    scheme = padding.PSS(mgf=padding.MGF1(hashes.SHA384()), salt_length=48)
    KEY.public_key().verify(signature, PREPARED, scheme, hashes.SHA384())
    assert blind.blind(MODULUS, PREPARED).message != blinded.message
    assert blind.prepare(b"a credential") != PREPARED


@pytest.mark.parametrize(
    "refused", [MODULUS, b"\xff" * 384, b"", bytes(383), bytes(385)], ids=["n", "above n", "empty", "short", "long"]
)
def test_only_a_number_below_the_modulus_is_signed(signer: blind.BlindSigner, refused: bytes) -> None:
    with pytest.raises(blind.BlindError):
        signer.sign(refused)


def test_the_least_and_greatest_numbers_are_signed(signer: blind.BlindSigner) -> None:
    for number in (0, 1, int.from_bytes(MODULUS, "big") - 1):
        blinded = number.to_bytes(384, "big")
        assert blind.check_blind_signature(MODULUS, blinded, signer.sign(blinded))


@pytest.mark.parametrize("part", ["_dp", "_dq", "_q_inverse"])
def test_a_faulty_computation_is_never_released(
    monkeypatch: pytest.MonkeyPatch, signer: blind.BlindSigner, part: str
) -> None:
    monkeypatch.setattr(signer, part, getattr(signer, part) + 2)
    with pytest.raises(blind.SigningFault):
        signer.sign(blind.blind(MODULUS, PREPARED).message)


def test_an_answer_of_another_registrar_or_for_another_message_does_not_finalize(signer: blind.BlindSigner) -> None:
    blinded = blind.blind(MODULUS, PREPARED)
    answer = signer.sign(blinded.message)
    others = blind.BlindSigner(long_key(2)).sign(bytes(1) + blinded.message[1:])
    for prepared, wrong, inverse in (
        (PREPARED, others, blinded.inverse),
        (blind.prepare(b"a credential"), answer, blinded.inverse),
        (PREPARED, answer, blinded.inverse + 1),
        (PREPARED, answer[1:], blinded.inverse),
    ):
        with pytest.raises(blind.BlindError):
            blind.finalize(MODULUS, prepared, wrong, inverse)


def test_a_blind_signature_has_one_form_only() -> None:
    one, above = (1).to_bytes(384, "big"), (int.from_bytes(MODULUS, "big") + 1).to_bytes(384, "big")
    assert blind.check_blind_signature(MODULUS, one, one)
    for blinded, answer in ((one, above), (above, one), (one, b"\0" + one), (b"\0" + one, one), (one, bytes(384))):
        assert not blind.check_blind_signature(MODULUS, blinded, answer)


def test_a_factor_of_the_modulus_does_not_blind() -> None:
    with pytest.raises(blind.BlindError, match="unit"):
        blind.blind(MODULUS, PREPARED, r=KEY.private_numbers().p)
