"""A whole election through pages alone, as a newcomer holds it; the leader dies while a vote is on its way."""

import asyncio
import re
from contextlib import AsyncExitStack

import pytest
from playwright.async_api import Page, Route, expect

from tests.support.town import Town
from tests.web.polls import only_posts
from tests.web.shots import Pages

pytestmark = [pytest.mark.cluster, pytest.mark.core, pytest.mark.failover, pytest.mark.own_town]

CANDIDATES = ["Ada", "Grace", "Katherine"]
VOTES = {"ben@club.example": ["Katherine", "Ada"], "cleo@club.example": ["Katherine"]}
WINNER = re.compile(r"^\s*Katherine wins with 2 votes, 2 more than (Ada|Grace)\.\s*$")


class Mailbox:
    """The page that shows everybody's mail on a cluster of one's own."""

    def __init__(self, page: Page) -> None:
        self.page = page

    async def invitation(self, email: str) -> str:
        """Where its link leads."""
        letter = self.page.locator(".mail", has_text=email).filter(has_text="Invitation to vote")
        return await letter.locator("a").first.get_attribute("href") or ""


async def prepare(sue: Page) -> None:
    """From the one-time link to an open vote."""
    await sue.get_by_label("Your email address").fill("sue@club.example")
    await sue.get_by_role("button", name="Begin").click()
    await sue.get_by_role("link", name="New vote").click()
    await sue.get_by_role("radio", name="Election").check()
    await sue.get_by_label("Your question").fill("Who shall chair the club?")
    for place, name in enumerate(CANDIDATES):
        await sue.locator(f"#option-0-{place}").fill(name)
    await sue.locator("#way-0").select_option("irv")
    await sue.get_by_label("Who votes?").fill("\n".join(VOTES))
    await sue.get_by_role("button", name="Review").click()
    await sue.get_by_role("button", name="Send 2 invitations").click()
    await sue.get_by_role("link", name="Follow the turnout").click()
    await expect(sue.locator(".key-figures")).to_be_visible()


async def fill_in(phone: Page, email: str) -> None:
    """From the invitation to the last look before the cast."""
    for name in VOTES[email]:
        await phone.locator("#question-0").get_by_text(name, exact=True).first.tap()
    await phone.get_by_role("button", name="Review").tap()
    await phone.get_by_role("button", name="Cast my vote").wait_for()


async def cast(phone: Page) -> None:
    await phone.get_by_role("button", name="Cast my vote").tap()
    await expect(phone.get_by_role("heading", name="Your vote is recorded")).to_be_visible()


async def cast_while_the_leader_dies(phone: Page, town: Town) -> None:
    """Its machine is gone at the moment when the ballot leaves the phone."""
    leader = town.cluster.nodes[await town.leader() - 1]
    is_gone = asyncio.Event()
    dying: list[Route] = []

    async def die(route: Route) -> None:
        if dying:
            await route.continue_()
            return
        dying.append(route)
        leader.kill_ledger()
        await asyncio.gather(route.continue_(), asyncio.to_thread(leader.stop_http))
        is_gone.set()

    await phone.route("**/api/votes", only_posts(die))
    await cast(phone)
    await is_gone.wait()


async def repair(town: Town) -> None:
    """As whatever watches over the servers would."""
    assert town.cluster.revive()
    await asyncio.to_thread(town.cluster.wait_ready)


async def close(sue: Page) -> None:
    await expect(sue.get_by_text("2 of 2 voters have voted")).to_be_visible()
    await sue.get_by_role("button", name="Close the vote now").click()
    await sue.get_by_role("dialog").get_by_role("button", name="Close the vote now").click()
    await sue.get_by_role("button", name="See the result").click()
    await sue.click("#figures summary")
    await expect(sue.locator("#figures [data-topic=lead]")).to_have_text(WINNER)


async def check(phone: Page) -> None:
    """A voter's own browser counts again."""
    await phone.get_by_role("button", name="Done").tap()
    await phone.get_by_role("link", name="Check this result").tap()
    await phone.get_by_role("button", name="Check everything").tap()
    await expect(phone.get_by_text("Everything is right")).to_be_visible()
    await expect(phone.locator(".winner")).to_have_text(WINNER)


async def test_a_newcomer_holds_an_election_two_phones_vote_and_one_of_them_checks_it(pages: Pages) -> None:
    async with AsyncExitStack() as stack:
        first = f"/manage/#first={pages.town.first_organisers_link()}"
        sue, mail = [await stack.enter_async_context(pages.at(path)) for path in (first, "/mail/")]
        mailbox = Mailbox(mail)
        await prepare(sue)
        phones = [
            await stack.enter_async_context(pages.at(await mailbox.invitation(email), "phone")) for email in VOTES
        ]
        await asyncio.gather(*(fill_in(phone, email) for phone, email in zip(phones, VOTES, strict=True)))
        await mail.close()
        ben, cleo = phones
        await cast_while_the_leader_dies(ben, pages.town)
        await asyncio.gather(cast(cleo), repair(pages.town))
        await close(sue)
        await check(cleo)
