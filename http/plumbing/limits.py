"""Rate limits: counters in Redis for each client and address, and one in memory for all ballots together."""

import asyncio
import hmac
from collections import Counter, OrderedDict, deque
from collections.abc import AsyncIterator, Iterator, Mapping
from contextlib import AbstractContextManager, ExitStack, asynccontextmanager, contextmanager
from dataclasses import dataclass
from time import monotonic
from types import TracebackType

from falcon.asgi import Request, Response
from redis.asyncio import Redis

from ...ledger.format.frame import frame
from .problems import Refused

RATE_HEADERS = ("RateLimit-Limit", "RateLimit-Remaining", "RateLimit-Reset")
APP_GUESSES = ("guess-app", "guess-app-day")
ENDLESS = 1 << 30

# KEYS: counters. ARGV: for each, its limit and its time in ms. Counts one more on all of them, or on none if one is
# full. Returns the limit that is reached (or 0), the last counter, and for how many ms it lasts.
_COUNT = """
for place, name in ipairs(KEYS) do
    if tonumber(redis.call('GET', name) or '0') >= tonumber(ARGV[2 * place - 1]) then
        return {ARGV[2 * place - 1], 0, redis.call('PTTL', name)}
    end
end
local count
for place, name in ipairs(KEYS) do
    count = redis.call('INCR', name)
    if count == 1 then redis.call('PEXPIRE', name, ARGV[2 * place]) end
end
return {0, count, redis.call('PTTL', KEYS[#KEYS])}
"""

# KEYS: counters. Takes one back from each.
_TAKE_BACK = """
for _, name in ipairs(KEYS) do
    if tonumber(redis.call('GET', name) or '0') > 0 then redis.call('DECR', name) end
end
"""


@dataclass(frozen=True)
class Limit:
    """At most `count` requests in `seconds`. A count of 0 means no limit."""

    count: int
    seconds: int


class Limits:
    """Counters in Redis, each for a fixed time. Raises redis.RedisError: without Redis, limits refuse everything."""

    def __init__(self, redis: Redis, key: bytes) -> None:
        self._redis, self._key = redis, key
        self._count, self._take_back = redis.register_script(_COUNT), redis.register_script(_TAKE_BACK)

    async def take(self, resp: Response, limit: Limit, what: str, who: str) -> int:
        """Counts one request of `who`, sets the headers about it, and returns the count: 0 if there is no limit.

        Raises Refused(TooManyRequests).
        """
        if not limit.count:
            return 0
        count, reset = await self._add({self.name(what, who): limit})
        resp.set_headers(_headers(limit.count, limit.count - count, reset))
        return count

    async def count(self, seconds: int, what: str, who: str) -> int:
        """Counts one more without any limit, and returns the count."""
        return (await self._add({self.name(what, who): Limit(ENDLESS, seconds)}))[0]

    async def give_back(self, what: str, who: str) -> None:
        """One request of `who` counts no more."""
        await self._take_back(keys=[self.name(what, who)])

    async def _add(self, counters: Mapping[str, Limit]) -> tuple[int, int]:
        """Counts one more. Returns how much the last counter has, and for how many seconds."""
        arguments = [number for limit in counters.values() for number in (limit.count, limit.seconds * 1000)]
        reached, count, left_ms = map(int, await self._count(keys=list(counters), args=arguments))
        left_s = max(1, -(-left_ms // 1000))
        if reached:
            raise too_many(reached, left_s)
        return count, left_s

    def name(self, *fields: str) -> str:
        """The name of a counter. It does not show Redis who is counted."""
        return f"limit:{hmac.digest(self._key, frame('limit', *map(str.encode, fields)), 'sha256').hex()}"


class Guesses(Limits):
    """Limits for wrong passwords of one account.

    One client address may guess a few times, so that it cannot use up the limit for all strangers together. A device
    that has confirmed a code of the account has its own counter, so strangers cannot lock it out. `begin` counts before
    the password is checked, so it does not help to guess many times at once.
    """

    def __init__(self, redis: Redis, key: bytes, limits: Mapping[str, Limit]) -> None:
        super().__init__(redis, key)
        self._limits = limits

    async def begin(self, account: str, client: str, device: str = "") -> list[str]:
        """Counts a guess. Give the result to `right` or `take_back`. Raises Refused(TooManyRequests)."""
        counted = {"guess-device": device} if device else {"guess-client": client, "guess-account": ""}
        return await self._begin(account, counted)

    async def begin_app_code(self, account: str) -> list[str]:
        """Counts a guess at the code of an authenticator app, from anywhere. Otherwise as `begin`."""
        return await self._begin(account, dict.fromkeys(APP_GUESSES, ""))

    async def forgive_app_codes(self, account: str) -> None:
        """Lets the account's app work again, however many wrong codes were tried."""
        await self._redis.delete(*(self.name(what, account, "") for what in APP_GUESSES))

    async def _begin(self, account: str, counted: Mapping[str, str]) -> list[str]:
        limits = {self.name(what, account, who): self._limits[what] for what, who in counted.items()}
        limits = {name: limit for name, limit in limits.items() if limit.count}
        if limits:
            await self._add(limits)
        return list(limits)

    async def right(self, names: list[str]) -> None:
        """The password was right, so the client or device may guess as often as before the first wrong one."""
        if names:
            await self._redis.delete(names[0])
            await self.take_back(names[1:])

    async def forgive(self, account: str, device: str) -> None:
        """There is a new password, so this device's wrong guesses at the old one count no more."""
        await self._redis.delete(self.name("guess-device", account, device))

    async def take_back(self, names: list[str]) -> None:
        """The password was not checked, so it does not count as a guess."""
        if names:
            await self._take_back(keys=names)


def _headers(limit: int, left: int, reset_s: int) -> dict[str, str]:
    return dict(zip(RATE_HEADERS, map(str, (limit, left, reset_s)), strict=True))


def too_many(limit: int, retry_after_s: int, detail: str = "") -> Refused:
    """Makes the refusal for more than `limit` requests. Give a `detail` if waiting is not all that helps."""
    headers = {"Retry-After": str(retry_after_s), **_headers(limit, 0, retry_after_s)}
    return Refused("TooManyRequests", detail or f"too many requests: try again in {retry_after_s} s", headers=headers)


class Bucket:
    """At most `rate` requests a second on average, and at most one second's worth at once. In this process only. A rate
    of 0 means no limit.

    Only clients that are refused learn about the limit. It would tell the others when somebody votes.
    """

    def __init__(self, rate: int) -> None:
        self._rate, self._level, self._at = rate, float(rate), monotonic()

    def take(self) -> None:
        """Counts one request. Raises Refused(TooManyRequests)."""
        if not self._rate:
            return
        now = monotonic()
        self._level = min(self._rate, self._level + (now - self._at) * self._rate)
        self._at = now
        if self._level < 1:
            raise too_many(self._rate, 1)
        self._level -= 1


class Gate:
    """Lets in `most` requests at a time, in this process. More are refused: with a queue all would wait."""

    def __init__(self, most: int) -> None:
        self._most = self.free = most

    def __enter__(self) -> None:
        """Raises Refused(Overloaded)."""
        if not self.free:
            raise Refused("Overloaded", f"{self._most} requests are being answered already: try again")
        self.free -= 1

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, at: TracebackType | None) -> None:
        self.free += 1


LISTENERS, LISTENERS_A_USER, STRANGERS = 200, 5, 100
"""How many streams one worker serves: together, for one user, and for all clients without a token."""
STRANGER = b""
LISTEN_AGAIN_S = 30


class Listeners:
    """Counts this worker's listeners. All without a token are one user, and cannot take all places."""

    def __init__(self, most: int = LISTENERS, of_a_user: int = LISTENERS_A_USER, strangers: int = STRANGERS) -> None:
        self._most, self._of_a_user, self._strangers = most, of_a_user, strangers
        self._listening: Counter[bytes] = Counter()

    @contextmanager
    def place(self, user: bytes) -> Iterator[None]:
        """Counts one more listener. Raises Refused(TooManyRequests)."""
        self._require_room(user)
        self._listening[user] += 1
        try:
            yield
        finally:
            self._listening[user] -= 1
            if not self._listening[user]:
                del self._listening[user]

    def _require_room(self, user: bytes) -> None:
        count = self._listening[user]
        if user == STRANGER and count >= self._strangers:
            detail = f"{count} streams are open without a login, which is the limit: sign in, or try again later"
            raise too_many(self._strangers, LISTEN_AGAIN_S, detail)
        if user != STRANGER and count >= self._of_a_user:
            detail = f"you have {count} streams open, which is the limit: close one first"
            raise too_many(self._of_a_user, LISTEN_AGAIN_S, detail)
        if self._listening.total() >= self._most:
            detail = f"{self._most} streams are open, which is this server's limit: try again later"
            raise too_many(self._most, LISTEN_AGAIN_S, detail)


HELD = "ballot.held"
"""The name under which a request remembers what it must free at its end."""


def hold[T](req: Request, place: AbstractContextManager[T]) -> T:
    """Takes a place for this request until the whole answer is sent, or the client goes away.

    The place is counted now. If it were counted when the answer begins, too many requests could come in at once. Raises
    what the place raises if there is none.
    """
    held: ExitStack = req.scope[HELD]
    return held.enter_context(place)


RETRY_AFTER_S = 5


class Turns:
    """`at_once` requests have a turn, and at most `waiting` wait.

    The next turn goes to the client that had to wait longest since its last one. So a client with a hundred requests
    delays itself, and others only by one turn.
    """

    def __init__(self, at_once: int, waiting: int) -> None:
        self._free, self._most = at_once, waiting
        self._queues: OrderedDict[str, deque[asyncio.Future[None]]] = OrderedDict()

    @asynccontextmanager
    async def take(self, client: str) -> AsyncIterator[None]:
        """Takes a turn for this block. Raises Refused(Overloaded)."""
        await self.begin(client)
        try:
            yield
        finally:
            self.end()

    async def begin(self, client: str) -> None:
        """Begins a turn. Call `end` exactly once. Raises Refused(Overloaded)."""
        if self._free:
            self._free -= 1
        else:
            await self._wait(client)

    async def _wait(self, client: str) -> None:
        if sum(map(len, self._queues.values())) >= self._most:
            self._make_room(client)
        turn = asyncio.get_running_loop().create_future()
        self._queues.setdefault(client, deque()).append(turn)
        try:
            await turn
        except asyncio.CancelledError:
            if turn.cancelled():
                self._forget(client, turn)
            elif turn.exception() is None:
                self.end()  # The turn had come at the same moment.
            raise

    def _forget(self, client: str, turn: asyncio.Future[None]) -> None:
        queue = self._queues[client]
        queue.remove(turn)
        if not queue:
            del self._queues[client]

    def _make_room(self, client: str) -> None:
        """Refuses the newest request of the client with the most waiting ones."""
        longest = max(self._queues.values(), key=len)
        if len(longest) <= len(self._queues.get(client, ())) + 1:
            raise _overloaded()
        longest.pop().set_exception(_overloaded())

    def end(self) -> None:
        if not self._queues:
            self._free += 1
            return
        client, queue = self._queues.popitem(last=False)
        queue.popleft().set_result(None)
        if queue:
            self._queues[client] = queue


def _overloaded() -> Refused:
    headers = {"Retry-After": str(RETRY_AFTER_S)}
    return Refused("Overloaded", f"too many people are logging in: try again in {RETRY_AFTER_S} s", headers=headers)
