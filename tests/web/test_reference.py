"""`/api` leads to a readable reference, which loads nothing from outside and cannot touch the voting pages' data."""

import asyncio
import json
from itertools import pairwise

import pytest

from ballot.http.app import OPERATIONS
from ballot.http.reference.sections import TOUR
from ballot.ledger.format.base64url import unb64
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

# Opens all operations of the one open section, and returns those that show their responses and no error.
OPEN_OPERATIONS = """async () => {
  const blocks = [...document.querySelectorAll(".opblock")];
  for (const block of blocks) block.querySelector(".opblock-summary-control").click();
  while (!blocks.every((block) => block.querySelector(".responses-table, .fallback"))) {
    await new Promise(requestAnimationFrame);
  }
  return blocks.filter((block) => !block.querySelector(".fallback")).map(({ id }) => id.split("-").at(-1));
}"""


async def send_example(page, operation, election=None, **changes):
    """Sends an operation's example as a reader would, and returns the answer that the page shows."""
    block = page.locator(f".opblock[id$='-{operation}']")
    await block.locator(".opblock-summary-control").click()
    await block.locator(".try-out__btn").first.wait_for()
    for button in await block.locator("button:text-is('Try it out'), .btn-clear").all():
        await button.click()
    if election:
        await block.get_by_placeholder("election", exact=True).fill(election)
    if changes:
        body = block.locator("textarea")
        await body.fill(json.dumps(json.loads(await body.input_value()) | changes))
    await block.locator("button.execute").click()
    answer = json.loads(await block.locator(".live-responses-table .highlight-code pre").inner_text())
    assert "refusal" not in answer, answer
    await block.locator(".opblock-summary-control").click()
    return answer


async def test_a_reader_registers_logs_in_and_holds_an_election_with_the_examples(pages):
    town, email, asked = pages.town, "reader@example.org", []
    async with pages.at("about:blank") as page:
        page.on("request", lambda request: asked.append(request.url))
        await page.goto(f"{pages.url}/api")
        assert (page.url.partition("#")[0], await page.evaluate("origin")) == (f"{pages.url}/api/reference/", "null")
        for operation in ("register", "login"):
            challenge = (await send_example(page, operation, email=email))["challenge"]
            await send_example(page, "verifyCode", challenge=challenge, code=await town.postbox.code(email))
        await town.cluster.grant(email, "organiser")
        assert (await send_example(page, "me"))["roles"] == ["organiser"]
        election = (await send_example(page, "draftElection"))["id"]
        for operation in ("addToRoll", "openElection", "election", "closeElection"):
            await send_example(page, operation, election)
        await town.attested(unb64(election), await town.admin())
        assert (await send_example(page, "results", election))["status"] == "tallied"
        await page.click("a:text-is('OpenAPI document')")
        await page.wait_for_url("**/api/openapi.json")
    assert [url for url in asked if not url.startswith((f"{pages.url}/api", "data:"))] == []


@pytest.mark.extended
async def test_the_tour_comes_first_and_every_operation_opens(pages):
    async with pages.at("/api") as page:
        await page.wait_for_selector(".opblock")
        shown = await asyncio.wait_for(page.evaluate(OPEN_OPERATIONS), PATIENCE_S)
        assert tuple(shown) == TOUR
        for previous, section in pairwise(await page.locator(".opblock-tag").all()):
            await previous.click()
            await section.click()
            shown += await asyncio.wait_for(page.evaluate(OPEN_OPERATIONS), PATIENCE_S)
        assert await page.locator(".errors-wrapper").count() == 0
    assert sorted(shown) == sorted(operation.id for operation in OPERATIONS)


async def test_the_viewer_is_no_part_of_the_voting_pages(pages):
    manifest = (await pages.town.ask("GET", "/pages.json")).json
    assert not [name for name in manifest["files"] if "swagger" in name]
    assert "require-trusted-types-for 'script'" in manifest["default_csp"]
    assert (await pages.town.ask("GET", "/api/reference/vendor/other.js")).json["refusal"] == "NotFound"
