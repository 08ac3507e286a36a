"""Wherever a page says how many votes were counted, it also says how many ballots were invalid."""

from contextlib import aclosing

import msgspec
import pytest
from playwright.async_api import expect

from ballot.client.live import listen
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.definitions.question import Question
from tests.support.examples import vote_with_random_seed
from tests.web.shots import Pages, flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

CHAIR = Question("Who chairs?", "plurality", ["Ada", "Bo", "Cy"], 1, {"needs": ">1/2"})
INVALID = "1 online ballot was invalid."


async def test_the_result_page_names_the_invalid_ballots_of_the_round_that_decided(pages: Pages, tmp_path):
    town = pages.town
    voters = [await town.voter() for _ in range(3)]
    careless = f"careless{next(town.numbers)}@example.org"
    roll = [*(voter.account.email for voter in voters), careless]
    first = await town.open_for(roll, [CHAIR], audience="everyone")
    for option, voter in enumerate(voters[:2]):
        await town.vote(voter, await voter.fetch_election(first), [option])
    await town.counted(first)
    runoff = unb64((await town.organiser.second_round(first))["id"])
    await town.organiser.open(runoff)
    for option, voter in zip([0, 0, 1], voters, strict=True):
        await town.vote(voter, await voter.fetch_election(runoff), [option])
    await vote_with_random_seed(town, careless, runoff, "Bo", tmp_path)
    await town.counted(runoff)

    for election, size in (first, "desktop"), (runoff, "phone"):
        async with pages.at(f"/e/#{b64(election)}", size) as page:
            await expect(page.locator(".result")).to_contain_text(f"3 votes counted. {INVALID}")
            assert await flaws(page) == []


async def test_a_meeting_hears_of_an_invalid_ballot_with_the_verdict(pages: Pages, tmp_path):
    town = pages.town
    careless = f"careless{next(town.numbers)}@example.org"
    chair = await town.organiser.call_meeting("Annual meeting")
    await town.organiser.upload_roll(chair.meeting, [careless])
    vote = await chair.add_vote({"questions": [msgspec.to_builtins(CHAIR)]})
    await chair.begin()
    async for member in town.organiser.voters(chair.meeting):
        await chair.mark(unb64(member["id"]), present=True)
    await town.organiser.open(vote)
    await vote_with_random_seed(town, careless, vote, "Bo", tmp_path)
    await town.counted(vote)

    async with aclosing(listen(town.organiser_account.api, chair.meeting)) as events:
        event = await anext(fields async for name, fields in events if name == "vote")
    totals = """async ([questions, event]) => {
      const { recordOf } = await importAsPage("meeting/verdict.mjs");
      const { statementsOf } = await importAsPage("lib/statements/index.mjs");
      const { textOf } = await importAsPage("ui/charts/wording.mjs");
      return textOf(...statementsOf(recordOf(questions, event), 0));
    }"""
    questions = (await town.organiser.election(vote))["questions"]
    async with pages.at(f"/e/#{b64(vote)}") as page:
        await page.wait_for_selector("h1")
        assert INVALID in await page.evaluate(totals, [questions, event])
    await chair.end()
