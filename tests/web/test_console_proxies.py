"""The organiser names a holder and enters paper proxy forms, and the desk warns of what their members would lose."""

import asyncio
import os
import secrets

import pytest
from playwright.async_api import Page, expect

from ballot.client.code_file import CodeFile, CodeHolder, seal_codes
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting import codes
from tests.stories.people import confirm, press, says
from tests.support.coded import Coded
from tests.support.coded import signed_in as signed_in_by_code
from tests.support.contest_ballots import ballot
from tests.support.directions import asking
from tests.support.drafting import Committee, Vote
from tests.support.holders import Assembly, Owner
from tests.support.meetings import motion
from tests.web.console import signed_in
from tests.web.desk import choose_item
from tests.web.shots import SIZES, SMALL, Pages, flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

LAPTOP = {"width": 1366, "height": 768}
PASSPHRASE = "seven green apples on a wall"  # noqa: S105
ROOF = "That the roof be mended"
FEES = "That the fees be raised"


async def look(page: Page, name: str) -> None:
    """Checks the page on a small phone. With SHOTS, it saves a picture there and on a laptop."""
    folder = os.environ.get("SHOTS")
    if folder:
        await page.screenshot(path=f"{folder}/proxies-{name}.png", full_page=True)
    await page.set_viewport_size(SIZES["phone"]["viewport"] if folder else SMALL["viewport"])
    if folder:
        await page.screenshot(path=f"{folder}/proxies-{name}-phone.png", full_page=True)
    assert await flaws(page) == []
    await page.set_viewport_size(LAPTOP)


async def the_holder_is_named_from_the_summary(page: Page, holder: str) -> None:
    await says(page, "tell the chair how to vote")
    await look(page, "summary")
    await page.get_by_role("link", name="Change: Proxies").click()
    await press(page, "Choose who votes for them")
    await page.get_by_label("Who holds their proxies?").fill(holder)
    await page.get_by_role("radio", name=holder).check()
    await press(page, "Ask this member")
    await says(page, "Enter a whole number from 1 to 1000.")
    await page.fill("#naming-cap", "2")
    await look(page, "naming")
    await press(page, "Ask this member")
    await says(page, "Has not agreed yet", f"Up to 2 members can give {holder} a proxy.", "That may be too few")
    await look(page, "named")


async def answer(page: Page, place: str, subject: str, choice: str) -> None:
    await page.locator(f"{place} fieldset", has_text=subject).last.get_by_label(choice, exact=True).check()


async def two_paper_forms_are_entered_and_one_is_renewed(page: Page) -> None:
    for member in ("Owner 1", "Owner 2"):
        await page.fill("#member", member)
        await answer(page, "form", ROOF, "Yes")
        await answer(page, "form", FEES, "No")
        await press(page, "Record")
        await expect(page.locator("#proxies li", has_text=member)).to_contain_text("With instructions")
    await says(page, "holds 2 proxies, and can take no more")
    await page.get_by_role("button", name="Enter a new form: Owner 2").click()
    await answer(page, "dialog", ROOF, "No")
    await look(page, "renewal")
    await page.click("dialog[open] button.main")
    await says(page, "The form is saved.")
    await look(page, "entered")
    await page.fill("#member", "Owner 1")
    await press(page, "Record")
    await says(page, "has given instructions already")
    await page.keyboard.press("Escape")
    await page.locator("#proxies li", has_text="Owner 1").get_by_role("button", name="Take back").click()
    await says(page, "Its instructions end with it")
    await look(page, "taking-back")
    await page.keyboard.press("Escape")
    await expect(page.locator("#proxies li", has_text="With instructions")).to_have_count(2)


async def the_desk_warns_before_ballots_are_lost(page: Page, holder: str) -> None:
    await says(page, "The holder for 2 members is not marked as present", "can take no more")
    await page.get_by_role("button", name=f"Mark as present: {holder}").click()
    await press(page, "Exclude a member from this vote")
    await page.get_by_label("Who may not vote?").fill(holder)
    await page.get_by_role("checkbox", name=holder).check()
    await says(page, "holds the proxies of 2 absent members")
    await look(page, "excluding")
    await page.keyboard.press("Escape")
    await page.get_by_role("button", name="Open the vote for").click()
    await says(page, "2 ballots with instructions are not cast yet")
    await press(page, "Close the vote")
    await expect(page.locator("#closing")).to_contain_text("2 ballots with instructions are not cast yet")
    await look(page, "closing")
    await confirm(page, "Close it now")
    await expect(page.locator(".now > header .tag")).to_have_text("Counted")
    await choose_item(page, FEES)
    await press(page, "Show of hands")
    await says(page, f"Ask {holder} for the totals of 2 absent members.")
    await look(page, "hands")
    await press(page, "All others: Yes")
    await expect(page.locator(".pile input:checked")).to_have_count(3)
    await expect(page.get_by_role("button", name="All others")).to_have_count(0)


async def test_a_holder_is_named_forms_are_entered_and_the_desk_warns(pages: Pages) -> None:
    committee = await Committee.of(pages.town)
    meeting = await committee.meeting([f"Owner {number}" for number in range(1, 8)])
    for text in (ROOF, FEES):
        await committee.add_vote(meeting, questions=[motion(text)])
    holder = committee.voters[0]
    holder_id, *_ = await Vote(committee, meeting).voter_ids()
    await committee.ask("DELETE", f"/meetings/{meeting}/attendance/{holder_id}")
    login = signed_in(pages.town.organiser_account)
    async with pages.at(f"/manage/#{meeting}/summary", script=login, viewport=LAPTOP) as page:
        await the_holder_is_named_from_the_summary(page, holder.email)
        await holder.api.ask("POST", f"/api/meetings/{meeting}/proxy-holder/agreement", {})
        await two_paper_forms_are_entered_and_one_is_renewed(page)
        await says(page, "Has agreed")
        await page.goto(page.url.replace("/proxies", "/room"))
        await the_desk_warns_before_ballots_are_lost(page, holder.email)
    held = (await holder.api.ask("GET", f"/api/elections/{meeting}/proxy")).json()["proxies"]
    forms = [[(given["subject"], given["answer"]) for given in proxy["directions"]["answers"]] for proxy in held]
    assert forms == [[(ROOF, "yes"), (FEES, "no")], [(ROOF, "no")]]


async def test_the_code_file_signs_a_paper_form_for_the_present_wording(town, console) -> None:
    seed = secrets.token_bytes(32)
    committee = await Committee.of(town)
    fields = {"title": "Meeting", "way": "code", "organiser_key": codes.organiser_key(seed).public.hex(), "proxies": 2}
    meeting = (await committee.ask("POST", "/meetings", fields))["id"]
    members = Coded(town, unb64(meeting), seed)
    await members.ask("POST", "/roll", {"voters": list(map(members.line, members.voters))})
    holder = members.voters[0]
    await committee.ask("PUT", f"/meetings/{meeting}/proxy-holder", {"member": b64(holder)})
    vote = await committee.add_vote(meeting, questions=[motion(ROOF)])
    names = zip(members.voters, ("Ada", "Bo", "Cy"), strict=True)
    lines = [CodeHolder(voter=b64(voter), name=name, issues={meeting: 1}) for voter, name in names]
    file = await asyncio.to_thread(seal_codes, CodeFile(meeting, seed, lines, "code"), PASSPHRASE)
    async with console.at(f"{meeting}/proxies") as sue:
        page = sue.page
        await page.fill("#member", "Bo")
        await answer(page, "form", ROOF, "Yes")
        await vote.patch(questions=[motion(FEES)])
        await press(page, "Record")
        await page.set_input_files("#code-file", {"name": "codes.json", "mimeType": "", "buffer": file})
        await page.fill("#passphrase", PASSPHRASE)
        await page.click("#prompt button.main")
        await says(page, "its answers are not saved, because an item has just changed")
        await answer(page, "form", FEES, "No")
        await press(page, "Record")
        await says(page, "The proxy is recorded, with its instructions.")
    api = await signed_in_by_code(town, members.voter_key(holder), members.id)
    [proxy] = (await api.ask("GET", f"/api/elections/{meeting}/proxy")).json()["proxies"]
    assert [(given["subject"], given["answer"]) for given in proxy["directions"]["answers"]] == [(FEES, "no")]


async def test_a_paper_form_has_an_elections_ballot(pages: Pages) -> None:
    assembly = await Assembly.begun(pages.town, Owner("Ada"), [Owner("Berg")])
    await assembly.chair.add_vote({"questions": [ballot("approval")]})
    login = signed_in(pages.town.organiser_account)
    async with pages.at(f"/manage/#{assembly.id}/proxies", script=login, viewport=LAPTOP) as page:
        await page.get_by_role("button", name="Enter a new form: Berg").click()
        for name in ("Ida", "Kim"):
            await answer(page, "dialog", "board", name)
        await look(page, "election")
        await page.click("dialog[open] button.main")
        await says(page, "The form is saved.")
    ask = asking((await assembly.login(assembly.holder)).api)
    [proxy] = (await ask("GET", f"/elections/{assembly.id}/proxy"))["proxies"]
    assert [mark["name"] for mark in proxy["directions"]["contest_answers"][0]["marks"]] == ["Ida", "Kim"]
