"""The last release's example of a frontend works with today's server, unless the changelog names its file."""

import pytest
from aiohttp import web
from playwright.async_api import expect

from tests.promises.documented.release import excuse_if_announced
from tests.support.manual import Manual
from tests.support.releases import RELEASE
from tests.support.source_tree import needs_git
from tests.support.town import FRUIT, PASSWORD
from tests.web.serve import listening

pytestmark = [pytest.mark.cluster, pytest.mark.extended, pytest.mark.in_process, needs_git]

EMAIL = "released-frontend@example.org"


async def test_it_registers_votes_and_shows_the_result(pages, tmp_path, request):
    excuse_if_announced(request, "examples/frontend/main.mjs")
    town, option = pages.town, FRUIT.options[1]
    frontend = Manual.of_release(RELEASE, tmp_path).root / "examples/frontend"
    (frontend / "server.txt").write_text(f"{pages.url}/api\n")
    election = await town.open_for([EMAIL], title="Lunch")

    async def serve_file(request):
        return web.FileResponse(frontend / (request.path.removeprefix("/") or "index.html"))

    async def type_code(dialog):
        await dialog.accept(await town.postbox.code(EMAIL))

    async with listening(serve_file) as url, pages.at(url) as page:
        page.on("dialog", type_code)
        await page.get_by_label("Email").fill(EMAIL)
        await page.get_by_label("Password").fill(PASSWORD)
        await page.click("button:text-is('Register')")
        await page.click(f"button:text-is('{option}')")
        await expect(page.get_by_role("status")).to_contain_text("signed")
        await town.counted(election)
        await page.reload()
        await page.wait_for_selector(f"h2:text-is('Result of Lunch: {option}')")
