"""Conditions from a file survive the editor, are read back before the opening, and have their figures in the result."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from ballot.voting.definitions.question import Question
from tests.stories.console import changing, retype
from tests.stories.console import question as summary_of
from tests.support.api.roll import enrolled
from tests.support.conditions import HOUSES, NO, OWNERS, YES, motion, office
from tests.support.pages.chair import look
from tests.support.pages.club import club as club
from tests.support.pages.record import vote
from tests.web.controls import choose_from_menu

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

OUTVOTED = "could pass with more No than Yes"


async def test_the_editor_keeps_a_files_rules_and_the_result_gives_each_conditions_figures(club, console):
    town = club.town
    voters, roll = await enrolled(town, [(4, "Clergy"), (3, "Laity"), (2, "Laity")])
    ranked = Question("Chair?", "irv", ["Ada", "Bo", "Re-open"], 3, {"none_of_these": 2})
    owners = [OWNERS[0], {"needs": ">=2/3", "of": "roll"}]
    questions = [motion(conditions=owners, further_rounds=[{"needs": ">1/2"}]), office(conditions=HOUSES), ranked]
    election = await town.organiser.draft("Synod", questions, scheme="open")
    await town.organiser.upload_roll(election, roll)
    async with console.at(f"{b64(election)}/questions") as sue:
        page = sue.page
        await expect(summary_of(page, 0)).to_contain_text(
            "more than half of all eligible votes (by heads); at least 2/3 of all eligible votes (by shares). "
            "That is 2 of 3 members; 6 of 9 shares."
        )
        await expect(summary_of(page, 0)).to_contain_text(
            "another vote may follow. In that vote: Passes with more Yes than No."
        )
        await expect(summary_of(page, 2)).to_contain_text("“Re-open” is never eliminated.")
        await retype(page, "Question and seats", "#text-1", "Bishop?", 1)
        await look(page, "conditions-editor")
        await page.click("form .button.main")
        await page.wait_for_url("**/summary")
    saved = (await town.organiser.open(election))["questions"]
    assert (saved[1]["text"], [own["rules"] for own in saved]) == (
        "Bishop?",
        [question.rules for question in questions],
    )
    await town.caught_up()
    for voter, choice in zip(voters, ([NO, [0], [0]], [YES, [1], [1]], [YES, [1], [2, 1]]), strict=True):
        await vote(town, voter, election, choice)
    await town.counted(election)
    async with console.at(f"{b64(election)}/results") as sue:
        shown = sue.page.locator("main")
        await sue.page.click("#figures > summary")
        await expect(shown).to_contain_text("(by shares). Yes 5 · No 4 · Abstain 0. Needed: 6 of 9. Not met.")
        await expect(shown).to_contain_text("(Clergy, by shares). Ada 4 · Bo 0 · Cy 0. Needed: 3 of 4. Met by Ada.")
        await expect(shown).to_contain_text("“Re-open” stays in the count. Eliminated instead: Bo.")
        await choose_from_menu(sue.page, "more", "Download figures or pictures")
        await look(sue.page, "conditions-result")


async def test_a_low_majority_gets_a_warning_and_the_least_yes_votes_may_be_a_share(club, console):
    election = await club.town.organiser.draft("Referendum", [motion(needs=">=8%", of="roll")])
    async with console.at(f"{b64(election)}/review") as sue:
        await expect(sue.page.get_by_text(OUTVOTED)).to_be_visible()
        await look(sue.page, "conditions-warning")
    async with console.at(f"{b64(election)}/questions") as sue:
        page = sue.page
        await expect(page.get_by_text(OUTVOTED)).to_be_visible()
        async with changing(summary_of(page, 0), "Majority"):
            await page.get_by_role("button", name="Add a condition").click()
            await page.get_by_label("Of whom?").last.select_option("yes_no")
            await expect(page.locator(".example")).to_contain_text("at least 8% of all eligible votes")
        await expect(page.get_by_text(OUTVOTED)).to_be_hidden()
        await page.click("form .button.main")
        await page.wait_for_url("**/summary")
    [saved] = (await club.town.organiser.election(election))["questions"]
    assert saved["rules"] == {"conditions": [{"needs": ">=2/25", "of": "roll"}, {"needs": ">1/2"}]}
