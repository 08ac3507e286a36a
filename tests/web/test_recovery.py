"""One request for a module fails, and the browser would not ask for it again: the page recovers by itself."""

import pytest

from ballot.ledger.format.base64url import b64
from tests.stories.people import press, says
from tests.support.coded import Coded
from tests.support.pages.letters import link_of
from tests.support.pages.phones import motion, sign_in
from tests.web.console import signed_in
from tests.web.polls import CASTS, Polls, choose, fail_once, recorded
from tests.web.shots import Pages

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def test_the_tests_browser_remembers_a_failed_import(polls: Polls) -> None:
    async with polls.at("/") as page:
        asked = await fail_once(page.context, "/ui/qr.mjs")
        attempt = "import('/ui/qr.mjs').then(() => 'loaded', () => 'failed')"
        assert [await page.evaluate(attempt) for _ in range(2)] == ["failed", "failed"] and len(asked) == 1


async def test_a_voter_stays_signed_in_and_a_sealed_ballot_is_sent(polls: Polls) -> None:
    before = await polls.town.cast_count(polls.id)
    async with polls.phone() as context:
        at_start = await fail_once(context, "/vote/screens.mjs")
        after_sign_in = await fail_once(context, "/blind/envelope.mjs")
        page = await polls.enter(context)
        assert len(at_start) > 1 and len(after_sign_in) > 1
        await choose(page)
        await page.route(CASTS, lambda route: route.abort())
        await page.tap("text=Cast my vote")
        await page.wait_for_selector(".notice.warn")
        await page.close()

        while_sending = await fail_once(context, "/vote/protocol.mjs")
        page = await context.new_page()
        await page.goto(polls.booth)
        await recorded(page)
        assert len(while_sending) > 1
    assert await polls.town.cast_count(polls.id) == before + 1


async def test_a_letter_need_not_be_scanned_again(polls: Polls) -> None:
    election = await Coded.opened(polls.town)
    async with polls.phone() as context:
        asked = await fail_once(context, "/vote/protocol.mjs")
        page = await context.new_page()
        await page.goto(polls.url + link_of(election, 0))
        await page.wait_for_selector("#question-0")
        assert len(asked) > 1 and page.url == f"{polls.url}/vote/#{b64(election.id)}"


async def test_a_member_gets_into_the_meeting(polls: Polls) -> None:
    chair = await polls.town.organiser.call_meeting("Spring")
    await polls.town.organiser.upload_roll(chair.meeting, [email := next(polls.emails)])
    await chair.begin()
    await polls.town.caught_up()
    async with polls.phone() as context:
        asked = await fail_once(context, "/meeting/round.mjs")
        async with context.expect_event("request", lambda request: "/events" in request.url):
            await polls.sign_in(context, email, f"{polls.url}/meeting/#{b64(chair.meeting)}")
        assert len(asked) > 1


async def meeting_with_a_trustee(pages: Pages, email: str) -> str:
    chair = await pages.town.organiser.call_meeting("Autumn", scheme="mixnet")
    await chair.add_vote(motion("Is the board discharged?"))
    await pages.town.organiser.invite_trustee(chair.meeting, email, "Tess")
    await chair.begin()
    await pages.town.caught_up()
    return b64(chair.meeting)


async def test_the_chair_learns_which_trustee_is_missing(pages: Pages) -> None:
    meeting = await meeting_with_a_trustee(pages, f"tess{next(pages.town.numbers)}@example.org")
    async with pages.at("", script=signed_in(pages.town.organiser_account)) as page:
        asked = await fail_once(page.context, "/mixnet/ui/console.mjs")
        await page.goto(f"{pages.url}/manage/#{meeting}/room")
        await says(page, "Waiting for a key from: Tess")
        assert len(asked) > 1


async def test_a_trustee_tries_again_without_signing_out(pages: Pages) -> None:
    email = f"tess{next(pages.town.numbers)}@example.org"
    meeting = await meeting_with_a_trustee(pages, email)
    async with pages.at(f"/trustee/#{meeting}", "phone") as page:
        await fail_once(page.context, "/trustee-mixnet.json")
        await sign_in(pages.town, page, email)
        await press(page, "Try again")
        await says(page, "Make your key")
