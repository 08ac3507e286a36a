"""Tells on the console what a trial cluster does, from the log files of its nodes.

It needs their debug lines, whose times could link a sign-in to a ballot. A real server does not write those.
"""

import json
from collections.abc import Iterator, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from ..voting.harmless import plain

Record = dict[str, Any]

SIGN_INS = {
    "/api/auth/otp/verify": "a mailed code",
    "/api/auth/personal-link": "a personal link",
    "/api/auth/voting-code": "a voting code",
    "/api/auth/trustee-link": "a trustee's link",
    "/api/auth/provider/finish": "single sign-on",
    "/api/local/organiser": "the first organiser's link",
}
_HEADING = ("at", "level", "log", "event", "node", "process")


class FollowedLog:
    """Reads what a node appends to its log after the byte at `position`."""

    def __init__(self, node: int, file: Path, position: int) -> None:
        self._node = node
        self._file = file
        self._position = position

    def new_records(self) -> Iterator[Record]:
        with self._file.open("rb") as log:
            log.seek(self._position)
            lines, line_end, _ = log.read().rpartition(b"\n")
        self._position += len(lines) + len(line_end)
        for line in lines.decode(errors="replace").splitlines():
            try:
                record = json.loads(line)
                record["at"] = datetime.fromisoformat(record["at"])
            except ValueError, LookupError, TypeError:  # A process that crashes writes plain text.
                record = {"at": datetime.now(UTC), "level": "output", "event": line}
            yield record | {"node": self._node}


class Narrator:
    """Words the records of all nodes. What every node reports, such as an entry, is told once."""

    def __init__(self) -> None:
        self._told_index = 0
        self._commits: dict[int, int] = {}

    def lines(self, records: Sequence[Record]) -> Iterator[str]:
        records = sorted(records, key=lambda record: record["at"])
        if migrations := [record for record in records if record["event"] == "migration applied"]:
            count = len({record["migration"] for record in migrations})
            yield _line(migrations[0], "all", "schema", f"migrations applied: {count}")
        for record in records:
            for topic, text in self._sentences(record):
                yield _line(record, f"node {record['node']}", topic, text)

    def _sentences(self, record: Record) -> Iterator[tuple[str, str]]:
        match record:
            case {"event": "committed", "commit": commit}:
                self._commits[record["node"]] = commit
            case {"event": "entry committed", "index": index, "kind": kind, "term": term} if index > self._told_index:
                self._told_index = index
                commit = max(index, self._commits.get(record["node"], 0))
                yield "event", f"{index} {kind} appended in term {term}, commit index {commit}"
            case {"event": "role", "role": "leader", "term": term}:
                yield "leader", f"elected for term {term}"
            case {"event": "locks", "taken": taken, "held": held}:
                yield from [("lock", "Redis mutex taken")] * taken
                yield from [("lock", "Redis mutex is held by another request")] * held
            case {"event": "request", "method": "POST", "route": str(route), "refusal": refusal}:
                yield "refused", f"{refusal} ({record['status']}) at POST {route.replace(':b64(16)', '')}"
            case {"event": "request", "method": "POST", "route": route} if route in SIGN_INS:
                yield "sign-in", f"with {SIGN_INS[route]}"
            case {"event": "unavailable"}:
                pass  # Every probe of a node that is starting says so, and a refused ballot has its own line.
            case {"level": level} if level not in ("debug", "info"):
                details = (f"{name}={value}" for name, value in record.items() if name not in _HEADING)
                yield level, " ".join((record["event"], *details))


def _line(record: Record, who: str, topic: str, text: str) -> str:
    return plain(f"{record['at']:%H:%M:%S}  {who:<6}  {topic:<7}  {text}")
