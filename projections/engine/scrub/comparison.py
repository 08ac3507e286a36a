"""Compares the real tables with the scratch tables, inside one snapshot.

It compares sums of the rows' hashes. Unlike `except`, that takes no memory and writes no rows to temporary files.
"""

from collections.abc import Collection

from ....voting.state import Scope
from ....voting.tables import TABLES
from ...db.rows import Connection, column, quoted, select
from ...erasure.erasing import MAIL, OWN, ROLLS
from .scratch import REPLAYED

PERSONAL_TABLES = frozenset({"accounts", "roll_tags", "trustee_tags", "waiting_erasures", "mail", "redacted_copies"})
"""Whether an entry may change these depends on earlier private parts, which a replay lacks after an erasure."""
OUTLIVING_TABLES = frozenset({"casts", "mail", "redacted_copies"})
"""Their rows can outlive the private part that wrote them. For example, ballots are erased in several steps."""

SUM_QUERIES = {
    "franchises": """
        select election, weight, coalesce(decimals, 0), coalesce("group", ''), count(*) from {schema}.roll
        where weight is not null and guest is not true group by 1, 2, 3, 4""",
    "mail_counts": """
        select election, kind, coalesce(round, 0), state, count(*) from {schema}.mail
        where state is not null group by 1, 2, 3, 4""",
}
"""What the tables that triggers fill must contain."""

_CHECKSUM = "select count(*), sum(hashtextextended(stored::text, 0)) from ({}) as stored"
_HAS_ERASED = "select exists (select from bare_entries where kind = any(%s))"


class TableComparison:
    """`schema` is where the real tables are."""

    def __init__(self, connection: Connection, schema: str) -> None:
        self._connection = connection
        self._schema = schema

    async def differing_tables(self, *, with_private: bool) -> list[str]:
        """Lists the tables that differ. Those made of private parts are compared only `with_private`."""
        omitted = () if with_private else [name for name, table in TABLES.items() if table.scope is Scope.NODES]
        return [name for name in (*REPLAYED, *SUM_QUERIES) if name not in omitted and await self._differs(name)]

    async def unprovable_tables(self) -> Collection[str]:
        """Lists the tables in which a difference does not prove damage."""
        if any(await column(self._connection, "select inherited > 0 from ledger_projection")):
            return (*REPLAYED, *SUM_QUERIES)
        return PERSONAL_TABLES if any(await column(self._connection, _HAS_ERASED, ([*OWN, *ROLLS, *MAIL],))) else ()

    async def notices_canary(self) -> bool:
        """Changes a row of the scratch tables, and tells whether the comparison notices."""
        await self._connection.execute("update pg_temp.cluster_members set at = at + 1")
        return await self._differs("cluster_members")

    async def _differs(self, name: str) -> bool:
        actual = f"select * from {self._schema}.{name} as own {self._filter(name)}"
        expected = f"select * from pg_temp.{name} as own {self._filter(name)}"
        if name in SUM_QUERIES:
            expected = SUM_QUERIES[name].format(schema=self._schema)
        query = f"{_CHECKSUM.format(actual)} except {_CHECKSUM.format(expected)}"
        return bool(await select(self._connection, query))

    def _filter(self, name: str) -> str:
        """Returns the clause that leaves out the rows that only an erased private part could explain."""
        if name == "skipped_entries":
            return "where reason not in ('OthersAddress', 'UnsignedBallot')"
        if name not in OUTLIVING_TABLES:
            return ""
        key = TABLES[name].key
        return f"""where not exists (
            select from {self._schema}.{name} as live where live.at in (select index from bare_entries)
            and ({quoted(key)}) = ({", ".join(f"own.{part}" for part in key)}))"""
