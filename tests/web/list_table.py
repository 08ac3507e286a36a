"""Operates the table in which the console reads a list of voters."""

from playwright.async_api import Locator, Page

NEXT_STEP = ".list-check .action-bar button.main"


async def open_table(page: Page) -> None:
    """Opens it, unless it has opened by itself."""
    await page.wait_for_selector(".list-check, #list-link")
    if not await page.locator(".list-check").count():
        await page.click("#list-link")


async def use_column(page: Page, heading: str, use: str) -> None:
    """Chooses what a column is: "name", "email", "number", "group", "weight", "eligible" or "none"."""
    await open_table(page)
    await page.locator(f".list-table th[abbr='{heading}'] select").select_option(use)


async def choose_spelling(page: Page, encoding: str) -> None:
    """Says how a file is read that is not Unicode, such as "Western European"."""
    await page.locator(".spellings").get_by_label(encoding).check()


async def answer(page: Page, band: str, label: str) -> None:
    """Settles a band such as "sameName" or "values"."""
    await page.locator(f"#list-{band} .band").get_by_label(label).check()


def row_in(page: Page, band: str, text: str) -> Locator:
    return page.locator(f"#list-{band} tr:not(.band)").filter(has_text=text)


async def leave_table(page: Page) -> None:
    """Presses the main button, which puts the list on an empty roll, and otherwise leads back to the screen."""
    await page.click(NEXT_STEP)


async def edit_text(page: Page) -> None:
    await page.get_by_role("button", name="Edit the text").click()
