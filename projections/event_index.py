"""Finds the log's entries by kind and election, in a time that does not grow with the log.

The table has one sorted run of indexes for each election and kind. A page merges the beginnings of the wanted runs.
"""

from collections.abc import Iterable, Sequence

from ..ledger.format.entry import Entry, parse
from ..ledger.store.lane import Lane, Statement, array
from ..ledger.turns import in_turns
from ..voting.extracts import SHARED_KINDS, Extract
from ..voting.readable import EventFilter, named_election
from .db.rows import BytesArray, Connection, column, select
from .elections import queries

WHOLE_LOG = b""
"""In the place of an election, it stands for all entries."""
PAGE_BYTES = 4 * 1024 * 1024
FILL_ENTRIES = 2000

_INSERT = "insert into event_index select * from unnest($1::bytea[], $2::text[], $3::bigint[]) on conflict do nothing"
# Jumps from the end of one run to the end of the next. `group by` would read every row.
_NEWEST_BY_KIND = """
with recursive run as (
    (select kind, index from event_index where election = %(election)b order by kind desc, index desc limit 1)
    union all
    select earlier.* from run, lateral (
        select kind, index from event_index where election = %(election)b and kind < run.kind
        order by kind desc, index desc limit 1) as earlier)
select kind, index from run"""
# With a limit that it cannot see, PostgreSQL follows the index instead of sorting a run that it believes to be short.
_FIND = """
select index from unnest(%(elections)b::bytea[], %(kinds)s::text[]) as wanted (election, kind), lateral (
    select index from event_index
    where election = wanted.election and kind = wanted.kind and index between %(first)s and %(last)s
    order by index {order} limit (select %(limit)s)) as run
order by index {order} limit %(limit)s"""
# The other skipped entries are not void: their kind is unknown, or only their private part was passed over.
_READ = """
select header, public, exists (
    select from skipped_entries where index = page.index
    and reason not in ('UnknownKind', 'OthersAddress', 'UnsignedBallot'))
from (select place, index, header, public, sum(octet_length(public)) over (order by place) as bytes
      from unnest(%b::bigint[]) with ordinality as wanted (index, place),
           lateral (select header, public from ledger_entry where index = wanted.index limit 1) as entry) as page
where bytes <= %s or place = 1 order by place"""


def index_entries(entries: Sequence[Entry]) -> Statement:
    """The statement that adds these entries, of which there is at least one."""
    rows = [(scope, entry.kind, entry.index) for entry in entries for scope in {WHOLE_LOG, named_election(entry)}]
    elections, kinds, indexes = zip(*rows, strict=True)
    return _INSERT, [array("bytea", elections), array("text", kinds), array("bigint", indexes)]


async def fill_event_index(connection: Connection, lane: Lane) -> None:
    """Adds the entries that an earlier version applied. Call it before the next entry is applied."""
    last = await last_indexed(connection)
    while page := await queries.entries(connection, last + 1, last + FILL_ENTRIES, PAGE_BYTES):
        await lane.run([index_entries(await in_turns(lambda row: parse(row.header, row.public), page))])
        last = page[-1].index


async def newest_by_kind(connection: Connection, election: bytes = WHOLE_LOG) -> dict[str, int]:
    """The kinds that occur in an election, each with the index of its newest entry."""
    return dict(await select(connection, _NEWEST_BY_KIND, {"election": election}))


async def last_indexed(connection: Connection) -> int:
    return max((await newest_by_kind(connection)).values(), default=0)


async def find(
    connection: Connection,
    wanted: EventFilter,
    first: int,
    last: int,
    limit: int,
    extract: Extract | None = None,
    *,
    newest_first: bool = False,
) -> Sequence[int]:
    """Finds up to `limit` matching entries between `first` and `last`, which must be indexed.

    With an `extract`, which goes with no filter by election, it finds only those that the extract shows.
    """
    if wanted == EventFilter() and extract is None:
        indexes = range(last, first - 1, -1) if newest_first else range(first, last + 1)
        return indexes[:limit]
    kinds = wanted.kinds or await newest_by_kind(connection, wanted.election)
    runs = [(election, kind) for kind in kinds for election in _scopes(wanted, extract, kind)]
    values: dict[str, object] = {"first": first, "last": last, "limit": limit}
    values |= {"elections": BytesArray([election for election, _ in runs]), "kinds": [kind for _, kind in runs]}
    return await column(connection, _FIND.format(order="desc" if newest_first else "asc"), values)


def _scopes(wanted: EventFilter, extract: Extract | None, kind: str) -> Iterable[bytes]:
    return extract.elections if extract and kind not in SHARED_KINDS else [wanted.election]


async def read(connection: Connection, indexes: Sequence[int]) -> list[tuple[Entry, bool]]:
    """The entries in this order, each with whether it is void. After the first, it stops at `PAGE_BYTES`."""
    rows = await select(connection, _READ, (list(indexes), PAGE_BYTES)) if indexes else []
    return await in_turns(lambda row: (parse(row[0], row[1]), row[2]), rows)
