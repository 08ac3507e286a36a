"""Compares the places that send a changing request with the recordings."""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from tests.support import node
from tests.web.actions.recording import version_of

Blocks = list[list[int]]
"""The [start, end, count] of a function, and then of its blocks. Outer ones come first."""


@dataclass(frozen=True, order=True)
class SendingPlace:
    path: str
    line: int
    offset: int
    function_start: int
    code: str

    def has_run(self, functions: list[Blocks]) -> bool:
        """Tells whether the innermost block around it was counted. Only its own function can show that."""
        inner_blocks = [block for blocks in functions if blocks[0][0] >= self.function_start for block in blocks]
        counts = [count for start, end, count in inner_blocks if start <= self.offset < end]
        return bool(counts and counts[-1])


def find_places() -> list[SendingPlace]:
    [places] = node.run("tests/web/actions/places.mjs")
    return sorted(SendingPlace(**place) for place in places)


def untried(places: list[SendingPlace], folder: Path) -> dict[SendingPlace, bool]:
    """Returns the places that have not run, each with whether its file was recorded as it is now."""
    remaining: dict[str, list[SendingPlace]] = {}
    for place in places:
        remaining.setdefault(version_of((node.ROOT / place.path).read_bytes()), []).append(place)
    recorded = set()
    for version, functions in _recordings(folder):
        recorded.add(version)
        remaining[version] = [place for place in remaining.get(version, ()) if not place.has_run(functions)]
    return {place: version in recorded for version, rest in remaining.items() for place in rest}


def _recordings(folder: Path) -> Iterator[tuple[str, list[Blocks]]]:
    for file in folder.rglob("*.jsonl"):
        *lines, _unfinished = file.read_text().split("\n")
        yield from map(json.loads, lines)
