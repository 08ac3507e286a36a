"""Paper ballots in the console: the ticks of several organisers, and the answers that a paper offers."""

import pytest
from playwright.async_api import expect

from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.definitions.question import Question
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount
from tests.stories.people import look
from tests.support.minutes import minutes_text
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

TWO_ORGANISERS = """async (id) => {
  const [{ api }, { PaperVotes }] = await Promise.all(["ui/api.mjs", "manage/paper/votes.mjs"].map(importAsPage));
  const election = await api.get(`/api/elections/${id}`);
  const ids = (await api.get(`/api/elections/${id}/roll`)).voters.map((voter) => voter.id);
  const [ours, theirs] = [new PaperVotes({}, election), new PaperVotes({}, election)];
  const shown = [];
  for (const [votes, at, undo] of [[ours, 0], [theirs, 1], [ours, 2], [ours, 2, true], [theirs, 0, true], [ours, 3]]) {
    await votes.tick([ids[at]], undo);
    shown.push(votes.state.voters.map((voter) => ids.indexOf(voter.id)).sort().join(""));
  }
  return shown;
}"""


async def test_the_list_is_read_again_only_after_another_organiser_takes_a_tick_back(town, console):
    election = await town.open_for([f"paper{number}@example.org" for number in range(4)], paper=True)
    async with console.at() as sue:
        reads = []
        await sue.page.route("**/paper", lambda route: reads.append(route) or route.continue_())
        assert await sue.page.evaluate(TWO_ORGANISERS, b64(election)) == ["0", "01", "012", "01", "1", "13"]
        assert len(reads) == 1


async def test_paper_offers_to_abstain_where_the_online_ballot_does(town, console):
    question = Question("Do you elect Ada?", "motion", ["Yes", "No"], 1)
    election = await town.open_for(["ann@paper.example", "bo@paper.example"], questions=[question], paper=True)
    async with console.at(f"{b64(election)}/paper") as sue:
        page = sue.page
        await expect(page.locator(".ballot-paper li")).to_have_text(["Yes", "No", "Abstain"])
        await page.get_by_role("button", name="ann@paper.example").click()
        await page.wait_for_selector(".notice.warn")
        await town.organiser.close(election)
        await town.organiser.start_count(election)
        await page.get_by_role("radio", name="Abstain or blank").check()
        await page.click("main .actions button.main")
        await expect(page.locator("dialog[open] tbody tr").last).to_contain_text("Abstain or blank")
        await page.keyboard.press("Escape")


async def test_a_late_envelope_is_warned_of_and_the_result_says_so(town, console):
    question = Question("Mend the roof?", "motion", ["Yes", "No"], 1)
    addresses = [f"member{number}@late.example" for number in range(5)]
    election = await town.open_for([*addresses, "nora@late.example"], questions=[question], paper=True)
    deputy = await town.account(password=True)
    await town.organiser.committee(election).appoint(deputy.email, "organiser")
    voters = [voter["id"] async for voter in town.organiser.voters(election) if voter["email"] in addresses]
    await town.organiser.tick_paper_voters(election, list(map(unb64, voters)))
    await town.organiser.close(election)
    await town.organiser.start_count(election)
    count = QuestionCount([AnswerCount([0], 3), AnswerCount([1], 2)], 0)
    await town.organiser.enter_paper_ballots(election, [PaperBatch(voters, 1, "", [count])])
    async with console.at(f"{b64(election)}/paper") as sue:
        page = sue.page
        dialog = page.locator("dialog[open]")
        await page.click("#open-correct-ticks")
        await page.get_by_role("button", name="nora@late.example").click()
        await expect(dialog).to_contain_text("This can reveal how a member voted")
        await look(page, "paper-tick-again")
        assert (await town.organiser.paper(election))["ticked"] == 5
        await dialog.locator("button.main").click()
        await page.get_by_label("Yes", exact=True).fill("3")
        await page.get_by_label("No", exact=True).fill("3")
        await look(page, "paper-ticks")
        await page.click("main .actions button.main")
        await expect(dialog).to_contain_text("This can reveal how a member voted")
        await look(page, "paper-enter-again")
        await dialog.locator("button.main").click()
        await expect(page.get_by_role("button", name="Correct them")).to_be_visible()
        digest = (await town.organiser.paper(election))["entered"]["digest"]
        await town.caught_up(deputy)
        await Organiser(deputy.api).confirm_paper_ballots(election, unb64(digest))
        await town.organiser.wait_for(election, ["tallied"], PATIENCE_S)
        await sue.show(f"{b64(election)}/results")
        await expect(page.locator("main")).to_contain_text("may show how those members voted")
        await look(page, "paper-result")
    minutes = " ".join((await minutes_text(town.organiser, election)).split())
    assert "may show how those members voted" in minutes and "The ballot was secret" not in minutes
