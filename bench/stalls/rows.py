"""Counts the rows that each query of a real node touches, from the plans that PostgreSQL's auto_explain logs."""

import json
import re
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, contextmanager
from typing import NamedTuple

from psycopg import AsyncConnection

from ballot.local.cluster import Cluster
from ballot.local.embedded import EmbeddedPostgres
from ballot.local.programs import system_postgres
from bench.stalls.actions import Action
from tests.support.plans import rows_touched
from tests.support.shortcuts import shortcuts
from tests.support.town import CROWDED, PUBLIC, Town

MISSING = "auto_explain comes with the system's PostgreSQL: on Debian, apt-get install postgresql"
SETTINGS = """
autovacuum_naptime = 1d
shared_preload_libraries = auto_explain
auto_explain.log_min_duration = 0
auto_explain.log_analyze = on
auto_explain.log_timing = off
auto_explain.log_settings = on
auto_explain.log_nested_statements = on
auto_explain.log_format = json
"""
_PLAN = re.compile(rb"^\t\{\n.*?^\t\}$", re.M | re.S)


class Query(NamedTuple):
    """`blocks_log`: it decides on commands or applies entries, so every ballot waits for it."""

    rows: int
    text: str
    blocks_log: bool
    action: Action


class RowMeter:
    def __init__(self, town: Town) -> None:
        self.town, self.queries = town, list[Query]()
        self._log = town.cluster.nodes[0].folder / "postgres" / "postgresql.log"
        self._offset = self._log.stat().st_size

    @asynccontextmanager
    async def __call__(self, action: Action) -> AsyncIterator[None]:
        """A background job's queries count for whichever action is under way.

        The first election has no statistics, as on a new server. Later ones have statistics that know only the first.
        """
        if action.operation == "draftSecondRound":
            async with await AsyncConnection.connect(self.town.cluster.nodes[0].settings.dsn) as connection:
                await connection.execute("analyze")
        yield
        self.queries += self._new_queries(action)

    def worst(self, *, blocks_log: bool) -> list[Query]:
        """The worst run of each query, the most rows first."""
        by_text = {query.text: query for query in sorted(self.queries) if query.blocks_log == blocks_log}
        return sorted(by_text.values(), reverse=True)

    def _new_queries(self, action: Action) -> Iterator[Query]:
        with self._log.open("rb") as log:
            start = log.seek(self._offset)
            for logged in _PLAN.finditer(log.read()):
                self._offset, plan = start + logged.end(), json.loads(logged[0])
                text = " ".join(plan["Query Text"].split())
                blocks_log = "enable_hashjoin" in plan.get("Settings", ()) or plan["Plan"]["Node Type"] == "ModifyTable"
                yield Query(rows_touched(plan["Plan"]), text, blocks_log, action)


@contextmanager
def explaining_node(*settings: str) -> Iterator[RowMeter]:
    """One node whose database logs the plan of every query, and has these further `settings`."""
    town = Town(Cluster.temporary(nodes=1, settings=PUBLIC | CROWDED | shortcuts()))
    try:
        home, version = town.cluster.folder / "node1" / "postgres", max(system_postgres())
        home.parent.mkdir(mode=0o711)
        database = EmbeddedPostgres(home, lambda: version)
        database.start()
        database.stop()
        (home / f"pg{version}" / "postgresql.auto.conf").write_text(SETTINGS + "\n".join(settings))
        town.start()
        yield RowMeter(town)
    finally:
        town.stop()
