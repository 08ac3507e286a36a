"""Chooses the remedy when damage to its storage keeps a node from running, and carries it out if it can."""

import asyncio
import logging
import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import click
import psycopg
from msgspec import ValidationError
from psycopg import AsyncConnection
from psycopg.errors import IntegrityError, UndefinedTable

from ..ledger.format.checkpoint import CheckpointError
from ..ledger.format.entry import EntryError
from ..ledger.raft.messages import Halt
from ..ledger.store.damage import CORRUPTION, REBUILD, RESYNC, StorageDamaged, freeze_tables
from ..ledger.store.diagnosis import reason_of
from ..ledger.store.indexes import repair
from ..ledger.store.statefile import Amnesia, ForeignData, StateFileDamaged
from ..ledger.store.vault import VaultError
from .last_fault import note_fault
from .restart import start_again

log = logging.getLogger("ballot.node.run")

_CORRUPTION_MET = "LEDGER_CORRUPTION_MET"
_NEW_STATE_FILE = (
    "The log may be whole. On a single server, stop the server, run `ballot node rebuild --state-file`, or on a host "
    "`ballot host rebuild --state-file`, and start it again. "
    "In a cluster, run `ballot node resync`, or on a host `ballot host resync`"
)


def diagnosis_of(error: BaseException) -> str:
    """Returns the fault and its remedy, or nothing if the error is no damage."""
    if isinstance(error, BaseExceptionGroup):
        return next(filter(None, map(diagnosis_of, error.exceptions)), "")
    if isinstance(error, StorageDamaged | ForeignData):
        return str(error)
    remedy = _remedy_for(error)
    return remedy and f"{reason_of(error)}. {remedy}"


def _remedy_for(error: BaseException) -> str:
    if isinstance(error, StateFileDamaged):
        return _NEW_STATE_FILE
    if isinstance(error, Halt):
        return f"A tile of the Merkle tree may be damaged: {REBUILD}. If that does not help, {RESYNC}"
    if isinstance(error, Amnesia | EntryError | CheckpointError | VaultError | UndefinedTable):
        return f"If this node's settings and secrets are right, its storage is damaged: {RESYNC}"
    if isinstance(error, ValueError | LookupError | ValidationError | IntegrityError):
        return f"If this happens at every start, a row of this node's tables may be damaged: {REBUILD}"
    return ""


@contextmanager
def naming_remedy(state: Path) -> Iterator[None]:
    """Ends the process with one line about damage and its remedy. Notes any failure in the folder `state`."""
    try:
        yield
    except Exception as error:
        diagnosis = diagnosis_of(error)
        note_fault(state, diagnosis)
        if not diagnosis:
            raise
        log.critical("the node cannot run", extra={"reason": diagnosis}, exc_info=error)
        raise click.ClickException(diagnosis) from error


@contextmanager
def repairing(dsn: str) -> Iterator[None]:
    """Starts the process afresh after corruption, and repairs that first. Raises StorageDamaged if nothing helps.

    The repair waits for the new process, because the connections of this one may hold locks.
    """
    if reason := os.environ.pop(_CORRUPTION_MET, ""):
        asyncio.run(_repair_or_freeze(dsn, reason))
    try:
        yield
    except* CORRUPTION as group:
        reason = reason_of(_first(group))
        log.error("the database is damaged: starting again", extra={"reason": reason})
        os.environ[_CORRUPTION_MET] = reason
        start_again()


def _first(error: BaseException) -> BaseException:
    return _first(error.exceptions[0]) if isinstance(error, BaseExceptionGroup) else error


async def _repair_or_freeze(dsn: str, reason: str) -> None:
    """Recreates an index. For other damage the node tries to do without its tables, so that it still votes."""
    try:
        await repair(dsn, reason)
    except StorageDamaged as damage:
        with suppress(psycopg.Error):
            async with await AsyncConnection.connect(dsn) as connection:
                if await freeze_tables(connection, damage):
                    return
        raise
