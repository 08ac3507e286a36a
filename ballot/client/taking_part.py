"""Who has begun to vote with a code, read from the log. No node can keep a reminder from a voter by a false word."""

from collections.abc import Mapping
from contextlib import suppress
from typing import cast, get_args

from ..ledger.format.base64url import b64, unb64
from ..voting.cryptography.ed25519 import is_signed
from ..voting.election.participation import VoteRequest
from ..voting.events import EventError, read_event
from ..voting.scheme import SchemeName
from .cursor import entries_after
from .log import Log
from .scheme import voting_named


async def who_began(log: Log, election: bytes, opened_at: int, keys: Mapping[str, str], at_least: int = 0) -> set[str]:
    """The voters whose request to vote is in the log, signed with their key.

    Ids and `keys` are in base64url. The log is read up to a checkpoint of `at_least` entries.
    Raises Untrusted, Refused, NoAnswer.
    """
    opening = await log.told(opened_at, "ElectionOpened", {"election": election})
    schemes = {voting.request.__name__: voting for voting in map(voting_named, get_args(SchemeName))}
    began = set()
    async for entry in entries_after(log, opening, max(opened_at, at_least)):
        if entry.kind not in schemes:
            continue
        with suppress(EventError):
            request = cast(VoteRequest, read_event(entry))
            key = keys.get(b64(request.voter)) if request.eid == opening.fields.get("eid") else None
            message = schemes[entry.kind].signed_message(election, request) if key else b""
            if key and is_signed(unb64(key), request.signature or b"", message):
                began.add(b64(request.voter))
    return began
