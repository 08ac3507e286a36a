"""Keeps a new app's secret and new recovery codes outside the log, until their owner has confirmed them."""

import msgspec
from redis.asyncio import Redis

from ...ledger.store.vault import Vault
from ..plumbing.limits import Limits

PENDING_S = 1800
"""Time enough to install an app, or to copy ten codes by hand."""


class PendingApp(msgspec.Struct, frozen=True, array_like=True):
    """`basis` is the account's `recovery_codes_at`. With `is_last_resort`, it has taken the last recovery code."""

    secret: str
    basis: int
    is_last_resort: bool = False


class PendingCodes(PendingApp, frozen=True, kw_only=True):
    """Its `secret` is empty if the account keeps its app."""

    id: bytes
    codes: list[str]


_PURPOSES: dict[type[PendingApp], str] = {PendingApp: "app setup", PendingCodes: "new recovery codes"}


class PendingChanges:
    """Each login has at most one of each kind, which is sealed. All methods raise RedisError."""

    def __init__(self, redis: Redis, limits: Limits, vault: Vault) -> None:
        self._redis = redis
        self._limits = limits
        self._vault = vault

    async def save(self, login: bytes, change: PendingApp) -> None:
        name = self._name(login, type(change))
        await self._redis.set(name, self._vault.seal(msgspec.msgpack.encode(change), name.encode()), ex=PENDING_S)

    async def load[Pending: PendingApp](self, login: bytes, kind: type[Pending], basis: int) -> Pending | None:
        """Returns the change that waits, unless the account's second step has changed since it began."""
        name = self._name(login, kind)
        sealed = await self._redis.get(name)
        if not isinstance(sealed, bytes):
            return None
        change = msgspec.msgpack.decode(self._vault.open(sealed, name.encode()), type=kind)
        return change if change.basis == basis else None

    async def mark_last_resort(self, login: bytes, basis: int) -> None:
        """Notes that the owner has no code left with which to finish what waits."""
        for kind in _PURPOSES:
            if change := await self.load(login, kind, basis):
                await self.save(login, msgspec.structs.replace(change, is_last_resort=True))

    async def discard(self, login: bytes) -> None:
        await self._redis.delete(*(self._name(login, kind) for kind in _PURPOSES))

    def _name(self, login: bytes, kind: type[PendingApp]) -> str:
        return self._limits.name(_PURPOSES[kind], login.hex())
