"""Lets the operator export the whole log from the node's database. It needs no login, and no ledger process."""

import asyncio
import os
from contextlib import nullcontext
from pathlib import Path
from tempfile import NamedTemporaryFile
from typing import IO

from psycopg import AsyncConnection

from ..client.files import sync_folder
from ..projections.db.rows import column
from ..projections.elections import queries
from ..replay.export.stream import exportable, stream_export
from .config import Settings
from .operator import OperatorError


async def write_export(settings: Settings, output: IO[bytes]) -> int:
    """Writes the log up to its newest checkpoint, and returns the number of entries.

    Raises OperatorError, NoCheckpoint, OSError, psycopg.Error.
    """
    async with await AsyncConnection.connect(settings.dsn, autocommit=True) as connection:
        size = await exportable(connection, await queries.applied(connection))
        if await column(connection, "select count(*) from ledger_entry where index <= %s", (size,)) != [size]:
            raise OperatorError("entries are missing from this node's log: export on another node")
        async for piece in stream_export(lambda: nullcontext(connection), size):
            output.write(piece)
    output.flush()
    return size


def save_export(settings: Settings, path: Path) -> int:
    """Writes the export into a file that only its owner reads, and that is replaced only when everything is there.

    Returns and raises as `write_export`.
    """
    path = path.resolve()
    if path.exists() and not path.is_file():
        raise OperatorError(f"{path} is not a regular file: for standard output, give -")
    if not os.access(path.parent, os.W_OK):
        raise OperatorError(f"{path.parent} is not a folder that you may write to")
    with NamedTemporaryFile(dir=path.parent, prefix=f".{path.name}.", delete_on_close=False) as draft:
        size = asyncio.run(write_export(settings, draft))
        os.fsync(draft.fileno())
        os.replace(draft.name, path)
    sync_folder(path.parent)
    return size
