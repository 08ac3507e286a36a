"""The README's picture of the ledger: ballots arrive, the leader is killed, and voting goes on."""

from contextlib import contextmanager
from pathlib import Path

from playwright.async_api import expect

from tests.support.town import running_town
from tests.web.shots import browser, device

FILE = Path(__file__).parents[2] / "docs/pictures/log.png"


async def take(town):
    voters = [await town.voter() for _ in range(7)]
    emails = [voter.account.email for voter in voters]
    election = await town.open_for(emails, title="Annual vote", audience="everyone")
    leader = town.cluster.nodes[await town.leader() - 1]
    url = f"{town.cluster.nodes[0].url}/log/"
    async with browser() as chromium, device(chromium, "desktop", url, device_scale_factor=1) as page:
        for voter in voters:
            if voter is voters[4]:
                leader.kill_ledger()
            await town.vote(voter, await voter.fetch_election(election))
        rows = page.locator(".chain > li")
        await expect(rows.first).to_contain_text("3 ballots")
        for row in range(3):
            await expect(rows.nth(row)).to_contain_text("✓ Verified")
        await rows.nth(1).click()
        await expect(page.locator(".proof")).to_be_visible()
        main = await page.locator("main").bounding_box()
        last = await rows.nth(2).bounding_box()
        await page.screenshot(path=FILE, full_page=True, clip=main | {"height": last["y"] + last["height"] - main["y"]})


def picture_the_ledger():
    with contextmanager(running_town)() as town:
        town.run(take(town))
