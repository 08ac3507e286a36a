"""The console asks about the doubtful lines of a list, and sends what was answered."""

from pathlib import Path

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from ballot.voting.definitions.question import Question
from tests.stories.console import printed
from tests.stories.people import confirm, look, press, says
from tests.support.lists import A
from tests.support.pages.club import Club
from tests.support.waiting import until
from tests.web.console import Console
from tests.web.list_table import NEXT_STEP, answer, edit_text, row_in
from tests.web.polls import Polls
from tests.web.shots import Pages

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

LIST = f"Name;Street;E-mail;Votes\nBo Holt;Ring 1;;120\nBo Holt;Weg 9;;85\nAda Berg;Ring 3;{A};50\nJumla;;;255"
PETRA = "petra@classes.example"
PARENTS = f"""Name;Email;Class;Eligible to vote
Petra Sommer;{PETRA};1a;Yes
Bo Lind;bo@classes.example;1a;No
Cy Roy;cy@classes.example;3b;Yes
Petra Sommer;{PETRA};3b;Yes"""


async def test_a_total_is_left_out_and_namesakes_are_kept_apart(pages: Pages, console: Console) -> None:
    club = Club(pages.town, pages.chromium)
    name = await club.draft()
    async with console.at(f"{name}/voters") as sue:
        page = sue.page
        await page.fill("#roll", f"Name;E-mail\nAda Berg;{A}\nBo Holt;by post")
        await expect(row_in(page, "badAddress", "Bo Holt")).to_be_visible()
        await expect(page.locator("#list-badAddress input:checked")).to_have_count(0)
        await look(page, "list-words-for-an-address")
        await page.get_by_role("button", name="Correct: Bo Holt").last.click()
        await page.locator("#list-badAddress .input").fill("Bo Holt bo@example.org")
        await page.keyboard.press("Enter")
        await expect(row_in(page, "badAddress", "bo@example.org").get_by_role("checkbox")).to_be_checked()
        await edit_text(page)
        await page.fill("#roll", LIST)
        await expect(row_in(page, "remark", "Jumla")).to_contain_text("Left out")
        await expect(page.locator(NEXT_STEP)).to_have_text("Continue")
        await answer(page, "namesake", "One person")
        await expect(row_in(page, "namesake", "Ring 1")).to_contain_text("205 votes")
        await row_in(page, "namesake", "Weg 9").get_by_role("checkbox").check()
        await expect(row_in(page, "namesake", "Bo Holt")).to_contain_text(["as “Bo Holt (1)”", "as “Bo Holt (2)”"])
        await look(page, "list-labels")
        await sue.press(NEXT_STEP)
        await page.wait_for_selector("[aria-label='Change: Bo Holt (2)']")
    listed = (await club.town.organiser_account.api.ask("GET", f"/api/elections/{name}/roll")).json()["voters"]
    assert {voter["name"]: voter["weight"] for voter in listed} == {
        "Bo Holt (1)": 120,
        "Bo Holt (2)": 85,
        "Ada Berg": 50,
    }


@pytest.mark.small_classes
async def test_a_parent_votes_in_two_classes_online_and_on_paper(
    pages: Pages, console: Console, tmp_path: Path
) -> None:
    town, organiser = pages.town, pages.town.organiser
    questions = [
        Question(f"Who speaks for {name}?", "plurality", ["Eva", "Max"], 1, groups=[name]) for name in ("1a", "3b")
    ]
    election = await organiser.draft(
        "Parents", [*questions, Question("Outing?", "plurality", ["Zoo", "Lake"], 1)], paper=True
    )
    async with console.at(f"{b64(election)}/voters") as sue:
        page = sue.page
        await page.fill("#roll", PARENTS)
        await look(page, "list-ineligible")
        await expect(row_in(page, "all", "Bo Lind")).to_contain_text("Eligible to vote: No")
        await answer(page, "groups", "One for each group")
        await look(page, "list-answered")
        await press(page, "Put 3 voters on the roll")
        await says(page, "1 member would vote more than once", "hold a separate vote: Outing?")
        await look(page, "voters-draft")
        await sue.show(f"{b64(election)}/review")
        await says(page, "1 member would vote more than once")
        await organiser.open(election)
        await organiser.mail(election, "invitation")
        await until(lambda: all(town.letters(f"(Petra Sommer ({name}))", PETRA) for name in ("1a", "3b")))

        polls = Polls(town, pages.chromium)
        async with polls.phone() as context:
            booth = await polls.sign_in(context, PETRA, f"{polls.url}/vote/#{b64(election)}")
            await booth.tap("button:has-text('Petra Sommer (3b)')")
            await says(booth, "Voting as Petra Sommer (3b)", "Who speaks for 3b?")

        await sue.show(f"{b64(election)}/paper")
        first, second = await printed(page, "Print the ballot paper", tmp_path / "papers.pdf")
        assert "Only for: 1a" in first and "Outing?" in first and "3b" not in first
        assert "Only for: 3b" in second and "Outing?" in second and "1a" not in second
        await press(page, "Tick off: Petra Sommer (1a)")
        await says(page, "Ticked off: 1")
        await look(page, "paper-ticks")
        await organiser.close(election)
        await organiser.start_count(election)
        await sue.show(f"{b64(election)}/paper")
        for option in ("Eva", "Zoo"):
            await page.get_by_label(option).check()
        await press(page, "Check the entries")
        assert "Petra" not in await page.inner_text("main")
        await confirm(page, "Enter the paper ballots")
        await says(page, "The paper ballots are recorded", "1 member · 1a")
        assert "Petra" not in await page.inner_text("main")
