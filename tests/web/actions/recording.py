"""Records which blocks of the pages' modules have run, if `PAGE_COVERAGE` names a folder.

Chromium is asked whenever a page sends a changing request. All that led to the request has run by then, and so nothing
of interest is lost when the page is later left or closed. A page that only reads is never asked.
"""

import asyncio
import json
import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from hashlib import sha256
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit
from uuid import uuid4

from playwright.async_api import BrowserContext, CDPSession, Page

from ballot.http.pages.manifest import PREFIX
from tests.support.node import ROOT

VARIABLE = "PAGE_COVERAGE"
LONGEST_WAIT_S = 5
WATCH_FETCH = """{
  const { fetch } = globalThis;
  globalThis.fetch = (url, options) => {
    if (/POST|PUT|PATCH|DELETE/.test(options?.method)) globalThis.takeCoverage?.().catch(() => {});
    return fetch(url, options);
  };
}"""


def version_of(content: bytes) -> str:
    """Names a module by its content, so that its recordings stop counting when it changes."""
    return sha256(content).hexdigest()[:16]


@asynccontextmanager
async def recording(context: BrowserContext) -> AsyncIterator[None]:
    """Records all pages of the context, if that is wanted."""
    if not (folder := os.environ.get(VARIABLE)):
        yield
        return
    recorder = CoverageRecorder(ROOT / folder / f"{uuid4()}.jsonl")
    context.on("page", recorder.attach)
    await context.expose_binding("takeCoverage", lambda source: recorder.take(source["page"]))
    await context.add_init_script(WATCH_FETCH)
    open_page = context.new_page

    async def new_page() -> Page:
        page = await open_page()
        await recorder.settle()  # V8 counts only in code that it compiles from now on.
        return page

    context.new_page = new_page  # type: ignore[method-assign]
    try:
        yield
    finally:
        await recorder.settle()


class CoverageRecorder:
    """Appends a line for each module that has run: its version, and each function's ranges as [start, end, count].

    It works in the background and ignores all failures, which can only make an action look untried.
    """

    def __init__(self, file: Path) -> None:
        self._file = file
        self._sessions: dict[Page, CDPSession] = {}
        self._versions: dict[str, str] = {}
        self._tasks: set[asyncio.Task[None]] = set()

    def attach(self, page: Page) -> None:
        self._tasks.add(asyncio.create_task(self._attach(page)))

    def take(self, page: Page) -> None:
        self._tasks.add(asyncio.create_task(self._take(page)))

    async def settle(self) -> None:
        """Waits a little for what is under way."""
        if self._tasks:
            done, _ = await asyncio.wait(self._tasks, timeout=LONGEST_WAIT_S)
            self._tasks -= done

    async def _attach(self, page: Page) -> None:
        with suppress(Exception):
            session = await page.context.new_cdp_session(page)
            await session.send("Profiler.enable")
            # Without counts, V8 would report each function only once.
            await session.send("Profiler.startPreciseCoverage", {"callCount": True, "detailed": True})
            self._sessions[page] = session

    async def _take(self, page: Page) -> None:
        with suppress(Exception):
            coverage = await self._sessions[page].send("Profiler.takePreciseCoverage")
            self._file.parent.mkdir(parents=True, exist_ok=True)
            with self._file.open("a") as file:
                file.writelines(map(self._line, coverage["result"]))

    def _line(self, script: dict[str, Any]) -> str:
        url = script["url"]
        functions = [
            [(block["startOffset"], block["endOffset"], block["count"]) for block in function["ranges"]]
            for function in script["functions"]
        ]
        if url not in self._versions:  # The first report begins with the module as a whole.
            self._versions[url] = _served_version(url, length=functions[0][0][1])
        return json.dumps([self._versions[url], functions]) + "\n" if self._versions[url] else ""


def _served_version(url: str, length: int) -> str:
    """Returns "" for a script that is not in web/, or has another length there, as that of an older release."""
    file = ROOT / "web" / PREFIX.sub("", urlsplit(url).path).lstrip("/")
    if file.suffix != ".mjs" or not file.is_file():
        return ""
    content = file.read_bytes()
    return version_of(content) if len(content.decode().encode("utf-16-le")) == 2 * length else ""
