"""/api/elections/{id}/results and /turnout: what an election publishes, whatever its ballot scheme."""

from typing import Annotated

import msgspec
from falcon.asgi import Response
from msgspec import UNSET, UnsetType

from ...voting.definitions.language import Language
from ..actions.ballot_files import BallotFormat, ballot_file
from ..plumbing.describe import ELECTION, Media, route
from ..plumbing.parse import OCTETS, doc
from ..services import Routes, Services
from ..signin.permissions import shown_election
from ..views.results import ResultsView, results_of
from ..views.turnout import TurnoutCache, TurnoutView


class Results(Routes):
    @route(f"GET {ELECTION}/results", "guest", etag=True, gzip=True, by_trustee_link=True)
    async def results(
        self,
        user: bytes,
        election: bytes,
        language: Annotated[Language | UnsetType, doc("That of the `statements`. By default the election's.")] = UNSET,
    ) -> ResultsView:
        """The count, every round of it, the accounting, and the result in words."""
        async with self._reading() as connection:
            seen = await shown_election(connection, election, user)
            return await results_of(
                self._services, connection, seen.election, for_committee=bool(seen.seat), language=language or ""
            )

    @route(f"GET {ELECTION}/ballot-file", "guest", "NotPublished", answer=Media(OCTETS, "the file"), large=True)
    async def ballot_file(
        self,
        resp: Response,
        user: bytes,
        election: bytes,
        question: Annotated[int, msgspec.Meta(ge=0), doc("Its number, from 0.")] = 0,
        form: Annotated[
            BallotFormat, doc("`json` has all that the decision rests on, for `ballot replay count`.")
        ] = "csv",
    ) -> bytes:
        """The counted ballots of one question, as BLT or CSV, with those on paper.

        Equal ballots share a line.
        """
        content = await ballot_file(self._services, user, election, question, form)
        resp.downloadable_as = f"ballots-{question + 1}.{form}"
        return content


class Turnout(Routes):
    def __init__(self, services: Services) -> None:
        super().__init__(services)
        self._cache = TurnoutCache(services)

    @route(f"GET {ELECTION}/turnout", "guest", etag=True)
    async def turnout(self, user: bytes, election: bytes) -> TurnoutView:
        """How the votes came in.

        Not newer and not more exact than the events.
        """
        return await self._cache.of((await self._ask(shown_election, election, user)).election)
