"""The queries that compare an index with its table, without `amcheck` and without a superuser.

The same rows are read through the table and through the index, and the sums of their hashes must agree. Each side has
two sums. The first covers the keys in the index's leaves. The second covers the rows that a search from the root finds
for each key, which tests the inner pages, the order of the keys and their pointers.
"""

from dataclasses import dataclass

THROUGH_TABLE = "set local enable_seqscan = on; set local enable_indexscan = off; set local enable_bitmapscan = off"
# PostgreSQL has no hints. But if it may not sort, and pays for each filter, an index is the best way to its own rows.
THROUGH_INDEX = """
set local enable_seqscan = off; set local enable_indexscan = on; set local enable_sort = off;
set local enable_incremental_sort = off; set local enable_hashagg = off; set local enable_memoize = off;
set local cpu_operator_cost = 1"""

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
    def table_sums(self) -> str:
        """Returns the two sums as expressions over the table. A key with a null cannot be searched for."""
        keys = ", ".join(self.keys)
        return f"""
            {_sum(keys)} filter (where {self.condition}),
            {_sum(f"ctid, {keys}")} filter (where {self.condition} and row({keys}) is not null)"""

    @property
    def query(self) -> str:
        """Returns the query for the same sums through the index. It takes no memory and no temporary files."""
        keys = ", ".join(self.keys)
        aliases = ", ".join(f"key_{position}" for position in range(len(self.keys)))
        rows = f"from {self.table} where {self.condition} and ({self.condition} or {_COSTLY_FILTER})"
        leaves = f"(select {keys} {rows} order by {keys}) as leaves ({aliases})"
        return f"""
            select (select {_sum(aliases)} from {leaves}), {_sum(f"pointer, {aliases}")}
            from (select {aliases}, count(*) from {leaves} group by {aliases}) as distinct_keys,
            lateral (select ctid as pointer {rows} and ({keys}) >= ({aliases})
                     order by {keys} limit distinct_keys.count) as search
            where row({aliases}) is not null"""

    def is_used_by(self, plan: str) -> bool:
        """Checks that the plan of `query` reads this index, and no other, in all three places."""
        return plan.count(f" using {self.name} on ") == 3


def _sum(values: str) -> str:
    # A record's hash is linear in those of its fields, so alone it would miss two rows that swapped a value.
    return f"sum(hashint8extended(hash_record_extended(row({values}), 0), 0))"
