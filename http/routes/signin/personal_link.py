"""/api/auth/personal-link: signing in with the link in a member's mail.

Nothing is stored or used up, so a program that scans mail does no harm, and the login does not depend on Redis.
"""

from typing import Annotated

import msgspec
from falcon.asgi import Request

from ....ledger.format.frame import u64
from ...actions.personal_links import require_link_owner
from ...plumbing.describe import route
from ...plumbing.fields import AccessToken, TokenLifetime, TokenType
from ...plumbing.parse import B64, Input, Text, doc
from .auth import AccountRoutes


class PersonalLink(Input, frozen=True):
    """The two parts of the link's fragment, `#ELECTION/link=SECRET`."""

    election: B64
    secret: Annotated[Text, doc("What follows `link=`.")]


class LinkLogin(msgspec.Struct, frozen=True):
    """There is no refresh token. Sign in again to renew the login, and send the secret wherever one is needed."""

    access_token: AccessToken
    token_type: TokenType
    expires_in: TokenLifetime
    voter: Annotated[B64, doc("The member's id on the roll.")]
    email: str
    shares_mailbox: Annotated[bool, doc("Another member has the same `email`.")]


class PersonalLinkAuth(AccountRoutes):
    @route("POST /api/auth/personal-link", "anyone", "LinkEnded Overloaded")
    async def sign_in_with_personal_link(self, req: Request, body: PersonalLink) -> LinkLogin:
        """Sign in with a personal link.

        The token is only for voting in this election or meeting, as this member and for those whose proxies they hold,
        and for reading it and the log. It has no roles.
        """
        await self._accounts.take_turn(req)
        owner = await require_link_owner(self._services, bytes(body.election), body.secret)
        tokens, member = self._services.tokens, owner.member
        token = tokens.issue(owner.user, u64(owner.generation), by_link=True)
        return LinkLogin(token, "Bearer", tokens.lifetime_s, B64(member.voter), member.address, owner.shares_mailbox)
