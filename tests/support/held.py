"""What the logs of a cluster tell: what held its event loops (see `ballot.loop_watch`), and how many leaders it had."""

import json
import re
from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

from ballot.local.cluster import Cluster

FAILS_MS, WAITED_MS, OFTEN = 60, 20, 3
"""Nothing may hold a loop for more than 20 ms; up to 60 may be a cold cache."""


def held_loops(cluster: Cluster) -> list[str]:
    return accused(logged((node.log for node in cluster.nodes), log="ballot.loop"))


def accused(told: Iterable[dict[str, Any]]) -> list[str]:
    """What the code is to blame for, one line each: one function that held a loop again and again.

    All else may be the machine. A process that had to wait for a processor has a backlog, whose many short steps look
    like a long one. Where no place is named, the thread that looks for it did not get a processor. And when a virtual
    machine is stopped for a moment, that counts as time its program used.
    """
    held = [one for one in told if one["ms"] > FAILS_MS and one["waited_ms"] < WAITED_MS and one["where"]]
    often = Counter(_function(one) for one in held)
    return [f"{one['ms']} ms: {one['where']}" for one in held if often[_function(one)] >= OFTEN]


def _function(told: dict[str, Any]) -> tuple[str, str]:
    """File and name of the innermost call: `where` begins with `file:line name`."""
    place, name, *_ = told["where"].split(" ")
    return place.partition(":")[0], name


def logged(files: Iterable[Path], **wanted: str) -> Iterator[dict[str, Any]]:
    """The lines of these logs that have the `wanted` fields."""
    for file in files:
        with file.open(errors="replace") as lines:
            for line in lines:
                if all(text in line for text in wanted.values()) and wanted.items() <= (fields := _read(line)).items():
                    yield fields


def _read(line: str) -> dict[str, Any]:
    """Empty if it is not ours. A process that is killed may leave half a line, and the next one follows directly."""
    for start in re.finditer(r'\{"at": ?"', line):
        with suppress(ValueError):
            return dict(json.loads(line[start.start() :]))
    return {}


def leaders(cluster: Cluster) -> int:
    """How often a node became the leader so far."""
    return sum(1 for _ in logged((node.log for node in cluster.nodes), event="role", role="leader"))
