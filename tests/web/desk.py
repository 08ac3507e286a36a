"""Operates the chair's desk as a chair does."""

import os

from playwright.async_api import Page, expect

from tests.stories.people import confirm, press
from tests.web.controls import choose_language
from tests.web.shots import SIZES, SMALL, flaws

LAPTOP = {"width": 1366, "height": 768}
IN_SIGHT = """.now > :is(header, .tools, footer) :is(h2, .button, .link, a):visible,
    .now-warnings :is(.notice, .choice, .link):visible, .now-body > .notice, .now-facts, .winner,
    #items button, .room-actions .button:visible, .room-wall, .room-side > a, .presence, .tabs a"""
TITLE = "#now-title"
"""The title of the item in focus."""
OUT_OF_SIGHT = """(elements) => elements.filter((element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    const x = (left + right) / 2;
    const y = (top + bottom) / 2;
    const edges = [[x, top + 2], [x, bottom - 2], [left + 2, y], [right - 2, y]];
    return !edges.every((point) => element.contains(document.elementFromPoint(...point)));
}).map((element) => element.innerText)"""
"""Lists the words of those elements that are clipped or covered."""


async def is_all_in_sight(page: Page, name: str, parts: str = IN_SIGHT, *, may_warnings_scroll: bool = False) -> None:
    """With SHOTS, it saves a picture in each language, and one on a phone."""
    folder = os.environ.get("SHOTS")
    await expect(page.locator(".now > footer .button.main:not(dialog *, [aria-disabled])")).to_have_count(1)
    for language, code in (("Deutsch", "de"), ("Français", "fr"), ("English", "en")):
        await choose_language(page, language)
        await expect(page.locator("html")).to_have_attribute("lang", code)
        if folder:
            await page.screenshot(path=f"{folder}/desk-{name}-{code}.png")
        assert await page.locator(parts).evaluate_all(OUT_OF_SIGHT) == [], (name, language)
        overflow = await page.locator(".now-warnings").evaluate("(part) => part.scrollHeight - part.clientHeight")
        assert may_warnings_scroll or overflow <= 1, (name, language)
    await page.set_viewport_size(SIZES["phone"]["viewport"] if folder else SMALL["viewport"])
    if folder:
        await page.screenshot(path=f"{folder}/desk-{name}-phone.png", full_page=True)
    assert await flaws(page) == []
    await page.set_viewport_size(LAPTOP)


async def move_on(page: Page, title: str = "") -> None:
    """Leaves the item in focus for the next business, once that has this title."""
    await page.locator("#onward", has_text=title).click()


async def choose_item(page: Page, title: str) -> None:
    """Puts the last item of the agenda that has this title in focus."""
    await page.locator("#items button").filter(has=page.locator("strong").get_by_text(title, exact=True)).last.click()


async def end_meeting(page: Page) -> None:
    """Ends the meeting, whatever is still open."""
    await page.click("#open-ending")
    await press(page, "End the meeting")
    await confirm(page, "End the meeting")
