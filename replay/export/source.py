"""Opens an export: a file, a folder of parts, or a running node."""

import os
import stat
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import BinaryIO

from .answer import SourceError, is_url
from .download import Downloaded, Told, records_of
from .records import Record, read_export

READ_AHEAD = 1 << 18
TELL_BYTES = 1 << 18


def open_source(source: str | Path, told: Told | None = None, election: bytes = b"") -> Iterator[Record]:
    """The records of the export at `source`, read one after another.

    A folder has the parts of an export, in the order of their names. A URL is a node's address, such as
    http://127.0.0.1:8001, which is asked only for what the audit of an `election` needs. Raises SourceError, and
    ExportError if the bytes are not an export.
    """
    name = str(source)
    if is_url(name):
        yield from records_of(name, Downloaded(), told, election=election, widen=True)
        return
    with ExitStack() as opened:
        yield from read_export(_Files(_paths(Path(name)), opened, told))


def _paths(path: Path) -> list[Path]:
    """The files of an export."""
    try:
        if not path.is_dir():
            return [path]
        parts = sorted(part for part in path.iterdir() if part.is_file() and not part.name.startswith("."))
    except OSError as error:
        raise SourceError(f"{path}: {error.strerror}") from error
    if not parts:
        raise SourceError(f"{path} is a folder without files")
    return parts


def _size(paths: list[Path]) -> int:
    """The number of bytes. 0 if it is not known, as for a pipe."""
    try:
        found = [os.stat(path) for path in paths]
    except OSError:
        return 0
    return sum(one.st_size for one in found) if all(stat.S_ISREG(one.st_mode) for one in found) else 0


class _Files:
    """Several files that are read like one. `told` hears how much was read, every quarter of a megabyte."""

    def __init__(self, paths: list[Path], opened: ExitStack, told: Told | None) -> None:
        self._opened, self._told = opened, told
        self._total = 0 if told is None else _size(paths)
        self._done = self._said = 0
        self._waiting = iter(paths)
        self._current = self._open(next(self._waiting))

    def _open(self, path: Path) -> BinaryIO:
        try:
            return self._opened.enter_context(path.open("rb", buffering=READ_AHEAD))
        except OSError as error:
            raise SourceError(f"{path}: {error.strerror}") from error

    def read(self, size: int, /) -> bytes:
        data = self._current.read(size)
        while not data and (path := next(self._waiting, None)):
            self._current.close()
            self._current = self._open(path)
            data = self._current.read(size)
        self._done += len(data)
        if self._told is not None and (self._done - self._said >= TELL_BYTES or not data):
            self._told(self._done, self._total)
            self._said = self._done
        return data
