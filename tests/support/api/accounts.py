"""Requests about accounts, roles and API keys."""

from datetime import UTC, datetime, timedelta

from ballot.client.account import Account
from ballot.client.api import Api
from ballot.client.committee import Committee
from ballot.client.organiser import Organiser
from tests.support.town import FRUIT, Told, Town

NEW = "another password, long enough"


async def post(town: Town, node: int, path: str, fields: dict[str, str], **headers: str) -> Told:
    return await town.ask("POST", f"/api/auth/{path}", None, fields, node, **headers)


async def begun(town: Town, what: str, email: str, node: int = 0, **more: str) -> dict[str, str]:
    """A challenge and its code: all that is missing is to send them."""
    told = await post(town, node, what, {"email": email, **more})
    assert (told.status, set(told.json)) == (202, {"challenge", "expires_in", "sender"})
    return {"challenge": told.json["challenge"], "code": await town.postbox.code(email.lower())}


async def create(owner, scope="manage", name="Nightly list", days=30):
    body = {"name": name, "scope": scope, "expires_at": (datetime.now(UTC) + timedelta(days=days)).isoformat()}
    return (await owner.api.ask("POST", "/api/api-keys", body)).json()


def script(town, created):
    api = Api(town.line)
    api.bearer = created["key"]
    return api


async def organiser(town: Town, *, password: bool = False) -> tuple[Account, bytes]:
    """Somebody with the role, and a draft of theirs."""
    account = await town.account(password=password)
    await town.cluster.grant(account.email, "organiser")
    return account, await Organiser(account.api).draft("A draft", [FRUIT])


async def seated(town: Town, owner: Account, draft: bytes, seat: str, *, password: bool = False) -> Account:
    account = await town.account(password=password)
    await Committee(owner.api, draft).appoint(account.email, seat)
    return account
