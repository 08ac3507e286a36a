"""A small file outside the database's folder. It shows whether the database was wiped or restored (rule R7 in
docs/develop/architecture.md).

It has the node's id, how often it has started, its term and vote, and the index and hash of the last entry on the disk.
It may be behind the database, but never ahead. So if the database is behind the file, it has lost something, and the
node must not go on from that database. If the database has another entry at this place, it was changed.
"""

import os
import struct
import zlib
from dataclasses import dataclass
from pathlib import Path

UNKNOWN = bytes(32)

_MAGIC, _RECORD = b"BLSTATE2", struct.Struct(">8sIQQQQ32s")
# Files of earlier versions have no hash.
_LAYOUTS = {_MAGIC: _RECORD, b"BLSTATE1": struct.Struct(">8sIQQQQ")}
_CHECK = struct.Struct(">I")


class Amnesia(Exception):
    """The database has lost something that this node had promised or stored."""


class StateFileDamaged(Amnesia):
    """The file cannot be read, so it does not show whether the database has lost anything."""


class ForeignData(Amnesia):
    """The state file or the database is that of another node, which may need it."""

    def __init__(self, what: str, owner: int, node: int) -> None:
        super().__init__(
            f"this is the data of node {owner}: {what} does not belong to node {node}. "
            "Check which volumes are mounted, and empty nothing"
        )


@dataclass
class NodeState:
    node: int
    incarnation: int = 0
    term: int = 0
    vote: int = 0
    last_index: int = 0
    last_hash: bytes = UNKNOWN


class StateFile:
    def __init__(self, path: Path, node: int) -> None:
        """Opens or makes the file. Raises ForeignData, StateFileDamaged."""
        path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        self._file = os.open(path, os.O_RDWR | os.O_CREAT, 0o600)
        try:
            self.state = self._read(path, node)
        except Amnesia:
            self.close()
            raise

    def _read(self, path: Path, node: int) -> NodeState:
        try:
            data = os.pread(self._file, _RECORD.size + _CHECK.size, 0)
        except OSError as error:
            raise StateFileDamaged(f"{path} is damaged ({error.strerror})") from error
        state = self._parse(path, data) if data else NodeState(node)
        if state.node != node:
            raise ForeignData(str(path), state.node, node)
        return state

    @staticmethod
    def _parse(path: Path, data: bytes) -> NodeState:
        record = data[: -_CHECK.size]
        layout = _LAYOUTS.get(record[:8])
        if layout is None or len(record) != layout.size or data != _checked(record):
            raise StateFileDamaged(f"{path} is damaged")
        return NodeState(*layout.unpack(record)[1:])

    def compare(self, index: int, entry_hash: bytes) -> None:
        """Compares the newest entry, because no later entry contains its hash. Raises Amnesia if it has changed."""
        state = self.state
        if index == state.last_index and state.last_hash not in (UNKNOWN, entry_hash):
            raise Amnesia(
                f"entry {index} of the database is not the one that this node stored: it was changed, "
                "or the database is another"
            )

    def begin(self, term: int, vote: int, last_index: int, last_hash: bytes = UNKNOWN) -> int:
        """Compares the database with this file. Returns how often the node has started. Raises Amnesia."""
        state = self.state
        # After a crash, the newest vote may be missing in this file, but never in the database.
        vote_lost = term == state.term and state.vote not in (0, vote)
        if term < state.term or last_index < state.last_index or vote_lost:
            raise Amnesia(
                f"the database stands at term {term}, vote {vote}, entry {last_index}, behind what this node promised "
                f"(term {state.term}, vote {state.vote}, entry {state.last_index}): it was wiped or restored. If the "
                "other voters are all sound, and a majority, empty both its database and its state folder"
            )
        state.incarnation += 1
        state.term, state.vote, state.last_index, state.last_hash = term, vote, last_index, last_hash
        self._write(sync=True)
        return state.incarnation

    def lower(self, last_index: int) -> None:
        """Call this before entries are removed from the end: the file must never be ahead of the database."""
        if last_index < self.state.last_index:
            self.state.last_index, self.state.last_hash = last_index, UNKNOWN
        # Written to the disk at once. Otherwise, after a power cut, the node would think that its database was wiped.
        self._write(sync=True)

    @property
    def last(self) -> tuple[int, bytes]:
        """Index and hash of the last entry."""
        return self.state.last_index, self.state.last_hash

    def record(self, term: int, vote: int, last_index: int, last_hash: bytes = UNKNOWN) -> None:
        """Call this after a COMMIT, and before anybody hears about it."""
        state = self.state
        changed = (term, vote) != (state.term, state.vote)
        state.term, state.vote, state.last_index, state.last_hash = term, vote, last_index, last_hash
        self._write(sync=changed)

    def _write(self, *, sync: bool) -> None:
        state = self.state
        numbers = (state.node, state.incarnation, state.term, state.vote, state.last_index)
        os.pwrite(self._file, _checked(_RECORD.pack(_MAGIC, *numbers, state.last_hash)), 0)
        if sync:
            os.fdatasync(self._file)

    def close(self) -> None:
        os.close(self._file)


def _checked(record: bytes) -> bytes:
    return record + _CHECK.pack(zlib.crc32(record))
