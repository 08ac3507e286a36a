"""Encrypts private data for the disk: AES-256-GCM (NIST SP 800-38D) with the cluster's data key and a new nonce each
time.

The log never changes, so old data stays encrypted under its old key. That is why `data_key` may have several keys.
"""

import hashlib
import hmac
import os
from collections.abc import Awaitable, Callable, Sequence

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.hmac import HMAC

from ..format.entry import SALT_BYTES, Entry, parse
from ..format.frame import u64

KEY_BYTES, NONCE_BYTES = 32, 12


class VaultError(Exception):
    """The data cannot be decrypted with these keys."""


class Vault:
    """`data_key`: 32 bytes for each key, the oldest first.

    The newest key encrypts, and all of them decrypt. The oldest one also makes the tags by which addresses are found,
    because these must never change.

    In a running node and its HTTP workers, `repair(indexes)` replaces the private parts of these entries that are
    missing or do not decrypt, and returns those that no peer had.
    """

    repair: Callable[[Sequence[int]], Awaitable[list[int]]] | None = None

    def __init__(self, data_key: bytes) -> None:
        if not data_key or len(data_key) % KEY_BYTES:
            raise VaultError("the data key is not 32 bytes, or several times 32")
        ring = [data_key[at : at + KEY_BYTES] for at in range(0, len(data_key), KEY_BYTES)]
        self._newest_first = [AESGCM(key) for key in reversed(ring)]
        self._mail_key = hmac.digest(ring[0], b"ballot mail tag", hashlib.sha256)
        self._copy_key = hmac.digest(ring[0], b"ballot copied voter", hashlib.sha256)
        self._mixing_key = hmac.digest(ring[0], b"ballot mixed list", hashlib.sha256)
        self._link_key = hmac.digest(ring[0], b"ballot personal link", hashlib.sha256)
        self._request_key = hmac.digest(ring[0], b"ballot request tag", hashlib.sha256)
        self._tagger = HMAC(hmac.digest(ring[0], b"ballot address tag", hashlib.sha256), SHA256())

    def seal(self, data: bytes, context: bytes) -> bytes:
        """Returns nonce ‖ ciphertext. `open` needs the same `context`."""
        nonce = os.urandom(NONCE_BYTES)
        return nonce + self._newest_first[0].encrypt(nonce, data, context)

    def open(self, sealed: bytes, context: bytes) -> bytes:
        """Decrypts. Raises VaultError if the key, the context or the data is another one."""
        for aead in self._newest_first:
            try:
                return aead.decrypt(sealed[:NONCE_BYTES], sealed[NONCE_BYTES:], context)
            except InvalidTag, ValueError:
                continue
        raise VaultError("sealed bytes do not open under this data key")

    def seal_private(self, entry: Entry) -> bytes:
        """Encrypts an entry's salt and private part, so that they open only for this entry."""
        return self.seal(entry.salt + (entry.private or b""), _context_of(entry))

    def open_private(self, entry: Entry, sealed: bytes) -> Entry:
        """Returns the entry with its private part, which must match its header. Raises VaultError, EntryError."""
        plain = self.open(sealed, _context_of(entry))
        return parse(entry.header, entry.public, plain[SALT_BYTES:], plain[:SALT_BYTES])

    def address_tag(self, address: str) -> bytes:
        """A tag by which an e-mail address is found without storing it: HMAC-SHA-256 of `fold_address`."""
        tagger = self._tagger.copy()  # Three times as fast as to begin with the key, and each voter needs several.
        tagger.update(fold_address(address).encode())
        return tagger.finalize()

    def copied_id(self, election: bytes, voter: bytes) -> bytes:
        """The id that a voter gets in this copy of a roll. The log does not show which two ids are one person's."""
        return hmac.digest(self._copy_key, election + voter, hashlib.sha256)[:16]

    def mixing_key(self, request: bytes) -> bytes:
        """The secret that orders the voters of this request in the log. A retry gets the same one at every node."""
        return hmac.digest(self._mixing_key, request, hashlib.sha256)

    def request_tag(self, message: bytes) -> bytes:
        """Returns 16 bytes by which every node recognises a repeated request (HMAC-SHA-256, shortened)."""
        return hmac.digest(self._request_key, message, hashlib.sha256)[:16]

    def mail_tag(self, claim: bytes, voter: bytes) -> bytes:
        """8 bytes in each mail, by which we recognise it if it comes back (HMAC-SHA-256, shortened)."""
        return hmac.digest(self._mail_key, claim + voter, hashlib.sha256)[:8]

    def link_tag(self, message: bytes) -> bytes:
        """The 16 secret bytes of a personal link (HMAC-SHA-256, shortened). Adding a key does not change them."""
        return hmac.digest(self._link_key, message, hashlib.sha256)[:16]


def _context_of(entry: Entry) -> bytes:
    return u64(entry.index) + entry.private_digest


def fold_address(address: str) -> str:
    """The address without surrounding spaces, in lower case."""
    return address.strip().lower()
