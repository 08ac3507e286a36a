"""Finds the lists of voters that deleted drafts still hold."""

from ..db.rows import Connection, column
from ..elections.queries import NOT_DELETED

_HAS_LIST = "(select true from roll_tags where election = elections.election and address_at is not null limit 1)"
_WITH_LISTS = f"""
select election from elections
where organiser = %b and (meeting is null or meeting = election) and not {NOT_DELETED} and {_HAS_LIST}
order by drafted_at desc"""


async def has_list(connection: Connection, election: bytes) -> bool:
    """Tells whether the details of any voter are stored, also of one who was taken off the roll."""
    return any(await column(connection, f"select {_HAS_LIST} from elections where election = %b", (election,)))


async def deleted_with_lists(connection: Connection, owner: bytes) -> list[bytes]:
    """Returns the owner's deleted drafts and meetings that still have a list, the newest first."""
    return await column(connection, _WITH_LISTS, (owner,))
