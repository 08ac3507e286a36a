"""The plain ballots of a counted named vote."""

from collections.abc import Iterator

from ....projections.db.rows import Connection
from ....projections.elections.queries import ElectionRow
from ....voting.definitions.definition import decode_definition
from ....voting.tally import OpenedBallot
from ..voting.ballot import plain_ballot
from .ballots import published_ballots


async def read(connection: Connection, row: ElectionRow) -> Iterator[OpenedBallot | None]:
    definition = decode_definition(row.definition or b"")
    pages = [page async for page in published_ballots(connection, row.election, row.eid or b"")]
    return (plain_ballot(definition, named.ballot, named.franchise) for page in pages for named in page)
