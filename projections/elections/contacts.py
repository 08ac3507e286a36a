"""Whom voters ask. An election's contact is signed with it, so after a hand-over the successor's is derived here."""

from ...mail.address import address_within
from ...voting.events import PrivateAddress
from ..db.private import PrivateReader, named_in
from ..db.rows import Connection, column
from . import queries


async def current_contact(
    connection: Connection, private: PrivateReader, row: queries.ElectionRow, contact: str
) -> str:
    """The organiser's address, if `contact` has that of an earlier organiser. An office's contact stays as it is."""
    query = "select made_at from corrections where election = %b and kind in ('handed_over', 'passed_on')"
    hand_overs = await column(connection, query, (row.election,)) if "@" in contact else []
    if not hand_overs or not (address := address_within(contact)):
        return contact
    entries = [await queries.entry(connection, index) for index in (row.drafted_at, *hand_overs)]
    earlier = {named_in(entry.public, "organiser") for entry in entries if entry} - {row.organiser}
    if address not in [await address_of(connection, private, user) for user in earlier if user]:
        return contact
    return await address_of(connection, private, row.organiser) or contact


async def address_of(connection: Connection, private: PrivateReader, user: bytes) -> str:
    account = await queries.account_by_user(connection, user)
    hidden = await private.read(connection, account.address_at, PrivateAddress) if account else None
    return hidden.address if hidden else ""
