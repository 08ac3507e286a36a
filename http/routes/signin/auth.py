"""/api/auth: registering, logging in, passwords and tokens."""

from typing import Annotated

import msgspec
from falcon.asgi import Request, Response
from msgspec import UNSET, UnsetType

from ....mail.address import normal_address
from ....mail.letter import Language, choose_language
from ...actions.accounts import Accounts, Asking, User
from ...plumbing.describe import SECOND_STEP_HEADER, SECOND_STEP_REFUSALS, route
from ...plumbing.fields import AccessToken, DeviceToken, MailedChallenge, SignInElection, TokenLifetime, TokenType
from ...plumbing.parse import B64, Input, Text, doc, matching
from ...services import Routes, Services
from ...signin.codes import Asked
from ...signin.recent_codes import CodeScope, Proof
from ...signin.second_step import codes_left
from ...signin.tokens import Bearer, login_of

Code = Annotated[str, matching(r"^(\d{6}|\d{12})$", "6 or 12 digits")]
EXAMPLE = {"email": "ada@example.org", "password": "seven quiet herons wade"}


class Credentials(Input, frozen=True):
    email: Text
    password: Text


class LoginBody(Input, frozen=True):
    email: Text
    password: Text
    device: Annotated[Text, doc("The token of that name from an earlier login on this client.")] = ""


class Address(Input, frozen=True):
    email: Text


class CodeRequest(Input, frozen=True):
    email: Text
    election: SignInElection = None


class ChallengeOnly(Input, frozen=True):
    challenge: MailedChallenge
    election: SignInElection = None


class CodeEntry(Input, frozen=True):
    challenge: MailedChallenge
    code: Code
    password: Annotated[
        Text, doc("Needed only after `/api/auth/code`, if the account has a role and a password (PasswordNeeded).")
    ] = ""
    voting: Annotated[bool, doc("The login needs no password, and has no roles and no seat on a committee.")] = False


class NewPassword(Input, frozen=True):
    challenge: MailedChallenge
    code: Code
    password: Text


class PasswordChange(Input, frozen=True):
    new_password: Text
    old_password: Text = ""
    refresh_token: Annotated[
        Text, doc("For a first password: that of a login which is less than five minutes old, and not only for voting.")
    ] = ""


class RefreshBody(Input, frozen=True):
    refresh_token: Text


class Challenge(msgspec.Struct, frozen=True, omit_defaults=True):
    challenge: Annotated[B64, doc("Send it back with the mailed code.")]
    expires_in: Annotated[int, doc("Seconds until the code expires.")]
    sender: Annotated[str, doc("Whom the mail is from, so that people can look for it.")]
    only_members: Annotated[
        bool,
        doc(
            "This client has asked for many codes, so for some minutes they go only to people with a role, on a roll, "
            "or invited as trustees."
        ),
    ] = False


class TokenSet(msgspec.Struct, frozen=True, omit_defaults=True):
    access_token: AccessToken
    refresh_token: Annotated[str, doc("It gets new tokens at `/api/auth/refresh`, once. Voting needs it too.")]
    token_type: TokenType
    expires_in: TokenLifetime
    user: User
    device: DeviceToken
    voting: Annotated[bool, doc("This login has none of the roles that the user may have.")] = False
    recovery_codes_left: Annotated[int | UnsetType, doc("Only if this sign-in has used a recovery code.")] = UNSET


class Device(msgspec.Struct, frozen=True, omit_defaults=True):
    device: DeviceToken
    second_step_pass: Annotated[
        str, doc("If the reset took a code: the next sign-in can send this as `Second-Step`, within five minutes.")
    ] = ""


class JwkSet(msgspec.Struct, frozen=True):
    keys: Annotated[list[dict[str, str]], doc("The public keys that verify access tokens (RFC 7517).")]


def language_of(req: Request) -> Language:
    """The language for mail to this client."""
    return choose_language(req.get_header("Accept-Language") or "")


class AccountRoutes(Routes):
    def __init__(self, services: Services) -> None:
        super().__init__(services)
        self._accounts = Accounts(services)

    def _tokens(self, user: User, refresh_token: str, bearer: Bearer) -> TokenSet:
        tokens = self._services.tokens
        device = self._services.devices.issue(self._services.deps.vault.address_tag(user.email))
        access_token = tokens.issue(user.id, bearer.login, voting=bearer.voting, second_step_at=bearer.second_step_at)
        return TokenSet(access_token, refresh_token, "Bearer", tokens.lifetime_s, user, device, bearer.voting)

    async def _begin_login(self, user: User, proof: Proof, *, voting: bool = False) -> TokenSet:
        token = await self._services.refresh_tokens.issue(user.id, voting=voting, second_step_at=proof.second_step_at)
        bearer = Bearer(user.id, login_of(token), voting, second_step_at=proof.second_step_at)
        await self._services.second_step.note_sign_in(bearer.login, proof)
        tokens = self._tokens(user, token, bearer)
        if proof.factor != "recovery":
            return tokens
        return msgspec.structs.replace(tokens, recovery_codes_left=codes_left(await self._accounts.account_of(user.id)))

    async def _replace_login(self, req: Request, user: User, second_step_at: int) -> TokenSet:
        """Begins a login in place of the request's own, whose last code counts for the rest of its time."""
        tokens = await self._begin_login(user, Proof(second_step_at))
        old = CodeScope("login", req.context.bearer.login, req.context.second_step_at)
        new = CodeScope("login", login_of(tokens.refresh_token), second_step_at)
        await self._services.second_step.recent_codes.carry_over(old, new)
        return tokens


class Auth(AccountRoutes):
    async def _asking(self, req: Request, resp: Response, election: bytes | None = None) -> Asking:
        asking = await self._accounts.asking(resp, await self._accounts.take_turn(req), language_of(req))
        return asking._replace(election=bytes(election or b""))

    def _challenge(self, challenge: bytes, asking: Asking, left_s: int = 0) -> Challenge:
        left_s = left_s or self._settings.code_lifetime_s
        return Challenge(B64(challenge), left_s, self._settings.mail_sender, asking.only_members)

    @route(
        "POST /api/auth/register",
        "anyone",
        "BadAddress WeakPassword Overloaded",
        status=202,
        limited=True,
        example=EXAMPLE,
    )
    async def register(self, req: Request, resp: Response, body: Credentials) -> Challenge:
        """Register with a password.

        A code is mailed. Send it to `/api/auth/otp/verify`, with the `challenge` of this answer.
        """
        address = normal_address(body.email)
        asking = await self._asking(req, resp)
        return self._challenge(await self._accounts.register(address, body.password, asking), asking)

    @route(
        "POST /api/auth/login",
        "anyone",
        "BadAddress WrongCredentials Overloaded",
        status=202,
        limited=True,
        example=EXAMPLE,
    )
    async def login(self, req: Request, resp: Response, body: LoginBody) -> Challenge:
        """Log in with a password.

        A code is mailed. Send it to `/api/auth/otp/verify`, with the `challenge` of this answer.
        """
        address = normal_address(body.email)
        client = await self._accounts.limit(req, resp)
        checked = await self._accounts.check_login(client, address, body.password, body.device)
        asking = await self._accounts.asking(resp, client, language_of(req))
        return self._challenge(await self._accounts.login(checked, asking), asking)

    @route("POST /api/auth/code", "anyone", "BadAddress Overloaded", status=202, limited=True)
    async def sign_in(self, req: Request, resp: Response, body: CodeRequest) -> Challenge:
        """Sign in with a mailed code alone; a new address gets an account."""
        address = normal_address(body.email)
        asking = await self._asking(req, resp, body.election)
        return self._challenge(await self._accounts.sign_in(address, asking), asking)

    @route("POST /api/auth/otp/send", "anyone", "CodeExpired Overloaded", status=202, limited=True)
    async def send_code(self, req: Request, resp: Response, body: ChallengeOnly) -> Challenge:
        """Have the code mailed again."""
        asking = await self._asking(req, resp, body.election)
        return self._challenge(body.challenge, asking, await self._accounts.resend(body.challenge, asking))

    @route(
        "POST /api/auth/otp/verify",
        "anyone",
        "CodeExpired WrongCode AddressTaken PasswordNeeded ProviderNeeded WrongCredentials TooLarge "
        f"IdempotencyKeyReused Overloaded {SECOND_STEP_REFUSALS}",
        appends=True,
        limited=True,
        example={"challenge": "PasteTheChallengeHere000", "code": "123456"},
        private_body=True,
    )
    async def verify_code(self, req: Request, body: CodeEntry) -> TokenSet:
        """Enter the mailed code, and get tokens."""
        client = await self._accounts.take_turn(req)
        asked = Asked(body.challenge, body.code, req.get_header("Idempotency-Key"))
        user, proof = await self._accounts.enter(req, client, asked, body.password, voting=body.voting)
        return await self._begin_login(user, proof, voting=body.voting)

    @route("POST /api/auth/refresh", "anyone", "InvalidToken")
    async def refresh(self, body: RefreshBody) -> TokenSet:
        """Trade a refresh token for new tokens."""
        bearer, token = await self._services.refresh_tokens.rotate(body.refresh_token)
        user = await self._accounts.user(bearer.user, voting=bearer.voting)
        return self._tokens(user, token, bearer)

    @route("POST /api/auth/logout", "anyone")
    async def logout(self, body: RefreshBody) -> None:
        """End a login."""
        await self._services.refresh_tokens.revoke(body.refresh_token)

    @route("POST /api/auth/password/forgot", "anyone", "BadAddress Overloaded", status=202, limited=True)
    async def forgot_password(self, req: Request, resp: Response, body: Address) -> Challenge:
        """Ask for a code that resets the password."""
        address = normal_address(body.email)
        asking = await self._asking(req, resp)
        return self._challenge(await self._accounts.forgot(address, asking), asking)

    @route(
        "POST /api/auth/password/reset",
        "anyone",
        f"CodeExpired WrongCode WeakPassword TooLarge IdempotencyKeyReused Overloaded {SECOND_STEP_REFUSALS}",
        appends=True,
        limited=True,
        private_body=True,
    )
    async def reset_password(self, req: Request, body: NewPassword) -> Device:
        """Set a new password with a code.

        This ends all logins and API keys of the account.
        """
        client = await self._accounts.take_turn(req)
        asked = Asked(body.challenge, body.code, req.get_header("Idempotency-Key"))
        device = await self._accounts.reset(req, client, asked, body.password, language_of(req))
        return Device(device, self._accounts.sign_in_pass(asked) if req.get_header(SECOND_STEP_HEADER) else "")

    @route(
        "POST /api/auth/password/change",
        "user",
        "WrongCredentials LoginNotFresh WeakPassword UnknownUser Overloaded",
        appends=True,
        limited=True,
        private_body=True,
    )
    async def change_password(self, req: Request, resp: Response, user: bytes, body: PasswordChange) -> TokenSet:
        """Set a new password with the old one, or a first password.

        This ends all logins of the account, and begins a new one. API keys go on working.
        """
        await self._accounts.limit(req, resp)
        owner = await self._accounts.change_password(
            req, user, body.old_password, body.new_password, body.refresh_token, language_of(req)
        )
        return await self._replace_login(req, owner, req.context.second_step_at)

    @route("GET /api/auth/me", "user", by_api_key=True)
    async def me(self, req: Request, user: bytes) -> User:
        """Who the access token stands for."""
        return await self._accounts.user(user, voting=req.context.bearer.voting)

    @route("GET /api/auth/jwks", "anyone", current=False, etag=True)
    async def jwks(self) -> JwkSet:
        """The key that access tokens are signed with (RFC 7517)."""
        return JwkSet(self._services.tokens.jwks)
