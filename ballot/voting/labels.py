"""The labels in an entry's header say whose it is. An entry with wrong labels is void, so hiding it hides nothing."""

import re
from contextlib import suppress
from functools import lru_cache

import msgspec

from ..ledger.format.entry import LABEL_BYTES
from ..ledger.format.frame import frame_hash

ACCOUNT_KINDS = frozenset(
    (
        *("UserRegistered", "PasswordChanged", "ErasureAsked", "AddressesKept", "PrivateErased"),
        *("SecondStepEnabled", "SecondStepDisabled", "RecoveryCodeUsed", "RecoveryCodesRenewed"),
    )
)
"""No rule of an election reads these. Unless they name an election, they have the label of the empty id."""


class _Round(msgspec.Struct):
    """The one field that is read from a definition of any version."""

    first_round: str = ""


@lru_cache(maxsize=1024)
def label_of(election: bytes) -> bytes:
    """Hashes an election's id, because the id is also its link."""
    return frame_hash("label", election)[:LABEL_BYTES]


def first_round_in(definition: bytes) -> bytes:
    """Returns the id of the round that a definition continues, or nothing. The definition need not be valid."""
    with suppress(msgspec.DecodeError, ValueError, RecursionError):
        first_round = msgspec.json.decode(definition, type=_Round).first_round
        if re.fullmatch("[0-9a-f]{32}", first_round):
            return bytes.fromhex(first_round)
    return b""
