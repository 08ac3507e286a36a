"""Reads what the committee added to the minutes."""

from ...voting.remarks import NO_REMARKS, Remarks
from ..db.private import PrivateReader
from ..db.rows import Connection, column
from ..roll.erased import notes_version


async def newest_remarks(connection: Connection, private: PrivateReader, election: bytes) -> tuple[Remarks, int]:
    """With their version, which is 0 if none were written. They are empty once they are erased."""
    found = await column(connection, "select written_at from remarks where election = %b", (election,))
    if not found:
        return NO_REMARKS, 0
    version = await notes_version(connection, election, "RemarksWritten", found[0])
    return await private.read(connection, found[0], Remarks) or NO_REMARKS, version
