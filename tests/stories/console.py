"""What organisers do in the console, in every story alike."""

import re
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from pathlib import Path

from playwright.async_api import Locator, Page, expect

from tests.stories.people import Person, confirm, press, says
from tests.support.paper import poppler
from tests.web.controls import choose_from_menu

SEND = ".review [type=submit]"


class CodeFile:
    """Answers the console when it asks for one."""

    def __init__(self, folder: Path) -> None:
        self.path, self.passphrase = folder / "codes.json", "four words the secretary chose"

    async def make(self, page: Page) -> None:
        await page.get_by_label("Passphrase", exact=True).fill(self.passphrase)
        await page.get_by_label("The passphrase again").fill(self.passphrase)
        await download(page, "Save the code file", self.path)
        await page.get_by_label("The code file", exact=True).set_input_files(self.path)
        await confirm(page, "Test the code file")
        await says(page, "Your code file is saved")

    async def open(self, page: Page) -> None:
        await page.get_by_label("The code file", exact=True).set_input_files(self.path)
        await page.get_by_label("Passphrase", exact=True).fill(self.passphrase)
        await confirm(page, "Open the code file")


def election_on(page: Page) -> str:
    return page.url.partition("#")[2].partition("/")[0]


async def go(page: Page, screen: str) -> None:
    """Follows a tab or an item of "More actions". From a page that has no tabs, it goes back first."""
    await page.wait_for_selector(".frame a.back", state="attached")
    if not await page.locator("nav.tabs").count():
        await page.click("a.back")
    await page.wait_for_selector("nav.tabs")
    tab = page.locator("nav.tabs a").filter(has_text=screen)
    if await tab.count():
        await tab.click()
        await tab.and_(page.locator("[aria-current=page]")).wait_for()
        return
    if not await page.locator("#more").count():
        await page.locator("nav.tabs a").first.click()
    await choose_from_menu(page, "more", screen)
    await page.locator("nav.tabs").wait_for(state="detached")


async def to_summary(page: Page) -> None:
    """From any screen of a draft."""
    if not page.url.endswith("/summary"):
        await page.locator("main a[href$='/summary']").first.click()
    await page.wait_for_selector(".draft-summary")


async def change(page: Page, screen: str) -> None:
    """Follows the summary's link to this screen of a draft, such as "voters"."""
    await to_summary(page)
    link = page.locator(f".draft-summary a[href$='/{screen}']").first
    await link.wait_for(state="attached")
    if not await link.is_visible():
        await page.click("#more")
    await link.click()
    await page.wait_for_selector("a.back[href$='/summary']")


async def save(page: Page) -> None:
    """Saves a part of a draft, which leads back to its summary."""
    await page.locator("main .actions button.main").click()
    await page.wait_for_selector(".draft-summary")


async def review(page: Page) -> None:
    await to_summary(page)
    await page.click(".draft-summary button.main")
    await page.wait_for_selector(".review")


async def begin(page: Page, title: str, organisation: str, contact: str) -> None:
    await page.get_by_role("link", name="New vote").click()
    await press(page, "More options")
    await page.get_by_label("Name of the election").fill(title)
    await page.get_by_label("Who organises it").fill(organisation)
    await page.get_by_label("Where voters can ask").fill(contact)
    await press(page, "Save")


def question(page: Page, number: int) -> Locator:
    """Its summary in the list. The first has the number 0."""
    return page.locator(".contest").nth(number)


async def _write(page: Page, number: int, text: str) -> None:
    if number:
        await press(page, "Add a question")
    await page.get_by_label("The question").fill(text)


async def list_candidates(page: Page, names: Sequence[str]) -> None:
    for place, name in enumerate(names, 1):
        line = page.get_by_label(f"Option {place}", exact=True)
        if not await line.count():
            await press(page, "Add a line")
        await line.fill(name)


async def done(page: Page) -> None:
    """Back to the list. A meeting's vote can also be saved straight from its words, so its button has another name."""
    await page.get_by_role("button", name=re.compile("^(Done|Fertig|Terminé|Rules and method)$")).click()
    await page.locator(".contest").first.wait_for()


async def ask(page: Page, number: int, text: str, candidates: Sequence[str] | None, seats: int = 1) -> Locator:
    """An election of people. Without `candidates`, members nominate them."""
    await _write(page, number, text)
    await page.get_by_label("Elect people").check()
    await page.get_by_label("How many seats?").select_option(str(seats))
    if candidates is None:
        await page.get_by_label("Members nominate the candidates").check()
    await list_candidates(page, candidates or [])
    await done(page)
    return question(page, number)


async def move(page: Page, number: int, text: str, full_text: str = "") -> Locator:
    """A motion with yes, no and abstain."""
    await _write(page, number, text)
    await page.get_by_label("Yes or no to a proposal").check()
    await page.get_by_label("The full text").fill(full_text)
    await done(page)
    return question(page, number)


@asynccontextmanager
async def changing(summary: Locator, part: str) -> AsyncIterator[Page]:
    """Opens the fields of one row, such as "Method", and closes them again."""
    await summary.get_by_role("button", name=re.compile(f": {part}$")).click()
    yield summary.page
    await done(summary.page)


async def retype(page: Page, part: str, field: str, text: str, number: int = 0) -> None:
    async with changing(question(page, number), part):
        await page.fill(field, text)


async def add_rule(summary: Locator, rule: str) -> None:
    """Leaves the rule's fields open, if it has any."""
    await summary.locator(".contest-foot button").click()
    await summary.page.locator(".offers").get_by_role("button", name=re.compile(f"^{rule}")).click()


@asynccontextmanager
async def adding(summary: Locator, rule: str) -> AsyncIterator[Page]:
    await add_rule(summary, rule)
    yield summary.page
    await done(summary.page)


async def count_by(summary: Locator, method: str) -> None:
    async with changing(summary, "Method") as page:
        if await page.locator(f".other-methods:not([open]) [value={method}]").count():
            await page.click(".other-methods summary")
        await page.locator(f"input[name^=way-][value={method}]").check()


async def appoint(page: Page, seat: str, *emails: str) -> None:
    await change(page, "committee")
    for email in emails:
        await page.get_by_label("Email address").fill(email)
        await page.get_by_role("radio", name=seat).check()
        await press(page, "Add and send a mail")
        await says(page, f"{email} is added")


async def invite(page: Page, trustees: Sequence[Person]) -> None:
    for trustee in trustees:
        await page.get_by_label("Name", exact=True).fill(trustee.name)
        await page.get_by_label("Email address", exact=True).fill(trustee.email)
        await press(page, "Invite")
        await says(page, trustee.email)
        await expect(page.get_by_label("Name", exact=True)).to_be_empty()


async def confirm_the_fingerprint(page: Page) -> None:
    await page.get_by_label("Each trustee read me the same").check()


async def set_dates(page: Page, *by_itself: str) -> None:
    """It "opens" tomorrow, or "closes" in a week, as the page proposes."""
    await change(page, "dates")
    for what in by_itself:
        await page.get_by_role("group", name=f"When does it {what[:-1]}?").get_by_label("By itself").check()
    await save(page)
    await review(page)


async def open_vote(page: Page) -> None:
    """Presses the review's one button, beside the mail that it sends."""
    await page.wait_for_selector(SEND)
    if await page.locator("[name=invites]:checked").count():
        await expect(page.locator(".review .letter")).to_be_visible()
    await page.click(SEND)


async def send_and_follow(page: Page) -> None:
    """Opens a vote whose voters all get a mail, and goes on to its dashboard."""
    await open_vote(page)
    await page.click(".sent a.main")


async def close(page: Page, signed_with: CodeFile | None = None, warning: str = "") -> None:
    await page.click("#open-deadline-action")
    await press(page, "Close the vote now")
    await expect(page.locator("#confirmation[open]")).to_contain_text(warning)
    await confirm(page, "Close the vote now")
    if signed_with:
        await signed_with.open(page)
    await says(page, "No more votes can be cast.")


async def _press_or_choose(page: Page, label: str) -> None:
    """Presses the button with this label, or chooses it from "More actions"."""
    item = page.locator("#more-items").get_by_text(label, exact=True)
    await page.get_by_role("button", name=label, exact=True).or_(item).first.wait_for(state="attached")
    await (choose_from_menu(page, "more", label) if await item.count() else press(page, label))


async def download(page: Page, button: str, path: Path) -> Path:
    async with page.expect_download() as saved:
        await _press_or_choose(page, button)
    await (await saved.value).save_as(path)
    return path


async def printed(page: Page, button: str, pdf: Path) -> list[str]:
    """The words on each sheet of A4 that the button prints."""
    await page.evaluate("window.isPrinted = false; window.print = () => (window.isPrinted = true); null")
    await _press_or_choose(page, button)
    await page.wait_for_function("() => window.isPrinted")
    await page.pdf(path=pdf, format="A4", prefer_css_page_size=True)
    return [" ".join(sheet.split()) for sheet in poppler("pdftotext", "-layout", pdf, "-").split("\f")[:-1]]
