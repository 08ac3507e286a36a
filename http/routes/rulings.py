"""/api/elections/{id}/rulings: what is decided after the count. The results list them, and show the decision."""

from falcon.asgi import Request
from msgspec import UNSET

from ..actions import rulings
from ..actions.rulings import DecisionPreview, RulingBody, TakeBackBody
from ..plumbing.describe import ELECTION, route
from ..plumbing.order_parameter import OrderParameter, order_in
from ..services import Routes
from ..signin.permissions import own_election
from ..views.results import ResultsView, results_of

_DECLINES = {"kind": "declined", "candidates": ["Ada"], "reason": "She declined by email on 3 May."}
_TAKES_BACK = {"number": 1, "reason": "It was entered for the wrong person."}


class Rulings(Routes):
    @route(
        f"POST {ELECTION}/rulings",
        "organiser",
        "NotCounted BadRuling RoundRunning DecisionChanged DraftChanged NominationsPending BadDefinition",
        appends=True,
        example=_DECLINES,
    )
    async def make_ruling(
        self, req: Request, user: bytes, election: bytes, body: RulingBody, order: OrderParameter = UNSET
    ) -> ResultsView:
        """Decide a tie, or record that a candidate accepts, declines, is ineligible or resigns.

        The count stays as it is. Send it to the round in which the tie arose, or to any in which the candidate stood.
        If all positions are unopposed or vacant, send it to the draft, which then no longer changes.
        """
        await rulings.make_ruling(self._services, req, user, election, body, order_in(order))
        return await self._results(election, user)

    @route(
        f"POST {ELECTION}/rulings/preview",
        "organiser",
        "NotCounted BadRuling RoundRunning DecisionChanged BadDefinition",
        example=_DECLINES,
    )
    async def preview_ruling(self, user: bytes, election: bytes, body: RulingBody) -> DecisionPreview:
        """See who would move up after a ruling. Nothing is recorded."""
        return await rulings.preview_ruling(self._services, user, election, body)

    @route(
        f"POST {ELECTION}/rulings/take-back",
        "organiser",
        "NotCounted BadRuling NoSuchRuling RoundRunning DecisionChanged BadDefinition BadAgenda",
        appends=True,
        example=_TAKES_BACK,
    )
    async def take_ruling_back(
        self, req: Request, user: bytes, election: bytes, body: TakeBackBody, order: OrderParameter = UNSET
    ) -> ResultsView:
        """Take a ruling back. It stays listed, and the decision is derived without it."""
        await rulings.take_ruling_back(self._services, req, user, election, body, order_in(order))
        return await self._results(election, user)

    @route(
        f"POST {ELECTION}/rulings/take-back/preview",
        "organiser",
        "NotCounted BadRuling NoSuchRuling RoundRunning DecisionChanged",
        example=_TAKES_BACK,
    )
    async def preview_taking_back(self, user: bytes, election: bytes, body: TakeBackBody) -> DecisionPreview:
        """See the decision without a ruling. Nothing is recorded."""
        return await rulings.preview_taking_back(self._services, user, election, body)

    async def _results(self, election: bytes, user: bytes) -> ResultsView:
        async with self._services.reading() as connection:
            return await results_of(
                self._services, connection, await own_election(connection, election, user), for_committee=True
            )
