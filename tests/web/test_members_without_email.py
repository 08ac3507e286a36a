"""The console offers a member without an email address only what works, and counts only those whom it can reach."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from tests.stories.people import look, press, says
from tests.support.api.erasure import erase
from tests.support.pages.club import FORM
from tests.support.pages.club import club as club
from tests.support.pages.codes import make_file
from tests.support.town import FRUIT
from tests.support.waiting import until
from tests.web.list_table import answer, leave_table, row_in

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

FRED = RollMember(name="Fred Gull")


def with_address(town):
    return RollMember(name="Ann Bell", email=f"ann{next(town.numbers)}@heron.example")


async def opened(town, *members, **rules):
    election = await town.organiser.draft("Boathouse", [FRUIT], **rules)
    await town.organiser.upload_roll(election, members)
    await town.organiser.open(election)
    await town.caught_up()
    return b64(election)


@pytest.mark.parametrize(("rule", "advice"), [("late_voters", "enter it with “Change”"), ("paper", "vote on paper")])
async def test_an_open_vote_without_a_code_file_offers_no_code(club, console, rule, advice):
    election = await opened(club.town, with_address(club.town), FRED, **{rule: True})
    async with console.at(f"{election}/voters") as sue:
        card = sue.page.locator("#codeless")
        await expect(card.locator("button")).to_have_count(0)
        await expect(card).to_contain_text(advice)
        await expect(card.get_by_text("cancel this vote")).to_have_count(int(rule != "paper"))
        await look(sue.page, f"no-code-{rule}")
        if rule == "late_voters":
            await press(sue.page, "Change: Fred Gull")
            await sue.page.fill("#person-email", "fred@heron.example")
            await press(sue.page, "Save")
            await card.wait_for(state="detached")


async def test_a_meeting_gets_its_first_code_only_between_votes(club, console):
    town = club.town
    chair = await town.organiser.call_meeting("Annual meeting")
    await town.organiser.upload_roll(chair.meeting, [with_address(town), FRED])
    votes = [
        await chair.add_vote(
            {"contests": [{"text": text, "method": "motion", "candidates": [{"name": "Yes"}, {"name": "No"}]}]}
        )
        for text in ("Dues?", "Boat?")
    ]
    await chair.begin()
    meeting = b64(chair.meeting)
    async for voter in town.organiser.voters(chair.meeting):
        await town.organiser_account.api.ask(
            "PUT", f"/api/meetings/{meeting}/attendance/{voter['id']}", {"present": True}
        )
    await town.organiser.open(votes[0])
    async with console.at(f"{meeting}/voters") as sue:
        page = sue.page
        await expect(page.locator("#codeless button")).to_have_count(0)
        await says(page, "once the open vote is closed")
        await look(page, "no-code-meeting")
        await town.organiser.close(votes[0])
        await sue.show(f"{meeting}/summary")
        await sue.show(f"{meeting}/voters")
        await press(page, "Make a code for a letter")
        await make_file(page)
        await page.wait_for_selector("#codeless", state="detached")
    await town.organiser.open(votes[1])
    assert (await town.organiser.election(votes[1]))["organiser_key"]
    await town.organiser.close(votes[1])


async def test_the_short_form_can_keep_such_a_member(console):
    async with console.at(FORM) as sue:
        page = sue.page
        await page.fill("#text-0", "Paint the boathouse?")
        await page.fill("#roll", "Ann Bell <ann@heron.example>\nFred Gull")
        await expect(row_in(page, "badAddress", "Fred Gull")).to_contain_text("Left out")
        await answer(page, "badAddress", "Paper or letter")
        await look(page, "no-address-short")
        await leave_table(page)
        await press(page, "Go on")
        await expect(page.locator("#codeless")).to_contain_text("Fred Gull")
        await look(page, "no-address-voters")


async def test_a_correction_says_how_many_get_no_email(club, console):
    election = await opened(club.town, with_address(club.town), FRED, paper=True)
    async with console.at(f"{election}/reissue") as sue:
        await press(sue.page, "Review")
        await says(sue.page, "1 voter gets no email, so you must tell them yourself.")
        await look(sue.page, "correction-unreached")


async def test_a_copy_does_not_count_an_erased_voter(club, console):
    town = club.town
    ann = with_address(town)
    election = await opened(town, ann, with_address(town), FRED)
    await town.organiser_account.api.ask("POST", f"/api/elections/{election}/cancel", {})
    await erase(town, ann.email)
    await town.caught_up()
    async with console.at(f"{election}/copy") as sue:
        await says(sue.page, "With its voters (2)")
        await look(sue.page, "copy-erased")
        await sue.show(FORM)
        await says(sue.page, "The same people as last time (2)")


async def test_an_invitation_is_sent_again_but_never_to_an_address_that_is_being_replaced(club, console):
    town = club.town
    ann = with_address(town)
    new_address = with_address(town).email
    election = await opened(town, ann, late_voters=True)
    await town.organiser_account.api.ask("POST", f"/api/elections/{election}/mail", {"kind": "invitation"})

    async def is_delivered():
        counts = (await town.organiser.mailed(unb64(election)))["counts"]
        return {count["state"] for count in counts} == {"sent"}

    await until(is_delivered)
    async with console.at(f"{election}/voters") as sue:
        page = sue.page
        change = page.get_by_role("button", name="Change: Ann Bell")
        await change.click()
        await press(page, "Send the invitation again")
        await says(page, "A new mail goes to")
        await change.click()
        await page.fill("#person-email", new_address)
        await expect(page.get_by_role("button", name="Send the invitation")).to_have_count(0)
        await press(page, "Save and send")
        await says(page, "The invitation goes to the new address.")
        await sue.show(f"{election}/committee")
        await says(page, "added voters or corrected their details")
        await look(page, "acts-after-correction")
