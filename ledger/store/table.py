"""The log in PostgreSQL. There is one writer, and each write is one transaction (rules R1, R3 and R7 in
docs/develop/architecture.md).
"""

import asyncio
import logging
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager, suppress
from itertools import pairwise
from typing import Any, cast

import psycopg
from psycopg import AsyncConnection, sql

from ..format.entry import Entry, EntryError, check_link, parse, prev_hash_of
from ..format.members import ANNOUNCED, CONF_KINDS
from ..raft.log import Durable
from ..raft.messages import Conf, HardState, Record, Write
from ..turns import in_turns
from .absence import expected_parts, unerased_parts
from .damage import CORRUPTION, RESYNC, LogDamaged, StorageDamaged, damaged_entry, record_damage
from .diagnosis import diagnose
from .lane import Lane, Statement, array
from .statefile import UNKNOWN, ForeignData, StateFile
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
_COLUMNS = "index, header, public, sealed, (select header from ledger_entry where index = entry.index + 1)"
_READ = f"""
select {_COLUMNS} from (
    select entry.index, header, public, sealed, sum(octet_length(header) + octet_length(public)
        + coalesce(octet_length(sealed), 0)) over (order by entry.index) as bytes
    from ledger_entry as entry left join ledger_private using (index)
    where entry.index between %b and %b) as entry
where bytes <= %b or index = %b order by index"""

_READ_SOME = f"""
select {_COLUMNS} from ledger_entry as entry left join ledger_private using (index)
where entry.index = any(%b::bigint[]) order by entry.index"""
_READ_PRIVATE = _READ_SOME.replace("left join", "join")
_NEWEST_PRIVATE = "select index from ledger_private order by index desc limit 8"
# The applier locks this row first, so no erasure comes between the check for one and the write.
_BEGIN_REPAIR = "select set_config('ballot.verified_parts', 'on', true) from ledger_applied for share"
_KEEP_PRIVATE = """
with received as (delete from ledger_absent where index = any(%(indexes)b::bigint[]))
insert into ledger_private select * from unnest(%(indexes)b::bigint[], %(parts)b::bytea[])
on conflict (index) do update set sealed = excluded.sealed"""
_NOTE_ABSENT = "insert into ledger_absent select unnest($1::bigint[]) on conflict do nothing"
# The kinds are written out, so that PostgreSQL uses the index ledger_entry_members.
_CONFS = f"select index from ledger_entry where kind in ({', '.join(map(repr, sorted(CONF_KINDS)))})"
_KEEP_VERSION = """
insert into ledger_version values (%b, %b) on conflict (node) do update set version = excluded.version returning node"""
_ANNOUNCEMENTS = f"select index from ledger_entry where kind = '{ANNOUNCED}'"

_Row = tuple[int, bytes, bytes, bytes | None, bytes | None]
"""An entry's index, header, public part and sealed private part, and the header of the next entry."""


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
        self.unreadable = 0  # In a drill: the entry whose private part counts as damaged until it is replaced.

    async def open(self) -> Durable:
        """Stops every other writer, then reads where the log ends. Raises UnsafeDatabase, LogDamaged (the newest
        entries or a change of members), VaultError, psycopg.Error.
        """
        writer = await AsyncConnection.connect(self._dsn, autocommit=True)
        self._writer = Lane(writer)
        await self.open_to_read()
        await self._check_settings(writer)
        await take_over(writer, WRITER_LOCK)
        # This comes before reading. Even if the lock fails, an older writer cannot write any more.
        self.epoch = (await self._one(writer, "update ledger_state set epoch = epoch + 1 returning epoch"))[0]
        await self.check_data_key()
        return await self._read_durable()

    async def open_to_read(self) -> None:
        """Instead of `open`, beside a running node."""
        self._reader = await AsyncConnection.connect(self._dsn, autocommit=True, prepare_threshold=0)

    async def close(self) -> None:
        for connection in (self._writer, self._reader):
            if connection is not None:
                await connection.close()

    async def require_owner(self, node: int) -> None:
        """Raises ForeignData if another node was the last to start on this database."""
        (owner,) = await self._one(self._reader, "select node from ledger_state")
        if owner not in (0, node):
            raise ForeignData("the database", owner, node)

    async def keep_owner(self, node: int) -> None:
        await self._all(self._reader, "update ledger_state set node = %b returning node", (node,))

    async def _check_settings(self, writer: AsyncConnection[Any]) -> None:
        for name, wanted in REQUIRED_SETTINGS.items():
            row = await self._one(writer, sql.SQL("show {}").format(sql.Identifier(name)))
            if row[0] != wanted:
                raise UnsafeDatabase(f"PostgreSQL runs with {name} = {row[0]}; the ledger needs {name} = {wanted}")

    async def check_data_key(self) -> None:
        """Raises VaultError if the newest private parts all fail, so that a wrong key is not mistaken for damage."""
        indexes = [index for (index,) in await self._all(self._reader, _NEWEST_PRIVATE)]
        if len(indexes) > 1 and not await self.read_private(indexes):
            raise VaultError("none of the newest private parts opens under this data key: check the secret data_key")

    async def _read_durable(self) -> Durable:
        term, vote, commit = await self._one(self._reader, "select term, vote, commit from ledger_state")
        (last,) = await self._one(self._reader, "select coalesce(max(index), 0) from ledger_entry")
        terms = await self._all(self._reader, _TERMS)
        tail: list[Entry] = []
        first = max(1, min(commit, last))
        while last and first <= last:
            tail += await self.read_batch(first, last)
            first = tail[-1].index + 1
        for before, entry in pairwise(tail):
            try:
                check_link(before, entry)
            except EntryError as error:
                raise damaged_entry(entry.index, str(error)) from error
        return Durable(HardState(term, vote, commit), terms, await self._confs(), tail)

    async def _confs(self) -> list[tuple[int, Conf]]:
        return [(entry.index, entry.conf) for entry in await self.memberships() if entry.conf is not None]

    async def _read_listed(self, query: str) -> list[Entry]:
        rows = await self._all(
            self._reader, _READ_SOME, ([index for (index,) in await self._all(self._reader, query)],)
        )
        return [_parse_row(row) for row in rows]

    async def write(self, write: Write) -> None:
        """Carries out one Write. After any exception the process must end (rule R3 in docs/develop/architecture.md)."""
        assert self._writer is not None
        statements = [self._statement(write)]
        if absent := bare_indexes(cast(Sequence[Entry], write.entries)):
            statements.append((_NOTE_ABSENT, (array("bigint", absent),)))
        await self._writer.run(statements)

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
            array("bytea", [self._vault.seal_private(entry) for entry in private]),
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

        Private parts are decrypted, if they still exist. A running node reads through `PrivateParts` instead.
        """
        values = (first, min(last, first + limit - 1), max_bytes, first)
        rows = await self._all(self._reader, _READ, values)
        return await in_turns(self._open, [row[1:4] for row in rows])

    async def read_batch(
        self, first: int, last: int, limit: int = MAX_READ_ENTRIES, max_bytes: int = MAX_READ_BYTES
    ) -> list[Entry]:
        """Reads as many entries as `read`, with the checks of `read_intact`. Raises LogDamaged."""
        rows = await self._all(self._reader, _READ, (first, min(last, first + limit - 1), max_bytes, first))
        return await self._verify(range(first, first + max(len(rows), 1)), rows)

    async def read_intact(self, indexes: Sequence[int]) -> list[Entry]:
        """Reads these entries, sorted, and leaves out any private part that cannot be decrypted.

        Raises LogDamaged if an entry is missing, or does not match its header or the next entry.
        """
        return await self._verify(indexes, await self._all(self._reader, _READ_SOME, (list(indexes),)))

    async def _verify(self, indexes: Sequence[int], rows: Sequence[_Row]) -> list[Entry]:
        if missing := set(indexes) - {row[0] for row in rows}:
            raise damaged_entry(min(missing), "it is missing")
        return await in_turns(self._open_intact, rows)

    async def read_private(self, indexes: Sequence[int]) -> list[Entry]:
        """Reads those of the entries that have a readable private part, sorted."""
        rows = await self._all(self._reader, _READ_PRIVATE, (list(indexes),))
        return [entry for entry in await in_turns(self._try_open, rows) if entry]

    async def unerased_parts(self, indexes: Sequence[int]) -> dict[int, bool]:
        """Returns those of the entries whose private part is not erased, and whether this node ever had it."""
        async with self._using(self._reader) as connection:
            return await unerased_parts(connection, indexes)

    async def absent_parts(self, after: int) -> list[int]:
        """Lists the next applied entries that came without their private part, and still lack it."""
        query = """select index from ledger_absent
            where index > %b and index <= (select index from ledger_applied) order by index limit %b"""
        return [index for (index,) in await self._all(self._reader, query, (after, MAX_READ_ENTRIES))]

    async def damaged_parts(self, entries: Sequence[Entry]) -> list[int]:
        """Returns the indexes of the entries that were read without a private part which this node must have."""
        if not (indexes := bare_indexes(entries)):
            return []
        async with self._using(self._reader) as connection:
            return await expected_parts(connection, indexes)

    async def keep_private(self, entries: Sequence[Entry]) -> None:
        """Stores the verified private parts of committed entries, in place of damaged ones, unless they are erased."""
        async with self._using(self._reader) as connection, connection.transaction():
            await connection.execute(_BEGIN_REPAIR)
            unerased = await unerased_parts(connection, [entry.index for entry in entries])
            parts = {entry.index: self._vault.seal_private(entry) for entry in entries if entry.index in unerased}
            await connection.execute(_KEEP_PRIVATE, {"indexes": [*parts], "parts": [*parts.values()]})
        if self.unreadable in parts:
            self.unreadable = 0

    async def keep_damage(self, damage: StorageDamaged) -> None:
        async with self._using(self._reader) as connection:
            await record_damage(connection, damage)

    async def memberships(self) -> list[Entry]:
        """Reads the genesis and every change of members. Raises LogDamaged."""
        return await self._read_listed(_CONFS)

    async def announcements(self) -> list[Entry]:
        """Every change of members that was announced."""
        return await self._read_listed(_ANNOUNCEMENTS)

    async def versions(self) -> dict[int, int]:
        """The version that each peer has announced."""
        return dict(await self._all(self._reader, "select node, version from ledger_version"))

    async def keep_version(self, node: int, version: int) -> None:
        await self._all(self._reader, _KEEP_VERSION, (node, version))

    def _open(self, row: tuple[bytes, bytes, bytes | None]) -> Entry:
        header, public, sealed = row
        entry = parse(header, public)
        return entry if sealed is None else self._vault.open_private(entry, sealed)

    def _try_open(self, row: _Row) -> Entry | None:
        with suppress(VaultError, EntryError):
            if (entry := self._open(row[1:4])).index == row[0]:
                return entry
        return None

    def _open_intact(self, row: _Row) -> Entry:
        entry = (None if row[0] == self.unreadable else self._try_open(row)) or _parse_row(row)
        if _contradicts(row[-1], entry):
            raise damaged_entry(entry.index, f"entry {entry.index + 1}: chain broken")
        return entry

    @asynccontextmanager
    async def _using(self, connection: Any) -> AsyncIterator[AsyncConnection[Any]]:
        async with self._reading:
            try:
                yield connection
            except CORRUPTION as error:
                if isinstance(damage := await diagnose(connection, error), LogDamaged):
                    raise damage from error
                raise  # The log is sound, so the caller may repair it.

    async def _all(self, connection: Any, query: Any, values: Sequence[Any] = ()) -> list[Any]:
        async with self._using(connection):
            cursor = await connection.execute(query, values, binary=True)
            return cast(list[Any], await cursor.fetchall())

    async def _one(self, connection: Any, query: Any, values: Sequence[Any] = ()) -> Any:
        if rows := await self._all(connection, query, values):
            return rows[0]
        raise LogDamaged("this node's term and vote are missing from its database")


def _parse_row(row: _Row) -> Entry:
    """Returns the entry without its private part. Raises LogDamaged."""
    index, header, public, _, _ = row
    try:
        entry = parse(header, public)
    except EntryError as error:
        raise damaged_entry(index, str(error)) from error
    if entry.index != index:
        raise damaged_entry(index, f"it has the header of entry {entry.index}")
    return entry


def _contradicts(next_header: bytes | None, entry: Entry) -> bool:
    """Whether the next entry has another hash of this one. If that entry is unreadable, the damage is its own."""
    try:
        return next_header is not None and prev_hash_of(next_header) != entry.hash
    except EntryError:
        return False


def bare_indexes(entries: Sequence[Entry]) -> list[int]:
    """Returns the indexes of the entries that lack their private part."""
    return [entry.index for entry in entries if entry.private is None and entry.private_digest]


async def open_held(table: LogTable, state_file: StateFile) -> tuple[Durable, int]:
    """Opens the table and compares it with the state file. Also returns how often the node has started. Raises Amnesia
    and what `open` does.
    """
    durable = await table.open()
    state = state_file.state
    if state.incarnation:  # A node that has promised nothing may begin with any copy.
        await table.require_owner(state.node)
    if 0 < state_file.state.last_index <= place(durable.tail)[0]:
        [entry] = await table.read_intact([state_file.state.last_index])
        state_file.compare(entry.index, entry.hash)
    hard = durable.hard
    incarnation = state_file.begin(hard.term, hard.vote, *place(durable.tail))
    await table.keep_owner(state.node)
    return durable, incarnation


def place(entries: Sequence[Record]) -> tuple[int, bytes]:
    """Index and hash of the last of them."""
    return (entries[-1].index, cast(Entry, entries[-1]).hash) if entries else (0, UNKNOWN)


def install_genesis(dsn: str, genesis: Entry) -> None:
    """Writes the genesis into an empty log. Raises UnsafeDatabase if the log begins otherwise."""
    with psycopg.connect(dsn) as connection:
        row = connection.execute("select header from ledger_entry where index = 1").fetchone()
        if row is not None:
            if row[0] != genesis.header:
                raise UnsafeDatabase(
                    f"this database belongs to another ledger: its first entry differs. If it is damaged, {RESYNC}"
                )
            return
        connection.execute(
            "insert into ledger_entry (index, term, kind, header, public) values (1, 0, %s, %s, %s)",
            (genesis.kind, genesis.header, genesis.public),
        )
        connection.execute("update ledger_state set commit = 1 where commit = 0")
