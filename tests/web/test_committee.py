"""The committee's page, and what an observer is offered."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import unb64
from tests.support.pages.booth import sign_in
from tests.support.pages.club import club as club
from tests.web.shots import flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

OBSERVER = "watcher@example.org"
READING = ("Print", "Save", "More actions", "Copy")
SECOND_ROUND = """async () => {
  const { render } = await importAsPage("ui/vendor/lit-html.js");
  const { furtherRoundStep } = await importAsPage("manage/result/next-step.mjs");
  const offer = document.createElement("div");
  const results = { questions: [{ method: "plurality", options: [], rules: {} }], next_round: [0],
    decision: [{ verdict: "tied" }] };
  render(furtherRoundStep({ election: {}, errorAt: () => "" }, results), offer);
  return offer.textContent;
}"""


async def test_an_observer_is_added_on_the_page_signs_in_by_code_and_is_offered_no_change(club, console):
    name = await club.draft("ada@example.org")
    await club.town.organiser.open(unb64(name))
    async with console.at(f"{name}/committee") as sue:
        page = sue.page
        await page.get_by_label("Email address").fill(OBSERVER)
        await page.get_by_label("Observer").check()
        await page.get_by_role("button", name="Add and send a mail").click()
        await expect(page.locator(".people li").last).to_contain_text(OBSERVER)
        await page.get_by_label("Keep them until").fill("2001-01-01")
        await page.get_by_role("button", name="Keep the records").click()
        await expect(page.locator("#until-error")).to_contain_text("within the next 30 years")
        await expect(page.locator("#until")).to_have_value("2001-01-01")
        await expect(page.locator("tbody tr").first).to_contain_text("changed the committee")
        assert await flaws(page) == []

    async with club.at(f"/manage/#{name}", "phone") as page:
        await sign_in(page, club.town, OBSERVER)
        await page.wait_for_url("**/live")
        offered = []
        for screen in ("live", "voters", "results", "committee"):
            await page.goto(f"{club.url}/manage/#{name}/{screen}")
            await page.wait_for_selector(f".tabs [aria-current][href$={screen}], h1:text-is('Committee and records')")
            offered += await page.locator("main :is(button:visible, .menu-items button)").all_text_contents()
        assert [label for label in offered if not label.strip().startswith(READING)] == []
        offer = await page.evaluate(SECOND_ROUND)  # As for an organiser of the committee who has no role either.
        assert "ask the organiser" in offer and "Prepare a second round" not in offer
