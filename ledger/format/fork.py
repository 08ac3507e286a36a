"""Evidence of a fork: a majority of the nodes signed another history than the one in this log.

The evidence is the first entry of the other branch, with the proof that it is in a signed checkpoint. It follows the
same entry as ours at its index, so it shows both that the branches differ and that everything before it is common.
"""

from collections.abc import Sequence
from hashlib import sha256

import msgspec

from .checkpoint import Checkpoint, Member
from .entry import header_fields
from .frame import FrameError, read_u64
from .receipt import MAX_PROOF, Receipt, ReceiptError, verify


class ForkError(ValueError):
    """The evidence proves no fork."""


class SignedEntry(msgspec.Struct, frozen=True):
    """An entry's `header`, and the `proof` that it is in the checkpoint `note`."""

    header: bytes
    proof: tuple[bytes, ...]
    note: bytes

    @property
    def id(self) -> bytes:
        """The entry's hash. It is the same whichever checkpoint proves it."""
        return sha256(self.header).digest()

    @property
    def index(self) -> int:
        """The entry's index. Raises ForkError."""
        return _link_of(self.header)[0]


def verify_signed(fork: SignedEntry, origin: str, voters: Sequence[Member]) -> Checkpoint:
    """Checks that a majority of `voters` signed a log with this entry, and returns the checkpoint. Raises ForkError."""
    if len(fork.proof) > MAX_PROOF:
        raise ForkError("the inclusion proof is too long")
    try:
        return verify(Receipt(fork.index - 1, fork.header, b"", fork.proof, fork.note), origin, voters)
    except ReceiptError as error:
        raise ForkError(str(error)) from error


def verify_fork(fork: SignedEntry, header: bytes, origin: str, voters: Sequence[Member]) -> Checkpoint:
    """Checks the evidence against this log's `header` at `fork.index`, and returns its checkpoint. Raises ForkError.

    `voters` are today's, not those at that index: a founder that once was alone could sign any early history. Neither
    do checkpoints that were lost in a recovery count, because only its survivor is left of their signers.
    """
    if len(voters) < 2:
        raise ForkError("the signature of a lone node proves no fork")
    if fork.header == header:
        raise ForkError(f"entry {fork.index} is the same in this log")
    if _link_of(fork.header) != _link_of(header):
        raise ForkError(f"the other entry {fork.index} does not follow this log's entry before it")
    return verify_signed(fork, origin, voters)


def _link_of(header: bytes) -> tuple[int, bytes]:
    """Returns the index in a header, and the hash of the entry before it."""
    try:
        index, *_, prev_hash = header_fields(header)
        return read_u64(index), prev_hash
    except FrameError as error:
        raise ForkError(f"the header does not parse: {error}") from error
