"""A voter at the booth, on a phone, against a real cluster: what the page promises, also when things go wrong."""

from datetime import UTC, datetime, timedelta

import pytest
from playwright.async_api import Route, expect

from ballot.ledger.format.base64url import b64
from ballot.voting.definitions.question import Question
from tests.support.pages.booth import COUNT_TAPS, END_LOGIN, tap_without
from tests.support.town import FRUIT
from tests.web.console import Hands
from tests.web.polls import CASTS, HARBOUR, UNSENT, Polls, cast, choose, only_posts, recorded
from tests.web.shots import SIZES, SMALL, flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

LATER = datetime(datetime.now(UTC).year + 1, 6, 18, 16, tzinfo=UTC)
KEEP_OUTDATED_RECEIPT = """async (election) => {
  const store = await (await import("/lib/client/store.mjs")).openStore("ballots");
  const recorded = { index: 9, signers: 1, servers: 1 };
  await store.save(election, { eid: new Uint8Array(32), body: new Uint8Array(1), recorded });
}"""
"""It belongs to another opening of this election, which the servers have lost."""


async def test_seven_taps_and_one_a_choice_and_no_screen_has_a_flaw(polls: Polls) -> None:
    email = next(polls.emails)
    async with polls.phone(COUNT_TAPS, **SMALL) as context:
        page = await context.new_page()
        await page.goto(polls.booth)
        await page.tap("#email")
        await page.keyboard.insert_text(email)
        assert await flaws(page) == []
        await page.tap("button.main")
        await page.tap("#code")  # To paste it.
        assert f"from {polls.town.cluster.nodes[0].settings.mail_from}." in await page.inner_text("form")
        await page.keyboard.insert_text(await polls.town.postbox.code(email))
        assert await flaws(page) == []
        await page.tap("button.main")
        await page.wait_for_selector("#question-0")
        assert await flaws(page) == [] and UNSENT in await page.title()
        await choose(page)
        assert await flaws(page) == [] and UNSENT in await page.title()
        await cast(page)
        assert await flaws(page) == []
        assert "Thank you for voting" in await page.inner_text(".recorded")
        assert await page.evaluate("taps") == 7 + 2


async def test_a_network_that_is_lost_at_each_step_is_told_and_the_same_ballot_goes_out_later(polls: Polls) -> None:
    email, before = next(polls.emails), await polls.town.cast_count(polls.id)
    sent: list[bytes | None] = []
    is_back = False

    async def lose_the_answers(route: Route) -> None:
        sent.append(route.request.post_data_buffer)
        if len(sent) == 1:
            await route.fetch()  # It arrives, and nobody hears of it.
        await (route.continue_() if is_back else route.abort())

    async with polls.at(polls.booth, "phone") as page:
        await page.fill("#email", email)
        await tap_without(page, "**/api/**")
        await page.tap("button.main")
        await page.fill("#code", await polls.town.postbox.code(email))
        await tap_without(page, "**/api/**")
        await tap_without(page, "**/api/elections/*")  # The code is used up by now.
        await page.tap("button.main")
        await choose(page)
        await tap_without(page, "**/keepsake", "text=Finish on another device")
        await tap_without(page, "**/credential")
        assert await flaws(page) == []
        await page.route(CASTS, only_posts(lose_the_answers))
        await page.dblclick("text=Cast my vote")
        await page.wait_for_selector("text=safe on this device")
        assert UNSENT in await page.title() and not await page.locator(".recorded").count()
        assert await flaws(page) == []
        is_back = True
        await page.evaluate("dispatchEvent(new Event('online'))")
        await recorded(page)
    assert len(sent) > 1 and len(set(sent)) == 1 and await polls.town.cast_count(polls.id) == before + 1


async def test_two_tabs_cast_one_vote_and_back_leads_to_the_choices_only_until_then(polls: Polls) -> None:
    email, before = next(polls.emails), await polls.town.cast_count(polls.id)
    async with polls.phone() as context:
        first, second = [await polls.enter(context, email) for _ in range(2)]
        await choose(first, "Apple")
        await choose(second, "Cherry")
        await first.go_back()
        await first.wait_for_selector("#question-0 [aria-pressed=true]")
        await first.tap("button.main")
        await cast(first)
        await first.go_back()
        await recorded(first)
        await cast(second)
        assert "was not sent" in await second.inner_text("main")
    assert await polls.town.cast_count(polls.id) == before + 1


async def test_a_voter_whose_login_has_ended_is_asked_at_once_and_keeps_the_choices(polls: Polls) -> None:
    email = next(polls.emails)
    async with polls.phone() as context:
        page = await polls.enter(context, email)
        await choose(page, "Cherry")
        await page.evaluate(END_LOGIN, True)
        await page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
        await page.wait_for_selector("text=You have been signed out")
        await polls.give_code(page, email)
        await page.tap("button:text-is('Review')")
        await page.evaluate(END_LOGIN, False)  # Only the cast shows it this time.
        await page.tap("text=Cast my vote")
        await polls.give_code(page, email)
        await page.tap("button:text-is('Review')")
        await expect(page.locator(".chosen").first).to_contain_text("Cherry")
        await cast(page)


async def test_the_booth_is_worked_by_keyboard_alone(polls: Polls) -> None:
    email = next(polls.emails)
    async with polls.phone(**SIZES["desktop"]) as context:
        ada = Hands(await context.new_page())
        await ada.page.goto(polls.booth)
        await ada.write("#email", email)
        await ada.page.keyboard.press("Enter")
        await ada.page.wait_for_selector("#code")
        await ada.write("#code", await polls.town.postbox.code(email))
        await ada.page.keyboard.press("Enter")
        await ada.page.wait_for_selector("#question-0")
        await ada.press("#question-0 [aria-pressed]", "Space")
        await ada.press("#question-1 input", "Space")
        await ada.press("button.main")
        await ada.page.wait_for_selector("text=Cast my vote")
        await ada.press("button.main")
        await recorded(ada.page)


async def test_a_vote_that_is_not_open_says_why_and_when_before_anybody_signs_in(polls: Polls) -> None:
    email, organiser = next(polls.emails), polls.town.organiser
    times = {"opens_at": LATER.isoformat(), "closes_at": (LATER + timedelta(days=1)).isoformat()}
    sentences = {}
    for audience in ("everyone", "signed-in"):
        scheduled, cancelled, closed = [
            await polls.town.open_for([email], [HARBOUR], audience=audience, **more) for more in (times, times, {})
        ]
        await organiser.cancel(cancelled)
        await organiser.close(closed)
        sentences |= {
            scheduled: f"18 June {LATER.year} at 16:00",
            cancelled: "This vote was cancelled",
            closed: "This vote has ended",
            await organiser.draft("Later", [HARBOUR], audience=audience): "This vote is not open",
        }
    await polls.town.caught_up()
    async with polls.phone(timezone_id="UTC") as context:
        page = await context.new_page()
        for election, words in sentences.items():
            await page.goto("about:blank")
            await page.goto(f"{polls.url}/vote/#{b64(election)}")
            await expect(page.locator("main")).to_contain_text(words)
            assert not await page.locator("#email").count()
        assert await flaws(page) == []


async def test_saving_the_receipt_is_advised_if_the_count_is_more_than_a_week_away(polls: Polls) -> None:
    async with polls.phone() as context:
        for days, is_advised in ((6, False), (14, True)):
            email = next(polls.emails)
            closes_at = (datetime.now(UTC) + timedelta(days=days)).isoformat()
            election = await polls.town.open_for([email], [FRUIT, HARBOUR], closes_at=closes_at)
            page = await polls.enter(context, email, f"{polls.url}/vote/#{b64(election)}")
            await choose(page)
            await cast(page)
            await recorded(page)
            assert ("forget your receipt after a week" in await page.inner_text("main")) == is_advised
            assert await flaws(page) == []
            await page.close()


async def test_a_receipt_that_a_restore_has_outdated_is_no_obstacle_and_a_cancellation_is_told(polls: Polls) -> None:
    email = next(polls.emails)
    election = await polls.town.open_for([email], [FRUIT, HARBOUR], audience="everyone")
    async with polls.at("/not-found/", "phone") as page:
        await page.evaluate(KEEP_OUTDATED_RECEIPT, b64(election))
        await page.goto(f"{polls.url}/vote/#{b64(election)}")
        await polls.give_code(page, email)
        await choose(page)
        await cast(page)

        await polls.town.organiser.cancel(election)
        await polls.town.caught_up()
        await page.reload()
        await page.wait_for_selector("text=Nothing will be counted")
        assert not await page.locator(".recorded").count()


async def test_the_field_for_a_written_name_says_that_it_may_give_the_ballot_away(polls: Polls) -> None:
    email, chair = next(polls.emails), Question("Who shall chair?", "plurality", ["Ada", "Bo"], 1, write_ins=1)
    election = await polls.town.open_for([email], [chair], audience="everyone")
    async with polls.phone() as context:
        page = await polls.enter(context, email, f"{polls.url}/vote/#{b64(election)}")
        hint = "The name is published with the rest of your ballot, so an unusual one may give you away."
        await expect(page.get_by_label("Write the name")).to_have_accessible_description(hint)
    await polls.town.organiser.cancel(election)
