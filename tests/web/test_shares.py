"""Groups and shares on the pages: the console before the opening, the ballot, and the result."""

from decimal import Decimal

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from ballot.lists.members import RollMember
from ballot.voting.definitions.question import Question
from tests.stories.console import changing
from tests.stories.console import question as summary_of
from tests.support.pages.club import club as club
from tests.web.polls import Polls, cast
from tests.web.shots import flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

HALF = {"quorum": "1/2", "quorum_by": "weight"}
QUESTIONS = [Question(text, "plurality", ["Ada", "Bo"], 1, HALF) for text in ("Delegate?", "Chair?")]


async def test_a_voter_gets_the_questions_of_the_group_and_is_told_that_the_share_shows(club, console):
    town, emails = club.town, [f"flat{number}@shares.example.org" for number in (1, 2)]
    election = await town.organiser.draft("Owners", QUESTIONS, audience="everyone")
    owners = zip(emails, (Decimal("8.1255"), 3), ("South", "North"), strict=True)
    await town.organiser.upload_roll(election, [RollMember(email=a, weight=w, group=g) for a, w, g in owners])
    await town.caught_up()
    name = b64(election)
    async with console.at(f"{name}/voters") as sue:
        await sue.page.get_by_role("link", name="Choose who may answer each").click()
        async with changing(summary_of(sue.page, 0), "Who votes"):
            await sue.page.get_by_label("North").first.check()
            assert await flaws(sue.page) == []
        await sue.page.click("form .button.main")
        await sue.page.wait_for_selector(".summary")
        await sue.show(f"{name}/review")
        await expect(sue.page.locator(".reviewed-rules").first).to_contain_text("Only North.")
        await sue.page.get_by_role("button", name="Try it").click()
        await expect(sue.page.locator(".trial .only")).to_have_text("Only for North:")
        for mistyped in ("bo(at)shares.example.org", "bo holt@shares.example.org"):
            await sue.page.fill("#colleagues", f"colleague@shares.example.org\n{mistyped}")
            await sue.page.get_by_role("button", name="Send the trial").click()
            await expect(sue.page.locator("#colleagues-error")).to_contain_text("Please write email addresses")
        await sue.page.fill("#colleagues", "colleague@shares.example.org, Cy <colleague@shares.example.org>")
        await sue.page.get_by_role("button", name="Send the trial").click()
        await expect(sue.page.get_by_text("The trial is open")).to_be_visible()
        await sue.show(f"{name}/review")
        await expect(sue.page.get_by_text("There are fewer than five voters")).to_be_visible()
    await town.organiser.open(election)
    await town.caught_up()

    polls = Polls(town, club.chromium)
    async with polls.phone() as context:
        page = await polls.sign_in(context, emails[0], f"{club.url}/vote/#{name}")
        for text in ("Your vote is not secret", "Your vote has a weight of 8.1255.", "Chair?"):
            await expect(page.get_by_text(text)).to_be_visible()
        await expect(page.get_by_text("Delegate?")).to_have_count(0)
        assert await flaws(page) == []
        await page.get_by_label("Bo", exact=True).check()
        await page.click("button.main")
        await cast(page)

    async with console.at(f"{name}/live") as sue:
        said = [
            "Only for North:",
            "still needed for the quorum: 1.5 (0 of 1.5 so far)",
            "The quorum of 5.5628 is reached",
        ]
        await expect(sue.page.locator(".quorums p")).to_contain_text(said)

    await town.counted(election)
    async with console.at(f"{name}/results") as sue:
        await sue.page.click("#figures > summary")
        await expect(sue.page.locator("#figures")).to_contain_text("by 8.1255 to 0 shares")
        await expect(sue.page.locator("main")).to_contain_text("Only for North: 0 of 1 took part.")
