"""What all vectors are made with: a check's verdict, and chance that is the same each time."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from hashlib import sha384
from unittest.mock import patch

import gmpy2
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey

from ballot.ledger.format import rsa
from ballot.schemes.blind.voting import signatures as blind
from tests.world import log


def accepts(
    refusal: type[Exception] | tuple[type[Exception], ...], check: Callable[..., object], *arguments: object
) -> bool:
    """Whether `check` does not refuse its arguments."""
    try:
        check(*arguments)
    except refusal:
        return False
    return True


class FixedSecrets:
    """Stands for the module `secrets` in `voting.cryptography.blind`."""

    def __init__(self) -> None:
        self._drawn = 0

    def token_bytes(self, size: int) -> bytes:
        self._drawn += 1
        return sha384(b"vector %d" % self._drawn).digest()[:size]

    def randbelow(self, limit: int) -> int:
        """From 1 on: as a blinding factor 0 would not do."""
        return 1 + int.from_bytes(self.token_bytes(48), "big") % (limit - 1)


def sign(key: RSAPrivateKey, message: bytes) -> bytes:
    """A PSS signature whose salt follows from the message."""
    signature = sign_salted(key, message, sha384(b"salt" + message).digest())
    rsa.verify(rsa.modulus(key), signature, message)
    return signature


def sign_salted(key: RSAPrivateKey, message: bytes, salt: bytes) -> bytes:
    numbers, encoded = key.private_numbers(), blind._encode_pss(message, salt, key.key_size - 1)
    value = gmpy2.powmod(int.from_bytes(encoded, "big"), numbers.d, numbers.public_numbers.n)
    return int(value).to_bytes(key.key_size // 8, "big")


@contextmanager
def fixed_chance() -> Iterator[None]:
    log.sign.cache_clear()
    with patch.object(rsa, "sign", sign), patch.object(blind, "secrets", FixedSecrets()):
        yield
    log.sign.cache_clear()
