"""The pages through the gateway: every file as the manifest says, and a vote cast on a phone."""

from collections.abc import Callable

import aiohttp
from playwright.async_api import Page

from ballot.client.api import Public
from ballot.ledger.format.base64url import b64
from ballot.replay.monitor.follow import PagesDiffer, PageWatch
from ballot.voting.definitions.question import Question
from tests.support.town import Town
from tests.web.shots import browser, device

PLACES = ["/", "/manage/", "/log/", "/check/", "/trustee/", "/ops/"]
MEDIA = {"/vote/": "text/html", "/ui/tokens.css": "text/css", "/lib/client/client.mjs": "text/javascript"}
EMAIL = "phone@example.org"


async def look_at_pages(town: Town, note: Callable[[str, object, bool], None]) -> None:
    try:
        await PageWatch().look(0, Public(town.line), town.log())
        note("pages and their policy", "those of the manifest", True)
    except PagesDiffer as error:
        note("pages and their policy", error, False)
    wrong = await wrong_headers(town)
    note("pages with wrong headers", wrong or "none", not wrong)
    cast = await vote_on_a_phone(town)
    note("votes cast in a browser", cast, cast == 1)


async def wrong_headers(town: Town) -> list[str]:
    """Addresses whose answer is not packed, is of another kind, or may be asked for without TLS."""
    wrong = []
    async with aiohttp.ClientSession(auto_decompress=False) as session:
        for path, media in MEDIA.items():
            url = town.line.urls[0] + path
            async with session.get(url, ssl=town.tls or True, headers={"Accept-Encoding": "gzip"}) as answer:
                told = answer.headers
                fine = told["Content-Type"].startswith(media) and told.get("Content-Encoding") == "gzip"
                if answer.status != 200 or not fine or "Strict-Transport-Security" not in told or "ETag" not in told:
                    wrong.append(path)
    return wrong


async def vote_on_a_phone(town: Town) -> int:
    """Opens the pages and casts a vote in Chromium; how many votes the election then has."""
    election = await town.open_for([EMAIL], [Question("Shall we?", "plurality", ["Yes", "No"], 1)])
    # The gateway's certificate is of the cluster's own authority, which no browser knows.
    async with browser() as chromium, device(chromium, "phone", ignore_https_errors=True) as page:
        for place in PLACES:
            await page.goto(town.line.urls[0] + place)
            await page.wait_for_selector("main h1")
        await page.goto(f"{town.line.urls[0]}/vote/#{b64(election)}")
        await vote(page, town)
    return await town.cast_count(election)


async def vote(page: Page, town: Town) -> None:
    await page.fill("#email", EMAIL)
    await page.click("main button.main")
    await page.wait_for_selector("#code")
    await page.fill("#code", await town.postbox.code(EMAIL))
    await page.click("main button.main")
    await page.click("#question-0 label")
    await page.click("main button.main")
    await page.click("text=Cast my vote")
    await page.wait_for_selector(".recorded")
