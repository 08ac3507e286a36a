"""Talks to the organisation's provider: the code flow of OpenID Connect, with PKCE, state and nonce.

Authlib makes the requests and checks the ID token; aiohttp carries them. The provider's tokens never leave this module.
"""

import asyncio
import logging
from contextlib import suppress
from math import inf
from time import monotonic, time
from typing import Any
from urllib.parse import urljoin, urlsplit

import aiohttp
import msgspec
from authlib.oauth2.auth import ClientAuth
from authlib.oauth2.rfc6749.parameters import prepare_grant_uri, prepare_token_request
from authlib.oauth2.rfc7636 import create_s256_code_challenge
from authlib.oidc.core import CodeIDToken
from joserfc import jwt
from joserfc.errors import JoseError
from joserfc.jwk import KeySet
from joserfc.jws import JWSRegistry

from ...mail.oauth import is_protected
from ..plumbing.problems import Refused
from .attempt import Attempt, down, expired, failed
from .provider import GOOGLE, OpenIdProvider

log = logging.getLogger("ballot.auth")


TIMEOUT_S = 5
KEPT_S = 10.0
"""So long its documents are kept: briefly, so that nobody is sent to a provider that is down."""
LEEWAY_S = 120
LOGIN_LEEWAY_S = 30
MOST_BYTES = 1 << 20
MAX_REDIRECTS = 4
ALGORITHMS = ("RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA", "Ed25519")
CLIENT_ERRORS = ("invalid_client", "unauthorized_client", "deleted_client", "disabled_client")
"""The last two are Google's own."""


class _Metadata(msgspec.Struct, frozen=True):
    issuer: str
    authorization_endpoint: str
    token_endpoint: str
    jwks_uri: str
    userinfo_endpoint: str = ""
    token_endpoint_auth_methods_supported: tuple[str, ...] = ("client_secret_basic",)
    claims_supported: tuple[str, ...] | None = None


class _Tokens(msgspec.Struct, frozen=True):
    id_token: str
    access_token: str


class _Error(msgspec.Struct, frozen=True):
    error: str = ""


class OpenId:
    """All methods raise Refused(ProviderDown, ProviderFailed), and log why."""

    def __init__(self, provider: OpenIdProvider, kept_s: float = KEPT_S) -> None:
        self.provider, self._kept_s = provider, kept_s
        self._looking: asyncio.Task[tuple[_Metadata, Any]] | None = None
        self._looked_at = -inf

    async def url(self, attempt: Attempt, language: str) -> str:
        """Where the browser signs in. The provider is told to ask who is there: a phone may be passed round."""
        metadata, _ = await self._documents()
        # Google can be made to ask which account, but never for its password.
        anew = {"prompt": "login", "max_age": str(self.provider.max_age_s)}
        return prepare_grant_uri(
            metadata.authorization_endpoint,
            self.provider.client,
            "code",
            attempt.redirect_uri,
            "openid email",
            attempt.state,
            nonce=attempt.nonce,
            code_challenge=create_s256_code_challenge(attempt.verifier),
            code_challenge_method="S256",
            ui_locales=language,
            **({"prompt": "select_account"} if self.provider.issuer == GOOGLE else anew),
        )

    async def address(self, attempt: Attempt, code: str) -> str:
        """Who has signed in. Raises Refused(SignInExpired, AddressNotVerified) too."""
        metadata, keys = await self._documents()
        url, headers, form = self._token_request(metadata, attempt, code)
        tokens = await _ask(url, _Tokens, headers, form)
        claims = self._checked(await self._signed(tokens.id_token, keys), tokens, attempt)
        self._require_recent_login(claims, attempt, metadata)
        is_complete = "email" in claims and ("email_verified" in claims or self.provider.address_in(claims))
        if not is_complete and metadata.userinfo_endpoint:
            bearer = {"Authorization": f"Bearer {tokens.access_token}"}
            subject, claims = claims["sub"], await _ask(metadata.userinfo_endpoint, dict[str, Any], bearer)
            if claims.get("sub") != subject:
                raise failed("its user info is about somebody else than its ID token")
        if (address := self.provider.address_in(claims)) is None:
            log.warning(
                "the provider names no address that counts", extra={"reason": self.provider.objection_to(claims)}
            )
            raise Refused("AddressNotVerified", "the provider has named no e-mail address that it has verified")
        return address

    async def check_client(self, redirect_uri: str) -> None:
        """Offers a made-up code, and raises only if the provider objects to the client or its secret."""
        metadata, _ = await self._documents()
        _, body = await _request(*self._token_request(metadata, Attempt.new(redirect_uri), "made-up"))
        with suppress(ValueError):
            if (refusal := msgspec.json.decode(body, type=_Error).error) in CLIENT_ERRORS:
                raise failed(f"the provider refuses its client with {refusal!r}")

    def _require_recent_login(self, claims: dict[str, Any], attempt: Attempt, metadata: _Metadata) -> None:
        """Whoever holds the phone can take `prompt` and `max_age` out of the address, so the answer is checked too.

        Each of the two lengths of time is measured on one clock, so that it does not matter if the clocks differ.
        """
        if self.provider.issuer == GOOGLE:
            return
        allowed_s = time() - attempt.begun + self.provider.max_age_s + LOGIN_LEEWAY_S
        if not isinstance(logged_in := claims.get("auth_time"), int | float):
            if "auth_time" not in (metadata.claims_supported or ()):
                return
            reason = "its ID token lacks auth_time, which it offers: in Entra, add that optional claim to the ID token"
        elif (age_s := claims["iat"] - logged_in) > allowed_s:
            reason = f"the login is {age_s:.0f} s old: if it never asks again, raise BALLOT_OIDC_MAX_AGE"
        else:
            return
        log.warning("the provider did not ask who is there", extra={"reason": reason})
        raise expired()

    def _token_request(self, metadata: _Metadata, attempt: Attempt, code: str) -> tuple[str, dict[str, str], str]:
        """Returns the URL, the headers and the form that exchange a code for tokens."""
        basic = "client_secret_basic" in metadata.token_endpoint_auth_methods_supported
        method = "none" if not self.provider.secret else "client_secret_basic" if basic else "client_secret_post"
        form = prepare_token_request(
            "authorization_code", redirect_uri=attempt.redirect_uri, code=code, code_verifier=attempt.verifier
        )
        url, headers, form = ClientAuth(self.provider.client, self.provider.secret, method).prepare(
            "POST", metadata.token_endpoint, {"Content-Type": "application/x-www-form-urlencoded"}, form
        )
        return url, dict(headers), form

    async def _signed(self, id_token: str, keys: Any) -> jwt.Token:
        try:
            return _verify(id_token, keys)
        except ValueError:
            _, keys = await self._documents(anew=True)  # It may have changed its keys a moment ago.
        try:
            return _verify(id_token, keys)
        except ValueError as error:
            raise failed(f"its ID token is not signed with one of its keys ({error})") from None

    def _checked(self, token: jwt.Token, tokens: _Tokens, attempt: Attempt) -> dict[str, Any]:
        issuer = self.provider.issuer
        issuers = [issuer, issuer.removeprefix("https://")] if issuer == GOOGLE else [issuer]
        expected = {"client_id": self.provider.client, "nonce": attempt.nonce, "access_token": tokens.access_token}
        try:
            claims = CodeIDToken(token.claims, token.header, {"iss": {"essential": True, "values": issuers}}, expected)
            claims.validate(leeway=LEEWAY_S)
        except JoseError as error:
            raise failed(f"its ID token is refused: {error.description}") from None
        return claims

    async def _documents(self, *, anew: bool = False) -> tuple[_Metadata, Any]:
        """Its metadata and keys. All who ask meanwhile wait for the same request."""
        looking = self._looking
        is_old = anew or monotonic() > self._looked_at + self._kept_s
        if looking is None or (looking.done() and (is_old or looking.exception() is not None)):
            looking = self._looking = asyncio.create_task(self._discover())
        return await asyncio.shield(looking)

    async def _discover(self) -> tuple[_Metadata, Any]:
        metadata = await _ask(f"{self.provider.issuer.rstrip('/')}/.well-known/openid-configuration", _Metadata)
        if metadata.issuer != self.provider.issuer:
            raise failed(f"it calls itself {metadata.issuer[:200]!r}, and BALLOT_OIDC_ISSUER must be exactly that")
        endpoints = (metadata.authorization_endpoint, metadata.token_endpoint, metadata.jwks_uri)
        if not all(map(is_protected, (*endpoints, metadata.userinfo_endpoint or metadata.issuer))):
            raise failed("one of its endpoints is without https")
        keys = await _ask(metadata.jwks_uri, dict[str, Any])
        self._looked_at = monotonic()
        return metadata, keys


def _verify(id_token: str, keys: Any) -> jwt.Token:
    """Raises ValueError."""
    try:
        registry = JWSRegistry(algorithms=ALGORITHMS, strict_check_header=False)
        return jwt.decode(id_token, KeySet.import_key_set(keys), registry=registry)
    except (JoseError, ValueError, KeyError, TypeError) as error:
        raise ValueError(type(error).__name__) from None


async def _request(url: str, headers: dict[str, str] | None, form: str | None) -> tuple[aiohttp.ClientResponse, bytes]:
    method, body = "GET" if form is None else "POST", bytearray()
    try:
        async with (
            asyncio.timeout(TIMEOUT_S),
            aiohttp.request(method, url, headers=headers, data=form, allow_redirects=False) as answer,
        ):
            async for piece in answer.content.iter_any():
                body += piece
                if len(body) > MOST_BYTES:
                    raise failed(f"the answer of {url} is too long")
    except aiohttp.ClientConnectorCertificateError as error:
        raise down(f"this machine does not trust the certificate of {url} ({error.certificate_error})") from None
    except (aiohttp.ClientError, TimeoutError) as error:
        raise down(f"{url} does not answer ({type(error).__name__})") from None
    return answer, bytes(body)


async def _follow(url: str, headers: dict[str, str] | None) -> tuple[aiohttp.ClientResponse, bytes]:
    """Gets a document, also if it has moved within its origin, as Nextcloud's have."""
    place = url
    for _ in range(MAX_REDIRECTS + 1):
        answer, body = await _request(place, headers, None)
        if answer.status not in (301, 302, 303, 307, 308):
            return answer, body
        try:
            place = urljoin(place, location := answer.headers.get("Location", ""))
            is_within = _origin(place) == _origin(url)
        except ValueError:
            raise failed(f"{url} redirects to something that is no address") from None
        if not is_within:
            raise failed(f"{url} redirects to another origin, {location[:100]!r}")
    raise failed(f"{url} redirects in circles")


def _origin(url: str) -> tuple[str, str | None, int]:
    parts = urlsplit(url)
    return parts.scheme, parts.hostname, parts.port or (443 if parts.scheme == "https" else 80)


async def _ask[T](url: str, shape: type[T], headers: dict[str, str] | None = None, form: str | None = None) -> T:
    """The answer to one request, which posts `form` if there is one."""
    answer, body = await (_follow(url, headers) if form is None else _request(url, headers, form))
    if answer.status >= 500 or answer.status == 429:
        raise down(f"{url} answers with status {answer.status}")
    try:
        if answer.status == 200:
            return msgspec.json.decode(body, type=shape)
        refusal = msgspec.json.decode(body, type=_Error).error
    except ValueError:
        raise failed(f"the answer of {url} (status {answer.status}) is not that of an OpenID provider") from None
    if refusal == "invalid_grant":
        raise expired()
    hint = ": check BALLOT_OIDC_CLIENT and the secret oidc_secret" if refusal in CLIENT_ERRORS else ""
    raise failed(f"{url} refuses with {refusal[:60]!r}{hint}")
