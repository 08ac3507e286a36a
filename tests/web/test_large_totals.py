"""Totals with six digits stay apart on the projector and in the printed minutes."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from tests.stories.console import printed
from tests.support.api.hands import MOTION, hold, meeting_of, vote_on
from tests.support.pages.club import club as club
from tests.support.pages.record import folder_for, shot

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

FIGURES_FIT = """() => [...document.querySelectorAll("#stage .bar-figure")].every(
  (figure) => figure.getBoundingClientRect().left + figure.scrollWidth
    <= figure.parentElement.getBoundingClientRect().right + 1)"""
HEADING_SIZES = """() => [...document.querySelectorAll(".minutes h2:has(.ordinal)")].map(
  (title) => getComputedStyle(title).fontSize)"""
GAPS = """() => [...document.querySelectorAll(".minutes td.number + td:not(.number)")].map(
  (cell) => parseFloat(getComputedStyle(cell).paddingInlineStart))"""


async def test_figures_do_not_run_into_each_other_and_items_have_headings_of_one_size(club, console, tmp_path):
    town = club.town
    chair = await meeting_of(town, [700_000, 230_000, 110_000], audience="everyone")
    meeting = b64(chair.meeting)
    await town.organiser_account.api.ask("POST", f"/api/meetings/{meeting}/items", {"title": "Welcome"})
    dividend = vote_on("Is a dividend paid?", MOTION | {"options": ["Yes", "No", "Abstain"]})
    await hold(town, await chair.add_vote(dividend), [0, 1, 2])
    async with club.at(f"/meeting/screen/#{meeting}", "desktop") as wall:
        await expect(wall.locator(".bar-figure")).to_have_count(3)
        for width, height in ((1366, 768), (1024, 768), (1920, 1080)):
            await wall.set_viewport_size({"width": width, "height": height})
            await wall.evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))")
            await shot(wall, f"six-digits-{width}")
            assert await wall.evaluate(FIGURES_FIT)
    await chair.end()
    async with console.at(f"{meeting}/minutes") as helga:
        await printed(helga.page, "Print the minutes", folder_for(tmp_path) / "six-digits.pdf")
        await helga.page.emulate_media(media="print")
        without_vote, with_vote = await helga.page.evaluate(HEADING_SIZES)
        assert without_vote == with_vote
        assert min(await helga.page.evaluate(GAPS)) > 8
