"""Drafts in the console: two organisers at one, texts that are too long, files, and deleting."""

import json
from pathlib import Path

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from tests.stories.console import SEND, adding, change, done, retype
from tests.stories.console import question as summary_of
from tests.stories.people import press, says
from tests.support.pages.club import Club
from tests.support.pages.editor import look
from tests.support.town import FRUIT
from tests.web.console import Console
from tests.web.controls import choose_from_menu
from tests.web.shots import Pages

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

SAVE = "main form .actions button.main"
MOTION = {"text": "Buy a boat?", "method": "motion", "options": ["Yes", "No"], "max_choices": 1}
LOOK_AT_ANOTHER_TAB = """() => {
  Object.defineProperty(document, "hidden", { value: true, configurable: true });
  document.dispatchEvent(new Event("visibilitychange"));
  delete document.hidden;
}"""


@pytest.fixture(scope="module")
def club(pages: Pages) -> Club:
    return Club(pages.town, pages.chromium)


async def test_two_tabs_edit_one_draft_and_nobody_opens_what_they_have_not_read(club: Club, console: Console) -> None:
    name, organiser = await club.draft("ada@example.org"), club.town.organiser
    async with console.at(f"{name}/questions") as hands:
        first, second = await hands.page.context.new_page(), hands.page
        await first.goto(second.url)
        await retype(second, "Candidates", "#option-0-1", "Grace Hopper")
        await retype(first, "Candidates", "#option-0-0", "Ada Lovelace")
        for page in (first, second):
            await page.click(SAVE)
            await page.wait_for_url("**/summary")
        await first.go_back()
        await hands.show(f"{name}/questions")
        await expect(second.locator(".contest")).to_contain_text("Ada Lovelace, Grace Hopper")

        await retype(second, "Question and seats", "#text-0", "Who shall lead?")
        await second.click(SAVE)
        await second.wait_for_url("**/summary")
        await retype(first, "Question and seats", "#text-0", "Who shall preside?")
        await first.click(SAVE)
        await first.wait_for_selector(".conflicts >> text=Who shall lead?")
        await look(first, "conflict")
        await first.reload()
        await expect(first.locator(".contest h2")).to_have_text("Who shall preside?")
        await first.click("text=Keep my version")
        await first.wait_for_selector("text=are not saved yet", state="detached")
        shown = await organiser.election(unb64(name))
        [question] = shown["questions"]
        assert [question["text"], *question["options"]] == [
            "Who shall preside?",
            "Ada Lovelace",
            "Grace Hopper",
            "Katherine",
        ]

        await first.goto(f"{club.url}/manage/#{name}/review")
        await first.wait_for_selector(SEND)
        await organiser.amend(unb64(name), {"description": "Slipped in"})
        await first.locator(SEND).evaluate_all("(buttons) => buttons[0]?.click()")  # Unless the page has noticed.
        await first.wait_for_selector(".reviewed-ballot >> text=Slipped in")
        await expect(first.locator(SAVE)).to_have_text("Review it again")
    assert (await organiser.election(unb64(name)))["status"] == "draft"


async def test_the_review_learns_that_the_vote_is_open(club: Club, console: Console) -> None:
    name = await club.draft("ada@example.org")
    async with console.at(f"{name}/review") as sue:
        await sue.page.wait_for_selector(SEND)
        await club.town.organiser.open(unb64(name))
        await sue.page.wait_for_url(f"**/#{name}/live")


async def test_the_editor_learns_that_the_vote_is_open_when_it_saves_in_the_background(
    club: Club, console: Console
) -> None:
    name = await club.draft("ada@example.org")
    async with console.at(f"{name}/questions") as sue:
        await club.town.organiser.open(unb64(name))
        await retype(sue.page, "Candidates", "#option-0-0", "Ada Lovelace")
        await sue.page.evaluate(LOOK_AT_ANOTHER_TAB)
        await sue.page.wait_for_selector("text=The vote has already been opened")
        await look(sue.page, "edited-too-late")


async def test_a_file_becomes_a_draft_whose_texts_are_not_cut_and_which_is_deleted(
    club: Club, console: Console, tmp_path: Path
) -> None:
    question = {"text": "Who?", "method": "plurality", "options": ["Ada", "Bo"], "max_choices": 1}
    fields = {"title": "From last year", "questions": [question, MOTION], "closes_at": "2020-06-18T18:00:00Z"}
    file, statement = tmp_path / "election.json", "I have rowed for thirty years. " * 200
    async with console.at("") as hands:
        page = hands.page
        for text, outcome in (("name,email", "text=cannot be read as an election"), (json.dumps(fields), ".summary")):
            file.write_text(text)
            async with page.expect_file_chooser() as chooser:
                await choose_from_menu(page, "menu", "Open an election file")
            await (await chooser.value).set_files(file)
            await page.wait_for_selector(outcome)
            if outcome != ".summary":
                await look(page, "file-refused")
        election = unb64(page.url.partition("#")[2].partition("/")[0])
        await change(page, "questions")
        await page.get_by_role("button", name="Change: Candidates").click()
        await page.get_by_role("button", name="Statement, link and photo: Ada").click()
        await page.focus("#statement-0")
        await page.keyboard.insert_text(f"{statement}\n\n{statement}")
        await page.click(SAVE)
        await expect(page.locator("#statement-0")).to_be_focused()
        await expect(page.locator("#statement-0-error")).to_contain_text("12,401 characters")
        await page.fill("#statement-0", "I row.\n\nI\tsteer.")
        assert await page.inner_text(".example .prose") == "I row.\n\nI steer."
        await page.fill("#option-0-1", "Bo" * 101)
        await look(page, "long")
        await page.fill("#option-0-1", "Bo")
        await done(page)
        async with adding(summary_of(page, 1), "Quorum"):
            await page.fill("#quorum-1", "25 %")
        await page.click(SAVE)
        await page.wait_for_selector(".summary")
        first, second = (await club.town.organiser.election(election))["questions"]
        assert (first["about"][0]["text"], second["rules"]) == ("I row.\n\nI steer.", {"quorum": "1/4"})

        await choose_from_menu(page, "more", "Delete this draft")
        await page.click("dialog[open] button.main")
        await page.wait_for_selector("h1:text-is('Elections')")
        assert "From last year" not in await page.inner_text("main")
    assert (await club.town.organiser.election(election))["status"] == "cancelled"


async def test_two_chairs_edit_one_meeting(club: Club, console: Console) -> None:
    chair, organiser = await club.town.organiser.call_meeting("Spring"), club.town.organiser
    vote = await chair.add_vote({"questions": [MOTION]})
    await club.town.caught_up()
    async with console.at(f"{b64(chair.meeting)}/meeting") as hands:
        page = hands.page
        await page.fill("#title", "Spring meeting")
        await page.fill("#quorum", "50%")
        await organiser.amend(chair.meeting, {"contact": "sue@example.org"})
        await chair.set_quorum(10)
        await page.click(SAVE)
        await page.wait_for_selector("text=now: 10")
        await look(page, "meeting")
        await page.click(SAVE)
        await page.wait_for_selector(".draft-summary")
        await hands.show(f"{b64(chair.meeting)}/agenda")
        await page.click(".agenda .tools button")
        await page.fill("#text-0", "Buy two boats?")
        await organiser.amend(vote, {"questions": [MOTION | {"rules": {"needs": ">=2/3"}}]})
        await page.click(SAVE)
        await page.wait_for_selector(".agenda >> text=Buy two boats?")
    await club.town.all_applied()
    shown = await chair.show()
    assert (shown["title"], shown["contact"], shown["quorum"]) == ("Spring meeting", "sue@example.org", "1/2")
    assert [(one["text"], one["rules"]) for one in shown["votes"][0]["questions"]] == [
        ("Buy two boats?", {"needs": ">=2/3"})
    ]


async def test_dates_say_when_the_result_is_announced(club, console):
    name = await club.draft()
    async with console.at(f"{name}/dates") as sue:
        page = sue.page
        for answer, settings in {
            "At a later time": (True, True),
            "When I announce it": (True, False),
            "After the close": (False, False),
        }.items():
            await page.get_by_label("When is the result announced?").select_option(label=answer)
            await page.click("main .actions button.main")
            await page.wait_for_selector(".summary")
            saved = await club.town.organiser.election(unb64(name))
            assert (saved["count_waits"], bool(saved["counts_at"])) == settings
            await sue.show(f"{name}/dates")
            await expect(page.locator("#publish option:checked")).to_have_text(answer)


async def test_a_copy_and_a_file_with_paper_wait_for_the_papers(town, console):
    original = await town.organiser.draft("Box", [FRUIT], paper=True)
    file = await town.organiser_account.api.ask("GET", f"/api/elections/{b64(original)}/file")
    async with console.at(f"{b64(original)}/copy") as sue:
        page = sue.page
        await press(page, "Make the copy")
        await says(page, "The count waits until you enter the paper ballots")
        await sue.show("")
        async with page.expect_file_chooser() as chooser:
            await choose_from_menu(page, "menu", "Open an election file")
        await (await chooser.value).set_files({"name": "box.json", "mimeType": "application/json", "buffer": file.body})
        await says(page, "The count waits until you enter the paper ballots")
