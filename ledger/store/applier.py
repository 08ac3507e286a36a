"""Applies committed entries to the Merkle tree and the tables.

Two tasks do this. `_grow_tree` adds each committed entry to the tree at once, because a receipt needs no more.
`_write_tables` follows with one transaction for a batch of entries: at once if somebody on this node waits for them,
and otherwise after a short pause. So a receipt need not wait for the tables, except as `_wait_for_room` says.

    committed ──► _grow_tree ──► batch ──► backlog of transactions ──► _write_tables ──► applied

The tree is stored in tiles of hashes. Each transaction stores the tiles that its own entries completed, so the stored
tree, the tables and the applied index always change together (rule R4 in docs/develop/architecture.md).
"""

import asyncio
import logging
from collections import deque
from collections.abc import Awaitable, Callable, Iterator, Mapping, Sequence
from hashlib import sha256
from typing import Any, NamedTuple

from psycopg import AsyncConnection

from ..format.entry import ZERO_HASH, Entry, leaf_hash_of, prev_hash_of
from ..format.members import CONF_KINDS
from ..format.merkle import TILE_WIDTH, MissingTile, TileError, TileId, Tree, edge_tiles, leaf_hash
from ..machine import StateMachine
from ..turns import take_turn
from .damage import StorageDamaged, damaged_entry, damaged_tile
from .lane import Lane, Statement, array, with_options
from .takeover import APPLIER_LOCK, take_over
from .watermark import Watermark

log = logging.getLogger("ballot.apply")

ERASURES = ("PrivateErased", "VotersErased")
PRIVATE_TABLE = "ledger_private"
URGENT = CONF_KINDS | {"TermOpened"}
"""The kinds that end a batch at once, because the node itself waits until they are applied."""
REST_S = 0.05
"""The pause between two transactions, unless somebody waits for the tables."""
BUSY_BATCH = 10
BUSY_REST_S = 0.2
"""After a transaction of `BUSY_BATCH` entries or more, the pause is longer: fewer transactions cost less in all."""
MAX_BATCH = 200
MAX_BATCH_BYTES = 256 << 10
"""A batch ends when it reaches either limit. A larger transaction would block the event loop for too long."""
MAX_BACKLOG = 32
"""How many transactions the tree may be ahead. Their tiles are not stored yet, so they must fit into its cache."""

_KEEP_TILE = "insert into ledger_tile values ($1::bigint, $2, $3)"
_NOTE_ERASED = """
insert into ledger_erased (first, last, kind, by)
select first, last, kind, $4 from unnest($1::bigint[], $2::bigint[], $3::text[]) as run (first, last, kind)
on conflict do nothing"""
_NOTE_CLEARED = """
insert into ledger_cleared (name, cleared_at) select * from unnest($1::text[], $2::bigint[])
on conflict (name) do update set cleared_at = greatest(ledger_cleared.cleared_at, excluded.cleared_at)"""
# The array and `offset 0` force PostgreSQL to read by the index, whatever it believes about the tables' sizes.
_ERASE = """
with erased as (select array(
    select entry.index from unnest($1::bigint[], $2::bigint[], $3::text[], $4::bytea[])
        as run (first, last, kind, named)
    cross join lateral (select index from ledger_entry
                        where index between run.first and run.last and kind = run.kind
                          and run.named in ('', public) offset 0) as entry) as indexes),
explained as (delete from ledger_absent where index = any((select indexes from erased)::bigint[]))
delete from ledger_private where index = any((select indexes from erased)::bigint[])"""

Read = Callable[[int, int], Awaitable[Sequence[Entry]]]
Listener = Callable[[Sequence[Entry]], None]


def note_cleared(tables: Mapping[str, int]) -> Statement:
    """Returns the statement that records, for each of these tables, the index of the entry that deleted rows."""
    names = sorted(tables)  # A rebuild runs beside the node. Both lock the rows in this order.
    return _NOTE_CLEARED, (array("text", names), array("bigint", [tables[name] for name in names]))


class _Transaction(NamedTuple):
    entries: list[Entry]
    tiles: list[tuple[int, int, bytes]]


class Applier:
    """Follows the commit index with the tree and the tables. Always `applied` <= `grown.index` <= the commit index.

    `read(first, last)` returns committed entries. `on_grown(entries)` is called when they are in the tree, and
    `on_applied(entries)` when they are in the tables.
    """

    def __init__(self, dsn: str, machine: StateMachine, read: Read, on_grown: Listener, on_applied: Listener) -> None:
        self._dsn = dsn
        self._machine = machine
        self._read = read
        self._on_grown = on_grown
        self._on_applied = on_applied
        self._lane: Lane | None = None
        self._reader: AsyncConnection[Any] | None = None
        self._committed = Watermark()
        self._has_work = asyncio.Event()
        self._batch: list[Entry] = []  # In the tree, and in no transaction yet.
        self._batch_bytes = 0
        self._backlog: deque[_Transaction] = deque()  # Not written yet.
        self._resting: asyncio.TimerHandle | None = None
        self.grown = Watermark()  # The last entry in the tree.
        self._applied = Watermark()
        self.tree = Tree()
        self._head = ZERO_HASH  # The hash of the last entry in the tree.

    @property
    def applied(self) -> int:
        """The last entry in the tables."""
        return self._applied.index

    async def open(self, lock: int = APPLIER_LOCK) -> None:
        """Restores applied index and tree, and ends other appliers of this database. Raises StorageDamaged."""
        # After a crash the tables may be behind and are applied again. That is cheaper than a second sync for each
        # batch.
        unsynced = with_options(self._dsn, "-c synchronous_commit=off")
        connection = await AsyncConnection.connect(unsynced, autocommit=True)
        self._lane = Lane(connection)
        # Proofs need their own connection, because they are made while entries are applied.
        self._reader = await AsyncConnection.connect(self._dsn, autocommit=True, prepare_threshold=0)
        await take_over(connection, lock)
        cursor = await connection.execute("select index from ledger_applied")
        row = await cursor.fetchone()
        if row is None:
            raise StorageDamaged("the applied position is not stored")
        self._applied.rise(row[0])
        await self._restore_tree()
        self.grown.rise(self.tree.size)

    async def _restore_tree(self) -> None:
        assert self._reader is not None
        tiles: dict[tuple[int, int], bytes] = {}
        for level, number in edge_tiles(self.applied):
            tiles[level, number] = await self.stored_tile(level, number)
        first = self.applied - self.applied % TILE_WIDTH
        tail = await self._reader.execute(
            "select index, header from ledger_entry where index between %s and %s order by index", (first, self.applied)
        )
        leaves: list[bytes] = []
        for index, header in await tail.fetchall():
            if index > first:
                self._check_follows(index, prev_hash_of(header))
                leaves.append(leaf_hash_of(header))
            self._head = sha256(header).digest()
        if first + len(leaves) < self.applied:
            raise damaged_entry(self.applied, "it is missing")
        try:
            self.tree = Tree.load(self.applied, leaves, tiles)
        except TileError as error:
            raise damaged_tile(error) from error

    def _check_follows(self, index: int, prev_hash: bytes) -> None:
        """Raises LogDamaged for a damaged entry. It must not get into a signed tree."""
        if prev_hash != self._head:
            raise damaged_entry(index - 1, f"entry {index}: chain broken")

    async def inclusion_proof(self, index: int, size: int) -> list[bytes]:
        """Proves that entry `index` is in the tree of `size` entries. Raises ProofError, StorageDamaged."""
        try:
            return self.tree.inclusion_proof(index - 1, size)
        except MissingTile:
            await self.fetch_tiles(self.tree.inclusion_tiles(index - 1, size))
            return self.tree.inclusion_proof(index - 1, size)

    async def fetch_tiles(self, wanted: Sequence[TileId]) -> None:
        """Loads stored parts of the tree, all at once, so that its cache evicts none before they are used.

        Raises StorageDamaged.
        """
        tiles = [(level, number, await self.stored_tile(level, number)) for level, number in wanted]
        try:
            for level, number, hashes in tiles:
                self.tree.put_tile(level, number, hashes)
        except TileError as error:
            raise damaged_tile(error) from error

    async def stored_tile(self, level: int, number: int) -> bytes:
        assert self._reader is not None
        cursor = await self._reader.execute(
            "select hashes from ledger_tile where level = %s and number = %s", (level, number)
        )
        row = await cursor.fetchone()
        if row is None:
            raise StorageDamaged(f"tile {level}/{number} is not stored")
        return bytes(row[0])

    def advance(self, target: int) -> None:
        """Takes note that the entries up to `target` are committed and on the disk, and may be applied."""
        if target > self._committed.index:
            self._committed.rise(target)

    async def run(self) -> None:
        """Runs both tasks until one of them fails."""
        tasks = [asyncio.create_task(self._grow_tree()), asyncio.create_task(self._write_tables())]
        try:
            await asyncio.gather(*tasks)
        finally:
            for task in tasks:
                task.cancel()

    async def catch_up(self, target: int) -> None:
        """Applies the entries up to `target`, and returns. A rebuild calls this instead of `run`."""
        while self.tree.size < target:
            await self._grow(await self._read(self.tree.size + 1, target), self._apply_backlog)
        self._end_batch()
        await self._apply_backlog()

    async def _grow_tree(self) -> None:
        while True:
            await self._committed.reached(self.tree.size + 1)
            await self._grow(await self._read(self.tree.size + 1, self._committed.index), self._wait_for_room)
            if self._is_batch_due():
                self._has_work.set()

    async def _write_tables(self) -> None:
        while True:
            await self._has_work.wait()
            self._has_work.clear()
            if self._is_batch_due():
                self._end_batch()
            await self._apply_backlog()

    def _is_batch_due(self) -> bool:
        return self._resting is None or self._applied.is_awaited(self.tree.size)

    async def _wait_for_room(self) -> None:
        """Holds the tree back after an urgent entry, and while it is too far ahead of the tables."""
        self._has_work.set()
        if self._backlog[-1].entries[-1].kind in URGENT:
            await self._applied.reached(self.tree.size)
        while len(self._backlog) > MAX_BACKLOG:
            await self._applied.reached(self.applied + 1)
        await take_turn()

    async def _grow(self, entries: Sequence[Entry], after_batch: Callable[[], Awaitable[None]]) -> None:
        """Adds entries to the tree and to the batch, and awaits `after_batch` whenever that ends."""
        for entry in entries:
            if entry.kind in ERASURES and self._batch:
                self._end_batch()  # An erasure begins a batch: it depends on everything before it.
                await after_batch()
            self._check_follows(entry.index, entry.prev_hash)
            self.tree.append(leaf_hash(entry.leaf))
            log.debug("entry committed", extra={"index": entry.index, "kind": entry.kind, "term": entry.term})
            self._head = entry.hash
            self._batch.append(entry)
            self._batch_bytes += entry.size
            if entry.kind in URGENT or len(self._batch) == MAX_BATCH or self._batch_bytes >= MAX_BATCH_BYTES:
                self._end_batch()
                await after_batch()
        self._tell_grown()

    def _tell_grown(self) -> None:
        if count := self.tree.size - self.grown.index:
            self._on_grown(self._batch[-count:])
            self.grown.rise(self.tree.size)

    def _end_batch(self) -> None:
        """Makes a transaction of the batch."""
        if self._batch:
            self._tell_grown()
            self._backlog.append(_Transaction(self._batch, self.tree.completed_tiles()))
            self._batch = []
            self._batch_bytes = 0

    async def _apply_backlog(self) -> None:
        while self._backlog:
            await self._apply(self._backlog[0])
            self._backlog.popleft()

    async def _apply(self, transaction: _Transaction) -> None:
        """Writes the entries' rows, their tiles and the applied index to PostgreSQL, all in one transaction."""
        assert self._lane is not None
        entries = transaction.entries
        await asyncio.sleep(0)  # Lets this node send its checkpoint signature first, for which receipts wait.
        last = entries[-1].index
        # This statement comes first. It fails if another process has moved the applied index, so nothing applies twice.
        move: Statement = "select ledger_apply($1, $2)", (self.applied, last)
        tiles = [(_KEEP_TILE, tile) for tile in transaction.tiles]
        changes = await self._machine.apply(entries)
        await self._lane.run([move, *changes, *self._erasing(entries), *tiles])
        self._applied.rise(last)
        self._machine.applied(entries)
        log.debug("entries applied", extra={"first": entries[0].index, "last": self.applied})
        self._on_applied(entries)
        if self._resting is not None:
            self._resting.cancel()
        rest_s = BUSY_REST_S if len(entries) >= BUSY_BATCH else REST_S
        self._resting = asyncio.get_running_loop().call_later(rest_s, self._end_rest)

    def _end_rest(self) -> None:
        self._resting = None
        self._has_work.set()

    def _erasing(self, entries: Sequence[Entry]) -> Iterator[Statement]:
        """Yields the statements that delete the private parts that erasures name. A database trigger checks them."""
        for entry in entries:
            if entry.kind in ERASURES and (erased_parts := self._machine.erased(entry)):
                firsts, lasts, kinds, named = zip(*erased_parts, strict=True)
                runs = array("bigint", firsts), array("bigint", lasts), array("text", kinds)
                yield _NOTE_ERASED, (*runs, entry.index)
                yield _ERASE, (*runs, array("bytea", named))
                yield note_cleared({PRIVATE_TABLE: entry.index})

    async def reached(self, index: int) -> None:
        """Waits until everything up to `index` is applied here."""
        if self.applied < index:
            self._has_work.set()
            await self._applied.reached(index)

    async def close(self) -> None:
        for connection in (self._lane, self._reader):
            if connection is not None:
                await connection.close()
