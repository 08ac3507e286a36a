"""Each story's minutes are kept in `minutes/`, so that a change shows in review. `make story-minutes` renews them."""

import difflib
import os
import re
from pathlib import Path

from playwright.async_api import Page

FOLDER = Path(__file__).parent / "minutes"
VARYING = {
    r"\d{1,2}(\.|er)? \w+ \d{4}\D{1,4}\d\d:\d\d( Uhr)? [\w+-]+|\b\d\d:\d\d\b": "TIME",
    "TIME \N{EN DASH} TIME": "TIME",
    r"https?://\S+": "LINK",
    r"(?<![\w-])(?!-+$)([\w-]{43}|[0-9a-f]{64})(?![\w-])": "ID",
}
LINES = """minutes => [...minutes.querySelectorAll("h1, h2, h3, p, caption, tr, dl > div")].map((line) => {
    const parts = line.matches("tr, div") ? line.children : line.matches(".signatures p") ? line.childNodes : [line];
    const texts = [...parts].filter((part) => part.nodeType !== Node.COMMENT_NODE).map((part) => part.textContent);
    const text = (line.matches("p") ? texts.filter(Boolean) : texts).join(" | ").trim();
    return line.matches("h1, h2, h3") ? `\\n${"#".repeat(line.tagName[1])} ${text}` : text;
}).join("\\n")"""


def _in_alphabetical_order(minutes: str, tied: str) -> str:
    """The lot orders winners who have equal votes, in a list of names and in the rows of a table."""
    name = f"(?:{'|'.join(tied.split())})"
    minutes = re.sub(rf"{name}(, {name})+", lambda found: ", ".join(sorted(found[0].split(", "))), minutes)
    row = rf"^ *{name}( \(?Elected\)?)?[ |]+\d.*\n"
    return re.sub(rf"(?m)({row})+", lambda found: "".join(sorted(found[0].splitlines(True))), minutes)


def compare(name: str, minutes: str, tied: str = "") -> None:
    """Times, ids and links are masked. A story leaves nothing to the lot but the order of the `tied` names."""
    minutes = _in_alphabetical_order(minutes, tied) if tied else minutes
    for pattern, mask in VARYING.items():
        minutes = re.sub(pattern, mask, minutes, flags=re.MULTILINE)
    path, minutes = FOLDER / f"{name}.txt", minutes.strip() + "\n"
    if os.environ.get("RENEW_MINUTES"):
        path.write_text(minutes, "utf-8")
    changes = list(difflib.unified_diff(path.read_text("utf-8").splitlines(), minutes.splitlines(), lineterm=""))
    assert not changes, "\n".join(["If this change is meant, run `make story-minutes`.", *changes])


async def compare_page(name: str, page: Page, tied: str = "") -> None:
    """The minutes that this page of the console prints."""
    compare(name, await page.locator(".minutes").evaluate(LINES), tied)
