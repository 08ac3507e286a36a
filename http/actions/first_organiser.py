"""Appoints the first organiser of a trial cluster."""

import secrets

from falcon.asgi import Request

from ...voting import commands as c
from ..plumbing.problems import Refused
from ..services import Services
from .accounts import Accounts, Entrant
from .trial_cluster import LocalState

ROLES = ("organiser", "admin")


async def appoint_first_organiser(
    services: Services, req: Request, accounts: Accounts, state: LocalState, token: str, address: str
) -> Entrant:
    """Uses up the link that `ballot up` printed, unless the appointment fails. Raises Refused."""
    if not state.use_link(token):
        raise Refused("LinkUsed", "this link was used before: sign in with your address instead")
    try:
        user = await accounts.welcome(address)
        proof = await services.second_step.require(req, user)
        for role in ROLES:
            await services.record(c.GrantRole(secrets.token_bytes(16), user, role, b""))
    except Exception:
        state.restore_link()
        raise
    return Entrant(await accounts.user(user), proof)
