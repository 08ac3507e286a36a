"""The console asks about the doubtful lines of a list, and sends what was answered."""

import pytest
from playwright.async_api import expect

from tests.support.lists import A
from tests.web.console import Console
from tests.web.shots import Pages, flaws
from tests.web.test_console import Club

pytestmark = [pytest.mark.cluster, pytest.mark.one_node]

LIST = f"Name;Street;E-mail;Votes\nBo Holt;Ring 1;;120\nBo Holt;Weg 9;;85\nAda Berg;Ring 3;{A};50\nJumla;;;255"


async def test_a_total_is_left_out_and_namesakes_are_kept_apart(pages: Pages, console: Console) -> None:
    club = Club(pages.town, pages.chromium)
    name = await club.draft()
    async with console.at(f"{name}/voters") as sue:
        page = sue.page
        await page.fill("#roll", f"Name;E-mail\nAda Berg;{A}\nBo Holt bo@example.org")
        await expect(page.locator(".refusals")).to_contain_text("The address is not in the same column")
        await page.fill("#roll", LIST)
        await expect(page.locator(".card .first")).to_contain_text("Line 5: Jumla")
        assert not await page.locator(".card button.main").count()
        await page.select_option("#list-keep", label="totals or notes")
        await page.select_option("#list-apart", label="the same members again")
        await page.wait_for_selector("text=Bo Holt (205 votes)")
        await page.check("[name=list-apart-line]")
        await page.wait_for_selector("text=A total, not a member")
        assert await flaws(page) == []
        await sue.press("main .card button.main")
        await page.wait_for_selector("[aria-label='Correct Bo Holt (2)']")
    listed = (await club.town.organiser_account.api.ask("GET", f"/api/elections/{name}/roll")).json()["voters"]
    assert {voter["name"]: voter["weight"] for voter in listed} == {"Bo Holt": 120, "Bo Holt (2)": 85, "Ada Berg": 50}
