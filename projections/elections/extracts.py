"""Finds the elections that belong into one extract of the log, because an audit of one needs the others."""

from collections.abc import Iterable

from ...ledger.format.entry import parse
from ...voting.events import ElectionOpened, read_event
from ...voting.labels import first_round_in
from ...voting.readable import named_election
from ..db.rows import BytesArray, Connection, column, select

_NEEDED = """
with recursive needed (election) as (
    select unnest(%(elections)b::bytea[])
    union
    select other from needed cross join lateral (
        select unnest(array[meeting, replaces]) from elections where election = needed.election
        union all select election from elections where meeting = needed.election
        union all select first_round from rounds where election = needed.election
        union all select election from rounds where first_round = needed.election
        union all select unnest(array[later, earlier])
                  from unnest(%(later)b::bytea[], %(earlier)b::bytea[]) as former (later, earlier)
                  where needed.election in (later, earlier)
    ) as link (other)
    where other is not null
)
select election from needed"""
_ENTRIES = """
select header, public from event_index cross join lateral (
    select header, public from ledger_entry where index = event_index.index offset 0) as entry
where election = any(%b::bytea[]) and kind = %s
  and not exists (select from skipped_entries where index = event_index.index)"""
_HAVE_LABELS = """
select coalesce(min(index) > (select at from labelling), false) from event_index
where election = any(%b::bytea[]) and kind = 'ElectionDrafted'"""


async def with_relatives(connection: Connection, elections: Iterable[bytes]) -> frozenset[bytes]:
    """Adds their meetings, votes and rounds, and the elections that any of these corrects."""
    former_rounds = await _former_rounds(connection)
    values = {
        "elections": BytesArray([*elections]),
        "later": BytesArray([*former_rounds]),
        "earlier": BytesArray([*former_rounds.values()]),
    }
    return frozenset(await column(connection, _NEEDED, values))


async def _former_rounds(connection: Connection) -> dict[bytes, bytes]:
    """Finds the first round of each opening that was taken back. The tables forget it, but its entry has its label."""
    reversals = await select(connection, _ENTRIES, (BytesArray([b""]), "OpeningTakenBack"))
    if not reversals:
        return {}
    elections = BytesArray([named_election(parse(*row)) for row in reversals])
    openings = [read_event(parse(*row)) for row in await select(connection, _ENTRIES, (elections, "ElectionOpened"))]
    return {
        opening.election: first_round
        for opening in openings
        if isinstance(opening, ElectionOpened) and (first_round := first_round_in(opening.definition))
    }


async def have_labels(connection: Connection, elections: Iterable[bytes]) -> bool:
    """Tells whether these elections exist, and were all drafted after labels had begun."""
    return bool((await column(connection, _HAVE_LABELS, (BytesArray([*elections]),)))[0])
