"""Access tokens (JWT, EdDSA, valid for minutes) and refresh tokens (random, used once, kept in Redis)."""

import hmac
import logging
import secrets
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import lru_cache
from hashlib import sha256
from math import inf
from time import time
from typing import Any, NamedTuple, cast

import jwt
import msgspec
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey, RSAPublicKey
from redis.asyncio import Redis
from redis.exceptions import RedisError

from ...ledger.format import rsa
from ...ledger.format.base64url import b64, unb64
from ...ledger.format.frame import frame
from ..plumbing.problems import Refused

log = logging.getLogger("ballot.auth")

USER_BYTES = 16
FAMILY_BYTES, SECRET_BYTES = 16, 32
LOST_MS = 30_000
LEEWAY_S = 5
"""The clock of the node that made a token may be so far from that of the node that reads it."""
MAX_VERIFIED = 4096
"""A worker remembers so many valid access tokens, and does not check their signatures again."""
VOTING, BY_CODE, BY_LINK, BY_TRUSTEE_LINK = "voting", "code", "link", "trustee"
ONLY_FOR_VOTING = "this login is only for voting: use `login`, or sign in without `voting`"
_CLAIMS = ["iss", "aud", "sub", "iat", "exp", "jti", "typ"]


PrivateKey = Ed25519PrivateKey | RSAPrivateKey
"""RSA keys are those of earlier versions. They sign with RS256 until `ballot keys rotate FOLDER jwt` replaces them."""


@dataclass(frozen=True)
class TokenKey:
    """A key, and from when on it signs (seconds since 1970). Its tokens are valid as long as the node has the key."""

    private: PrivateKey = field(repr=False)
    signs_from: float = 0.0


class _Signer(NamedTuple):
    kid: str
    key: jwt.Key
    signs_from: float


class Bearer(NamedTuple):
    """Whom a token stands for, and the name of its login. A login for `voting` has none of the user's roles.

    One `by_code` has no account: its `user` names the key of a voting code. Nor has one `by_link`: its `user` names an
    election and a voter, and its `login` is the generation of the personal link. The `login` of one
    `by_trustee_link` is the election that the link is for.

    `second_step_at` is the entry with the authenticator app whose step the login has passed, or 0.
    """

    user: bytes
    login: bytes = b""
    voting: bool = False
    by_code: bool = False
    by_link: bool = False
    by_trustee_link: bool = False
    second_step_at: int = 0

    @property
    def has_account(self) -> bool:
        return not (self.by_code or self.by_link)

    @property
    def is_full_login(self) -> bool:
        """Tells whether it is a login with the account's roles. An API key has no login."""
        return bool(self.login) and self.has_account and not (self.voting or self.by_trustee_link)


class AccessTokens:
    """Signs and checks access tokens. A token names no roles: they are read for each request.

    There may be several keys, the oldest first. All of them check tokens. So a new key is known on all nodes before it
    signs, and the old one stays until its last token has expired.
    """

    def __init__(self, keys: Sequence[TokenKey], *, issuer: str, audience: str, lifetime_s: int) -> None:
        self._issuer, self._audience, self.lifetime_s = issuer, audience, lifetime_s
        self.jwks = [_jwk(key.private.public_key()) for key in keys]
        self._signers: list[_Signer] = []
        self._public: dict[str, jwt.Key] = {}
        for key, jwk in zip(keys, self.jwks, strict=True):
            self._signers.append(_Signer(jwk["kid"], jwt.Key.load(key.private, jwk["alg"]), key.signs_from))
            self._public[jwk["kid"]] = jwt.Key.load(key.private.public_key(), jwk["alg"])
        self._verified = lru_cache(MAX_VERIFIED)(self._verify)

    def issue(
        self,
        user: bytes,
        login: bytes = b"",
        *,
        voting: bool = False,
        by_code: bool = False,
        by_link: bool = False,
        by_trustee_link: bool = False,
        second_step_at: int = 0,
    ) -> str:
        now, scope = int(time()), BY_LINK if by_link else BY_CODE if by_code else VOTING if voting else ""
        scope = BY_TRUSTEE_LINK if by_trustee_link else scope
        signer = next((signer for signer in reversed(self._signers) if signer.signs_from <= now), self._signers[0])
        claims = {
            "iss": self._issuer,
            "aud": self._audience,
            "sub": b64(user),
            "iat": now,
            "exp": now + self.lifetime_s,
            "jti": b64(secrets.token_bytes(16)),
            "typ": "access",
            **({"sid": b64(login)} if login else {}),
            **({"scope": scope} if scope else {}),
            **({"second_step_at": second_step_at} if second_step_at else {}),
        }
        return jwt.encode(claims, signer.key, headers={"kid": signer.kid})

    def read(self, token: str) -> Bearer:
        """Raises Refused(InvalidToken)."""
        bearer, expires = self._verified(token)
        if expires + LEEWAY_S <= time():
            raise Refused("InvalidToken", "the access token is wrong or too old")
        return bearer

    def _verify(self, token: str) -> tuple[Bearer, int]:
        """Also returns when the token expires."""
        try:
            public = self._key_of(token)
            claims = jwt.decode(
                token,
                public,
                algorithms=[public.algorithm_name],
                issuer=self._issuer,
                audience=self._audience,
                leeway=LEEWAY_S,
                options={"require": _CLAIMS},
            )
            if claims["typ"] != "access":
                raise Refused("InvalidToken", "not an access token")
            scope, login = claims.get("scope"), unb64(str(claims.get("sid", "")))
            user = unb64(str(claims["sub"]), 2 * USER_BYTES if scope == BY_LINK else USER_BYTES)
            bearer = Bearer(user, login, scope == VOTING, scope == BY_CODE, scope == BY_LINK, scope == BY_TRUSTEE_LINK)
            bearer = bearer._replace(second_step_at=int(claims.get("second_step_at", 0)))
            return bearer, int(claims["exp"])
        except (jwt.InvalidTokenError, ValueError) as error:
            raise Refused("InvalidToken", "the access token is wrong or too old") from error

    def _key_of(self, token: str) -> jwt.Key:
        """Returns the one of our own keys that the token names. Raises jwt.InvalidTokenError."""
        found = self._public.get(str(jwt.get_unverified_header(token).get("kid")))
        if found is None:
            raise jwt.InvalidTokenError("the token names no key of ours")
        return found


def _jwk(public: Ed25519PublicKey | RSAPublicKey) -> dict[str, str]:
    """The key as a JWK (RFC 7517, RFC 8037), named by its thumbprint (RFC 7638)."""
    if isinstance(public, Ed25519PublicKey):
        core, algorithm = {"crv": "Ed25519", "kty": "OKP", "x": b64(public.public_bytes_raw())}, "EdDSA"
    else:
        exponent = b64(rsa.PUBLIC_EXPONENT.to_bytes(3))
        core, algorithm = {"e": exponent, "kty": "RSA", "n": b64(rsa.modulus(public))}, "RS256"
    return {**core, "use": "sig", "alg": algorithm, "kid": b64(sha256(msgspec.json.encode(core)).digest())}


# KEYS: the login. ARGV: hash of the token that came, hash of the next one, lifetime in ms, the time now in ms, the next
# one hidden (`_hide`), and for how many ms an answer may have been lost. Returns the next token, hidden. If the last
# answer was lost, returns the same one again.
_ROTATE = """
local kept = redis.call('HMGET', KEYS[1], 'token', 'user', 'ends', 'before', 'hidden', 'used', 'scope', 'second_step')
local left = tonumber(kept[3] or 0) - tonumber(ARGV[4])
if not kept[1] or left <= 0 then return {'unknown'} end
if kept[1] ~= ARGV[1] then
    if kept[4] == ARGV[1] and tonumber(ARGV[4]) - tonumber(kept[6]) <= tonumber(ARGV[6]) then
        redis.call('HDEL', KEYS[1], 'before', 'hidden')
        return {'rotated', kept[2], kept[5], kept[7], kept[8]}
    end
    return {'reused'}
end
redis.call('HSET', KEYS[1], 'token', ARGV[2], 'used', ARGV[4], 'before', ARGV[1], 'hidden', ARGV[5])
redis.call('PEXPIRE', KEYS[1], math.min(tonumber(ARGV[3]), left))
return {'rotated', kept[2], ARGV[5], kept[7], kept[8]}
"""


# KEYS: the user's logins, if all of them end: in one step, so that a login which begins meanwhile is not missed. ARGV:
# for how many seconds an access token may still come, and one login. With KEYS it is spared, and without it ends.
_END = """
for _, family in ipairs(KEYS[1] and redis.call('SMEMBERS', KEYS[1]) or {ARGV[2]}) do
    if not KEYS[1] or family ~= ARGV[2] then
        if redis.call('DEL', 'session:' .. family) == 1 then redis.call('SET', 'ended:' .. family, 1, 'EX', ARGV[1]) end
        if KEYS[1] then redis.call('SREM', KEYS[1], family) end
    end
end
"""
ENDED_S = 3600
"""For so long it is remembered that a login was ended: longer than its access tokens last."""


class RefreshTokens:
    """Each login is a family of tokens, and only its newest token is valid. If an older one comes, the token may have
    been stolen, and the whole login ends (RFC 9700, 4.14).

    There is one exception: the answer with the newest token may have been lost. So the one before it works once more,
    for `LOST_MS` and while the newest is unused, and gets the same newest one again.

    A login ends after `lifetime_s` without use, and in any case `most_s` after its beginning. Redis stores only hashes.
    If Redis loses its data, everybody is logged out. All methods raise redis.RedisError if Redis does not answer.
    """

    def __init__(self, redis: Redis, lifetime_s: int, most_s: int = 30 * 86_400) -> None:
        self._redis, self._lifetime_ms, self._most_ms = redis, lifetime_s * 1000, most_s * 1000
        self._rotate, self._end = redis.register_script(_ROTATE), redis.register_script(_END)

    async def issue(self, user: bytes, *, voting: bool = False, second_step_at: int = 0) -> str:
        """Begins a login and returns its first refresh token."""
        family, secret = secrets.token_bytes(FAMILY_BYTES), secrets.token_bytes(SECRET_BYTES)
        async with self._redis.pipeline(transaction=True) as pipe:
            now = _now_ms()
            kept: dict[Any, Any] = {"token": sha256(secret).digest(), "user": user, "ends": now + self._most_ms}
            kept |= {"second_step": second_step_at} if second_step_at else {}
            pipe.hset(_family(family), mapping={**kept, "began": now, "used": now, "scope": VOTING if voting else ""})
            pipe.pexpire(_family(family), min(self._lifetime_ms, self._most_ms))
            pipe.sadd(_sessions(user), family.hex())
            pipe.pexpire(_sessions(user), self._lifetime_ms)
            await pipe.execute()
        return b64(family + secret)

    async def rotate(self, token: str) -> tuple[Bearer, str]:
        """Takes a refresh token and returns whose it is, and the next token. Raises Refused(InvalidToken)."""
        family, secret = _split(token)
        following = secrets.token_bytes(SECRET_BYTES)
        hashes = sha256(secret).digest(), sha256(following).digest()
        arguments: list[Any] = [*hashes, self._lifetime_ms, _now_ms(), _hide(following, secret), LOST_MS]
        outcome, *rest = await self._rotate(keys=[_family(family)], args=arguments)
        if outcome == b"reused":
            await self.revoke(token)
            log.warning("a refresh token was used twice, so its login was ended")
            raise Refused("InvalidToken", "the token was used before: this login has been ended")
        if outcome != b"rotated" or not await self.is_listed(rest[0], family):
            raise Refused("InvalidToken", "the refresh token is wrong or too old")
        user, hidden, scope, second_step_at = rest
        await self._redis.pexpire(_sessions(user), self._lifetime_ms)
        bearer = Bearer(user, family, scope == VOTING.encode(), second_step_at=int(second_step_at or 0))
        return bearer, b64(family + _hide(hidden, secret))

    async def is_listed(self, user: bytes, family: bytes) -> bool:
        """A full Redis may drop the list of a user's logins. A login that nobody could end any more does not count."""
        return bool(await self._redis.sismember(_sessions(user), family.hex()))

    async def require_listed(self, bearer: Bearer) -> None:
        """Refuses a login that has ended or that Redis has lost, although its access token is still valid."""
        if not await self.is_listed(bearer.user, bearer.login):
            raise Refused("InvalidToken", "this login has ended: sign in again")

    async def is_login(self, user: bytes, token: str, within_s: float = inf) -> bool:
        """Whether this is the newest token of a login that this user began in the last `within_s` seconds.

        The token before it also counts for `LOST_MS`, because another request of the same client may have renewed it
        just now.
        """
        try:
            family, secret = _split(token)
        except Refused:
            return False
        fields = ["user", "token", "before", "used", "began"]
        owner, newest, before, used, began = await self._redis.hmget(_family(family), fields)
        if owner != user or began is None or _now_ms() - int(began) >= within_s * 1000:
            return False
        shown = sha256(secret).digest()
        is_new = shown == newest or (shown == before and _now_ms() - int(used or 0) < LOST_MS)
        return is_new and await self.is_listed(user, family)

    async def began_within(self, login: bytes, seconds: int) -> bool:
        began = await self._redis.hget(_family(login), "began")
        return began is not None and _now_ms() - int(began) < seconds * 1000

    async def was_ended(self, login: bytes, user: bytes) -> bool:
        """Whether somebody ended this login lately. False without Redis: then admins are needed most."""
        try:
            ended, all_ended = await self._redis.mget(f"ended:{login.hex()}", _all_ended(user))
            return bool(ended or (all_ended and not await self.is_listed(user, login)))
        except RedisError:
            return False

    async def revoke(self, token: str) -> None:
        """Ends the login of this token."""
        with suppress(Refused):
            await self._end(args=[ENDED_S, login_of(token).hex()])

    async def logins(self, user: bytes, second_step_at: int = 0) -> list[tuple[int, int, bytes]]:
        """(used, began, family) of the user's logins, the one used last first. The times are ms since 1970. The family
        names the login and opens nothing. A login with roles that has passed another second step is left out.
        """
        found = []
        for name in cast(set[bytes], await self._redis.smembers(_sessions(user))):
            family = bytes.fromhex(name.decode())
            fields = ["began", "used", "scope", "second_step"]
            began, used, scope, passed = await self._redis.hmget(_family(family), fields)
            if began is None or used is None:
                # It has expired.
                await self._redis.srem(_sessions(user), name)
            elif scope or int(passed or 0) == second_step_at:
                found.append((int(used), int(began), family))
        return sorted(found, reverse=True)

    async def end(self, user: bytes, family: bytes) -> bool:
        """Ends one login of the user. False if there is none with this name."""
        if not await self._redis.srem(_sessions(user), family.hex()):
            return False
        await self._end(args=[ENDED_S, family.hex()])
        return True

    async def revoke_all(self, user: bytes, spared: bytes = b"") -> None:
        """Ends the user's logins, including those that Redis has lost but whose access tokens are still valid."""
        await self._redis.set(_all_ended(user), 1, ex=ENDED_S)
        await self._end(keys=[_sessions(user)], args=[ENDED_S, spared.hex()])


def _hide(following: bytes, secret: bytes) -> bytes:
    """Hides a secret with the one before it, which Redis does not have. A second call shows it again."""
    pad = hmac.digest(secret, b"the next refresh token", "sha256")
    return bytes(one ^ other for one, other in zip(following, pad, strict=True))


def _now_ms() -> int:
    return int(time() * 1000)


def login_of(token: str) -> bytes:
    """The name of a refresh token's login. Raises Refused(InvalidToken)."""
    return _split(token)[0]


def _split(token: str) -> tuple[bytes, bytes]:
    try:
        data = unb64(token, FAMILY_BYTES + SECRET_BYTES)
    except ValueError as error:
        raise Refused("InvalidToken", "not a refresh token") from error
    return data[:FAMILY_BYTES], data[FAMILY_BYTES:]


def _family(family: bytes) -> str:
    return f"session:{family.hex()}"


def _all_ended(user: bytes) -> str:
    return f"ended:all:{user.hex()}"


def _sessions(user: bytes) -> str:
    return f"sessions:{user.hex()}"


NONCE_BYTES, TAG_BYTES = 16, 32


class Devices:
    """Device tokens: a client that has confirmed a code of an account can show this at the next login.

    The token opens nothing. Wrong passwords from known devices are counted separately, so strangers who guess passwords
    cannot lock the owner out (OWASP calls this a device cookie). Nothing is stored for it.
    """

    def __init__(self, key: bytes) -> None:
        self._key = key

    def issue(self, account: bytes) -> str:
        """A token for a new device of the account with this address tag."""
        nonce = secrets.token_bytes(NONCE_BYTES)
        return b64(nonce + self._tag(account, nonce))

    def known(self, account: bytes, token: str) -> str:
        """The device's name. Empty if the token does not belong to this account."""
        try:
            data = unb64(token, NONCE_BYTES + TAG_BYTES)
        except ValueError:
            return ""
        nonce, tag = data[:NONCE_BYTES], data[NONCE_BYTES:]
        return nonce.hex() if hmac.compare_digest(tag, self._tag(account, nonce)) else ""

    def _tag(self, account: bytes, nonce: bytes) -> bytes:
        return hmac.digest(self._key, frame("device", account, nonce), "sha256")
