"""Paper ballots in the console: the ticks of several organisers, and the answers that a paper offers."""

import msgspec
import pytest
from playwright.async_api import expect

from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.definitions.question import Question
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount, encode_paper, paper_digest
from tests.stories.people import look
from tests.support.coded import Coded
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
SIGNED_ENTRY = """async ([id, seed, batches]) => {
  const modules = ["ui/api.mjs", "manage/paper/votes.mjs", "lib/format/codes.mjs"].map(importAsPage);
  const [{ api }, { PaperVotes }, { organiserKey }] = await Promise.all(modules);
  const desk = { codes: { key: () => organiserKey(new Uint8Array(seed)) } };
  const votes = new PaperVotes(desk, await api.get(`/api/elections/${id}`));
  await votes.load();
  await votes.enter(batches, votes.state.version);
  return votes.state.entered;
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


async def test_a_late_envelope_gives_no_vote_away(town, console):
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
        await page.get_by_label("Yes", exact=True).fill("3")
        await page.get_by_label("No", exact=True).fill("3")
        await look(page, "paper-ticks")
        await page.click("main .actions button.main")
        await expect(dialog).to_contain_text("only the committee sees it")
        await look(page, "paper-enter-again")
        await dialog.locator("button.main").click()
        await expect(page.get_by_role("button", name="Correct them")).to_be_visible()
        await town.caught_up(deputy)
        second = Organiser(deputy.api)
        batches = msgspec.convert((await second.paper(election))["entered"]["batches"], list[PaperBatch])
        await second.enter_paper_ballots(election, batches)  # Now it is Sue's turn to confirm.
        await expect(page.locator("main")).to_contain_text("Confirming publishes them")
        await look(page, "paper-check")
        await page.click("main .actions button.main")
        await town.organiser.wait_for(election, ["tallied"], PATIENCE_S)
    minutes = " ".join((await minutes_text(town.organiser, election)).split())
    assert "may show how those members voted" not in minutes and "The ballot was secret" in minutes


async def test_the_console_signs_a_salted_commitment(town, console):
    coded, deputy = await Coded.opened(town, paper=True), await town.account(password=True)
    organiser = Organiser(town.organiser_account.api, coded.key)
    await organiser.committee(coded.id).appoint(deputy.email, "organiser")
    await organiser.tick_paper_voters(coded.id, coded.voters)
    await organiser.close(coded.id)
    await organiser.start_count(coded.id)
    batch = PaperBatch(sorted(map(b64, coded.voters)), 1, "", [QuestionCount([AnswerCount([0], 3)], 0)])
    async with console.at() as sue:
        entry = await sue.page.evaluate(SIGNED_ENTRY, [b64(coded.id), list(coded.seed), msgspec.to_builtins([batch])])
    assert unb64(entry["digest"]) == paper_digest(encode_paper([batch]), unb64(entry["salt"]))
