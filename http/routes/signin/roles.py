"""Roles: who has them, and how an admin gives and takes them."""

import secrets
from contextlib import suppress
from typing import Annotated

import msgspec
from falcon.asgi import Request
from redis.exceptions import RedisError

from ....mail.address import normal_address
from ....mail.letter import Kind, choose_language
from ....projections.accounts import people
from ....projections.elections import queries
from ....voting import commands as c
from ....voting.election.accounts import ROLES
from ...actions.accounts import User
from ...actions.role_mail import mail_admins
from ...plumbing.describe import route
from ...plumbing.parse import B64, Input, Text, doc, one_of
from ...plumbing.problems import Refused
from ...services import derive_id
from .auth import AccountRoutes

WELCOMES: dict[str, tuple[Kind, str]] = {"organiser": ("organiser_role", "manage"), "admin": ("admin_role", "ops")}
"""For each role that opens a page, the mail to whoever gets it, and the page that it links to."""

RoleName = Annotated[Text, one_of(ROLES)]


class RoleBody(Input, frozen=True):
    role: RoleName


class AddressRole(Input, frozen=True):
    email: Text
    role: RoleName


class UserRole(msgspec.Struct, frozen=True):
    """What was given or taken away."""

    user_id: B64
    role: RoleName


class RoleHolders(msgspec.Struct, frozen=True):
    users: list[User]
    without_second_step: Annotated[list[B64], doc("The ids of those of them who have no authenticator app.")]


class Roles(AccountRoutes):
    @route("GET /api/roles", "admin")
    async def role_holders(self) -> RoleHolders:
        """Everybody who has a role, in the order of their addresses."""
        users = [await self._accounts.user(one) for one in await self._ask(people.role_holders)]
        users.sort(key=lambda user: user.email)
        protected = set(await self._ask(people.with_second_step))
        return RoleHolders(users, [user.id for user in users if user.id not in protected])

    @route(
        "POST /api/roles",
        "admin",
        "BadAddress UnknownRole AddressTaken UnknownUser MalformedCommand",
        appends=True,
        key_per="role",
    )
    async def grant_role_by_address(self, req: Request, body: AddressRole) -> UserRole:
        """Give a role to whoever has this address, and mail them and the admins.

        A new address gets an account, to which its owner signs in with a mailed code.
        """
        if body.role not in ROLES:
            raise Refused("UnknownRole", f"a role is one of {', '.join(ROLES)}")
        return await self.grant_role(req, await self._accounts.welcome(normal_address(body.email)), RoleBody(body.role))

    @route(
        "POST /api/users/{user:b64(16)}/roles",
        "admin",
        "UnknownRole UnknownUser MalformedCommand",
        appends=True,
        key_per="role",
    )
    async def grant_role(self, req: Request, user: bytes, body: RoleBody) -> UserRole:
        """Give a user a role, and mail them and the admins."""
        by = req.context.user
        recorded = await self._record(c.GrantRole(derive_id(req, by, body.role), user, body.role, by), content=user)
        if recorded.new and body.role in WELCOMES and await self._ask(queries.account_by_user, user) is not None:
            kind, page = WELCOMES[body.role]
            address, language = (await self._accounts.user(user)).email, req.get_header("Accept-Language") or ""
            link = f"{self._settings.site}/{page}/"
            if body.role == "organiser":
                with suppress(RedisError):  # The role is given, and the plain link leads to the usual sign-in.
                    link += f"#welcome={await self._accounts.welcome_secret(address)}"
            self._services.outbox.post(address, kind, choose_language(language), link=link)
        if recorded.new:
            await mail_admins(self._services, req, user, given=body.role)
        return UserRole(B64(user), body.role)

    @route("DELETE /api/users/{user:b64(16)}/roles/{role}", "admin", "RoleNotHeld MalformedCommand")
    async def withdraw_role(self, req: Request, user: bytes, role: str) -> UserRole:
        """Take a role away, and mail the admins.

        It takes effect with the next request, because roles are read each time and are not in the token.
        """
        await self._record(c.WithdrawRole(secrets.token_bytes(16), user, role, req.context.user))
        await mail_admins(self._services, req, user, taken=role)
        return UserRole(B64(user), role)
