"""Lets trustees who are online together shuffle one after the other, since only one of two parallel shuffles is used.

This is only advice, kept in Redis. The rules accept any shuffle that is due, so no trustee can block the count.
"""

from typing import Annotated

import msgspec
from redis.exceptions import RedisError

from ....http.plumbing.parse import doc
from ....http.plumbing.problems import Refused
from ....http.services import Services
from ..views import mixnet_view

HEAD_START_MS, HEAD_START_MS_PER_BALLOT = 2000, 5
REMEMBERED_MS = 86_400_000
"""A head start is remembered after its end, so that nobody gets a second one."""


class ShuffleTurn(msgspec.Struct, frozen=True):
    wait_ms: Annotated[int, doc("How long to wait at most for another trustee's shuffle. 0: begin now.")]


async def claim_turn(services: Services, user: bytes, election: bytes) -> ShuffleTurn:
    """The first trustee to ask gets a head start. Raises Refused(UnknownElection, WrongElection, NotInvited)."""
    count = await mixnet_view(services, election, user)
    own = next((trustee for trustee in count.trustees if trustee.own), None)
    if own is None:
        raise Refused("NotInvited", "this account is not invited as a trustee of this election")
    if own.turn != "shuffle" or not own.number or not count.previous:
        return ShuffleTurn(0)
    key = f"shuffle-turn:{count.previous.hex()}"
    lifetime_ms = HEAD_START_MS + HEAD_START_MS_PER_BALLOT * sum(count.ballots) + REMEMBERED_MS
    try:
        async with services.deps.redis.pipeline(transaction=True) as pipe:
            pipe.set(key, own.number, nx=True, px=lifetime_ms)
            pipe.get(key)
            pipe.pttl(key)
            _, first, left_ms = await pipe.execute()
    except RedisError, OSError:
        return ShuffleTurn(0)
    return ShuffleTurn(0 if int(first) == own.number else max(0, left_ms - REMEMBERED_MS))
