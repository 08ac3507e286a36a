"""What happens in a meeting is recorded at the desk, and its minutes say that and nothing else."""

import re
from urllib.parse import urljoin

import pytest
from playwright.async_api import expect

from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64, unb64
from tests.stories.console import download, printed
from tests.support.api.hall import motion
from tests.support.minutes import minutes_text
from tests.support.pages.club import club as club
from tests.support.pages.codes import LIST, choose_way, give_file, make_file, saved, send_list
from tests.support.pages.letters import typed
from tests.support.pages.record import Hall, folder_for, in_order, shot
from tests.support.town import refusal
from tests.web.controls import go
from tests.web.desk import TITLE, choose_item, move_on
from tests.web.shots import SIZES, flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]


async def move_amendment(hall, page, text):
    await choose_item(page, "Raise the fee?")
    await page.get_by_role("button", name="Move an amendment").click()
    await page.fill("#motion", text)
    await shot(page, "desk-amendment")
    await page.get_by_role("button", name="Make it the next vote").click()
    await expect(page.locator(TITLE)).to_have_text(text)
    await hall.town.caught_up()
    return await hall.waiting()


async def test_amendments_repeats_and_substitutes_stand_where_the_chair_recorded_them(club, console, tmp_path):
    hall = Hall(club.town)
    chair = await hall.call(quorum=4, organised_by="Food co-operative")
    fee, van = [await chair.add_vote(motion(text)) for text in ("Raise the fee?", "Buy a van?")]
    await hall.amend(fee, full_text="The fee is £10.")
    await hall.organiser.mail(hall.id, "invitation")
    await chair.put_first([van])
    await hall.begin()
    await hall.organiser.open(fee)
    await hall.organiser.cancel(fee, mail=False)
    again = unb64((await hall.api.ask("POST", f"/api/elections/{b64(fee)}/repeat", {})).json()["id"])
    await hall.api.ask("DELETE", f"/api/elections/{b64(van)}")
    assert await refusal(chair.add_vote(motion("A red one?") | {"amends": b64(van)})) == "UnknownItem"
    await hall.api.ask("PUT", f"{hall.path}/debate", {"item": b64(again)})

    async with console.at(f"{b64(hall.id)}/room") as ute:
        page = ute.page
        await expect(page.locator("#items li").last).to_have_text("1 Raise the fee?")
        for text, hands in (("Make it £99", (5, 1)), ("Make it £50", (2, 4))):
            await hall.hold(await move_amendment(hall, page, text), *hands)
            await expect(page.locator(".result .asked")).to_have_text(text)
        await move_on(page, "Raise the fee?")
        await expect(page.locator(".now")).to_contain_text("An amendment was carried")
        await expect(page.locator(".now .notice", has_text="amendment")).to_contain_text(["Make it £99"])
        await page.fill("#find", "eva")
        await page.get_by_role("button", name="Substitute: Eva").click()
        await page.locator("#substitute-name").fill("Gita")
        await page.locator("#substitute-email").fill("gita@hall.example")
        await shot(page, "desk-substitute")
        await page.get_by_role("button", name="Seat the substitute").click()
        await expect(page.locator(".room-people")).to_contain_text("Gita has replaced Eva")
        for device in ("phone", "desktop"):
            await page.set_viewport_size(SIZES[device]["viewport"])
            await shot(page, f"desk-substitute-{device}")
        assert await flaws(page) == []
        twice = hall.api.ask("POST", f"{hall.path}/members/{hall.ids['Eva']}/substitute", {"email": "hal@hall.example"})
        assert await refusal(twice) == "UnknownVoter"
        await hall.amend(again, full_text="The fee is £99.")
        await hall.hold(again, 6)
        await chair.end()
        await printed(page, "Print the minutes", folder_for(tmp_path) / "amended.pdf")
        await download(page, "Save the minutes for Word", folder_for(tmp_path) / "amended.docx")

    minutes = await minutes_text(hall.organiser, hall.id)
    in_order(
        minutes,
        """
        1.1 Make it £99 Carried. 1.2 Make it £50 Not carried. 1 Raise the fee? Carried as amended.
        2 Buy a van? This item was taken off the agenda. The meeting
        1. Raise the fee? | An earlier vote on this was cancelled | 1.1 Make it £99 This is an amendment to item 1.
        Vote on item 1 The original wording: | £10. The wording that was put to the vote: | £99.
        2. Buy a van? | taken off the agenda | Replaced by | Eva Gita | Annex: votes that were repeated | was cancelled
        this vote: 6. Present: 6. Of these, 1 by proxy. | needed for a quorum: 4.
        1 member voted by proxy.
        Annex: proxies | Finn Ann Used
        """,
    )
    assert "Voters added" not in minutes and "Voters taken off" not in minutes


async def test_every_page_and_mail_counts_a_meetings_majority_among_those_present(club, console):
    hall = Hall(club.town)
    chair = await hall.call()
    vote = await chair.add_vote(motion("Change the articles?"))
    await hall.amend(vote, rules={"needs": ">=2/3", "of": "roll", "further_rounds": [{}]})
    async with console.at(f"{b64(hall.id)}/agenda") as ute:

        async def check(page):
            await expect(page.locator("main")).to_contain_text(re.compile("(of the|the 6) votes present"))
            await expect(page.locator("main")).not_to_contain_text("eligible votes")

        await check(ute.page)
        await ute.page.locator(".agenda .tools button").first.click()
        await expect(ute.page.locator(".example")).to_be_visible()
        await check(ute.page)
        await hall.begin()
        await hall.hold(vote, 3, 3)
        page = await ute.page.context.new_page()
        for path in (f"/e/#{b64(vote)}", f"/manage/#{b64(vote)}/results", f"/manage/#{b64(hall.id)}/minutes"):
            await page.goto(urljoin(ute.page.url, path))
            await check(page)
        await page.close()
    second = unb64((await hall.organiser.second_round(vote))["id"])
    await hall.amend(second, rules={})
    await hall.hold(second, 4, 2)
    mail = (await hall.api.ask("GET", f"/api/elections/{b64(second)}/mail/preview?kind=result")).json()["text"]
    for text in (mail, await minutes_text(hall.organiser, hall.id)):
        assert "2/3 of the votes present" in " ".join(text.split()) and "eligible" not in text


async def test_the_minutes_name_tellers_floor_candidates_and_the_votes_that_each_caveat_concerns(town):
    hall, teller = Hall(town), await town.account()
    chair = await hall.call()
    auditor = {"text": "Auditor", "method": "plurality", "options": ["Ada", "Bo"], "max_choices": 1}
    discharge = await chair.add_vote(motion("Discharge the board?"))
    election = await chair.add_vote({"questions": [auditor], "named": True})
    await hall.api.ask("PUT", f"{hall.path}/agenda/printed")
    await chair.put_first([election])
    await hall.api.ask("POST", f"{hall.path}/tellers", {"email": teller.email, "name": "Tilda Thiel"})
    await hall.api.ask("PUT", f"/api/elections/{b64(discharge)}/exclusions/{hall.ids['Ann']}", {"reason": "Board"})
    await hall.begin()
    await hall.hold(await chair.add_vote(motion("Open a window?")), 6)
    [contest] = (await town.organiser.election(election))["contests"]
    ada, bo = contest["candidates"]
    candidates = [ada, bo | {"name": "Bob"}, {"name": "Cy"}]
    await hall.api.ask("PATCH", f"/api/elections/{b64(election)}", {"contests": [contest | {"candidates": candidates}]})
    await hall.hold(election, 0, 0, 6)
    await hall.hold(discharge, 4, teller=Organiser(teller.api))
    in_order(
        await minutes_text(town.organiser, hall.id),
        """
        Tellers: Tilda Thiel | 1. Discharge | Ann Board | their proxy holder was excluded Finn | 2. Auditor
        The name Bo was changed to Bob. Added to the ballot in the meeting: Cy.
        3. Open a window? | Annex: who voted how | * by show of hands | Finn Cy* Ann
        For 3 and 1: This vote trusts | For 2: This vote trusts | private until the count
        1. Discharge | ticked off by Tilda Thiel.
        """,
    )
    await chair.end()


async def test_with_codes_a_substitute_is_one_step_and_printing_asks_for_the_names(club):
    chair = await club.town.organiser.call_meeting("Assembly")
    await chair.add_vote(motion("Join the coalition?"))
    await chair.begin()
    await club.town.caught_up()
    async with club.hands(f"/manage/#{b64(chair.meeting)}/voters") as sue:
        page = sue.page
        await choose_way(page, "code")
        await page.wait_for_selector("text=This list is read on this computer")
        await send_list(page, LIST)
        older = await make_file(page)
        await go(page, "room")
        await page.fill("#find", "zofia")
        await page.get_by_role("button", name="Substitute:").first.click()
        await page.fill("#substitute-name", "Gita Rao")
        file = await saved(page, page.click("text=Seat the substitute"))
        await expect(page.locator("#new-code")).to_contain_text("Gita Rao")
        await expect(page.locator("main")).to_contain_text("The newest is")
        code = await page.inner_text("#new-code code")
        async with club.at("/vote/", "phone") as phone:
            await typed(phone, code)
            await expect(phone.locator(".attendance")).to_contain_text(f"Your code ends in {code[-4:]}")
            await shot(phone, "phone-code-alone")
        await page.click("text=Hide the code")
        for label in ("Open the vote for 1 member", "Close the vote", "Close it now"):
            await page.get_by_role("button", name=label).click()
        await page.wait_for_selector(".winner")
        await chair.end()
        await page.wait_for_selector("text=Print the minutes, then destroy the code file")
        await page.reload()
        await page.evaluate(
            "window.print = () => (window.sheet = document.querySelector('.minutes').textContent); null"
        )
        await page.get_by_role("button", name="Print the minutes").click()
        await give_file(page, older)
        await expect(page.locator("main")).to_contain_text("This copy of the code file lacks some names.")
        await shot(page, "minutes-older-file")
        await page.get_by_role("button", name="Open the newest copy").click()
        await give_file(page, file)
        await expect(page.locator("main")).not_to_contain_text("out of date")
        await page.get_by_role("button", name="Print the minutes").click()
        sheet = await (await page.wait_for_function("() => window.sheet")).json_value()
    in_order(sheet, "Replaced by | Zofia Quist | Gita Rao | Annex: who was present | Gita Rao")
    assert "name not available" not in sheet
