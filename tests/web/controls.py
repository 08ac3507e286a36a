"""Operates the console's menus as a user does."""

import re

from playwright.async_api import Page


async def choose_from_menu(page: Page, menu_id: str, label: str | re.Pattern[str]) -> None:
    """Opens the menu whose button has this id, and chooses the item that has this text."""
    await page.click(f"#{menu_id}")
    await page.locator(f"#{menu_id}-items").locator("a, button").filter(has_text=label).click()


async def go(page: Page, screen: str) -> None:
    """Follows links to a screen of the same election or meeting, such as "voters"."""
    link = page.locator(f"main a[href$='/{screen}']").first
    await page.wait_for_selector(".frame, .draft-summary", state="attached")
    if not await page.locator("nav.tabs, .draft-summary").count():
        await page.click("a.back")
        await page.wait_for_selector("nav.tabs, .draft-summary")
    if not await link.count():
        await page.locator("nav.tabs a").first.click()
    await link.wait_for(state="attached")
    if not await link.is_visible():
        await page.click("#more")
    await link.click()
    own_page = ".draft-summary" if screen == "summary" else ".frame:not(:has(.tabs)) > a.back"
    await page.wait_for_selector(f".tabs [aria-current][href$='/{screen}'], {own_page}")


async def choose_language(page: Page, name: str) -> None:
    """Chooses a language by its own name, such as "Deutsch"."""
    await page.click("#menu")
    await page.click("#language")
    await page.locator("#languages").get_by_role("button", name=name).click()


async def sign_out(page: Page) -> None:
    await page.click("#menu")
    await page.click("#sign-out")
