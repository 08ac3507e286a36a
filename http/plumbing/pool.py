"""A worker's connections to PostgreSQL. None is handed out broken, and none waits for ever."""

import asyncio
import select
import socket
from contextlib import suppress
from typing import Any

from psycopg import AsyncConnection, OperationalError
from psycopg_pool import AsyncConnectionPool

STATEMENT_TIMEOUT_S = 30.0


class BoundedConnection(AsyncConnection[Any]):
    """Raises OperationalError if a statement gets no answer. A server that hangs would not enforce its own timeout."""

    async def wait(self, *arguments: Any, **options: Any) -> Any:
        timer = asyncio.get_running_loop().call_later(STATEMENT_TIMEOUT_S, self._hang_up)
        try:
            return await super().wait(*arguments, **options)
        finally:
            timer.cancel()

    def _hang_up(self) -> None:
        """Cancelling the task would not do, because psycopg then waits for the server to confirm that."""
        with suppress(OSError, OperationalError), socket.socket(fileno=socket.dup(self.fileno())) as duplicate:
            duplicate.shutdown(socket.SHUT_RDWR)


class CheckedPool(AsyncConnectionPool[AsyncConnection[Any]]):
    """Skips connections that broke while idle. The library's own check costs a query, and pauses after each failure."""

    async def getconn(self, timeout: float | None = None) -> AsyncConnection[Any]:  # noqa: ASYNC109 It overrides.
        while _has_ended(connection := await super().getconn(timeout)):
            await connection.close()
            await self.putconn(connection)
        return connection


def _has_ended(connection: AsyncConnection[Any]) -> bool:
    """An idle connection has nothing to read but its end."""
    poll = select.poll()
    poll.register(connection, select.POLLIN)
    return bool(poll.poll(0))
