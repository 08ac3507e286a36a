"""Tells the pages which recoveries from a lost majority the operator accepts.

The hashes stand in the HTML, because whoever serves a page controls its code already. If a page took them from the API,
any one node could declare the others lost and seize the log.
"""

import re
from collections.abc import Collection

_HASH = re.compile("[0-9a-fA-F]{64}")


def read_recoveries(text: str) -> frozenset[bytes]:
    """Reads hashes that commas or spaces separate. Raises ValueError, whose message follows the setting's name."""
    words = text.replace(",", " ").split()
    for word in words:
        if not _HASH.fullmatch(word):
            raise ValueError(f"takes hashes of 64 hex digits, separated by commas, not {word!r}")
    return frozenset(map(bytes.fromhex, words))


def write_recoveries(hashes: Collection[bytes], separator: str = ",") -> str:
    """Lists the hashes in a fixed order, so that all nodes serve the same bytes."""
    return separator.join(sorted(entry_hash.hex() for entry_hash in hashes))


def with_recoveries(page: str, hashes: Collection[bytes]) -> str:
    """Adds the hashes to a page's head. They precede its scripts, some of which run before the rest is parsed."""
    if not hashes:
        return page
    return page.replace("<title>", f'<meta name="recoveries" content="{write_recoveries(hashes, " ")}" /><title>', 1)
