"""Orders: the organiser's acts, signed with a key that no server has (docs/protocol/elections.md).

A program makes the `Act` from what its user asked for, and signs it. Nodes and auditors make it from the entry.

>>> from .codes import organiser_key
>>> key, election = organiser_key(bytes(32)), bytes(16)
>>> order = sign_order(key, election, CLOSING, after=NO_ORDER, now_us=0)
>>> read_order(order).is_signed(key.public, election, CLOSING), read_order(order).number
(True, 1)
"""

import struct
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from ..ledger.format.frame import frame, frame_hash, u32, u64
from .cryptography.ed25519 import SigningKey, is_signed
from .weight import Weight, split

LASTS_US = 3_600_000_000
"""A server could keep an order back until it suits. So it is good for no longer than a wrong clock may need."""
MOST_ORDERED = 1000
"""One order is one entry, which every node handles in one step. So many voters fit."""
SALT_BYTES = 32
"""The length of the salt in the commitment to a held withdrawal."""
_LAYOUT = struct.Struct(">QQ32s64s")
ORDER_BYTES = _LAYOUT.size

# -- acts

Act = tuple[bytes, ...]
"""A name, and what is decided."""

CLOSING: Act = (b"close",)
CANCELLING: Act = (b"cancel",)
STARTING: Act = (b"start",)
REDRAFTING: Act = (b"redraft",)
COUNTING: Act = (b"count",)


def opening(eid: bytes) -> Act:
    """`eid` is the hash of the definition, which the signer has read."""
    return b"open", eid


LateVoter = tuple[bytes, Weight, str, bytes]
"""Id, weight, group and key. The last two may be empty."""


def adding(voters: Iterable[LateVoter]) -> Act:
    """Also puts one voter back who was taken off the roll."""
    fields = ((voter, *map(u32, split(weight)), group.encode(), key) for voter, weight, group, key in voters)
    return b"add", *(part for parts in fields for part in parts)


def removing(voter: bytes) -> Act:
    return b"remove", voter


def giving_codes(keys: Iterable[tuple[bytes, bytes]]) -> Act:
    """New codes for voters on the roll, each with id and key."""
    return b"codes", *(part for pair in keys for part in pair)


def extending(closes_us: int) -> Act:
    return b"extend", u64(closes_us)


def resuming(pause: bytes) -> Act:
    """`pause` is the hash of the entry that paused the election."""
    return b"resume", pause


def tidy_words(text: str) -> str:
    """A notice or a reason as it goes into the log, whatever line ends and tabs an editor gave it."""
    return text.replace("\r\n", "\n").replace("\t", " ").strip()


def noticing(text: str) -> Act:
    return b"notice", text.encode()


def withdrawing(question: int, name: str, *, undo: bool = False) -> Act:
    """This candidate withdraws; with `undo`, stands again."""
    return b"reinstate" if undo else b"withdraw", u32(question), name.encode()


def withdrawal_commitment(salt: bytes, question: int, name: str) -> bytes:
    """Returns what the log shows of a held withdrawal. Without the salt, trying each candidate would find her."""
    return frame_hash("held-withdrawal", salt, u32(question), name.encode())


def holding(commitment: bytes, *, undo: bool = False) -> Act:
    """Returns the act of having a withdrawal held; with `undo`, of taking a held one back."""
    return b"drop-withdrawal" if undo else b"hold-withdrawal", commitment


def adding_statement(question: int, name: str, text: str) -> Act:
    return b"statement", u32(question), name.encode(), text.encode()


def giving_up(reason: str) -> Act:
    return b"give-up", reason.encode()


def ticking(voters: Iterable[bytes], *, undo: bool = False) -> Act:
    """These voted on paper or by hand; with `undo`, they did not after all."""
    return b"paper-untick" if undo else b"paper-tick", *voters


def entering_paper(digest: bytes) -> Act:
    """`digest` is the `paper_digest` of the ballots, with their salt if they are sealed."""
    return b"paper-ballots", digest


def confirming_paper(digest: bytes) -> Act:
    return b"paper-confirm", digest


def annulling(reason: str) -> Act:
    return b"annul", reason.encode()


def ruling(
    question: int, kind: str, candidates: Sequence[str], chosen: Iterable[str], new_vote: bool, reason: str
) -> Act:
    names = (name.encode() for name in (*candidates, *chosen))
    return b"ruling", u32(question), kind.encode(), u32(new_vote), reason.encode(), u32(len(candidates)), *names


def taking_ruling_back(number: int, reason: str) -> Act:
    return b"ruling-back", u32(number), reason.encode()


# -- orders


class Newest(NamedTuple):
    """The order that the next one follows."""

    number: int
    hash: bytes


NO_ORDER = Newest(0, bytes(32))


class SignedOrder(NamedTuple):
    number: int
    until_us: int
    previous: bytes
    signature: bytes

    def message(self, election: bytes, act: Act) -> bytes:
        return frame("organiser-order", election, u64(self.number), u64(self.until_us), self.previous, *act)

    def is_signed(self, key: bytes, election: bytes, act: Act) -> bool:
        return is_signed(key, self.signature, self.message(election, act))


def sign_order(key: SigningKey, election: bytes, act: Act, *, after: Newest, now_us: int) -> bytes:
    order = SignedOrder(after.number + 1, now_us + LASTS_US, after.hash, b"")
    return _LAYOUT.pack(*order._replace(signature=key.sign(order.message(election, act))))


def read_order(order: bytes) -> SignedOrder:
    """Any `ORDER_BYTES` bytes can be read."""
    return SignedOrder(*_LAYOUT.unpack(order))


def as_newest(order: bytes) -> Newest:
    return Newest(read_order(order).number, frame_hash("signed-order", order))
