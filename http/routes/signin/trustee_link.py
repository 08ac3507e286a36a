"""/api/auth/trustee-link: signing in with the link in a trustee's mail. Nothing is stored or used up."""

import hmac
from typing import Annotated

import msgspec
from falcon.asgi import Request

from ....projections.elections.trustee_links import TrusteeLink, trustee_links
from ...plumbing.describe import route
from ...plumbing.fields import AccessToken, TokenLifetime, TokenType
from ...plumbing.parse import B64, doc
from ...plumbing.problems import Refused
from .auth import AccountRoutes
from .personal_link import PersonalLink


class TrusteeLogin(msgspec.Struct, frozen=True):
    """There is no refresh token: sign in again to renew the login."""

    access_token: AccessToken
    token_type: TokenType
    expires_in: TokenLifetime
    user: Annotated[B64, doc("The id of the trustee's account.")]
    email: str


class TrusteeLinkAuth(AccountRoutes):
    @route("POST /api/auth/trustee-link", "anyone", "LinkEnded Overloaded")
    async def sign_in_with_trustee_link(self, req: Request, body: PersonalLink) -> TrusteeLogin:
        """Sign in with the link in a trustee's mail, whose fragment is `#ELECTION/trustee=SECRET`.

        The token reads this election and the log, and sends the steps that the trustee's key signs. It cannot enrol a
        key, report one lost, vote, or use a role.
        """
        await self._accounts.take_turn(req)
        if (link := await self._find(body)) is None:
            await self._services.position.ask_majority()  # The link may be newer than this node's tables.
            link = await self._find(body)
        if link is None:
            raise Refused("LinkEnded", "this link has ended, or is incomplete: sign in with a mailed code")
        tokens = self._services.tokens
        token = tokens.issue(link.user, bytes(body.election), by_trustee_link=True)
        return TrusteeLogin(token, "Bearer", tokens.lifetime_s, B64(link.user), link.address)

    async def _find(self, body: PersonalLink) -> TrusteeLink | None:
        if not self._settings.allows_personal_links:
            return None
        links = await self._ask(trustee_links, self._services.deps.vault, bytes(body.election))
        given = body.secret.encode()
        return next((link for link in links.values() if hmac.compare_digest(link.secret.encode(), given)), None)
