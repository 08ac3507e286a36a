"""Makes the tables again in PostgreSQL, with the same code as the nodes."""

import asyncio
from collections.abc import Iterable, Iterator
from itertools import islice
from typing import Any

from psycopg import AsyncConnection

from ...ledger.format.entry import Entry
from ...ledger.store.lane import Lane
from ...ledger.store.migrate import migrate
from ...projections.digest import public_digest
from ...projections.engine.applied_view import AppliedView
from ...projections.engine.projector import statements
from ..export.records import Record
from .memory import entries_of

BATCH = 500


class NotFresh(Exception):
    """The database is not empty."""


async def rebuild(records: Iterable[Record], dsn: str, at: int | None = None) -> tuple[int, str]:
    """Makes the tables in an empty database. Returns (index, digest of the public tables)."""
    await asyncio.to_thread(migrate, dsn)
    async with await AsyncConnection.connect(dsn, autocommit=True) as connection:
        row = await (await connection.execute("select index from ledger_applied")).fetchone()
        used = await (await connection.execute("select exists (select from ledger_entry)")).fetchone()
        if row is None or row[0] or used is None or used[0]:
            raise NotFresh("the database has a ledger in it: rebuild into an empty one")
        await _fold(entries_of(records, at), dsn, connection)
        return await public_digest(connection)


async def _fold(entries: Iterator[Entry], dsn: str, reader: AsyncConnection[Any]) -> None:
    view = AppliedView()
    lane = Lane(await AsyncConnection.connect(dsn, autocommit=True))
    try:
        # After a crash the rebuild simply begins again.
        await lane.connection.execute("set synchronous_commit = off")
        while batch := list(islice(entries, BATCH)):
            await view.load(reader, batch)
            changes = statements((entry.index, view.fold(entry)) for entry in batch)
            await lane.run([*changes, ("update ledger_applied set index = $1", (batch[-1].index,))])
    finally:
        await lane.close()
