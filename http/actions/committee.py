"""Changes who runs an election: its committee, and its own organiser."""

import secrets

from falcon.asgi import Request, Response

from ...ledger.format.base64url import b64
from ...mail.letter import Kind
from ...mail.notices import Occasion, letterhead
from ...projections.elections import queries
from ...voting import commands as c
from ...voting.election.committee import Seat
from ..plumbing.limits import Limit
from ..plumbing.problems import Refused
from ..services import Services, derive_id
from ..signin.permissions import known_election, own_election, own_meeting
from .accounts import Accounts
from .agenda import name_teller
from .meeting_sync import pass_on
from .role_mail import mail_admins
from .texts import tidy_line

APPOINTMENTS = Limit(200, 3600)
"""For each organiser. Every one is a mail, and may be a new account."""


async def appoint(
    services: Services, req: Request, resp: Response, user: bytes, election: bytes, address: str, seat: Seat
) -> None:
    await services.ask(own_election, election, user)
    await services.limits.take(resp, APPOINTMENTS, "appoint", b64(user))
    seated = await Accounts(services).welcome(address)
    command = derive_id(req, user, f"{seat} {seated.hex()}")
    await services.record(c.Appoint(command, election, user, seated, seat))
    await pass_on(services, election, user)
    await _welcome(services, address, seat, election)


async def dismiss(services: Services, user: bytes, election: bytes, seated: bytes) -> None:
    await services.record(c.Appoint(secrets.token_bytes(16), election, user, seated, None))
    await pass_on(services, election, user)


async def appoint_teller(
    services: Services, req: Request, resp: Response, user: bytes, meeting: bytes, address: str, name: str
) -> None:
    name = tidy_line(name, "the name")
    await services.ask(own_meeting, meeting, user)
    await services.limits.take(resp, APPOINTMENTS, "appoint", b64(user))
    teller = await Accounts(services).welcome(address)
    command = derive_id(req, user, f"teller {teller.hex()}")
    await services.record(c.AppointTeller(command, meeting, user, teller, True))
    await pass_on(services, meeting, user)
    if name:
        await name_teller(services, user, meeting, teller, name)
    await _welcome(services, address, "teller", meeting)


async def dismiss_teller(services: Services, user: bytes, meeting: bytes, teller: bytes) -> None:
    await services.ask(own_meeting, meeting, user)
    await services.record(c.AppointTeller(secrets.token_bytes(16), meeting, user, teller, False))
    await pass_on(services, meeting, user)


async def hand_over(services: Services, req: Request, user: bytes, election: bytes, address: str) -> None:
    if (meeting := (await services.ask(known_election, election)).meeting) and meeting != election:
        raise Refused("InAMeeting", f"hand over its meeting, {b64(meeting)}: the votes follow")
    successor = await Accounts(services).welcome(address)
    had_role = "organiser" in await services.ask(queries.roles, successor)
    await services.record(c.GrantRole(derive_id(req, user, f"role {successor.hex()}"), successor, "organiser", user))
    if not had_role:
        await mail_admins(services, req, successor, given="organiser")
    await services.record(c.HandOver(derive_id(req, user, successor.hex()), election, user, successor))
    await pass_on(services, election, user)
    await _welcome(services, address, "organiser", election)


async def _welcome(services: Services, address: str, seat: Kind, election: bytes) -> None:
    draft = await services.ask(services.draft, await services.ask(known_election, election))
    values = Occasion(services.settings.site, b64(election), draft).values(seat, draft.language)
    services.outbox.post(address, seat, draft.language, head=letterhead(draft), unsent=None, **values)
