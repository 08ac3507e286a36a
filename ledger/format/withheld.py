"""An entry of which a reader gets only the Merkle leaf, because it belongs to somebody else's election.

The leaf of a labelled entry shows its labels and its hash. That of an earlier entry is its bare header.
"""

import msgspec

from .entry import Entry, EntryError, check_labels, check_link, parse_header
from .frame import FrameError, parse_frame
from .proof import HASH_SIZE


class Withheld(msgspec.Struct, frozen=True):
    """It has either `labels`, or a `bare_header`. Only the tree proves its `index`."""

    index: int
    leaf: bytes
    hash: bytes
    labels: bytes = b""
    bare_header: Entry | None = None


def parse_leaf(index: int, leaf: bytes) -> Withheld:
    """Reads the leaf that stands in place of entry `index`. Raises EntryError."""
    try:
        labels, entry_hash = parse_frame("leaf", leaf, 2)
        check_labels(labels)
    except FrameError:
        header = parse_header(leaf)
        if header.labels:
            raise EntryError(f"entry {index}: a header with labels is no leaf") from None
        return Withheld(index, leaf, header.hash, bare_header=header)
    if len(entry_hash) != HASH_SIZE:
        raise EntryError(f"entry {index}: a hash has the wrong length")
    return Withheld(index, leaf, entry_hash, labels)


def link_across(before: Entry | None, withheld: Withheld) -> Entry:
    """Continues the chain, and returns what the next entry must follow. Raises EntryError.

    A labelled leaf shows no term or time, so those of the entry `before` stay the lower bounds.
    """
    if before is None:
        raise EntryError("the log does not start with its genesis")
    if withheld.bare_header is None:
        return msgspec.structs.replace(before, index=withheld.index, hash=withheld.hash)
    check_link(before, withheld.bare_header)
    return withheld.bare_header
