"""Reads the links between a meeting's votes, including its further rounds.

It takes one query and decrypts no draft, so a meeting's stream can ask whenever something changes.
"""

from collections.abc import Container, Iterator
from itertools import count, takewhile

from ...voting.vote_links import Lineage, further_round_of
from ..db.rows import Connection
from ..elections import queries


async def read_lineage(connection: Connection, meeting: bytes) -> Lineage:
    """Returns the lineage of all its votes. The tables link a round once it is opened, and its id does before that."""
    votes = await queries.previous_rounds(connection, meeting)
    drafted_rounds = {further: vote for vote in votes for further in _rounds_after(vote, votes)}
    opened_rounds = {vote: previous_round for vote, previous_round in votes.items() if previous_round}
    return Lineage(votes, drafted_rounds | opened_rounds)


def _rounds_after(vote: bytes, votes: Container[bytes]) -> Iterator[bytes]:
    return takewhile(votes.__contains__, (further_round_of(vote, number) for number in count()))
