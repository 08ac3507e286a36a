"""What voters and the committee see after a restore, until everybody has voted again."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from tests.stories.people import confirm, look, press, review, says, vote
from tests.support.coded import in_days
from tests.support.drafting import Committee, contest
from tests.support.links import mailed_link
from tests.support.pages.phones import sign_in
from tests.support.restoring import back_up_town, restore_town

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]

CAUSE = "restored from a backup"
NO_POLLING = "globalThis.setInterval = () => 0"


@pytest.mark.extended
async def test_an_old_link_gives_the_cause_and_leads_to_the_repeat_once_that_is_open(pages, console):
    town = pages.town
    emails = [f"{number}@restored.example" for number in range(6)]
    settings = {"audience": "everyone", "personal_links": True, "proxies": 1, "closes_at": in_days(2).isoformat()}
    election = await town.open_for(emails, **settings)
    await town.organiser.mail(election, "invitation")
    link = await mailed_link(town, election, emails[0])
    await restore_town(town, pause=False)
    repeat = (await town.organiser.election(election))["replaced_by"]
    async with pages.at(f"/e/#{b64(election)}") as public:
        await says(public, CAUSE, "its turnout is incomplete")
        await look(public, "restored-public")
        await public.get_by_role("link", name="Go to the repeated vote").click()
        await says(public, "Please vote again then")
    async with pages.at(link[link.index("/vote/") :], "phone") as phone:
        await says(phone, CAUSE, "Please vote again then")
        await look(phone, "restored-waiting")
        async with console.at(f"{b64(election)}/live") as sue:
            await says(sue.page, CAUSE, "Go to the repeated vote")
            await look(sue.page, "restored-cancelled")
            await sue.show(f"{repeat}/summary")
            await press(sue.page, "More actions")
            await sue.page.get_by_text("Delete this draft").click()
            await expect(sue.page.get_by_role("dialog")).to_contain_text("can be replaced only once")
            await look(sue.page, "restored-deleting")
            await confirm(sue.page, "Cancel")
            await sue.show(f"{repeat}/review")
            await says(sue.page, "The backup has everything up to", "Proxies do not carry over")
            await says(sue.page, "First redo any additions", "addresses", "changes of dates", "Any notice")
            await look(sue.page, "restored-review")
            await press(sue.page, "Send 6 invitations")
            await sue.page.wait_for_url("**/sent")
        await press(phone, "Look again")
        await says(phone, CAUSE, "The vote is being repeated")
        await look(phone, "restored-ballot")
        await vote(phone, ["Apple"])
    await town.organiser.change_audience(unb64(repeat), "everyone")
    async with pages.at(f"/e/#{repeat}") as public:
        await says(public, CAUSE, "An unknown number of votes")
        await look(public, "restored-repeat")
    async with pages.at(f"/check/#{repeat}") as public:
        await press(public, "Check everything")
        await says(public, "This vote replaces one")
        assert "An unknown number of votes" in await public.locator(".corrections").inner_text()
        ticks = await public.locator(".levels .passed strong").all_inner_texts()
        assert len(ticks) == 4 and "The record is complete" not in ticks
        await look(public, "restored-check")


@pytest.mark.extended
@pytest.mark.parametrize("hears_in_time", [True, False])
async def test_a_tab_from_before_the_restore_gives_the_cause_although_its_account_is_lost(pages, hears_in_time):
    town = pages.town
    email = f"{next(town.numbers)}@restored.example"
    election = await town.open_for([email], scheme="open")
    backup = await back_up_town(town)
    async with pages.at(f"/vote/#{b64(election)}", "phone", script=NO_POLLING) as phone:
        await sign_in(town, phone, email)
        await review(phone, ["Apple"])
        await restore_town(town, backup, pause=False)
        if not hears_in_time:
            earlier = {"status": "open"}
            await phone.route("**/status", lambda route: route.fulfill(json=earlier), times=1)
        await press(phone, "Cast my vote")
        await says(phone, "This vote was cancelled", CAUSE)
        await look(phone, "restored-stale-tab")


async def test_the_chair_is_warned_before_she_opens_the_repeat(pages, console):
    committee = await Committee.of(pages.town)
    meeting = await committee.meeting()
    await (await committee.add_vote(meeting, contests=[contest("Chair", "Ada", "Bo")])).open()
    await restore_town(pages.town, pause=False)
    async with console.at(f"{meeting}/room") as sue:
        await says(sue.page, CAUSE, "First redo any additions")
        await look(sue.page, "restored-desk")
