"""/api/elections/{id}/board and /ballots: every published ballot."""

from typing import Annotated

from falcon.asgi import Response
from msgspec import UNSET, UnsetType

from ....http.plumbing.describe import ELECTION, Media, route
from ....http.plumbing.parse import OCTETS, Name, doc, matching
from ....http.services import Routes
from .. import views

NDJSON = "application/x-ndjson"
Prefix = Annotated[str, matching("^[01]{0,64}$", "bits, each 0 or 1")]


class Board(Routes):
    @route(f"GET {ELECTION}/board", "guest", etag=True)
    async def board_chunks(self, user: bytes, election: bytes) -> views.BoardView:
        """Where in the log the published ballots are.

        Each chunk is the field `ballots` of `/api/ledger/entry?index=`, which never changes.
        """
        return await self._ask(views.board_view, user, election)

    @route(
        f"GET {ELECTION}/board/names",
        "guest",
        answer=Media(OCTETS, "names of 32 bytes each, in the order of the board"),
        etag=True,
    )
    async def board_names(self, resp: Response, user: bytes, election: bytes) -> None:
        """The names of all published ballots.

        Everybody gets all names, so nobody learns which ballot a voter looks for.
        """
        _send(resp, await views.names(self._services, user, election))

    @route(
        f"GET {ELECTION}/ballots",
        "guest",
        "UnknownBallot",
        answer=Media(NDJSON, "one BoardLine a line, epoch by epoch, in the order of their names"),
        etag=True,
        gzip=True,
    )
    async def board(
        self,
        resp: Response,
        user: bytes,
        election: bytes,
        after: Annotated[
            Name | UnsetType, doc("Continues after the ballot of this name. Ignored with `prefix`.")
        ] = UNSET,
        prefix: Annotated[
            Prefix | UnsetType,
            doc(
                "Only ballots whose names begin with these bits, of which there may be the election's `bucket_bits`. "
                "Voters so find their ballot among some hundred others, and the node does not learn which it is."
            ),
        ] = UNSET,
    ) -> None:
        """The published ballots."""
        if prefix is UNSET:
            _send(resp, await views.ballots_after(self._services, user, election, after or ""))
        else:
            _send(resp, await views.bucket(self._services, user, election, prefix))
            resp.set_header("Ballot-Bucket", str(len(prefix)))


def _send(resp: Response, listing: views.BoardListing) -> None:
    resp.set_header("ETag", f'W/"{listing.version}"')
    resp.stream = listing.content
