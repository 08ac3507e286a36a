"""The console asks only for the newer ticks, and still follows what other organisers do."""

import pytest

from ballot.ledger.format.base64url import b64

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
