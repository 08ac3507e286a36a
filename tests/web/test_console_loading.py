"""The console loads a screen's modules when it is first shown, by which time the network or the server may differ."""

import pytest

from tests.support.pages.club import Club
from tests.support.pages.club import club as club
from tests.web.console import LOADED
from tests.web.controls import choose_from_menu

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

NEWER = 'import { addedLater } from "./route.mjs";'
FILE_BYTES = """Object.fromEntries(performance.getEntriesByType("resource")
  .filter(({ name }) => !name.includes("/api/")).map(({ name, transferSize }) => [name, transferSize]))"""


async def test_typed_text_outlasts_a_lost_network_and_an_upgrade(club: Club) -> None:
    async with club.hands("/manage/#new") as sue:
        page = sue.page
        await page.fill("#title", "Board of the rowing club")
        await page.context.set_offline(True)
        await page.evaluate("location.hash = '#new/questions'")
        await page.wait_for_selector(".notice.bad")
        await page.context.set_offline(False)
        await page.fill("#text-0", "Who shall chair?")

        await page.route(
            "**/home.mjs", lambda route: route.fulfill(body=NEWER, content_type="text/javascript"), times=1
        )
        async with page.expect_event("load"):
            await choose_from_menu(page, "menu", "Elections")
        await page.wait_for_selector(".home")
        await page.evaluate("location.hash = '#new/questions'")
        assert await page.text_content(".contest h2") == "Who shall chair?"
        assert await page.inner_text("a.back") == "Board of the rowing club"


async def test_a_second_visit_to_the_desk_requests_no_file_again(club: Club) -> None:
    meeting = (await club.town.organiser_account.api.ask("POST", "/api/meetings", {"title": "Annual"})).json()["id"]
    async with club.hands(f"/manage/#{meeting}/room") as sue:
        await sue.page.wait_for_selector(LOADED)
        first = await sue.page.evaluate(FILE_BYTES)
        await sue.page.reload()
        await sue.page.wait_for_selector(LOADED)
        second = await sue.page.evaluate(FILE_BYTES)
    assert any(name.endswith("/room.mjs") for name in first.keys() & second.keys())
    assert [name for name in first if second.get(name)] == []
