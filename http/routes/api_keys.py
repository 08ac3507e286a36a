"""An organiser creates and revokes her API keys."""

from datetime import UTC, datetime, timedelta
from typing import Annotated

import msgspec
from falcon.asgi import Request

from ...projections.accounts import api_keys
from ...voting.definitions.moment import from_time, to_time
from ...voting.election.api_keys import ApiKeyScope, CreateApiKey, RevokeApiKey
from ..actions.texts import tidy_text
from ..plumbing.describe import route
from ..plumbing.parse import B64, Input, doc
from ..plumbing.problems import Refused
from ..signin.api_keys import new_key
from .signin.auth import AccountRoutes, language_of

MAX_LIFETIME = timedelta(days=3653)
SCOPES = (
    "`read` allows only GET requests. `limited` also drafts, opens, mails and closes. `manage` can also enter paper "
    "ballots, record proxies and rulings, and change the roll of an open vote, so it can change who wins."
)


class ApiKeyBody(Input, frozen=True):
    name: Annotated[str, msgspec.Meta(max_length=100), doc("It is part of the public log.")]
    scope: Annotated[ApiKeyScope, doc(SCOPES)]
    expires_at: Annotated[datetime, msgspec.Meta(tz=True), doc("A longer lifetime than ten years is cut to that.")]


class ApiKeyView(msgspec.Struct, frozen=True):
    id: B64
    name: str
    scope: ApiKeyScope
    created_at: datetime | None
    expires_at: datetime | None


class NewApiKey(msgspec.Struct, frozen=True):
    id: B64
    key: Annotated[str, doc("Send it as `Authorization: Bearer KEY`. It is never shown again.")]
    expires_at: datetime


class ApiKeyList(msgspec.Struct, frozen=True):
    keys: list[ApiKeyView]


def key_view(row: api_keys.ApiKeyRow) -> ApiKeyView:
    expires_at = to_time(row.expires_us)
    return ApiKeyView(B64(row.key), row.name, row.access, to_time(row.created_us), expires_at)


class ApiKeys(AccountRoutes):
    @route("GET /api/api-keys", "organiser", by_api_key=False)
    async def api_keys(self, user: bytes) -> ApiKeyList:
        """Your API keys that are not revoked, newest first. Expired ones are included."""
        return ApiKeyList([key_view(row) for row in await self._ask(api_keys.of_user, user)])

    @route(
        "POST /api/api-keys",
        "organiser",
        "BadApiKey BadDefinition RoleMissing MalformedCommand",
        status=201,
        by_api_key=False,
        example={"name": "Nightly list", "scope": "limited", "expires_at": "2099-01-01T00:00:00Z"},
    )
    async def create_api_key(self, req: Request, user: bytes, body: ApiKeyBody) -> NewApiKey:
        """Create an API key for a script.

        You are emailed about it. Only its hash is stored. If the answer is lost, revoke the key and create another.
        """
        if not (name := " ".join(tidy_text(body.name, "the name").split())):
            raise Refused("BadApiKey", "the name is empty: say what the key is for")
        if body.expires_at <= datetime.now(UTC):
            raise Refused("BadApiKey", "the key would have expired already: choose a later day")
        # If Redis has lost this login, it may also have lost that a password reset ended it.
        await self._accounts.require_full_login(req)
        expires_at = min(body.expires_at, datetime.now(UTC) + MAX_LIFETIME).astimezone(UTC)
        key, digest, text = new_key()
        await self._record(CreateApiKey(key, user, name, body.scope, from_time(expires_at), digest))
        # A password reset ends the logins and then the keys. If it missed this key, nobody must get the secret.
        await self._services.access.admit(req)
        address, link = (await self._accounts.user(user)).email, f"{self._settings.site}/manage/#keys"
        self._services.outbox.post(address, "api_key", language_of(req), keys=name, link=link)
        return NewApiKey(B64(key), text, expires_at)

    @route("DELETE /api/api-keys/{key:b64(16)}", "organiser", "UnknownApiKey", by_api_key=False)
    async def revoke_api_key(self, user: bytes, key: bytes) -> None:
        """Revoke one of your API keys."""
        await self._record(RevokeApiKey(key, user))
