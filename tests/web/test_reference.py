"""`/api` leads to a readable reference, which loads nothing from outside and cannot touch the voting pages' data."""

import pytest

pytestmark = [pytest.mark.cluster, pytest.mark.one_node]


async def test_the_reference_shows_a_route_and_tries_it(pages):
    async with pages.at("about:blank") as page:
        asked = []
        page.on("request", lambda request: asked.append(request.url))
        await page.goto(f"{pages.url}/api")
        assert page.url == f"{pages.url}/api/reference/"
        await page.get_by_placeholder("Filter by tag").fill("/api/nodes")
        await page.click("[data-path='/api/nodes']")
        await page.click("text=Try it out")
        await page.click("button:text-is('Execute')")
        await page.wait_for_selector(".live-responses-table .response-col_status:text-is('200')")
        assert await page.evaluate("origin") == "null"
    assert [url for url in asked if not url.startswith((f"{pages.url}/api", "data:"))] == []


async def test_the_viewer_is_no_part_of_the_voting_pages(pages):
    manifest = (await pages.town.ask("GET", "/pages.json")).json
    assert not [name for name in manifest["files"] if "swagger" in name]
    assert "require-trusted-types-for 'script'" in manifest["default_csp"]
    assert (await pages.town.ask("GET", "/api/reference/vendor/other.js")).json["refusal"] == "NotFound"
