"""The rows for the leader's decisions: everything that is applied, plus everything on its way (rule R9 in
docs/develop/architecture.md).

Rows are loaded from this node's tables, with one query for a whole batch, and stay in memory. Every applied entry
changes them too, so they are never old. Each row knows the newest entry in it, so applying one twice does no harm.
"""

from collections import deque
from collections.abc import Iterable, Sequence

from ...ledger.format.entry import Entry
from ...ledger.store.lane import Lane, Statement, array
from ...ledger.turns import take_turn
from ...voting.fold import fold
from ...voting.state import Change, Clear, Key, Place, Put, TableRow, merge
from ...voting.tables import TABLES
from .row_cache import Clears, RowCache, query, with_joined_clears

KEEP_ROWS = 2000


class LeaderView(RowCache):
    def __init__(self) -> None:
        super().__init__(KEEP_ROWS)
        # Folding a large decision at once would hold up the heartbeats, so its entries wait until rows are needed.
        self._unfolded: deque[Entry] = deque()
        self._in_flight: dict[Place, deque[tuple[int, Put]]] = {}
        # Rows with their changes in flight. Otherwise each ballot would add up all ballots before it.
        self._ahead: dict[Place, TableRow | None] = {}
        self._clears: list[tuple[int, Clears]] = []
        self._missed: list[tuple[int, list[Change]]] | None = None

    def get[R: TableRow](self, row: type[R], /, *key: bytes | int | str) -> R | None:
        """Takes a short path while nothing is on its way. A large roll call reads 20,000 rows in one decision."""
        if self._unfolded or self._in_flight or self._clears:
            return super().get(row, *key)
        return self._kept[row.table, key]  # type: ignore[return-value]

    def _row(self, place: Place) -> TableRow | None:
        """The row, as if everything on its way were committed."""
        while self._unfolded:
            self._fold_next()
        if place not in self._in_flight:
            return self._changed(place) if self._clears else self._kept[place]
        if place not in self._ahead:
            self._ahead[place] = self._changed(place)
        return self._ahead[place]

    def _changed(self, place: Place) -> TableRow | None:
        row = self._kept[place]
        changes: list[tuple[int, Put | Clears]] = [*self._in_flight.get(place, ())]
        if clears := [clear for clear in self._clears if place[0] in clear[1].tables]:
            changes = sorted([*changes, *clears], key=lambda change: change[0])
        for index, change in changes:
            if isinstance(change, Put):
                row = merge(row, change, index)
            elif row is not None and change.hits(row) and row.at <= index:
                row = None
        return row

    async def load(self, lane: Lane, places: Iterable[Place]) -> None:
        """Makes `get` work for `places`."""
        while self._unfolded:
            self._fold_next()
            await take_turn()
        for wanted in self.missing_in_parts(places):
            await self._load_part(lane, wanted)

    async def _load_part(self, lane: Lane, wanted: dict[str, list[Key]]) -> None:
        self._missed = []
        found = await lane.fetch([_select(table, keys) for table, keys in wanted.items()])
        for (table, keys), rows in zip(wanted.items(), found, strict=True):
            self.keep(table, keys, rows)
        for index, changes in self._missed:
            self._merge(index, changes)
        self._missed = None

    def proposed(self, entries: Sequence[Entry]) -> None:
        self._unfolded.extend(entries)

    def _fold_next(self) -> None:
        entry = self._unfolded.popleft()
        for change in with_joined_clears(fold(entry)):
            if isinstance(change, Put):
                place = (change.table, change.key)
                self._in_flight.setdefault(place, deque()).append((entry.index, change))
                if place in self._ahead:
                    self._ahead[place] = merge(self._ahead[place], change, entry.index)
            else:
                self._ahead.clear()
                self._clears.append((entry.index, change))

    def rewind(self) -> None:
        self._unfolded.clear()
        self._in_flight.clear()
        self._clears.clear()
        self._ahead.clear()

    def applied(self, index: int, changes: list[Change]) -> None:
        """Entry `index` is applied in the tables."""
        while self._unfolded and self._unfolded[0].index <= index:
            self._unfolded.popleft()
        if self._missed is not None:
            self._missed.append((index, changes))
        self._merge(index, changes)

    def _merge(self, index: int, changes: list[Change]) -> None:
        self._ahead.clear()
        if not (self._kept or self._in_flight or self._clears):
            return  # This node has never led.
        self.change(index, changes)
        for change in changes:
            if isinstance(change, Clear):
                self._clears = [clear for clear in self._clears if clear[0] > index]
                continue
            place = (change.table, change.key)
            flying = self._in_flight.get(place)
            if flying is not None:
                while flying and flying[0][0] <= index:
                    flying.popleft()
                if not flying:
                    del self._in_flight[place]


def _select(name: str, keys: Sequence[Key]) -> Statement:
    table = TABLES[name]
    columns = zip(*keys, strict=True)
    return query(name), [array(table.types[column], values) for column, values in zip(table.key, columns, strict=True)]
