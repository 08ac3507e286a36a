"""Starts the ledger process afresh without ending it, which is how it reconnects to its database.

PostgreSQL may have crashed, or been replaced, while the connection was lost. So nothing in memory can be relied on, and
the checks of a start must run again (rules R4 and R7 in docs/develop/architecture.md).
"""

import logging
import os
import re
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from typing import Any, NoReturn

import psycopg

from ..ledger.store.connections import RETRY_S, START_CONNECTIONS
from ..ledger.store.damage import CORRUPTION
from ..ledger.store.lane import with_options
from ..ledger.store.outages import is_connection_lost

log = logging.getLogger("ballot.node.run")

# A failed attempt to connect has no SQLSTATE.
_FULL = re.compile("too many (clients|connections)|connection slots are reserved")
_LOST_EPOCH = "LEDGER_LOST_EPOCH"


class DatabaseLost(Exception):
    """A connection to PostgreSQL broke. `epoch` is the one under which this process wrote the log, or 0 before that."""

    def __init__(self, epoch: int) -> None:
        super().__init__("a connection to PostgreSQL is lost")
        self.epoch = epoch


class TakenOver(Exception):
    """A newer process of this node writes the log now (rule R1)."""


def start_again() -> NoReturn:
    logging.shutdown()
    os.execv(sys.executable, sys.orig_argv)


def reconnect(error: BaseException, epoch: int) -> NoReturn:
    """`epoch` is the highest that this process may have taken."""
    log.error("a connection to PostgreSQL is lost: starting again", extra={"error": repr(error.__cause__ or error)})
    os.environ[_LOST_EPOCH] = str(epoch)
    start_again()


@contextmanager
def reconnecting(epoch: int) -> Iterator[None]:
    """For the steps of a start, all of which can be repeated."""
    try:
        yield
    except Exception as error:
        if is_connection_lost(error):
            reconnect(error, epoch)
        raise


def await_database(dsn: str) -> int:
    """Returns the epoch of the log's last writer. Raises TakenOver.

    It waits after `reconnect`, and while the database is full. Otherwise it raises psycopg.OperationalError, because
    the settings may be wrong.
    """
    own_epoch = os.environ.pop(_LOST_EPOCH, "")
    epoch = _await_epoch(dsn, was_connected=bool(own_epoch))
    if own_epoch and epoch > int(own_epoch):
        raise TakenOver("another process has taken over this node's database, so this one ends")
    return epoch


def _await_epoch(dsn: str, *, was_connected: bool) -> int:
    reported = ""
    while True:
        try:
            with psycopg.connect(dsn, autocommit=True) as connection:
                _warn_of_pooler(connection)
                _try_connections(dsn)
                return _stored_epoch(connection)
        except psycopg.OperationalError as error:
            if isinstance(error, CORRUPTION) or not (was_connected or _FULL.search(str(error))):
                raise
            if str(error) != reported:
                reported = str(error)
                log.warning("waiting for PostgreSQL", extra={"error": reported})
            time.sleep(RETRY_S)


def _warn_of_pooler(connection: psycopg.Connection[Any]) -> None:
    """Recognises a pooler by the process id that it makes up for its client."""
    if connection.execute("select pg_backend_pid()").fetchone() != (connection.info.backend_pid,):
        log.warning("BALLOT_DSN seems to name a pooler, such as PgBouncer: a node needs a direct connection")


def _try_connections(dsn: str) -> None:
    """Opens as many connections as a start needs, and like those with an option, which a pooler may refuse."""
    with ExitStack() as stack:
        for _ in range(START_CONNECTIONS):
            stack.enter_context(psycopg.connect(with_options(dsn, "-c default_transaction_read_only=on")))


def _stored_epoch(connection: psycopg.Connection[Any]) -> int:
    try:
        [(epoch,)] = connection.execute("select coalesce(max(epoch), 0) from ledger_state")
    except psycopg.errors.UndefinedTable:
        return 0  # The database is new. If it was wiped instead, the start refuses it and says why.
    return int(epoch)
