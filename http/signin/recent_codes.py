"""Remembers for five minutes that a code of the second step was given, and what it counts for."""

from typing import Literal, NamedTuple

from redis.asyncio import Redis

from ..plumbing.limits import Limits

RECENT_S = 300

Factor = Literal["", "app", "recovery"]
"""The kind of code that was given. It is empty for none."""


class Proof(NamedTuple):
    """What a request has shown. `second_step_at` is as in `Bearer`."""

    second_step_at: int = 0
    factor: Factor = ""


class CodeScope(NamedTuple):
    """What a code counts for. It counts only while the account has the same app."""

    purpose: Literal["login", "recovery sign-in", "repeated sign-in", "sign-in after a reset"]
    holder: bytes
    second_step_at: int


class RecentCodes:
    """All methods raise RedisError."""

    def __init__(self, redis: Redis, limits: Limits) -> None:
        self._redis = redis
        self._limits = limits

    async def note(self, scope: CodeScope, factor: Factor) -> None:
        await self._redis.set(self._name(scope), factor, ex=RECENT_S)

    async def factor(self, scope: CodeScope) -> Factor:
        """Returns the kind of the code that counts here now."""
        factor = await self._redis.get(self._name(scope))
        if factor is None:
            return ""
        return "recovery" if factor == b"recovery" else "app"

    async def take(self, scope: CodeScope) -> Factor:
        """Returns what `factor` does, but only once."""
        factor = await self.factor(scope)
        return factor if await self._redis.delete(self._name(scope)) else ""

    async def carry_over(self, old: CodeScope, new: CodeScope) -> None:
        """Lets a code count elsewhere for the rest of its five minutes."""
        factor = await self.factor(old)
        left_ms = await self._redis.pttl(self._name(old))
        if factor and left_ms > 0:
            await self._redis.set(self._name(new), factor, px=left_ms)

    def _name(self, scope: CodeScope) -> str:
        return self._limits.name("second-step", scope.purpose, scope.holder.hex(), str(scope.second_step_at))
