"""An election with two questions, and the taps with which a voter gets through it."""

from collections.abc import Awaitable, Callable
from contextlib import AbstractAsyncContextManager
from typing import Any

from playwright.async_api import BrowserContext, Page, Request, Route

from ballot.ledger.format.base64url import b64
from ballot.voting.definitions.question import Question
from tests.support.town import FRUIT
from tests.web.shots import Pages, profile

HARBOUR = Question("Shall we move to the harbour?", "plurality", ["Yes", "No"], 1)
UNSENT = "Not sent yet"
CASTS = "**/api/votes"


def is_cast(request: Request) -> bool:
    """Tells a ballot from the request that only opens its connection."""
    return request.method == "POST" and request.url.endswith("/api/votes")


def only_posts(handler: Callable[[Route], Awaitable[None]]) -> Callable[[Route], Awaitable[None]]:
    """Keeps the request that only opens the ballot's connection from this handler of a route."""
    return lambda route: handler(route) if route.request.method == "POST" else route.continue_()


class Polls(Pages):
    """An election, and phones to vote with."""

    async def open(self) -> None:
        emails = [f"phone{number}@example.org" for number in range(30)]
        about = {"audience": "everyone", "organised_by": "Harbour Club", "contact": "chair@example.org"}
        self.id = await self.town.open_for(emails, [FRUIT, HARBOUR], "Spring meeting", **about)
        self.emails = iter(emails)

    @property
    def booth(self) -> str:
        return f"{self.url}/vote/#{b64(self.id)}"

    def phone(self, script: str = "", **more: Any) -> AbstractAsyncContextManager[BrowserContext]:
        return profile(self.chromium, "phone", script, **more)

    async def enter(self, context: BrowserContext, email: str = "", url: str = "") -> Page:
        """The questions, shown to somebody new on the roll."""
        page = await self.sign_in(context, email or next(self.emails), url)
        await page.wait_for_selector("#question-0")
        return page

    async def sign_in(self, context: BrowserContext, email: str, url: str = "") -> Page:
        page = await context.new_page()
        await page.goto(url or self.booth)
        await self.give_code(page, email)
        return page

    async def give_code(self, page: Page, email: str) -> None:
        await page.fill("#email", email)
        await page.tap("button.main")
        await page.wait_for_selector("#code")
        await page.fill("#code", await self.town.postbox.code(email))
        await page.tap("button.main")


async def choose(page: Page, fruit: str = "Banana", harbour: str = "Yes") -> None:
    """On to the review."""
    await page.tap(f"#question-0 >> text={fruit}")
    await page.tap(f"#question-1 >> text={harbour}")
    await page.tap("button.main")
    await page.wait_for_selector("text=Cast my vote")


async def cast(page: Page) -> None:
    await page.tap("text=Cast my vote")
    await recorded(page)


async def recorded(page: Page) -> None:
    await page.wait_for_selector(".recorded")
    assert UNSENT not in await page.title()


async def fail_once(context: BrowserContext, path: str, status: int | None = None) -> list[str]:
    """Aborts the first request for this path, or answers it with `status`. Returns a list of all its requests."""
    asked: list[str] = []

    async def answer(route: Route) -> None:
        asked.append(route.request.url)
        if len(asked) > 1:
            await route.continue_()
        else:
            await (route.fulfill(status=status) if status else route.abort())

    await context.route(f"**{path}", answer)
    return asked
