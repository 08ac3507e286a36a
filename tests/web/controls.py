"""Operates the console's menus as a user does."""

from playwright.async_api import Page


async def choose_from_menu(page: Page, menu_id: str, label: str) -> None:
    """Opens the menu whose button has this id, and chooses the item that has this text."""
    await page.click(f"#{menu_id}")
    await page.locator(f"#{menu_id}-items").locator("a, button").filter(has_text=label).click()
