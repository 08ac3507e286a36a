"""Derives a value once for each version of its subject, however many of this node's processes ask for it.

The first to ask claims a row and fills it. The others wait for that, without holding a database connection.
A row that does not match its checksum is derived again.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable
from contextlib import suppress
from hashlib import sha256
from typing import Any, cast
from weakref import WeakSet, WeakValueDictionary

import msgspec
from psycopg.errors import DatabaseError, DiskFull

from .lease import Lease, released
from .rows import Connection, Values, column, write

log = logging.getLogger("ballot.projections")


KEPT = 256
POLL_S = 0.05
CLAIM_S = 20
"""After this long, another process takes over: the one that claimed the work may have ended."""

_IS_INTACT = "(derived.checksum = sha256(derived.version || derived.document))"
_STORED = f"select document from derived where version = %b and {_IS_INTACT}"
_CLAIM = f"""
insert into derived (version, subject, claimed_at) values (%s, %s, now())
on conflict (version) do update set claimed_at = now(), document = null
where {_IS_INTACT} is not true
  and (derived.document is not null or derived.claimed_at < now() - interval '{CLAIM_S} seconds')"""
_STORE = """
with stored as (update derived set document = %s, checksum = %s where version = %s returning subject, claimed_at)
delete from derived using stored
where derived.subject = stored.subject and derived.claimed_at < stored.claimed_at"""
_RELEASE = "delete from derived where version = %s and document is null"

_CACHES: WeakSet[Derived[Any]] = WeakSet()


def forget_derived() -> None:
    """Forgets the values in this process's memory, which may stem from rows that a rebuild has since repaired."""
    for cache in _CACHES:
        cache.forget()


class Derived[T]:
    def __init__(self, shape: type[T]) -> None:
        self._shape = shape
        self._kept: dict[bytes, T] = {}
        self._locks = WeakValueDictionary[bytes, asyncio.Lock]()
        _CACHES.add(self)

    def forget(self) -> None:
        self._kept.clear()

    async def stored(self, connection: Connection, version: bytes) -> T | None:
        """The value, if it has been derived. Do not change it."""
        if version in self._kept:
            return self._kept[version]
        found = await column(connection, _STORED, (version,))
        return self._keep(version, msgspec.json.decode(found[0], type=self._shape)) if found else None

    async def get(
        self, connection: Connection, subject: bytes, version: bytes, derive: Callable[[], Awaitable[T]]
    ) -> T:
        lock = self._locks.setdefault(version, asyncio.Lock())
        while lock.locked() and version not in self._kept:
            async with released(connection), lock:
                pass
        if version in self._kept:
            return self._kept[version]
        async with lock:
            while (value := await self.stored(connection, version)) is None:
                if await _write(connection, _CLAIM, (version, subject)):
                    return await self._derive(connection, version, derive)
                async with released(connection):
                    await asyncio.sleep(POLL_S)
            return value

    async def _derive(self, connection: Connection, version: bytes, derive: Callable[[], Awaitable[T]]) -> T:
        try:
            value = self._keep(version, await derive())
        except Exception, asyncio.CancelledError:
            await _give_up(connection, version)
            raise
        document = msgspec.json.encode(value)
        await _write(connection, _STORE, (document, sha256(version + document).digest(), version))
        return value

    def _keep(self, version: bytes, value: T) -> T:
        self._kept[version] = value
        while len(self._kept) > KEPT:
            del self._kept[next(iter(self._kept))]
        return value


async def _give_up(connection: Connection, version: bytes) -> None:
    """Lets another process take over at once. A cancelled reader may be without its connection."""
    with suppress(DatabaseError):  # Then the claim expires.
        if isinstance(lease := cast(object, connection), Lease):
            await lease.acquire()
        await _write(connection, _RELEASE, (version,))


async def _write(connection: Connection, query: str, values: Values) -> bool:
    """Whether it changed a row. On a full disk it pretends so, and each process derives for itself."""
    try:
        return await write(connection, query, values)
    except DiskFull:
        log.warning("a derived value cannot be stored: the disk is full")
        return True
