"""/api/elections/{id}/reminders: the times at which those who have not begun to vote are reminded."""

from datetime import datetime
from typing import Annotated

import msgspec
from falcon.asgi import Request

from ...ledger.clock import system_time_us
from ...projections.elections.corrections import planned_reminders
from ...voting.definitions.moment import to_time
from ...voting.drafts.requests import Time
from ..actions.mailing import plan_reminders
from ..plumbing.describe import ELECTION, route
from ..plumbing.parse import Input, doc
from ..services import Routes
from ..signin.permissions import own_election


class PlanBody(Input, frozen=True):
    times: Annotated[
        list[Time], doc("Each while voting is open, and an hour or more from the others. Empty for no reminders.")
    ]


class PlanView(msgspec.Struct, frozen=True):
    times: Annotated[list[datetime], doc("The times that have not come yet.")]


class Reminders(Routes):
    @route(f"GET {ELECTION}/reminders", "organiser")
    async def reminders(self, user: bytes, election: bytes) -> PlanView:
        """The planned reminders."""
        await self._ask(own_election, election, user)
        planned = await self._ask(planned_reminders, election)
        return PlanView([at for time_us in planned if time_us > system_time_us() and (at := to_time(time_us))])

    @route(
        f"POST {ELECTION}/reminders",
        "organiser",
        "NotOpen BadReminder",
        appends=True,
        example={"times": ["2031-06-17T09:00:00+02:00"]},
        by_limited_key=True,
    )
    async def plan_reminders(self, req: Request, user: bytes, election: bytes, body: PlanBody) -> PlanView:
        """Plan reminders, in place of those planned before.

        One that comes within an hour of another reminder waits for the hour to end.
        """
        await plan_reminders(self._services, req, user, election, body.times)
        return await self.reminders(user, election)
