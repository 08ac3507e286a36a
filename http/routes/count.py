"""Starts a count that waits."""

from falcon.asgi import Request, Response
from msgspec import UNSET

from ...voting import commands as c
from ..plumbing.describe import ELECTION, route
from ..plumbing.order_parameter import OrderParameter, order_in
from ..plumbing.parse import Nothing
from ..services import Routes
from ..views.elections import ElectionView, election_view


class Count(Routes):
    @route(f"POST {ELECTION}/count", "organiser", "NotClosed NotWaiting", appends=True)
    async def start_count(
        self, req: Request, resp: Response, user: bytes, election: bytes, body: Nothing, order: OrderParameter = UNSET
    ) -> ElectionView:
        """Start the count of a closed election that has `count_waits` or `paper`.

        Before its `counts_at`, that is a public correction. If members are ticked off, their paper ballots can be
        entered now, and the count waits for them. If nobody is, this says that none came in.
        """
        await self._record(c.AllowCount(election, user, order_in(order)))
        return await election_view(self._services, election, user)
