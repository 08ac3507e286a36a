"""Every page that needs a role tells whoever is signed in without it why there is nothing to do.

The server says who lacks a role, by refusing a request that the page is there to make.
"""

import re
from typing import NamedTuple

import pytest

from ballot.ledger.format.base64url import b64
from ballot.voting.election.accounts import ROLES
from tests.stateful.pages import OpenPage, login_of
from tests.support.node import ROOT
from tests.support.town import refusal

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


class Purpose(NamedTuple):
    role: str
    method: str
    path: str
    body: dict | None = None
    address: str = ""


PURPOSES = {
    "branding": Purpose("admin", "PUT", "/api/branding", {}),
    "manage": Purpose("organiser", "POST", "/api/meetings", {"title": "A meeting"}),
    "ops": Purpose("admin", "GET", "/api/_diag/cluster"),
    "ops/erase": Purpose("admin", "POST", "/api/users/search", {"email": "member@example.org"}),
    "teller": Purpose("teller", "GET", "/api/meetings/{meeting}/without-phone", address="#{meeting}"),
}
PAGES = sorted(
    path.parent.relative_to(ROOT / "web").as_posix()
    for path in (ROOT / "web").rglob("index.html")
    if '<meta name="signin" content="role"' in path.read_text()
)
PAGES.remove("erase")  # It is for everybody, and signs in like these only to ask for the password, if there is one.


@pytest.fixture(scope="module")
def people(town):
    """Somebody without a role, and somebody with each one."""

    async def person(roles):
        account = await town.account()
        for role in roles:
            await town.cluster.grant(account.email, role)
        return account, roles

    return [town.run(person(roles)) for roles in [(), *zip(ROLES)]]


@pytest.mark.parametrize("page", PAGES)
async def test_whoever_lacks_a_pages_role_is_told_so(town, browser, people, page):
    chair, purpose = await town.organiser.call_meeting("General meeting"), PURPOSES[page]
    path, suffix = (text.format(meeting=b64(chair.meeting)) for text in (purpose.path, purpose.address))
    address, tab = f"{town.cluster.nodes[0].url}/{page}/{suffix}", OpenPage(browser, page)
    await town.all_applied()
    await tab.open(address)
    welcome = await tab.showing("Send me a code")

    async def assert_told(who):
        lines = [*await tab.settled(), *await tab.alerts()]
        reasons = [line for line in lines if line not in welcome and re.search(rf"\b{purpose.role}s?\b", line)]
        assert reasons, f"{who} is told only {lines}"

    for account, roles in people:
        if purpose.role in roles:
            continue
        assert await refusal(account.api.ask(purpose.method, path, purpose.body)) in ("RoleMissing", "NotOrganiser")
        await tab.open(address, login_of(account, roles))
        await assert_told(f"somebody who arrives signed in with the roles {roles}")
        await tab.open(address)
        await tab.enter("email", account.email)
        await tab.enter("code", await town.postbox.code(account.email))
        await assert_told(f"somebody who signs in there with the roles {roles}")
    await town.organiser.cancel(chair.meeting, mail=False)
