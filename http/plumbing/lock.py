"""A Redis lock around recording a vote or issuing a credential.

It only saves the leader unnecessary work. The leader prevents double votes, not the lock. So if Redis fails, this is
logged, and the request goes on without the lock.
"""

import asyncio
import logging
import secrets
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from time import monotonic
from typing import Any, NamedTuple

from redis.asyncio import Redis
from redis.exceptions import RedisError

log = logging.getLogger("ballot.mutex")

RETRY_S = 0.05
FAILURE_SHOWN_S = 30.0
"""Only a vote finds out that Redis is back, and the next one may come months later."""

# KEYS: locks. ARGV: for each, who asks and for how many ms. 0 ms gives the lock back, if it still belongs to who asks.
# Returns 1 for each that was done, else 0.
_STEPS = """
local done = {}
for place, name in ipairs(KEYS) do
    local token, hold = ARGV[2 * place - 1], ARGV[2 * place]
    if hold ~= '0' then
        done[place] = redis.call('SET', name, token, 'NX', 'PX', hold) and 1 or 0
    elseif redis.call('GET', name) == token then
        done[place] = redis.call('DEL', name)
    else
        done[place] = 0
    end
end
return done
"""


class LockHeld(Exception):
    """Somebody else had the lock all the time: try again."""


class _Step(NamedTuple):
    name: str
    token: str
    hold_ms: int
    done: asyncio.Future[bool]


class _Steps:
    """Collects what arrives while a round trip to Redis is under way, and sends it together in the next one."""

    def __init__(self, redis: Redis) -> None:
        self._script = redis.register_script(_STEPS)
        self._waiting: list[_Step] = []
        self._running: asyncio.Task[None] | None = None

    def ask(self, name: str, token: str, hold_ms: int) -> asyncio.Future[bool]:
        """The future says whether it was done. It raises RedisError, OSError, TimeoutError."""
        done: asyncio.Future[bool] = asyncio.get_running_loop().create_future()
        self._waiting.append(_Step(name, token, hold_ms, done))
        if self._running is None:
            self._running = asyncio.ensure_future(self._run())
        return done

    async def ended(self) -> None:
        """Returns when everything has an answer."""
        if self._running is not None:
            await self._running

    async def _run(self) -> None:
        try:
            while self._waiting:
                steps, self._waiting = self._waiting, []
                await self._carry_out(steps)
        finally:
            self._running = None

    async def _carry_out(self, steps: list[_Step]) -> None:
        keys = [step.name for step in steps]
        arguments = [value for step in steps for value in (step.token, step.hold_ms)]
        try:
            answers = await self._script(keys=keys, args=arguments)
        except Exception as error:  # Whatever it is, every request must hear of it.
            # The requests that came meanwhile would wait as long, and fail too.
            steps, self._waiting = steps + self._waiting, []
            for step in steps:
                if not step.done.done():
                    step.done.set_exception(error)
            return
        log.debug("locks", extra=_told(steps, answers))
        for step, answer in zip(steps, answers, strict=True):
            if not step.done.done():
                step.done.set_result(answer == 1)


def _told(steps: Sequence[_Step], answers: Sequence[int]) -> dict[str, int]:
    """How many locks were taken, were held by another, and were given back, in one round trip."""
    taken = [answer for step, answer in zip(steps, answers, strict=True) if step.hold_ms]
    return {"taken": sum(taken), "held": len(taken) - sum(taken), "given_back": sum(answers) - sum(taken)}


class Mutex:
    """Locks with names. A lock ends after `hold_s` at the latest. If somebody else has it, waits up to `wait_s`.

    `redis` must give up within a fraction of a second. After a failure nobody asks it for `rest_s`, and then only one
    request tries. So a dead Redis does not delay every vote.
    """

    def __init__(
        self,
        redis: Redis,
        *,
        node: int = 0,
        enabled: bool = True,
        wait_s: float = 2.0,
        hold_s: float = 15.0,
        rest_s: float = 1.0,
    ) -> None:
        self._redis, self._node, self._enabled = redis, node, enabled
        self._wait_s, self._hold_ms, self._rest_s = wait_s, int(hold_s * 1000), rest_s
        self._steps = _Steps(redis)
        self._failing = False
        self._rest_until = 0.0

    @asynccontextmanager
    async def hold(self, name: str) -> AsyncIterator[None]:
        """Runs the block with the lock, or without it if Redis does not answer. Raises LockHeld."""
        key, token = f"lock:{name}", f"{self._node}:{secrets.token_hex(16)}"
        taken = await self._take(key, token)
        try:
            yield
        finally:
            if taken:
                self._steps.ask(key, token, 0).add_done_callback(self._released)

    async def _take(self, key: str, token: str) -> bool:
        """Takes the lock. False: go on without it."""
        if not self._enabled or not self._may_try():
            return False
        until = monotonic() + self._wait_s
        try:
            while True:
                taken = await self._steps.ask(key, token, self._hold_ms)
                if taken or monotonic() + RETRY_S >= until:
                    break
                await asyncio.sleep(RETRY_S)
        except (RedisError, OSError, TimeoutError) as error:
            self._failed("lock not taken", error)
            return False
        self._failing = False
        if not taken:
            raise LockHeld("the same request is still being processed: try again")
        return True

    def _may_try(self) -> bool:
        if not self._failing:
            return True
        if monotonic() < self._rest_until:
            return False
        self._rest_until = monotonic() + self._rest_s
        return True

    def _failed(self, event: str, error: BaseException) -> None:
        if not self._failing:
            log.warning(event, extra={"reason": f"Redis: {error!r}"})
        self._failing, self._rest_until = True, monotonic() + self._rest_s

    def _released(self, done: asyncio.Future[bool]) -> None:
        if error := done.exception():
            self._failed("lock not released", error)
        elif not done.result():
            # The lock ended too early, so somebody else may have had it too. The leader settles that.
            log.warning("a lock ended too early")

    async def close(self) -> None:
        """Returns when all locks that are no longer used are given back."""
        await self._steps.ended()

    async def held(self, most: int) -> list[tuple[str, int, int]]:
        """(kind, node, milliseconds left) of all locks. The rest of a name would show who votes when."""
        found = []
        async for name in self._redis.scan_iter("lock:*", count=1000):
            token, left = await self._redis.get(name), await self._redis.pttl(name)
            if isinstance(token, bytes) and left > 0:
                node = token.partition(b":")[0]
                found.append((name.split(b":")[1].decode(), int(node) if node.isdigit() else 0, int(left)))
            if len(found) == most:
                break
        return found

    def state(self) -> dict[str, Any]:
        """For diagnosis: whether locks are used, and whether Redis failed a moment ago."""
        is_recent = monotonic() < self._rest_until + FAILURE_SHOWN_S
        return {"enabled": self._enabled, "failing": self._failing and is_recent}
