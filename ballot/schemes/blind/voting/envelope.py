"""The encrypted ballot (envelope): one ciphertext whose seed is shared among the trustees.

Everything in an envelope follows from its seed, its context and the choice. So whoever opens it encrypts the choice
again and compares every byte. Any difference makes the ballot invalid. So all sets of k trustees get the same result,
the seed belongs to one choice only, and an envelope that is copied to another ballot key cannot be opened.
"""

import hmac
import secrets
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property, lru_cache
from hashlib import sha256

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.kdf.hkdf import HKDFExpand

from ....ledger.format.frame import FrameError, frame, frame_hash, parse_frame, u16, u32
from ....ledger.format.rsa import modulus
from ....voting.scheme import SchemeError
from . import oaep, shamir

SEED_BYTES = 32

_KEY_BYTES = 32
_NONCE_BYTES = 12
_TAG_BYTES = 16
_LENGTH_BYTES = 2

_KDF_PAYLOAD = frame("kdf-payload")
_KDF_SHAMIR = frame("kdf-shamir")


class InvalidEnvelope(Exception):
    """The ballot cannot be opened, whichever trustees try. It does not say more, because that would depend on them."""


class EnvelopeError(InvalidEnvelope, SchemeError):
    """The envelope has a wrong form, as anybody can see; or the choice is too long for one."""

    name = "BadEnvelope"


@dataclass(frozen=True)
class Context:
    """What an envelope depends on: the election, the ballot key and the trustees.

    `eid` and `bid` have 32 bytes. `k` trustees open it. `trustees` are their public keys, beginning with number 1.
    `pad_len` is the length of the padded choice, with the two bytes for its length. Raises ValueError for impossible
    values.
    """

    eid: bytes
    bid: bytes
    k: int
    trustees: tuple[bytes, ...]
    pad_len: int

    def __post_init__(self) -> None:
        if not len(self.eid) == len(self.bid) == 32:
            raise ValueError("eid and bid are 32 bytes each")
        if not 1 <= self.k <= len(self.trustees) <= 255:
            raise ValueError(f"{self.k} of {len(self.trustees)} trustees")
        if not _LENGTH_BYTES <= self.pad_len <= _LENGTH_BYTES + 0xFFFF:
            raise ValueError(f"a padded choice of {self.pad_len} bytes")

    @cached_property
    def encoded(self) -> bytes:
        """The frame from which the keys are derived, and which the ciphertext is bound to."""
        numbers = u32(self.k), u32(len(self.trustees)), u32(self.pad_len)
        return frame("envelope-ctx", self.eid, self.bid, *numbers)

    def share_label(self, index: int) -> bytes:
        """The OAEP label of trustee `index`, counted from 1."""
        trustee = _trustee_id(self.trustees[index - 1])
        return frame("share", self.eid, self.bid, u32(index), trustee)


@dataclass(frozen=True)
class OpenedEnvelope:
    """An opened, valid ballot. With the seed anybody can check the choice."""

    seed: bytes
    choice: bytes


def ballot_id(bpk: bytes) -> bytes:
    """The ballot's id `bid` (32 bytes), from its public key."""
    return frame_hash("rsa-key", bpk)


@lru_cache
def envelope_size(n_trustees: int, pad_len: int, trustee_bytes: int = 384) -> int:
    """The size of all envelopes of an election, if trustees' keys have `trustee_bytes`."""
    return len(frame("envelope", bytes(pad_len + _TAG_BYTES))) + n_trustees * (4 + trustee_bytes)


def seal(ctx: Context, choice: bytes, s: bytes | None = None) -> bytes:
    """Encrypts a choice. `s` is 32 new random bytes, unless given. Raises EnvelopeError, ValueError."""
    seed = secrets.token_bytes(SEED_BYTES) if s is None else s
    return _seal(ctx, choice, seed, _Keys(ctx, seed))


def _seal(ctx: Context, choice: bytes, seed: bytes, keys: _Keys) -> bytes:
    if len(choice) > ctx.pad_len - _LENGTH_BYTES:
        raise EnvelopeError(f"a choice of {len(choice)} bytes does not fit {ctx.pad_len}")
    padded = (u16(len(choice)) + choice).ljust(ctx.pad_len, b"\0")
    coefficients = keys.expand(_KDF_SHAMIR, SEED_BYTES * (ctx.k - 1))
    shares = shamir.share(seed, coefficients, len(ctx.trustees))
    sealed_shares = [
        oaep.encrypt(trustee, value, ctx.share_label(index), keys.expand(frame("kdf-oaep", u32(index)), 32))
        for index, (trustee, value) in enumerate(zip(ctx.trustees, shares, strict=True), start=1)
    ]
    return frame("envelope", keys.cipher.encrypt(keys.nonce, padded, ctx.encoded), *sealed_shares)


def open_with_keys(ctx: Context, env: bytes, keys: Mapping[int, RSAPrivateKey]) -> OpenedEnvelope:
    """Opens an envelope with the private keys of any k trustees, by their numbers from 1. More than k are not used.

    Raises InvalidEnvelope if the ballot is invalid. Raises ValueError if there are fewer than k keys, or one is not its
    trustee's; that says nothing about the ballot.
    """
    chosen = dict(sorted(keys.items())[: ctx.k])
    if len(chosen) < ctx.k:
        raise ValueError(f"{len(chosen)} keys where {ctx.k} are needed")
    for index, key in chosen.items():
        if not 1 <= index <= len(ctx.trustees) or modulus(key) != ctx.trustees[index - 1]:
            raise ValueError(f"the key given for trustee {index} is not that trustee's")
    _body, *sealed_shares = check_shape(ctx, env)
    try:
        shares = {i: oaep.decrypt(key, sealed_shares[i - 1], ctx.share_label(i)) for i, key in chosen.items()}
        seed = shamir.combine(shares)
    except ValueError:
        raise InvalidEnvelope("does not open") from None
    return OpenedEnvelope(seed, open_with_seed(ctx, env, seed))


def open_with_seed(ctx: Context, env: bytes, seed: bytes) -> bytes:
    """Opens an envelope with its published seed, without any key. Raises InvalidEnvelope."""
    body = check_shape(ctx, env)[0]
    try:
        keys = _Keys(ctx, seed)
        padded = keys.cipher.decrypt(keys.nonce, body, ctx.encoded)
    except ValueError, InvalidTag:
        raise InvalidEnvelope("does not open") from None
    length = int.from_bytes(padded[:_LENGTH_BYTES], "big")
    choice = padded[_LENGTH_BYTES : _LENGTH_BYTES + length]
    # This also checks the length, the padding, and every trustee's share.
    if _seal(ctx, choice, seed, keys) != env:
        raise InvalidEnvelope("does not open")
    return choice


class _Keys:
    """The keys that follow from a seed and a context (HKDF-SHA256, RFC 5869)."""

    def __init__(self, ctx: Context, seed: bytes) -> None:
        if len(seed) != SEED_BYTES:
            raise ValueError(f"a seed of {len(seed)} bytes, not {SEED_BYTES}")
        self._pseudorandom_key = hmac.digest(sha256(ctx.encoded).digest(), seed, "sha256")
        payload = self.expand(_KDF_PAYLOAD, _KEY_BYTES + _NONCE_BYTES)
        self.cipher = AESGCM(payload[:_KEY_BYTES])
        self.nonce = payload[_KEY_BYTES:]

    def expand(self, info: bytes, length: int) -> bytes:
        return HKDFExpand(hashes.SHA256(), length, info).derive(self._pseudorandom_key) if length else b""


def check_shape(ctx: Context, env: bytes) -> list[bytes]:
    """The body and the sealed shares. Raises EnvelopeError if the frame or a length is wrong, or a share is not below
    its modulus. That is all that can be checked before the close.
    """
    try:
        fields = parse_frame("envelope", env, 1 + len(ctx.trustees))
    except FrameError as error:
        raise EnvelopeError(str(error)) from None
    if len(fields[0]) != ctx.pad_len + _TAG_BYTES:
        raise EnvelopeError(f"a body of {len(fields[0])} bytes, not {ctx.pad_len + _TAG_BYTES}")
    for index, (trustee, sealed_share) in enumerate(zip(ctx.trustees, fields[1:], strict=True), start=1):
        # They have the same length, so comparing the bytes compares the numbers.
        if len(sealed_share) != len(trustee) or sealed_share >= trustee:
            raise EnvelopeError(f"the share of trustee {index} is not a number modulo that trustee's key")
    return fields


@lru_cache(maxsize=1024)
def _trustee_id(trustee: bytes) -> bytes:
    return frame_hash("rsa-key", trustee)
