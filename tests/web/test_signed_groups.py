"""The chair's page signs a meeting's vote whose groups were merged, and compares it with the code file first."""

import pytest

from ballot.ledger.format.base64url import b64
from tests.support.api.hall import motion
from tests.support.api.secrecy import classes
from tests.support.pages.club import club as club
from tests.support.pages.codes import choose_way, make_file, send_list
from tests.web.controls import go
from tests.web.desk import move_on

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

LIST = "Number;Name;Street;City;Shares;Group\n" + "".join(
    f"{70 + at};Zofia Quist{at};Quay {at};Oxbridge;1;{group}\n" for at, group in enumerate(("North", "South", "East"))
)


async def test_a_group_shows_only_on_the_ballots_of_the_vote_that_needs_it(club):
    chair, for_north = await club.town.organiser.call_meeting("Owners' meeting"), motion("A lift for the north?")
    for_north["questions"][0]["groups"] = ["North"]
    votes = await chair.add_vote(for_north), await chair.add_vote(motion())
    await chair.begin()
    await club.town.caught_up()
    async with club.hands(f"/manage/#{b64(chair.meeting)}/voters") as sue:
        page = sue.page
        await choose_way(page, "code")
        await page.wait_for_selector("text=This list is read on this computer")
        await send_list(page, LIST)
        await make_file(page)
        await go(page, "room")
        for member in ("70 Zofia Quist0", "71 Zofia Quist1"):
            await page.click(f"[aria-label^='Mark as present: {member}']")
        await page.click("text=Open the vote for 2 members")
        await page.click("text=Close the vote")
        await page.click("text=Close it now")
        await page.wait_for_selector(".winner")
        await move_on(page)
        await page.click("text=Open the vote for 2 members")
        await page.wait_for_selector("text=Close the vote")
    assert [await classes(club.town, vote) for vote in votes] == [[("", 1), ("North", 1)], [("", 1)]]
