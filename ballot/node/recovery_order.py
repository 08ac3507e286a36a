"""Notes in the state folder what the operator confirmed for a recovery, until all of it is done.

This order is written before the recovery's entry. A node that starts with it does the rest first (`settling.py`).
"""

import os
from pathlib import Path

from msgspec import Struct, json

from .resync.emptying import sync_folder

_NAME = "recovery"


class RecoveryOrder(Struct, frozen=True):
    index: int  # The recovery has this place in the log, unless the command was interrupted before writing it.
    pause: bool  # Elections are paused where that is safe, and not cancelled.


def write_order(state: Path, order: RecoveryOrder) -> None:
    """Writes the order so that even a power cut leaves all of it or nothing."""
    draft = state / f"{_NAME}.new"
    with draft.open("wb") as file:
        file.write(json.encode(order))
        file.flush()
        os.fsync(file.fileno())
    draft.replace(state / _NAME)
    sync_folder(state)


def read_order(state: Path) -> RecoveryOrder | None:
    try:
        return json.decode((state / _NAME).read_bytes(), type=RecoveryOrder)
    except FileNotFoundError:
        return None


def remove_order(state: Path) -> None:
    """Removes the order for good. If it came back, it would stop the elections that were opened since."""
    (state / _NAME).unlink(missing_ok=True)
    sync_folder(state)
