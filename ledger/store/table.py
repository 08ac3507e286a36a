"""The log in PostgreSQL. There is one writer, and each write is one transaction (rules R1, R3 and R7 in
docs/develop/architecture.md).
"""

import asyncio
import logging
from collections.abc import Sequence
from itertools import pairwise
from typing import Any, cast

import psycopg
from psycopg import AsyncConnection, sql

from ..format.entry import SALT_BYTES, Entry, EntryError, check_link, parse
from ..format.frame import u64
from ..format.members import ANNOUNCED, CONF_KINDS
from ..raft.log import Durable
from ..raft.messages import Conf, HardState, Record, Write
from ..turns import in_turns
from .lane import Lane, Statement, array
from .statefile import UNKNOWN, StateFile
from .takeover import WRITER_LOCK, take_over
from .vault import Vault, VaultError

log = logging.getLogger("ballot.table")

REQUIRED_SETTINGS = {"fsync": "on", "full_page_writes": "on", "synchronous_commit": "on"}
MAX_READ_ENTRIES, MAX_READ_BYTES = 1000, 1 << 20

_WRITE = "select ledger_write($1,$2,$3,$4,$5,$6,$7,$8,$9,$10,$11,$12,$13)"
_TERMS = """
with recursive run as (
    (select term, index from ledger_entry order by term, index limit 1)
    union all
    select following.* from run, lateral (
        select term, index from ledger_entry where term > run.term order by term, index limit 1) as following
) select index, term from run order by index"""
_READ = """
select header, public, sealed from (
    select entry.index, header, public, sealed, sum(octet_length(header) + octet_length(public)
        + coalesce(octet_length(sealed), 0)) over (order by entry.index) as bytes
    from ledger_entry as entry left join ledger_private using (index)
    where entry.index between %b and %b) as entry
where bytes <= %b or index = %b order by index"""

_READ_SOME = """
select entry.header, entry.public, private.sealed from ledger_entry as entry
left join ledger_private as private using (index)
where entry.index = any(%b::bigint[]) order by entry.index"""
_READ_PRIVATE = _READ_SOME.replace("left join", "join")
_KEEP_PRIVATE = """
insert into ledger_private select * from unnest(%b::bigint[], %b::bytea[]) on conflict do nothing returning index"""
# The kinds are written out, so that PostgreSQL uses the index ledger_entry_members.
_CONFS = (
    f"select header, public from ledger_entry where kind in ({', '.join(map(repr, sorted(CONF_KINDS)))}) order by index"
)
_KEEP_VERSION = """
insert into ledger_version values (%b, %b) on conflict (node) do update set version = excluded.version returning node"""
_ANNOUNCEMENTS = f"select header, public from ledger_entry where kind = '{ANNOUNCED}' order by index"


class UnsafeDatabase(Exception):
    """With these settings PostgreSQL could lose data after a COMMIT."""


class LogTable:
    """Call `open()` once. Then one task may call `write`, and any task `read`."""

    def __init__(self, dsn: str, vault: Vault) -> None:
        self._dsn, self._vault = dsn, vault
        self._writer: Lane | None = None
        self._reader: AsyncConnection[Any] | None = None
        self._reading = asyncio.Lock()
        self.epoch = 0

    async def open(self) -> Durable:
        """Stops every other writer, then reads where the log ends. Raises UnsafeDatabase, EntryError (the newest
        entries are damaged), psycopg.Error.
        """
        writer = await AsyncConnection.connect(self._dsn, autocommit=True)
        self._writer = Lane(writer)
        await self.open_to_read()
        await self._check_settings(writer)
        await take_over(writer, WRITER_LOCK)
        # This comes before reading. Even if the lock fails, an older writer cannot write any more.
        self.epoch = (await self._one(writer, "update ledger_state set epoch = epoch + 1 returning epoch"))[0]
        return await self._read_durable()

    async def open_to_read(self) -> None:
        """Instead of `open`, beside a running node."""
        self._reader = await AsyncConnection.connect(self._dsn, autocommit=True, prepare_threshold=0)

    async def close(self) -> None:
        for connection in (self._writer, self._reader):
            if connection is not None:
                await connection.close()

    async def _check_settings(self, writer: AsyncConnection[Any]) -> None:
        for name, wanted in REQUIRED_SETTINGS.items():
            row = await self._one(writer, sql.SQL("show {}").format(sql.Identifier(name)))
            if row[0] != wanted:
                raise UnsafeDatabase(f"PostgreSQL runs with {name} = {row[0]}; the ledger needs {name} = {wanted}")

    async def _read_durable(self) -> Durable:
        term, vote, commit = await self._one(self._reader, "select term, vote, commit from ledger_state")
        (last,) = await self._one(self._reader, "select coalesce(max(index), 0) from ledger_entry")
        terms = await self._all(self._reader, _TERMS)
        tail: list[Entry] = []
        first = max(1, min(commit, last))
        while last and first <= last:
            batch = await self.read(first, last)
            if not batch or batch[0].index != first:
                raise EntryError(f"entry {first} is missing from the log")
            tail += batch
            first = batch[-1].index + 1
        for before, entry in pairwise(tail):
            check_link(before, entry)
        return Durable(HardState(term, vote, commit), terms, await self._confs(), tail)

    async def _confs(self) -> list[tuple[int, Conf]]:
        rows = await self._all(self._reader, _CONFS)
        entries = [parse(header, public) for header, public in rows]
        return [(entry.index, entry.conf) for entry in entries if entry.conf is not None]

    async def write(self, write: Write) -> None:
        """Carries out one Write. After any exception the process must end (rule R3 in docs/develop/architecture.md)."""
        assert self._writer is not None
        await self._writer.run([self._statement(write)])

    def _statement(self, write: Write) -> Statement:
        entries = cast(Sequence[Entry], write.entries)
        private = [entry for entry in entries if entry.private is not None]
        hard = write.hard
        return _WRITE, (
            self.epoch,
            hard.term,
            hard.vote,
            hard.commit,
            write.truncate_from,
            write.sync,
            array("bigint", [entry.index for entry in entries]),
            array("bigint", [entry.term for entry in entries]),
            array("text", [entry.kind for entry in entries]),
            array("bytea", [entry.header for entry in entries]),
            array("bytea", [entry.public for entry in entries]),
            array("bigint", [entry.index for entry in private]),
            array("bytea", [self._seal(entry) for entry in private]),
        )

    async def recover(self, write: Write, checkpoint: int) -> None:
        """Carries out the write of a recovery. Removes checkpoints above `checkpoint`: that part is lost."""
        assert self._writer is not None
        forget = "delete from ledger_checkpoint where size > $1"
        await self._writer.run([(forget, (checkpoint,)), self._statement(write)])

    async def read(
        self, first: int, last: int, limit: int = MAX_READ_ENTRIES, max_bytes: int = MAX_READ_BYTES
    ) -> list[Entry]:
        """Entries `first` to `last`, but at most `limit` of them, and at most `max_bytes` together (one entry always
        comes).

        Private parts are decrypted, if they still exist.
        """
        values = (first, min(last, first + limit - 1), max_bytes, first)
        rows = await self._all(self._reader, _READ, values)
        return await in_turns(self._open, rows)

    async def read_some(self, indexes: Sequence[int]) -> list[Entry]:
        """The entries at `indexes`, sorted, as `read` returns them."""
        rows = await self._all(self._reader, _READ_SOME, (list(indexes),))
        return await in_turns(self._open, rows)

    async def read_intact(self, indexes: Sequence[int]) -> list[Entry]:
        """Reads like `read_some`, but leaves out any private part that cannot be decrypted."""
        rows = await self._all(self._reader, _READ_SOME, (list(indexes),))
        return await in_turns(self._open_intact, rows)

    async def read_private(self, indexes: Sequence[int]) -> list[Entry]:
        """Those of the entries that still have a private part, sorted."""
        rows = await self._all(self._reader, _READ_PRIVATE, (list(indexes),))
        return await in_turns(self._open, rows)

    async def keep_private(self, entries: Sequence[Entry]) -> None:
        """Stores the private parts of committed entries that came without them."""
        values = [entry.index for entry in entries], [self._seal(entry) for entry in entries]
        await self._all(self._reader, _KEEP_PRIVATE, values)

    async def announcements(self) -> list[Entry]:
        """Every change of members that was announced."""
        return [parse(header, public) for header, public in await self._all(self._reader, _ANNOUNCEMENTS)]

    async def versions(self) -> dict[int, int]:
        """The version that each peer has announced."""
        return dict(await self._all(self._reader, "select node, version from ledger_version"))

    async def keep_version(self, node: int, version: int) -> None:
        await self._all(self._reader, _KEEP_VERSION, (node, version))

    def _seal(self, entry: Entry) -> bytes:
        return self._vault.seal(entry.salt + (entry.private or b""), u64(entry.index) + entry.private_digest)

    def _open(self, row: tuple[bytes, bytes, bytes | None]) -> Entry:
        header, public, sealed = row
        entry = parse(header, public)
        if sealed is None:
            return entry
        plain = self._vault.open(sealed, u64(entry.index) + entry.private_digest)
        return parse(header, public, plain[SALT_BYTES:], plain[:SALT_BYTES])

    def _open_intact(self, row: tuple[bytes, bytes, bytes | None]) -> Entry:
        try:
            return self._open(row)
        except VaultError:
            header, public, _ = row
            return parse(header, public)

    async def _all(self, connection: Any, query: Any, values: Sequence[Any] = ()) -> list[Any]:
        async with self._reading:
            cursor = await connection.execute(query, values, binary=True)
            return cast(list[Any], await cursor.fetchall())

    async def _one(self, connection: Any, query: Any, values: Sequence[Any] = ()) -> Any:
        return (await self._all(connection, query, values))[0]


async def open_held(table: LogTable, state_file: StateFile) -> tuple[Durable, int]:
    """Opens the table and compares it with the state file. Also returns how often the node has started. Raises Amnesia
    and what `open` does.
    """
    durable = await table.open()
    for entry in await table.read_some([state_file.state.last_index]):
        state_file.compare(entry.index, entry.hash)
    hard = durable.hard
    return durable, state_file.begin(hard.term, hard.vote, *place(durable.tail))


def place(entries: Sequence[Record]) -> tuple[int, bytes]:
    """Index and hash of the last of them."""
    return (entries[-1].index, cast(Entry, entries[-1]).hash) if entries else (0, UNKNOWN)


def install_genesis(dsn: str, genesis: Entry) -> None:
    """Writes the genesis into an empty log. Raises UnsafeDatabase if the log begins otherwise."""
    with psycopg.connect(dsn) as connection:
        row = connection.execute("select header from ledger_entry where index = 1").fetchone()
        if row is not None:
            if row[0] != genesis.header:
                raise UnsafeDatabase("this database belongs to another ledger: its first entry differs")
            return
        connection.execute(
            "insert into ledger_entry (index, term, kind, header, public) values (1, 0, %s, %s, %s)",
            (genesis.kind, genesis.header, genesis.public),
        )
        connection.execute("update ledger_state set commit = 1")
