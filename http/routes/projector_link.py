"""/api/meetings/{id}/projector-link: the link that shows a meeting's screen on the hall's computer."""

import secrets
from typing import Annotated

import msgspec

from ...projections.meetings.projector_links import link_secret
from ...voting.election.projector_link import RevokeProjectorLink
from ..plumbing.describe import MEETING, route
from ..plumbing.parse import doc
from ..plumbing.problems import Refused
from ..services import Routes
from ..signin.permissions import own_meeting


class ProjectorLinkView(msgspec.Struct, frozen=True):
    """The link is `/meeting/screen/#ID/SECRET`."""

    secret: Annotated[str, doc("It serves as the bearer token of `GET /api/meetings/{id}/screen`, and of no other.")]


class ProjectorLinks(Routes):
    @route(f"GET {MEETING}/projector-link", "organiser", by_api_key=False)
    async def projector_link(self, user: bytes, election: bytes) -> ProjectorLinkView:
        """The link that shows the meeting's screen without a login.

        It stays the same until it is revoked. Observers do not get it.
        """
        await self._require_organiser(user, election)
        secret = await self._services.ask(link_secret, self._services.deps.vault, election)
        if secret is None:
            raise Refused("UnknownMeeting", "this meeting was deleted")
        return ProjectorLinkView(secret)

    @route(f"DELETE {MEETING}/projector-link", "organiser", "UpgradeNeeded", by_api_key=False)
    async def revoke_projector_link(self, user: bytes, election: bytes) -> None:
        """Revoke the projector's link.

        Screens that use it stop at once, and a new link takes its place.
        """
        await self._require_organiser(user, election)
        await self._services.record(RevokeProjectorLink(secrets.token_bytes(16), election, user))

    async def _require_organiser(self, user: bytes, meeting: bytes) -> None:
        if (await self._services.ask(own_meeting, meeting, user)).seat_of(user) == "observer":
            raise Refused("NotOrganiser", "only the meeting's organisers have the projector's link")
