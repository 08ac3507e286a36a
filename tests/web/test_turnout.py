"""The dashboard's figures agree with each other."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from tests.support.pages.record import vote
from tests.world.rounds import office

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def test_the_turnout_after_the_close_has_votes_that_the_stream_missed(town, console):
    voters = [await town.voter() for _ in range(2)]
    roll = {voter.account.email: 1 for voter in voters}
    election = await town.open_for(roll, [office("Chair?", "Ada Bo")], scheme="open")
    async with console.at("") as sue:
        page = sue.page
        await page.route("**/api/**/events*", lambda route: route.abort())
        await sue.show(f"{b64(election)}/live")
        await page.click("#open-deadline-action")
        await page.get_by_role("button", name="Close the vote now").click()
        await page.get_by_role("dialog").wait_for()
        await vote(town, voters[0], election, [[0]])
        await page.get_by_role("dialog").get_by_role("button", name="Close the vote now").click()
        await expect(page.locator(".turnout")).to_contain_text("1 of 2 voters")
        await page.unroute("**/api/**/events*")
