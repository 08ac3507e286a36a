"""The time that a node takes to find, read and encode a filtered page. HTTP would add the same to both logs."""

import asyncio
from collections.abc import Iterator
from time import perf_counter

from psycopg import AsyncConnection

from ballot.http.plumbing.parse import encode
from ballot.http.views.ledger_events import Selection, page_before, page_from
from ballot.ledger.format.entry import ZERO_HASH, Entry, encode_map, seal
from ballot.ledger.store.lane import Lane
from ballot.projections.db.rows import Connection
from ballot.projections.event_index import fill_event_index, last_indexed
from ballot.voting.readable import EventFilter
from bench.report import Row, medians
from tests.support.postgres import running_postgres

PAGE = 100
PAIRS = 30
SMALL = b"s" * 16
LARGE = b"l" * 16
RARE = frozenset({"ElectionStarted"})
FILTERS = {
    "rare kind": EventFilter(RARE),
    "common kind": EventFilter(frozenset({"BallotCast"})),
    "small election": EventFilter(election=SMALL),
    "large election": EventFilter(election=LARGE),
    "rare in large": EventFilter(RARE, LARGE),
}


def measure_pages(short: int, long: int) -> list[Row]:
    with running_postgres() as first, running_postgres() as second:
        return asyncio.run(_measure(first.dsn, short, second.dsn, long))


async def _measure(short_dsn: str, short: int, long_dsn: str, long: int) -> list[Row]:
    rows = []
    async with await _stored_log(short_dsn, short) as first, await _stored_log(long_dsn, long) as second:
        logs = [("short_ms", first), ("long_ms", second)]
        for name, wanted in FILTERS.items():
            pairs = []
            for _ in range(PAIRS):
                logs.reverse()
                pair = {log: await _page_ms(connection, wanted) for log, connection in logs}
                pairs.append(pair | {"ratio": pair["long_ms"] / pair["short_ms"]})
            rows.append({"filter": name, **medians(pairs)})
    return rows


async def _page_ms(connection: Connection, wanted: EventFilter) -> float:
    """The mean of the oldest page and the newest."""
    selection = Selection(wanted, None, PAGE, with_fields=True)
    begun = perf_counter()
    last = await last_indexed(connection)
    for read, position in ((page_from, 1), (page_before, last + 1)):
        page = await read(connection, selection, position, last)
        encode(page)
        if len(page.events) != PAGE:
            raise SystemExit("a page is not full, so the figures would be too good")
    return (perf_counter() - begun) * 1000 / 2


async def _stored_log(dsn: str, length: int) -> Connection:
    """Stores the entries, and indexes them as a node does after an upgrade."""
    connection = await AsyncConnection.connect(dsn, autocommit=True)
    async with connection.cursor().copy("copy ledger_entry (index, term, kind, header, public) from stdin") as copy:
        for entry in _entries(length):
            await copy.write_row((entry.index, entry.term, entry.kind, entry.header, entry.public))
    await connection.execute("select ledger_apply(0, %s)", (length,))
    lane = Lane(await AsyncConnection.connect(dsn, autocommit=True))
    await fill_event_index(connection, lane)
    await lane.close()
    return connection


def _entries(length: int) -> Iterator[Entry]:
    """Ballots of a large election. One page of a rare kind and one of a small election are spread evenly among them."""
    previous = ZERO_HASH
    for index in range(1, length + 1):
        place = index % (length // PAGE)
        kind = "ElectionStarted" if place == 0 else "BallotCast"
        public = encode_map({"election": SMALL if place == 1 else LARGE, "eid": bytes(32)})
        entry = seal(prev_hash=previous, index=index, term=1, time_us=index, kind=kind, public=public)
        previous = entry.hash
        yield entry
