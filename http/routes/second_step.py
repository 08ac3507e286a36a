"""A user sees how her account is protected, and turns its second step on and off."""

import secrets
from time import time
from typing import Annotated, Literal
from urllib.parse import urlsplit

import msgspec
from falcon.asgi import Request

from ...mail.letter import word
from ...projections.elections.queries import AccountRow
from ...voting import commands as c
from ..actions.accounts import FRESH_S
from ..plumbing.describe import route
from ..plumbing.parse import B64, Input, Text, doc
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.authenticator import compact, matching_step, new_recovery_codes, new_secret, recovery_hash, setup_uri
from ..signin.pending_changes import PendingApp, PendingChanges, PendingCodes
from ..signin.recent_codes import CodeScope, Factor
from ..signin.second_step import codes_left
from .signin.auth import AccountRoutes, TokenSet, language_of

PATH = "/api/auth/second-step"


class AccountSecurity(msgspec.Struct, frozen=True):
    has_password: Annotated[bool, doc("Without one, a mailed code signs in alone.")]
    has_second_step: Annotated[bool, doc("It has an authenticator app.")]
    recovery_codes_left: Annotated[int, doc("0 without a second step.")]
    is_login_fresh: Annotated[bool, doc("This login is new enough to set a first password, or a first second step.")]
    pending: Annotated[
        Literal["app", "codes"] | None,
        doc("What this login has begun: an app that waits for its first code, or codes that wait to be confirmed."),
    ]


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


class CodesRequest(Input, frozen=True):
    code: Annotated[Text, doc("The six digits that a new app shows. Without them, the account keeps its app.")] = ""


class UnconfirmedCodes(msgspec.Struct, frozen=True):
    id: Annotated[B64, doc("It confirms these very codes.")]
    recovery_codes: Annotated[list[str], doc("They work only once they are confirmed.")]
    with_new_app: Annotated[bool, doc("Confirming them also puts the new app in force.")]


class CodesConfirmation(Input, frozen=True):
    id: Annotated[B64, doc("That of the codes that the user has kept.")]


class SecondStepRoutes(AccountRoutes):
    def __init__(self, services: Services) -> None:
        super().__init__(services)
        self._second_step = services.second_step
        self._pending = PendingChanges(
            services.deps.logins or services.deps.redis, services.limits, services.deps.vault
        )

    @route("GET /api/auth/security", "user")
    async def account_security(self, req: Request, user: bytes) -> AccountSecurity:
        """How the user's account is protected."""
        account = await self._accounts.account_of(user)
        login = req.context.bearer.login
        app = await self._pending.load(login, PendingApp, account.recovery_codes_at)
        codes = await self._pending.load(login, PendingCodes, account.recovery_codes_at)
        return AccountSecurity(
            has_password=await self._accounts.has_password(user),
            has_second_step=bool(account.second_step_at),
            recovery_codes_left=codes_left(account),
            is_login_fresh=await self._services.refresh_tokens.began_within(login, FRESH_S),
            pending="codes" if codes else "app" if app else None,
        )

    @route(f"POST {PATH}/setup", "user", "LoginNotFresh")
    async def set_up_second_step(self, req: Request, user: bytes, body: SetupRequest) -> AppSetup:
        """Get the secret for a new authenticator app.

        Nothing changes until its first code is sent, with the same login and within half an hour. Until then, this
        gives the same secret again. To replace an app, send one of its codes, or a recovery code, as `Second-Step`.
        """
        account = await self._own_account(req, user)
        app = await self._resume(req, account, PendingApp) or await self._begin_setup(req, account, body.refresh_token)
        # The host tells two servers of one organisation apart, and keeps the QR code small.
        issuer = urlsplit(self._settings.site).hostname or "Ballot Ledger"
        return AppSetup(app.secret, setup_uri(app.secret, issuer, (await self._accounts.user(user)).email))

    @route(f"POST {PATH}", "user", "CodeExpired WrongCode UpgradeNeeded")
    async def enable_second_step(self, req: Request, user: bytes, body: FirstAppCode) -> RecoveryCodes:
        """Turn the second step on, or replace its app, with the new app's first code.

        This ends all logins of the account, and begins a new one. API keys go on working. If the answer is lost, sign
        in with the new app and renew the recovery codes. `pending/recovery-codes` avoids that risk.
        """
        account = await self._own_account(req, user)
        app = await self._tested_app(req, account, body.code)
        codes = new_recovery_codes()
        return RecoveryCodes(codes, await self._put_in_force(req, account, app.secret, codes))

    @route(f"POST {PATH}/recovery-codes", "user", "NoSecondStep")
    async def renew_recovery_codes(self, req: Request, user: bytes) -> RecoveryCodes:
        """Replace the recovery codes at once.

        It needs a code as `Second-Step`. This ends all logins of the account, and begins a new one.

        If the answer is lost, the new codes are lost with it. `pending/recovery-codes` avoids that risk.
        """
        account = await self._own_account(req, user)
        await self._authorise_change(req, account)
        codes = new_recovery_codes()
        return RecoveryCodes(codes, await self._put_in_force(req, account, "", codes))

    @route(f"POST {PATH}/pending/recovery-codes", "user", "CodeExpired WrongCode NoSecondStep")
    async def prepare_recovery_codes(self, req: Request, user: bytes, body: CodesRequest) -> UnconfirmedCodes:
        """Get new recovery codes, which change nothing until they are confirmed.

        Send a new app's first code, or else a code of the present second step as `Second-Step`. For half an hour, the
        same login gets the same codes again.

        Going on with them is a lasting change, unless they have taken the last recovery code.
        """
        account = await self._own_account(req, user)
        app = await self._tested_app(req, account, body.code) if body.code else None
        codes = await self._resume(req, account, PendingCodes)
        if codes is None or (app and not secrets.compare_digest(app.secret, codes.secret)):
            app = app or PendingApp("", account.recovery_codes_at, await self._authorise_change(req, account))
            codes = PendingCodes(
                app.secret, app.basis, app.is_last_resort, id=secrets.token_bytes(16), codes=new_recovery_codes()
            )
            await self._pending.save(req.context.bearer.login, codes)
        return UnconfirmedCodes(B64(codes.id), codes.codes, with_new_app=bool(codes.secret))

    @route(f"POST {PATH}/pending/confirm", "user", "CodeExpired UpgradeNeeded")
    async def confirm_recovery_codes(self, req: Request, user: bytes, body: CodesConfirmation) -> TokenSet:
        """Put the new recovery codes in force, with the new app if there is one.

        This ends all logins of the account, and begins a new one. API keys go on working.
        """
        account = await self._own_account(req, user)
        codes = await self._resume(req, account, PendingCodes)
        if codes is None or codes.id != body.id:
            raise Refused("CodeExpired", "these codes were discarded, or have waited too long: begin again")
        return await self._put_in_force(req, account, codes.secret, codes.codes)

    @route(f"DELETE {PATH}/pending", "user")
    async def discard_second_step_change(self, req: Request) -> None:
        """Discard the app and the recovery codes that this login has not confirmed."""
        await self._pending.discard(req.context.bearer.login)

    @route(f"DELETE {PATH}", "user", "NoSecondStep")
    async def disable_second_step(self, req: Request, user: bytes) -> TokenSet:
        """Turn the second step off.

        It needs a code as `Second-Step`. This ends all logins of the account, and begins a new one.
        """
        account = await self._own_account(req, user)
        await self._authorise_change(req, account)
        basis = account.recovery_codes_at
        await self._record(c.DisableSecondStep(secrets.token_bytes(16), user, account.tag, basis, by_operator=False))
        return await self._after_change(req, account, "second_step_off", 0)

    async def _own_account(self, req: Request, user: bytes) -> AccountRow:
        """Refuses a login for voting, which has skipped the password and would get one with roles here."""
        await self._accounts.require_full_login(req)
        return await self._accounts.account_of(user)

    async def _authorise_change(self, req: Request, account: AccountRow) -> bool:
        """Asks for a code of the present second step, and tells whether that was the last recovery code."""
        if not account.second_step_at:
            raise Refused("NoSecondStep", "the second step is not turned on")
        return await self._was_last_code(account, await self._second_step.require_for_change(req, account))

    async def _was_last_code(self, account: AccountRow, factor: Factor) -> bool:
        return factor == "recovery" and not codes_left(await self._accounts.account_of(account.user_id))

    async def _begin_setup(self, req: Request, account: AccountRow, refresh_token: str) -> PendingApp:
        is_last_resort = False
        if account.second_step_at:
            is_last_resort = await self._authorise_change(req, account)
        else:
            await self._accounts.require_fresh(req, refresh_token)
        app = PendingApp(new_secret(), account.recovery_codes_at, is_last_resort)
        await self._pending.discard(req.context.bearer.login)  # Codes that wait would be resumed in place of the app.
        await self._pending.save(req.context.bearer.login, app)
        return app

    async def _resume[Pending: PendingApp](
        self, req: Request, account: AccountRow, kind: type[Pending]
    ) -> Pending | None:
        """Returns the change that waits. Going on with it is a lasting change, unless the owner has no code left."""
        change = await self._pending.load(req.context.bearer.login, kind, account.recovery_codes_at)
        if change is None or change.is_last_resort:
            return change
        await self._second_step.admit_lasting_change(req)
        login = req.context.bearer.login
        factor = await self._second_step.recent_codes.factor(CodeScope("login", login, account.second_step_at))
        if not await self._was_last_code(account, factor):
            return change
        await self._pending.mark_last_resort(login, account.recovery_codes_at)
        return msgspec.structs.replace(change, is_last_resort=True)

    async def _tested_app(self, req: Request, account: AccountRow, code: str) -> PendingApp:
        """Returns the app that is being set up, if it shows this code."""
        app = await self._resume(req, account, PendingApp)
        if app is None:
            raise Refused("CodeExpired", "no app is being set up, or that took too long: begin again")
        step = matching_step(app.secret, compact(code), time())
        if step is None:
            raise Refused("WrongCode", "this is not the new app's present code: check the phone's clock")
        await self._second_step.use_step(app.secret, step)
        await self._second_step.recent_codes.note(
            CodeScope("login", req.context.bearer.login, account.second_step_at), "app"
        )
        return app

    async def _put_in_force(self, req: Request, account: AccountRow, secret: str, codes: list[str]) -> TokenSet:
        """Records new recovery codes, with a new app if there is a `secret`."""
        command = secrets.token_bytes(16)
        basis = account.recovery_codes_at
        hashes = list(map(recovery_hash, codes))
        if not secret:
            await self._record(c.RenewRecoveryCodes(command, account.user_id, account.tag, basis, hashes))
            return await self._after_change(req, account, "second_step_codes", account.second_step_at)
        entry = await self._record(c.EnableSecondStep(command, account.user_id, account.tag, basis, secret, hashes))
        return await self._after_change(
            req, account, "second_step_replaced" if basis else "second_step_on", entry.index
        )

    async def _after_change(self, req: Request, account: AccountRow, change: str, second_step_at: int) -> TokenSet:
        """Mails the owner the phrase `change`, ends her logins and begins a new one."""
        owner = await self._accounts.user(account.user_id)
        language = language_of(req)
        link = f"{self._settings.site}/manage/#account"
        self._services.outbox.post(owner.email, "second_step", language, change=word(change, language), link=link)
        await self._accounts.sign_out_everywhere(account.user_id, account.tag)
        return await self._replace_login(req, owner, second_step_at)
