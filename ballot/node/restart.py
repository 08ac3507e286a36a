"""Starts the ledger process afresh without ending it, which is how it reconnects to its database.

PostgreSQL may have crashed, or been replaced, while the connection was lost. So nothing in memory can be relied on, and
the checks of a start must run again (rules R4 and R7 in docs/develop/architecture.md).
"""

import logging
import os
import sys
import time
from typing import NoReturn

import psycopg

log = logging.getLogger("ballot.node.run")

RETRY_S = 0.5
_LOST_EPOCH = "LEDGER_LOST_EPOCH"


class DatabaseLost(Exception):
    """A connection to PostgreSQL broke. `epoch` is the one under which this process wrote the log."""

    def __init__(self, epoch: int) -> None:
        super().__init__("a connection to PostgreSQL is lost")
        self.epoch = epoch


class TakenOver(Exception):
    """A newer process of this node writes the log now (rule R1)."""


def start_again() -> NoReturn:
    logging.shutdown()
    os.execv(sys.executable, sys.orig_argv)


def reconnect(lost: DatabaseLost) -> NoReturn:
    log.error("a connection to PostgreSQL is lost: starting again", extra={"error": repr(lost.__cause__)})
    os.environ[_LOST_EPOCH] = str(lost.epoch)
    start_again()


def await_lost_database(dsn: str) -> None:
    """After `reconnect`, waits until the database answers. Raises TakenOver."""
    if (epoch := os.environ.pop(_LOST_EPOCH, "")) and _stored_epoch(dsn) > int(epoch):
        raise TakenOver("another process has taken over this node's database, so this one ends")


def _stored_epoch(dsn: str) -> int:
    reported = ""
    while True:
        try:
            with psycopg.connect(dsn) as connection:
                [(epoch,)] = connection.execute("select coalesce(max(epoch), 0) from ledger_state")
                return int(epoch)
        except psycopg.errors.UndefinedTable:
            return 0  # The start refuses a database that was wiped, and says why.
        except psycopg.OperationalError as error:
            if str(error) != reported:
                reported = str(error)
                log.warning("waiting for PostgreSQL", extra={"error": reported})
            time.sleep(RETRY_S)
