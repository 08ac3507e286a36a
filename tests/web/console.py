"""The organiser at the console, in one tab that is loaded once for all tests of a file.

Loading the console costs more than most tests of it do. A test needs a page of its own (`Club.hands`) only for another
person, another device, or something that would outlast it: a reload, a script, a clock, a time zone or a language.
"""

import json
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager

from playwright.async_api import Page, expect

from ballot.client.account import Account
from ballot.ledger.format.base64url import b64
from tests.web.shots import SIZES, Pages

LOADED = "h1:not(:has(+ .progress))"
NEVER_MS = 4_000_000_000_000
MAX_TABS = 90
HAS_FOCUS = "(selector) => document.activeElement?.matches(selector)"
SHOW = """(route) => {
  history.replaceState(null, "", `#${route}`);
  dispatchEvent(new HashChangeEvent("hashchange"));
}"""
FORGET = """() => {
  localStorage.clear();
  for (const name of Object.keys(sessionStorage)) if (name !== "login") sessionStorage.removeItem(name);
}"""
HAS_UNSENT_LIST = "'roll:new' in sessionStorage || 'roll:file:new' in sessionStorage"
"""A new vote's list of voters is also in the tab's memory, where the next test would find it."""
IDLE_ROUTE, IDLE_HEADING = "meeting", "h1:text-is('New meeting')"
"""Where the tab waits between tests: this screen shows no election, and asks the servers nothing."""


def signed_in(account: Account, role: str = "organiser") -> str:
    """A script that gives a page this account's login."""
    user = {"id": b64(account.id), "email": account.email, "roles": [role]}
    login = {"access": account.api.bearer, "refresh": "", "user": user, "until": NEVER_MS}
    return f"sessionStorage.login ??= {json.dumps(json.dumps(login))}"


class Hands:
    """Somebody at a keyboard, without a mouse."""

    def __init__(self, page: Page) -> None:
        self.page = page

    async def reach(self, selector: str) -> None:
        await self.page.wait_for_selector(selector, state="attached")  # The page may still be working.
        for _ in range(MAX_TABS):
            if await self.page.evaluate(HAS_FOCUS, selector):
                return
            await self.page.keyboard.press("Tab")
        raise AssertionError(f"the keyboard does not get to {selector}")

    async def write(self, selector: str, text: str) -> None:
        await self.reach(selector)
        await self.page.keyboard.insert_text(text)

    async def press(self, selector: str, key: str = "Enter") -> None:
        await self.reach(selector)
        await expect(self.page.locator("[data-busy] [aria-disabled]:focus")).to_have_count(0)
        await self.page.keyboard.press(key)

    async def show(self, route: str) -> None:
        """Goes to the console's screen at `#route`, which reads all its data again."""
        await self.page.evaluate(SHOW, route)
        await self.page.wait_for_selector(LOADED)


class Console:
    def __init__(self, pages: Pages) -> None:
        self.pages, self.town = pages, pages.town
        self._opened = AsyncExitStack()
        self._tab: Page | None = None
        self._bearer = ""

    @asynccontextmanager
    async def at(self, route: str = IDLE_ROUTE) -> AsyncIterator[Hands]:
        """The organiser at `/manage/#route`. The tab is reset afterwards, or closed if that is not enough."""
        page = await self._open()
        try:
            hands = Hands(page)
            if route != IDLE_ROUTE:
                await hands.show(route)
            yield hands
            has_unsent_list = await page.evaluate(HAS_UNSENT_LIST)
            await self._reset(page)
            assert await page.page_errors() == []
            if has_unsent_list:
                await self.close()
        except BaseException:
            await self.close()
            raise

    async def close(self) -> None:
        self._tab = None
        await self._opened.aclose()

    async def _open(self) -> Page:
        account = self.town.organiser_account
        if self._bearer != account.api.bearer:  # The town has renewed the login, and the tab's will expire.
            await self.close()
        if self._tab is None:
            self._bearer = account.api.bearer
            opening = self.pages.at(f"/manage/#{IDLE_ROUTE}", script=signed_in(account))
            page = await self._opened.enter_async_context(opening)
            await page.wait_for_selector(IDLE_HEADING)
            self._tab = page
        return self._tab

    async def _reset(self, page: Page) -> None:
        await expect(page.locator("[data-busy], .busy")).to_have_count(0)
        await page.evaluate(SHOW, IDLE_ROUTE)
        await page.wait_for_selector(IDLE_HEADING)
        await page.evaluate(FORGET)
        await page.unroute_all(behavior="ignoreErrors")
        await page.mouse.move(0, 0)
        await page.emulate_media(color_scheme="light")
        await page.set_viewport_size(SIZES["desktop"]["viewport"])
        for other in page.context.pages:
            if other is not page:
                await other.close()
