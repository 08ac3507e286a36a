"""The chair passes the projector's link to the hall's computer, and revokes it."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import unb64
from tests.support.in_process import InProcessCluster
from tests.support.pages.links import picture
from tests.support.pages.phones import called
from tests.support.town import running_town
from tests.web.console import signed_in
from tests.web.shots import MISSING, PROGRAM, Pages, browser, flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.skipif(not PROGRAM, reason=MISSING)]

TITLE = "General meeting of the co-operative"
MOTION = {"text": "Is the roof renewed?", "method": "motion", "options": ["Yes", "No"], "max_choices": 1}


@pytest.fixture(scope="module")
def town():
    yield from running_town(InProcessCluster, nodes=1, BALLOT_MEMBERS_ONLY="1")


@pytest.fixture(scope="module")
def pages(town):
    opened = browser()
    yield Pages(town, town.run(opened.__aenter__()))
    town.run(opened.__aexit__(None, None, None))


async def says(page, text, picture_name=""):
    await expect(page.locator("main")).to_contain_text(text)
    if picture_name:
        assert await flaws(page) == []
        await picture(page, picture_name)


async def test_the_link_shows_the_screen_on_another_device_until_it_is_revoked(pages):
    town = pages.town
    chair, meeting = await called(town, "ann@example.org,Ann")
    vote = await chair.add_vote({"title": "Roof", "questions": [MOTION]})
    async with pages.at(f"/manage/#{meeting}/room", script=signed_in(town.organiser_account)) as desk:
        await says(desk, "Open the projector", "projector-planned")
        await chair.begin()
        await chair.mark(unb64((await anext(town.organiser.voters(chair.meeting)))["id"]), present=True)
        await expect(desk.locator(".room-side")).to_be_visible()
        await desk.get_by_role("button", name="Open the projector").click()
        link = desk.locator("#projector-link")
        first_link = await link.inner_text()
        async with pages.at(first_link) as wall:
            await says(wall, TITLE)
            assert wall.url == f"{pages.url}/meeting/screen/#{meeting}"
            await town.organiser.open(vote)
            await wall.reload()
            await says(wall, "Is the roof renewed?", "projector-wall")

            await desk.get_by_role("button", name="Revoke this link").click()
            await says(desk, "The old link has ended", "projector-dialog")
            await says(wall, "This link has ended", "projector-ended")
            assert "roof" not in (await wall.locator("body").inner_text()).lower()

            await wall.goto(await link.inner_text())
            await says(wall, "Is the roof renewed?")

            await town.counted(vote)
            await chair.end()
            await expect(desk).to_have_url(f"{pages.url}/manage/#{meeting}/minutes")
            await desk.locator("#more").click()
            await desk.get_by_text("The projector", exact=True).click()
            await desk.get_by_role("button", name="Revoke this link").click()
            await says(desk, "The old link has ended", "projector-minutes")
            await says(wall, "This link has ended")
