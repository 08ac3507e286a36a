"""Keys that no test has to wait for: out of tests/data, the same in every run, or made of primes that lie there."""

import asyncio
import json
from collections.abc import Iterator
from functools import cache
from itertools import combinations
from pathlib import Path
from random import SystemRandom
from typing import cast

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.asymmetric.rsa import (
    RSAPrivateKey,
    RSAPrivateNumbers,
    RSAPublicNumbers,
    rsa_crt_dmp1,
    rsa_crt_dmq1,
    rsa_crt_iqmp,
)
from cryptography.hazmat.primitives.serialization import load_pem_private_key

from ballot.ledger.format import rsa
from ballot.schemes.blind.voting.trustee import offer_message
from ballot.voting.commands import OfferTrusteeKey
from ballot.voting.known_keys import key_hash

DATA = Path(__file__).parents[1] / "data"
_VECTORS, _MORE, _PRIMES = DATA / "envelope-vectors.json", DATA / "trustee-keys.json", DATA / "primes.json"
GENERATE = rsa.generate
_NAMED: dict[str, str] = json.loads((DATA / "test-keys.json").read_text())
_LONG = {"trustee": 1, "registrar": 2, "identity0": 3, "trustee2": 4, "trustee3": 5}


@cache
def node_key(number: int) -> Ed25519PrivateKey:
    """A node's key for cosignatures."""
    return Ed25519PrivateKey.from_private_bytes(bytes([number]) * 32)


@cache
def long_key(number: int) -> RSAPrivateKey:
    """One of nine RSA-3072 keys, numbered from 1; the first three are those of the vectors."""
    pems = [pem for path in (_VECTORS, _MORE) for pem in json.loads(path.read_text())["trustees"]]
    return load_key(pems[number - 1])


def _shuffled_pairs(primes: list[str]) -> Iterator[tuple[int, int]]:
    """Every two of the prepared primes, once, in an order that no other run has."""
    pairs = list(combinations([int(prime, 16) for prime in primes], 2))
    SystemRandom().shuffle(pairs)
    return iter(pairs)


# Made at once and not when first wanted: two threads that want a key would each begin a list, and get the same keys.
_PAIRS = {int(bits): _shuffled_pairs(primes) for bits, primes in json.loads(_PRIMES.read_text()).items()}


def quick_key(bits: int) -> RSAPrivateKey:
    """As `rsa.generate`: a key that nobody else gets. Hundreds of each usual size are made at once, not in seconds."""
    pair = next(_PAIRS.get(bits, iter(())), None)
    if pair is None:
        return GENERATE(bits)
    p, q = pair
    d = pow(rsa.PUBLIC_EXPONENT, -1, (p - 1) * (q - 1))
    public = RSAPublicNumbers(rsa.PUBLIC_EXPONENT, p * q)
    numbers = RSAPrivateNumbers(p, q, d, rsa_crt_dmp1(d, p), rsa_crt_dmq1(d, q), rsa_crt_iqmp(p, q), public)
    return numbers.private_key(unsafe_skip_rsa_key_validation=True)


async def quick_ballot_key() -> RSAPrivateKey:
    """For a `client.voter.Voter`."""
    return await asyncio.to_thread(quick_key, 2048)


@cache
def ballot_key() -> RSAPrivateKey:
    """An RSA-2048 key."""
    return load_key(json.loads(_VECTORS.read_text())["ballot_key"])


def offered(node: int, held: RSAPrivateKey, own: RSAPrivateKey | None = None) -> OfferTrusteeKey:
    """A node holds this key ready to be a trustee with; `own`: somebody else's key signs for it."""
    n, own = rsa.modulus(held), own or key(f"node{node}")
    message = offer_message(node, n)
    signed = rsa.sign(held, message), rsa.sign(own, message)
    return OfferTrusteeKey(node, n, key_hash(rsa.modulus(own)), *signed, b"sealed")


def load_key(pem: str) -> RSAPrivateKey:
    """The private key in this PEM, one of the tests' own."""
    # The checks that are skipped take a quarter of a second a key, and these keys never change.
    return cast(RSAPrivateKey, load_pem_private_key(pem.encode(), None, unsafe_skip_rsa_key_validation=True))


@cache
def key(name: str) -> RSAPrivateKey:
    """`node1`, `trustee`, `registrar`, `ballot0` and so on, out of tests/data; any other is made once a session."""
    if name in _LONG:
        return long_key(_LONG[name])
    if name == "ballot0":
        return ballot_key()
    if name in _NAMED:
        return load_key(_NAMED[name])
    return rsa.generate(2048 if name.startswith("ballot") else 3072)


def modulus(name: str) -> bytes:
    return rsa.modulus(key(name))


def trustee_key(number: int) -> RSAPrivateKey:
    return key("trustee" if number == 1 else f"trustee{number}")


def factors_of(number: int) -> tuple[bytes, bytes]:
    """p and q of a trustee's key, the larger first."""
    numbers = trustee_key(number).private_numbers()
    p, q = (value.to_bytes(192, "big") for value in sorted((numbers.p, numbers.q), reverse=True))
    return p, q
