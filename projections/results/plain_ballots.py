"""The plain ballots of a counted election, read again from the tables and the log: for recounts and for downloads.

Each scheme's `projections/plain_ballots.py` has `read`, which fetches what it needs, and returns an iterator that opens
the ballots. That is slow, so it runs in a thread.
"""

import asyncio
from collections import Counter
from collections.abc import Iterable
from contextlib import AsyncExitStack
from weakref import WeakValueDictionary

from ...voting.counting import Tally
from ...voting.definitions.definition import decode_definition
from ...voting.scheme import import_from_scheme
from ...voting.tally import Count, OpenedBallot
from ...voting.write_in import Marks
from ..db.lease import in_thread, released
from ..db.rows import Connection
from ..elections.queries import ElectionRow
from ..roll import paper

KEPT_ELECTIONS = 8

_kept: dict[bytes, Tally] = {}
_reading = WeakValueDictionary[bytes, asyncio.Lock]()


async def online_ballots(connection: Connection, row: ElectionRow) -> Iterable[OpenedBallot | None]:
    """None stands for an invalid one. Go through them once, in a thread."""
    scheme = decode_definition(row.definition or b"").scheme
    reader = import_from_scheme(scheme, "projections.plain_ballots")
    ballots: Iterable[OpenedBallot | None] = await reader.read(connection, row)
    return ballots


async def answers_of(connection: Connection, row: ElectionRow) -> list[Counter[Marks]]:
    """For each question, every answer with its votes, those on paper included. Do not change them."""
    return (await tally_of(connection, row)).ballots()


async def tally_of(connection: Connection, row: ElectionRow) -> Tally:
    """One reader opens the ballots for all. Nobody holds a leased connection while waiting or computing."""
    eid = row.eid or b""
    if eid in _kept:
        return _kept[eid]
    async with AsyncExitStack() as stack:
        async with released(connection):
            await stack.enter_async_context(_reading.setdefault(eid, asyncio.Lock()))
        tally = _kept[eid] = _kept.get(eid) or await _read_tally(connection, row)
    while len(_kept) > KEPT_ELECTIONS:
        del _kept[next(iter(_kept))]
    return tally


async def _read_tally(connection: Connection, row: ElectionRow) -> Tally:
    ballots, entered = await online_ballots(connection, row), await paper.final_ballots(connection, row.election)

    def add_up() -> Tally:
        count = Count(decode_definition(row.definition or b""), row.eid or b"")
        for ballot in ballots:
            count.add(ballot)
        return count.tally(entered)

    return await in_thread(connection, add_up)
