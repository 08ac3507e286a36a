"""What goes wrong in a hall: a login ends, a phone dies, a member walks out, the chair closes too early."""

import asyncio
import re
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from playwright.async_api import Page, expect

from ballot.client.code_file import unseal_codes
from ballot.client.member import Attendee
from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting import codes
from tests.support.api.hall import coded_meeting
from tests.support.coded import Coded
from tests.support.node import audits
from tests.support.pages.booth import END_LOGIN
from tests.support.pages.chair import annul
from tests.support.pages.chair import look as look_at_console
from tests.support.pages.club import PASSPHRASE, Club
from tests.support.pages.club import club as club
from tests.support.pages.codes import give_file, links, list_with_code_file, saved
from tests.support.pages.letters import code_of, typed
from tests.support.pages.phones import RECORDED, arrive, called, look, motion, sign_in, vote
from tests.support.town import refusal
from tests.web.controls import choose_from_menu, go
from tests.web.desk import move_on
from tests.world.keys import quick_ballot_key

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town, pytest.mark.extended]

ANN, BOB, CY = (f"{name}@mishap.example" for name in ("ann", "bob", "cy"))


async def a_login_ends_and_the_choice_stays(club: Club, phone: Page, desk: Page) -> None:
    await phone.evaluate(END_LOGIN, True)
    await desk.click("text=Open the vote for 3 members")
    await expect(phone.locator("#email")).to_have_value(ANN)
    await sign_in(club.town, phone, ANN)
    await phone.wait_for_selector(".whose:has-text('Your own vote')")
    await phone.evaluate(END_LOGIN, False)
    await vote(phone, "No")
    await phone.wait_for_selector("text=Your choice is kept")
    await look(phone, "signed-out")
    await sign_in(club.town, phone, ANN)
    await expect(phone.locator("main")).to_contain_text("No")
    await phone.tap("text=Cast my vote")
    await phone.wait_for_selector(".whose:has-text('As proxy for Cy')")
    await expect(phone.locator(".below").last).to_have_text("✓ Your own vote")
    await look(phone, "proxy-ballot")
    await vote(phone, "No")
    await expect(phone.locator(RECORDED)).to_have_count(2)


async def a_phone_dies_and_the_chair_is_asked(club: Club, meeting: str, bob: Voter, desk: Page) -> None:
    await desk.click("text=Close the vote")
    await desk.wait_for_selector("dialog[open]:has-text('1 member has not voted'):has-text('Bob')")
    await desk.click("text=Keep it open")
    [open_vote] = (await club.town.organiser.chair(unb64(meeting)).show())["votes"]
    await desk.clock.install()
    await desk.clock.pause_at(datetime.now(UTC) + timedelta(minutes=2))
    await bob.ask_credential(await bob.fetch_election(unb64(open_vote["id"])))  # His phone dies before it casts.
    await desk.click("text=Close the vote")
    await desk.wait_for_selector("dialog[open]:has-text('may still be on its way')")
    await expect(desk.locator(".now-warnings")).not_to_contain_text("A phone may have failed")
    await desk.click("text=Keep it open")
    await desk.clock.fast_forward(20_000)
    await desk.clock.resume()
    await desk.wait_for_selector(".now-warnings > .notice:has-text('1 started, but not finished')")
    await look_at_console(desk, "begun")
    async with club.at(f"/meeting/#{meeting}", "phone") as borrowed:
        await sign_in(club.town, borrowed, BOB)
        await borrowed.wait_for_selector("text=tell the chair now")
        await look(borrowed, "tell-the-chair")
        await desk.click("text=Close the vote")
        await desk.wait_for_selector("dialog[open]:has-text('1 started, but not finished')")
        await desk.click("text=Keep it open")
        await annul(desk)
        await desk.click("text=Open the vote for 3 members")
        await vote(borrowed, "Yes")
        await borrowed.wait_for_selector(RECORDED)
        await desk.click("text=Close the vote")
        await desk.click("text=Close it now")
        await borrowed.wait_for_selector(".winner")

        await borrowed.tap("text=Let another member vote for you")
        await borrowed.fill(".proxy input", ANN)
        await borrowed.press(".proxy input", "Enter")
        await borrowed.wait_for_selector("dialog[open]:has-text('Are you leaving?')")
        await look(borrowed, "leaving")
        await borrowed.click("dialog[open] >> text=I am leaving")
        await borrowed.wait_for_selector("text=Not present")


async def the_chair_is_told_of_an_offer_and_confirms_it(desk: Page) -> None:
    await desk.wait_for_selector(".now .notice:has-text('1 proxy is not accepted yet'):has-text('Bob')")
    await look_at_console(desk, "offered")
    await desk.click(".now .notice a")
    await desk.click("button:text('Confirm')")
    await desk.wait_for_selector("text=The proxy is recorded")
    await go(desk, "room")
    await desk.wait_for_selector("text=Open the vote for 3 members")
    await expect(desk.locator("text=not accepted yet")).to_have_count(0)


async def test_a_meeting_goes_on_whatever_happens_to_its_members(club: Club) -> None:
    town = club.town
    chair, meeting = await called(town, f"{ANN},Ann;{BOB},Bob;{CY},Cy", proxies=2)
    await chair.add_vote(motion("Shall we buy a boat?"))
    await chair.begin()
    await town.caught_up()
    bob = Voter(await town.account(BOB), town.log(), MemoryStore(), quick_ballot_key)
    await Attendee(bob, chair.meeting).arrive()
    async with club.hands(f"/manage/#{meeting}") as sue, club.at(f"/meeting/#{meeting}", "phone") as ann:
        desk = sue.page
        await sign_in(town, ann, ANN)
        await arrive(ann)
        await desk.click("[aria-label^='Mark as present: Cy']")
        await desk.wait_for_selector("text=Present: 3 of 3")
        await town.organiser.proxies(chair.meeting).record(CY, ANN)
        await desk.wait_for_selector("text=1 member gave a proxy and still counts as present")
        await look_at_console(desk, "lingering")
        await desk.click(".now >> text=Mark as gone")
        await desk.fill("#find", "cy")
        await desk.click("[aria-label^='Never came: Cy']")
        await desk.wait_for_selector("[aria-label^='Never came: Cy']", state="detached")
        await desk.wait_for_selector("text=Of them by proxy: 1")
        await a_login_ends_and_the_choice_stays(club, ann, desk)
        await ann.close()
        await a_phone_dies_and_the_chair_is_asked(club, meeting, bob, desk)
        await chair.add_vote(motion("Shall we buy oars?"))
        await move_on(desk, "oars")
        await the_chair_is_told_of_an_offer_and_confirms_it(desk)
        await go(desk, "minutes")
        await expect(desk.locator(".minutes .annex tr", has_text="Cy").first).to_contain_text("Ann")
    await chair.end()


async def the_chair_goes_on_without_the_file(desk: Page, phone: Page, member: str) -> None:
    await choose_from_menu(desk, "more", "The code file is lost")
    await look_at_console(desk, "lost")
    await desk.click("text=Go on without the code file")
    await phone.wait_for_selector("text=declared the code file lost")
    await desk.click("text=Close the vote")
    await expect(desk.locator("#closing p:has-text('has not voted')")).to_contain_text(member)
    await desk.click("text=Close it now")
    await phone.wait_for_selector(".winner")
    await move_on(desk)
    await desk.click("text=Open the vote for 1 member")
    await phone.wait_for_selector("#question-0")
    await look(phone, "unsigned")
    await phone.tap("#question-0 label")
    await phone.tap("text=Review")
    await phone.tap("text=Cast my vote")
    await desk.wait_for_selector("text=Voted: 1 of 1")
    await look_at_console(desk, "without-file")
    await desk.click("text=Close the vote")
    await phone.wait_for_selector(".winner")


async def test_a_meeting_goes_on_in_public_when_its_code_file_is_lost(club: Club, tmp_path: Path) -> None:
    town = club.town
    chair, listed = await coded_meeting(town, "code")
    member, made_by = listed.voters[1], codes.fingerprint(listed.key.public, "code")
    code = codes.make_code(listed.seed, chair.meeting, member, 1, made_by)
    await listed.ask("POST", "/roll", {"voters": [{"id": b64(member), "key": b64(codes.voter_key(code).public)}]})
    first, second = [await chair.add_vote(motion(text)) for text in ("First?", "Second?")]
    await town.caught_up()
    meeting = b64(chair.meeting)
    async with club.at(f"/meeting/#{meeting}", "phone") as phone:
        await phone.fill("#voting-code", code)
        await phone.click("button.main")
        await arrive(phone)
        await town.caught_up()
        assert await refusal(town.organiser.open(first)) == "OrderMissing"
        await Coded(town, first, listed.seed).open()
        assert await refusal(town.organiser.close(first)) == "OrderMissing"
        assert await refusal(town.organiser.amend(chair.meeting, {"organiser_key": ""})) == "VoteRunning"
        assert await refusal(town.organiser.cancel(chair.meeting)) == "VoteRunning"
        async with club.hands(f"/manage/#{meeting}") as sue:
            await the_chair_goes_on_without_the_file(sue.page, phone, b64(member))
    assert await refusal(listed.ask("POST", "/roll", {"voters": [listed.line(listed.voters[2])]})) == "CodeFileLost"
    await chair.end()

    (export := tmp_path / "export").write_bytes(await town.export())
    report, [again] = await town.audit(), await asyncio.to_thread(audits, [export])
    assert report.passed and again["passed"]
    for found in (report.to_json(), again):
        [audited] = [one for one in found["meetings"] if one["meeting"] == chair.meeting.hex()]
        assert (audited["code_file_lost"], list(audited["unsigned"])) == (True, [first.hex(), second.hex()])


async def a_proxy_is_recorded_by_the_names_in_the_file(desk: Page, file: bytes) -> None:
    await desk.fill("#member", "zofia quist1")
    await desk.fill("#holder", "Nobody")
    await desk.press("#holder", "Enter")
    await desk.dispatch_event("#code-file", "cancel", {"bubbles": True})  # The picker is dismissed.
    await expect(desk.locator("#prompt")).to_be_visible()
    await give_file(desk, file)
    await expect(desk.locator("#holder")).to_have_attribute("aria-invalid", "true")
    await desk.fill("#holder", "Zofia Quist0")
    await desk.press("#holder", "Enter")
    await desk.wait_for_selector("text=The proxy is recorded")


async def replace_code(desk: Page, number: int) -> None:
    await desk.click(f"[aria-label^='Replace the code of {number}']")
    await desk.wait_for_selector("dialog[open]:has-text('neither code will work')")
    await desk.click("dialog[open] button.main")


async def the_holder_votes_twice(phone: Page, desk: Page, code: str) -> None:
    [label] = re.findall(r"appears as (#\w{5})", await desk.inner_text("main"))
    await arrive(phone)
    await go(desk, "room")
    await desk.click("text=Open the vote for 2 members")
    await phone.wait_for_selector("button:has-text('As proxy for')")
    await expect(phone.locator(".code-ending")).to_have_text(f"Your code ends in {code[-4:]}")
    await look(phone, "coded-ballot")
    await vote(phone, "Yes")
    await expect(phone.locator(".whose strong")).to_have_text(f"As proxy for {label}")
    await vote(phone, "No")
    await expect(phone.locator(RECORDED)).to_have_count(2)
    await expect(phone.locator("button.quiet:has-text('Save my receipt')").first).to_contain_text("Your own vote")
    await look(phone, "two-receipts")
    assert await phone.evaluate("document.documentElement.scrollWidth <= document.documentElement.clientWidth")


async def test_a_code_is_replaced_during_a_vote_and_a_refused_replacement_changes_nothing(club: Club) -> None:
    town = club.town
    chair = await town.organiser.call_meeting("Allotment holders", proxies=1)
    listed, file = await list_with_code_file(town, chair.meeting)
    await chair.add_vote(motion("Shall we keep bees?"))
    await chair.begin()
    await town.caught_up()
    meeting = b64(chair.meeting)
    async with club.hands(f"/manage/#{meeting}/proxies") as sue:
        desk = sue.page
        await a_proxy_is_recorded_by_the_names_in_the_file(desk, file)
        async with club.at(f"/meeting/#{meeting}", "phone") as phone:
            await typed(phone, code_of(listed, 0))
            await the_holder_votes_twice(phone, desk, code_of(listed, 0))

        await go(desk, "letters")
        await replace_code(desk, 7000)
        await desk.wait_for_selector("text=has a new code")
        await look_at_console(desk, "replaced")
        async with club.at(f"/meeting/#{meeting}", "phone") as anew:
            await typed(anew, (await links(desk))["Zofia Quist0"].split("/")[-2])
            await anew.wait_for_selector("text=or before you got a new code")

        before = await links(desk)
        await town.organiser_account.api.ask("POST", f"/api/meetings/{meeting}/code-file-lost", {})
        await replace_code(desk, 7002)
        await desk.wait_for_selector("text=members and codes can no longer change")
        copy = unseal_codes(await saved(desk, desk.click("text=Save a copy of the code file")), PASSPHRASE)
        assert [sum(member.issues.values()) for member in copy.members] == [2, 1, 1]
        await go(desk, "room")
        await desk.click("text=Close the vote")
        await desk.wait_for_selector(".winner")
        await go(desk, "letters")
        assert await links(desk) == before
        await expect(desk.locator("[aria-label^='Replace the code of']")).to_have_count(0)
    await chair.end()
