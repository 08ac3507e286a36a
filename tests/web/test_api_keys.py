"""An organiser creates an API key in the console, sees it once, and revokes it."""

import pytest

from ballot.client.api import Api
from tests.support.town import refusal
from tests.web.console import signed_in
from tests.web.controls import choose_from_menu
from tests.web.shots import flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def test_a_key_is_shown_once_and_revoked(pages):
    town, script = pages.town, Api(pages.town.line)
    async with pages.at("/manage/", "phone", script=signed_in(town.organiser_account)) as page:
        await choose_from_menu(page, "menu", "Your account")
        await page.get_by_role("link", name="Manage").click()
        await page.click("text=Create the key")
        await page.wait_for_selector("text=Please give the key a name.")
        await page.fill("[name=name]", "Nightly <list>")
        await page.click("text=Create the key")
        script.bearer = await page.inner_text("#new-key")
        assert (await script.ask("GET", "/api/auth/me")).json()["email"] == town.organiser_account.email
        assert await page.inner_text("li:has-text('Nightly <list>') .tag") == "Limited"
        assert await flaws(page) == []

        await page.reload()
        await page.click("li:has-text('Nightly <list>') button")
        assert script.bearer not in await page.content()
        await page.click("dialog[open] button:text-is('Revoke')")
        await page.wait_for_selector("li:has-text('Nightly <list>')", state="detached")
    assert await refusal(script.ask("GET", "/api/auth/me")) == "ApiKeyEnded"
