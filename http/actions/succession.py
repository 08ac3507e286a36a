"""An organiser hands all her elections and her role to a successor."""

from falcon.asgi import Request, Response

from ...ledger.format.base64url import b64
from ...mail.letter import choose_language
from ...projections.accounts import people
from ...projections.elections import committee
from ...voting.election.succession import PassOn
from ..services import Services, derive_id
from .accounts import Accounts
from .committee import APPOINTMENTS

ELECTIONS_AT_ONCE = 200


async def pass_everything_on(services: Services, req: Request, resp: Response, user: bytes, address: str) -> None:
    """She keeps the role until the last election has gone, so she can repeat a request that was interrupted."""
    await services.limits.take(resp, APPOINTMENTS, "appoint", b64(user))
    accounts = Accounts(services)
    successor, resigns = await accounts.welcome(address), False
    await services.position.ask_majority()
    while not resigns:
        owned = await services.ask(committee.owned_by, user)
        batch, resigns = owned[:ELECTIONS_AT_ONCE], len(owned) <= ELECTIONS_AT_ONCE
        command = derive_id(req, user, f"{successor.hex()} {len(owned)}")
        await services.record(PassOn(command, user, successor, batch, resigns))
    own, site = (await accounts.user(user)).email, services.settings.site
    language = choose_language(req.get_header("Accept-Language") or "")
    holders = [await accounts.user(holder) for holder in await services.ask(people.role_holders)]
    services.outbox.post(address, "successor", language, predecessor=own, link=f"{site}/manage/")
    for told in {own, *(holder.email for holder in holders if "admin" in holder.roles)}:
        services.outbox.post(told, "succession", language, predecessor=own, successor=address)
