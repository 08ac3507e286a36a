"""The plain ballots of a counted election: its board, opened with the published seeds."""

from collections.abc import Iterator, Sequence
from functools import cache
from itertools import chain, repeat

from ....ledger.format import rsa
from ....ledger.format.entry import decode_map
from ....projections.db.rows import Connection, column
from ....projections.elections.queries import ElectionRow
from ....voting.definitions.definition import decode_definition
from ....voting.tally import OpenedBallot
from ..voting.opener import SEEDS_A_CHUNK, BadSeed, Opener
from ..voting.trustee import usable
from .tallying import released_keys

_BOARD = "select public from ledger_entry where index in (select published_at from board where eid = %b) order by index"
# The kind is a constant here, so that PostgreSQL uses the small index for it.
_SEEDS = """
select public from ledger_entry where kind = 'TallySeeds' and position(%b in public) > 0
  and index between %b and (select tally_at from elections where election = %b) order by index"""


async def read(connection: Connection, row: ElectionRow) -> Iterator[OpenedBallot | None]:
    board = await column(connection, _BOARD, (row.eid,))
    seeds = await column(connection, _SEEDS, (row.eid, row.published_at or 0, row.election))
    return _opened(row, board, seeds, await released_keys(connection, row.election))


def _opened(
    row: ElectionRow, board: Sequence[bytes], seeds: Sequence[bytes], released: list[tuple[int, bytes, bytes, bytes]]
) -> Iterator[OpenedBallot | None]:
    """As in the count, the keys open a ballot whose seed does not."""
    definition, eid = decode_definition(row.definition or b""), row.eid or b""

    @cache
    def with_keys() -> Opener:
        primes = usable(released).items()
        keys = {number: rsa.private_from_primes(*map(int.from_bytes, pair), tested=True) for number, pair in primes}
        return Opener(definition, eid, keys)

    opener = Opener(definition, eid)
    bodies = (body for public in board for body in decode_map(public)["ballots"])
    known = (seed for public in seeds for seed in decode_map(public)["seeds"][:SEEDS_A_CHUNK])
    for body, seed in zip(bodies, chain(known, repeat(b"")), strict=False):
        try:
            yield opener.open(body, seed) if seed else with_keys().open(body)
        except BadSeed:
            yield with_keys().open(body)
