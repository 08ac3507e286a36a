"""What a task asks of a person: the screens she sees, the taps she makes, and the words that are put before her."""

from email.message import EmailMessage
from typing import NamedTuple

from playwright.async_api import Page

WATCHING = """
window.effort = { taps: 0, lines: {} };
addEventListener("pointerdown", () => effort.taps++, { capture: true });
new MutationObserver(() => {
  if (window.isBeingChecked || !document.querySelector("main h1")) return;
  const screen = (effort.lines[location.hash.split("/").at(-1)] ??= []);
  const shown = document.body.innerText.split("\\n");
  screen.push(...shown.filter((line) => !screen.includes(line)));
}).observe(document, { subtree: true, childList: true, characterData: true, attributes: true });
"""
"""A script for the page. It notes every line that a screen ever shows, with header, footer and passing messages."""

LAPTOP_WIDTH, LAPTOP_HEIGHT = 1280, 720
MEASURE = """() => ({
  controls: [...document.querySelectorAll("a[href], button, input, select, textarea, summary")]
    .filter((control) => control.checkVisibility({ visibilityProperty: true }))
    .map((control) => (control.labels?.[0] ?? control).innerText.trim().split("\\n")[0] || control.ariaLabel),
  text: document.body.innerText,
  height: document.documentElement.scrollHeight,
})"""


def words_in(text: str) -> int:
    return sum(any(letter.isalnum() for letter in word) for word in text.split())


class Effort:
    """From a mail to a page that `WATCHING` has followed. The mail is a screen, and its link is a tap."""

    def __init__(self, mail: EmailMessage, taps: int, lines: dict[str, list[str]]) -> None:
        texts = [f"{mail['Subject']} {mail.get_body(('plain',)).get_content()}", *map(" ".join, lines.values())]
        self.screens, self.taps, self.words = len(texts), 1 + taps, sum(map(words_in, texts))

    @classmethod
    async def of(cls, mail: EmailMessage, page: Page) -> Effort:
        return cls(mail, **await page.evaluate("effort"))

    def __str__(self) -> str:
        return f"{self.screens} screens, {self.taps} taps, {self.words} words"


class ScreenSize(NamedTuple):
    """A whole page with header, menu and footer, without what is folded away. `height` is in pixels."""

    labels: list[str]
    words: int
    height: int

    @property
    def controls(self) -> int:
        return len(self.labels)

    def __str__(self) -> str:
        return f"{self.controls} controls, {self.words} words, {self.height} px: {self.labels}"


async def measure(page: Page) -> ScreenSize:
    """Measures the page as it is now, in a laptop's window. Its own window is restored afterwards."""
    window = page.viewport_size
    await page.set_viewport_size({"width": LAPTOP_WIDTH, "height": LAPTOP_HEIGHT})
    found = await page.evaluate(MEASURE)
    if window:
        await page.set_viewport_size(window)
    return ScreenSize(found["controls"], words_in(found["text"]), found["height"])
