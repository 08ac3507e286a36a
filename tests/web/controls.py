"""Operates the console's menus as a user does."""

from playwright.async_api import Page


async def choose_from_menu(page: Page, menu_id: str, label: str) -> None:
    """Opens the menu whose button has this id, and chooses the item that has this text."""
    await page.click(f"#{menu_id}")
    await page.locator(f"#{menu_id}-items").locator("a, button").filter(has_text=label).click()


async def choose_language(page: Page, name: str) -> None:
    """Chooses a language by its own name, such as "Deutsch"."""
    await page.click("#menu")
    await page.click("#language")
    await page.locator("#languages").get_by_role("button", name=name).click()


async def sign_out(page: Page) -> None:
    await page.click("#menu")
    await page.click("#sign-out")
