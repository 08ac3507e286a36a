"""The organiser's two choices for an election that a restore has paused."""

from typing import Annotated

from falcon.asgi import Request, Response
from msgspec import UNSET

from ...voting import commands as c
from ..actions.pausing import vote_again
from ..plumbing.describe import ELECTION, route
from ..plumbing.order_parameter import OrderParameter, order_in
from ..plumbing.parse import Input, Nothing, doc
from ..plumbing.problems import Refused
from ..services import Routes, derive_id
from ..views.elections import ElectionView, election_view


class ResumeBody(Input, frozen=True):
    never_ended: Annotated[
        bool, doc("It must be true: nobody closed, cancelled or replaced the election after the backup.")
    ]


class PausedElections(Routes):
    @route(
        f"POST {ELECTION}/resume",
        "organiser",
        "NotPaused TooLate TooLittleTime MalformedBody",
        appends=True,
        example={"never_ended": True},
    )
    async def resume_election(
        self, req: Request, user: bytes, election: bytes, body: ResumeBody, order: OrderParameter = UNSET
    ) -> ElectionView:
        """Let a paused election go on.

        First redo the corrections, late voters and paper ticks that came after the backup. The statement becomes a
        public correction, and every voter is mailed whether her vote was kept. The deadline must be at least 24 hours
        away.
        """
        if not body.never_ended:
            detail = "an election that was closed, cancelled or replaced after the backup cannot go on: vote again"
            raise Refused("MalformedBody", detail)
        await self._record(c.ResumeElection(derive_id(req, user), election, user, order_in(order)))
        return await election_view(self._services, election, user)

    @route(
        f"POST {ELECTION}/vote-again",
        "organiser",
        "NotPaused RoleMissing CannotReissue BadDefinition",
        appends=True,
        example={},
    )
    async def vote_again(
        self, req: Request, resp: Response, user: bytes, election: bytes, body: Nothing
    ) -> ElectionView:
        """Cancel a paused election, and draft its repeat.

        It needs no order. The answer is the cancelled election, and its `replaced_by` is the draft. That is null if a
        withdrawal has made a further round unnecessary.
        """
        await vote_again(self._services, req, resp, user, election)
        return await election_view(self._services, election, user)
