"""/api/elections/{id}/quorum: how many must still take part."""

from typing import Annotated

from msgspec import UNSET, UnsetType

from ..plumbing.describe import ELECTION, route
from ..plumbing.parse import doc
from ..services import Routes
from ..views.quorum import QuorumList, quorum_list
from .voters import VoterId


class Quorums(Routes):
    @route(f"GET {ELECTION}/quorum", "organiser", etag=True)
    async def quorum(
        self,
        user: bytes,
        election: bytes,
        without: Annotated[VoterId | UnsetType, doc("Leaves out this voter, to show what a removal would do.")] = UNSET,
    ) -> QuorumList:
        """How many must still take part, for each question with a quorum.

        It goes by the roll as it is now. A ballot that turns out to be unreadable does not count in the end.
        """
        return await quorum_list(self._services, user, election, None if without is UNSET else bytes(without))
