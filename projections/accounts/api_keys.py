"""The API keys of organisers."""

from dataclasses import dataclass

from ...voting.election.api_keys import ApiKeyScope, RevokeApiKey
from ..db.rows import Connection, fetch, first


@dataclass(frozen=True, slots=True)
class ApiKeyRow:
    """`has_ended`: it was revoked, or its owner has lost her role since. It may also have expired."""

    key: bytes
    user_id: bytes
    name: str
    access: ApiKeyScope
    expires_us: int
    digest: bytes
    created_us: int
    has_ended: bool

    @property
    def revocation(self) -> RevokeApiKey:
        return RevokeApiKey(self.key, self.user_id)


_KEYS = """
select key, user_id, name, access, expires_us, digest, created_us,
       revoked_at is not null
       or (select at from roles where user_id = api_keys.user_id and role = 'organiser') > created_at as has_ended
from api_keys"""


async def by_id(connection: Connection, key: bytes) -> ApiKeyRow | None:
    return await first(connection, ApiKeyRow, f"{_KEYS} where key = %b", (key,))


async def of_user(connection: Connection, user: bytes) -> list[ApiKeyRow]:
    """Those that have not ended, newest first."""
    rows = await fetch(connection, ApiKeyRow, f"{_KEYS} where user_id = %b order by created_at desc", (user,))
    return [row for row in rows if not row.has_ended]


async def revocations(connection: Connection) -> list[RevokeApiKey]:
    """The commands that end everybody's keys."""
    return [row.revocation for row in await fetch(connection, ApiKeyRow, _KEYS, ()) if not row.has_ended]
