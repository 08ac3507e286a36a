"""Stores checkpoints, and what this node signed last. Nobody has to wait for this."""

import asyncio
import time
from contextlib import suppress

import psycopg
from psycopg import AsyncConnection, RawCursor

from ..errors import Unavailable
from .damage import CORRUPTION
from .lane import Lane, Statement, with_options

PAUSE_S = 0.05

_KEEP = "insert into ledger_checkpoint values ($1, $2) on conflict do nothing"
_KEEP_SIGNED = "update ledger_signed set size = $1, root = $2 where size < $1"

_KEEP_WITNESS = """
insert into ledger_witness values (%s, %s, %s) on conflict (key)
do update set size = excluded.size, line = excluded.line where ledger_witness.size <= excluded.size
"""


class Notes:
    """A receipt needs a checkpoint, but not that this node has stored it: every node has it, and the tree can be signed
    again.

    What was signed last is written without its own sync. It follows from entries that are already on the disk, and the
    sync of the next entries covers it.
    """

    def __init__(self, dsn: str) -> None:
        self._dsn = dsn
        self._lane: Lane | None = None
        self._queue: list[tuple[int, bytes]] = []
        self._signed: tuple[int, bytes] | None = None
        self._more = asyncio.Event()
        self._waiting: list[tuple[int, asyncio.Future[bytes]]] = []
        self._signed_size = 0
        self.newest_size = 0
        self.newest = b""
        self.newest_at = time.monotonic()

    async def open(self) -> None:
        connection = await AsyncConnection.connect(
            with_options(self._dsn, "-c synchronous_commit=off"), autocommit=True
        )
        self._lane = Lane(connection)
        cursor = await connection.execute("select size, note from ledger_checkpoint order by size desc limit 1")
        row = await cursor.fetchone()
        if row is not None:
            self.newest_size, self.newest = row[0], bytes(row[1])

    async def signed(self) -> tuple[int, bytes]:
        """(size, root) of the largest tree that this node has signed. Only before `run`, like `between`."""
        assert self._lane is not None
        row = await (await self._lane.connection.execute("select size, root from ledger_signed")).fetchone()
        assert row is not None
        return row[0], bytes(row[1])

    async def between(self, first: int, last: int) -> list[tuple[int, bytes]]:
        """(size, note) of the stored checkpoints from one size to another, rising."""
        assert self._lane is not None
        query = "select size, note from ledger_checkpoint where size between %s and %s order by size"
        cursor = await self._lane.connection.execute(query, (first, last))
        return [(size, bytes(note)) for size, note in await cursor.fetchall()]

    def keep(self, size: int, note: bytes) -> None:
        """Stores a checkpoint soon, and answers everybody who waited for one of this size."""
        self._queue.append((size, note))
        self.newest_size, self.newest, self.newest_at = size, note, time.monotonic()
        self._more.set()
        ready = [waiter for waiter in self._waiting if waiter[0] <= size]
        self._waiting = [waiter for waiter in self._waiting if waiter[0] > size]
        for _, future in ready:
            if not future.done():
                future.set_result(note)

    def keep_signed(self, size: int, root: bytes) -> None:
        if size > self._signed_size:
            self._signed, self._signed_size = (size, root), size
            self._more.set()

    async def covering(self, size: int) -> bytes:
        """Waits for a checkpoint of at least `size` entries, and returns the newest."""
        if self.newest_size >= size:
            return self.newest
        future: asyncio.Future[bytes] = asyncio.get_running_loop().create_future()
        self._waiting.append((size, future))
        return await future

    async def run(self) -> None:
        assert self._lane is not None
        while True:
            await self._more.wait()
            self._more.clear()
            queue, self._queue = self._queue, []
            signed, self._signed = self._signed, None
            batch: list[Statement] = [(_KEEP, note) for note in queue]
            await self._lane.run(batch if signed is None else [*batch, (_KEEP_SIGNED, signed)])
            # Under load there are a hundred checkpoints a second. Those of a moment share one transaction.
            await asyncio.sleep(PAUSE_S)

    async def keep_witness(self, vkey: str, size: int, line: str) -> None:
        """Stores the last signature of a witness. Raises Unavailable."""
        try:
            async with await AsyncConnection.connect(self._dsn, autocommit=True) as connection:
                await connection.execute(_KEEP_WITNESS, (vkey, size, line))
        except CORRUPTION:
            raise
        except psycopg.Error as error:
            raise Unavailable("this node's database cannot be reached") from error

    def write_out(self) -> None:
        """Stores the waiting checkpoints now, if possible, because this process is about to end."""
        with suppress(psycopg.Error), psycopg.connect(self._dsn, cursor_factory=RawCursor) as connection:
            for note in self._queue:
                connection.execute(_KEEP, note)

    async def close(self) -> None:
        if self._lane is not None:
            await self._lane.close()
