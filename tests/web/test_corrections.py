"""Corrections in the console, and how voters, trustees and the public see them."""

from datetime import UTC, datetime, timedelta

import pytest

from ballot.ledger.format import rsa
from ballot.ledger.format.base64url import b64, unb64
from ballot.schemes.blind.client.trustee import Trustee
from tests.stories.people import confirm, press
from tests.support.pages.chair import look
from tests.support.pages.club import (
    club,  # noqa: F401
    hold_a_key,
)
from tests.support.waiting import PATIENCE_S
from tests.web.polls import Polls
from tests.web.shots import flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

SKIPPED = "2035-03-25T02:30"  # In Berlin.
NOTICE = "<b>Grace</b> has withdrawn.\nThe others stand."


def in_days(days):
    return datetime.now(UTC) + timedelta(days=days)


async def test_a_vote_is_scheduled_again_begun_at_once_and_made_longer(club, console):  # noqa: F811
    name, organiser = await club.draft("cora@example.org"), club.town.organiser
    await organiser.amend(unb64(name), {"opens_at": in_days(2).isoformat(), "closes_at": in_days(4).isoformat()})
    await organiser.open(unb64(name))
    await organiser.mail(unb64(name), "invitation")
    await organiser.back_to_draft(unb64(name))
    await club.town.caught_up()
    async with console.at(f"{name}/review") as sue:
        page = sue.page
        assert await page.is_checked("[name=dates]") and await flaws(page) == []
        await page.click("text=Set it to open")
        await page.wait_for_selector(".status-line .tag:text-is('Scheduled')")
        assert await flaws(page) == []
        await page.click(".next button:has-text('Open it now')")
        await page.click("dialog[open] button.main")
        await page.wait_for_selector(".status-line .tag:text-is('Open')")

        for dialog, field, wrong, right in (
            ("reminders", "#remind", in_days(9), in_days(2)),
            ("deadline-action", "#deadline", in_days(2), in_days(6)),
        ):
            await page.click(f"#open-{dialog}")
            await page.fill(field, f"{wrong:%Y-%m-%d}T18:00")
            await page.click(f"#{dialog} [type=submit]")
            if field == "#remind":  # A node refuses it.
                await page.click("dialog[open] button.main")
            await page.wait_for_selector(f"{field}-error")
            assert await page.input_value(field) == f"{wrong:%Y-%m-%d}T18:00"
            await page.fill(field, f"{right:%Y-%m-%d}T18:00")
            await page.click(f"#{dialog} [type=submit]")
            await page.click("dialog[open]:has(.letter) button.main")
            await page.wait_for_selector("text=1 reminder is planned")
        await page.wait_for_selector("text=The deadline was moved")
        await page.click("#open-correct")
        await page.get_by_label("Voters should know something").check()
        await page.fill("#notice", NOTICE)
        await sue.show(f"{name}/live")
        await page.click("#open-correct")
        await page.click("#correct [type=submit]")
        await page.wait_for_selector("dialog .letter:has-text('<b>Grace</b> has withdrawn.')")
        await page.click("dialog[open] button.main")
        await page.wait_for_selector("text=A notice was put on the ballot")
        assert await page.locator(".corrections li").count() == 4 and await flaws(page) == []
        await page.wait_for_selector("text=only the latest mail of its kind", state="attached")
        await look(page, "mail-after-a-notice")
    assert len((await club.town.ask("GET", f"/api/elections/{name}")).json["corrections"]) == 4

    polls = Polls(club.town, club.chromium)
    async with polls.phone() as phone:
        page = await polls.enter(phone, "cora@example.org", f"{club.url}/vote/#{name}")
        assert NOTICE in await page.inner_text(".notice") and await flaws(page) == []


async def test_skipped_times_are_refused_and_a_colleagues_changes_are_shown_and_kept(club):  # noqa: F811
    name, organiser = await club.draft("dora@example.org"), club.town.organiser
    election, reminders = unb64(name), f"/api/elections/{name}/reminders"
    await organiser.amend(election, {"closes_at": in_days(4).isoformat()})
    await club.town.caught_up()
    async with club.hands(f"/manage/#{name}/dates", timezone_id="Europe/Berlin") as sue:
        page = sue.page

        async def refused(field):
            await page.fill(field, SKIPPED)
            await page.click(f"form:has({field}) [type=submit]")
            await page.wait_for_selector(f"{field}-error:has-text('the clocks go forward')")
            assert await page.input_value(field) == SKIPPED

        await refused("#closes_at")
        assert page.url.endswith("/dates") and await flaws(page) == []
        await page.fill("#closes_at", f"{in_days(4):%Y-%m-%d}T18:00")
        await page.click("main [type=submit]")
        await page.wait_for_url("**/summary")
        await sue.show("meeting")
        await page.fill("#title", "Spring meeting")
        await refused("#opens_at")
        await organiser.open(election)
        await club.town.caught_up()
        await sue.show(f"{name}/live")
        for dialog, field in (("deadline-action", "#deadline"), ("reminders", "#remind")):
            await page.keyboard.press("Escape")
            await page.click(f"#open-{dialog}")
            await refused(field)

        await organiser.move_deadline(election, in_days(9))
        await club.town.organiser_account.api.ask("POST", reminders, {"times": [in_days(1).isoformat()]})
        await club.town.caught_up()
        await page.wait_for_selector("text=The deadline was moved")
        await page.fill("#remind", f"{in_days(7):%Y-%m-%d}T18:00")
        await page.click("#reminders [type=submit]")
        await page.click("dialog[open] button.main")
        await page.wait_for_selector("text=2 reminders are planned")


async def test_a_trustee_loses_a_key_before_and_after_the_opening_and_the_vote_is_given_up(club, console, tmp_path):  # noqa: F811
    election, organiser = unb64(await club.draft("gus@example.org")), club.town.organiser
    trustee = Trustee(await club.town.account(), club.town.log(), rsa.generate(3072))
    await club.town.invite_blind_trustee(election, trustee.account.email, "Lou")
    await club.town.caught_up()
    await trustee.enrol(await trustee.invitation(election))
    await club.town.caught_up(trustee.account)
    async with club.hands(f"/trustee/#{b64(election)}", trustee.account, size="phone") as lou:
        await lou.page.click("text=I have lost my key")
        await lou.page.click("text=Yes, it is lost")
        await lou.page.wait_for_selector("#again")
        await hold_a_key(lou, tmp_path)
        await club.town.caught_up()
        await organiser.open(election)
        await organiser.close(election)
        await lou.page.wait_for_selector("#file:visible")
        await lou.page.click("text=I have lost my key")
        await lou.page.click("text=Yes, it is lost")
        await lou.page.wait_for_selector("text=Too few keys are left")
        assert await flaws(lou.page) == []
    await organiser.wait_for(election, ["published"], PATIENCE_S)
    async with console.at(f"{b64(election)}/results") as sue:
        await press(sue.page, "Give the election up")
        await confirm(sue.page, "Give the election up")
        await sue.page.wait_for_selector("#reason-error")
        await sue.page.fill("#reason", "Lou's laptop sank.")
        assert await flaws(sue.page) == []
        await confirm(sue.page, "Give the election up")
        await sue.page.wait_for_selector(".corrections >> text=Lou's laptop sank.")
