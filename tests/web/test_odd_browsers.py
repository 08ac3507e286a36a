"""What real browsers do to a page: they close its storage, block it, translate it, type other digits."""

import pytest
from playwright.async_api import Route, expect

from ballot.ledger.format.base64url import b64
from ballot.voting.definitions.question import Question
from tests.support.pages.booth import tap_without
from tests.support.town import FRUIT
from tests.web.polls import HARBOUR, Polls, cast, choose
from tests.web.shots import SMALL, flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

CLOSES_STORAGE = """
const open = IDBFactory.prototype.open, opened = [];
IDBFactory.prototype.open = function (...names) {
  if (globalThis.isLost) throw new DOMException("Connection to Indexed Database server lost", "UnknownError");
  return opened[opened.push(open.apply(this, names)) - 1];
};
addEventListener("click", () => opened.forEach((one) => one.readyState === "done" && one.result.close()), true);
"""
"""As iOS does while its owner reads the mail; here before every tap."""
BLOCKS_SITE_DATA = """
const denied = () => new DOMException("Access is denied for this document", "SecurityError");
for (const name of ["localStorage", "sessionStorage"])
  Object.defineProperty(window, name, { get() { throw denied(); } });
IDBFactory.prototype.open = () => { throw denied(); };
LockManager.prototype.request = () => Promise.reject(denied());
"""
TRANSLATE = """() => {
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), texts = [];
  while (walker.nextNode()) texts.push(walker.currentNode);
  for (const text of texts.filter(({ data, parentElement }) => data.trim() && parentElement.translate)) {
    text.replaceWith(Object.assign(document.createElement("font"), { textContent: text.data.toUpperCase() }));
  }
}"""
"""As Chrome does it, into a language of capital letters."""
TOMORROW = "const now = Date.now; Date.now = () => now() + 86_400_000"
NO_ED25519 = """const known = crypto.subtle?.importKey.bind(crypto.subtle);
if (known) crypto.subtle.importKey = (form, key, kind, ...more) =>
  kind === "Ed25519" ? Promise.reject(new Error("not known")) : known(form, key, kind, ...more)"""
IN_EGYPT = "Object.defineProperty(navigator, 'languages', { value: ['ar-EG'] })"
ARABIC = str.maketrans("0123456789", "٠١٢٣٤٥٦٧٨٩")


async def test_a_voter_sees_the_ballot_as_it_was_counted_even_in_an_odd_browser(polls: Polls) -> None:
    """One that is a day ahead, knows no Ed25519, and closes its storage under the page."""
    email = next(polls.emails)
    election = await polls.town.open_for([email], [FRUIT, HARBOUR], audience="everyone")
    async with polls.phone(f"{TOMORROW}; {NO_ED25519}; {CLOSES_STORAGE}") as context:
        page = await polls.enter(context, email, f"{polls.url}/vote/#{b64(election)}")
        await choose(page, "Cherry", "No")
        assert not await page.locator("text=keeps nothing").count()
        await cast(page)
        await polls.town.counted(election)
        await polls.town.caught_up()
        await page.reload()
        await expect(page.get_by_role("link", name="See the result")).to_have_attribute("href", f"/e/#{b64(election)}")
        await tap_without(page, "**/api/ledger/**", "text=Show my ballot as counted")
        await page.tap("text=Show my ballot as counted")
        await page.wait_for_selector("#counted")
        counted = await page.locator(".chosen li").all_inner_texts()
        assert [text.split()[-1] for text in counted] == ["Cherry", "No"]
        assert await flaws(page) == []
        await page.tap("text=See the result")
        await page.wait_for_selector(".winner")


async def test_storage_that_is_lost_for_good_is_told_and_the_vote_goes_on(polls: Polls) -> None:
    async with polls.phone(CLOSES_STORAGE) as context:
        page = await context.new_page()
        await page.goto(polls.booth)
        await page.wait_for_selector("#email")
        await page.evaluate("globalThis.isLost = true")
        await polls.give_code(page, next(polls.emails))
        await choose(page)
        assert await page.locator("text=keeps nothing").count()
        await cast(page)


async def test_a_browser_that_blocks_all_site_data_and_translates_the_page_shows_the_right_order(polls: Polls) -> None:
    async with polls.phone(BLOCKS_SITE_DATA) as context:
        page = await polls.enter(context)
        for name in ("Apple", "Banana", "Cherry"):
            await page.locator(".rank", has_text=name).tap()
            await page.evaluate(TRANSLATE)
        await page.get_by_label("Remove Banana").tap()
        assert await page.locator(".order .name").all_inner_texts() == ["Apple", "Cherry"]
        assert await page.locator(".rank .place").all_inner_texts() == ["1", "", "2"]
        await page.select_option(".language", "de")
        await expect(page.locator("#question-1-rule")).to_contain_text("Wählen")
        await page.tap("#question-1 >> text=Yes")
        await page.tap("button.main")
        await expect(page.locator(".chosen").first).to_contain_text("Cherry")
        await page.tap("button.main")
        await page.wait_for_selector(".recorded")


async def test_arabic_takes_its_own_digits_leaves_english_its_direction_and_fits_large_letters(polls: Polls) -> None:
    email = next(polls.emails)
    points = Question("How good is it?", "score", ["Boats Ltd."], 1, rules={"max_score": 100})
    election = await polls.town.open_for(
        [email], [points, FRUIT, HARBOUR], audience="everyone", description="We meet at 8."
    )
    async with polls.phone(IN_EGYPT, **SMALL, forced_colors="active") as context:
        page = await context.new_page()
        await page.goto(f"{polls.url}/vote/#{b64(election)}")
        await expect(page.locator(".prose")).to_have_css("direction", "ltr")
        await page.fill("#email", email)
        await page.tap("button.main")
        await page.fill("#code", (await polls.town.postbox.code(email)).translate(ARABIC))
        await page.tap("button.main")
        await expect(page.locator("#question-0-rule")).to_contain_text("100")
        await expect(page.get_by_text("Boats Ltd.")).to_have_css("direction", "ltr")
        assert await page.evaluate("document.documentElement.dir") == "rtl"
        await page.evaluate("document.documentElement.style.fontSize = '225%'")
        assert await flaws(page) == []
        await page.tap("#question-1 >> text=Banana")
        await page.tap("#question-2 >> text=Yes")
        await page.fill(".graded input", "750".translate(ARABIC))
        await page.tap("button.main")
        await page.wait_for_selector("#question-0 .error")
        await page.fill(".graded input", "75".translate(ARABIC))
        await page.tap("button.main")
        await expect(page.locator(".chosen dd")).to_have_text("75")


@pytest.mark.parametrize("place", ["vote", "trustee", "manage"])
async def test_a_page_that_came_without_https_says_so(polls: Polls, place: str) -> None:
    async def from_the_node(route: Route) -> None:
        await route.fulfill(response=await route.fetch(url=route.request.url.replace("http://club.test", polls.url)))

    async with polls.phone() as context:
        await context.route("http://club.test/**", from_the_node)
        page = await context.new_page()
        await page.goto(f"http://club.test/{place}/#{b64(polls.id)}")
        await expect(page.locator("h1")).to_have_text("This page needs https")
        await expect(page.locator("main a")).to_have_attribute("href", page.url.replace("http:", "https:"))
        assert place != "vote" or await flaws(page) == []  # The screen is the same on all of them.
        await context.unroute_all(behavior="ignoreErrors")
