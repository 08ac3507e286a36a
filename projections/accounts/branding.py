"""Reads the organisation's name, colour and logo."""

from ...voting.election.branding import NO_BRANDING, Branding
from ..db.rows import Connection, select


async def current_branding(connection: Connection) -> Branding:
    query = "select coalesce(name, ''), coalesce(colour, ''), coalesce(logo, '') from branding"
    rows = await select(connection, query, ())
    return Branding(*rows[0]) if rows else NO_BRANDING
