"""/api/elections/{id}/quorum: how many must still take part."""

from typing import Annotated

from msgspec import UNSET, UnsetType

from ...ledger.format.base64url import unb64
from ..plumbing.describe import ELECTION, route
from ..plumbing.parse import VOTER_BYTES, b64_pattern, doc, matching
from ..services import Routes
from ..views.quorum import QuorumList, quorum_list

MAX_LEFT_OUT = 100
_ID = b64_pattern(VOTER_BYTES).strip("^$")
VoterIds = Annotated[
    str, matching(f"^{_ID}(,{_ID}){{0,{MAX_LEFT_OUT - 1}}}$", f"up to {MAX_LEFT_OUT} ids of voters, joined by commas")
]


class Quorums(Routes):
    @route(f"GET {ELECTION}/quorum", "organiser", etag=True)
    async def quorum(
        self,
        user: bytes,
        election: bytes,
        without: Annotated[VoterIds | UnsetType, doc("Leaves out these voters, to preview their removal.")] = UNSET,
    ) -> QuorumList:
        """How many must still take part, for each question with a quorum.

        It goes by the roll as it is now. A ballot that turns out to be unreadable does not count in the end.
        """
        voters = [] if without is UNSET else [unb64(voter) for voter in without.split(",")]
        return await quorum_list(self._services, user, election, voters)
