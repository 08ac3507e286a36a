"""/api/elections/{id}/audience: who may read an election."""

from falcon.asgi import Request

from ...voting.drafts.settings import Visibility
from ..actions.publishing import change_audience
from ..plumbing.describe import ELECTION, route
from ..plumbing.parse import Input
from ..services import Routes


class AudienceBody(Input, frozen=True):
    audience: Visibility


class Publishing(Routes):
    @route(f"PUT {ELECTION}/audience", "organiser", "UpgradeNeeded", by_admin=True, example={"audience": "everyone"})
    async def change_audience(self, req: Request, user: bytes, election: bytes, body: AudienceBody) -> None:
        """Publish an election or a meeting, or take that back.

        Its organisers and admins can, at any time. A meeting's votes and all rounds change together, and publishing a
        corrected vote also shows its original. Its texts, contact address, ballots and result become public, and
        nobody can recall a copy. A draft is shown from its opening on, and its call for nominations at once.
        """
        await change_audience(self._services, req, user, election, body.audience)
