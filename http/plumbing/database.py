"""The queue for the database's connections.

The pool gives up after some seconds, so that a database that is away is noticed. A hall that asks all at once needs
longer than that, and nothing is wrong. So requests wait here, in the order in which they came.
"""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Hashable
from contextlib import AbstractAsyncContextManager, AsyncExitStack, asynccontextmanager
from time import monotonic
from typing import Any, cast

from psycopg import AsyncConnection
from psycopg_pool import AsyncConnectionPool, PoolTimeout

from ...ledger.errors import Unavailable

LONGEST_WAIT_S = 30.0
STUCK_S = 10.0
"""A queue in which nobody got a connection for this long is stuck."""


class Database:
    def __init__(self, pool: AsyncConnectionPool[AsyncConnection[Any]]) -> None:
        self._pool = pool
        self._places = pool.max_size
        self._free = asyncio.Semaphore(self._places)
        self._failures = 0
        self._moved_at = float("-inf")

    @property
    def is_busy(self) -> bool:
        """Whether a request would have to wait, in a queue that moves."""
        return self._free.locked() and monotonic() < self._moved_at + STUCK_S

    @asynccontextmanager
    async def connection(self) -> AsyncIterator[AsyncConnection[Any]]:
        """Raises PoolTimeout if the database is away, Unavailable if the queue is too long."""
        failures = self._failures
        try:
            async with asyncio.timeout(LONGEST_WAIT_S):
                await self._free.acquire()
        except TimeoutError:
            raise Unavailable("too many requests wait for this node's database: try again") from None
        try:
            if self._failures > failures:
                raise PoolTimeout("those ahead in the queue got no connection")
            try:
                async with self._pool.connection() as connection:
                    self._moved_at = monotonic()
                    yield connection
            except PoolTimeout:
                self._failures += 1
                raise
        finally:
            self._leave()

    def _leave(self) -> None:
        """Frees a place, and follows the pool, which learns its size from the database."""
        self._places -= 1
        while self._places < self._pool.max_size:
            self._places += 1
            self._free.release()


class SharedQueries:
    """Requests that wait for a connection with the same question get one answer.

    Nobody joins once the reading has begun, so the answer is never older than the request.
    """

    def __init__(self, connect: Callable[[], AbstractAsyncContextManager[AsyncConnection[Any]]]) -> None:
        self._connect = connect
        self._waiting: dict[Hashable, asyncio.Task[Any]] = {}

    async def ask[T](self, question: Callable[..., Awaitable[T]], *given: Hashable) -> T:
        """`question(connection, *given)`. Others may get the same object, so do not change it."""
        key = question, given
        if key not in self._waiting:
            self._waiting[key] = asyncio.create_task(self._answer(question, given))
        return cast(T, await asyncio.shield(self._waiting[key]))

    async def _answer[T](self, question: Callable[..., Awaitable[T]], given: tuple[Hashable, ...]) -> T:
        async with AsyncExitStack() as stack:
            try:
                connection = await stack.enter_async_context(self._connect())
            finally:
                del self._waiting[question, given]
            return await question(connection, *given)
