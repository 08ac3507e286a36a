"""While the console is busy, its controls are disabled, and no press is kept for later."""

import asyncio

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from tests.stories.people import confirm, look, press, says
from tests.support.api.erasure import mailed

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def test_controls_are_disabled_during_a_slow_request_and_a_double_press_acts_once(town, console):
    ann, bob = (f"{name}{next(town.numbers)}@heron.example" for name in ("ann", "bob"))
    election = b64(await town.open_for([ann, bob], late_voters=True))
    may_answer = asyncio.Event()
    requests = []

    async def delay(route):
        requests.append(route.request)
        await may_answer.wait()
        await route.continue_()

    async with console.at(f"{election}/voters") as sue:
        page = sue.page
        await press(page, f"Change: {ann}")
        await press(page, "Send the invitation")
        await says(page, "Nobody has been invited yet.")
        await town.organiser_account.api.ask("POST", f"/api/elections/{election}/mail", {"kind": "invitation"})
        await mailed(town, unb64(election))
        await page.route("**/roll/*/mail", delay)
        await page.get_by_role("button", name="Send the invitation").dblclick()
        for button in await page.locator("main").get_by_role("button").all():
            await expect(button).to_be_disabled()
        await expect(page.locator("#menu")).to_be_enabled()
        removal = page.get_by_role("button", name="Take off the roll")
        other = page.get_by_role("button", name=f"Change: {bob}")
        await expect(other).to_have_css("opacity", "0.55")
        await look(page, "console-busy")
        await removal.click(force=True)
        await other.press("Enter")
        may_answer.set()
        await says(page, "A new mail goes to")
        await expect(other).to_be_enabled()
        assert len(requests) == 1
        assert await page.get_by_role("dialog").count() == 0
        await other.dispatch_event("click", {"detail": 2})
        assert await removal.count() == 0, "the second half of a double click does nothing after a quick answer"
        await other.click()
        await removal.click()
        await confirm(page, "Take off the roll")
        await expect(other).to_have_count(0)
