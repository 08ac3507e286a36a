"""The plain ballots of a counted election, read again from the tables and the log: for recounts and for downloads.

Each scheme's `projections/plain_ballots.py` has `read`, which fetches what it needs, and returns an iterator that opens
the ballots. That is slow, so it runs in a thread.
"""

import asyncio
from collections import Counter
from collections.abc import Iterable
from weakref import WeakValueDictionary

from ..voting.definitions.definition import decode_definition
from ..voting.scheme import import_from_scheme
from ..voting.tally import Count, OpenedBallot
from ..voting.write_in import Marks
from . import paper
from .queries import ElectionRow
from .rows import Connection

KEPT_ELECTIONS = 8

_kept: dict[bytes, list[Counter[Marks]]] = {}
_reading = WeakValueDictionary[bytes, asyncio.Lock]()


async def online_ballots(connection: Connection, row: ElectionRow) -> Iterable[OpenedBallot | None]:
    """None stands for an invalid one. Go through them once, in a thread."""
    scheme = decode_definition(row.definition or b"").scheme
    ballots: Iterable[OpenedBallot | None]
    ballots = await import_from_scheme(scheme, "projections.plain_ballots").read(connection, row)
    return ballots


async def answers_of(connection: Connection, row: ElectionRow) -> list[Counter[Marks]]:
    """For each question, every answer with its votes, those on paper included. Do not change them."""
    eid = row.eid or b""
    async with _reading.setdefault(eid, asyncio.Lock()):
        if eid not in _kept:
            ballots, entered = (
                await online_ballots(connection, row),
                await paper.final_ballots(connection, row.election),
            )
            count = Count(decode_definition(row.definition or b""), eid)
            await asyncio.to_thread(_add_all, count, ballots)
            _kept[eid] = await asyncio.to_thread(count.answers, entered)
        answers = _kept[eid]
    while len(_kept) > KEPT_ELECTIONS:
        del _kept[next(iter(_kept))]
    return answers


def _add_all(count: Count, ballots: Iterable[OpenedBallot | None]) -> None:
    for ballot in ballots:
        count.add(ballot)
