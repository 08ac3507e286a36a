"""What organisers do in the console, in every story alike."""

from collections.abc import Sequence
from pathlib import Path

from playwright.async_api import Locator, Page, expect

from tests.stories.people import Person, confirm, press, says
from tests.support.paper import poppler


class CodeFile:
    """Answers the console when it asks for one."""

    def __init__(self, folder: Path) -> None:
        self.path, self.passphrase = folder / "codes.json", "four words the secretary chose"

    async def make(self, page: Page) -> None:
        await page.get_by_label("Passphrase", exact=True).fill(self.passphrase)
        await page.get_by_label("The passphrase again").fill(self.passphrase)
        await download(page, "Save the code file", self.path)
        await self.open(page, "Test the code file")
        await says(page, "Your code file is saved")

    async def open(self, page: Page, button: str = "Open the code file") -> None:
        await page.get_by_label("The code file", exact=True).set_input_files(self.path)
        await page.get_by_label("Passphrase", exact=True).fill(self.passphrase)
        await confirm(page, button)


def election_on(page: Page) -> str:
    return page.url.partition("#")[2].partition("/")[0]


async def go(page: Page, screen: str) -> None:
    link = page.get_by_role("navigation").get_by_role("link").filter(has=page.get_by_text(screen))
    await link.click()
    await link.and_(page.locator("[aria-current=page]")).wait_for()


async def begin(page: Page, title: str, organisation: str, contact: str) -> None:
    await page.get_by_role("link", name="New election").click()
    await press(page, "More options")
    await page.get_by_label("Name of the election").fill(title)
    await page.get_by_label("Who organises it").fill(organisation)
    await page.get_by_label("Where voters can ask").fill(contact)
    await press(page, "Save and go on")


def question(page: Page, number: int) -> Locator:
    """Its part of the editor. The first has the number 0."""
    return page.get_by_role("region", name=f"Question {number + 1}", exact=True)


async def unfold(page: Page) -> None:
    """Opens the finished questions of a long ballot, which take one line each."""
    folded = page.locator(".folded-question button")
    await folded.first.wait_for()
    for _ in range(await folded.count()):
        await folded.first.click()


async def _write(page: Page, number: int, text: str) -> Locator:
    if number:
        await press(page, "Add a question")
    await question(page, number).get_by_label("The question").fill(text)
    return question(page, number)


async def ask(page: Page, number: int, text: str, candidates: list[str], seats: int = 1) -> Locator:
    part = await _write(page, number, text)
    if seats > 1:
        await part.get_by_label("Several seats").check()
        await part.get_by_label("How many seats?").fill(str(seats))
    for place, name in enumerate(candidates, 1):
        line = part.get_by_label(f"Option {place}", exact=True)
        if not await line.count():
            await part.get_by_role("button", name="Add a line").click()
        await line.fill(name)
    return part


async def move(page: Page, number: int, text: str) -> Locator:
    """A motion with yes, no and abstain."""
    part = await _write(page, number, text)
    await part.get_by_label("Yes or no to a proposal").check()
    await part.get_by_text("Full text, majority and quorum").click()
    await part.get_by_label("Voters may abstain").check()
    return part


async def appoint(page: Page, seat: str, *emails: str) -> None:
    await go(page, "Committee and records")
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
    await go(page, "Dates")
    for what in by_itself:
        await page.get_by_role("group", name=f"When does it {what[:-1]}?").get_by_label("By itself").check()
    await press(page, "Save and go on")
    await says(page, "Try it yourself")
    await go(page, "Open")


async def open_vote(page: Page, title: str, button: str = "Open the vote") -> None:
    await page.get_by_label("To open the vote, type its name").fill(title)
    await press(page, button)


async def close(page: Page, signed_with: CodeFile | None = None) -> None:
    await page.get_by_text("End the vote early").click()
    await press(page, "Close the vote now")
    await confirm(page, "Close the vote now")
    if signed_with:
        await signed_with.open(page)
    await says(page, "No more votes can be cast.")


async def download(page: Page, button: str, path: Path) -> Path:
    async with page.expect_download() as saved:
        await press(page, button)
    await (await saved.value).save_as(path)
    return path


async def printed(page: Page, button: str, pdf: Path) -> list[str]:
    """The words on each sheet of A4 that the button prints."""
    await page.evaluate("window.isPrinted = false; window.print = () => (window.isPrinted = true); null")
    await press(page, button)
    await page.wait_for_function("() => window.isPrinted")
    await page.pdf(path=pdf, format="A4", prefer_css_page_size=True)
    return [" ".join(sheet.split()) for sheet in poppler("pdftotext", "-layout", pdf, "-").split("\f")[:-1]]
