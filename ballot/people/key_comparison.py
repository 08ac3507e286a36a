"""Where trustees make a key together, the organiser compares its fingerprint with them before the opening."""

from collections.abc import Mapping, Sequence
from typing import Any

from ..client.organiser import Organiser
from ..client.scheme import voting_named
from ..client.trust import Untrusted, doubting
from ..ledger.format.base64url import unb64
from ..voting.definitions.definition import decode_definition
from ..voting.scheme import SCHEME_NAMES
from .prompts import tell


async def show_fingerprints(organiser: Organiser, draft: Mapping[str, Any]) -> Sequence[object]:
    """Prints and returns them, if the ballot scheme has any. Raises NotReady, Untrusted."""
    if draft.get("scheme") not in SCHEME_NAMES:
        return []
    return await voting_named(draft["scheme"]).show_fingerprints(organiser, draft, tell)


def require_same_key(election: bytes, opened: Mapping[str, Any], shown: Sequence[object]) -> None:
    """Without an order, nothing binds the servers to the key that was compared. Raises Untrusted."""
    if not shown:
        return
    with doubting("the opened election"):
        definition = decode_definition(unb64(opened["definition"]))
        fingerprints = voting_named(definition.scheme).fingerprints(election, definition)
    if fingerprints != shown:
        raise Untrusted("it was opened with another key than the one that you compared, so cancel it")
