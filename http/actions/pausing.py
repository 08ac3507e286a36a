"""Repeats an election that a restore has paused."""

from falcon.asgi import Request, Response

from ...projections.mail import mail_views
from ...voting import commands as c
from ...voting.election.mail import CANCELLATION
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import known_election
from .copying import require_organiser_role
from .mailing import notify_voters
from .reissuing import REPEAT, needs_no_repeat, reissue_election


async def vote_again(services: Services, req: Request, resp: Response, user: bytes, election: bytes) -> None:
    """Cancels the election, tells its voters, and drafts its repeat. Another request finishes an interrupted one."""
    require_organiser_role(req)  # The repeat needs it, and a cancellation cannot be undone.
    await services.record(c.CancelPaused(election, user))
    if await services.ask(mail_views.is_known_to_voters, election):
        await notify_voters(services, req, user, election, CANCELLATION)
    if (await services.ask(known_election, election)).replaced_by:
        return
    try:
        await reissue_election(services, req, resp, user, election, REPEAT, None)
    except Refused as refused:
        if not needs_no_repeat(refused):
            raise
