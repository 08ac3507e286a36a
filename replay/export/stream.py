"""Writes a node's export, or an extract of it, from the node's database."""

from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager
from typing import Any

from psycopg import AsyncConnection

from ...voting.extracts import Extract
from .records import MAGIC, CheckpointRecord, EndRecord, EntryRecord, Record, pack
from .withholding import Withholding

PAGE_ROWS = 200
CHUNK_BYTES = 64 * 1024

Connect = Callable[[], AbstractAsyncContextManager[AsyncConnection[Any]]]


class NoCheckpoint(Exception):
    """No majority has signed anything yet, so an export would prove nothing."""


async def exportable(connection: AsyncConnection[Any], last: int) -> int:
    """Returns the size of the newest checkpoint up to entry `last`, or 0 if there is none."""
    query = "select coalesce(max(size), 0) from ledger_checkpoint where size <= %s"
    row = await (await connection.execute(query, (last,))).fetchone()
    assert row is not None
    return int(row[0])


async def export_bytes(connection: AsyncConnection[Any], election: bytes, after: int, last: int) -> int:
    """Estimates what an election's entries after `after` and up to `last` take in an export, with their checkpoints.

    An empty `election` stands for the whole log.
    """
    cursor = await connection.execute(
        "select coalesce(sum(octet_length(header) + octet_length(public) + %(framing)s"
        "                    + coalesce(octet_length(note) + %(framing)s, 0)), 0)"
        " from event_index join ledger_entry using (index) left join ledger_checkpoint on size = index"
        " where election = %(election)b and index > %(after)s and index <= %(last)s",
        {"election": election, "after": after, "last": last, "framing": len(pack(EntryRecord(b"", b"")))},
    )
    return int((await cursor.fetchall())[0][0])


async def stream_export(
    connect: Connect, last: int, first: int = 1, extract: Extract | None = None
) -> AsyncIterator[bytes]:
    """Yields this node's export in pieces of up to some 64 KiB, up to the newest checkpoint at or below `last`.

    It begins with entry `first`; the first line comes only if that is 1. `last` is the applied index. `connect` opens a
    connection for each piece, so that slow readers keep none. Raises NoCheckpoint before the first piece, and
    psycopg.Error.
    """
    async with connect() as connection:
        size = await exportable(connection, last)
    if size == 0:
        raise NoCheckpoint("no checkpoint has been signed yet")
    if first == 1:
        yield MAGIC
    select = Withholding(extract).select if extract else iter
    while first <= size:
        async with connect() as connection:
            rows = await _page(connection, first, size)
        if not rows:
            return  # The database has lost them. Without the last record, every reader sees that.
        first += len(rows)
        if piece := b"".join(map(pack, select([record for row in rows for record in _records(*row)]))):
            yield piece
    yield b"".join(map(pack, select([EndRecord(size, size)])))


async def _page(connection: AsyncConnection[Any], first: int, last: int) -> list[tuple[bytes, bytes, bytes | None]]:
    """Reads header, public part and checkpoint of the next entries: one piece, but at least one entry."""
    cursor = await connection.execute(
        "select header, public, note from (select index, header, public,"
        "    sum(octet_length(header) + octet_length(public)) over (order by index) as bytes"
        "    from ledger_entry where index between %s and %s) as entry"
        " left join ledger_checkpoint as checkpoint on checkpoint.size = entry.index"
        " where bytes <= %s or index = %s order by index",
        (first, min(last, first + PAGE_ROWS - 1), CHUNK_BYTES, first),
        binary=True,
    )
    return await cursor.fetchall()


def _records(header: bytes, public: bytes, note: bytes | None) -> list[Record]:
    entry = EntryRecord(header, public)
    return [entry] if note is None else [entry, CheckpointRecord(note)]
