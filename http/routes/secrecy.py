"""/api/elections/{id}/secrecy: whose votes may not stay secret."""

from typing import Annotated

from msgspec import Meta

from ...projections.results.anonymity import Action
from ..plumbing.describe import ELECTION, route
from ..services import Routes
from ..views.secrecy import SecrecyView, secrecy_view

Position = Annotated[int, Meta(ge=0, lt=2**31)]


class Secrecy(Routes):
    @route(f"GET {ELECTION}/secrecy", "organiser", "UnknownCandidate", etag=True)
    async def secrecy(
        self,
        user: bytes,
        election: bytes,
        after: Action | None = None,
        question: Position = 0,
        option: Position | None = None,
    ) -> SecrecyView:
        """Whose votes hide among fewer than five people, why, and what helps.

        Until the close, it assumes that everybody who still can will vote online. With `after`, it answers for the
        moment after an action: `close`; `hands`, if all remaining members vote by hand or on paper; or `withdraw`, if
        the candidate `option` of `question` withdraws or stands again.
        """
        return await secrecy_view(self._services, user, election, after, question, option)
