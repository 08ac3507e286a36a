"""Paper ballots in the console: the ticks of several organisers, and the answers that a paper offers."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from ballot.voting.definitions.question import Question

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


@pytest.mark.parametrize("is_older_node", [False, True])
async def test_the_list_is_read_again_only_after_another_organiser_takes_a_tick_back(town, console, is_older_node):
    election = await town.open_for([f"paper{number}@example.org" for number in range(4)], paper=True)
    async with console.at() as sue:
        reads = []
        await sue.page.route("**/paper", lambda route: reads.append(route) or route.continue_())
        if is_older_node:
            refusal = {"refusal": "BadParameter"}
            await sue.page.route(lambda url: "since=" in url, lambda route: route.fulfill(status=400, json=refusal))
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
        await page.get_by_role("radio", name="Abstain or blank").check()
        await page.click("main .actions button.main")
        await expect(page.locator("dialog[open] tbody tr").last).to_contain_text("Abstain or blank")
        await page.keyboard.press("Escape")
