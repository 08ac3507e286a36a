"""The console has five controls, and takes its spaces and text sizes from tokens.css."""

import re
from pathlib import Path

import pytest
from playwright.async_api import expect

from tests.web.serve import ROOT, serving
from tests.web.shots import SMALL, Pages, flaws

WEB = ROOT / "web"
FOLDERS = ["manage", "teller", "trustee", "ops", "branding", "log", "mail", "schemes/*/ui"]
OTHER_LOOK = re.compile(r'"(?:quiet|danger)"|class="[^"]*\b(?:quiet|danger|text-link|rare)\b')
DISCLOSURE = re.compile(r"<details.*?</details>", re.DOTALL)
CONTROL = re.compile(r"<form|<button|<input|\b(?:button|field|choice|checkbox)\(")
SPACE_OR_SIZE = re.compile(r"^\s*(?:margin|padding|gap|row-gap|column-gap|font-size)[\w-]*:[^;]*", re.MULTILINE)
LENGTH = re.compile(r"[\d.]+(?:rem|px)")
BASE_SIZE_AND_LINES = {"1rem", "1px", "2px"}


def sources(suffix: str) -> list[Path]:
    paths = [path for folder in FOLDERS for path in WEB.glob(f"{folder}/**/*{suffix}")]
    assert paths
    return paths


def test_no_action_has_another_look() -> None:
    assert [path for path in sources(".mjs") if OTHER_LOOK.search(path.read_text())] == []


def test_no_disclosure_holds_a_control() -> None:
    disclosures = [text for path in sources(".mjs") for text in DISCLOSURE.findall(path.read_text())]
    assert [text for text in disclosures if CONTROL.search(text)] == []


def test_spaces_and_text_sizes_are_tokens() -> None:
    sheets = [*sources(".css"), WEB / "ui" / "console.css"]
    rules = [(path.name, rule.strip()) for path in sheets for rule in SPACE_OR_SIZE.findall(path.read_text())]
    assert [(name, rule) for name, rule in rules if set(LENGTH.findall(rule)) - BASE_SIZE_AND_LINES] == []


@pytest.mark.cluster
@pytest.mark.in_process
async def test_a_menu_and_its_dialog_work_by_keyboard_on_a_small_screen(pages: Pages) -> None:
    async with serving() as url, pages.at(f"{url}/gallery/console.html", **SMALL) as page:
        menu = page.get_by_role("button", name="More actions")
        item = page.get_by_role("button", name="Rename")
        await menu.press("Enter")
        await expect(menu).to_have_attribute("aria-expanded", "true")
        assert await flaws(page) == []
        await menu.press("Escape")
        await expect(item).to_be_hidden()

        for key in ("Enter", "ArrowDown", "ArrowDown"):
            await page.keyboard.press(key)
        await expect(item).to_be_focused()
        await page.keyboard.press("Enter")
        await expect(page.get_by_role("textbox", name="Name")).to_be_focused()
        await page.keyboard.type("Spring ballot\n")
        await expect(page.locator("h1")).to_have_text("Spring ballot")
        await expect(menu).to_be_focused()
        await expect(menu).to_have_attribute("aria-expanded", "false")

        await page.keyboard.press("Enter")
        await page.keyboard.press("Shift+Tab")
        await expect(item).to_be_hidden()
