"""Lets a reader give its connection back to the pool while it waits or computes.

Each statement is a transaction of its own, so it does not matter that the reader continues on another connection.
"""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager, AsyncExitStack, asynccontextmanager
from typing import Any, cast

from .rows import Connection


class Lease:
    """A proxy for whichever pooled connection the reader holds at the moment. It belongs to one task."""

    def __init__(self, connect: Callable[[], AbstractAsyncContextManager[Connection]]) -> None:
        self._connect, self._stack = connect, AsyncExitStack()
        self._connection: Connection | None = None

    async def __aenter__(self) -> Connection:
        await self.acquire()
        return cast(Connection, self)

    async def __aexit__(self, *error: Any) -> None:
        self._connection = None
        await self._stack.__aexit__(*error)

    async def acquire(self) -> None:
        self._connection = self._connection or await self._stack.enter_async_context(self._connect())

    async def release(self) -> None:
        await self.__aexit__(None, None, None)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._connection, name)


@asynccontextmanager
async def released(connection: Connection | Lease) -> AsyncIterator[None]:
    """Frees a leased connection for this block, which must not be inside a transaction. A job keeps its own."""
    if not isinstance(connection, Lease):
        yield
        return
    await connection.release()
    try:
        yield
    except Exception:  # The reader may handle it and read on, which a cancelled one does not.
        await connection.acquire()
        raise
    await connection.acquire()


async def in_thread[**P, T](connection: Connection, work: Callable[P, T], *args: P.args, **kwargs: P.kwargs) -> T:
    """`asyncio.to_thread`, without holding the connection meanwhile."""
    async with released(connection):
        return await asyncio.to_thread(work, *args, **kwargs)
