"""An organiser protects her account on the pages, loses her phone, and gets back in."""

import pytest
from playwright.async_api import expect

from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64
from tests.stories.people import confirm, look, press, says
from tests.support.api.accounts import NEW, begun, create, organiser, post, script
from tests.support.api.second_step import App, Clock, set_up_app
from tests.support.pages.booth import sign_in
from tests.support.pages.public import made
from tests.support.town import FRUIT, PASSWORD, refusal
from tests.support.waiting import PATIENCE_S
from tests.web.console import signed_in
from tests.web.shots import Pages

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

ACCOUNT = "/manage/#account"


@pytest.fixture
def clock(monkeypatch):
    return Clock(monkeypatch)


async def give_second_step(page, code):
    await page.get_by_label("Code from your authenticator app").fill(code)
    await confirm(page, "Continue")


async def scan(page, clock):
    """Sets the app up that the page offers, and keeps its recovery codes."""
    app = App((await page.locator("#app-secret").inner_text()).replace(" ", ""), clock)
    await page.get_by_label("The six digits").fill(app.code())
    await confirm(page, "Use this app")
    app.recovery_codes = await keep_codes(page)
    return app


async def keep_codes(page):
    await says(page, "Keep your recovery codes")
    codes = await page.locator(".recovery-codes li").all_inner_texts()
    await look(page, "recovery-codes")
    async with page.expect_download() as download:
        await press(page, "Save as a file")
    assert (await (await download.value).path()).read_text().split()[-10:] == codes
    await page.reload()
    await says(page, "New recovery codes wait")
    await look(page, "account-pending")
    await press(page, "Finish this")
    await expect(page.locator(".recovery-codes li")).to_have_text(codes)
    await press(page, "I have kept them")
    await says(page, "Your new recovery codes work now")
    return codes


async def test_an_organiser_turns_it_on_loses_her_phone_and_gets_back_in(pages, clock, monkeypatch):
    town = pages.town
    owner, _ = await organiser(town)
    await create(owner)
    async with pages.at(ACCOUNT) as page:
        await page.get_by_label("This is my own device").check()
        await sign_in(page, town, owner.email)
        await says(page, "It is off")
        await look(page, "account")
        other_tab = await page.context.new_page()
        await other_tab.goto(pages.url + ACCOUNT)
        await says(other_tab, "It is off")
        await page.bring_to_front()
        await press(page, "Turn the second step on")
        secret = await page.locator("#app-secret").inner_text()
        monkeypatch.setattr("ballot.http.routes.second_step.FRESH_S", 0)
        await page.reload()
        await press(page, "Finish this")
        await expect(page.locator("#app-secret")).to_have_text(secret)
        await page.get_by_label("The six digits").fill("12")
        await confirm(page, "Use this app")
        await says(page, "This is not the code that the new entry", "Nightly list")
        await look(page, "app-setup")
        lost = await scan(page, clock)
        await says(page, "You have 10 recovery codes left", "You are not signed in anywhere else")
        await expect(page.get_by_label("This is my own device")).to_be_checked()
        await says(other_tab, "It is on")
    async with pages.at("/manage/", "phone") as page:
        await sign_in(page, town, owner.email)
        await confirm(page, "Cancel")
        await says(page, "This needs a code from your authenticator app")
        await press(page, "Continue")
        await give_second_step(page, "ü")
        await expect(page.get_by_role("dialog")).to_contain_text("clock is right")
        await look(page, "second-step")
        await give_second_step(page, lost.recovery_codes[0])
        await says(page, "You signed in with a recovery code", "You have 9 recovery codes left")
        await look(page, "recovered")
        await page.get_by_role("link", name="Move to a new phone").click()
        await says(page, "It is on")
        await look(page, "account-on")
        await press(page, "Move to a new phone")
        await expect(page.locator("#app-secret")).to_be_visible()
        await page.keyboard.press("Escape")
        await press(page, "Discard it")
        await says(page, "It is discarded")
        clock.outlive_codes()
        await press(page, "Move to a new phone")
        await give_second_step(page, lost.recovery_codes[0])
        await expect(page.get_by_role("dialog")).to_contain_text("This recovery code was used already")
        await give_second_step(page, lost.recovery_codes[1])
        await expect(page.locator("#app-secret")).to_be_visible()
        await page.goto(pages.url + "/manage/#")
        await says(page, "A draft")
        assert "You have 9 recovery codes left" not in await page.inner_text("main")
        await page.goto(pages.url + ACCOUNT)
        await says(page, "You have 8 recovery codes left")
        await press(page, "Finish this")
        app = await scan(page, clock)
        await press(page, "Make new recovery codes")
        await confirm(page, "Make new recovery codes")
        await give_second_step(page, app.code())
        assert await keep_codes(page) != app.recovery_codes
        await press(page, "Turn the second step off")
        await confirm(page, "Turn the second step off")
        await give_second_step(page, app.code())
        await says(page, "The second step is off. You can delete")


async def test_a_slow_move_asks_for_the_old_app_and_survives_a_lost_answer(pages, clock):
    async def lose_answer(route):
        await route.fetch()
        await route.abort()

    town = pages.town
    owner, _ = await organiser(town)
    old = await set_up_app(owner, clock)
    async with pages.at(ACCOUNT, "phone") as page:
        await sign_in(page, town, owner.email)
        await give_second_step(page, old.code())
        await press(page, "Move to a new phone")
        await give_second_step(page, old.code())
        app = App((await page.locator("#app-secret").inner_text()).replace(" ", ""), clock)
        await page.get_by_label("The six digits").fill(app.code())
        await page.route("**/pending/recovery-codes", lose_answer, times=1)
        await confirm(page, "Use this app")
        await says(page, "No connection")
        await confirm(page, "Use this app")
        await says(page, "Keep your old app and codes too")
        codes = await page.locator(".recovery-codes li").all_inner_texts()
        clock.outlive_codes()
        await press(page, "I have kept them")
        await page.get_by_label("Code from the app on your old phone").fill(old.code())
        await page.route("**/pending/confirm", lose_answer, times=1)
        await confirm(page, "Continue")
        await says(page, "No connection")
        await press(page, "I have kept them")
        await sign_in(page, town, owner.email)
        await give_second_step(page, codes[0])
        await says(page, "You have 9 recovery codes left")


async def test_one_code_resets_the_password_and_signs_in_and_a_role_asks_again(pages, clock):
    town = pages.town
    owner = await town.account(password=True)
    await town.cluster.grant(owner.email, "admin")
    app = await set_up_app(owner, clock)
    async with pages.at("/ops/") as page:
        await sign_in(page, town, owner.email)
        await press(page, "I forgot my password")
        await says(page, "We sent another code")
        await page.get_by_label("Your new password").fill(NEW)
        await page.locator("#code").fill(await town.postbox.code(owner.email))
        await page.get_by_label("Your new password").press("Enter")
        await give_second_step(page, app.code())
        await expect(page.get_by_role("row", name=owner.email.split("@")[0])).to_be_visible()
        clock.outlive_codes()
        await page.reload()
        await page.get_by_label("Give a role to").fill("newcomer@example.org")
        await press(page, "Give the role")
        await give_second_step(page, app.code())
        await expect(page.get_by_role("row", name="newcomer")).to_be_visible()


async def test_she_sets_and_changes_a_password_and_signs_a_lost_laptop_out(pages, monkeypatch):
    town = pages.town
    laptop, _ = await organiser(town)
    key = script(town, await create(laptop))
    async with pages.at(ACCOUNT) as page:
        await sign_in(page, town, laptop.email)
        await press(page, "Sign out everywhere else")
        await expect(page.get_by_label("Revoke the API keys too")).to_be_checked()
        await look(page, "sign-out-elsewhere")
        await confirm(page, "Sign out everywhere else")
        await says(page, "These API keys are revoked: Nightly list", "You are not signed in anywhere else")
        assert [await refusal(laptop.me()), await refusal(key.ask("GET", "/api/auth/me"))] == [
            "InvalidToken",
            "ApiKeyEnded",
        ]
        with monkeypatch.context() as patch:
            patch.setattr("ballot.http.routes.second_step.FRESH_S", 0)
            await press(page, "Set a password")
            await confirm(page, "Sign in again")
        await sign_in(page, town, laptop.email)
        await press(page, "Set a password")
        await page.get_by_label("Your new password").fill(PASSWORD)
        await confirm(page, "Save the password")
        await says(page, "Your password is saved")
        await press(page, "Change the password")
        await page.get_by_label("Your present password").fill(NEW)
        await page.get_by_label("Your new password").fill(NEW)
        await confirm(page, "Save the password")
        await says(page, "This is not your present password")
        await look(page, "password")
        await page.get_by_label("Your present password").fill(PASSWORD)
        await confirm(page, "Save the password")
        await expect(page.get_by_role("dialog")).to_have_count(0)
        assert NEW not in await page.evaluate("JSON.stringify([localStorage, sessionStorage])")
    await laptop.sign_in(lambda: NEW)


async def test_an_admin_sees_who_has_none_and_signs_somebody_out(pages, clock):
    town = pages.town
    exposed, protected = await town.admin(), await town.admin()
    await set_up_app(protected, clock)
    key = script(town, await create(owner := (await organiser(town))[0]))
    async with pages.at("/ops/", script=signed_in(protected, "admin")) as page:
        await expect(page.get_by_role("row", name=exposed.email.split("@")[0])).to_contain_text("No second step")
        await expect(page.get_by_role("row", name=protected.email.split("@")[0])).not_to_contain_text("No second step")
        await look(page, "ops")
        await press(page, "Sign somebody out")
        await page.locator("#sign-out-email").fill("nobody@example.org")
        await confirm(page, "Sign this person out")
        await says(page, "No account has this address")
        await page.locator("#sign-out-email").fill(owner.email)
        await confirm(page, "Sign this person out")
        await says(page, "These API keys are revoked: Nightly list")
        await look(page, "ops-sign-out")
    assert [await refusal(owner.me()), await refusal(key.ask("GET", "/api/auth/me"))] == ["InvalidToken", "ApiKeyEnded"]


async def test_the_page_for_erasure_and_the_javascript_client_ask_for_it(pages, clock):
    town = pages.town
    member = await town.account(password=True)
    app = await set_up_app(member, clock)
    log_in = """async ([email, password]) => {
      const { Ballot } = await import("/protocol/client.mjs");
      return (await new Ballot(location.origin).login(email, password, () => mailedCode(), () => appCode())).id;
    }"""
    async with pages.at("/erase/", "phone") as page:
        await page.expose_function("mailedCode", lambda: town.postbox.code(member.email))
        await page.expose_function("appCode", app.code)
        assert await page.evaluate(log_in, [member.email, PASSWORD]) == b64(member.id)
        await sign_in(page, town, member.email)
        await give_second_step(page, app.code())
        await says(page, "Erase")
        await expect(page.locator("#code")).to_have_count(0)


async def test_the_console_in_a_file_asks_for_the_second_step_and_shows_a_result(pages, clock, tmp_path):
    town = pages.town
    owner, election = await organiser(town)
    committee = Organiser(owner.api)
    await committee.upload_roll(election, ["ada@example.org"])
    await committee.open(election)
    await committee.close(election)
    await committee.wait_for(election, ["tallied"], PATIENCE_S)
    app = await set_up_app(owner, clock)
    _, file = made(tmp_path, "manage", pages.url)
    async with pages.at(f"{file.as_uri()}#{b64(election)}/results") as page:
        await sign_in(page, town, owner.email)
        await give_second_step(page, app.code())
        await says(page, FRUIT.text, "More actions")
        await look(page, "result-in-a-file")


@pytest.mark.extended
async def test_a_stale_tab_does_not_discard_a_move_that_has_taken_the_last_code(pages: Pages, clock: Clock) -> None:
    town = pages.town
    owner, _ = await organiser(town)
    lost = await set_up_app(owner, clock)
    for code in lost.recovery_codes[2:]:
        await post(town, 0, "otp/verify", await begun(town, "code", owner.email), Second_Step=code)
    async with pages.at(ACCOUNT) as page:
        await sign_in(page, town, owner.email)
        await give_second_step(page, lost.recovery_codes[0])
        await press(page, "Move to a new phone")
        await expect(page.locator("#app-secret")).to_be_visible()
        await page.keyboard.press("Escape")
        stale_tab = await page.context.new_page()
        await stale_tab.goto(pages.url + ACCOUNT)
        await says(stale_tab, "You have 1 recovery code left", "Discard it")
        clock.outlive_codes()
        await press(page, "Finish this")
        await give_second_step(page, lost.recovery_codes[1])
        await says(page, "You have 0 recovery codes left")
        await press(stale_tab, "Discard it")
        await says(stale_tab, "You have 0 recovery codes left")
        assert "Finish this" in await stale_tab.inner_text("main")
        await scan(page, clock)
