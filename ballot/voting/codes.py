"""Voting codes: a secret for each voter that the organisation makes and no server sees (docs/protocol/elections.md,
section 7).

    seed ─► the organiser's key ─► its fingerprint
      └───► a code for each voter ─► the voter's key, which signs in and asks for the credential

>>> seed, election, voter = bytes(32), bytes(16), bytes(16)
>>> made_by = fingerprint(organiser_key(seed).public, "code")
>>> code = make_code(seed, election, voter, 1, made_by)
>>> read_code(code.lower().replace("-", " ")) == code, is_made_by(code, made_by)
(True, True)
"""

import re
from typing import NamedTuple

from ..ledger.format.base64url import b64, unb64
from ..ledger.format.frame import frame, frame_hash, u32
from .cryptography.ed25519 import SigningKey
from .definitions.definition import Definition
from .definitions.way import Way
from .drafts.draft import ElectionDraft

SEED_BYTES = 32
ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
"""Crockford's base 32. Of characters that look alike it has only one."""
SECRET, SEAL, CHECK, GROUP = 21, 5, 2, 4
"""How many characters the parts of a code have, and a printed group."""
LENGTH = SECRET + SEAL + CHECK

_MODULUS = 1021
"""A prime, so that the check catches every wrong character and every two that changed places."""
_BETWEEN = re.compile(r"[\t-\r \-\u00a0\u00ad\u2000-\u2015\u202f\u2212\u3000]")
_AS_MEANT = str.maketrans(ALPHABET.lower() + "OoIiLl", ALPHABET + "001111")


class CodeError(ValueError):
    """The text is no code, or no link with one. `flaw` is "character", "length", "check" or "link"."""

    def __init__(self, flaw: str, detail: str) -> None:
        super().__init__(detail)
        self.flaw = flaw


# -- the organiser


def organiser_key(seed: bytes) -> SigningKey:
    return SigningKey(frame_hash("organiser-secret", seed))


def fingerprint(key: bytes, way: Way) -> bytes:
    """Names the organiser's public key together with the way, so that no server can swap either for another."""
    return frame_hash("organiser-key", key, way.encode())


def fingerprint_in(said: Definition | ElectionDraft) -> bytes:
    """Empty if it has no organiser's key."""
    return fingerprint(bytes.fromhex(said.organiser_key), said.way or "mail") if said.organiser_key else b""


# -- codes. Every function that takes a `code` wants it as `make_code` or `read_code` return it.


def make_code(seed: bytes, election: bytes, voter: bytes, issue: int, made_by: bytes) -> str:
    """The code as it is printed. `issue` is 1 for a voter's first one, and `made_by` the organiser's fingerprint."""
    secret = _characters(frame_hash("code-secret", seed, election, voter, u32(issue)), SECRET)
    sealed = secret + _seal(secret, made_by)
    return _grouped(sealed + _check(sealed))


def read_code(typed: str) -> str:
    """The code as it is printed, from what somebody typed or pasted. Raises CodeError."""
    plain = _BETWEEN.sub("", typed).translate(_AS_MEANT)
    if strange := [character for character in plain if character not in ALPHABET]:
        raise CodeError("character", f"a code has no {strange[0]!r}")
    if len(plain) != LENGTH:
        raise CodeError("length", f"a code has {LENGTH} characters, and this one has {len(plain)}")
    if plain[-CHECK:] != _check(plain[:-CHECK]):
        raise CodeError("check", "the code has a typing error: compare it with the letter")
    return _grouped(plain)


def is_made_by(code: str, made_by: bytes) -> bool:
    """Whether the code comes from the organiser with this fingerprint.

    A server does not know the code, so it cannot search for a key of its own that passes.
    """
    plain = code.replace("-", "")
    return plain[SECRET:-CHECK] == _seal(plain[:SECRET], made_by)


def voter_key(code: str) -> SigningKey:
    return SigningKey(frame_hash("voter-secret", code.replace("-", "")[:SECRET].encode()))


def login_of_key(key: bytes) -> bytes:
    """The id of whoever signs in with this key. It stands where others have that of their account."""
    return frame_hash("code-login", key)[:16]


def _seal(secret: str, made_by: bytes) -> str:
    return _characters(frame_hash("code-seal", secret.encode(), made_by), SEAL)


def _check(sealed: str) -> str:
    number = 0
    for character in sealed:
        number = number * 32 + ALPHABET.index(character)
    return _spelt((1 - number * 32**CHECK) % _MODULUS, CHECK)


def _characters(digest: bytes, count: int) -> str:
    return _spelt(int.from_bytes(digest) >> (256 - 5 * count), count)


def _spelt(number: int, count: int) -> str:
    return "".join(ALPHABET[number >> 5 * place & 31] for place in reversed(range(count)))


def _grouped(plain: str) -> str:
    return "-".join(plain[at : at + GROUP] for at in range(0, LENGTH, GROUP))


# -- links


class Link(NamedTuple):
    election: bytes
    code: str
    fingerprint: bytes


def write_link(site: str, link: Link) -> str:
    """For a QR code or a mail. Browsers send nothing of what follows `#`."""
    return f"{site.rstrip('/')}/vote/#{b64(link.election)}/{link.code.replace('-', '')}/{b64(link.fingerprint)}"


def read_link(address: str) -> Link:
    """Reads a link, or what follows its `#`. Raises CodeError."""
    try:
        election, code, made_by = address.strip().rpartition("#")[2].split("/")
        names = unb64(election, 16), unb64(made_by, 32)
    except ValueError:
        raise CodeError("link", "the link is not whole: copy all of it, or type the code") from None
    link = Link(names[0], read_code(code), names[1])
    if not is_made_by(link.code, link.fingerprint):
        raise CodeError("link", "the link names another organiser's key than its code")
    return link


# -- what a voter's key signs


def sign_in_message(challenge: bytes) -> bytes:
    return frame("sign-in", challenge)


def request_message(election: bytes, eid: bytes, voter: bytes, blinded: bytes) -> bytes:
    """The request for the credential of this voter."""
    return frame("credential-request", election, eid, voter, blinded)


def attendance_message(meeting: bytes, voter: bytes, *, present: bool) -> bytes:
    return frame("arrive", meeting, voter) if present else frame("leave", meeting, voter)
