"""Rows that a node keeps in memory, so that a ballot needs no query."""

from collections import OrderedDict
from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache
from itertools import groupby, islice
from typing import Any, cast

from ...voting.state import Change, Clear, Key, Place, Put, TableRow, merge
from ...voting.tables import TABLES
from ..db.rows import quoted

LOADED_AT_ONCE = 2000
"""Reading more rows in one step, as for the roll call of a large meeting, would hold up the heartbeats."""


class Clears:
    """Deletions that are looked for in one pass. Erasing a person has several for each roll that they were on."""

    def __init__(self, clears: Iterable[Clear]) -> None:
        self.tables: dict[str, dict[str, set[Any]]] = {}
        for clear in clears:
            self.tables.setdefault(clear.table, {}).setdefault(clear.column, set()).add(clear.value)

    def hits(self, row: TableRow) -> bool:
        return any(getattr(row, column) in values for column, values in self.tables.get(row.table, {}).items())


def with_joined_clears(changes: Iterable[Change]) -> Iterator[Put | Clears]:
    """The changes in their order, with each run of deletions as one."""
    for kind, run in groupby(changes, type):
        if kind is Clear:
            yield Clears(cast("Iterator[Clear]", run))
        else:
            yield from cast("Iterator[Put]", run)


class RowCache:
    """The rows that were used last, at most `most`. A row that does not exist is kept as None."""

    def __init__(self, most: int) -> None:
        self._most = most
        self._kept: OrderedDict[Place, TableRow | None] = OrderedDict()

    def get[R: TableRow](self, row: type[R], /, *key: bytes | int | str) -> R | None:
        """Raises KeyError if the row was not loaded, which is a bug."""
        return cast("R | None", self._row((row.table, key)))

    def _row(self, place: Place) -> TableRow | None:
        return self._kept[place]

    def missing(self, places: Iterable[Place]) -> dict[str, list[Key]]:
        """Keys by table of the rows that must be loaded."""
        wanted: dict[str, list[Key]] = {}
        for place in dict.fromkeys(places):
            if place in self._kept:
                self._kept.move_to_end(place)
            else:
                wanted.setdefault(place[0], []).append(place[1])
        return wanted

    def missing_in_parts(self, places: Iterable[Place]) -> Iterator[dict[str, list[Key]]]:
        """The same as `missing`, in parts that are small enough to be read in one step."""
        remaining = iter(places)
        while part := list(islice(remaining, LOADED_AT_ONCE)):
            if wanted := self.missing(part):
                yield wanted

    def keep(self, name: str, keys: Sequence[Key], rows: Iterable[Sequence[Any]]) -> None:
        """Keeps what `query(name)` found for these keys."""
        table = TABLES[name]
        self._kept |= dict.fromkeys(((name, key) for key in keys), None)
        for values in rows:
            self._kept[name, tuple(values[: len(table.key)])] = table.read(values)

    def trim(self) -> None:
        """Removes the rows that were not used for the longest time."""
        while len(self._kept) > self._most:
            self._kept.popitem(last=False)

    def change(self, index: int, changes: Iterable[Change]) -> None:
        """Entry `index` changes rows. Deleted rows stay as None, because a waiting batch may need to know it."""
        for change in with_joined_clears(changes):
            if isinstance(change, Clears):
                self._clear(index, change)
            elif (place := (change.table, change.key)) in self._kept:
                self._kept[place] = merge(self._kept[place], change, index)

    def _clear(self, index: int, clears: Clears) -> None:
        for place, row in self._kept.items():
            if place[0] in clears.tables and row is not None and row.at <= index and clears.hits(row):
                self._kept[place] = None


@lru_cache
def query(name: str) -> str:
    """For rows of one table: $1, $2 and so on are arrays, one for each column of the key."""
    table = TABLES[name]
    arrays = ", ".join(f"${place}::{table.types[column]}[]" for place, column in enumerate(table.key, 1))
    matches = " and ".join(f"{name}.{column} = asked.{column}" for column in table.key)
    # `offset 0` forces one lookup for each key. As a join, PostgreSQL may compare all keys with all rows of a table
    # that it believes to be empty.
    return (
        f"select found.* from unnest({arrays}) as asked ({', '.join(table.key)})"
        f" cross join lateral (select {quoted(table.columns)}, at from {name} where {matches} offset 0) as found"
    )
