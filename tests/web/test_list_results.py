"""A result by lists in the console and on the public pages: a tie between lists is decided, and a winner declines."""

import os

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from ballot.voting.definitions.question import Question
from tests.support.minutes import minutes_text
from tests.web.result import open_rulings
from tests.web.shots import SIZES, flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

LISTS = [{"name": "Harbour", "candidates": ["Ines", "Jan", "Kai"]}, {"name": "Meadow", "candidates": ["Lea", "Mio"]}]
RULES = {"lists": LISTS, "seats": 3, "formula": "dhondt", "exhausted": "vacant", "ties": "decide"}
COUNCIL = Question("Council", "open_list", ["Ines", "Jan", "Kai", "Lea", "Mio"], 3, RULES)


async def look(page, name):
    for size in SIZES if (folder := os.environ.get("SHOTS")) else ():
        await page.set_viewport_size(SIZES[size]["viewport"])
        await page.screenshot(path=f"{folder}/{name}-{size}.png", full_page=True)
    assert await flaws(page) == []


@pytest.mark.extended
async def test_a_tie_is_decided_between_lists_and_a_winner_is_followed_from_her_own(town, console, pages):
    voters = [await town.voter() for _ in range(2)]
    election = await town.open_for([voter.account.email for voter in voters], [COUNCIL], audience="everyone")
    for answer, voter in zip(([0, 1, 1], [3, 3, 3]), voters, strict=True):
        await town.vote(voter, await voter.fetch_election(election), answer)
    await town.counted(election)
    async with console.at(f"{b64(election)}/results") as sue:
        page = sue.page
        form = page.locator("#rulings")

        async def record(preview, reason):
            await form.get_by_label("Reason").fill(reason)
            await form.get_by_role("button", name="Show what would change").click()
            await expect(form).to_contain_text(preview)
            await look(page, f"lists-ruling-{reason}")
            await form.get_by_role("button", name="Record the ruling").click()
            await expect(page.locator(".verdicts")).to_contain_text(reason)

        await expect(page.locator(".verdicts .winner")).to_contain_text("Not decided yet between Harbour and Meadow")
        await expect(page.locator(".seat.undecided")).to_have_count(1)
        await expect(page.locator("#next")).to_contain_text("Next: settle the tie")
        await look(page, "lists-tied")
        await open_rulings(page)
        await form.get_by_label("Harbour (Ines)").check()
        await record("Harbour (2) and Meadow (1). Elected from “Harbour”: Jan and Ines.", "Coin")
        await open_rulings(page)
        await form.get_by_label("What happened?").select_option("declined")
        await form.get_by_label("Who?").select_option("Jan")
        await expect(form.get_by_label("Hold a new vote")).to_have_count(0)
        await record("Council → Kai takes the place of Jan. Elected from “Harbour”: Ines and Kai.", "Letter")
        await page.locator("#figures summary").click()
        await expect(page.locator("#figures")).to_contain_text("3 ÷ 2")
        await look(page, "lists-console")

    for path in ("e", "check"):
        async with pages.at(f"/{path}/#{b64(election)}") as page:
            if path == "check":
                await page.get_by_role("button", name="Check everything").click()
            await expect(page.locator(".list-holders")).to_have_text(["Ines, Kai", "Lea"])
            await expect(page.locator(".result")).to_contain_text("between Harbour and Meadow was decided for Harbour")
            assert "margin" not in await page.locator("main").text_content()
            await look(page, f"lists-{path}")

    minutes = " ".join((await minutes_text(town.organiser, election)).split())
    assert "The tie between Harbour and Meadow was decided for Harbour." in minutes
    assert "Harbour 3 ÷ 2 1.5" in minutes and "Kai (Took a vacant seat) 0" in minutes
