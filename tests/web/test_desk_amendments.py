"""The desk moves an amendment, drops a withdrawn motion, and takes nominations after a candidate declines."""

import pytest
from playwright.async_api import expect

from tests.stories.people import confirm, press
from tests.support.drafting import Committee, contest
from tests.support.meetings import motion
from tests.support.pages.chair import look

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]


async def test_an_amendment_is_moved_on_its_motions_card_and_falls_with_it(town, console):
    committee = await Committee.of(town)
    meeting = await committee.meeting()
    main = await committee.add_vote(meeting, questions=[motion("The contract", count_by="heads", ties="decide")])
    member, *_ = await main.voter_ids()
    await committee.ask("PUT", f"/elections/{main.id}/exclusions/{member}", {"reason": "It is his contract."})
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await press(page, "A motion from the floor")
        await expect(page.locator("dialog[open] h2")).to_have_text("A motion from the floor")
        await expect(page.locator("dialog[open]")).not_to_contain_text("The contract")
        await page.keyboard.press("Escape")
        await press(page, "Correct the wording")
        await press(page, "Save the correction")
        await press(page, "Move an amendment")
        await page.get_by_label("The motion", exact=True).fill("More pay")
        await look(page, "moving-an-amendment")
        await press(page, "Make it the next vote")
        await expect(page.locator(".now")).to_contain_text("They are lifted on the motion.")
        await look(page, "inherited-exclusion")
        amendment, _ = (await committee.ask("GET", f"/meetings/{meeting}"))["votes"]
        assert amendment["questions"][0]["rules"].items() >= {"count_by": "heads", "ties": "decide"}.items()
        await page.locator("#items button").first.click()
        await expect(page.locator("#now-title")).to_have_text("The contract")
        await press(page, "Drop this item")
        await confirm(page, "Drop this item")
        await expect(page.locator("#items li")).to_have_count(0)


async def test_a_volunteer_takes_the_place_of_a_lone_candidate_who_declined(town, console):
    committee = await Committee.of(town)
    meeting = await committee.meeting()
    item = await committee.add_vote(meeting, contests=[contest("Treasurer", "Yan", if_unopposed="elected")])
    await item.post("/rulings", kind="declined", candidates=["Yan"], reason="He moves away.")
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await page.locator("#items button").first.click()
        await press(page, "Add a candidate")
        await page.fill("#nominees-0", "Di")
        await look(page, "late-nomination")
        await press(page, "Nominate them")
        await expect(page.locator(".now-body")).to_contain_text("Di")
        await expect(page.locator("#items li")).to_have_count(1)


async def test_a_nomination_from_the_floor_takes_one_name(town, console):
    committee = await Committee.of(town)
    meeting = await committee.meeting()
    offices = [contest("Chair", "Ada", "Bo"), contest("Clerk", "Cy", if_unopposed="elected")]
    vote = await committee.add_vote(meeting, contests=offices)
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await press(page, "Add a candidate")
        await page.get_by_label("Name of the candidate").fill("Bo")
        await press(page, "Add the name")
        await expect(page.locator("dialog[open] [role=alert]")).to_contain_text("Bo")
        await page.get_by_label("For which office?").select_option(label="Clerk")
        await look(page, "floor-nomination")
        await press(page, "Add the name")
        await expect(page.locator(".now-body")).to_contain_text("Cy · Bo")
    assert [question["options"] for question in (await vote.get())["questions"]] == [["Ada", "Bo"], ["Cy", "Bo"]]
