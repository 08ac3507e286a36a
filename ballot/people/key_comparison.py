"""Before a mix-net opens, its organiser compares the fingerprint of the key with the trustees."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ..client.organiser import Organiser
from ..client.trust import Untrusted, doubting
from ..client.voter import NotReady
from ..ledger.format.base64url import unb64
from ..schemes.mixnet.client.key import Fingerprint, fingerprints, shown_attempt
from ..schemes.mixnet.voting.definition import as_mixnet
from ..voting.definitions.definition import decode_definition
from .prompts import tell


def comparison(shown: Sequence[Fingerprint]) -> Iterator[str]:
    yield "The servers and these trustees shuffle and decrypt the ballots. Ask each whether they see this fingerprint:"
    yield from (f"  {fingerprint}" for fingerprint in shown)


async def show_fingerprints(organiser: Organiser, draft: Mapping[str, Any]) -> list[Fingerprint]:
    """Prints and returns them. Other ballot schemes have none. Raises NotReady, Untrusted."""
    if draft.get("scheme") != "mixnet":
        return []
    status = await organiser.mixnet(unb64(draft["id"]))
    attempt = shown_attempt(status)
    if attempt is None or not attempt.is_complete:
        waiting = ", ".join(status["waiting_for"])
        reason = f"is waiting for {waiting}" if waiting else "needs trustees, and a `k` of more than half of them"
        raise NotReady(f"it was not opened: the key of the mix-net {reason}")
    shown = fingerprints(attempt)
    tell("\n".join(comparison(shown)))
    return shown


def require_same_key(election: bytes, opened: Mapping[str, Any], shown: Sequence[Fingerprint]) -> None:
    """Without an order, nothing binds the servers to the key that was compared. Raises Untrusted."""
    if not shown:
        return
    with doubting("the opened election"):
        keys = as_mixnet(decode_definition(unb64(opened["definition"]))).keys(election)
        keys.check_servers()
    if fingerprints(keys) != shown:
        raise Untrusted("it was opened with another key than the one that you compared, so cancel it")
