"""/api/auth/provider: signing in with the organisation's provider. Its word takes the place of a mailed code.

No node keeps a sign-in that has begun: the browser holds it, sealed. So any worker of any node can finish it, and
nobody can finish it who has only seen the address to which the provider led.
"""

import hmac
import logging
from time import time
from typing import TYPE_CHECKING, Annotated
from urllib.parse import urlsplit

import msgspec
from falcon.asgi import Request, Response

from ....ledger.store.vault import VaultError
from ...plumbing.describe import SECOND_STEP_REFUSALS, route
from ...plumbing.limits import Gate
from ...plumbing.parse import B64, Input, Text, doc
from ...plumbing.problems import Refused
from ...services import Services
from ...signin.attempt import Attempt, down, expired, failed
from ...signin.codes import AGAIN_S
from ...signin.provider import RETURN_PATH, OpenIdProvider
from ...signin.recent_codes import Proof
from .auth import AccountRoutes, TokenSet, language_of

if TYPE_CHECKING:
    from ...signin.openid import OpenId

log = logging.getLogger("ballot.auth")

LIFETIME_S = 1800
"""Time enough to look for a password and a second factor."""
AT_ONCE = 200
_TICKET, _PROVEN = b"provider ticket", b"provider address"


class ProviderView(msgspec.Struct, frozen=True):
    name: Annotated[str, doc("Empty if there is no provider.")]
    only: Annotated[bool, doc("It is used instead of mailed codes.")]
    sites: Annotated[list[str], doc("The origins at which a sign-in can begin.")]


class Beginning(Input, frozen=True):
    site: Annotated[Text, doc("The origin of the page.")]
    voting: Annotated[bool, doc("The login will have no roles, and needs no password.")] = False
    allow_code: Annotated[
        bool, doc("Where the provider replaces mailed codes, this address may then use them for 15 minutes.")
    ] = False


class Begun(msgspec.Struct, frozen=True):
    url: Annotated[str, doc("Send the browser there.")]
    ticket: Annotated[B64, doc("Keep it until the browser returns.")]


class Returned(Input, frozen=True):
    ticket: Annotated[B64, doc("From the answer that began the sign-in.")]
    state: Annotated[Text, doc("As the provider added it to the address of the page.")]
    code: Annotated[str, msgspec.Meta(max_length=8192), doc("As the provider added it to the address of the page.")] = (
        ""
    )
    iss: Annotated[Text, doc("As the provider added it to the address of the page.")] = ""
    error: Annotated[Text, doc("As the provider added it to the address of the page.")] = ""
    password: Annotated[Text, doc("After PasswordNeeded, send the same request again with this.")] = ""


class _Ticket(msgspec.Struct, frozen=True, array_like=True):
    attempt: Attempt
    asked: Beginning
    ends: float


class Organisation(AccountRoutes):
    def __init__(self, services: Services) -> None:
        super().__init__(services)
        settings, self._vault, self._redis = services.settings, services.deps.vault, services.deps.redis
        self._known = _client_of(settings.provider) if settings.provider else None
        urls = filter(None, (settings.site, *settings.public_urls.values()))
        self._sites = list(dict.fromkeys(f"{url.scheme}://{url.netloc.lower()}" for url in map(urlsplit, urls)))
        self._gate = Gate(AT_ONCE)

    def _openid(self) -> OpenId:
        if self._known is None:
            raise Refused("NoProvider", "this server has no provider: sign in with a mailed code")
        return self._known

    @route("GET /api/auth/provider", "anyone", current=False, etag=True)
    async def provider(self) -> ProviderView:
        """Whether the organisation has a sign-in of its own (OpenID Connect)."""
        provider = self._settings.provider
        return ProviderView(provider.label, provider.only, self._sites) if provider else ProviderView("", False, [])

    @route("POST /api/auth/provider/begin", "anyone", "NoProvider UnknownSite ProviderDown ProviderFailed Overloaded")
    async def begin_at_provider(self, req: Request, body: Beginning) -> Begun:
        """Begin to sign in with the organisation's provider."""
        openid = self._openid()
        if body.site not in self._sites:
            raise Refused("UnknownSite", f"a sign-in can begin only at {', '.join(self._sites)}")
        ticket = _Ticket(Attempt.new(body.site + RETURN_PATH), body, time() + LIFETIME_S)
        with self._gate:
            url = await openid.url(ticket.attempt, language_of(req))
        return Begun(url, B64(self._vault.seal(msgspec.msgpack.encode(ticket), _TICKET)))

    @route(
        "POST /api/auth/provider/finish",
        "anyone",
        "NoProvider SignInExpired SignInCancelled ProviderDown ProviderFailed AddressNotVerified AddressTaken "
        f"PasswordNeeded WrongCredentials InvalidToken TooLarge Overloaded {SECOND_STEP_REFUSALS}",
        appends=True,
        limited=True,
        private_body=True,
    )
    async def finish_at_provider(self, req: Request, resp: Response, body: Returned) -> TokenSet:
        """Log in with the provider's answer; a new address gets an account."""
        ticket = self._ticket(body)
        client, asked = self._accounts.client(req), ticket.asked
        only_members = await self._services.allowance.ask(resp, client)
        name = self._services.limits.name("proven", ticket.attempt.verifier, body.code)
        address = await self._proven(name, ticket.attempt, body.code)
        # Only now: a slow provider must not hold up those who come with a mailed code.
        await self._accounts.take_turn(req)
        password = None if asked.voting else body.password
        user = await self._accounts.enter_proven(client, address, password, only_members=only_members)
        proof = Proof() if asked.voting else await self._services.second_step.require(req, user)
        if await self._redis.ttl(name) > AGAIN_S:  # Redis 6 has no EXPIRE with LT.
            await self._redis.expire(name, AGAIN_S)
        if asked.allow_code:
            await self._accounts.allow_code(address)
        log.info("provider accepted", extra={"user": user.hex()})
        owner = await self._accounts.user(user, voting=asked.voting)
        return await self._begin_login(owner, proof, voting=asked.voting)

    def _ticket(self, body: Returned) -> _Ticket:
        """The sign-in that this is the provider's yes to. Raises Refused."""
        issuer = self._openid().provider.issuer
        try:
            ticket = msgspec.msgpack.decode(self._vault.open(body.ticket, _TICKET), type=_Ticket)
        except VaultError, ValueError:
            raise expired() from None
        if ticket.ends < time() or not hmac.compare_digest(body.state.encode(), ticket.attempt.state.encode()):
            raise expired()
        if body.iss not in ("", issuer):  # RFC 9207
            raise failed("the answer is from another issuer")
        if body.error == "access_denied":
            raise Refused("SignInCancelled", "the sign-in was cancelled, or the provider does not allow it")
        if body.error in ("server_error", "temporarily_unavailable"):
            raise down(f"it answers with {body.error}")
        if body.error or not body.code:
            raise failed(f"it answers with the error {body.error[:60]!r}")
        return ticket

    async def _proven(self, name: str, attempt: Attempt, code: str) -> str:
        """The address. The provider tells it only once, so it is kept for a password to follow, or a lost answer."""
        if isinstance(kept := await self._redis.get(name), bytes):
            return self._vault.open(kept, _PROVEN + name.encode()).decode()
        with self._gate:
            address = await self._openid().address(attempt, code)
        sealed = self._vault.seal(address.encode(), _PROVEN + name.encode())
        await self._redis.set(name, sealed, ex=self._settings.code_lifetime_s)
        return address


def _client_of(provider: OpenIdProvider) -> OpenId:
    """Its libraries take a fifth of a worker's start, so a server without a provider does not load them."""
    from ...signin.openid import OpenId

    return OpenId(provider)
