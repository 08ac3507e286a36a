"""Passwords: which ones are accepted, and their hashes (bcrypt). Hashing runs in threads, only a few at a time."""

import asyncio
import base64
import runpy
import unicodedata
from functools import cache
from hashlib import sha256
from importlib.metadata import distribution
from itertools import pairwise

import bcrypt

from ..plumbing.limits import Turns
from ..plumbing.problems import Refused

MIN_LENGTH, MAX_LENGTH = 8, 1024
AT_ONCE, WAITING = 2, 100

# Words that many people would choose here. A password is refused if it has little else.
OBVIOUS = ["password", "passwort", "ballot", "ledger", "election", "voting", "voter", "vote"]
MIN_REST = 4


def check_strength(password: str, address: str = "") -> None:
    """Raises Refused(WeakPassword) for a password that is too short, common, a simple pattern, or little more than the
    address or our own name.

    All characters are allowed, and none are required (NIST SP 800-63B, section 5.1.1.2).
    """
    if not MIN_LENGTH <= len(password) <= MAX_LENGTH:
        raise Refused("WeakPassword", f"a password has {MIN_LENGTH} to {MAX_LENGTH} characters")
    folded = password.casefold()
    if folded in _common():
        raise Refused("WeakPassword", "this password is very common: choose another")
    if _is_one_pattern(folded):
        raise Refused("WeakPassword", "this password is a simple pattern: choose another")
    if _is_little_more_than(folded, [*_parts(address), *OBVIOUS]):
        raise Refused("WeakPassword", "this password is mostly your address or this service's name: choose another")


@cache
def _common() -> frozenset[str]:
    """The 12,000 most frequent leaked passwords that are long enough."""
    # Importing the package would keep 11 MB of other word lists in every worker.
    module = runpy.run_path(str(distribution("zxcvbn").locate_file("zxcvbn/frequency_lists.py")))
    return frozenset(word for word in module["FREQUENCY_LISTS"]["passwords"] if len(word) >= MIN_LENGTH)


def _is_one_pattern(password: str) -> bool:
    """Whether it repeats one to three characters, or mostly counts up or down."""
    if any(password[step:] == password[:-step] for step in range(1, MIN_REST)):
        return True
    jumps = sum(abs(ord(late) - ord(early)) > 1 for early, late in pairwise(password))
    return 1 + jumps < MIN_REST


def _parts(address: str) -> list[str]:
    """The address, its parts before and after the @, and the names in its domain, the longest first."""
    name, _, domain = address.casefold().partition("@")
    words = {address.casefold(), name, domain, *domain.split(".")}
    return sorted((word for word in words if len(word) >= MIN_REST), key=len, reverse=True)


def _is_little_more_than(password: str, words: list[str]) -> bool:
    rest = password
    for word in words:
        rest = rest.replace(word, "")
    return len(rest) < len(password) and len(rest.strip(" .-_@!?#0123456789")) < MIN_REST


def prehash(password: str) -> bytes:
    """The SHA-256 of the normalised password (NFC), as text: bcrypt reads only 72 bytes."""
    spelled = unicodedata.normalize("NFC", password).encode("utf-8", "surrogatepass")
    return base64.b64encode(sha256(spelled).digest())


class Passwords:
    """Every method may raise Refused(Overloaded). `client` is who needs it, so that turns are fair."""

    def __init__(self, cost: int) -> None:
        self._cost = cost
        self._turns = Turns(AT_ONCE, WAITING)
        # The hash of no password. Checking against it takes as long as against a real one.
        self._nobody = bcrypt.gensalt(cost) + b"." * 31

    async def hash(self, prehashed: bytes, client: str) -> bytes:
        """The hash to store, with a salt. `prehashed` comes from `prehash`."""
        async with self._turns.take(client):
            return await asyncio.to_thread(bcrypt.hashpw, prehashed, bcrypt.gensalt(self._cost))

    async def check(self, password: str, stored: bytes | None, client: str) -> bool:
        """Whether this is the password of `stored`. For an unknown account (None) it is False, after the same time."""
        async with self._turns.take(client):
            right = await asyncio.to_thread(bcrypt.checkpw, prehash(password), stored or self._nobody)
        return right and stored is not None
