"""The short form and the review say what will decide each question."""

import json

import pytest
from playwright.async_api import expect

from tests.stories.people import press
from tests.support.drafting import contest
from tests.support.pages.editor import look
from tests.web.controls import choose_from_menu
from tests.web.shots import flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def test_an_annual_vote_announces_each_rule_under_its_question_and_stores_it(console):
    async with console.at("new/start") as sue:
        page = sue.page
        await page.get_by_role("button", name="Annual vote").click()
        await press(page, "Remove question 1")
        await press(page, "Remove question 1")
        assert (await page.input_value("#title")).startswith("Annual vote 20")
        await page.fill("#option-0-0", "Ada")
        await page.fill("#option-0-1", "Bo")
        await expect(page.locator(".tie-rule")).to_contain_text("You settle it after the count")
        await choose_from_menu(page, "add-question-1", "Election")
        await page.fill("#text-1", "Who should be the secretary?")
        await page.fill("#option-1-0", "Cy")
        await page.fill("#option-1-1", "Di")
        await page.select_option("#way-1", "irv")
        await choose_from_menu(page, "add-question-2", "Motion")
        await page.fill("#text-2", "Shall we buy a shredder?")
        await page.fill("#roll", "ann@review.example")
        await press(page, "Review")
        ties = ["You settle it after the count", "The computer draws lots", "The motion fails."]
        await expect(page.locator(".reviewed-question .reviewed-rules")).to_contain_text(ties)
        await press(page, "Try it as a voter")
        await expect(page.locator("#question-1-rule")).not_to_contain_text("In a tie")
        await page.locator("dialog[open] #question-1").get_by_text("More rules").click()
        await expect(page.locator("dialog[open] #question-1").get_by_text("the computer draws lots")).to_be_visible()
        assert await flaws(page) == []
        await page.keyboard.press("Escape")
        await press(page, "Send 1 invitation")
        await page.wait_for_url("**/sent")
        path = f"/api/elections/{page.url.partition('#')[2].removesuffix('/sent')}"
    election = (await console.town.organiser_account.api.ask("GET", path)).json()
    assert [question["rules"].get("ties") for question in election["questions"]] == ["decide", None, None]


async def test_an_election_file_with_a_stray_comma_is_refused_with_its_line(console):
    text = b'{\n  "title": "Chair",\n  "contests": [],\n}'
    async with console.at() as sue:
        async with sue.page.expect_file_chooser() as chooser:
            await choose_from_menu(sue.page, "menu", "Open an election file")
        await (await chooser.value).set_files({"name": "chair.json", "mimeType": "application/json", "buffer": text})
        await expect(sue.page.locator(".notice.bad")).to_contain_text("Line 3 of this file has a comma too many.")


async def test_a_draft_without_candidates_offers_nominations_and_no_conclusion(console):
    chair = {"text": "Chair", "method": "plurality", "if_unopposed": "yes_no"}
    draft = {"title": "Class", "contests": [chair]}
    election = (await console.town.organiser_account.api.ask("POST", "/api/elections?unfinished=1", draft)).json()["id"]
    async with console.at(f"{election}/summary") as sue:
        await expect(sue.page.locator(".summary")).to_contain_text("Anybody on the internet can download")
        await sue.page.get_by_role("link", name="Paper ballots").click()
        await expect(sue.page.locator("#on-paper input")).to_be_focused()
        await sue.show(f"{election}/nominations")
        await expect(sue.page.locator("main .button")).to_have_attribute("href", f"#{election}/questions")


async def test_a_lone_candidates_question_reads_as_one_sentence_and_her_name_is_said_to_be_public(console):
    async with console.at("new/start") as sue:
        page = sue.page
        await page.get_by_role("radio", name="Election").check()
        await page.fill("#text-0", "Who should be the treasurer?")
        await page.fill("#option-0-0", "Ada")
        await page.fill("#roll", "ann@review.example")
        await press(page, "Review")
        question = await page.inner_text(".reviewed-question")
        assert "Who should be the treasurer: Ada is unopposed." in question
        assert "That includes the candidates" in await page.inner_text("main")


async def test_the_doubts_about_a_file_are_shown_and_the_ballot_names_its_nominee(console):
    chair = contest("Do you confirm our chair?", "Yes", "No", id="chair", method="motion", nominee="Mei Wu")
    text = json.dumps({"title": "Chair", "contests": [chair]}).encode()
    async with console.at() as sue:
        page = sue.page
        async with page.expect_file_chooser() as chooser:
            await choose_from_menu(page, "menu", "Open an election file")
        await (await chooser.value).set_files({"name": "chair.json", "mimeType": "application/json", "buffer": text})
        await expect(page.locator(".draft-summary .notice.warn")).to_contain_text("elects 'Mei Wu'")
        await look(page, "file-warnings")
        await press(page, "Review")
        await expect(page.locator(".reviewed-question")).to_contain_text("Yes: Mei Wu")
        await expect(page.get_by_text("A Yes elects Mei Wu")).to_be_visible()
