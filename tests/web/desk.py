"""Operates the chair's desk as a chair does."""

from playwright.async_api import Page

from tests.stories.people import confirm, press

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
