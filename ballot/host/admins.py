"""Who holds which role, by address: whom the server tells of trouble, and whom a restore names."""

from psycopg import AsyncConnection

from ..node.config import Settings
from ..projections.accounts.people import addresses_of
from ..projections.db.private import PrivateReader
from ..projections.db.rows import column

_HOLDERS = "select user_id from roles where role = %s and withdrawn_at is null"


async def holders_of(settings: Settings, role: str) -> list[str]:
    """Raises psycopg.Error."""
    async with await AsyncConnection.connect(settings.dsn, autocommit=True, connect_timeout=5) as connection:
        users = await column(connection, _HOLDERS, (role,))
        return await addresses_of(connection, PrivateReader(settings.vault()), users)
