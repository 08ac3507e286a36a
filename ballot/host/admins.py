"""Who holds which role, by address: whom the server tells of trouble, and whom a restore names."""

from collections.abc import Iterable

from psycopg import AsyncConnection

from ..node.config import Settings
from ..projections.db.private import PrivateReader, address_in
from ..projections.db.rows import Connection, column
from ..projections.elections import queries

_HOLDERS = "select user_id from roles where role = %s and withdrawn_at is null"


async def addresses_of(settings: Settings, connection: Connection, users: Iterable[bytes]) -> list[str]:
    """Those who were erased are left out."""
    found, private = [], PrivateReader(settings.vault())
    for user in users:
        if account := await queries.account_by_user(connection, user):
            entries = await private.entries(connection, [account.address_at])
            found.append(address_in(entries.get(account.address_at), account.tag))
    return sorted(filter(None, found))


async def holders_of(settings: Settings, role: str) -> list[str]:
    """Raises psycopg.Error."""
    async with await AsyncConnection.connect(settings.dsn, autocommit=True, connect_timeout=5) as connection:
        return await addresses_of(settings, connection, await column(connection, _HOLDERS, (role,)))
