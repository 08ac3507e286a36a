"""/api/elections/{id}/copy and /second-round: a new draft from an election, with its voters and its trustees."""

from falcon.asgi import Request

from ..actions.copying import CopyBody, SecondRoundBody, copy_election, draft_second_round
from ..plumbing.describe import ELECTION, route
from ..services import Routes
from ..views.elections import ElectionView, election_view


class Copies(Routes):
    @route(
        f"POST {ELECTION}/copy",
        "organiser",
        "RoleMissing BadDefinition IdempotencyKeyReused NotADraft NoNames",
        status=201,
        appends=True,
        long_body=True,
        example={"title": "Board of trustees 2028"},
    )
    async def copy_election(self, req: Request, user: bytes, election: bytes, body: CopyBody) -> ElectionView:
        """Make a new draft like this election.

        Possible in every state. Dates that have passed and candidates who withdrew are left out. The trustees are
        invited again, because a key serves one election.
        """
        copy = await copy_election(self._services, req, user, election, body)
        return await election_view(self._services, copy, user)

    @route(
        f"POST {ELECTION}/second-round",
        "organiser",
        "RoleMissing NoSecondRound SecondRoundExists MeetingEnded AgendaFull BadDefinition NotADraft",
        status=201,
        appends=True,
        long_body=True,
        example={"best": 2},
    )
    async def draft_second_round(
        self, req: Request, user: bytes, election: bytes, body: SecondRoundBody
    ) -> ElectionView:
        """Draft a second round, with the same voters, organiser, committee and date until which records are kept.

        It has the questions whose verdict is `no_majority` or `tied`, for the seats that stayed open. In a meeting it
        comes at the end of the agenda. There is one at a time: the same request returns the same draft.
        """
        second = await draft_second_round(self._services, req, user, election, body)
        return await election_view(self._services, second, user)
