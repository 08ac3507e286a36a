"""The members' page for nominations, from a letter."""

from datetime import UTC, datetime

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from ballot.voting import codes
from tests.stories.people import look, press, says
from tests.support.coded import Coded, in_days
from tests.web.shots import profile
from tests.web.test_console import club as club

pytestmark = [pytest.mark.cluster, pytest.mark.one_node]


async def test_a_letter_leads_to_the_nominations_and_a_late_entry_keeps_its_text(pages):
    town, coded = pages.town, await Coded.drafted(pages.town)
    fingerprint = bytes.fromhex((await coded.ask("GET"))["fingerprint"])
    code = codes.make_code(coded.seed, coded.id, coded.voters[0], 1, fingerprint)

    async def close_at(time):
        call = {"positions": [{"title": "Chair"}], "unopposed": "yes_no", "closes_at": time.isoformat()}
        await town.organiser_account.api.ask("PUT", f"/api/nominations/{b64(coded.id)}", call)

    await close_at(in_days(1))
    async with profile(pages.chromium, "phone") as context:
        page = await context.new_page()
        await page.goto(codes.write_link(town.cluster.nodes[0].url, codes.Link(coded.id, code, fingerprint)))
        await press(page, "Stand as a candidate")
        await page.get_by_label("Name on the ballot").fill("Ada Berg")
        await page.get_by_label("Statement").fill("I wrote this for hours.")
        await close_at(datetime.now(UTC))
        await press(page, "Agree and send")
        await says(page, "Nominations have closed, so this was not recorded.")
        await expect(page.get_by_label("Statement")).to_have_value("I wrote this for hours.")
        await close_at(in_days(1))
        await press(page, "Agree and send")
        await says(page, "Waiting for the committee")
        await press(page, "Withdraw")
        await page.get_by_role("dialog").get_by_role("button", name="Withdraw").click()
        await press(page, "Erase my statement and photo")
        await expect(page.locator("main")).not_to_contain_text("for hours")


async def test_the_committee_reads_a_refusal_in_the_words_of_the_page(club, console):
    draft = {"title": "AGM", "questions": []}
    drafted = await club.town.organiser_account.api.ask("POST", "/api/elections?unfinished=1", draft)
    async with console.at(f"{drafted.json()['id']}/nominations") as sue:
        page = sue.page
        await press(page, "Add a position")
        for number in (0, 1):
            await page.fill(f"#title-{number}", "Chair")
        await press(page, "Call for nominations")
        await says(page, "Two positions have the same title")
        await page.fill("#title-1", "Treasurer")
        await page.fill("#closes_at", "2020-01-01T12:00")
        await press(page, "Call for nominations")
        await says(page, "Nominations must close after they open")
        await look(page, "call-refused")
