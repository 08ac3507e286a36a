"""Compares an index with its table, without `amcheck` and without a superuser.

The keys and the rows' positions are read through the table and through the index, and the sums of their hashes must
agree. That covers the index's leaves. Its inner pages are tested by searching for keys from the root.
"""

from dataclasses import dataclass
from decimal import Decimal

from ...db.rows import Connection, column, select

SEARCHED_SHARE = 1 / 16
"""A search for every key would double the cost. This share still visits a leaf several times."""

THROUGH_TABLE = """
set local enable_seqscan = on; set local enable_indexscan = off; set local enable_bitmapscan = off;
set local jit = off; set local max_parallel_workers_per_gather = 0"""
# PostgreSQL has no hints. But if it may not sort, and pays for each filter, an index is the best way to its own rows.
THROUGH_INDEX = """
set local enable_seqscan = off; set local enable_indexscan = on; set local enable_sort = off;
set local enable_incremental_sort = off; set local cpu_operator_cost = 1"""

_INDEXES = """
select indrelid::regclass::text, indexrelid::regclass::text, coalesce(pg_get_expr(indpred, indrelid), 'true'),
       array(select pg_get_indexdef(indexrelid, position, false) from generate_series(1, indnkeyatts) as position)
from pg_index join pg_class on oid = indexrelid
where relnamespace = quote_ident(current_schema())::regnamespace and indisvalid order by relname"""
# It is never evaluated. Only an index whose own condition implies the filter is spared its estimated cost.
_COSTLY_FILTER = "to_tsvector('simple', ctid::text) is null"


@dataclass(frozen=True)
class Index:
    """All fields are SQL from PostgreSQL's catalogue. `condition` selects the rows of a partial index."""

    table: str
    name: str
    condition: str
    keys: list[str]

    @property
    def table_sum(self) -> str:
        """Returns the sum as an expression over the table."""
        return f"sum({_hash(', '.join(self.keys))} + hashtid(ctid)) filter (where {self.condition})"

    @property
    def query(self) -> str:
        """Returns the query for the same sum through the index, and for the number of searches that went astray.

        It takes no memory and no temporary files. A key with a null cannot be searched for.
        """
        keys = ", ".join(self.keys)
        aliases = ", ".join(f"key_{position}" for position in range(len(self.keys)))
        rows = f"from {self.table} where {self.condition} and ({self.condition} or {_COSTLY_FILTER})"
        pointers = f"select sum(hashtid(ctid)) from (select ctid {rows} order by {keys}) as pointers"
        search = f"select {keys} {rows} and ({keys}) >= ({aliases}) order by {keys} limit 1"
        return f"""
            select sum({_hash(aliases)}) + ({pointers}), count(case
                when random() >= {SEARCHED_SHARE} or not row({aliases}) is not null then null
                when (({aliases}) = ({search})) is not true then 1 end)
            from (select {keys} {rows} order by {keys}) as leaves ({aliases})"""

    async def is_planned(self, connection: Connection) -> bool:
        """Checks that PostgreSQL would read this index, and no other, in all three places of `query`."""
        plan = await column(connection, escaped(f"explain {self.query}"))
        return sum(f" using {self.name} on " in step for step in plan) == 3

    async def differs(self, connection: Connection, table_sum: Decimal | None) -> bool:
        """Compares the index with the sum of its table, under the settings `THROUGH_INDEX`.

        An index that the query cannot use, such as an operator's hash index, is left out. Each search might read the
        whole table instead, unless there is nothing to search for.
        """
        if table_sum is not None and not await self.is_planned(connection):
            return False
        return await select(connection, escaped(self.query)) != [(table_sum, 0)]


async def list_indexes(connection: Connection) -> list[Index]:
    return [Index(*row) for row in await select(connection, _INDEXES)]


def escaped(query: str) -> str:
    """Keeps a percent sign in an index's definition from being taken for the place of a value."""
    return query.replace("%", "%%")


def _hash(values: str) -> str:
    # A record's hash is linear in those of its fields, so alone it would miss two rows that swapped a value.
    return f"hashint4(hash_record(row({values})))::bigint"
