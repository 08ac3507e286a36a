"""Shows the log lines of a local cluster's nodes on the console."""

import json
from collections.abc import Iterator
from pathlib import Path

from ..voting.harmless import plain

_HEADING = ("at", "level", "log", "event", "node", "process")


class FollowedLog:
    """Reads what a node appends to its log after the byte at `position`."""

    def __init__(self, node: int, file: Path, position: int) -> None:
        self._node, self._file, self._position = node, file, position

    def new_lines(self) -> Iterator[str]:
        """Debug lines are left out: they time each credential and ballot, which could link the two."""
        with self._file.open("rb") as log:
            log.seek(self._position)
            complete = log.read().rpartition(b"\n")
        self._position += len(complete[0]) + len(complete[1])
        for line in complete[0].decode(errors="replace").splitlines():
            if shown := readable(line):
                yield plain(f"node {self._node}  {shown}")


def readable(line: str) -> str:
    """
    >>> readable('{"at": "2030-01-02T10:11:12.5Z", "level": "info", "log": "ballot.raft", "event": "leads", "term": 2}')
    '10:11:12 info ballot.raft: leads term=2'
    >>> readable('{"at": "2030-01-02T10:11:12.5Z", "level": "debug", "log": "ballot.request", "event": "request"}')
    ''
    """
    try:
        fields = json.loads(line)
        heading = f"{fields['at'][11:19]} {fields['level']} {fields['log']}: {fields['event']}"
    except (ValueError, LookupError, TypeError):
        return line
    details = (f"{name}={value}" for name, value in fields.items() if name not in _HEADING)
    return "" if fields["level"] == "debug" else " ".join((heading, *details))
