"""Tells the admins of a changed role, so that nobody gains or loses one unnoticed."""

from falcon.asgi import Request

from ...mail.letter import NO_HEAD, choose_language, word
from ...projections.accounts import people
from ..services import Services


async def mail_admins(services: Services, req: Request, user: bytes, *, given: str = "", taken: str = "") -> None:
    """Mails every admin that the request has given the user a role, or taken one. An admin who lost it is told too."""
    admins = set(await services.ask(people.admins))
    if taken == "admin":
        admins.add(user)
    language = choose_language(req.get_header("Accept-Language") or "")

    async def address_of(person: bytes) -> str:
        return "".join(await services.ask(people.addresses_of, services.private, [person])) or "?"

    values = {
        "admin": await address_of(req.context.user),
        "person": await address_of(user),
        "given": given and word(f"role_{given}", language),
        "taken": taken and word(f"role_{taken}", language),
        "link": f"{services.settings.site}/ops/",
    }
    for address in await services.ask(people.addresses_of, services.private, admins):
        services.outbox.post(address, "role_changed", language, unsent=None, head=NO_HEAD, **values)
