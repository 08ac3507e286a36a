"""Signing in on the pages: a forgotten password, a role given by address, a login only for voting, a busy server."""

import json
import re

import pytest
from playwright.async_api import Route, expect
from redis.asyncio import Redis

from ballot.ledger.format.base64url import b64
from ballot.redis_clients import REDIS_TIMEOUT_S
from tests.support import node
from tests.support.links import mailed_link
from tests.support.pages.booth import sign_in
from tests.support.pages.public import fits_in_both_colour_schemes
from tests.support.town import FRUIT, Town
from tests.web.console import NEVER_MS
from tests.web.shots import SIZES, SMALL, Pages, flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def test_an_organiser_votes_without_the_password_and_sets_a_new_one_at_the_console(pages: Pages) -> None:
    town = pages.town
    email = (await town.account(password=True)).email
    await town.cluster.grant(email, "organiser")
    election = await town.open_for([email])
    async with pages.at(f"/vote/#{b64(election)}", "phone") as page:
        await sign_in(page, town, email)
        await expect(page.get_by_text("Which fruit?")).to_be_visible()
        await page.goto(f"{pages.url}/manage/")
        await sign_in(page, town, email)
        await page.get_by_role("button", name="I forgot my password").click()
        await expect(page.get_by_text("We sent another code")).to_be_visible()
        await page.locator("#code").fill(await town.postbox.code(email))
        await page.get_by_label("Your new password").fill("password")
        await page.get_by_role("button", name="Continue").click()
        await expect(page.get_by_text("This password is easy to guess")).to_be_visible()
        assert await flaws(page) == []
        await page.get_by_label("Your new password").fill("nine herons cross the pond")
        await page.get_by_role("button", name="Continue").click()
        await expect(page.get_by_role("heading", name="Elections")).to_be_visible()
        assert await page.evaluate("JSON.parse(sessionStorage.login).user.roles") == ["organiser"]


async def test_every_tab_says_that_the_login_has_ended_and_goes_on_where_it_was(pages: Pages) -> None:
    town, account = pages.town, await pages.town.account()
    election = await town.organiser.draft("Interrupted", [FRUIT])
    await town.organiser.committee(election).appoint(account.email, "organiser")
    await town.caught_up()
    name = b64(election)
    user = {"id": b64(account.id), "email": account.email, "roles": []}
    login = {"access": account.api.bearer, "refresh": "forgotten" * 5, "user": user, "until": NEVER_MS}
    script = f"sessionStorage.login ??= {json.dumps(json.dumps(login))}"
    async with pages.at(f"/manage/#{name}/committee", "phone", script=script) as first:
        await first.fill("#email", "deputy@example.org")
        second = await first.context.new_page()
        await second.goto(f"{pages.url}/manage/#{name}/voters")
        await second.fill("#roll", "ada@example.org")
        await first.evaluate("sessionStorage.login = JSON.stringify({ ...JSON.parse(sessionStorage.login), until: 0 })")
        await first.get_by_role("button", name="Add and send a mail").click()
        for tab in (first, second):
            await expect(tab.get_by_text("Your login has ended")).to_be_visible()
        assert await flaws(first) == []
        await sign_in(first, town, account.email)
        await expect(first.locator("#email")).to_have_value("deputy@example.org")
        await expect(second.locator("#roll")).to_have_value("ada@example.org")


async def test_a_tab_that_has_missed_a_renewal_does_not_sign_the_others_out(pages: Pages) -> None:
    email = (await pages.town.account()).email
    await pages.town.cluster.grant(email, "organiser")
    async with pages.at("/manage/", "phone") as working:
        await sign_in(working, pages.town, email)
        await expect(working.get_by_role("heading", name="Elections")).to_be_visible()
        stale = json.loads(await working.evaluate("sessionStorage.login")) | {"until": 0}
        await working.evaluate(
            "sessionStorage.login = JSON.stringify({ ...JSON.parse(sessionStorage.login), until: 0 })"
        )
        await working.reload()
        await working.wait_for_function("() => JSON.parse(sessionStorage.login).until > 0")
        renewed = await working.evaluate("sessionStorage.login")
        returning = await working.context.new_page()
        await returning.add_init_script(f"sessionStorage.login ??= {json.dumps(json.dumps(stale))}")
        await returning.goto(f"{pages.url}/#invited")
        await expect(returning.get_by_text("No elections for this address")).to_be_visible()
        assert [await tab.evaluate("sessionStorage.login") for tab in (working, returning)] == [renewed, renewed]


async def test_a_meetings_link_does_not_speak_for_its_whole_address(pages: Pages) -> None:
    town = pages.town
    email = f"invited{next(town.numbers)}@example.org"
    chair = await town.organiser.call_meeting("Annual meeting")
    await town.organiser.amend(chair.meeting, {"personal_links": True})
    await town.organiser.upload_roll(chair.meeting, [email])
    await town.organiser.mail(chair.meeting, "invitation")
    link = await mailed_link(town, chair.meeting, email)
    await chair.begin()
    await chair.end()
    async with pages.at(f"/e/#{link.partition('#')[2]}", "phone") as page:
        await expect(page.get_by_text("The meeting has ended").first).to_be_visible()
        async with page.expect_response("**/api/elections?role=voter*"):
            await page.goto(f"{pages.url}/#invited")
        await sign_in(page, town, email)
        await expect(page.get_by_text("No elections for this address")).to_be_visible()


async def test_the_page_says_that_mail_is_delayed_while_the_provider_takes_none(pages: Pages) -> None:
    async with pages.at("/manage/", "phone") as page:
        await page.route("**/api/mail/delay", lambda route: route.fulfill(json={"delayed": True}))
        await page.clock.install()
        await page.locator("#email").fill(f"waiting{next(pages.town.numbers)}@example.org")
        await page.get_by_role("button", name="Send me a code").click()
        await page.wait_for_selector("#code")
        await page.clock.fast_forward(10_000)
        await expect(page.get_by_text("Email is delayed")).to_be_visible()


async def test_somebody_who_is_no_admin_is_told_so_and_another_can_sign_in(pages: Pages) -> None:
    town = pages.town
    member, admin = await town.account(), await town.admin()
    async with pages.at("/ops/", "phone", **SMALL) as page:
        await sign_in(page, town, member.email)
        await expect(page.get_by_text("This is for admins.")).to_be_visible()
        await sign_in(page, town, admin.email)
        await expect(page.get_by_role("row", name=admin.email)).to_contain_text("You")


async def test_an_admin_gives_a_role_by_address_and_takes_it_away(pages: Pages) -> None:
    town = pages.town
    admin, secretary = await town.admin(), f"secretary{next(town.numbers)}@example.org"
    await town.organiser.committee(await town.open_for([admin.email])).appoint(admin.email, "observer")
    async with pages.at("/ops/", "phone", **SMALL) as page:
        await page.wait_for_selector("#email")
        await fits_in_both_colour_schemes(page)
        await page.set_viewport_size(SIZES["phone"]["viewport"])
        await sign_in(page, town, admin.email)
        await expect(page.get_by_role("row", name=admin.email)).to_contain_text("You")
        assert "committee" not in await page.get_by_role("table", name="People with a role").inner_text()
        await page.get_by_label("Give a role to this email address").fill(secretary)
        await page.get_by_role("button", name="Give the role").click()
        row = page.get_by_role("row", name=secretary)
        await expect(row).to_contain_text("Organiser")
        assert await flaws(page) == []
        account = await town.account(secretary)
        assert account.roles == ["organiser"]
        await row.get_by_role("button", name="Take away").click()
        await expect(row).to_have_count(0)
        assert (await account.me())["roles"] == []


async def test_sending_an_expired_code_again_mails_a_new_one(pages: Pages) -> None:
    town, email = pages.town, "late-code@example.org"
    election = await town.open_for([email])
    async with pages.at(f"/vote/#{b64(election)}", "phone") as page:
        await page.locator("#email").fill(email)
        await page.clock.install()
        async with page.expect_response("**/api/auth/code") as asked:
            await page.get_by_role("button", name="Send me a code").click()
        proof = {"challenge": (await (await asked.value).json())["challenge"], "code": await town.postbox.code(email)}
        assert (await page.request.post(f"{pages.url}/api/auth/otp/verify", data=proof)).ok  # This uses the code up.
        await page.locator("#code").fill(proof["code"])
        await page.get_by_role("button", name="Continue").click()
        await expect(page.get_by_text("This code has expired")).to_be_visible()

        await page.clock.fast_forward(30_000)
        await page.get_by_role("button", name="Send it again").click()
        await expect(page.locator("#code")).to_be_empty()
        await page.locator("#code").fill(await town.postbox.code(email))
        await page.get_by_role("button", name="Continue").click()
        await expect(page.get_by_text("Which fruit?")).to_be_visible()


async def test_a_member_of_a_crowded_meeting_presses_each_button_once(pages: Pages) -> None:
    """Every request is refused once, as while a leader is elected, and some then wait in a long queue."""
    town, email = pages.town, f"crowded{next(pages.town.numbers)}@example.org"
    chair = await town.organiser.call_meeting("Spring")
    await town.organiser.upload_roll(chair.meeting, [email])
    await chair.begin()
    await town.caught_up()
    refused: set[str] = set()

    async def be_busy(route: Route) -> None:
        if route.request.url not in refused:
            refused.add(route.request.url)
            await route.fulfill(status=503, headers={"Retry-After": "1"}, json={"refusal": "Unavailable"})
            return
        if route.request.url.endswith("/verify"):
            await page.clock.fast_forward(60_000)
        elif route.request.url.endswith("/status"):
            await page.clock.fast_forward(20_000)
        await route.continue_()

    async with pages.at("", "phone") as page:
        await page.clock.install()
        await page.route(re.compile("/api/(auth|meetings|ledger)/"), be_busy)
        await page.goto(f"{pages.url}/meeting/#{b64(chair.meeting)}")
        await sign_in(page, town, email)
        await expect(page.get_by_role("button", name="I am here")).to_be_visible()


@pytest.mark.parametrize(("retry_after", "least_s", "most_s"), [(1, 15, 30), (5, 120, 150), (600, 0, 0), (0, 0, 0)])
def test_a_page_stops_asking_a_node_that_stays_busy(retry_after: int, least_s: int, most_s: int) -> None:
    [[error, waited_ms]] = node.evaluate(f"""
        import {{ sendPatiently }} from "./web/lib/client/nodes.mjs";
        let now = 0;
        const answer = new Response("{{}}", {{ status: 503, headers: {{ "Retry-After": "{retry_after}" }} }});
        globalThis.fetch = async () => answer.clone();
        Date.now = () => now;
        globalThis.setTimeout = (run, ms) => [run((now += run.length ? ms : 0))]; // Pauses count, time limits do not.
        const error = await sendPatiently([""], "/api/elections").catch((error) => error);
        console.log(JSON.stringify([error.constructor.name, now]));
    """)
    assert error == "NoAnswer" and least_s <= waited_ms / 1000 <= most_s


async def test_a_code_works_although_redis_is_slow_to_answer(town: Town) -> None:
    email = f"slow{next(town.numbers)}@example.org"
    asked = await town.ask("POST", "/api/auth/code", body={"email": email})
    proof = {"challenge": asked.json["challenge"], "code": await town.postbox.code(email)}
    async with Redis.from_url(town.cluster.redis.url) as redis:
        await redis.client_pause(int(4000 * REDIS_TIMEOUT_S))
    assert (await town.ask("POST", "/api/auth/otp/verify", body=proof)).status == 200
