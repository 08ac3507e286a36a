"""Ed25519 for the keys from a code file: the organiser's, and those of voters (docs/protocol/log.md, section
6)."""

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey

KEY_BYTES, SIGNATURE_BYTES = 32, 64

_P = 2**255 - 19
_Y_OF_ORDER_8 = 0x05FC536D880238B13933C6D305ACDFD5F098EFF289F4C345B027B2C28F95E826
_Y_OF_SMALL_ORDER = frozenset({0, 1, _P - 1, _Y_OF_ORDER_8, _P - _Y_OF_ORDER_8})


class SigningKey:
    """The key of RFC 8032 with this secret of 32 bytes."""

    def __init__(self, secret: bytes) -> None:
        self._private = Ed25519PrivateKey.from_private_bytes(secret)
        self.public = self._private.public_key().public_bytes_raw()

    def sign(self, message: bytes) -> bytes:
        return self._private.sign(message)


def is_sound(key: bytes) -> bool:
    """False for a second spelling of a key, and for one of small order, under which anybody can sign."""
    y = int.from_bytes(key, "little") % 2**255
    return len(key) == KEY_BYTES and y < _P and y not in _Y_OF_SMALL_ORDER


def is_signed(key: bytes, signature: bytes, message: bytes) -> bool:
    """Whether the key is sound, and this is its signature."""
    if not is_sound(key):
        return False
    try:
        Ed25519PublicKey.from_public_bytes(key).verify(signature, message)
    except InvalidSignature:
        return False
    return True
