"""Reads the mix-net's rows as the rule book sees them, so that jobs and views ask the same functions as the rules."""

from collections.abc import Sequence
from typing import cast

from psycopg import AsyncRawCursor
from psycopg.rows import tuple_row

from ....projections.db.rows import Connection, quoted, select
from ....projections.engine.row_cache import RowCache, query
from ....voting import tables as t
from ....voting.election.book import election_of
from ....voting.state import Place, View
from ..voting import tables as own
from ..voting.turns import MixTurns, count_rows, has_enough_shares, turn_rows

_STEP_TABLE = t.TABLES[own.MixStep.table]
_STEPS = f"select {quoted(_STEP_TABLE.columns)}, at from mix_steps where election = %b order by step"


async def load(connection: Connection, places: Sequence[Place]) -> View:
    """These rows. Each table is read by itself, so later ones may be a little newer."""
    rows = RowCache(len(places))
    for table, keys in rows.missing(places).items():
        async with AsyncRawCursor(connection, row_factory=tuple_row) as cursor:
            await cursor.execute(query(table).encode(), list(map(list, zip(*keys, strict=True))), binary=True)
            rows.keep(table, keys, await cursor.fetchall())
    return rows


async def turns_of(connection: Connection, election: bytes) -> MixTurns:
    """Of an election that was opened in this scheme."""
    view = await load(connection, [t.Election.place(election), *turn_rows(election)])
    return MixTurns.of(view, election_of(view, election))


async def is_decrypted(connection: Connection, election: bytes) -> bool:
    """Tells whether the log has enough shares, so that no recovery can change this election's count."""
    view = await load(connection, [t.Election.place(election), *count_rows(election)])
    return has_enough_shares(view, election_of(view, election))


async def steps_of(connection: Connection, election: bytes) -> list[own.MixStep]:
    """Every complete step, in the order of the log."""
    return [cast(own.MixStep, _STEP_TABLE.read(row)) for row in await select(connection, _STEPS, (election,))]
