"""Receipts: a text that proves that an entry is in the log (C2SP tlog-proof).

The lines are `c2sp.org/tlog-proof@v1`, `extra` with data, `index` with a number, the inclusion proof with one base64
hash a line, an empty line, and the checkpoint's note. `extra` has the frame F(receipt, header, salt). Only the
inclusion proof makes the header trustworthy.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from .checkpoint import Checkpoint, CheckpointError, Member, decode_base64, decode_decimal, encode_base64, verify_note
from .entry import leaf_hash_of
from .frame import FrameError, frame, parse_frame
from .proof import HASH_SIZE, ProofError, verify_inclusion

MAGIC = "c2sp.org/tlog-proof@v1"
# A tree of 2^63 leaves is 63 high.
MAX_PROOF = 63
_WITH_PUBLIC = frame("mix-receipt", b"", b"")[:-8]  # How such a frame begins, before the lengths of its fields.


class ReceiptError(ValueError):
    """The receipt cannot be read, or is not valid. `name` says which check failed, the message says why."""

    def __init__(self, detail: str, name: str = "MalformedReceipt") -> None:
        super().__init__(detail)
        self.name = name


@dataclass(frozen=True)
class Receipt:
    """A receipt for one entry.

    `index` counts from 0 (one less than in the log). `header` has the entry's exact bytes. `salt` proves which private
    part it has (empty if there is none). `proof` has the hashes from the leaf to the root. `note` is the signed
    checkpoint. `public` is the entry's payload, if the receipt has that in place of a salt: F(mix-receipt, ...).
    """

    index: int
    header: bytes
    salt: bytes
    proof: tuple[bytes, ...]
    note: bytes
    public: bytes = b""


def encode(receipt: Receipt) -> bytes:
    """The receipt as text."""
    header = receipt.header
    extra = frame("mix-receipt", header, receipt.public) if receipt.public else frame("receipt", header, receipt.salt)
    lines = [
        MAGIC,
        f"extra {encode_base64(extra)}",
        f"index {receipt.index}",
        *map(encode_base64, receipt.proof),
    ]
    return "".join(f"{line}\n" for line in lines).encode() + b"\n" + receipt.note


def parse(data: bytes) -> Receipt:
    """Reads a receipt as `encode` writes it. `verify` must check it. Raises ReceiptError."""
    head, blank, note = data.partition(b"\n\n")
    if not blank or not note:
        raise ReceiptError("a receipt is a proof, an empty line and a checkpoint")
    try:
        magic, extra, index, *hashes = head.decode("ascii").split("\n")
        if magic != MAGIC:
            raise ReceiptError("not a tlog-proof of version 1")
        header, salt, public = _read_extra(decode_base64(_field("extra", extra)))
        position = decode_decimal(_field("index", index))
        proof = tuple(map(decode_base64, hashes))
    except ReceiptError:
        raise
    except (FrameError, ValueError) as error:
        raise ReceiptError(f"malformed receipt: {error}") from error
    if len(proof) > MAX_PROOF or any(len(value) != HASH_SIZE for value in proof):
        raise ReceiptError("the inclusion proof is too long or has a hash that is not 32 bytes long")
    return Receipt(position, header, salt, proof, note, public)


def verify(receipt: Receipt, origin: str, members: Sequence[Member]) -> Checkpoint:
    """Checks that a majority of `members` signed a log that has this header at `index`. Returns the signed checkpoint.

    Size and root come only from the verified checkpoint. The caller must compare the header with what it expects, above
    all its private digest with its own ballot and the salt. Raises ReceiptError: CheckpointNotSigned, NotIncluded.
    """
    try:
        checkpoint = verify_note(receipt.note, origin, members)
    except CheckpointError as error:
        raise ReceiptError(str(error), "CheckpointNotSigned") from error
    try:
        verify_inclusion(leaf_hash_of(receipt.header), receipt.index, checkpoint.size, receipt.proof, checkpoint.root)
    except ProofError as error:
        raise ReceiptError(str(error), "NotIncluded") from error
    return checkpoint


def _read_extra(extra: bytes) -> tuple[bytes, bytes, bytes]:
    """The header, the salt and the public payload."""
    if not extra.startswith(_WITH_PUBLIC):
        header, salt = parse_frame("receipt", extra, 2)
        return header, salt, b""
    header, public = parse_frame("mix-receipt", extra, 2)
    if not public:
        raise ReceiptError("the receipt has no payload")
    return header, b"", public


def _field(name: str, line: str) -> str:
    prefix, space, value = line.partition(" ")
    if prefix != name or not space:
        raise ReceiptError(f"the line {name} is missing")
    return value
