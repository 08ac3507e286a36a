"""The people of a story, and what they do on pages. They find things by their words, as people do."""

import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

from playwright.async_api import Page, StorageState, expect

from tests.stories.stage import Stage
from tests.web.shots import flaws, profile


class Person:
    def __init__(self, stage: Stage, email: str, name: str = "") -> None:
        self.stage, self.email, self.name = stage, email, name
        self._devices: dict[str, StorageState] = {}

    @asynccontextmanager
    async def sitting(self, device: str, url: str) -> AsyncIterator[Page]:
        """Opens their browser on this device ("phone", or any name of a computer), signs in, and closes it afterwards.

        At the next sitting on that device it has what browsers keep, and no more.
        """
        size = "phone" if device == "phone" else "desktop"
        async with profile(self.stage.chromium, size, storage_state=self._devices.get(device)) as context:
            page = await context.new_page()
            await page.goto(url)
            await self._sign_in(page)
            yield page
            self._devices[device] = await context.storage_state(indexed_db=True)

    def loses(self, device: str) -> None:
        del self._devices[device]

    async def _sign_in(self, page: Page) -> None:
        await page.get_by_label("Your email address").fill(self.email)
        await press(page, "Send me a code")
        await page.get_by_label("The code from the mail").fill(await self.stage.town.postbox.code(self.email))
        await press(page, "Continue")
        await expect(page.get_by_label("The code from the mail")).to_be_hidden()


class WithALetter(Person):
    """Has no mailbox. Types the code on the front page."""

    def __init__(self, stage: Stage, code: str) -> None:
        super().__init__(stage, "")
        self.code = code

    async def _sign_in(self, page: Page) -> None:
        await page.get_by_text("I have a letter").click()
        await page.get_by_label("The voting code from your letter").fill(self.code)
        await page.keyboard.press("Enter")


async def press(page: Page, button: str) -> None:
    await page.get_by_role("button", name=button, exact=True).click()


async def confirm(page: Page, button: str) -> None:
    await page.get_by_role("dialog").get_by_role("button", name=button, exact=True).click()


async def says(page: Page, *sentences: str) -> None:
    for words in sentences:
        await expect(page.locator("main")).to_contain_text(words)


async def review(page: Page, *answers: list[str]) -> None:
    """On the voting page: for each question, taps these options in this order."""
    for number, names in enumerate(answers):
        for name in names:
            await page.locator(".question").nth(number).get_by_text(name, exact=True).first.click()
    await press(page, "Review")
    await says(page, "Check your vote")


async def vote(page: Page, *answers: list[str]) -> None:
    await review(page, *answers)
    await press(page, "Cast my vote")
    await says(page, "Your vote is recorded")


async def look(page: Page, name: str) -> None:
    """With `SHOTS=FOLDER`, it also saves a picture at both sizes."""
    assert await flaws(page) == [], name
    if (folder := os.environ.get("SHOTS")) and (size := page.viewport_size):
        for width in (390, 1280):
            await page.set_viewport_size({"width": width, "height": 720})
            await page.screenshot(path=Path(folder) / f"{name}-{width}.png", full_page=True)
        await page.set_viewport_size(size)
