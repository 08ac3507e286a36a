"""Times the console's table for a long list in Chromium, beside that of an earlier commit.

python -m bench.roll.table
"""

import json
from collections.abc import Awaitable, Callable
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from urllib.parse import urlsplit

import click
from playwright.async_api import Browser, Page, Route

from ballot.local.cluster import Cluster
from bench.names import name_of
from bench.report import Row, medians, show
from tests.support.releases import unpack
from tests.support.town import PUBLIC, Town
from tests.web.console import signed_in
from tests.web.list_table import use_column
from tests.web.serve import ROOT, serving
from tests.web.shots import browser, device

DRAWN = "() => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))"
ROWS_PER_DEBTOR = 20


def members(rows: int) -> str:
    """Makes a list in which 4 % share a mailbox, 1 % have none, and 5 % owe their rent."""
    lines = ["Member no.;Name;E-mail;Town;Rent"]
    for row in range(rows):
        email = "" if row % 100 == 99 else f"member{row - (row % 50 == 1)}@example.org"
        rent = "owing" if (row + 1) % ROWS_PER_DEBTOR == 0 else "paid"
        lines.append(f"{1000 + row};{' '.join(name_of(row))};{email};Leeds;{rent}")
    return "\r\n".join(lines)


async def time_step(chromium: Browser, page: Page, action: Callable[[], Awaitable[None]], voters: int) -> list[float]:
    """Acts, and returns the processor seconds of each of the page's tasks until it shows this count."""
    await chromium.start_tracing(page=page, categories=["disabled-by-default-devtools.timeline"])
    await action()
    await page.locator(".action-bar").get_by_text(f"{voters:,} will get a vote", exact=True).wait_for()
    await page.evaluate(DRAWN)
    events = json.loads(await chromium.stop_tracing())["traceEvents"]
    threads = {(event["pid"], event["tid"]) for event in events if event["args"].get("name") == "CrRendererMain"}
    tasks = [event for event in events if event["name"] == "RunTask" and (event["pid"], event["tid"]) in threads]
    return [task.get("tdur", 0) / 1e6 for task in tasks]


async def time_table(chromium: Browser, page: Page, file: Path, rows: int) -> Row:
    payers = rows - rows // ROWS_PER_DEBTOR
    steps: dict[str, tuple[Callable[[], Awaitable[None]], int]] = {
        "open the file": (lambda: page.set_input_files("input[type=file]", file), rows),
        "change a column": (lambda: use_column(page, "Rent", "eligible"), 0),
        "tick a value": (page.locator("#list-values input").first.click, payers),
        "untick a row": (page.locator("#list-all .outcome input").first.click, payers - 1),
    }
    figures: Row = {}
    for name, (action, voters) in steps.items():
        seconds = await time_step(chromium, page, action, voters)
        figures |= {f"{name}, s": sum(seconds), f"{name}, longest task, s": max(seconds)}
    return figures


async def serve_from(checkout: Path, route: Route) -> None:
    file = checkout / "web" / urlsplit(route.request.url).path.lstrip("/")
    await (route.fulfill(path=file) if file.is_file() else route.continue_())


async def measure(town: Town, checkouts: dict[str, Path], file: Path, rows: int, rounds: int) -> list[Row]:
    runs: dict[str, list[Row]] = {name: [] for name in checkouts}
    async with serving(town.cluster.nodes[0].url) as url, browser() as chromium:
        for name in [*checkouts] * rounds:
            async with device(chromium, "desktop", script=signed_in(town.organiser_account)) as page:
                await page.route("**/*.{mjs,js,css,json}", partial(serve_from, checkouts[name]))
                await page.goto(f"{url}/manage/#new/start")
                await page.wait_for_selector("#roll")
                runs[name].append(await time_table(chromium, page, file, rows))
    return [{"pages": name, **medians(figures)} for name, figures in runs.items()]


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--rows", default=100_000, show_default=True, type=click.IntRange(100), help="Rows of the list.")
@click.option(
    "--rounds", default=3, show_default=True, type=click.IntRange(1), help="Runs, of which the median counts."
)
@click.option("--commit", help="An earlier commit, whose pages take turns with these.")
def main(rows: int, rounds: int, commit: str | None) -> None:
    """Time the table's steps, and the longest task of each, during which the page cannot answer.

    Both are processor time of the page's thread, from Chromium's trace.
    """
    town = Town(Cluster.temporary(nodes=1, settings=PUBLIC))
    with TemporaryDirectory(prefix="ballot-bench-") as folder:
        file = Path(folder, "members.csv")
        file.write_bytes(members(rows).encode())
        checkouts = {"this checkout": ROOT}
        if commit:
            checkouts[commit] = Path(folder, "earlier")
            unpack(commit, checkouts[commit])
        try:
            town.start()
            figures = town.run(measure(town, checkouts, file, rows, rounds))
        finally:
            town.stop()
    show({f"the table, with {rows:,} rows": figures})


if __name__ == "__main__":
    main()
