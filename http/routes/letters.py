"""Before a mailing: its letter, a test mail, and how long it will take. And how the mail provider is doing."""

from typing import Annotated

import msgspec
from falcon.asgi import Response

from ...voting.drafts.requests import DraftBody
from ..actions.mail_preview import (
    MailForecast,
    MailHealth,
    MailPreview,
    Shown,
    TrialBody,
    TrialMail,
    forecast_mail,
    mail_health,
    preview_invitation,
    preview_mail,
    send_test_mail,
)
from ..plumbing.describe import ELECTION, route
from ..plumbing.parse import doc
from ..services import Routes


class MailDelay(msgspec.Struct, frozen=True):
    delayed: Annotated[bool, doc("The mail provider takes no mail from this server now.")]


class Letters(Routes):
    @route(f"GET {ELECTION}/mail/preview", "organiser")
    async def preview_mail(
        self, user: bytes, election: bytes, kind: Annotated[Shown, doc("Which letter to show.")] = "invitation"
    ) -> MailPreview:
        """A letter to the voters, as it would be sent now."""
        return await preview_mail(self._services, user, election, TrialBody(kind))

    @route(
        f"POST {ELECTION}/mail/preview",
        "organiser",
        "UnknownCandidate BadDefinition",
        example={"kind": "notice", "notice": "The treasurer's report is now on our website."},
        by_limited_key=True,
    )
    async def preview_planned_mail(self, user: bytes, election: bytes, body: TrialBody) -> MailPreview:
        """A letter to the voters, as it would be sent after a correction. Nothing is recorded."""
        return await preview_mail(self._services, user, election, body)

    @route("POST /api/mail/preview", "organiser", "BadDefinition", example={"title": "Annual vote", "questions": []})
    async def preview_invitation(self, body: DraftBody) -> MailPreview:
        """The invitation to an election that is not drafted yet.

        Nothing is recorded. `questions` may be empty, and the link lacks the election's id.
        """
        return await preview_invitation(self._services, body)

    @route(
        f"POST {ELECTION}/mail/test",
        "organiser",
        "UnknownCandidate BadDefinition",
        limited=True,
        example={"kind": "invitation"},
        by_limited_key=True,
    )
    async def try_mail(self, resp: Response, user: bytes, election: bytes, body: TrialBody) -> TrialMail:
        """Mail that letter to the organiser alone."""
        return await send_test_mail(self._services, resp, user, election, body)

    @route(f"GET {ELECTION}/mail/forecast", "organiser")
    async def forecast_mail(self, user: bytes, election: bytes) -> MailForecast:
        """How long a mailing takes.

        Mail that waits in other elections is allowed for.
        """
        return await forecast_mail(self._services, user, election)

    @route("GET /api/mail/delay", "anyone", current=False)
    async def mail_delay(self) -> MailDelay:
        """Whether the mail provider refuses or returns mail now, so that a sign-in code will be late."""
        return MailDelay(await self._services.provider.grave_trouble() is not None)

    @route("GET /api/_diag/mail", "admin", current=False)
    async def mail_health(self) -> MailHealth:
        """Whether the mail provider takes mail, and how much it took."""
        return await mail_health(self._services)

    @route("DELETE /api/_diag/mail/block", "admin")
    async def lift_mail_block(self) -> None:
        """Resume the mailings, once the provider has lifted its block.

        If their mail comes back too, they are held again.
        """
        await self._services.provider.lift_block()
