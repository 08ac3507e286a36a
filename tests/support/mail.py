"""Messages as who gets them reads them, a provider with limits, and a clock that is turned by whoever sleeps."""

import asyncio
import heapq
import itertools
import math
from collections import Counter, deque
from collections.abc import Coroutine, Iterator
from contextlib import contextmanager
from email import message_from_bytes, policy
from email.message import EmailMessage
from typing import Any

from ballot.local.ports import free_port
from ballot.mail.limits import DAY_S, MailLimits
from ballot.mail.message import MailMessage
from ballot.mail.provider import MailClock, Provider
from ballot.mail.refusal import read_refusal
from ballot.mail.transport import Delivery, Mailer, MailSession
from ballot.redis_clients import make_redis


def read(message: MailMessage) -> EmailMessage:
    return message_from_bytes(message.octets, policy=policy.default)


def text_of(message: EmailMessage, kind: str = "plain") -> str:
    return message.get_body((kind,)).get_content().replace("\r\n", "\n")


class TurnedClock(MailClock):
    """Time passes only when all `actors` sleep: it jumps to the first one's waking."""

    def __init__(self, now: float = 1_800_000_000.0) -> None:
        self.time, self.actors = now, 1
        self._sleepers: list[tuple[float, int, asyncio.Future[None]]] = []
        self._numbers = itertools.count()

    def now(self) -> float:
        return self.time

    async def sleep(self, seconds: float) -> None:
        woken = asyncio.get_running_loop().create_future()
        heapq.heappush(self._sleepers, (self.time + max(seconds, 1e-6), next(self._numbers), woken))
        self._turn()
        await woken

    def _turn(self) -> None:
        if self._sleepers and len(self._sleepers) >= self.actors:
            at, _, woken = heapq.heappop(self._sleepers)
            self.time = max(self.time, at)
            woken.set_result(None)

    async def together(self, *actors: Coroutine[Any, Any, Any]) -> None:
        async def act(actor: Coroutine[Any, Any, Any]) -> None:
            try:
                await actor
            finally:
                self.actors -= 1
                self._turn()

        self.actors = len(actors)
        await asyncio.gather(*map(act, actors))
        self.actors = 1


class Limited:
    """A provider that refuses as Amazon SES does above its rate, and as Gmail does when the day's quota is used."""

    def __init__(self, clock: MailClock, rate: float = math.inf, per_day: float = math.inf) -> None:
        self._clock, self._rate, self._per_day = clock, rate, per_day
        self._second, self._day = deque[float](), deque[float]()
        self.got, self.refused = Counter[str](), Counter[str]()

    @contextmanager
    def session(self) -> Iterator[MailSession]:
        yield self

    def send(self, message: MailMessage) -> Delivery:
        now = self._clock.now()
        for times, span_s in ((self._second, 1), (self._day, DAY_S)):
            while times and times[0] <= now - span_s:
                times.popleft()
        if len(self._day) >= self._per_day:
            self.refused["quota"] += 1
            return read_refusal("message", 550, "5.4.5 Daily user sending limit exceeded.")
        if len(self._second) >= self._rate:
            self.refused["rate"] += 1
            return read_refusal("message", 454, "Throttling failure: Maximum sending rate exceeded.")
        self._second.append(now)
        self._day.append(now)
        self.got[message.address] += 1
        return Delivery("sent")


def alone(mailer: Mailer, clock: MailClock | None = None) -> Provider:
    """A provider as a process sees it whose Redis is away."""
    return Provider(mailer, make_redis(f"redis://127.0.0.1:{free_port()}/0"), MailLimits(), clock)
