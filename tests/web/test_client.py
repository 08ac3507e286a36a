"""Pages at another origin than the nodes, such as the example frontend, cast ballots (web/protocol/client.mjs)."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest
from aiohttp import web
from playwright.async_api import expect

from tests.support.town import FRUIT
from tests.web.serve import listening, pass_on, serving
from tests.web.shots import Pages

pytestmark = pytest.mark.cluster

FRONTEND = Path(__file__).parents[2] / "examples/frontend"
EMAIL = "frontend@example.org"
RECEIPTS = """async () => {
  const done = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
  const records = (await done(indexedDB.open("ballots"))).transaction("records").objectStore("records");
  return (await done(records.getAll())).filter((record) => record.receipt).length;
}"""
Seen = list[web.BaseRequest]


@asynccontextmanager
async def tapped(node: str) -> AsyncIterator[tuple[str, Seen]]:
    """Another address of the node, and what the browser really sends there."""
    seen: Seen = []

    async def answer(request: web.BaseRequest) -> web.Response:
        seen.append(request)
        return await pass_on(request, node)

    async with listening(answer) as url:
        yield url, seen


async def test_a_page_of_twenty_lines_casts_a_verified_ballot_and_says_nothing_of_who_casts(pages: Pages) -> None:
    town, node = pages.town, pages.town.cluster.nodes[1].url
    election = await town.open_for([EMAIL])
    async with (
        tapped(node) as (one, known),
        tapped(node) as (other, unknown),
        serving(others=[one, other]) as url,
        pages.at(f"{url}/gallery/twenty.html?node={one}&node={other}") as page,
    ):
        await page.fill("[name=email]", EMAIL)
        await page.click("button")
        await page.wait_for_selector("#code:visible")
        await page.fill("#code", await town.postbox.code(EMAIL))
        await page.press("#code", "Tab")
        await page.wait_for_selector("text=3 servers signed")
    assert await town.cast_count(election) == 1
    assert any("Authorization" in request.headers for request in known)
    check_casts(unknown)
    # The preflight, and the request that caused it while the credential was being issued.
    assert [request.method for request in unknown if request.path == "/api/votes"] == ["OPTIONS", "OPTIONS", "POST"]
    check_preflights([*known, *unknown])


@asynccontextmanager
async def example_page(pages: Pages, email: str):
    """Opens examples/frontend/, for the address that `ballot up` prints. Its user types every code that is mailed."""

    async def answer(request):
        if request.path == "/server.txt":
            return web.Response(text=f"{pages.url}/api\n")
        return web.FileResponse(FRONTEND / (request.path.removeprefix("/") or "index.html"))

    async def type_code(dialog):
        await dialog.accept(await pages.town.postbox.code(email))

    async with listening(answer) as url, pages.at(url) as page:
        page.on("dialog", type_code)
        await page.wait_for_selector("form:visible")
        yield page


async def test_the_example_frontend_casts_a_vote_that_is_counted(pages: Pages) -> None:
    town, email = pages.town, "manual@example.org"
    election = await town.open_for([email], title="Lunch <b>")
    async with example_page(pages, email) as page:

        async def submit(button):
            await page.get_by_label("Email").fill(email)
            await page.get_by_label("Password").fill("seven quiet herons wade")
            await page.click(f"button:text-is('{button}')")

        await submit("Register")
        await page.click(f"text=Log out {email}")
        await submit("Log in")
        await page.click(f"button:text-is('{FRUIT.options[1]}')")
        await expect(page.get_by_role("status")).to_contain_text("3 servers signed")
        await town.counted(election)
        await page.reload()
        await page.wait_for_selector(f"h2:text-is('Result of Lunch <b>: {FRUIT.options[1]}')")

        assert await page.evaluate(RECEIPTS) == 1
        await page.click("text=Log out")
        await page.wait_for_selector("form:visible")
        assert (await page.evaluate(RECEIPTS), await page.evaluate("sessionStorage.length")) == (0, 0)
    assert await town.cast_count(election) == 1


async def test_a_duplicated_tab_follows_the_renewals_and_the_end_of_its_login(pages: Pages) -> None:
    email = "two-tabs@example.org"
    start = """async (url) => {
      const { Ballot } = await import(`${url}/protocol/client.mjs`);
      window.ballot = new Ballot(url, { keepLogin: true });
    }"""
    async with example_page(pages, email) as page:
        await page.evaluate(start, pages.url)
        await page.evaluate("(email) => ballot.signIn(email, async () => prompt())", email)
        async with page.expect_popup() as opened:
            await page.evaluate("void open(location.href)")
        copy = await opened.value
        await copy.wait_for_selector("text=Log out")
        await copy.evaluate(start, pages.url)

        for active, other in (page, copy), (copy, page):
            token = await active.evaluate("ballot.account.confirm().then(() => ballot.account.refreshToken)")
            await other.wait_for_function("(token) => token && ballot.account.refreshToken === token", arg=token)
        await page.evaluate("ballot.signOut()")
        await copy.wait_for_function("ballot.user === null")


async def test_a_vote_takes_a_listed_election_and_the_printed_hash_of_the_genesis(pages: Pages) -> None:
    email = "pinned@example.org"
    election = await pages.town.open_for([email])
    vote = """async ([url, email, genesis]) => {
      const { Ballot } = await import(`${url}/protocol/client.mjs`);
      const ballot = new Ballot(url, { genesis, keepLogin: true });
      if (!ballot.user) await ballot.signIn(email, async () => prompt());
      const [election] = await ballot.elections();
      return ballot.vote(election, [[0]]).then(({ alreadyCast }) => alreadyCast, (error) => error.message);
    }"""
    async with example_page(pages, email) as page:
        assert "another log" in await page.evaluate(vote, [pages.url, email, "00" * 32])
        assert await page.evaluate(vote, [pages.url, email, pages.town.cluster.genesis.hash.hex().upper()]) is False
    assert await pages.town.cast_count(election) == 1


def check_casts(requests: Seen) -> None:
    """Ballots have an address of their own, where the browser never says who it is."""
    assert [request.path for request in requests if request.method == "POST"] == ["/api/votes"]
    telling = ("Authorization", "Cookie", "Referer", "Ledger-Index", "Idempotency-Key")
    assert not [name for request in requests for name in telling if name in request.headers]


def check_preflights(requests: Seen) -> None:
    """One for each address, and none to read the public log."""
    names = ("Host", "Access-Control-Request-Method", "Access-Control-Request-Headers")
    preflights = [one for one in requests if one.method == "OPTIONS"]
    asked = [(one.path, *map(one.headers.get, names)) for one in preflights]
    assert asked and len(asked) == len(set(asked))
    assert not [one.path for one in preflights if one.path.startswith("/api/ledger/")]
