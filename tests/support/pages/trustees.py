"""A mix-net trustee makes and opens a key on the page."""

from tests.stories.console import download
from tests.stories.people import press

PASSPHRASE = "four words of mine"  # noqa: S105


async def make_key(page, file):
    await page.fill("#passphrase", PASSPHRASE)
    await page.fill("#again", PASSPHRASE)
    await download(page, "Make my key", file)
    await open_key(page, file, "Test my key")


async def open_key(page, file=None, button="Open my key"):
    if file:
        await page.set_input_files("#file", file)
    await page.fill("#passphrase", PASSPHRASE)
    await press(page, button)
