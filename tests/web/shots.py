"""Pages in a real browser: on a phone and on a desktop, and what is wrong with them."""

import asyncio
import os
import shutil
import sys
from collections.abc import AsyncIterator
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from pathlib import Path
from typing import Any

from playwright.async_api import Browser, BrowserContext, Error, Page, async_playwright, expect

from tests.support.town import Town
from tests.support.waiting import PATIENCE_S
from tests.web.actions.recording import recording
from tests.web.request_delay import delay_requests

# `make` may have unpacked a browser into the virtual environment. chromium.sh looks for it on the path too.
os.environ["PATH"] += os.pathsep + str(Path(sys.prefix, "debian", "bin"))
PROGRAM = shutil.which("chromium-headless-shell") or shutil.which("chromium")
"""The shell is Chromium without its windows, which cost more than most pages do."""
LAUNCHER = Path(__file__).with_name("chromium.sh")
MISSING = "there is no Chromium here: on Debian, apt-get install chromium-headless-shell"
PATIENCE_MS = 1000 * PATIENCE_S
expect.set_options(timeout=PATIENCE_MS)
MODULES = Path(__file__).parents[2] / "node_modules"
SIZES: dict[str, dict[str, Any]] = {
    "phone": {
        "viewport": {"width": 390, "height": 844},
        "has_touch": True,
        "is_mobile": True,
        # Four times the pixels to paint, which only a picture shows.
        "device_scale_factor": 2 if os.environ.get("SHOTS") else 1,
    },
    "desktop": {"viewport": {"width": 1280, "height": 900}},
}
SMALL: dict[str, Any] = {"viewport": {"width": 320, "height": 640}}
OF_2022 = """
for (const name of ["with", "toSpliced", "toSorted", "toReversed"]) delete Array.prototype[name];
delete URL.canParse, delete URL.parse, delete AbortSignal.timeout, delete AbortSignal.any, delete Object.groupBy;
delete Promise.withResolvers, delete ReadableStream.prototype[Symbol.asyncIterator];
"""
"""Takes away what phones of spring 2022 do not have. Every page of every test runs without it."""
IMPORT_AS_PAGE = """globalThis.importAsPage = (path) =>
  import(new URL(`../${path}`, document.querySelector("script[src$='/ui/recovery.mjs']").src));"""
"""`importAsPage("ui/api.mjs")` gives a test the page's own instance of a module, whose address has a version."""
# With `preload`, axe copies imported styles into the page, which the policy forbids.
# Without `resultTypes`, it describes every element that is in order, which takes longer than to check them.
RUN_AXE = """async () => {
  const runOnly = ["wcag2a", "wcag2aa", "wcag21aa", "wcag22aa", "best-practice"];
  const { violations } = await axe.run({ runOnly, preload: false, resultTypes: ["violations"] });
  return violations.map(({ id, nodes }) => `${id}: ${nodes[0].html.slice(0, 200)}`);
}"""
APPEARANCE = """(dialog) => JSON.stringify([
  location.pathname, innerWidth, getComputedStyle(document.body).color, getComputedStyle(document.body).fontSize,
  document.documentElement.getAttribute("style"), dialog.outerHTML.replaceAll(/<!--.*?-->/g, ""),
])"""
"""Many screens have the same dialog, which needs to be checked only once for each width and set of colours."""

_flawless_dialogs: set[str] = set()


@asynccontextmanager
async def browser(*more: str) -> AsyncIterator[Browser]:
    """Debian's Chromium, with `more` options; its sandbox refuses root."""
    assert PROGRAM, MISSING
    options = ["--no-sandbox"] if os.geteuid() == 0 else []
    async with async_playwright() as driver:
        chromium = await driver.chromium.launch(executable_path=LAUNCHER, args=[*options, *more])
        try:
            yield chromium
        finally:
            await chromium.close()


@asynccontextmanager
async def profile(chromium: Browser, size: str, script: str = "", **more: Any) -> AsyncIterator[BrowserContext]:
    """Like a browser of its own, which waits as long as tests do, and with which `script` has meddled.

    Fails for every error that a page does not catch, and for all that its policy forbids.
    """
    # A spinner is painted sixty times a second, which delays what the test waits for.
    context = await chromium.new_context(**{"locale": "en-GB", "reduced_motion": "reduce", **SIZES[size], **more})
    context.set_default_timeout(PATIENCE_MS)
    complaints: list[str] = []
    context.on("weberror", lambda found: complaints.append(str(found.error)))
    context.on("console", lambda said: complaints.append(said.text) if "Security Policy" in said.text else None)
    await delay_requests(context)
    await context.add_init_script(f"if (location.protocol !== 'about:') {{ {OF_2022} {IMPORT_AS_PAGE} {script} }}")
    try:
        async with recording(context):
            yield context
    except Exception as failure:
        for page in context.pages:
            failure.add_note(f"{page.url} shows: {await _summary(page)}")
        raise
    finally:
        await context.close()
    assert not complaints, complaints


async def _summary(page: Page) -> str:
    """Its heading and its error messages, which mostly explain why a test waited in vain."""
    try:
        async with asyncio.timeout(10):
            return " | ".join(await page.locator("h1, [role=alert], .error, .notice.warn").all_inner_texts())[:300]
    except Error, TimeoutError:
        return "nothing that can be read"


@asynccontextmanager
async def device(chromium: Browser, size: str, url: str = "", **more: Any) -> AsyncIterator[Page]:
    """A page on a "phone" or a "desktop", with storage of its own."""
    async with profile(chromium, size, **more) as context:
        page = await context.new_page()
        if url:
            await page.goto(url)
        yield page


class Pages:
    """The pages of a town's first node, in one browser for all tests."""

    def __init__(self, town: Town, chromium: Browser) -> None:
        self.town, self.chromium = town, chromium

    @property
    def url(self) -> str:
        return self.town.cluster.nodes[0].url

    def at(self, path: str, size: str = "desktop", **more: Any) -> AbstractAsyncContextManager[Page]:
        """Somebody at this path, or at a whole address, as `device`."""
        return device(self.chromium, size, self.url + path if path.startswith("/") else path, **more)


async def flaws(page: Page) -> list[str]:
    """What is wrong with the page, and with each of its dialogs when that is open."""
    found = await _flaws_now(page)
    for dialog in await page.query_selector_all("dialog:not([open])"):
        if (appearance := await dialog.evaluate(APPEARANCE)) in _flawless_dialogs:
            continue
        await dialog.evaluate("(dialog) => dialog.isConnected && dialog.showModal()")
        found += await _flaws_now(page)
        await dialog.evaluate("(dialog) => dialog.close()")
        if not found:
            _flawless_dialogs.add(appearance)
    return found


async def _flaws_now(page: Page) -> list[str]:
    """Whether it is wider than its screen; what axe finds, one line a rule, with the first element that breaks it."""
    wide = await page.evaluate("document.documentElement.scrollWidth > innerWidth")
    if not await page.evaluate("'axe' in globalThis"):
        await page.evaluate((MODULES / "axe-core" / "axe.min.js").read_text())
    broken = await page.evaluate(RUN_AXE)
    return [*(["wider than the screen"] if wide else []), *broken]
