"""A voter closes the page between the credential and the ballot."""

import asyncio

import pytest
from playwright.async_api import Page

from ballot.ledger.format.base64url import b64
from tests.stories.people import says
from tests.support.pages.phones import RECORDED, arrive, called, look, motion, vote
from tests.support.town import FRUIT
from tests.web.polls import HARBOUR, Polls, cast, choose, is_cast, recorded
from tests.web.shots import flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

IS_GUARDED = "!dispatchEvent(new Event('beforeunload', { cancelable: true }))"
NOTE_REQUESTS = """{
  const original = fetch;
  globalThis.requests = [];
  globalThis.fetch = (url, options = {}) => {
    const heading = document.querySelector("h1")?.innerText;
    const { method = "GET", keepalive } = options;
    requests.push({ path: new URL(url, location).pathname, method, keepalive, heading });
    return original(url, options);
  };
}"""


async def lose_the_credentials_answer(page: Page) -> None:
    """Taps the button, and returns once the credential is issued. The page never gets it."""
    is_issued = asyncio.Event()

    async def swallow(route):
        await route.fetch()
        is_issued.set()

    await page.route("**/credential", swallow)
    await page.tap("text=Cast my vote")
    await is_issued.wait()


async def test_leaving_is_guarded_from_the_tap_and_a_ballot_that_comes_back_says_so(polls: Polls) -> None:
    email = next(polls.emails)
    async with polls.phone() as context:
        page = await polls.enter(context, email)
        assert "not been cast yet" not in await page.inner_text("main")
        await choose(page)
        assert not await page.evaluate(IS_GUARDED)
        await lose_the_credentials_answer(page)
        assert await page.evaluate(IS_GUARDED)
        await page.close()

        page = await polls.enter(context, email)
        await says(page, "Your vote has not been cast yet.")
        assert await flaws(page) == []
        await choose(page)
        await cast(page)
        await recorded(page)
        assert not await page.evaluate(IS_GUARDED)


async def test_only_a_voter_who_was_interrupted_is_told_after_the_close_that_no_ballot_left(polls: Polls) -> None:
    dora = next(polls.emails)
    reader = next(polls.emails)
    election = await polls.town.open_for([dora, reader], [FRUIT, HARBOUR], audience="everyone")
    url = f"{polls.url}/vote/#{b64(election)}"
    async with polls.phone() as interrupted, polls.phone() as idle:
        page = await polls.enter(idle, reader, url)
        await choose(page)
        await page.close()
        page = await polls.enter(interrupted, dora, url)
        await choose(page)
        await lose_the_credentials_answer(page)
        await page.close()
        await polls.town.organiser.close(election)
        await polls.town.caught_up()
        for context in (idle, interrupted):
            page = await context.new_page()
            await page.goto(url)
            await says(page, "This vote has ended")
            assert ("sent no ballot" in await page.inner_text("main")) == (context is interrupted)
        await look(page, "closed-interrupted")


async def test_the_ballot_leaves_before_the_next_screen_is_drawn_and_may_outlive_the_page(polls: Polls) -> None:
    async with polls.phone(NOTE_REQUESTS) as context:
        page = await polls.enter(context)
        await choose(page)
        review = await page.inner_text("h1")
        async with page.expect_request(is_cast):
            await page.tap("text=Cast my vote")
        await recorded(page)
        requests = await page.evaluate("requests")
        [ballot] = [request for request in requests if (request["path"], request["method"]) == ("/api/votes", "POST")]
        assert (ballot["keepalive"], ballot["heading"]) == (True, review)


async def test_in_a_meeting_leaving_is_guarded_and_a_ballot_that_comes_back_says_so(polls: Polls) -> None:
    town = polls.town
    email = next(polls.emails)
    chair, meeting = await called(town, email)
    election = await chair.add_vote(motion("Are the accounts approved?"))
    await chair.begin()
    async with polls.phone() as context:
        page = await polls.sign_in(context, email, f"{polls.url}/meeting/#{meeting}")
        await arrive(page)
        await town.organiser.open(election)
        await page.tap("#question-0 label:has-text('Yes')")
        await page.tap("text=Review")
        await look(page, "meeting-review")
        assert not await page.evaluate(IS_GUARDED)
        await lose_the_credentials_answer(page)
        assert await page.evaluate(IS_GUARDED)
        await page.close()

        page = await polls.sign_in(context, email, f"{polls.url}/meeting/#{meeting}")
        await says(page, "Your vote has not been cast yet.")
        await look(page, "meeting-interrupted")
        await vote(page, "No")
        await page.wait_for_selector(RECORDED)
        assert not await page.evaluate(IS_GUARDED)
    assert await town.cast_count(election) == 1
