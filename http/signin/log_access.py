"""Decides what a request gets of the log: all of it, or an extract with the elections that the caller reads."""

from __future__ import annotations

from typing import TYPE_CHECKING

from falcon.asgi import Request

from ...ledger.format.entry import Entry
from ...ledger.format.members import ANNOUNCED, CONF_KINDS
from ...projections.db.private import PrivateReader
from ...projections.db.rows import Connection
from ...projections.elections import readers
from ...projections.elections.extracts import have_labels, with_relatives
from ...voting.extracts import Extract
from ...voting.readable import named_election
from ...voting.scheme import schemes
from ..plumbing.problems import Refused
from .permissions import is_reader
from .tokens import Bearer

if TYPE_CHECKING:
    from ..services import Services

PUBLIC_KINDS = frozenset({*CONF_KINDS, ANNOUNCED, "PagesPublished"})
"""Anybody gets these: they say who signs, and monitors compare the pages."""
OPEN_KINDS = frozenset(
    {"ElectionStartedEarly", "DeadlineMoved", *(kind for scheme in schemes().values() for kind in scheme.claim_kinds)}
)
"""Anybody who names their election's eid gets these, so that a voter checks a receipt or a claim unrecognised."""


class LogAccess:
    """All methods take an admitted request. `election` is the one that it names, if any."""

    def __init__(self, services: Services) -> None:
        self._services = services
        self._peek = services.peek

    def _reads_all(self, req: Request) -> bool:
        return not self._services.settings.members_only or "admin" in req.context.roles

    async def extract(self, req: Request, election: bytes = b"", *, widen: bool = False) -> Extract | None:
        """Returns the caller's extract, or None for the whole log. Raises Refused(NotAuthenticated, NotAReader).

        `election` narrows it to one family. With `widen` it does not if that is older than labels, because whatever
        is then withheld needlessly would leave an audit incomplete.
        """
        if election:
            await self.require_reader(req, election)
            family = await self._peek(with_relatives, [election])
            if not widen or await self._peek(have_labels, family):
                return Extract(family)
        if self._reads_all(req):
            return None
        if req.context.bearer is None and not election:
            raise Refused("NotAuthenticated", "an election's entries are for its readers: sign in")
        roots = await self._peek(_readable_roots, self._services.private, req.context.sent_bearer)
        if not (roots or req.context.roles):
            raise Refused("NotAReader", "this address is on no roll, and has no role: try another one")
        return Extract(await self._peek(with_relatives, roots))

    async def require_reader(self, req: Request, election: bytes) -> None:
        """Raises Refused(NotAuthenticated, NotAReader) unless the caller gets this election's entries."""
        if not await self._reads(req, election):
            await self._services.access.refuse_outsider(req, election)

    async def _reads(self, req: Request, election: bytes) -> bool:
        return self._reads_all(req) or await self._peek(
            _reads_entries, self._services.private, election, req.context.sent_bearer
        )

    async def is_evidently_shown(self, req: Request, entry: Entry, eid: bytes = b"") -> bool:
        """Tells whether one entry is shown without a look at the caller's other elections, as every voter needs it."""
        if entry.kind in PUBLIC_KINDS:
            return True
        if not (election := named_election(entry)):
            return False
        is_open = entry.kind in OPEN_KINDS and entry.fields.get("eid") == eid
        return is_open or await self._reads(req, election)

    async def require_shown(self, req: Request, entry: Entry) -> None:
        """Raises Refused(NotAuthenticated, NotAReader) if the caller's extract withholds the entry."""
        if await self.is_evidently_shown(req, entry):
            return
        if (extract := await self.extract(req)) and not extract.shows(entry):
            raise Refused("NotAReader", "this entry is about an account, or about somebody else's election")


async def _reads_entries(
    connection: Connection, private: PrivateReader, election: bytes, bearer: Bearer | None
) -> bool:
    """Tells whether a login reads an election. A trustee's link stands for an account, but only in its own family."""
    if bearer and bearer.by_trustee_link and election not in await with_relatives(connection, [bearer.login]):
        bearer = None
    return await is_reader(connection, private, election, bearer)


async def _readable_roots(connection: Connection, private: PrivateReader, bearer: Bearer | None) -> list[bytes]:
    roots = await readers.family_roots(connection)
    if bearer is None or (bearer.has_account and not bearer.by_trustee_link):
        return await readers.read_by_user(connection, roots, bearer.user if bearer else b"")
    return [root for root in roots if await _reads_entries(connection, private, root, bearer)]
