"""Proxies that wait for their holder's consent.

A proxy in the public log shows the holder's id to the member who gave it. So one that names its holder by number or
address stays out of the log until the holder accepts it. Until then it is in Redis, sealed, and may be lost.
The member's answers wait inside the offer, so they reach no other holder, and end with it.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from typing import Literal

import msgspec
from msgspec.structs import replace
from redis.asyncio import Redis
from redis.exceptions import RedisError

from ...ledger.format.frame import frame_hash, u64
from ...ledger.store.vault import Vault, VaultError
from ...projections.meetings.directions import Directions

LIFETIME_S = 180 * 86_400
_SWAP = """
if redis.call('HGET', KEYS[1], ARGV[1]) ~= ARGV[2] then return 0 end
if ARGV[3] == '' then redis.call('HDEL', KEYS[1], ARGV[1]) else redis.call('HSET', KEYS[1], ARGV[1], ARGV[3]) end
return 1
"""
Cause = Literal["declined", "withdrawn", "lapsed"]


class EndedOffer(msgspec.Struct, frozen=True, array_like=True):
    """An offer that can no longer be accepted."""

    voter: bytes
    holder: bytes
    turn: int
    cause: Cause
    had_form: bool


class Offer(msgspec.Struct, frozen=True, array_like=True, omit_defaults=True):
    """`id` is random. `turn` is that of the member's proxy: the offer lapses when that changes."""

    id: bytes
    voter: bytes
    holder: bytes
    turn: int
    packed_form: bytes = b""  # As bytes, it leaves the offer hashable.

    @property
    def form(self) -> Directions | None:
        return msgspec.msgpack.decode(self.packed_form, type=Directions) if self.packed_form else None

    def ended(self, cause: Cause) -> EndedOffer:
        return EndedOffer(self.voter, self.holder, self.turn, cause, bool(self.packed_form))


def acceptance(election: bytes, voter: bytes, holder: bytes, turn: int) -> bytes:
    """The id of the command by which a holder accepts. By it the log shows that both agreed to this proxy."""
    return frame_hash("proxy-accepted", election, voter, holder, u64(turn))[:16]


class Offers:
    """Those of one election or meeting. A member has at most one, which waits or has ended."""

    def __init__(self, redis: Redis, vault: Vault, election: bytes) -> None:
        self._redis = redis
        self._vault = vault
        self._name = f"proxy-offers:{election.hex()}"
        self._ended_name = f"ended-proxy-offers:{election.hex()}"

    async def all(self) -> list[Offer]:
        """None while Redis is away, because voting goes on without it."""
        try:
            return list(self._opened(await self._redis.hvals(self._name), Offer))
        except RedisError:
            return []

    async def ended(self, voters: Sequence[bytes]) -> list[EndedOffer]:
        """Returns these members' last offers, if they were declined or withdrawn."""
        try:
            fields = [voter.hex() for voter in voters]
            return list(self._opened(await self._redis.hmget(self._ended_name, fields), EndedOffer)) if fields else []
        except RedisError:
            return []

    async def put(self, offer: Offer) -> None:
        """It takes the place of the member's earlier one, whose form goes with it."""
        await self._redis.hset(self._name, offer.voter.hex(), self._sealed(offer))
        await self._redis.expire(self._name, LIFETIME_S)
        await self._redis.hdel(self._ended_name, offer.voter.hex())

    async def put_back(self, offer: Offer) -> None:
        """Undoes `take`, unless the member has made another offer since."""
        await self._redis.hsetnx(self._name, offer.voter.hex(), self._sealed(offer))
        await self._redis.expire(self._name, LIFETIME_S)

    async def take(self, offer: Offer) -> Offer | None:
        """Removes the offer, and returns it with its newest form. Of two who ask at once, one gets None."""
        return await self._swap(offer, b"")

    async def end(self, offer: Offer, cause: Cause) -> bool:
        """Discards the offer with its form, and notes that for its member. Tells whether it was still there."""
        if (taken := await self.take(offer)) is None:
            return False
        await self._redis.hset(self._ended_name, offer.voter.hex(), self._sealed(taken.ended(cause)))
        await self._redis.expire(self._ended_name, LIFETIME_S)
        return True

    async def attach(self, offer: Offer, form: Directions | None) -> bool:
        """Replaces the form of this very offer. Tells whether it was still there."""
        changed = replace(offer, packed_form=msgspec.msgpack.encode(form) if form else b"")
        return await self._swap(offer, self._sealed(changed)) is not None

    async def erase(self, voters: Collection[bytes]) -> None:
        """Removes these members' offers, whether they wait or have ended."""
        for name in (self._name, self._ended_name) if voters else ():
            await self._redis.hdel(name, *(voter.hex() for voter in voters))

    async def erase_all(self) -> None:
        await self._redis.delete(self._name, self._ended_name)

    async def _swap(self, offer: Offer, successor: bytes) -> Offer | None:
        """Returns what was stored under the offer's id, if anything."""
        field = offer.voter.hex()
        swap = self._redis.register_script(_SWAP)
        while sealed := await self._redis.hget(self._name, field):
            stored = next(self._opened([sealed], Offer), None)
            if stored is None or stored.id != offer.id:
                break
            if await swap(keys=[self._name], args=[field, sealed, successor]):
                return stored
        return None

    def _sealed(self, record: Offer | EndedOffer) -> bytes:
        return self._vault.seal(msgspec.msgpack.encode(record), self._name.encode())

    def _opened[Record: (Offer, EndedOffer)](
        self, values: Iterable[bytes | str | None], kind: type[Record]
    ) -> Iterator[Record]:
        for sealed in values:
            with suppress(VaultError):
                if isinstance(sealed, bytes):
                    yield msgspec.msgpack.decode(self._vault.open(sealed, self._name.encode()), type=kind)
