"""What the organiser sees when the provider returns every invitation."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import unb64
from tests.support.pages.chair import look
from tests.support.pages.club import Club
from tests.support.pages.club import club as club
from tests.web.console import Console

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def test_the_console_blames_the_sender_and_not_the_addresses(club: Club, console: Console) -> None:
    name = await club.draft("ada@example.org")
    await club.town.organiser.open(unb64(name))
    await club.town.caught_up()
    lost = [
        {"email": f"member{n}@example.org", "state": "bounced", "reason": "5.1.8", "blame": "sender"} for n in range(4)
    ]
    counts = [{"kind": "invitation", "state": "bounced", "count": len(lost)}]
    forecast = {"mails": 4, "seconds": 1, "paused": "refused", "blocked": True}
    async with console.at() as sue:
        page = sue.page
        await page.route("**/mail?state=bounced*", lambda route: route.fulfill(json={"counts": counts, "mail": lost}))
        await page.route("**/mail/forecast", lambda route: route.fulfill(json=forecast))
        await sue.show(f"{name}/live")
        alarm = page.get_by_text("seems to have blocked this server")
        await expect(alarm).to_be_visible()
        await expect(page.get_by_text("The sender was blocked (5.1.8)")).to_have_count(len(lost))
        assert "Correct these addresses" not in await page.inner_text("main")
        await look(page, "mail-block")
        await page.get_by_role("button", name="Send again to all of them").click()
        confirmation = page.get_by_text("Emails that are being sent again")
        await expect(confirmation).to_be_visible()
        counts[0]["count"] = len(lost) + 1
        await expect(confirmation).to_be_hidden()
        forecast |= {"paused": None, "blocked": False}
        await expect(alarm).to_be_hidden()
