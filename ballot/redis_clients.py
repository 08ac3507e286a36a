"""Makes every Redis client. None waits without a limit, and none repeats a command, which may have been carried out."""

from typing import Any

import redis
from redis.asyncio import ConnectionPool, Redis
from redis.asyncio.connection import AbstractConnection, RedisSSLContext, SSLConnection
from redis.asyncio.retry import Retry
from redis.backoff import NoBackoff
from redis.retry import Retry as BlockingRetry

from .keepalives import tcp_options

REDIS_TIMEOUT_S = 0.3
"""For callers that can go on without Redis."""
MOST_CONNECTIONS = 256


def make_redis(url: str, timeout_s: float = REDIS_TIMEOUT_S) -> Redis:
    """A client for an event loop. Whatever happens to a connection, commands raise only RedisError."""
    return Redis.from_pool(_Pool.from_url(url, retry=Retry(NoBackoff(), 0), **_options(url, timeout_s)))


def make_blocking_redis(url: str, timeout_s: float) -> redis.Redis:
    """A client for a thread."""
    return redis.Redis.from_url(url, retry=BlockingRetry(NoBackoff(), 0), **_options(url, timeout_s))


def _options(url: str, timeout_s: float) -> dict[str, Any]:
    options = {"socket_timeout": timeout_s, "socket_connect_timeout": timeout_s, "max_connections": MOST_CONNECTIONS}
    if url.startswith("unix:"):
        return options
    return options | {"socket_keepalive": True, "socket_keepalive_options": tcp_options()}


class _CheckedConnection(AbstractConnection):
    """redis-py hands out connections that the other side has closed (its issue 4252), and does not expect the
    RuntimeError with which uvloop refuses to write to them.
    """

    async def connect(self) -> None:
        """The pool calls this before each use."""
        if self._reader and self._writer and (self._reader.at_eof() or self._writer.is_closing()):
            await self.disconnect(nowait=True)
        await super().connect()  # type: ignore[no-untyped-call]

    async def send_packed_command(self, command: Any, check_health: bool = True) -> None:
        try:
            await super().send_packed_command(command, check_health)
        except RuntimeError as error:
            raise redis.ConnectionError(f"the connection to Redis is closed: {error}") from error


class _Pool(ConnectionPool):
    """Its connections are checked, and share one TLS context, because making one loads the system's certificates."""

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        of_scheme: type[AbstractConnection] = self.connection_class  # TCP, TLS or a Unix socket.
        self.connection_class = type(of_scheme.__name__, (_CheckedConnection, of_scheme), {})
        self._tls: RedisSSLContext | None = None

    def make_connection(self) -> AbstractConnection:
        connection: AbstractConnection = super().make_connection()  # type: ignore[no-untyped-call]
        if driver_info := getattr(connection, "driver_info", None):
            # Otherwise newer releases of redis-py read their own version from the disk for each connection.
            self.connection_kwargs["driver_info"] = driver_info
        if isinstance(connection, SSLConnection):
            self._tls = self._tls or connection.ssl_context
            self._tls.get()  # The first call makes it, which must not count towards the connection's timeout.
            connection.ssl_context = self._tls
        return connection
