"""What one person does in a meeting reaches everybody else's open page, and the chair has one desk for all of it."""

import re

import pytest
from playwright.async_api import expect

from ballot.client.member import Attendee
from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from tests.support.pages.chair import LAPTOP, fits_the_laptop, hears, ids_of
from tests.support.pages.club import club as club
from tests.support.pages.codes import make_file, saved
from tests.support.pages.letters import typed
from tests.support.pages.phones import RECORDED, WALL, arrive, called, look, motion, sign_in, vote, watch_for_the_ballot
from tests.support.waiting import until
from tests.web.controls import choose_from_menu, go
from tests.web.desk import move_on
from tests.world.keys import quick_ballot_key

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

FRANCE, POLAND = "france@congress.example", "poland@congress.example"


async def the_chair_marks_france_as_gone(chair, france, phone, wall):
    await wall.wait_for_selector("text=Quorum reached")
    await chair.mark(france, present=False)
    await expect(phone.locator(".notice")).to_contain_text("The chair marked you as gone")
    await hears(phone, "The chair marked you as gone")
    await wall.wait_for_selector("text=No longer a quorum")
    await look(phone, "marked-as-gone")
    await phone.get_by_role("button", name="I am here").press("Enter")
    await expect(phone.get_by_role("button", name="I am leaving")).to_be_focused()


async def the_ballot_moves_from_the_holder_to_the_giver(holder, giver):
    await vote(holder, "Yes")
    assert "Your own vote" in await holder.evaluate("firstBallot")
    await holder.wait_for_selector(".whose:has-text('As proxy for Poland')")
    await look(holder, "named-proxy-ballot")
    await expect(holder.locator("#question-0 label").first).to_be_in_viewport()
    await hears(holder, "Your vote is recorded (1 / 2)")
    await expect(giver.locator("main")).to_contain_text("France holds your proxy")
    await look(giver, "giver-arrives")
    await giver.click("button:has-text('I am here')")
    await giver.wait_for_selector("#question-0")
    await expect(holder.locator("main")).to_contain_text("Poland is here and votes in person")
    await vote(giver, "No")
    await expect(giver.locator(RECORDED)).to_contain_text("Your answer: No")
    await expect(giver.locator(".notice.info")).to_contain_text("France holds your proxy")
    await expect(holder.locator(".proxy-held")).to_contain_text("Poland is here and votes in person")
    assert not await giver.get_by_text("Are you leaving?").is_visible()
    await giver.click("text=Take the proxy back")
    await expect(holder.locator("main")).to_contain_text("Poland has taken the proxy back")
    await expect(holder.get_by_text("You vote as proxy for")).to_have_count(0)
    await look(holder, "proxy-taken-back")


async def the_header_of_the_wall_fades(wall):
    await wall.mouse.move(400, 10)
    await expect(wall.locator(".top")).to_have_css("opacity", "0")
    await wall.evaluate("document.body.classList.add('in-use')")
    await expect(wall.locator(".top")).to_have_css("opacity", "1")
    await wall.mouse.move(410, 10)
    await expect(wall.locator(".top")).to_have_css("opacity", "0")


async def test_open_phones_follow_marks_and_proxies_and_a_screen_reader_hears_it(pages):
    town = pages.town
    roll = f"{FRANCE},France;{POLAND},Poland"
    chair, meeting = await called(town, roll, proxies=1, quorum=2, audience="everyone", scheme="open")
    election = await chair.add_vote(motion("Is the budget approved?"))
    await town.organiser.proxies(chair.meeting).record(POLAND, FRANCE)
    await chair.begin()
    await town.caught_up()
    async with (
        pages.at(f"/meeting/#{meeting}", "phone") as holder,
        pages.at(f"/meeting/#{meeting}", "phone") as giver,
        pages.at(f"/meeting/screen/#{meeting}", **WALL) as wall,
    ):
        await sign_in(town, holder, FRANCE)
        await arrive(holder)
        await sign_in(town, giver, POLAND)
        await the_chair_marks_france_as_gone(chair, (await ids_of(town, chair))["France"], holder, wall)
        await watch_for_the_ballot(holder)
        await town.organiser.open(election)
        await the_ballot_moves_from_the_holder_to_the_giver(holder, giver)
        await town.organiser.close(election)
        for page in (holder, wall):
            await hears(page, "Is the budget approved? Not carried")
        await expect(wall.locator(".goal-key")).to_be_visible()
        await look(wall, "wall-verdict")
        await the_header_of_the_wall_fades(wall)
        await expect(giver.get_by_role("button", name="Save my receipt")).to_be_visible()
        await chair.annul(election, "The text was wrong.")
        await hears(giver, "The text was wrong.")
        await expect(giver.get_by_text(re.compile("Your vote is recorded|Save my receipt"))).to_have_count(0)
        await look(giver, "annulled")
    await chair.end()


async def a_hand_is_tapped_offline_and_changed_by_another_teller(town, page, election, otto):
    hands, row = f"/api/elections/{b64(election)}/paper/hands", page.get_by_role("group", name="Otto")

    async def is_noted():
        return (await town.organiser_account.api.ask("GET", hands)).json()["answers"] == {b64(otto): [1]}

    await row.wait_for()
    await page.context.set_offline(True)
    await row.get_by_label("No").check()
    await expect(row).to_contain_text("Not saved yet")
    await page.context.set_offline(False)
    await until(is_noted)
    await expect(row).not_to_contain_text("Not saved yet")
    await expect(page.locator("text=/No connection|No answer from the server/")).to_have_count(0)
    await town.organiser_account.api.ask("PUT", f"{hands}/{b64(otto)}", {"answer": [0]})
    await expect(row).to_contain_text("Changed on another device")
    await expect(row.get_by_label("Yes")).to_be_checked()


async def the_notes_save_themselves(town, chair, page):
    async def are_saved():
        notes = await town.organiser_account.api.ask("GET", f"/api/meetings/{b64(chair.meeting)}/notes")
        return list(notes.json()["notes"].values()) == ["Otto asks about the roof."]

    await page.click("#open-notes")
    await page.locator("#notes textarea").fill("Otto asks about the roof.")
    await until(are_saved)
    await page.wait_for_selector("#notes >> text=Saved.")


async def the_vote_is_repeated(page):
    await page.click("#open-annul")
    await page.fill("#annul-reason", "The sum was wrong.")
    await page.reload()
    await page.click("#open-annul")
    await expect(page.locator("#annul-reason")).to_have_value("The sum was wrong.")
    await page.click("#annul [type=submit]")
    await expect(page.locator(".now", has_text="Not opened yet")).to_contain_text("It costs 54.")
    items = await page.locator("#notes-item option").all_text_contents()
    [annulled] = [item for item in items if item.startswith("(Annulled) ")]
    assert items.count(annulled.removeprefix("(Annulled) ")) == 1


async def an_election_and_a_name_come_from_the_floor(page):
    await choose_from_menu(page, "more", "An election from the floor")
    await page.fill("#text-0", "Who shall audit?")
    for number, name in enumerate(("Ada", "Bo")):
        await page.fill(f"#option-0-{number}", name)
    await page.click("main form button.main")
    await page.wait_for_selector(".now h2:has-text('Who shall audit?')")
    await page.get_by_role("button", name="Edit", exact=True).click()
    await expect(page.get_by_role("heading", name="Edit: Who shall audit?")).to_be_focused()
    await page.fill("#option-0-1", "Cy")
    await page.reload()
    await expect(page.locator("#option-0-1")).to_have_value("Cy")
    await fits_the_laptop(page, "Save the changes", "amending")
    await page.click("main form button.main")
    await page.wait_for_selector(".now:has-text('Ada · Cy')")


async def a_colleague_opens_the_vote_that_is_being_amended(town, chair, page):
    await page.get_by_role("button", name="Edit", exact=True).click()
    await page.fill("#option-0-1", "Dee")
    [election] = [vote["id"] for vote in (await chair.show())["votes"] if vote["title"] == "Who shall audit?"]
    await town.organiser.open(unb64(election))
    await expect(page.get_by_text("The vote has already been opened")).to_be_in_viewport()
    await page.get_by_role("button", name="Cancel", exact=True).click()
    await page.wait_for_selector(".now:has-text('Open now')")
    await town.organiser.cancel(unb64(election))


async def arrivals_do_not_make_the_desk_read_results_again(chair, page, ids):
    """The clock's beat does, so one of several arrivals must pass without."""
    for present in range(4, 12):
        asked = []
        page.on("request", lambda request, asked=asked: asked.append(request.url.rpartition("/")[2]))
        await chair.mark(ids[f"Member {present}"], present=True)
        await expect(page.locator(".people li", has_text=f"Member {present}")).to_contain_text("Mark as gone")
        if not {"results", "committee", "notes"} & set(asked):
            return
    raise AssertionError("the desk reads everything at every arrival")


async def test_the_chair_runs_a_meeting_from_one_desk_on_a_laptop(club):
    town = club.town
    chair, meeting = await called(town, "ann@desk.example,Ann", proxies=1, quorum=2)
    others = [RollMember(name=name, weight=2) for name in ("Otto", *(f"Member {number}" for number in range(18)))]
    await town.organiser.upload_roll(chair.meeting, others)
    election = await chair.add_vote(motion("Is the roof mended?", full_text="It costs 54."))
    await chair.add_vote(motion("Are dogs allowed?"))
    ids = await ids_of(town, chair)
    await town.organiser.proxies(chair.meeting).record(b64(ids["Member 0"]), b64(ids["Ann"]))
    await chair.begin()
    await chair.mark(ids["Otto"], present=True)
    await town.caught_up()
    ann = Voter(await town.account("ann@desk.example"), town.log(), MemoryStore(), quick_ballot_key)
    await Attendee(ann, chair.meeting).arrive()
    async with club.hands(f"/manage/#{meeting}", **LAPTOP) as sue:
        page = sue.page
        await expect(page.locator(".people li", has_text="Member 0")).to_contain_text("Votes: 2 Represented by Ann")
        await fits_the_laptop(page, "Open the vote", "next")
        await page.click("text=Open the vote for 3 members")
        await a_hand_is_tapped_offline_and_changed_by_another_teller(town, page, election, ids["Otto"])
        await fits_the_laptop(page, "Close the vote", "open")
        await the_notes_save_themselves(town, chair, page)
        await page.click("text=Close the vote")
        await page.click("text=Close it now")
        await page.wait_for_selector(".winner")
        await hears(page, "Is the roof mended? Carried")
        await fits_the_laptop(page, "Next: Are dogs allowed?", "verdict")
        await arrivals_do_not_make_the_desk_read_results_again(chair, page, ids)
        await the_vote_is_repeated(page)
        await an_election_and_a_name_come_from_the_floor(page)
        await a_colleague_opens_the_vote_that_is_being_amended(town, chair, page)
    await chair.end()


async def the_meeting_is_adjourned_and_resumed(page, phone):
    await page.click("#open-ending")
    await page.get_by_role("button", name="Take a break").click()
    await page.click("dialog[open] button.main")
    await expect(phone.locator("main")).to_contain_text("The meeting is adjourned")
    await expect(phone.get_by_role("button", name="I am here")).to_have_count(0)
    await page.wait_for_selector("text=Present: 0 of 2")
    await fits_the_laptop(page, "Resume the meeting", "adjourned")
    await page.click("text=Resume the meeting")
    await arrive(phone)
    await page.wait_for_selector("text=Present: 1 of 2")


async def test_a_forgotten_letter_is_replaced_by_a_code_on_the_screen_and_the_phone_names_its_member(club):
    chair, meeting = await called(club.town, "ann@letters.example,Ann")
    await club.town.organiser.upload_roll(chair.meeting, [RollMember(name="Otto Alt")])
    await chair.begin()
    await club.town.caught_up()
    async with club.hands(f"/manage/#{meeting}/voters", **LAPTOP) as sue, club.at("/vote/", "phone") as phone:
        page = sue.page
        await page.click("#codeless button")
        await make_file(page)
        await page.wait_for_selector("#codeless", state="detached")
        await go(page, "room")
        await page.fill("#find", "otto")
        await page.click("[aria-label^='New code:']")
        await saved(page, page.click("dialog[open] button.main"))
        await expect(page.locator("#new-code .qr")).to_be_in_viewport(ratio=1)
        await look(page, "desk-new-code")
        await typed(phone, await page.inner_text("#new-code code"))
        await expect(phone.locator(".attendance")).to_contain_text("Otto Alt")
        await arrive(phone)
        await page.click("text=Hide the code")
        await expect(page.locator("#new-code")).to_have_count(0)
        await the_meeting_is_adjourned_and_resumed(page, phone)
    await chair.end()


async def the_box_has_other_slips_than_were_ticked_off(page):
    await page.get_by_role("group", name="Otto").get_by_role("button", name="Hands in a paper slip").click()
    await page.click("text=Close the vote")
    await page.click("text=Close it now")
    await page.click("#open-correct-hands")
    await page.get_by_role("group", name="Rita").get_by_role("button", name="Hands in a paper slip").click()
    await expect(page.locator(".pile h2")).to_have_text(["Paper slips: 2 · weight 2"])
    await page.get_by_role("group", name="Otto").get_by_role("button").click()
    await expect(page.locator(".pile h2")).to_have_text(["Paper slips: 1 · weight 2"])
    await page.click("#open-annul")
    await page.fill("#annul-reason", "A slip is missing.")
    await page.click("#annul [type=submit]")


async def test_the_desk_leads_through_the_agenda_and_has_a_way_out_when_slips_do_not_add_up(club):
    chair, meeting = await called(club.town, "ann@slips.example,Ann", proxies=1)
    others = [RollMember(name=name, weight=2) for name in ("Otto", "Paula", "Rita")]
    await club.town.organiser.upload_roll(chair.meeting, others)
    await chair.add_item("Welcome")
    await chair.add_vote(motion("Is the roof mended?"))
    ids = await ids_of(club.town, chair)
    await club.town.organiser.proxies(chair.meeting).record(b64(ids["Paula"]), b64(ids["Ann"]))
    await chair.begin()
    for name in ("Ann", "Otto", "Rita"):
        await chair.mark(ids[name], present=True)
    await club.town.caught_up()
    async with club.hands(f"/manage/#{meeting}", **LAPTOP) as sue:
        page = sue.page
        await page.click("text=Show it to the room")
        await expect(page.locator("#items [aria-current]")).to_contain_text("Welcome")
        await expect(page.locator(".room-wall")).to_contain_text("Welcome")
        await move_on(page)
        await page.click("text=Open the vote for 4 members")
        await expect(page.locator(".hand legend").nth(2)).to_have_text("Paula weight 2 · Represented by Ann")
        await fits_the_laptop(page, "Close the vote", "hands")
        await expect(page.locator(".hand").nth(2)).to_be_in_viewport(ratio=0.9)
        await the_box_has_other_slips_than_were_ticked_off(page)
        await page.click("text=Open the vote for 4 members")
        for name in ("Paula", "Rita"):
            await page.get_by_role("group", name=name).get_by_label("Yes").check()
        await chair.mark(ids["Otto"], present=False)  # The rows below his move up.
        await expect(page.locator("#hands .hand")).to_have_count(3)
        await expect(page.locator("#hands :checked")).to_have_count(2)
        await page.click("text=Close the vote")
        await page.click("text=Close it now")
        await expect(page.locator(".winner")).to_be_in_viewport(ratio=1)
        await expect(page.get_by_role("button", name="End the meeting")).to_be_in_viewport(ratio=1)
    await chair.end()
