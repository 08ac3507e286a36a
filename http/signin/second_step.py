"""Decides who must pass an account's second step, and checks the code in the header `Second-Step`.

A login with roles passes it when it begins, and its tokens name the entry with the app's secret. They count only while
that entry is the account's. So turning it on or off, or replacing the app, also ends a login that Redis has missed.
A lasting change also needs a code of the last five minutes.
"""

from __future__ import annotations

import logging
import secrets
from contextlib import suppress
from hashlib import sha256
from time import time
from typing import TYPE_CHECKING

from falcon.asgi import Request
from redis.asyncio import Redis
from redis.exceptions import RedisError

from ...ledger.format.base64url import b64
from ...mail.letter import choose_language, word
from ...projections.accounts import people
from ...projections.elections import queries
from ...voting import commands as c
from ...voting.election.second_step import RECOVERY_CODES, RecoveryPart, SecondStepEnabled
from ..plumbing.describe import SECOND_STEP_HEADER
from ..plumbing.limits import Guesses
from ..plumbing.problems import Refused
from .authenticator import APP_CODE, DRIFT_STEPS, STEP_S, compact, matching_step, recovery_hash
from .recent_codes import CodeScope, Factor, Proof, RecentCodes
from .tokens import Bearer

if TYPE_CHECKING:
    from ..services import Services

log = logging.getLogger("ballot.auth")

RESET_PREFIX = "reset."
"""Begins what a password reset gives in return for its code. The next sign-in sends it in place of another."""
ALARMING_GUESSES = 5
"""The owner gets a mail when this many wrong codes of the app were tried within a day."""
DAY_S = 86_400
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
        self.recent_codes = RecentCodes(redis, services.limits)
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
            await self.require_recent_code(req, bearer, second_step_at)
            req.context.second_step_at = second_step_at

    async def admit_lasting_change(self, req: Request) -> None:
        """Asks an admitted login for a recent code. Raises what `admit` does."""
        bearer = req.context.bearer
        if not bearer.is_full_login:  # `admit` has asked a login for voting.
            return
        # If Redis has lost this login, it may also have lost that its owner ended it.
        with suppress(RedisError):
            await self._services.refresh_tokens.require_listed(bearer)
        if bearer.second_step_at:
            await self.require_recent_code(req, bearer, bearer.second_step_at)

    async def require_recent_code(self, req: Request, bearer: Bearer, second_step_at: int) -> None:
        """Uses up the request's code, unless its login has given one just now. Raises what `require` does."""
        scope = CodeScope("login", bearer.login, second_step_at)
        if not await self.recent_codes.factor(scope) and (proof := await self.require(req, bearer.user)).factor:
            await self.recent_codes.note(scope, proof.factor)

    async def require_for_change(self, req: Request, account: queries.AccountRow) -> Factor:
        """Uses up the request's code before the second step itself changes. Raises what `require` does.

        Whoever has just signed in with a recovery code needs none, because it may have been her last.
        """
        login = req.context.bearer.login
        sign_in = CodeScope("recovery sign-in", login, account.second_step_at)
        if not _code_in(req) and await self.recent_codes.factor(sign_in):
            return "recovery"
        factor = await self._use_code(req, account)
        await self.recent_codes.note(CodeScope("login", login, account.second_step_at), factor)
        return factor

    async def require(self, req: Request, user: bytes, *, takes_pass: bool = False) -> Proof:
        """Uses up the request's code if the account has a second step. With `takes_pass`, a reset's pass will do.

        Raises Refused(SecondStepNeeded, WrongSecondStep, AccountChanged), Unavailable, RedisError.
        """
        account = await self._services.ask(queries.account_by_user, user)
        if account is None or not account.second_step_at:
            return Proof()
        if takes_pass and _code_in(req).startswith(RESET_PREFIX):
            factor = await self.recent_codes.take(_pass_scope(_code_in(req), account.second_step_at))
            if not factor:
                raise _code_needed()
            return Proof(account.second_step_at, factor)
        return Proof(account.second_step_at, await self._use_code(req, account))

    async def note_sign_in(self, login: bytes, proof: Proof) -> None:
        """Lets the code that began a login count for it."""
        if proof.factor:
            await self.recent_codes.note(CodeScope("login", login, proof.second_step_at), proof.factor)
        if proof.factor == "recovery":
            await self.recent_codes.note(CodeScope("recovery sign-in", login, proof.second_step_at), proof.factor)

    async def note_pass(self, sign_in_pass: str, proof: Proof) -> None:
        """Lets a reset's code count once more, for the sign-in that sends this pass."""
        if proof.factor:
            await self.recent_codes.note(_pass_scope(sign_in_pass, proof.second_step_at), proof.factor)

    async def _use_code(self, req: Request, account: queries.AccountRow) -> Factor:
        code = _code_in(req)
        if not code:
            raise _code_needed()
        factor: Factor = "app" if APP_CODE.fullmatch(code) else "recovery"
        if factor == "app":
            await self._use_app_code(req, account, code)
        else:
            await self._use_recovery_code(account, code)
            await self._warn_owner(req, account, "recovery_code_used", count=str(codes_left(account) - 1))
            await self._guesses.forgive_app_codes(_guess_counter(account))
        log.info("second step passed", extra={"user": account.user_id.hex()})
        return factor

    async def use_step(self, secret: str, step: int) -> bool:
        """Uses up the codes of this time step and all earlier ones. Returns False if that was done before."""
        return bool(await self._use_step(keys=[self._services.limits.name("app", secret)], args=[step, USED_S]))

    async def _use_app_code(self, req: Request, account: queries.AccountRow, code: str) -> None:
        services = self._services
        part = await services.ask(services.private.read, account.second_step_at, SecondStepEnabled.Private)
        if part is None:
            detail = "the app's secret is lost: ask the operator to run `ballot operator disable-second-step`"
            raise Refused("WrongSecondStep", detail, cause="second_step_lost")
        guess = await self._count_guess(account)
        step = matching_step(part.secret, code, time())
        if step is None:
            if await services.limits.count(DAY_S, "wrong app code", _guess_counter(account)) == ALARMING_GUESSES:
                await self._warn_owner(req, account, "second_step_guessed")
            raise _wrong_code(account)
        if not await self.use_step(part.secret, step):
            await self._guesses.take_back(guess)
            raise Refused("WrongSecondStep", "this code was used before: wait for the next", cause="app_code_used")
        await self._guesses.right(guess)

    async def _count_guess(self, account: queries.AccountRow) -> list[str]:
        """Counts a guess. The refusal is no 429, after which clients would only wait."""
        try:
            return await self._guesses.begin_app_code(_guess_counter(account))
        except Refused as error:
            minutes = -(-int(error.headers["Retry-After"]) // 60)
            detail = f"too many wrong codes: use a recovery code, or try again in {minutes} min"
            raise Refused("WrongSecondStep", detail, cause="app_blocked", values={"count": minutes}) from error

    async def _use_recovery_code(self, account: queries.AccountRow, code: str) -> None:
        """Nobody can guess one, so they have no limit, and wrong guesses by others cannot lock the owner out."""
        services = self._services
        part = await services.ask(services.private.read, account.recovery_codes_at, RecoveryPart)
        if part is None:
            detail = "the recovery codes are lost: use the app, or ask for `ballot operator disable-second-step`"
            raise Refused("WrongSecondStep", detail, cause="second_step_lost")
        digest = recovery_hash(code)
        if digest not in part.recovery_hashes:
            raise _wrong_code(account)
        number = part.recovery_hashes.index(digest)
        command = secrets.token_bytes(16)
        await services.record(
            c.UseRecoveryCode(command, account.user_id, account.tag, account.recovery_codes_at, number)
        )

    async def _warn_owner(self, req: Request, account: queries.AccountRow, warning: str, **values: str) -> None:
        """Mails the account's owner the phrase `warning`."""
        services = self._services
        language = choose_language(req.get_header("Accept-Language") or "")
        text = word(warning, language, **values)
        link = f"{services.settings.site}/manage/#account"
        for address in await services.ask(people.addresses_of, services.private, [account.user_id]):
            services.outbox.post(address, "second_step_warning", language, warning=text, link=link)


def codes_left(account: queries.AccountRow) -> int:
    """Counts the recovery codes that still work."""
    return RECOVERY_CODES - account.used_recovery_codes.bit_count() if account.second_step_at else 0


def _code_in(req: Request) -> str:
    return compact(req.get_header(SECOND_STEP_HEADER) or "")


def _guess_counter(account: queries.AccountRow) -> str:
    """Names the count of guesses, which begins anew with each secret."""
    return f"{b64(account.user_id)} {account.second_step_at}"


def _pass_scope(sign_in_pass: str, second_step_at: int) -> CodeScope:
    return CodeScope("sign-in after a reset", sha256(sign_in_pass.encode()).digest(), second_step_at)


def _code_needed() -> Refused:
    detail = f"send a code from the authenticator app, or a recovery code, in the header {SECOND_STEP_HEADER}"
    return Refused("SecondStepNeeded", detail)


def _wrong_code(account: queries.AccountRow) -> Refused:
    log.info("second step refused", extra={"user": account.user_id.hex()})
    return Refused(
        "WrongSecondStep", "this is neither the app's present code nor a recovery code: check the phone's clock"
    )
