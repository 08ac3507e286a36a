"""Finds the parts of attached files."""

from ..db.private import PrivateReader
from ..db.rows import Connection, column, select

_PARTS = "select at from attachment_parts where election = %b and file = %b order by part"
_ALL_PARTS = "select at from attachment_parts join ledger_private on index = at where election = %b order by at"
_STORED = """
select part, at, exists (select from ledger_private where index = at) from attachment_parts
where election = %b and file = %b"""
_OPENED_WITH = """
select 1 from elections where (election = %b or meeting = %b) and (status = 'frozen' or position(%b in definition) > 0)
limit 1"""


async def part_entries(connection: Connection, election: bytes, file: bytes) -> list[int]:
    """The entries that have this file, in the order of its parts."""
    return await column(connection, _PARTS, (election, file))


async def unerased_entries(connection: Connection, election: bytes) -> list[int]:
    """The entries that still have a part of any file of this election, also of one that was removed from its draft."""
    return await column(connection, _ALL_PARTS, (election,))


async def stored_parts(connection: Connection, election: bytes, file: bytes) -> dict[int, tuple[int, bool]]:
    """For each part of this file that was ever stored: its entry, and whether that still has the content."""
    return {part: (at, is_kept) for part, at, is_kept in await select(connection, _STORED, (election, file))}


async def is_on_record(connection: Connection, election: bytes, file: bytes) -> bool:
    """Whether this election, or a vote of this meeting, was opened with the file or is just being opened."""
    return bool(await select(connection, _OPENED_WITH, (election, election, file.hex().encode())))


async def is_in_use(connection: Connection, private: PrivateReader, election: bytes, file: bytes) -> bool:
    """Whether the file is on record, or the newest draft names it."""
    newest = await column(connection, "select coalesce(draft_at, 0) from elections where election = %b", (election,))
    drafts = (await private.entries(connection, newest)).values()
    is_named = any(file.hex().encode() in (entry.private or b"") for entry in drafts)
    return is_named or await is_on_record(connection, election, file)
