"""/api/elections/{id}/trustees: invites trustees, reminds them, and says how long keys are needed."""

from typing import Annotated

from falcon.asgi import Request, Response

from ..actions import trustees
from ..actions.trustees import InvitedList, RemindedList, WithdrawBody
from ..plumbing.describe import ELECTION, route
from ..plumbing.parse import Input, Nothing, doc
from ..services import Routes, derive_id
from ..views.key_need import KeyNeedView, key_need_view


class InviteBody(Input, frozen=True):
    email: str
    name: Annotated[str, doc("It will be in the election's definition, where everybody can see it.")]
    mail: Annotated[bool, doc("Whether to mail the invitation.")] = True


class Trustees(Routes):
    @route(
        f"POST {ELECTION}/trustees/invite",
        "organiser",
        "NotADraft BadAddress BadDefinition TooManyTrustees AlreadyInvited TrusteesChanged MalformedCommand",
        status=201,
        appends=True,
        by_api_key=False,
        example={"email": "tess@example.org", "name": "Tess Teller"},
    )
    async def invite_trustee(self, req: Request, user: bytes, election: bytes, body: InviteBody) -> InvitedList:
        """Invite somebody to hold a key.

        Mails an invitation. The same request again mails it again.
        """
        return await trustees.invite_trustee(
            self._services, derive_id(req, user), user, election, body.email, body.name, mail=body.mail
        )

    @route(
        f"POST {ELECTION}/trustees/withdraw",
        "organiser",
        "NotADraft BadAddress UnknownTrustee MalformedCommand",
        appends=True,
        example={"email": "tess@example.org"},
        private_body=True,
    )
    async def withdraw_trustee(self, req: Request, user: bytes, election: bytes, body: WithdrawBody) -> InvitedList:
        """Take an invitation back, and the key with it."""
        return await trustees.withdraw_trustee(self._services, derive_id(req, user), user, election, body.email)

    @route(f"POST {ELECTION}/trustees/remind", "organiser", "NotPublished", status=202, limited=True)
    async def remind_trustees(self, resp: Response, user: bytes, election: bytes, body: Nothing) -> RemindedList:
        """Mail the trustees whose keys the count waits for.

        At most once an hour: mails all trustees whose keys are missing.
        """
        return await trustees.remind_trustees(self._services, resp, user, election)

    @route(f"GET {ELECTION}/trustees", "organiser", etag=True)
    async def invited_trustees(self, user: bytes, election: bytes) -> InvitedList:
        """The trustees and their addresses."""
        return await trustees.list_trustees(self._services, user, election)

    @route(f"GET {ELECTION}/key-need", "user", "NotOrganiser", by_trustee_link=True, by_api_key=True)
    async def key_need(self, user: bytes, election: bytes) -> KeyNeedView:
        """Whether the trustees' keys and the code file are still needed.

        For the committee and the trustees. Ask it before you advise anybody to destroy one.
        """
        return await key_need_view(self._services, user, election)
