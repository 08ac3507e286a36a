"""Keeps a voter's encrypted voting file in Redis, for another device."""

from time import time
from typing import Annotated

import msgspec
from msgspec import UnsetType

from ....http.actions.member_lookup import chosen_elector
from ....http.plumbing.parse import B64, Input
from ....http.plumbing.problems import Refused
from ....http.plumbing.room import room_of
from ....http.services import Services
from ....ledger.format.base64url import b64, unb64
from ....projections.elections import queries
from ....projections.roll.electors import Elector
from ....projections.roll.personal_links import link_user
from ....voting.drafts.documents import decode_draft

MOST_BYTES = 16 * 1024
LASTS_S = 60 * 86_400
"""For elections that are closed by hand, because nobody knows when that will be."""


class Keepsake(Input, frozen=True):
    """`data` is encrypted (AES-256-GCM) under a key that only the voter's link has (web/schemes/blind/keepsake.mjs)."""

    data: Annotated[B64, msgspec.Meta(description=f"at most {MOST_BYTES} bytes")]


def _place(election: bytes, elector: Elector) -> str:
    """Among a user's keepsakes. A voter with nothing but an address has that address alone."""
    return b64(election + elector.voter if elector.named_at or elector.holder else election)


def kept_under(user: bytes) -> str:
    """The name of all keepsakes of a user in Redis."""
    return f"keepsakes:{user.hex()}"


async def _owner(services: Services, election: bytes, user: bytes, voter: str | UnsetType) -> tuple[Elector, str]:
    """The voter, who may have a keepsake, and the name under which it is kept.

    Raises Refused(UnknownElection, NotOnRoll, WhoseVote, ClaimsClosed).
    """
    seen = await services.ask(queries.seen, election, user)
    if seen is None or seen.election.eid is None:
        raise Refused("UnknownElection", "there is no such election, or it has not opened")
    elector = await services.ask(chosen_elector, election, user, unb64(voter) if voter else None)
    if 0 < (seen.election.claims_until_us or 0) <= time() * 1_000_000:
        raise Refused("ClaimsClosed", "the election is over")
    if decode_draft(seen.election.draft or b"").personal_links:
        # One device may have the link, while the other signs in with a mailed code.
        user = link_user(election, elector.holder or elector.voter)
    return elector, kept_under(user)


async def keep(services: Services, user: bytes, election: bytes, voter: str | UnsetType, body: Keepsake) -> None:
    if len(body.data) > MOST_BYTES:
        raise Refused("BodyTooLarge", f"a keepsake has at most {MOST_BYTES} bytes")
    elector, name = await _owner(services, election, user, voter)
    redis, place = services.deps.redis, _place(election, elector)
    kept = await redis.hget(name, place)
    if elector.began and kept != bytes(body.data):
        raise Refused("AlreadyIssued", "it can be stored only before the credential is issued")
    if (await room_of(redis)).is_short:
        raise Refused("Overloaded", "there is no room for a keepsake: vote on this device, or take the file along")
    await redis.hset(name, place, bytes(body.data))
    await redis.expire(name, LASTS_S)


async def fetch(services: Services, user: bytes, election: bytes, voter: str | UnsetType) -> Keepsake:
    elector, name = await _owner(services, election, user, voter)
    kept = await services.deps.redis.hget(name, _place(election, elector))
    if not isinstance(kept, bytes):
        raise Refused("NoKeepsake", "nothing was kept for this voter")
    return Keepsake(B64(kept))
