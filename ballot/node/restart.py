"""Starts the ledger process afresh without ending it, which is how it reconnects to its database.

PostgreSQL may have crashed, or been replaced, while the connection was lost. So nothing in memory can be relied on, and
the checks of a start must run again (rules R4 and R7 in docs/develop/architecture.md).
"""

import logging
import os
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import NoReturn

import psycopg

from ..ledger.store.outages import is_connection_lost

log = logging.getLogger("ballot.node.run")

RETRY_S = 0.5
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

    It waits only after `reconnect`. A process that has never reached its database raises psycopg.OperationalError,
    because its settings may be wrong.
    """
    own_epoch = os.environ.pop(_LOST_EPOCH, "")
    if not own_epoch:
        return _stored_epoch(dsn)
    epoch = _await_epoch(dsn)
    if epoch > int(own_epoch):
        raise TakenOver("another process has taken over this node's database, so this one ends")
    return epoch


def _await_epoch(dsn: str) -> int:
    reported = ""
    while True:
        try:
            return _stored_epoch(dsn)
        except psycopg.OperationalError as error:
            if str(error) != reported:
                reported = str(error)
                log.warning("waiting for PostgreSQL", extra={"error": reported})
            time.sleep(RETRY_S)


def _stored_epoch(dsn: str) -> int:
    try:
        with psycopg.connect(dsn) as connection:
            [(epoch,)] = connection.execute("select coalesce(max(epoch), 0) from ledger_state")
            return int(epoch)
    except psycopg.errors.UndefinedTable:
        return 0  # The database is new. If it was wiped instead, the start refuses it and says why.
