"""The plain ballots of a counted election: the end of its accepted steps. Their proofs are not checked again here."""

from collections.abc import Iterator

from ....projections.db.lease import in_thread
from ....projections.db.rows import Connection, column
from ....projections.elections.queries import ElectionRow
from ....voting.tally import OpenedBallot
from ..voting.definition import mixnet_election
from ..voting.record import plain_ballots
from ..voting.steps import finish
from .state import steps_of
from .work import BALLOTS, PARTS, begin_mix, parts_of, step_in


async def read(connection: Connection, row: ElectionRow) -> Iterator[OpenedBallot | None]:
    opened = await in_thread(connection, mixnet_election, row.election, row.definition or b"")
    mix = await in_thread(connection, begin_mix, opened, await column(connection, BALLOTS, (row.eid,)))
    for step in await steps_of(connection, row.election):
        if step.outcome == "accepted":
            sent = await in_thread(connection, step_in, await column(connection, PARTS, parts_of(mix, step)))
            mix = await in_thread(connection, finish, mix.accept_verified(sent))
    return plain_ballots(opened.definition, mix)
