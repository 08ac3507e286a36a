"""Decides who must pass an account's second step, and checks the code in the header `Second-Step`.

A login with roles passes it when it begins, and its tokens name the entry with the app's secret. They count only while
that entry is the account's. So turning it on or off, or replacing the app, also ends a login that Redis has missed.
"""

from __future__ import annotations

import logging
import secrets
from time import time
from typing import TYPE_CHECKING

from falcon.asgi import Request
from redis.asyncio import Redis

from ...ledger.errors import Unavailable
from ...ledger.format.base64url import b64
from ...projections.elections import queries
from ...voting import commands as c
from ...voting.election.second_step import RecoveryPart, SecondStepEnabled
from ..plumbing.describe import SECOND_STEP_HEADER
from ..plumbing.limits import Guesses
from ..plumbing.problems import Refused
from .authenticator import APP_CODE, DRIFT_STEPS, STEP_S, compact, matching_step, recovery_hash
from .tokens import Bearer

if TYPE_CHECKING:
    from ..services import Services

log = logging.getLogger("ballot.auth")

PASSED_S = 300
"""For how many seconds a login for voting is not asked again."""
USED_S = 2 * (2 * DRIFT_STEPS + 1) * STEP_S
"""A used code is remembered for twice as long as any node could accept it."""

# KEYS: the newest time step that was used. ARGV: this one, and for how many seconds it is remembered.
_USE_STEP = """
if tonumber(redis.call('GET', KEYS[1]) or '-1') >= tonumber(ARGV[1]) then return 0 end
redis.call('SET', KEYS[1], ARGV[1], 'EX', ARGV[2])
return 1
"""


class SecondStep:
    """An app's codes are used up in Redis, so that admins can sign in while there is no leader.

    `redis` is the one that keeps the logins, and so survives the restart of a single host.
    """

    def __init__(self, services: Services, redis: Redis) -> None:
        self._services = services
        self._redis = redis
        self._guesses = Guesses(redis, services.deps.otp_key, services.settings.limits)
        self._use_step = redis.register_script(_USE_STEP)

    async def admit(self, req: Request, bearer: Bearer, second_step_at: int) -> None:
        """Holds a login against its account's second step, and notes in the request's context which it has passed.

        Raises Refused(InvalidToken), and what `require` does.
        """
        req.context.second_step_at = bearer.second_step_at
        if bearer.second_step_at == second_step_at:
            return
        if not bearer.voting:
            self._services.position.require_current()
            raise Refused("InvalidToken", "the account's second step was changed since this login began: sign in again")
        if req.context.operation.needs_second_step:
            name = self._services.limits.name("second-step", bearer.login.hex(), str(second_step_at))
            if not await self._redis.exists(name):
                await self.require(req, bearer.user)
                await self._redis.set(name, 1, ex=PASSED_S)
            req.context.second_step_at = second_step_at

    async def require(self, req: Request, user: bytes) -> int:
        """Uses up the request's code if the account has a second step. Returns the entry with its secret, or 0.

        Raises Refused(SecondStepNeeded, WrongSecondStep, AccountChanged), Unavailable, RedisError.
        """
        account = await self._services.ask(queries.account_by_user, user)
        if account is None or not account.second_step_at:
            return 0
        await self.require_code(req, account)
        return account.second_step_at

    async def require_code(self, req: Request, account: queries.AccountRow) -> None:
        """Uses up the request's code for an account that has a second step. Raises what `require` does."""
        code = compact(req.get_header(SECOND_STEP_HEADER) or "")
        if not code:
            detail = f"send a code from the authenticator app, or a recovery code, in the header {SECOND_STEP_HEADER}"
            raise Refused("SecondStepNeeded", detail)
        if APP_CODE.fullmatch(code):
            await self._use_app_code(account, code)
        else:
            await self._use_recovery_code(account, code)
        log.info("second step passed", extra={"user": account.user_id.hex()})

    async def use_step(self, secret: str, step: int) -> bool:
        """Uses up the codes of this time step and all earlier ones. Returns False if that was done before."""
        return bool(await self._use_step(keys=[self._services.limits.name("app", secret)], args=[step, USED_S]))

    async def _use_app_code(self, account: queries.AccountRow, code: str) -> None:
        services = self._services
        part = await services.ask(services.private.read, account.second_step_at, SecondStepEnabled.Private)
        if part is None:
            raise Unavailable("this node cannot read the account's second step")
        guess = await self._count_guess(account)
        step = matching_step(part.secret, code, time())
        if step is None:
            raise _wrong_code(account)
        if not await self.use_step(part.secret, step):
            await self._guesses.take_back(guess)
            raise Refused("WrongSecondStep", "this code was used before: wait for the next", cause="app_code_used")
        await self._guesses.right(guess)

    async def _count_guess(self, account: queries.AccountRow) -> list[str]:
        """Counts for each secret anew. The refusal is no 429, after which clients would only wait."""
        try:
            return await self._guesses.begin_app_code(f"{b64(account.user_id)} {account.second_step_at}")
        except Refused as error:
            minutes = -(-int(error.headers["Retry-After"]) // 60)
            detail = f"too many wrong codes: use a recovery code, or try again in {minutes} min"
            raise Refused("WrongSecondStep", detail, cause="app_blocked", values={"count": minutes}) from error

    async def _use_recovery_code(self, account: queries.AccountRow, code: str) -> None:
        """Nobody can guess one, so they have no limit, and wrong guesses by others cannot lock the owner out."""
        services = self._services
        part = await services.ask(services.private.read, account.recovery_codes_at, RecoveryPart)
        if part is None:
            raise Unavailable("this node cannot read the account's recovery codes")
        digest = recovery_hash(code)
        if digest not in part.recovery_hashes:
            raise _wrong_code(account)
        number = part.recovery_hashes.index(digest)
        command = secrets.token_bytes(16)
        await services.record(
            c.UseRecoveryCode(command, account.user_id, account.tag, account.recovery_codes_at, number)
        )


def _wrong_code(account: queries.AccountRow) -> Refused:
    log.info("second step refused", extra={"user": account.user_id.hex()})
    return Refused("WrongSecondStep", "this is neither the app's present code nor a recovery code")
