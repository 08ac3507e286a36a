"""A user sees how her account is protected, and turns its second step on and off."""

import secrets
from time import time
from typing import Annotated
from urllib.parse import urlsplit

import msgspec
from falcon.asgi import Request

from ...mail.letter import word
from ...projections.accounts.branding import current_branding
from ...projections.elections.queries import AccountRow
from ...voting import commands as c
from ...voting.election.second_step import RECOVERY_CODES
from ..actions.accounts import FRESH_S
from ..plumbing.describe import route
from ..plumbing.parse import Input, Text, doc
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.authenticator import compact, matching_step, new_recovery_codes, new_secret, recovery_hash, setup_uri
from .signin.auth import AccountRoutes, TokenSet, language_of

PATH = "/api/auth/second-step"
SETUP_S = 1800
"""Time enough to install an app."""


class AccountSecurity(msgspec.Struct, frozen=True):
    has_password: Annotated[bool, doc("Without one, a mailed code signs in alone.")]
    has_second_step: Annotated[bool, doc("It has an authenticator app.")]
    recovery_codes_left: Annotated[int, doc("0 without a second step.")]
    is_login_fresh: Annotated[bool, doc("This login is new enough to set a first password, or a first second step.")]


class SetupRequest(Input, frozen=True):
    refresh_token: Annotated[
        Text, doc("If the account has no second step yet: that of a login which is less than five minutes old.")
    ] = ""


class AppSetup(msgspec.Struct, frozen=True):
    secret: Annotated[str, doc("In base32, for typing into the app.")]
    uri: Annotated[str, doc("The same as an `otpauth:` address, for a QR code.")]


class FirstAppCode(Input, frozen=True):
    code: Annotated[Text, doc("The six digits that the new app shows.")]


class RecoveryCodes(msgspec.Struct, frozen=True):
    recovery_codes: Annotated[list[str], doc("Each works once in place of the app. They are never shown again.")]
    login: TokenSet


class _PendingSetup(msgspec.Struct, frozen=True, array_like=True):
    secret: str
    basis: int


class SecondStepRoutes(AccountRoutes):
    def __init__(self, services: Services) -> None:
        super().__init__(services)
        self._redis = services.deps.logins or services.deps.redis
        self._vault = services.deps.vault

    @route("GET /api/auth/security", "user")
    async def account_security(self, req: Request, user: bytes) -> AccountSecurity:
        """How the user's account is protected."""
        account = await self._accounts.account_of(user)
        codes_left = RECOVERY_CODES - account.used_recovery_codes.bit_count() if account.second_step_at else 0
        return AccountSecurity(
            has_password=await self._accounts.has_password(user),
            has_second_step=bool(account.second_step_at),
            recovery_codes_left=codes_left,
            is_login_fresh=await self._services.refresh_tokens.began_within(req.context.bearer.login, FRESH_S),
        )

    @route(f"POST {PATH}/setup", "user", "LoginNotFresh")
    async def set_up_second_step(self, req: Request, user: bytes, body: SetupRequest) -> AppSetup:
        """Get the secret for a new authenticator app.

        Nothing changes until its first code is sent, with the same login and within half an hour. Until then, this
        gives the same secret again. To replace an app, send one of its codes, or a recovery code, as `Second-Step`.
        """
        account = await self._own_account(req, user)
        setup = await self._pending_setup(req)
        if setup is None or setup.basis != account.recovery_codes_at:
            setup = await self._begin_setup(req, account, body.refresh_token)
        issuer = (await self._ask(current_branding)).name or urlsplit(self._settings.site).hostname or "Ballot Ledger"
        return AppSetup(setup.secret, setup_uri(setup.secret, issuer, (await self._accounts.user(user)).email))

    @route(f"POST {PATH}", "user", "CodeExpired WrongCode UpgradeNeeded")
    async def enable_second_step(self, req: Request, user: bytes, body: FirstAppCode) -> RecoveryCodes:
        """Turn the second step on, or replace its app, with the new app's first code.

        This ends all logins of the account, and begins a new one. API keys go on working. If the answer is lost, sign
        in with the new app and renew the recovery codes.
        """
        account = await self._own_account(req, user)
        setup = await self._pending_setup(req)
        if setup is None:
            raise Refused("CodeExpired", "no app is being set up, or that took too long: begin again")
        step = matching_step(setup.secret, compact(body.code), time())
        if step is None:
            raise Refused("WrongCode", "this is not the new app's present code: check the phone's clock")
        await self._services.second_step.use_step(setup.secret, step)
        codes = new_recovery_codes()
        hashes = list(map(recovery_hash, codes))
        command = c.EnableSecondStep(secrets.token_bytes(16), user, account.tag, setup.basis, setup.secret, hashes)
        entry = (await self._record(command)).index
        change = "second_step_replaced" if setup.basis else "second_step_on"
        return RecoveryCodes(codes, await self._after_change(req, account, change, entry))

    @route(f"POST {PATH}/recovery-codes", "user", "NoSecondStep")
    async def renew_recovery_codes(self, req: Request, user: bytes) -> RecoveryCodes:
        """Replace the recovery codes.

        It always needs a code as `Second-Step`. This ends all logins of the account, and begins a new one.
        """
        account = await self._proven_account(req, user)
        codes = new_recovery_codes()
        hashes = list(map(recovery_hash, codes))
        await self._record(
            c.RenewRecoveryCodes(secrets.token_bytes(16), user, account.tag, account.recovery_codes_at, hashes)
        )
        return RecoveryCodes(codes, await self._after_change(req, account, "second_step_codes", account.second_step_at))

    @route(f"DELETE {PATH}", "user", "NoSecondStep")
    async def disable_second_step(self, req: Request, user: bytes) -> TokenSet:
        """Turn the second step off.

        It always needs a code as `Second-Step`. This ends all logins of the account, and begins a new one.
        """
        account = await self._proven_account(req, user)
        basis = account.recovery_codes_at
        await self._record(c.DisableSecondStep(secrets.token_bytes(16), user, account.tag, basis, by_operator=False))
        return await self._after_change(req, account, "second_step_off", 0)

    async def _own_account(self, req: Request, user: bytes) -> AccountRow:
        """Refuses a login for voting, which has skipped the password and would get one with roles here."""
        await self._accounts.require_full_login(req)
        return await self._accounts.account_of(user)

    async def _proven_account(self, req: Request, user: bytes) -> AccountRow:
        account = await self._own_account(req, user)
        if not account.second_step_at:
            raise Refused("NoSecondStep", "the second step is not turned on")
        await self._services.second_step.require_code(req, account)
        return account

    def _setup_name(self, req: Request) -> str:
        return self._services.limits.name("app setup", req.context.bearer.login.hex())

    async def _begin_setup(self, req: Request, account: AccountRow, refresh_token: str) -> _PendingSetup:
        if account.second_step_at:
            await self._services.second_step.require_code(req, account)
        else:
            await self._accounts.require_fresh(req, refresh_token)
        setup = _PendingSetup(new_secret(), account.recovery_codes_at)
        name = self._setup_name(req)
        await self._redis.set(name, self._vault.seal(msgspec.msgpack.encode(setup), name.encode()), ex=SETUP_S)
        return setup

    async def _pending_setup(self, req: Request) -> _PendingSetup | None:
        name = self._setup_name(req)
        sealed = await self._redis.get(name)
        if not isinstance(sealed, bytes):
            return None
        return msgspec.msgpack.decode(self._vault.open(sealed, name.encode()), type=_PendingSetup)

    async def _after_change(self, req: Request, account: AccountRow, change: str, second_step_at: int) -> TokenSet:
        """Mails the owner the phrase `change`, ends her logins and begins a new one."""
        owner = await self._accounts.user(account.user_id)
        language = language_of(req)
        link = f"{self._settings.site}/manage/#account"
        self._services.outbox.post(owner.email, "second_step", language, change=word(change, language), link=link)
        await self._accounts.sign_out_everywhere(account.user_id, account.tag)
        return await self._begin_login(owner, second_step_at)
