"""JSON under a passphrase: the form of the code file and of a mix-net trustee's key file
(docs/protocol/elections.md)."""

import secrets
import unicodedata
from typing import Annotated, NamedTuple

import msgspec
from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.pbkdf2 import PBKDF2HMAC

from ..ledger.format.frame import frame
from ..ledger.format.newer import NEWER
from .files import SHORTEST_PASSPHRASE

VERSION = 1
ROUNDS = 1_000_000


class _Head(msgspec.Struct):
    format: str
    version: int


class _Sealed(_Head):
    salt: Annotated[bytes, msgspec.Meta(min_length=16, max_length=16)]
    nonce: Annotated[bytes, msgspec.Meta(min_length=12, max_length=12)]
    sealed: bytes


class FileKind(NamedTuple):
    """`label` is authenticated with the content. `name` is for messages. Methods raise `error`, or `newer`."""

    format: str
    label: str
    name: str
    error: type[Exception]
    newer: type[Exception]

    def seal(self, content: object, passphrase: str, rounds: int = ROUNDS) -> bytes:
        if len(passphrase) < SHORTEST_PASSPHRASE:
            raise self.error(f"a passphrase needs at least {SHORTEST_PASSPHRASE} characters")
        salt, nonce = secrets.token_bytes(16), secrets.token_bytes(12)
        sealed = _cipher(passphrase, salt, rounds).encrypt(nonce, msgspec.json.encode(content), frame(self.label))
        return msgspec.json.encode(_Sealed(self.format, VERSION, salt, nonce, sealed)) + b"\n"

    def unseal[T](self, data: bytes, passphrase: str, content: type[T], rounds: int = ROUNDS) -> T:
        outer = self._outer(data.removeprefix(b"\xef\xbb\xbf"))
        try:
            plain = _cipher(passphrase, outer.salt, rounds).decrypt(outer.nonce, outer.sealed, frame(self.label))
            return msgspec.json.decode(plain, type=content)
        except InvalidTag:
            raise self.error("it does not open: the passphrase is wrong, or the file was changed") from None
        except (msgspec.DecodeError, UnicodeDecodeError, RecursionError) as error:
            raise self.error(f"it opens, but is no {self.name}: {error}") from error

    def _outer(self, data: bytes) -> _Sealed:
        try:
            head = msgspec.json.decode(data, type=_Head)
            if head.format == self.format and head.version > VERSION:
                raise self.newer(NEWER)
            if (head.format, head.version) == (self.format, VERSION):
                return msgspec.json.decode(data, type=_Sealed)
        except msgspec.DecodeError, UnicodeDecodeError, RecursionError:
            pass
        raise self.error(f"this is no {self.name}, or not all of one")


def _cipher(passphrase: str, salt: bytes, rounds: int) -> AESGCM:
    """Keyboards differ in how they type a letter with an accent, so the passphrase is normalised."""
    typed = unicodedata.normalize("NFC", passphrase).encode(errors="replace")
    return AESGCM(PBKDF2HMAC(SHA256(), 32, salt, rounds).derive(typed))
