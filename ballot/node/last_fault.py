"""Keeps the damage that last ended the ledger process, with its remedy, for the alarm of a host."""

from contextlib import suppress
from pathlib import Path

_FILE = "fault"


def note_fault(state: Path, fault: str) -> None:
    """Stores the fault in the folder `state`, if the disk allows. An empty one clears it."""
    with suppress(OSError):
        if fault:
            (state / _FILE).write_text(fault, "utf-8")
        else:
            (state / _FILE).unlink()


def last_fault(state: Path) -> str:
    """Returns the fault, or nothing if the node has been up since."""
    try:
        return (state / _FILE).read_text("utf-8", errors="replace")
    except OSError:
        return ""
