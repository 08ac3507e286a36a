"""Reads the stored drafts of elections, without what other elections add to their ballots."""

from collections.abc import Sequence

from ..db.private import PrivateReader
from ..db.rows import Connection
from .queries import ElectionRow


async def read_documents(
    connection: Connection, private: PrivateReader, rows: Sequence[ElectionRow]
) -> dict[bytes, tuple[bytes, bytes]]:
    """Returns the document of each newest draft, with the salt that proves it. Both are empty if it is erased."""
    entries = await private.entries(connection, (row.draft_at or 0 for row in rows if row.draft is None))
    sealed = {index: (entry.private or b"", entry.salt) for index, entry in entries.items()}
    return {
        row.election: sealed.get(row.draft_at or 0, (b"", b"")) if row.draft is None else (row.draft, b"")
        for row in rows
    }
