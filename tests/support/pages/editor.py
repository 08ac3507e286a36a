"""Saves and inspects what the console's editor shows."""

import os
from io import BytesIO

from PIL import Image
from playwright.async_api import Page

from tests.stories.people import press
from tests.web.shots import SIZES, flaws

PASTE = """(input, text) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", text);
  input.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
}"""


async def saved(town, page, election):
    await press(page, "Save")
    await page.wait_for_url(lambda url: not url.endswith("/questions"))
    return await town.organiser.election(election)


async def look(page: Page, name: str) -> None:
    for size in SIZES if (folder := os.environ.get("SHOTS")) else ():
        await page.set_viewport_size(SIZES[size]["viewport"])
        await page.screenshot(path=f"{folder}/{name}-{size}.png", full_page=True)
    assert await flaws(page) == []


def picture():
    Image.radial_gradient("L").resize((900, 1200)).save(made := BytesIO(), "png")
    return made.getvalue()
