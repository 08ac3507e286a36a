"""Links that mail filters have rewritten, old browsers, slow lines, and a ballot that stays open."""

import asyncio
import re

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from tests.support import node
from tests.support.links import mailed_link
from tests.support.pages.links import follow, picture
from tests.support.town import FRUIT
from tests.web.polls import HARBOUR, cast, choose, recorded

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

SAFARI_15_3 = """
delete Object.hasOwn, delete Array.prototype.at, delete Array.prototype.findLast;
delete Crypto.prototype.randomUUID, delete globalThis.BroadcastChannel;
"""
TIME_LIMITS = """
const later = setTimeout, limits = [], isLimit = (ms) => [15_000, 45_000, 120_000].includes(ms);
globalThis.setTimeout = (work, ms, ...more) => (isLimit(ms) ? limits.push(work) : later(work, ms, ...more));
globalThis.endTimeLimits = () => limits.splice(0).forEach((work) => work());
"""
"""Requests run out of time only when the test says so."""
COME_BACK = "document.dispatchEvent(new Event('visibilitychange'))"


async def invite(polls, count=1, **fields):
    """An election whose roll has only addresses, those addresses, and their personal links."""
    town = polls.town
    emails = [f"eva{next(town.numbers)}@example.org" for _ in range(count)]
    election = await town.open_for(emails, [FRUIT, HARBOUR], personal_links=True, **fields)
    await town.organiser.mail(election, "invitation")
    return election, emails, [await mailed_link(town, election, email) for email in emails]


async def test_a_rewritten_link_leads_to_a_ballot_that_names_its_voter_and_the_secret_is_in_no_log(polls):
    election, [email], [link] = await invite(polls)
    address, fragment = link.split("#")
    escaped = fragment.replace("/", "%2F").replace("=", "%3D")
    async with polls.phone() as phone:
        for rewritten in (f"%23{fragment}", f"#{escaped}", f"#{fragment.replace('=', '%3D')}", f"%20#{fragment}"):
            page = await follow(polls, phone, address + rewritten)
            await expect(page.locator(".member")).to_have_text(f"Voting as {email}")
            assert page.url == f"{polls.url}/vote/#{b64(election)}"
        await picture(page, "address-only")
        await choose(page)
        await cast(page)
        await page.tap("text=Save my receipt")
        await page.tap("dialog[open] button.main")
        await expect(page.get_by_text("No file? Open this page in your browser.")).to_be_in_viewport()
        await picture(page, "download")
    logs = [log.read_bytes() for log in polls.town.cluster.folder.rglob("*.log")]
    assert logs and not any(fragment.rpartition("=")[2].encode() in log for log in logs)


async def test_a_request_that_hangs_is_given_up_and_sent_again_without_abort_signal_timeout(polls):
    _, _, [link] = await invite(polls)
    hanging = asyncio.Event()
    async with polls.phone(TIME_LIMITS) as phone:
        await phone.route("**/api/auth/personal-link", lambda route: hanging.set(), times=1)
        page = await follow(polls, phone, link)
        await hanging.wait()
        await expect(page.locator("h1")).to_be_visible()
        await page.evaluate("endTimeLimits()")
        await page.wait_for_selector("#question-0")


def test_an_answer_that_breaks_off_after_its_headers_is_no_answer():
    [error] = node.evaluate("""
        import { send } from "./web/lib/client/nodes.mjs";
        const timedOut = new DOMException("signal timed out", "TimeoutError");
        globalThis.fetch = async () => new Response(new ReadableStream({ pull: (body) => body.error(timedOut) }));
        const error = await (await send([""], "/api/auth/voting-code")).json().catch((error) => error);
        console.log(JSON.stringify(error.constructor.name));
    """)
    assert error == "NoAnswer"


async def test_a_browser_that_is_too_old_is_told_so_in_its_language(polls):
    update = "Bitte aktualisieren Sie Ihren Browser"
    async with polls.phone(SAFARI_15_3, locale="de-AT") as phone:
        page = await follow(polls, phone, f"{polls.booth}/link={'a' * 43}")
        await expect(page.locator("main")).to_contain_text(update)
        assert not await page.locator("#email").count()
    async with polls.phone("addEventListener('error', (event) => event.preventDefault())", locale="de") as phone:
        await phone.route("**/booth.mjs", lambda route: route.fulfill(body="a ?! b", content_type="text/javascript"))
        page = await follow(polls, phone, polls.booth)
        await expect(page.locator("p[lang=de]")).to_contain_text(update)


async def test_a_correction_that_the_page_has_heard_of_is_read_before_the_cast_however_long_that_takes(polls):
    election, _, [link] = await invite(polls)
    town, entries = polls.town, re.compile("/api/ledger/entries")
    async with polls.phone(TIME_LIMITS) as phone:
        page = await follow(polls, phone, link)
        await choose(page)
        await town.organiser.withdraw_candidate(election, 0, "Banana")
        await town.caught_up()
        hanging = asyncio.Event()
        await phone.route(entries, lambda route: hanging.set(), times=1)
        await page.tap("text=Cast my vote")
        await hanging.wait()
        await page.evaluate("endTimeLimits()")
        await page.wait_for_selector("text=The server could not answer")
        await phone.route("**/status", lambda route: route.abort(), times=1)
        await page.tap("text=Cast my vote")
        await page.wait_for_selector("text=You had marked a candidate who has withdrawn")
        assert await town.cast_count(election) == 0

        await page.tap("#question-0 >> text=Apple")
        await page.tap("button.main")
        await town.organiser.show_notice(election, "It should say £45, not £54.")
        await town.caught_up()
        await page.tap("text=Cast my vote")
        await expect(page.locator(".notice", has_text="New notice")).to_contain_text("£45")
        await picture(page, "new-notice")
        assert await town.cast_count(election) == 0
        await cast(page)


async def test_two_members_who_sign_in_to_one_browser_at_once_each_cast_their_own_ballot(polls):
    before = await polls.town.cast_count(polls.id)
    async with polls.phone() as phone:
        tabs = [await polls.enter(phone), await polls.enter(phone)]
        for page in tabs:
            await choose(page)
            await page.tap("text=Cast my vote")
            await recorded(page)
    assert await polls.town.cast_count(polls.id) == before + 2


async def test_a_ballot_that_stays_open_says_that_the_vote_has_ended(polls):
    election, _, [link] = await invite(polls)
    async with polls.phone() as phone:
        page = await follow(polls, phone, link)
        await choose(page)
        await polls.town.organiser.cancel(election, mail=False)
        await polls.town.caught_up()
        await page.evaluate(COME_BACK)
        await expect(page.locator("h1")).to_have_text("This vote was cancelled")
