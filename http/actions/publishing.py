"""Publishes an election with its family, or takes that back."""

import secrets

from falcon.asgi import Request
from msgspec import UNSET, UnsetType

from ...projections.db.rows import Connection
from ...projections.elections import queries, readers
from ...voting.drafts.draft import Audience
from ...voting.election.audience import ChangeAudience
from ..plumbing.problems import Refused
from ..services import Services, derive_id
from ..signin.permissions import known_election, own_election


async def change_audience(services: Services, req: Request, user: bytes, election: bytes, audience: Audience) -> None:
    """Raises Refused(UnknownElection, NotOrganiser, UpgradeNeeded)."""
    root = await services.ask(_root_of, services, election)
    if "admin" not in req.context.roles:  # The leader knows the user's roles, but not those of this login.
        await services.ask(own_election, root.election, user)
    await services.record(ChangeAudience(secrets.token_bytes(16), root.election, user, audience))


async def follow_requested_audience(
    services: Services, req: Request, user: bytes, election: bytes, audience: Audience | UnsetType
) -> None:
    """Applies the `audience` of a request that made or changed a draft. It publishes only on a public server.

    The draft is saved by now, so a refusal becomes a warning in the answer.
    """
    if audience is UNSET or (audience != "signed-in" and services.settings.members_only):
        return
    root = await services.ask(_root_of, services, election)
    if root.audience == audience or not root.seat_of(user):
        return
    try:
        await services.record(ChangeAudience(derive_id(req, user, "audience"), root.election, user, audience))
    except Refused as refused:
        if refused.refusal not in ("UpgradeNeeded", "OutOfScope", "NotOrganiser"):
            raise


async def _root_of(connection: Connection, services: Services, election: bytes) -> queries.ElectionRow:
    """Finds the family's root. Until a further round opens, only its sealed draft names the round before it."""
    row = await known_election(connection, election)
    if not (row.eid or row.meeting) and (first_round := (await services.draft(connection, row)).first_round):
        election = bytes.fromhex(first_round)
    return await known_election(connection, await readers.family_root(connection, election))
