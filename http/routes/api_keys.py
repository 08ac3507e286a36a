"""An organiser creates and revokes her API keys."""

from datetime import UTC, datetime
from typing import Annotated

import msgspec

from ...projections import api_keys
from ...voting.definitions.moment import from_time, to_time
from ...voting.election.api_keys import ApiKeyScope, CreateApiKey, RevokeApiKey
from ..actions.texts import tidy_text
from ..plumbing.describe import route
from ..plumbing.parse import B64, Input, doc
from ..plumbing.problems import Refused
from ..services import Routes
from ..signin.api_keys import new_key


class ApiKeyBody(Input, frozen=True):
    name: Annotated[str, msgspec.Meta(max_length=100), doc("It is part of the public log.")]
    scope: Annotated[ApiKeyScope, doc("`read` allows only GET requests.")]
    expires_at: Annotated[datetime, msgspec.Meta(tz=True)]


class ApiKeyView(msgspec.Struct, frozen=True):
    id: B64
    name: str
    scope: ApiKeyScope
    created_at: datetime | None
    expires_at: datetime | None


class NewApiKey(msgspec.Struct, frozen=True):
    id: B64
    key: Annotated[str, doc("Send it as `Authorization: Bearer KEY`. It is never shown again.")]


class ApiKeyList(msgspec.Struct, frozen=True):
    keys: list[ApiKeyView]


class ApiKeys(Routes):
    @route("GET /api/api-keys", "organiser", by_api_key=False)
    async def api_keys(self, user: bytes) -> ApiKeyList:
        """Your API keys that are not revoked, newest first. Expired ones are included."""
        return ApiKeyList(
            [
                ApiKeyView(B64(row.key), row.name, row.access, to_time(row.created_us), to_time(row.expires_us))
                for row in await self._ask(api_keys.of_user, user)
            ]
        )

    @route(
        "POST /api/api-keys",
        "organiser",
        "BadApiKey BadDefinition RoleMissing MalformedCommand",
        status=201,
        by_api_key=False,
        example={"name": "Nightly list", "scope": "manage", "expires_at": "2099-01-01T00:00:00Z"},
    )
    async def create_api_key(self, user: bytes, body: ApiKeyBody) -> NewApiKey:
        """Create an API key for a script.

        Only its hash is stored. If the answer is lost, revoke the key and create another.
        """
        if not (name := " ".join(tidy_text(body.name, "the name").split())):
            raise Refused("BadApiKey", "the name is empty: say what the key is for")
        if body.expires_at <= datetime.now(UTC):
            raise Refused("BadApiKey", "the key would have expired already: choose a later day")
        key, digest, text = new_key()
        await self._record(CreateApiKey(key, user, name, body.scope, from_time(body.expires_at), digest))
        return NewApiKey(B64(key), text)

    @route("DELETE /api/api-keys/{key:b64(16)}", "organiser", "UnknownApiKey", by_api_key=False)
    async def revoke_api_key(self, user: bytes, key: bytes) -> None:
        """Revoke one of your API keys."""
        await self._record(RevokeApiKey(key, user))
