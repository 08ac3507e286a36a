"""Replays entries into temporary tables, which hide the real ones of the same names from this session.

PostgreSQL keeps temporary tables out of the WAL and out of dumps, and drops them when the session ends. They are also
the only tables that a read-only session can write, so the scrub cannot change anything else.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from psycopg import AsyncRawCursor
from psycopg.adapt import Dumper
from psycopg.pq import Format

from ....ledger.format.entry import Entry
from ....ledger.store.absence import expected_parts
from ....ledger.store.lane import Statement, Value, array, encode
from ....ledger.store.table import bare_indexes
from ....ledger.store.vault import Vault
from ....voting.tables import TABLES
from ...db.rows import Connection, column
from ..runner import ProjectionRunner

REPLAYED = (*TABLES, "event_index", "skipped_entries", "ledger_tile")
MAX_LOST_PARTS = 10_000

# It lists the entries that were replayed without their private part.
_BARE_ENTRIES = "create temporary table bare_entries (index bigint primary key, kind text)"
_NOTE_BARE = "insert into bare_entries select * from unnest($1::bigint[], $2::text[])"
_KEEP_TILE = "insert into ledger_tile values ($1::bigint, $2, $3)"
# A part that was lost before `ledger_absent` existed is listed there, but rows show that the node once had it.
_LOST_EARLIER = """
select index from ledger_absent join bare_entries using (index) where index in (
    select address_at from {schema}.roll_tags union all select cast_at from {schema}.casts
    union all select unnest(array[address_at, password_at]) from {schema}.accounts) limit %s"""


@dataclass(slots=True)
class _Untyped:
    """A value of a `Statement`, whose type PostgreSQL infers."""

    value: Value


class _UntypedDumper(Dumper):
    format = Format.BINARY

    def dump(self, obj: _Untyped) -> bytes | None:
        return encode(obj.value)


class ScratchTables:
    """`schema` is where the real tables are."""

    def __init__(self, connection: Connection, schema: str, vault: Vault) -> None:
        self._connection = connection
        self._schema = schema
        self._runner = ProjectionRunner(vault)
        self._lost: list[int] = []
        connection.adapters.register_dumper(_Untyped, _UntypedDumper)

    async def create(self) -> None:
        """Creates the tables, and makes the session read-only."""
        for name in (*REPLAYED, "ledger_cleared"):
            await self._run((f"create temporary table {name} (like {self._schema}.{name} including all)", ()))
        await self._connection.execute(_BARE_ENTRIES)
        await self._connection.execute("set default_transaction_read_only = on")

    async def apply(self, entries: Sequence[Entry], tiles: Sequence[tuple[int, int, bytes]]) -> None:
        """Applies one batch, and stores the tiles of the Merkle tree that it completes."""
        await self._spare_signature_checks(entries)
        await self._run(*await self._runner.apply(self._connection, entries))
        await self._run(*((_KEEP_TILE, tile) for tile in tiles))
        if indexes := bare_indexes(entries):
            kinds = [entries[index - entries[0].index].kind for index in indexes]
            await self._run((_NOTE_BARE, (array("bigint", indexes), array("text", kinds))))
            if len(self._lost) < MAX_LOST_PARTS:
                self._lost += await expected_parts(self._connection, indexes)

    async def lost_parts(self) -> list[int]:
        """Lists the first entries whose private part this node has lost."""
        query = _LOST_EARLIER.format(schema=self._schema)
        return sorted([*self._lost, *await column(self._connection, query, (MAX_LOST_PARTS,))])

    async def _spare_signature_checks(self, entries: Sequence[Entry]) -> None:
        """Marks the ballots that the node accepted as verified, since their digests show that they are unchanged."""
        query = f"select index from {self._schema}.skipped_entries where index between %b and %b"
        skipped = set(await column(self._connection, query, (entries[0].index, entries[-1].index)))
        for check in self._runner.view.signature_checks:
            for entry in entries:
                if entry.private is not None and entry.index not in skipped:
                    check.trust_entry(entry)

    async def _run(self, *statements: Statement) -> None:
        async with AsyncRawCursor(self._connection) as cursor:
            for query, values in statements:
                await cursor.execute(query.encode(), [_Untyped(value) for value in values])
