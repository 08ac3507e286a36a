"""The account at the mail provider, which all workers and nodes share: its rate, connections, quota and troubles.

They keep count in Redis. Without Redis each process goes on with what it knows itself, but for one thing: a mailing
under a daily quota waits, because it could use up the share of the codes.
"""

import asyncio
import logging
import math
import secrets
import time
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from typing import Literal, get_args

import msgspec
from redis.asyncio import Redis
from redis.exceptions import RedisError

from .backoff import BLOCK_PAUSES, PAUSES, Backoff
from .limits import COUNTED_S, DAY_S, SAFE, MailLimits, Usage, duration_s, room
from .returns import Block
from .transport import Cause, Mailer

log = logging.getLogger("ballot.mail")

GRAVITY: tuple[Cause, ...] = get_args(Cause)
USUAL_THROTTLING_S = 300
"""Providers throttle as a matter of course. Only when it lasts longer than this must somebody look."""
CLOCKS_DIFFER_S = 300
LEASE_S = 20
"""A connection counts so long after its last use, so those of a process that was killed become free again."""

Recall = Callable[[], Awaitable[Mapping[int, int]]]
"""Finds in the log how many messages the mailings of the last day sent, by the minute."""

_TROUBLE, _TURN, _LEASES, _COUNTER = "mail:trouble", "mail:turn", "mail:leases", "mail:counter"
_BLOCK = "mail:block"
_LIFTED = "mail:lifted"
_INBOX = "mail:reading"

# KEYS: when the next message may go. ARGV: now and the time between two messages, in µs; 1 to queue for a later turn.
_TAKE_TURN = """
local wait = math.max(0, tonumber(redis.call('GET', KEYS[1]) or 0) - ARGV[1])
if wait > 3600e6 then wait = 0 end -- Only a clock that was ahead leaves such a turn.
if wait == 0 or ARGV[3] == '1' then
    redis.call('SET', KEYS[1], string.format('%.0f', ARGV[1] + wait + ARGV[2]), 'EX', 3600)
end
return wait
"""
# KEYS: the leases. ARGV: the name of one, how many there may be, now, its end.
_LEASE = """
redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', ARGV[3])
redis.call('ZREMRANGEBYSCORE', KEYS[1], ARGV[4] + 300, '+inf') -- Of a clock that was ahead.
if not redis.call('ZSCORE', KEYS[1], ARGV[1]) and redis.call('ZCARD', KEYS[1]) >= tonumber(ARGV[2]) then return 0 end
redis.call('ZADD', KEYS[1], ARGV[4], ARGV[1])
return 1
"""


class MailClock:
    """Seconds since 1970."""

    def now(self) -> float:
        return time.time()

    async def sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)


class Trouble(msgspec.Struct, frozen=True):
    """The provider took no mail from us `since` then. Mailings wait `until` the next try, `pause_s` after the last."""

    cause: Cause
    words: str
    since: float
    until: float
    pause_s: int

    @property
    def noted_at(self) -> float:
        return self.until - self.pause_s

    @property
    def is_grave(self) -> bool:
        return self.cause != "throttled" or self.until - self.since > USUAL_THROTTLING_S

    def prolonged(self, backoff: Backoff, now: float) -> Trouble:
        """Returns the same trouble, with its next pause beginning now."""
        pause_s = int(backoff.after(self.pause_s))
        return msgspec.structs.replace(self, until=now + pause_s, pause_s=pause_s)


class InboxStatus(msgspec.Struct, frozen=True):
    """When the returned mail was last read to its end (0 for never), and why the last reading failed, if it did."""

    read_at: float = 0.0
    problem: str = ""


class Provider:
    def __init__(self, mailer: Mailer, redis: Redis, limits: MailLimits, clock: MailClock | None = None) -> None:
        self.mailer, self.limits, self.clock, self._redis = mailer, limits, clock or MailClock(), redis
        self._take_turn, self._lease = redis.register_script(_TAKE_TURN), redis.register_script(_LEASE)
        self._trouble: Trouble | None = None
        self._block: Trouble | None = None
        self._lifted_at = 0.0
        self._inbox: InboxStatus | None = None
        self._name = secrets.token_bytes(16)

    # -- trouble

    async def trouble(self) -> Trouble | None:
        """What went wrong last, unless it went well since."""
        with suppress(RedisError):
            kept = await self._redis.get(_TROUBLE)
            self._trouble = None if kept is None else msgspec.json.decode(kept, type=Trouble)
        found, now = self._trouble, self.clock.now()
        if found is None or found.noted_at > now + CLOCKS_DIFFER_S:  # Noted by a clock that was ahead.
            return None
        return None if found.cause == "throttled" and now > found.until + found.pause_s else found

    async def grave_trouble(self) -> Trouble | None:
        """Returns the trouble if somebody should know of it, or else the block."""
        found = await self.trouble()
        return found if found is not None and found.is_grave else await self.block()

    async def note(self, cause: Cause, words: str) -> None:
        """Begins a pause, unless there is one already: many connections hear the same refusal at once."""
        before, now = await self.trouble(), self.clock.now()
        if before is not None and now < before.until and GRAVITY.index(cause) <= GRAVITY.index(before.cause):
            return
        if before is None or before.cause != cause:
            before = Trouble(cause, words, now, now, 0)
        trouble = msgspec.structs.replace(before, words=words).prolonged(PAUSES[cause], now)
        level = logging.ERROR if trouble.is_grave else logging.INFO
        log.log(level, "mail has to wait", extra={"cause": cause, "reason": words, "seconds": trouble.pause_s})
        await self._save(trouble)

    async def _save(self, trouble: Trouble) -> None:
        self._trouble = trouble
        with suppress(RedisError):
            await self._redis.set(_TROUBLE, msgspec.json.encode(trouble), ex=DAY_S)

    async def is_refused(self) -> bool:
        """Tells whether some process found the account refused, and no message is known to have left since."""
        trouble = await self.trouble()
        return trouble is not None and trouble.cause == "refused"

    async def try_afresh(self) -> None:
        """Ends the pause, because the settings may be new. A refusal stays known until a message leaves."""
        trouble = await self.trouble()
        if trouble is not None and trouble.cause == "refused":
            first_pause_s = int(PAUSES["refused"].first_s)
            await self._save(msgspec.structs.replace(trouble, until=self.clock.now(), pause_s=first_pause_s))
        else:
            await self.forget_trouble()

    async def note_login(self) -> None:
        """Ends the trouble that a successful login disproves."""
        if self._trouble is not None and self._trouble.cause in ("login", "unreachable"):
            await self.forget_trouble()

    async def note_message(self, began: float) -> None:
        """Ends the trouble that a sent message disproves.

        During a pause it may have slipped through a limit. So it then disproves only a refusal before it `began`.
        """
        trouble = self._trouble
        if trouble is None:
            return
        if trouble.until <= self.clock.now() or (trouble.cause == "refused" and began > trouble.noted_at):
            await self.forget_trouble()

    async def forget_trouble(self) -> None:
        self._trouble = None
        with suppress(RedisError):
            await self._redis.delete(_TROUBLE)

    # -- a block: the provider takes mail, and returns it. It holds only mailings, and no sent message disproves it.

    async def block(self) -> Trouble | None:
        with suppress(RedisError):
            saved = await self._redis.get(_BLOCK)
            self._block = None if saved is None else msgspec.json.decode(saved, type=Trouble)
        return self._block if self._block and self._block.noted_at <= self.clock.now() + CLOCKS_DIFFER_S else None

    async def note_block(self, block: Block) -> None:
        words = f"mail is taken and then returned with {block.code or 'no code'}, so the account seems to be blocked"
        log.error("mailings are held", extra={"reason": words})
        await self.prolong_block(Trouble("refused", words, block.sent_at, 0, 0))

    async def prolong_block(self, block: Trouble) -> None:
        """Begins its next pause. A block that is not probed for a day is forgotten."""
        await self._save_block(block.prolonged(BLOCK_PAUSES, self.clock.now()))

    async def confirm_block(self, block: Trouble, sent_at: float) -> None:
        """Notes that mail sent at this time came back too. Only later mail can end the block."""
        await self._save_block(msgspec.structs.replace(block, since=sent_at))

    async def _save_block(self, block: Trouble) -> None:
        self._block = block
        with suppress(RedisError):
            await self._redis.set(_BLOCK, msgspec.json.encode(self._block), ex=DAY_S)

    async def end_block(self) -> None:
        log.info("mailings are no longer held")
        self._block = None
        with suppress(RedisError):
            await self._redis.delete(_BLOCK)

    async def lift_block(self) -> None:
        """Ends the block, if any, on an admin's word. The mail sent so far cannot begin another. Raises RedisError."""
        if await self._redis.exists(_BLOCK):
            await self._redis.set(_LIFTED, self.clock.now(), ex=DAY_S)
            await self.end_block()

    async def block_lifted_at(self) -> float:
        with suppress(RedisError):
            self._lifted_at = float(await self._redis.get(_LIFTED) or 0)
        return self._lifted_at if self._lifted_at <= self.clock.now() + CLOCKS_DIFFER_S else 0.0

    async def inbox_status(self) -> InboxStatus | None:
        """Returns None if no node has tried to read an inbox within the last hour."""
        with suppress(RedisError):
            saved = await self._redis.get(_INBOX)
            self._inbox = None if saved is None else msgspec.json.decode(saved, type=InboxStatus)
        return self._inbox

    async def note_reading(self, problem: str, *, is_complete: bool) -> None:
        previous = await self.inbox_status() or InboxStatus()
        self._inbox = InboxStatus(self.clock.now() if is_complete else previous.read_at, problem)
        with suppress(RedisError):
            await self._redis.set(_INBOX, msgspec.json.encode(self._inbox), ex=3600)

    # -- rate and connections

    async def turn(self, *, queue: bool) -> float:
        """The seconds until the next message may go. Whoever may `queue` has that turn. Others have one only if it is
        now, and otherwise ask again: so codes go first.
        """
        if not self.limits.rate:
            return 0.0
        arguments = [int(self.clock.now() * 1e6), int(1e6 / (self.limits.rate * SAFE)), int(queue)]
        try:
            return int(await self._take_turn(keys=[_TURN], args=arguments)) / 1e6
        except RedisError:
            return 0.0

    async def lease(self, name: str) -> bool:
        """Whether the connection with this name may be opened, or stay open."""
        if not self.limits.connections:
            return True
        now = self.clock.now()
        try:
            return bool(await self._lease(keys=[_LEASES], args=[name, self.limits.connections, now, now + LEASE_S]))
        except RedisError:
            return True

    async def release(self, name: str) -> None:
        if self.limits.connections:
            with suppress(RedisError):
                await self._redis.zrem(_LEASES, name)

    # -- the quota

    async def count(self, share: Literal["bulk", "single"], messages: int, at: float) -> None:
        with suppress(RedisError):
            async with self._redis.pipeline(transaction=False) as steps:
                steps.hincrby(_sent(share, at), str(int(at // 60)), messages)
                steps.expire(_sent(share, at), 3 * DAY_S)
                await steps.execute()

    async def usage(self) -> Usage:
        """Raises RedisError."""
        return Usage(await self._counted("bulk"), await self._counted("single"))

    async def took_single_after(self, time_s: float) -> bool:
        """Whether any process is known to have sent a single message, such as a code, in a later minute."""
        try:
            return any(minute * 60 > time_s for minute in await self._counted("single"))
        except RedisError:
            return False

    async def restore(self, saved: Usage) -> None:
        """Gives Redis the counts that it lacks, because it was restarted. Raises RedisError."""
        now, known = self.clock.now(), await self.usage()
        async with self._redis.pipeline(transaction=False) as steps:
            for share, counts, present in zip(Usage._fields, saved, known, strict=True):
                for minute in counts.keys() - present.keys():
                    if now - COUNTED_S < minute * 60 <= now:
                        steps.hsetnx(_sent(share, minute * 60), str(minute), str(counts[minute]))
                        steps.expire(_sent(share, minute * 60), 3 * DAY_S)
            await steps.execute()

    async def _counted(self, share: str) -> dict[int, int]:
        now = self.clock.now()
        found: dict[int, int] = {}
        for name in {_sent(share, at) for at in (now - COUNTED_S, now - DAY_S, now)}:
            found |= {int(minute): int(count) for minute, count in (await self._redis.hgetall(name)).items()}
        return {minute: count for minute, count in found.items() if minute * 60 + COUNTED_S > now}

    async def room(self, recall: Recall) -> float:
        """How many messages of mailings the quota allows now."""
        if not self.limits.per_day:
            return math.inf
        try:
            if await self._redis.get(_COUNTER) != self._name:
                await self._recount(await recall())
            return room(self.limits, await self.usage())
        except RedisError:
            return 0

    async def _recount(self, sent: Mapping[int, int]) -> None:
        """Another process counted so far, or Redis was started again. Adds what it does not know."""
        known = await self._counted("bulk")
        for minute, count in sent.items():
            if count > known.get(minute, 0):
                await self.count("bulk", count - known.get(minute, 0), minute * 60)
        await self._redis.set(_COUNTER, self._name)

    async def duration_s(self, mails: int) -> int:
        """How long it takes from now to send so many messages. Raises RedisError."""
        return duration_s(self.limits, await self.usage(), mails, self.clock.now())


def _sent(share: str, at: float) -> str:
    return f"mail:sent:{share}:{int(at // DAY_S)}"
