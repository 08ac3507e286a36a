"""One-time codes that are mailed. They work once, allow few tries, and nobody can use them to lock out somebody else.

A challenge stands for what its code will confirm, such as an address and perhaps a password hash. This is stored
encrypted. The code itself is not stored: it is computed from a random number in Redis and a key that Redis does not
have. A challenge without a mail looks the same.

All challenges for one address and purpose within ten minutes have the same code. So a stranger who asks for many
neither fills the mailbox nor makes the voter's code invalid. After five wrong codes a challenge ends. After twenty in a
day an address gets codes with twelve digits instead of six, which nobody can guess. So do all addresses for which a
client asks whose challenges got very many wrong codes: it may be trying a few for each voter of a roll.
"""

import hmac
import secrets
from collections.abc import AsyncIterator, Awaitable, Callable, Collection
from contextlib import asynccontextmanager, suppress
from time import time
from typing import Any, Literal, NamedTuple, cast

import msgspec
from redis.asyncio import Redis
from redis.exceptions import RedisError

from ...ledger.format.frame import frame, u32
from ...ledger.store.vault import Vault, VaultError
from ..plumbing.limits import ENDLESS, Limit, too_many
from ..plumbing.problems import Refused, refusal_of

TRIES = 5
SENDS = 3
RUNNING_S = 20
"""For how many seconds an attempt holds up its retries at most, in case its worker dies."""
AGAIN_S = 60
"""How many seconds the same request may be sent again with its Idempotency-Key."""
SHORT, LONG = 6, 12
FOR_NOW = (
    *("PasswordNeeded", "WrongCredentials", "WeakPassword", "SecondStepNeeded", "WrongSecondStep", "ProviderNeeded"),
    *("TooManyRequests", "Overloaded", "Unavailable"),
)
"""After these refusals the same code can be used again: later, or with the right password or second step."""

_OF_LINK = "code:link:"

Use = Literal["register", "login", "code", "reset"]
ENTER: Collection[Use] = frozenset[Use](("register", "login", "code"))
RESET: Collection[Use] = frozenset[Use](("reset",))

# KEYS: the challenge, the code, the number of wrong codes of the address. ARGV: purpose, encrypted content, random
# number for a new code, how many wrong codes are allowed, digits of a short and a long code, lifetime in ms, the
# name of the number of wrong codes of the client that asks.
_OPEN = """
local wrong = tonumber(redis.call('GET', KEYS[3]) or '0')
local digits = redis.call('HGET', KEYS[2], 'digits')
if not digits or (digits == ARGV[5] and wrong >= tonumber(ARGV[4])) then
    digits = wrong >= tonumber(ARGV[4]) and ARGV[6] or ARGV[5]
    redis.call('DEL', KEYS[2])
    redis.call('HSET', KEYS[2], 'nonce', ARGV[3], 'digits', digits)
    redis.call('PEXPIRE', KEYS[2], 2 * ARGV[7])
end
redis.call('HSET', KEYS[1], 'use', ARGV[1], 'sealed', ARGV[2], 'code', KEYS[2], 'wrong', KEYS[3], 'asker', ARGV[8])
redis.call('PEXPIRE', KEYS[1], ARGV[7])
return {redis.call('HGET', KEYS[2], 'nonce'), digits, redis.call('HINCRBY', KEYS[2], 'mails', 1)}
"""

# KEYS: the challenge, the code. Returns the random number, the digits, how often the code was mailed, and the lifetime
# in ms.
_RENEW = """
if redis.call('EXISTS', KEYS[1], KEYS[2]) < 2 then return {} end
local code = redis.call('HMGET', KEYS[2], 'nonce', 'digits')
return {code[1], code[2], redis.call('HINCRBY', KEYS[2], 'mails', 1), redis.call('PTTL', KEYS[1])}
"""

# KEYS: the code.
_GIVE_BACK = "if redis.call('EXISTS', KEYS[1]) == 1 then redis.call('HINCRBY', KEYS[1], 'mails', -1) end"

# KEYS: the challenge, the code, the number of wrong codes. ARGV: 1 if the code was right, the random number it was
# compared with, tries of a challenge, wrong codes before codes get longer, digits of a short code, for how many ms
# wrong codes count.
_SETTLE = """
local code = redis.call('HMGET', KEYS[2], 'nonce', 'digits')
if redis.call('EXISTS', KEYS[1]) == 0 or code[1] ~= ARGV[2] then return 'expired' end
local stood = tonumber(redis.call('GET', KEYS[3]) or '0')
if code[2] == ARGV[5] and stood >= tonumber(ARGV[4]) then return 'expired' end
if ARGV[1] == '1' then
    redis.call('DEL', KEYS[1], KEYS[2], KEYS[3])
    return 'right'
end
if redis.call('INCR', KEYS[3]) == 1 then redis.call('PEXPIRE', KEYS[3], ARGV[6]) end
local asker = redis.call('HGET', KEYS[1], 'asker') or ''
if asker ~= '' and redis.call('INCR', asker) == 1 then redis.call('PEXPIRE', asker, ARGV[6]) end
if redis.call('HINCRBY', KEYS[1], 'tries', 1) >= tonumber(ARGV[3]) then redis.call('DEL', KEYS[1]) end
return 'wrong'
"""


class Pending(msgspec.Struct, frozen=True, array_like=True):
    """What a code confirms. `what` is register, login, code (log in without a password), welcome (the same, by a link)
    or reset. No code confirms taken or nobody.

    `prehashed` comes from `passwords.prehash`. `password_at` is the entry of the password at that time: if there is a
    newer one, the challenge is invalid.
    """

    what: str
    address: str
    tag: bytes
    user: bytes = b""
    prehashed: bytes = b""
    command: bytes = b""
    password_at: int = 0

    def __repr__(self) -> str:
        return f"Pending({self.what})"


class IssuedCode(NamedTuple):
    """A challenge (16 bytes), its code, and whether to mail it. Each code is mailed only a few times."""

    challenge: bytes
    code: str
    mail: bool


class Asker(NamedTuple):
    """The client that asks: the name of its number of wrong codes, and how many it takes until codes get longer."""

    name: str = ""
    stands: int = 0


NOBODY = Asker()


class Asked(NamedTuple):
    """A request with a code and perhaps an Idempotency-Key. `body` is what else it contains."""

    challenge: bytes
    code: str
    key: str | None
    body: bytes = b""


class Codes:
    """All methods raise redis.RedisError if Redis does not answer: without it no code is accepted."""

    def __init__(self, redis: Redis, key: bytes, vault: Vault, lifetime_s: int, wrong: Limit) -> None:
        self._redis, self._key, self._vault = redis, key, vault
        self._lifetime_s, self._wrong = lifetime_s, wrong
        self._open, self._renew = redis.register_script(_OPEN), redis.register_script(_RENEW)
        self._settle, self._give_back = redis.register_script(_SETTLE), redis.register_script(_GIVE_BACK)

    @property
    def _stands(self) -> int:
        return self._wrong.count or ENDLESS

    async def open(self, use: Use, pending: Pending, asker: Asker = NOBODY) -> IssuedCode:
        """A new challenge, and its code."""
        challenge = secrets.token_bytes(16)
        long = bool(asker.stands) and int(await self._redis.get(asker.name) or 0) >= asker.stands
        nonce, digits, mails = await self._keep(use, challenge, pending, secrets.token_bytes(16), long, asker.name)
        return IssuedCode(challenge, self._code(nonce, digits), mails <= SENDS)

    async def open_link(self, pending: Pending, lifetime_s: int) -> IssuedCode:
        """A challenge to sign in with, which is mailed in a link together with its code. Unlike other challenges it is
        secret, so it can last longer. Its code is its own, and an earlier link to this address ends.
        """
        challenge, name = secrets.token_bytes(16), _OF_LINK + pending.tag.hex()
        await self.end_link(pending.tag)
        nonce, digits, _ = await self._keep(
            "code", challenge, pending, secrets.token_bytes(16), True, "", name, lifetime_s
        )
        return IssuedCode(challenge, self._code(nonce, digits), True)

    async def end_link(self, tag: bytes) -> None:
        """Ends the unused link to the address with this tag, if there is one."""
        await self._redis.delete(_OF_LINK + tag.hex())

    async def _keep(
        self,
        use: Use,
        challenge: bytes,
        pending: Pending,
        nonce: bytes,
        long: bool,
        asker: str = "",
        name: str = "",
        lifetime_s: int = 0,
    ) -> tuple[bytes, int, int]:
        keys = [_challenge(challenge), name or self._code_name(use, pending.tag), f"wrong:{use}:{pending.tag.hex()}"]
        sealed = self._vault.seal(msgspec.msgpack.encode(pending), b"pending" + challenge)
        stands = 0 if long else self._stands
        arguments: list[Any] = [use, sealed, nonce, stands, SHORT, LONG, (lifetime_s or self._lifetime_s) * 1000, asker]
        kept, digits, mails = await self._open(keys=keys, args=arguments)
        return kept, int(digits), int(mails)

    async def renew(self, challenge: bytes) -> tuple[Pending, str, int]:
        """The same code again, and for how many seconds it is valid. Raises Refused(CodeExpired, TooManyRequests)."""
        _, sealed, code, _ = await self._find(challenge)
        found = await self._renew(keys=[_challenge(challenge), code])
        if not found:
            raise _expired()
        nonce, digits, mails, left_ms = found
        if int(mails) > SENDS:
            raise too_many(SENDS, self._lifetime_s)
        return self._unseal(challenge, sealed), self._code(nonce, int(digits)), int(left_ms) // 1000

    async def not_mailed(self, challenge: bytes) -> None:
        """A mail that never left does not count as one of the code's few. Raises nothing."""
        with suppress(RedisError):
            if code := await self._redis.hget(_challenge(challenge), "code"):
                await self._give_back(keys=[code])

    @asynccontextmanager
    async def check(self, uses: Collection[Use], challenge: bytes, code: str) -> AsyncIterator[tuple[Pending, bytes]]:
        """Checks a code and uses it up. Gives what it confirms, and 16 bytes that belong to this code.

        If the block cannot do now what was confirmed, the code becomes valid again. Raises Refused(WrongCode,
        CodeExpired).
        """
        use, sealed, name, wrong = await self._find(challenge)
        nonce, digits = await self._redis.hmget(name, ["nonce", "digits"])
        if not isinstance(nonce, bytes) or not isinstance(digits, bytes):
            raise _expired()
        # The purpose counts too: a code to log in never resets a password.
        right = hmac.compare_digest(ascii_digits(code), self._code(nonce, int(digits))) and use in uses
        keys = [_challenge(challenge), name, wrong]
        arguments: list[Any] = [int(right), nonce, TRIES, self._stands, SHORT, self._wrong.seconds * 1000]
        outcome = await self._settle(keys=keys, args=arguments)
        if outcome == b"expired":
            raise _expired()
        if outcome != b"right":
            raise wrong_code()
        pending = self._unseal(challenge, sealed)
        try:
            yield pending, nonce
        except Exception as error:
            if refusal_of(error).refusal in FOR_NOW:
                own_name = name if name.startswith(_OF_LINK) else ""
                await self._keep(use, challenge, pending, nonce, int(digits) == LONG, name=own_name)
            raise

    async def once(self, asked: Asked, carry_out: Callable[[], Awaitable[bytes]]) -> bytes:
        """Carries a request out, and gives the same result to a retry with its Idempotency-Key.

        Raises Refused(Unavailable) while the first attempt is still running, because that has used the code up.
        """
        if asked.key is None:
            return await carry_out()
        name = self._asked_name(asked)
        if not await self._redis.set(f"{name}:running", 1, nx=True, ex=RUNNING_S):
            raise Refused("Unavailable", "the same request is still being processed")
        try:
            if (result := await self._remembered(asked)) is None:
                result = await carry_out()
                await self._redis.set(name, hmac.digest(self._key, asked.body, "sha256") + result, ex=AGAIN_S)
            return result
        finally:
            with suppress(RedisError):
                await self._redis.delete(f"{name}:running")

    async def _remembered(self, asked: Asked) -> bytes | None:
        """The result of this request, if it was carried out a moment ago. Raises Refused(IdempotencyKeyReused)."""
        found = await self._redis.get(self._asked_name(asked))
        if not isinstance(found, bytes):
            return None
        if not hmac.compare_digest(found[:32], hmac.digest(self._key, asked.body, "sha256")):
            raise Refused("IdempotencyKeyReused", "this Idempotency-Key was used for another request")
        return found[32:]

    def _asked_name(self, asked: Asked) -> str:
        """The name can be found only with the challenge, the code and the key."""
        fields = (asked.challenge, asked.code.encode(), (asked.key or "").encode())
        return f"done:{hmac.digest(self._key, frame('done', *fields), 'sha256').hex()}"

    async def _find(self, challenge: bytes) -> tuple[Use, bytes, str, str]:
        """(use, sealed, name of the code, name of the wrong ones). Raises Refused(CodeExpired)."""
        fields = await self._redis.hmget(_challenge(challenge), ["use", "sealed", "code", "wrong"])
        if None in fields:
            raise _expired()
        use, sealed, code, wrong = cast(list[bytes], fields)
        return msgspec.convert(use.decode(), Use), sealed, code.decode(), wrong.decode()

    def _unseal(self, challenge: bytes, sealed: bytes) -> Pending:
        try:
            return msgspec.msgpack.decode(self._vault.open(sealed, b"pending" + challenge), type=Pending)
        except VaultError as error:  # Written by a node of another version.
            raise _expired() from error

    def _code_name(self, use: Use, tag: bytes) -> str:
        return f"code:{use}:{tag.hex()}:{int(time()) // self._lifetime_s}"

    def _code(self, nonce: bytes, digits: int) -> str:
        derived = hmac.digest(self._key, frame("one-time-code", u32(digits), nonce), "sha256")
        return f"{int.from_bytes(derived, 'big') % 10**digits:0{digits}}"


def _challenge(challenge: bytes) -> str:
    return f"challenge:{challenge.hex()}"


def ascii_digits(code: str) -> str:
    """Number pads type the digits of their own script."""
    return "".join(str(int(digit)) for digit in code if digit.isdecimal())


def wrong_code() -> Refused:
    return Refused("WrongCode", "the code is wrong")


def _expired() -> Refused:
    return Refused("CodeExpired", "the code is used up, too old, or was tried too often")
