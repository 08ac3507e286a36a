"""Mail to accounts of drills is kept in Redis for a few minutes instead of being sent.

Their addresses end in `.invalid`, which no mail server ever has (RFC 2606, section 2). So no real person can have one.
"""

import asyncio
import re
from collections.abc import Iterator
from contextlib import contextmanager

from redis import Redis
from redis.asyncio import Redis as AsyncRedis
from redis.exceptions import RedisError

from ..mail.message import MailMessage, plain_text
from ..mail.transport import Delivery, Mailer, MailSession

DOMAIN = "@drill.invalid"
KEPT_S = 600
WAIT_S = 20.0
POLL_S = 0.05

_CODE = re.compile(r"\b(\d{6}|\d{12})\b")


class DrillMailer:
    """Sends all messages, except those to accounts of drills."""

    def __init__(self, mailer: Mailer, redis: Redis) -> None:
        self._mailer, self._redis = mailer, redis

    @contextmanager
    def session(self) -> Iterator[MailSession]:
        with self._mailer.session() as session:
            yield DrillSession(session, self._redis)


class DrillSession:
    def __init__(self, session: MailSession, redis: Redis) -> None:
        self._session, self._redis = session, redis

    def send(self, message: MailMessage) -> Delivery:
        address = message.address
        if not address.endswith(DOMAIN):
            return self._session.send(message)
        try:
            self._redis.rpush(_key(address), message.octets)
            self._redis.expire(_key(address), KEPT_S)
        except RedisError as error:
            return Delivery("deferred", type(error).__name__)
        return Delivery("sent")


class DrillMailbox:
    def __init__(self, redis: AsyncRedis) -> None:
        self._redis = redis

    async def code(self, address: str) -> str:
        """Waits for the next code to this address. Raises TimeoutError, RedisError."""
        async with asyncio.timeout(WAIT_S):
            while True:
                mail = await self._redis.lpop(_key(address))
                found = _CODE.search(plain_text(mail)) if isinstance(mail, bytes) else None
                if found is not None:
                    return found[1]
                await asyncio.sleep(POLL_S)


def _key(address: str) -> str:
    return f"drill:mail:{address}"
