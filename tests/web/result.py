"""Operates the result's next step, its menu and its dialogs as an organiser does."""

import re

from playwright.async_api import Page

from tests.web.controls import choose_from_menu

RULINGS = re.compile(
    "Record who accepts|Record how the tie|Take a ruling back"
    "|Annahme oder Ablehnung|der Gleichstand entschieden|Consigner qui"
)
REMARKS = re.compile("Add remarks to the minutes|Bemerkungen ins Protokoll")


async def result_action(page: Page, label: str | re.Pattern[str]) -> None:
    """Presses the button with this label, or chooses it from "More actions" if it is not in sight."""
    control = page.locator("main").locator("a, button:not(dialog *)").filter(has_text=label)
    await control.first.wait_for(state="attached")
    if await control.locator("visible=true").count():
        await control.locator("visible=true").first.click()
    else:
        await choose_from_menu(page, "more", label)


async def open_rulings(page: Page) -> None:
    if not await page.locator("#rulings[open]").count():
        await result_action(page, RULINGS)


async def open_remarks(page: Page) -> None:
    await result_action(page, REMARKS)


async def close_dialog(page: Page) -> None:
    await page.locator("dialog[open] .dialog-close").click()
