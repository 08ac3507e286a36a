"""How the votes came in over time."""

import asyncio
from datetime import datetime
from time import monotonic
from typing import Annotated

import msgspec

from ...projections.elections import queries
from ..plumbing.fields import RollSize
from ..plumbing.parse import doc
from ..services import Services
from .results import time_in_header

KEPT = 256
"""How many elections' diagrams a worker remembers."""


class Point(msgspec.Struct, frozen=True):
    at: datetime | None
    cast: Annotated[int, doc("How many ballots were recorded until `at`.")]


class TurnoutView(msgspec.Struct, frozen=True):
    roll: RollSize
    points: Annotated[list[Point], doc("Sorted by time: the opening, at most some sixty ballots, and the close.")]


class TurnoutCache:
    """A diagram needs all ballots of an election, so a worker reads one at a time and keeps the result."""

    def __init__(self, services: Services) -> None:
        self._services, self._turn = services, asyncio.Lock()
        self._kept: dict[bytes, tuple[float, int | None, TurnoutView]] = {}

    async def of(self, row: queries.ElectionRow) -> TurnoutView:
        election = row.election
        async with self._turn:
            until, closed_at, view = self._kept.get(election, (0.0, None, None))
            if view is None or until < monotonic() or closed_at != row.closed_at:
                if len(self._kept) >= KEPT:
                    self._kept.clear()
                view = await self._read(row)
                self._kept[election] = monotonic() + self._services.settings.turnout_s, row.closed_at, view
        return view

    async def _read(self, row: queries.ElectionRow) -> TurnoutView:
        if row.opened_at is None:
            return TurnoutView(row.roll_size, [])
        found = await self._services.ask(queries.turnout, row.election, row.opened_at, row.closed_at)
        return TurnoutView(row.roll_size, [Point(time_in_header(one.header), one.cast) for one in found])
