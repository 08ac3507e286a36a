"""Reads the withdrawals that are held. Whose they are is only in private parts of the log."""

from ...voting.counting.withdrawal import Withdrawn
from ...voting.election.book import definition_of
from ...voting.election.held_withdrawals import Hold, WithdrawalHeld
from ..db.private import PrivateReader
from ..db.rows import Connection, select
from . import corrections


async def holds_of(
    connection: Connection, private: PrivateReader, election: bytes, *, with_ended: bool = False
) -> list[Hold]:
    """Returns them oldest first. `with_ended` adds those that were published or taken back."""
    query = """
        select held_at, definition from held_withdrawals join elections using (election)
        where election = %b and (in_force or %b) order by held_at"""
    holds = []
    for index, definition in await select(connection, query, (election, with_ended)):
        if part := await private.read(connection, index, WithdrawalHeld.Private):
            name = definition_of(definition).questions[part.question].candidates[part.option]
            holds.append(Hold(part.question, part.option, name, part.salt, part.mail))
    return holds


async def withdrawn_or_held(connection: Connection, private: PrivateReader, election: bytes) -> Withdrawn:
    """Returns everybody who has withdrawn, in public or not. Only the committee may learn of it."""
    holds = await holds_of(connection, private, election)  # Read first, or one that is being published is missed.
    leaving = dict(await corrections.withdrawn(connection, election))
    for hold in holds:
        leaving[hold.question] = {*leaving.get(hold.question, ()), hold.option}
    return leaving
