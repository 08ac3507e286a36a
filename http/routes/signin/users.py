"""What belongs to a user: logins (/api/auth/sessions), and private data, which can be erased on every node."""

from datetime import datetime
from typing import Annotated

import msgspec
from falcon.asgi import Request, Response

from ....mail.address import normal_address
from ....projections.elections import queries
from ....voting.definitions.moment import to_time
from ...actions.erasing import erase_person
from ...plumbing.describe import route
from ...plumbing.parse import B64, Input, Text, doc
from ...plumbing.problems import Refused
from ...views.erasure import ErasurePreview, FoundPeople, erasure_preview, found_people
from .auth import AccountRoutes

_REFUSALS = "UnknownUser OnActiveRoll RollChanged AccountChanged RecordsKept MalformedCommand"


class EraseBody(Input, frozen=True):
    """The password, or the `refresh_token` of a login that is less than five minutes old and not only for voting."""

    password: Text = ""
    refresh_token: Text = ""


class PersonSearch(Input, frozen=True):
    email: Text


class ErasureWaits(msgspec.Struct, frozen=True):
    until: Annotated[
        datetime | None,
        doc("An election keeps its records until then. Nothing is erased before, and it need not be asked for again."),
    ]


class Erasure(AccountRoutes):
    async def _erase(self, req: Request, resp: Response, user: bytes, by: bytes) -> ErasureWaits | None:
        if until_us := await erase_person(self._services, req, user, by):
            resp.status = 202
            return ErasureWaits(to_time(until_us))
        return None

    @route("GET /api/auth/erase", "user", "UnknownUser", limited=True)
    async def preview_own_erasure(self, req: Request, resp: Response, user: bytes) -> ErasurePreview:
        """What erasing one's own account would take, and what it must wait for."""
        await self._accounts.limit(req, resp)
        return await erasure_preview(self._services, user, for_admin=False)

    @route("POST /api/users/search", "admin", "BadAddress", example={"email": "member@example.org"})
    async def find_people(self, body: PersonSearch) -> FoundPeople:
        """Find whom an address belongs to, in order to erase them.

        Each member of a shared mailbox is listed. This is a POST, so that the address is in no URL.
        """
        return await found_people(self._services, normal_address(body.email))

    @route("GET /api/users/{user:b64(16)}/erase", "admin", "UnknownUser")
    async def preview_erasure(self, user: bytes) -> ErasurePreview:
        """What erasing this user or voter would take, what would stay, and what it must wait for."""
        return await erasure_preview(self._services, user, for_admin=True)

    @route(
        "POST /api/auth/erase",
        "user",
        f"WrongCredentials LoginNotFresh Overloaded {_REFUSALS}",
        status=(204, 202),
        appends=True,
        limited=True,
        private_body=True,
    )
    async def erase_self(self, req: Request, resp: Response, user: bytes, body: EraseBody) -> ErasureWaits | None:
        """Erase one's own account and everything private about oneself.

        Refused while an election that is not over needs the person as voter, organiser or trustee. While one
        keeps its records, the request waits (202). In notes and remarks, a mark replaces the name and the address.
        """
        await self._accounts.limit(req, resp)
        skipped_password = req.context.bearer.voting and await self._accounts.has_password(user)
        await self._accounts.prove_anew(user, body.password, "" if skipped_password else body.refresh_token)
        return await self._erase(req, resp, user, user)

    @route("POST /api/users/{user:b64(16)}/erase", "admin", _REFUSALS, status=(204, 202), appends=True)
    async def erase_user(self, req: Request, resp: Response, user: bytes) -> ErasureWaits | None:
        """Erase a user's account and everything private about them.

        The same for any user, also for voters who never had an account or an address. A voter's id erases one member
        of a shared mailbox, and the account's id all of them.
        """
        return await self._erase(req, resp, user, req.context.user)


class SessionView(msgspec.Struct, frozen=True):
    """A login."""

    id: B64
    began_at: datetime | None
    used_at: Annotated[datetime | None, doc("When it began, or when its tokens were last renewed.")]
    is_current: Annotated[bool, doc("It is the login that asks.")]


class SessionList(msgspec.Struct, frozen=True):
    sessions: list[SessionView]


class SignOut(Input, frozen=True):
    revoke_api_keys: Annotated[bool, doc("Whoever had one of the logins could have created a key.")] = True


class SignOutByAddress(Input, frozen=True):
    email: Text
    revoke_api_keys: Annotated[bool, doc("Whoever had one of the logins could have created a key.")] = True


class SignedOut(msgspec.Struct, frozen=True):
    revoked_api_keys: Annotated[list[str], doc("Their names.")]


class Sessions(AccountRoutes):
    async def _sign_out(self, account: queries.AccountRow, *, with_keys: bool, spared: bytes = b"") -> SignedOut:
        """Ends the logins first, so that none of them can create another key."""
        await self._accounts.sign_out_everywhere(account.user_id, account.tag, spared)
        return SignedOut(await self._accounts.end_api_keys(account.user_id) if with_keys else [])

    @route("POST /api/auth/sessions/end-others", "user")
    async def end_other_sessions(self, req: Request, user: bytes, body: SignOut) -> SignedOut:
        """End every login of the user but this one, and revoke the API keys.

        Access tokens of people with a role end with it. Others end by themselves, within fifteen minutes.
        """
        await self._accounts.require_full_login(req)
        account = await self._accounts.account_of(user)
        return await self._sign_out(account, with_keys=body.revoke_api_keys, spared=req.context.bearer.login)

    @route("POST /api/users/sign-out", "admin", "BadAddress UnknownUser", example={"email": "lost-laptop@example.org"})
    async def sign_user_out(self, req: Request, body: SignOutByAddress) -> SignedOut:
        """End every login of the account with this address, and revoke its API keys.

        If it is the admin's own, this login goes on. This is a POST, so that the address is in no URL.
        """
        tag = self._services.deps.vault.address_tag(normal_address(body.email))
        if (account := await self._ask(queries.account_by_tag, tag)) is None:
            raise Refused("UnknownUser", "no account has this address")
        return await self._sign_out(account, with_keys=body.revoke_api_keys, spared=req.context.bearer.login)

    @route("GET /api/auth/sessions", "user")
    async def sessions(self, req: Request, user: bytes) -> SessionList:
        """Where the user is logged in.

        The login that was used last comes first. Addresses and devices are not stored, so they cannot be shown.
        """
        logins = await self._services.refresh_tokens.logins(user, req.context.second_step_at)
        sessions = [
            SessionView(B64(login), to_time(began * 1000), to_time(used * 1000), login == req.context.bearer.login)
            for used, began, login in logins
        ]
        return SessionList(sessions)

    @route("DELETE /api/auth/sessions", "user")
    async def end_sessions(self, user: bytes) -> None:
        """End every login of the user, and an unused link that would sign them in as a new organiser.

        Access tokens of people with a role end with it. Others end by themselves, within fifteen minutes.
        """
        account = await self._ask(queries.account_by_user, user)
        await self._accounts.sign_out_everywhere(user, account.tag if account else b"")

    @route("DELETE /api/auth/sessions/{session:b64(16)}", "user", "UnknownSession")
    async def end_session(self, user: bytes, session: bytes) -> None:
        """End one login of the user.

        Access tokens of people with a role end with it. Others end by themselves, within fifteen minutes.
        """
        if not await self._services.refresh_tokens.end(user, session):
            raise Refused("UnknownSession", "this login does not exist, or has ended")
