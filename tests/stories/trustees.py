"""The trustees of a story, each on their own page."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from playwright.async_api import Page

from tests.stories.console import download
from tests.stories.people import Person, press, says
from tests.stories.stage import Stage


class Trustee(Person):
    def __init__(self, stage: Stage, email: str, name: str) -> None:
        super().__init__(stage, email, name)
        self.file, self.passphrase = stage.folder / f"{name}.json", f"four words that {name} chose"

    @asynccontextmanager
    async def at_their_page(self, device: str = "laptop") -> AsyncIterator[Page]:
        async with self.sitting(device, await self.stage.link(self.email, "trustee")) as page:
            yield page

    async def makes_a_key(self, page: Page) -> None:
        await page.get_by_label("Passphrase", exact=True).fill(self.passphrase)
        await page.get_by_label("Repeat the passphrase").fill(self.passphrase)
        await download(page, "Make my key", self.file)
        await page.get_by_label("Your key file").set_input_files(self.file)
        await self.opens_the_key(page, "Test my key")
        await page.locator(".duties > .done").nth(1).wait_for()

    async def opens_the_key(self, page: Page, button: str = "Open my key") -> None:
        await page.get_by_label("Passphrase", exact=True).fill(self.passphrase)
        await press(page, button)


async def fingerprint_on(page: Page) -> str:
    """The one that is compared before the opening, on a trustee's page or in the console."""
    return "".join((await page.locator(".fingerprint").first.inner_text()).split())


async def agree_to_count(page: Page) -> None:
    await says(page, "If you have counted this vote before")
    await press(page, "Count the votes")
