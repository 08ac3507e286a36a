"""An organiser decides in the console what becomes of a vote that a restore has paused."""

import asyncio
from datetime import timedelta

import pytest
from playwright.async_api import expect

from ballot.client.code_file import CodeFile, seal_codes
from ballot.ledger.format.base64url import b64, unb64
from tests.stories.people import confirm, look, press, says
from tests.support.coded import Coded, in_days
from tests.support.pages.codes import PASSPHRASE, give_file
from tests.support.pausing import device
from tests.support.restoring import back_up_town, restore_town
from tests.web.console import signed_in

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]


def console_at(pages, route):
    return pages.at(f"/manage/#{route}", script=signed_in(pages.town.organiser_account))


async def test_she_sees_the_costs_and_lets_the_vote_go_on_while_a_stale_tab_cannot_cancel_it(pages):
    town = pages.town
    kept, unfinished, lost, absent = [await device(town) for _ in range(4)]
    emails = [member.account.email for member in (kept, unfinished, lost, absent)]
    settings = {"closes_at": in_days(9).isoformat(), "paper": True, "proxies": 1, "audience": "everyone"}
    election = await town.open_for(emails, title="Concert programme", **settings)
    await kept.vote(election, 0)
    await unfinished.seal(election, 0)
    backup = await back_up_town(town)
    await lost.vote(election, 1)
    await restore_town(town, backup)
    async with console_at(pages, "") as page, console_at(pages, f"{b64(election)}/live") as stale:
        await says(page, "Paused, because the server was restored")
        await look(page, "paused-home")
        await page.click("text=Decide how to go on")
        await says(page, "The vote is paused", "Votes that were kept: 1.", "each ballot together with")
        await says(page, "cannot vote: 1.", "Ticks for those who voted on paper", "unused proxies have ended")
        assert "Open until" not in await page.inner_text("main")
        await look(page, "paused-dashboard")
        await press(stale, "Everybody votes again")
        await press(page, "Let the vote go on")
        await expect(page.get_by_role("dialog")).to_contain_text("I state that nobody closed")
        await look(page, "paused-statement")
        await confirm(page, "State this, and go on")
        await says(page, "The vote goes on", "It cannot be closed before", "The organiser stated")
        await look(page, "resumed-dashboard")
        await confirm(stale, "Everybody votes again")
        await says(stale, "no longer paused", "The vote goes on")

        await lost.vote(election, 1)
        await absent.vote(election, 1)
        await page.reload()
        await press(page, "Deadline")
        await page.get_by_role("dialog").get_by_role("button", name="Close the vote now").click()
        await page.click("#confirmation button.main")
        await town.organiser.wait_for(election, ["closed", "published"], 60)
        await town.organiser.start_count(election)
        await town.organiser.wait_for(election, ["tallied"], 60)
        await page.goto(f"{pages.url}/manage/#{b64(election)}/results")
        await says(page, "lost any votes cast between")
        await expect(page.locator(".notice", has_text="begun")).to_be_visible()
        await look(page, "resumed-result")
        await page.goto(f"{pages.url}/check/#{b64(election)}")
        await press(page, "Check everything")
        await says(page, "votes may be missing", "lost any votes cast between", "The organiser stated")
        await look(page, "resumed-check")


@pytest.mark.extended
async def test_a_near_deadline_is_moved_first_and_the_code_file_signs_the_statement(pages):
    town = pages.town
    coded = await Coded.opened(town, scheme="open", closes_at=(in_days(0) + timedelta(hours=5)).isoformat())
    file = await asyncio.to_thread(seal_codes, CodeFile(b64(coded.id), coded.seed, [], "code"), PASSPHRASE)
    await restore_town(town)
    async with console_at(pages, f"{b64(coded.id)}/live") as page:
        await says(page, "Voters need 24 hours to return")
        assert "sign-in" not in await page.inner_text(".pause")
        await look(page, "paused-near-deadline")
        await page.click(".pause button.main")
        await confirm(page, "Move the deadline")
        await page.click("#confirmation button.main")
        await give_file(page, file)
        await press(page, "Let the vote go on")
        await confirm(page, "State this, and go on")
        await says(page, "Ask the voters to check whether their votes were kept")


@pytest.mark.extended
async def test_she_has_everybody_vote_again_and_the_check_of_the_repeat_raises_no_doubt(pages):
    town = pages.town
    member = await device(town)
    election = await town.open_for([member.account.email], audience="everyone")
    await restore_town(town)
    async with console_at(pages, f"{b64(election)}/live") as page:
        await press(page, "Everybody votes again")
        await expect(page.get_by_role("dialog")).to_contain_text("restored from a backup")
        await look(page, "paused-vote-again")
        await confirm(page, "Everybody votes again")
        await says(page, "This vote repeats the one that the restore cancelled")
        repeat = unb64((await town.organiser.election(election))["replaced_by"])
        await town.organiser.open(repeat)
        await member.vote(repeat, 0)
        await town.counted(repeat)
        await page.goto(f"{pages.url}/check/#{b64(repeat)}")
        await press(page, "Check everything")
        await says(page, "Everything is right", "No vote shown here was running then")
        await look(page, "repeat-check")
