"""Makes and inspects the pages that need no login."""

from pathlib import Path

from click.testing import CliRunner
from playwright.async_api import Page

from ballot.node.pages_cli import pages as command
from tests.web.shots import flaws

DROP = """(place, text) => {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([text], "receipt.json"));
  place.dispatchEvent(new DragEvent("drop", { dataTransfer }));
}"""


async def fits_in_both_colour_schemes(page: Page) -> None:
    for scheme in ("dark", "light"):
        await page.emulate_media(color_scheme=scheme)
        assert await flaws(page) == [], f"{page.url} {scheme}"


def made(folder: Path, page: str, *nodes: str) -> tuple[str, Path]:
    """What the command prints, and the file."""
    file = folder / f"{page}.html"
    done = CliRunner().invoke(command, ["file", page, *nodes, "--out", str(file)])
    assert done.exit_code == 0, done.output
    return done.output, file
