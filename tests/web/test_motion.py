"""A motion from the console over the ballot to the minutes, beside Meek and STAR."""

import csv

import pytest
from playwright.async_api import expect

from ballot.client.api import Refused
from ballot.ledger.format.base64url import b64, unb64
from ballot.people.results import result_sheet
from ballot.voting.definitions.question import Question
from tests.stories.console import adding, changing, done, question
from tests.support.pages.club import club as club
from tests.web.controls import choose_from_menu
from tests.web.shots import flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

WORDING = "§ 4 reads:\n\nThe board has five members."
RULES = {"needs": ">=2/3", "quorum": "1/2"}
ANSWERS = ["Yes", "No", "Abstain"]
QUESTIONS = [
    Question("Change the statutes?", "motion", ANSWERS, 1, RULES, full_text=WORDING),
    Question("A new roof?", "motion", ANSWERS, 1, {"of": "roll"}),
    Question("Board?", "meek", ["Ada", "Bo", "Cy"], 3, {"seats": 2}),
    Question("Chair?", "star", ["Ada", "Bo", "Cy"], 3),
]
BALLOTS = [([[0], [0], [0, 1], [5, 4, 0]], 21), ([[1], [0], [2], [0, 5, 1]], 10), ([[2], [], [1], [1, 1, 5]], 2)]
VERDICTS = ["Carried.", "Not carried.", "Ada and Bo are elected.", "Ada is elected."]


async def test_the_console_asks_in_plain_words_and_refuses_the_impossible_at_its_field(club, console):
    name = await club.draft("ada@example.org", "bo@example.org")
    async with console.at(f"{name}/questions") as sue:
        page = sue.page
        motion = question(page, 0)
        async with changing(motion, "Question and seats"):
            await page.get_by_label("Yes or no to a proposal").check()
            await page.get_by_label("The full text").fill(WORDING)
        async with changing(motion, "Majority"):
            await page.get_by_label("How many must say yes?").select_option(label="Two thirds")
            await expect(page.get_by_text("of 33 such votes, 22 are needed.")).to_be_visible()
            await expect(page.locator(".example .full-text p")).to_have_count(2)
            await expect(page.locator(".example")).to_contain_text("at least 2/3 of the Yes and No votes are Yes")
        async with adding(motion, "Quorum"):
            await page.fill("#quorum-0", "5/4")
            await page.click("form .button.main")
            await expect(page.locator("#quorum-0-error")).to_contain_text("not more than all")
            await page.fill("#quorum-0", "3")
        await page.click("form .button.main")
        await expect(page.locator("#quorum-0-error")).to_contain_text("more than the 2 voters")
        assert await flaws(page) == []
        await page.fill("#quorum-0", "1/2")
        await expect(page.get_by_text("That is 1 of 2 members.")).to_be_visible()
        await done(page)
        await page.click("form .button.main")
        await page.wait_for_url("**/summary")
    [saved] = (await club.town.organiser.election(unb64(name)))["questions"]
    assert [saved[key] for key in ("method", "options", "rules", "full_text")] == ["motion", ANSWERS, RULES, WORDING]


async def test_no_election_opens_with_a_quorum_above_its_roll(club):
    with pytest.raises(Refused, match="question 1: rule 'quorum' can never be met: 2 is more than the whole roll"):
        await club.town.open_for(["ada@example.org"], [Question("?", "motion", ANSWERS, 1, {"quorum": 2})])


@pytest.mark.small_classes
async def test_verdicts_go_by_the_roll_at_the_close_and_are_told_alike_everywhere(club, console):
    town = club.town
    voters = [await town.voter() for _ in BALLOTS]
    roll = {voter.account.email: weight for voter, (_, weight) in zip(voters, BALLOTS, strict=True)}
    election = await town.open_for(roll, QUESTIONS, audience="everyone", late_voters=True)
    await town.organiser.upload_roll(election, {"late@example.org": 21, "later@example.org": 10})
    for voter, (choice, _) in zip(voters, BALLOTS, strict=True):
        opened = await voter.fetch_election(election)
        await voter.ask_credential(opened)
        voter.fill_in(opened, choice)
        await voter.accept(opened, (await town.cast(voter, opened)).json())
    await town.organiser.close(election)
    results = await town.attested(election)
    statutes, roof = results["outcome"][:2]
    assert (statutes["quorum"], roof["needed"]) == ({"by": "heads", "needed": 3, "reached": 3}, 33)

    async with console.at(f"{b64(election)}/results") as sue:
        page = sue.page
        await expect(page.locator(".verdicts .winner")).to_have_text(VERDICTS)
        await expect(page.locator(".verdict-row").first.locator(".bar .goal")).to_have_count(1)
        assert (await page.locator(".bar .goal").first.get_attribute("x1")).startswith("66.66")
        await page.click("#figures > summary")
        await expect(page.locator("#figures")).to_contain_text("Ada wins the final against Bo, 21 to 10.")
        minutes = await page.locator(".minutes").text_content()
        stated = [*VERDICTS, "The board has five members.", "At least 2/3 was needed."]
        assert [text for text in stated if text not in minutes] == []
        await choose_from_menu(page, "more", "Download figures or pictures")
        async with page.expect_download() as download:
            await page.get_by_role("button", name="All figures for a spreadsheet").click()
        files = (await (await download.value).path()).read_bytes(), result_sheet(results)
        ours, theirs = ([row for row in csv.reader(file.decode().splitlines()[1:]) if row[2]] for file in files)
        assert [row[:4] + row[5:9] for row in ours] == [row[:4] + row[5:9] for row in theirs]
