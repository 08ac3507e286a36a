"""Reads every table of the schema, and compares each index with its table.

PostgreSQL verifies a page's checksum when it reads the page from the disk. It does not read again what it has cached,
so damage to the file of a cached page shows only after the page was evicted, or after a restart.
"""

from collections.abc import Collection
from decimal import Decimal

from psycopg import errors

from ....ledger.store.damage import CORRUPTION, IndexDamaged, StorageDamaged
from ....ledger.store.diagnosis import damage_in, reason_of, relation_named
from ...db.rows import Connection, select
from .indexes import THROUGH_INDEX, THROUGH_TABLE, Index, escaped, list_indexes

# The last column is false if the file of the TOAST index is gone, because even an empty index has one page.
_TABLES = """
select oid::regclass::text, reltoastrelid::regclass::text, indexrelid::regclass::text,
       pg_relation_size(indexrelid) is distinct from 0
from pg_class left join pg_index on indrelid = reltoastrelid
where relnamespace = quote_ident(current_schema())::regnamespace and relkind = 'r'
      and has_table_privilege(oid, 'select') order by relname"""
_ONE_SNAPSHOT = "set transaction isolation level repeatable read"
# A whole row is put together from all its values, so this also reads the long ones, through the TOAST index.
_WHOLE_ROWS = "sum(pg_column_size(stored))"
# Garbage with a right checksum causes internal errors of many kinds.
_UNREADABLE = (*CORRUPTION, errors.InternalError_)


class RelationCheck:
    """`recreated` lists the indexes that this pass has recreated already."""

    def __init__(self, connection: Connection, recreated: Collection[str] = ()) -> None:
        self._connection = connection
        self._recreated = recreated

    async def damages(self) -> list[StorageDamaged]:
        """Lists the damage up to the first error in each table. No temporary table may hide a real one."""
        damages: list[StorageDamaged] = []
        indexes = await list_indexes(self._connection)
        for table, toast, toast_index, has_toast_file in await select(self._connection, _TABLES):
            if not has_toast_file:
                damages.append(IndexDamaged(toast_index, "its file is missing or empty"))
            else:
                own_indexes = [index for index in indexes if index.table == table]
                damages += await self._damages_of(table, own_indexes, toast, toast_index)
        return damages

    async def _damages_of(
        self, table: str, indexes: list[Index], toast: str, toast_index: str | None
    ) -> list[StorageDamaged]:
        damages: list[StorageDamaged] = []
        suspect = table
        try:
            async with self._connection.transaction():
                sums = await self._read_table(table, indexes)
                await self._connection.execute(THROUGH_INDEX, prepare=False)
                for index, table_sum in zip(indexes, sums, strict=True):
                    suspect = index.name
                    if await index.differs(self._connection, table_sum):
                        damages.append(IndexDamaged(index.name, "it does not match its table"))
        except _UNREADABLE as error:
            reason = reason_of(error)
            # A long value seems to be missing if only the TOAST index lacks it, so the harmless remedy comes first.
            if toast_index and toast.removeprefix("pg_toast.") in reason.split() and toast_index not in self._recreated:
                suspect = toast_index
            else:
                suspect = await relation_named(self._connection, reason) or suspect
            damages.append(await damage_in(self._connection, suspect, reason))
        return damages

    async def _read_table(self, table: str, indexes: list[Index]) -> list[Decimal | None]:
        """Begins a snapshot, reads the table once, and returns the sum that each index must give."""
        await self._connection.execute(_ONE_SNAPSHOT + "; " + THROUGH_TABLE, prepare=False)
        expressions = ", ".join([*(index.table_sum for index in indexes), _WHOLE_ROWS])
        [sums] = await select(self._connection, escaped(f"select {expressions} from {table} as stored"))
        return list(sums[:-1])
