"""A meeting's three tabs, its summary, and the desk on a small laptop."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import unb64
from tests.stories.people import press
from tests.support.pages.chair import add_vote, save_vote
from tests.support.pages.phones import called, motion
from tests.web.controls import go
from tests.web.desk import OUT_OF_SIGHT
from tests.web.shots import SMALL, flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

TABS = ["Prepare", "In the room", "Minutes"]


def row(page, label):
    return page.locator(".summary > div", has=page.locator("dt", has_text=label))


async def test_the_summary_says_what_holds_and_leads_to_what_is_missing(town, console):
    async with console.at() as sue:
        page = sue.page
        await sue.write("#title", "Owners' meeting")
        await sue.write("#quorum", "more than 50%")
        await sue.press("main button.main")
        await expect(page.locator(".tabs a")).to_have_text(TABS)
        await expect(row(page, "Quorum")).to_contain_text("Members present: more than half")
        await expect(row(page, "Voters")).to_contain_text("To do")
        await sue.press(".draft-summary button.main")
        await add_vote(page, "The board")
        await page.get_by_label("Elect people").check()
        for at, name in enumerate(("Ada", "Bo", "Cy")):
            await page.fill(f"#option-0-{at}", name)
        await page.get_by_label("How many seats?").select_option("2")
        await save_vote(page)
        await expect(page.locator(".agenda li")).to_contain_text("2 seats. Up to 2")
        meeting = page.url.split("#")[1].split("/")[0]
        await town.organiser.upload_roll(unb64(meeting), ["ann@tabs.example"])
        await sue.press("a.back")
        await expect(row(page, "Agenda")).to_contain_text("The board 2 seats. Up to 2")
        await expect(page.get_by_text("To do")).to_have_count(0)
        await go(page, "trustees")
        await page.check("[name=named]")
        await page.wait_for_selector("text=A named vote needs no trustees")
        await sue.press("a.back")
        await expect(row(page, "Secrecy")).to_contain_text("A named vote")
        await page.set_viewport_size(SMALL["viewport"])
        assert await flaws(page) == []
        await press(page, "Invite the members")
        await expect(page.locator("h1")).to_have_text("Invitations")
        await go(page, "minutes")
        await expect(page.locator("main")).to_contain_text("once the meeting has begun")


async def test_each_earlier_address_leads_to_a_screen_with_the_way_back(town, console):
    chair, meeting = await called(town, "ann@addresses.example,Ann")
    async with console.at(meeting) as sue:
        page = sue.page
        assert page.url.endswith("/summary")
        for screen in ("meeting", "voters", "trustees", "agenda", "invite", "nominations", "proxies", "committee"):
            await sue.show(f"{meeting}/{screen}")
            await expect(page.locator("a.back")).to_have_attribute("href", f"#{meeting}/summary")
            assert page.url.endswith(screen)
            assert "/help/guide/" in await page.get_attribute("#help", "href")
        await chair.begin()
        await chair.end()
        await sue.show(f"{meeting}/room")
        await expect(page.locator(".tabs [aria-current=page]")).to_have_text("Minutes")
        await go(page, "summary")
        await expect(page.locator(".change")).to_have_text(["View"])


async def test_nothing_on_the_desk_is_clipped_or_covered_on_a_small_laptop(town, console):
    members = ";".join(f"member{number}@laptop.example,Member {number}" for number in range(7))
    chair, meeting = await called(town, members, quorum=4, scheme="open")
    for text in ("Are the accounts approved?", "Is the roof mended?", "Are dogs allowed?"):
        await chair.add_vote(motion(text))
    await chair.begin()
    for member in [member async for member in town.organiser.voters(chair.meeting)][:2]:
        await chair.mark(unb64(member["id"]), present=True)
    async with console.at(meeting) as sue:
        page = sue.page
        await page.set_viewport_size({"width": 1366, "height": 768})
        kinds = ".button, .link, h1, h2, .notice, .choice, .input, .tabs a"
        parts = page.locator(f"main :is({kinds}):not(.room-people li *):visible")
        assert await parts.evaluate_all(OUT_OF_SIGHT) == []
        await press(page, "Open the vote for 2 members")
        await page.wait_for_selector(".hand")
        assert await parts.evaluate_all(OUT_OF_SIGHT) == []
        await page.set_viewport_size(SMALL["viewport"])
        assert await flaws(page) == []
