"""Reads the drafts of elections. Until one opens, its draft is in a private part of the log."""

from collections.abc import Sequence

from ...voting.candidacies.sources import BallotSources
from ...voting.drafts.documents import decode_draft
from ...voting.drafts.draft import ElectionDraft
from ..db.private import PrivateReader
from ..db.rows import Connection
from ..elections.documents import read_documents
from ..elections.queries import ElectionRow
from .ballot_sources import with_ballot


async def read_drafts(
    connection: Connection, private: PrivateReader, rows: Sequence[ElectionRow]
) -> dict[bytes, ElectionDraft]:
    """Reads the drafts of a meeting's votes, and their common sources only once."""
    documents = await read_documents(connection, private, rows)
    sources: dict[bytes, BallotSources] = {}
    return {
        row.election: await with_ballot(connection, private, row, decode_draft(documents[row.election][0]), sources)
        for row in rows
    }
