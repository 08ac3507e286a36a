"""Shares PostgreSQL's connections among a node's processes, and waits when none is free."""

import asyncio
import logging
from typing import Any

from psycopg import AsyncConnection, OperationalError

log = logging.getLogger("ballot.database")

START_CONNECTIONS = 8
"""How many the ledger process needs for the log and the tables. Its jobs can wait for theirs."""
LEDGER_CONNECTIONS = 29
"""How many it has open at most, when every job has work."""
SPARE_CONNECTIONS = 8
"""For the scrub, the purge, counts, backups and the operator's commands."""
RETRY_S = 0.5
ATTEMPTS_PER_WARNING = 120

_LIMIT = """
select least(
    current_setting('max_connections')::int
        - (select sum(setting::int)::int from pg_settings where name ~ '^(superuser_)?reserved_connections$'),
    (select nullif(rolconnlimit, -1) from pg_roles where rolname = session_user),
    (select nullif(datconnlimit, -1) from pg_database where datname = current_database()))"""


async def connections_for_workers(connection: AsyncConnection[Any]) -> int:
    """Returns how many connections the database has left for all HTTP workers together."""
    [(limit,)] = await (await connection.execute(_LIMIT)).fetchall()
    return int(limit) - LEDGER_CONNECTIONS - SPARE_CONNECTIONS


async def connect_patiently(dsn: str, **options: Any) -> AsyncConnection[Any]:
    """Opens a further connection of the ledger process, with autocommit, and tries until PostgreSQL accepts it.

    A refusal says nothing about the node's data. If the database is lost, the open connections show that.
    """
    attempts = 0
    while True:
        try:
            return await AsyncConnection.connect(dsn, autocommit=True, **options)
        except OperationalError as error:
            if attempts % ATTEMPTS_PER_WARNING == 0:
                log.warning("waiting for a connection to PostgreSQL", extra={"error": str(error)})
        attempts += 1
        await asyncio.sleep(RETRY_S)
