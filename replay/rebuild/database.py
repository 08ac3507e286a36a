"""Makes the tables again in PostgreSQL, with the same code as the nodes."""

import asyncio
from collections.abc import Callable, Iterable, Iterator
from itertools import islice
from typing import Any

from psycopg import AsyncConnection

from ...ledger.format.entry import Entry
from ...ledger.store.lane import Lane
from ...ledger.store.migrate import migrate
from ...projections.digest import public_digest
from ...projections.engine.applied_view import AppliedView
from ...projections.engine.projector import statements
from ...voting.rules import violation
from ...voting.state import Change
from ..export.records import Record
from .memory import entries_of, is_too_new

BATCH = 500


class NotFresh(Exception):
    """The database is not empty."""


async def rebuild(
    records: Iterable[Record], dsn: str, at: int | None = None, on_too_new: Callable[[int], None] = lambda index: None
) -> tuple[int, str]:
    """Makes the tables in an empty database. Returns (index, digest of the public tables).

    `on_too_new` is called with the index of each entry that only a newer version can apply.
    """
    await asyncio.to_thread(migrate, dsn)
    async with await AsyncConnection.connect(dsn, autocommit=True) as connection:
        row = await (await connection.execute("select index from ledger_applied")).fetchone()
        used = await (await connection.execute("select exists (select from ledger_entry)")).fetchone()
        if row is None or row[0] or used is None or used[0]:
            raise NotFresh("the database has a ledger in it: rebuild into an empty one")
        await _fold(entries_of(records, at), dsn, connection, on_too_new)
        return await public_digest(connection)


async def _fold(
    entries: Iterator[Entry], dsn: str, reader: AsyncConnection[Any], on_too_new: Callable[[int], None]
) -> None:
    view = AppliedView()

    def changes_of(entry: Entry) -> list[Change]:
        changes = view.fold(entry)
        if not changes and is_too_new(entry, violation(view, entry)):
            on_too_new(entry.index)
        return changes

    lane = Lane(await AsyncConnection.connect(dsn, autocommit=True))
    try:
        # After a crash the rebuild simply begins again.
        await lane.connection.execute("set synchronous_commit = off")
        while batch := list(islice(entries, BATCH)):
            await view.load(reader, batch)
            changes = statements((entry.index, changes_of(entry)) for entry in batch)
            await lane.run([*changes, ("update ledger_applied set index = $1", (batch[-1].index,))])
    finally:
        await lane.close()
