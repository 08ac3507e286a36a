"""A meeting from the chair's console: prepared, held and put into minutes, while members vote by program."""

import asyncio
import csv
import io
import subprocess
from contextlib import aclosing

import pytest
from playwright.async_api import expect

from ballot.client.member import Attendee
from ballot.ledger.format.base64url import b64, unb64
from ballot.schemes.blind.client.meeting_trustee import MeetingTrustee
from tests.stories.console import adding, changing, count_by, done, retype
from tests.stories.console import question as summary_of
from tests.support.api.hall import KeysInMemory, called, motion
from tests.support.pages.chair import add_vote, annul, hold, look, save_vote
from tests.support.pages.club import club as club
from tests.support.pages.codes import LATE, LIST, choose_way, give_file, make_file, saved, send_list
from tests.support.waiting import PATIENCE_S
from tests.web.controls import choose_from_menu, go
from tests.web.desk import end_meeting, move_on

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

CHANGING = "main button:not(#more, #open-notes, #open-tellers, #open-addresses, .dialog-close, #items *)"
"""The buttons that do more than show something."""
STATUTES, BOARD = "Shall the statutes change?", "Who shall chair?"


async def prepare(page, voters):
    await choose_from_menu(page, "menu", "New meeting")
    await page.fill("#title", "General meeting")
    await page.fill("#opens_at", "2090-05-04T19:00")
    await page.fill("#organised_by", "Rowing club")
    await page.fill("#quorum", "5/4")
    await page.click("main button.main")
    await page.wait_for_selector("#quorum-error")
    await page.fill("#quorum", "3/4")
    await page.get_by_label("A vote without this quorum decides nothing").uncheck()
    await page.reload()
    await expect(page.locator("#opens_at")).to_have_value("2090-05-04T19:00")
    await look(page, "new")
    await page.click("main button.main")
    await page.wait_for_selector(".summary :text('Say who may vote.')")
    await go(page, "voters")
    lines = (f"{name};{voter.account.email}" for name, voter in zip(("Ann", "Bob", "Cy", "Di"), voters, strict=True))
    await page.fill("#roll", "\n".join(["Name;E-mail", *lines]))
    await page.click("main .card button.main")
    await page.wait_for_selector(".roll .people li")

    await go(page, "agenda")
    await add_vote(page, BOARD)
    await page.click("[name=kind-0][value=people]")
    for at, name in enumerate(("Ada", "Grace", "Katherine")):
        await page.fill(f"#option-0-{at}", name)
    await done(page)
    await count_by(summary_of(page, 0), "plurality")
    async with adding(summary_of(page, 0), "Majority"):
        await page.select_option("#needs0-0", ">1/2")
    await page.reload()
    await save_vote(page)
    for text in ("Statutes?", "Never asked?"):
        await add_vote(page, text)
        await save_vote(page)
    await page.click("[aria-label='Edit: Statutes?']")
    await page.fill("#text-0", STATUTES)
    await done(page)
    async with changing(summary_of(page, 0), "Majority"):
        await page.select_option("#needs0-0", ">=2/3")
        await page.select_option("#whole0-0", label="Of all members, present or not")
    async with adding(summary_of(page, 0), "Quorum"):
        await page.fill("#quorum-0", "2")
    await retype(page, "Answers", "#word0-0", "Aye")
    await look(page, "editor")
    await save_vote(page)
    await page.click("[aria-label='Drop: Never asked?']")
    await page.click("dialog[open] button.main")
    await page.wait_for_selector(".agenda li:nth-child(3)", state="detached")
    await page.click(f"[aria-label='Earlier: {STATUTES}']")
    await page.wait_for_selector(f".agenda li:first-child:has-text('{STATUTES}')")
    await look(page, "agenda")

    await go(page, "invite")
    await page.click("main .actions button.main")
    await page.click("dialog[open] button.main")
    await page.wait_for_selector("table")
    await look(page, "invite")
    await go(page, "room")
    await page.wait_for_selector("text=Not every vote is secret")
    await look(page, "planned")
    await page.click("text=Begin the meeting")
    await page.wait_for_selector("text=Present: 0 of 4")


async def end_and_print_the_minutes(page, tmp_path):
    await page.click("#open-notes")
    await page.locator("#notes textarea").fill("A long debate")
    await end_meeting(page)
    await page.wait_for_selector("text=Print the minutes")
    await page.wait_for_selector("text=These minutes are not complete", state="detached")
    assert await page.eval_on_selector(".field > .choice", "(box) => getComputedStyle(box).display") == "flex"
    await page.wait_for_selector(".minutes:has-text('A long debate')", state="attached")
    await look(page, "minutes")
    margin = dict.fromkeys(("top", "right", "bottom", "left"), "1cm")
    await page.pdf(path=(pdf := tmp_path / "minutes.pdf"), format="A4", margin=margin)
    printed = await asyncio.to_thread(subprocess.check_output, ["pdftotext", pdf, "-"], text=True)
    said = (f". {STATUTES}", "did not make up a quorum", "(second round)", "Minute-taker", "A long debate")
    assert "Never asked?" not in printed, "it was dropped before the invitation"
    assert [text for text in said if text not in " ".join(printed.split())] == []


async def vote_without_a_quorum(page, members):
    await asyncio.gather(*(member.arrive() for member in members))
    await page.wait_for_selector("text=You can open the vote all the same")
    await hold(page, members, [0, 0])
    await page.wait_for_selector("text=The quorum of 2 is reached")
    await look(page, "open")
    await page.click("text=Close the vote")
    await page.wait_for_selector(".winner:has-text('not carried')")


async def elect_in_two_rounds_from_which_one_withdraws(page, members):
    await move_on(page, BOARD)
    await hold(page, members, [0, 1, 2])
    await page.click("text=Close the vote")
    await page.wait_for_selector("text=Hold a second round next")
    await look(page, "verdict")
    await page.click("text=Hold a second round next")
    await hold(page, members, [0, 0, 1])
    await page.click("#open-withdrawals")
    await page.select_option("#candidate", label="Grace")
    await page.click("button:visible:text('Record the withdrawal')")
    await page.click("dialog[open] button.main")
    await page.wait_for_selector("text=Withdrawn: Grace")
    await look(page, "withdrawn")
    await page.click("text=Close the vote")
    await page.wait_for_selector(".winner:has-text('Ada')")


async def take_a_motion_from_the_floor(page):
    await page.click("text=A motion from the floor")
    await page.fill("#motion", "Shall we buy a boat?")
    await page.wait_for_selector("text=Answers: Aye · No · Abstain")
    await look(page, "floor")
    await page.press("#motion", "Enter")
    await page.wait_for_selector(".now h2:has-text('Shall we buy a boat?')")


@pytest.mark.extended
async def test_a_chair_prepares_a_meeting_holds_it_and_prints_its_minutes(club, tmp_path):
    town = club.town
    voters = [await town.voter() for _ in range(4)]
    async with club.hands("/manage/") as sue:
        page = sue.page
        await prepare(page, voters)
        name = page.url.partition("#")[2].partition("/")[0]
        ann, bob, cy, di = (Attendee(voter, unb64(name)) for voter in voters)
        await vote_without_a_quorum(page, [ann, bob])

        await asyncio.gather(cy.arrive(), di.arrive())
        await page.wait_for_selector("text=Present: 4 of 4")
        await page.fill("#find", "di ")
        await page.click(".people li:only-child >> text=Mark as gone")
        await page.wait_for_selector("text=Quorum reached")
        await elect_in_two_rounds_from_which_one_withdraws(page, [ann, bob, cy])
        await take_a_motion_from_the_floor(page)
        await end_and_print_the_minutes(page, tmp_path)

        sheet = await saved(page, choose_from_menu(page, "more", "Save who was present for a spreadsheet"))
        rows = csv.DictReader(io.StringIO(sheet.decode("utf-8-sig")))
        assert [row["Name"] + "*" * bool(row["Left at"]) for row in rows] == ["Ann", "Bob", "Cy", "Di*"]
        await choose_from_menu(page, "menu", "Elections")
        await page.wait_for_selector(f"section:has(h2:text-is('Finished')) a[href='#{name}']")
        assert STATUTES not in await page.inner_text(".home")
        await look(page, "home")
    assert (await town.ask("GET", "/api/meetings?role=organiser", ann.voter.account)).json == {"meetings": []}


async def test_the_room_waits_for_trustees_and_an_observer_only_watches(club, console):
    town = club.town
    (chair, [ann]), tess, olga = await called(town, 1), await town.account(), await town.account()
    await chair.add_vote(motion())
    await town.invite_blind_trustee(chair.meeting, tess.email, "Tess")
    await town.organiser.committee(chair.meeting).appoint(olga.email, "observer")
    await chair.begin()
    await town.caught_up()
    await ann.arrive()
    trustee = MeetingTrustee(tess, town.log(), chair.meeting, KeysInMemory(), lambda board: True)

    async def attend(until):
        async with asyncio.timeout(PATIENCE_S), aclosing(trustee.attend()) as steps:
            while (await anext(steps)).done != until:
                pass

    async def both_say(words, state="visible"):
        for hands in (sue, observer):
            await hands.page.wait_for_selector(f"text={words}", state=state)

    room = f"{b64(chair.meeting)}/room"
    async with console.at(room) as sue, club.hands(f"/manage/#{room}", account=olga) as observer:
        await both_say("Waiting for a key from: Tess")
        await attend("enrolled")
        await both_say("Waiting for a key", "detached")
        await hold(sue.page, [ann], [0])
        await both_say("Voted: 1 of 1")
        assert await observer.page.locator(CHANGING).count() == 0
        await sue.page.click("text=Close the vote")
        await both_say("Not released yet: Tess")
        await look(sue.page, "trustees")
        await attend("released")
        await observer.page.wait_for_selector(".winner")
        assert await observer.page.locator(CHANGING).count() == 0
    await chair.end()


async def an_older_copy_is_out_of_date(page, older):
    await go(page, "voters")
    newest = await saved(page, send_list(page, LATE))
    await page.wait_for_selector(".roll h2:has-text('13')")
    await go(page, "room")
    await page.reload()
    await page.click("text=Open the code file")
    await give_file(page, older)
    await page.wait_for_selector("text=It lacks 1 member who was added later")
    await look(page, "outdated")
    await page.click("text=Open the newest copy")
    await give_file(page, newest)
    await page.wait_for_selector(".people li:has-text('Quistlate')")
    assert await page.locator("text=out of date").count() == 0


@pytest.mark.extended
async def test_with_codes_each_opening_is_compared_before_it_is_signed(club):
    chair = await club.town.organiser.call_meeting("Owners' meeting")
    vote = await chair.add_vote(motion())
    by_heads = await chair.add_vote(motion("Are dogs allowed?", count_by="heads"))
    await chair.begin()
    await club.town.caught_up()

    async def reworded(route):
        await club.town.organiser.amend(vote, motion("Is the house sold?") | {"title": "Is the house sold?"})
        await club.town.caught_up()
        await route.continue_()

    async with club.hands(f"/manage/#{b64(chair.meeting)}/voters") as sue:
        page = sue.page
        await choose_way(page, "code")
        await page.wait_for_selector("text=This list is read on this computer")
        await send_list(page, LIST)
        file = await make_file(page)
        await go(page, "room")
        await page.click("[aria-label^='Mark as present: 7003 Zofia Quist3']")
        await page.wait_for_selector("text=Shares: 1.5 of 12")
        await page.route("**/opening", reworded, times=1)
        await page.click("text=Open the vote for 1 member")
        await page.wait_for_selector("text=The servers prepared other texts")
        await page.wait_for_selector(".now h2:has-text('Is the house sold?')")
        await page.click("text=Open the vote for 1 member")
        await page.click("text=Close the vote")
        await page.wait_for_selector("dialog[open]:has-text('7003 Zofia Quist3')")
        await page.click("text=Close it now")
        await page.wait_for_selector(".winner")
        await look(page, "codes")
        await move_on(page)
        await page.click("text=Open the vote for 1 member")
        await page.wait_for_selector("text=Close the vote")
        assert [voter["weight"] async for voter in club.town.organiser.voters(by_heads)] == [1]
        await annul(page)
        await page.wait_for_selector("text=Open the vote for 1 member")
        await an_older_copy_is_out_of_date(page, file)
    await chair.end()
    assert (await club.town.organiser.election(vote))["orders"]["number"] == 2


async def test_the_desk_announces_a_vote_in_words_and_offers_no_other_while_it_is_being_annulled(club, console):
    chair, [member] = await called(club.town, 1)
    vote = await chair.add_vote(motion(STATUTES))
    await chair.add_vote(motion("Shall the dues rise?"))
    await chair.begin()
    await member.arrive()
    await club.town.organiser.open(vote)
    async with console.at(f"{b64(chair.meeting)}/room") as sue:
        page = sue.page
        await expect(page.locator("aside[aria-live]")).to_contain_text("Voting is open")
        delayed = asyncio.Queue()
        await page.route("**/annul", lambda route: delayed.put_nowait(route))
        await annul(page)
        request = await asyncio.wait_for(delayed.get(), PATIENCE_S)
        await club.town.organiser.cancel(vote)  # This is the first step of an annulment.
        await expect(page.get_by_text("This vote was cancelled.")).to_be_visible()
        next_vote = page.locator(".now", has_text="Not opened yet")
        await expect(next_vote).to_have_count(0)
        await look(page, "room-annulling")
        await request.continue_()
        await expect(next_vote).to_contain_text(STATUTES)
