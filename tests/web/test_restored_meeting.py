"""What members' phones say of a ballot in a meeting that a restore has lost."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import unb64
from tests.stories.people import says
from tests.support.pages.phones import RECORDED, called, look, motion, sign_in, vote
from tests.support.restoring import back_up_town, restore_town, restore_without_settling

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town, pytest.mark.extended]


async def begin_meeting(town, roll, scheme):
    chair, meeting = await called(town, roll, scheme=scheme)
    election = await chair.add_vote(motion("Is the roof mended?"))
    await chair.begin()
    async for member in town.organiser.voters(chair.meeting):
        await chair.mark(unb64(member["id"]), present=True)
    return meeting, election


async def cast_ballots(phone, count):
    for number in range(1, count + 1):
        await vote(phone, "No")
        await expect(phone.locator(RECORDED if number == count else ".below:has-text('✓')")).to_have_count(number)


async def come_back(town, phone, email):
    await phone.evaluate("sessionStorage.clear()")
    await phone.reload()
    await sign_in(town, phone, email)


@pytest.mark.parametrize("scheme", ["blind", "open"])
@pytest.mark.parametrize("names", [["Ann"], ["Bo", "Cy"]], ids=["own mailbox", "shared mailbox"])
async def test_a_vote_whose_opening_was_lost_is_voted_on_again(pages, scheme, names):
    town = pages.town
    email = f"{next(town.numbers)}@restored.example"
    meeting, election = await begin_meeting(town, ";".join(f"{email},{name}" for name in names), scheme)
    backup = await back_up_town(town)
    await town.organiser.open(election)
    async with pages.at(f"/meeting/#{meeting}", "phone") as phone:
        await sign_in(town, phone, email)
        await cast_ballots(phone, len(names))
        await restore_town(town, backup)
        await town.organiser.open(election)

        await come_back(town, phone, email)
        await phone.wait_for_selector("#question-0")
        await expect(phone.locator(RECORDED)).to_have_count(0)
        if len(names) == 1:  # A shared mailbox keeps no receipt.
            await says(phone, "Your ballot is not recorded")
            await look(phone, "meeting-ballot-after-loss")
        await cast_ballots(phone, len(names))
    assert await town.cast_count(election) == len(names)


async def test_a_blind_ballot_that_was_lost_while_its_vote_ran_is_not_called_recorded(pages):
    town = pages.town
    email = f"{next(town.numbers)}@restored.example"
    meeting, election = await begin_meeting(town, f"{email},Ann", "blind")
    await town.organiser.open(election)
    backup = await back_up_town(town)
    async with pages.at(f"/meeting/#{meeting}", "phone") as phone:
        await sign_in(town, phone, email)
        await cast_ballots(phone, 1)
        await restore_without_settling(town, backup)

        await come_back(town, phone, email)
        await says(phone, "Your ballot is not recorded", "tell the organiser")
        await expect(phone.locator(RECORDED)).to_have_count(0)
        await look(phone, "meeting-lost-ballot")
