"""Follows a personal link in a browser."""

import os
from pathlib import Path

from playwright.async_api import Page

from tests.web.polls import Polls
from tests.web.shots import flaws


async def picture(page: Page, name: str) -> None:
    assert await flaws(page) == []
    if folder := os.environ.get("SHOTS"):
        await page.screenshot(path=Path(folder) / f"link-{name}.png", full_page=True)


async def follow(polls: Polls, context, link: str) -> Page:
    page = await context.new_page()
    await page.goto(polls.url + link[link.index("/", len("https://")) :])
    return page
