"""Counts a round, records rulings, and prepares the next round in the console."""

from playwright.async_api import expect

from ballot.ledger.format.base64url import unb64
from tests.support.pages.chair import look
from tests.support.pages.record import vote


async def counted(town, questions, ballots, **more):
    """`ballots` are (weight, answers)."""
    voters = [await town.voter() for _ in ballots]
    roll = {voter.account.email: weight for voter, (weight, _) in zip(voters, ballots, strict=True)}
    election = await town.open_for(roll, questions, scheme="open", **more)
    for voter, (_, answers) in zip(voters, ballots, strict=True):
        await vote(town, voter, election, answers)
    await town.counted(election)
    return election, voters


async def record(page, preview, picture):
    form = page.locator("#rulings")
    await form.get_by_label("Reason").fill("As minuted.")
    await form.get_by_role("button", name="Show what would change").click()
    await expect(form).to_contain_text(preview)
    await look(page, picture)
    await form.get_by_role("button", name="Record the ruling").click()
    await expect(page.locator("main")).to_contain_text("The ruling is recorded.")


async def prepare_round(town, page, first):
    await page.get_by_role("button", name="Prepare a second round").click()
    await page.wait_for_url("**/summary")
    return await town.organiser.election(unb64((await town.organiser.election(first))["second_round"]))
