"""The pictures that README and docs show: the choir's vote, a chess club, and the sample of `ballot up`. make pictures

With the argument `choir`, `club`, `ledger` or `sample` it takes only those.
"""

import asyncio
import sys
import tempfile
import time
from contextlib import AsyncExitStack, contextmanager
from pathlib import Path

from playwright.async_api import Page

from ballot.http.actions.trial_cluster import LocalState
from ballot.local.cluster import Cluster
from tests.stories import console
from tests.stories.people import Person, press, says
from tests.stories.stage import Stage, staged
from tests.support.pages.chair import add_vote, save_vote
from tests.support.pages.choir import Choir
from tests.support.pages.codes import choose_way, print_letters
from tests.support.pages.phones import RECORDED, arrive, vote
from tests.support.town import PUBLIC
from tests.web.controls import choose_from_menu, go
from tests.web.ledger_picture import picture_the_ledger
from tests.web.list_table import answer, use_column
from tests.web.shots import browser, device

FOLDER = Path(__file__).parents[2] / "docs" / "pictures"
PLOTS = Path(__file__).parents[1] / "data" / "lists" / "plots.csv"
PATIENCE_S = 1800
HIGHEST = 820
"""Pixels that a picture has at most: the rest of a long page is for who opens it."""
MARGIN = 12
LAPTOP = {"width": 1280, "height": 720}
CLUB, SECRETARY = "Oxbridge Chess Club", "sue@club.example"
POSTAL_LIST = """Member no;Name;Street;City
1041;Ada Berg;12 Mill Lane;Oxbridge
1057;Joon Park;3 Quay Street;Oxbridge
1102;Petra Novak;48 High Street;Oxbridge"""
ANSWERS = {"Dora": "Yes", "Emil": "Yes", "Farah": "No", "Gus": "Yes", "Hana": "Yes"}
"""Of the members who come to the meeting."""
ABSENT = ("Ivo", "Jude")


class PicturedChoir(Choir):
    async def look(self, page: Page, name: str) -> None:
        """What the screen shows at first sight."""
        if name == "sent":
            return
        await page.evaluate("document.activeElement.blur(), scrollTo(0, 0)")
        await page.evaluate("for (const field of document.querySelectorAll('textarea')) field.scrollTop = 0")
        await page.mouse.move(0, 0)
        await page.screenshot(path=FOLDER / f"{name}.png", scale="css", full_page=name == "form")


def picture_the_choir() -> None:
    with tempfile.TemporaryDirectory() as folder, contextmanager(staged)(Path(folder), {}, nodes=1) as stage:
        stage.town.run(PicturedChoir(stage).votes())


def picture_the_club() -> None:
    with tempfile.TemporaryDirectory() as folder, contextmanager(staged)(Path(folder), {}, nodes=1) as stage:
        stage.town.run(take_club(stage))


async def take_club(stage: Stage) -> None:
    admin = await stage.town.admin()
    await admin.api.ask("PUT", "/api/branding", {"name": CLUB, "colour": ""})
    await stage.make_organiser(SECRETARY)
    async with Person(stage, SECRETARY).sitting("laptop", f"{stage.url}/manage/") as page:
        await take_questions(page)
        await take_list(page)
        await page.goto(f"{stage.url}/manage/")
        await take_codes(stage, page)
        await take_trustee(stage, page)
        await begin_meeting(stage, page)
        await take_meeting(stage, page)


async def take_questions(page: Page) -> None:
    await console.begin(page, "Annual vote", CLUB, SECRETARY)
    board = await console.ask(page, 0, "Committee", ["Ada Berg", "Joon Park", "Petra Novak", "Gus Reed"], seats=3)
    async with console.adding(board, "Reserved seats"):
        await page.get_by_label("For whom?").fill("Junior")
        await page.get_by_label("How many seats are reserved?").fill("1")
        await page.get_by_label("Junior: Gus Reed").check()
    async with console.changing(await console.move(page, 1, "Shall the fee rise to £40?"), "Majority"):
        await page.get_by_label("How many must say yes?").select_option(label="Two thirds")
    await page.evaluate("document.activeElement.blur(), scrollTo(0, 0)")
    await crop(page, ".screen", FOLDER / "questions.png")
    await press(page, "Save")
    await page.wait_for_url("**/summary")
    await crop(page, ".draft-summary", FOLDER / "summary.png")


async def take_list(page: Page) -> None:
    """Opens an untidy list for the draft that the console shows."""
    await console.change(page, "voters")
    await page.set_input_files("main input[type=file]", PLOTS)
    await use_column(page, "Rent", "eligible")
    for value in ("paid", "waived"):
        await answer(page, "values", value)
    await page.evaluate("document.activeElement.blur(), scrollTo(0, 0)")
    await page.mouse.move(0, 0)
    await page.screenshot(path=FOLDER / "list.png", scale="css")


async def take_codes(stage: Stage, page: Page) -> None:
    """Drafts an election with voting codes, and leaves the console in it."""
    await console.begin(page, "Election of the treasurer", CLUB, SECRETARY)
    await console.ask(page, 0, "Who shall be treasurer?", ["Ada Berg", "Joon Park"])
    await console.save(page)
    await console.change(page, "voters")
    await choose_way(page, "code")
    await says(page, "This list is read on this computer")
    await crop(page, "#way", FOLDER / "sign-in.png")
    await page.fill("#roll", POSTAL_LIST)
    await press(page, "Put 3 voters on the roll")
    await console.CodeFile(stage.folder).make(page)
    await page.wait_for_selector(".roll .people li")
    await console.set_dates(page, "closes")
    await console.change(page, "letters")
    await print_letters(page, "text=Print 3 letters")
    await page.emulate_media(media="print")
    await page.locator("#printed article").first.screenshot(path=FOLDER / "letter.png")
    await page.emulate_media(media="screen")


async def take_trustee(stage: Stage, page: Page) -> None:
    """Invites three trustees to the draft that the console shows."""
    tess = Person(stage, "tess@club.example", "Tess Teller")
    others = [Person(stage, address_of(name), name) for name in ("Theo", "Tina")]
    await console.change(page, "trustees")
    await console.invite(page, [tess, *others])
    async with tess.sitting("laptop", f"{stage.url}/trustee/#{console.election_on(page)}") as hers:
        await hers.wait_for_selector("#passphrase")
        await crop(hers, "main", FOLDER / "trustee.png")


def address_of(name: str) -> str:
    return f"{name.lower()}@club.example"


async def begin_meeting(stage: Stage, page: Page) -> None:
    await page.goto(f"{stage.url}/manage/")
    await choose_from_menu(page, "menu", "New meeting")
    await page.fill("#title", "Annual general meeting")
    await page.fill("#quorum", "4")
    await page.click("main button.main")
    await go(page, "voters")
    await page.fill("#roll", "\n".join(f"{name} <{address_of(name)}>" for name in (*ANSWERS, *ABSENT)))
    await page.click("main .card button.main")
    await page.wait_for_selector(".roll .people li")
    await go(page, "agenda")
    for text in ("Are the accounts approved?", "Shall the club buy new clocks?", "Shall we join the county league?"):
        await add_vote(page, text)
        await save_vote(page)
    await go(page, "room")
    await press(page, "Begin the meeting")
    await says(page, "Present: 0 of")


async def take_meeting(stage: Stage, page: Page) -> None:
    meeting = console.election_on(page)
    await page.set_viewport_size(LAPTOP)
    async with AsyncExitStack() as stack:
        phones = []
        for name in ANSWERS:
            sitting = Person(stage, address_of(name)).sitting("phone", f"{stage.url}/meeting/#{meeting}")
            phones.append(await stack.enter_async_context(sitting))
            await arrive(phones[-1])
        await page.click(f"text=Open the vote for {len(phones)} members")
        await phones[0].wait_for_selector("#question-0")
        await phones[0].mouse.move(0, 0)
        await phones[0].screenshot(path=FOLDER / "meeting.png", scale="css")
        for count, (phone, choice) in enumerate(zip(phones, ANSWERS.values(), strict=True), 1):
            await vote(phone, choice)
            await phone.wait_for_selector(RECORDED)
            await says(page, f"Voted: {count} of {len(phones)}")
            if count == 3:
                await page.screenshot(path=FOLDER / "room.png")
        await press(page, "Close the vote")
    member = Person(stage, address_of(next(iter(ANSWERS))))
    async with member.sitting("projector", f"{stage.url}/meeting/screen/#{meeting}") as wall:
        await wall.set_viewport_size(LAPTOP)
        await wall.wait_for_selector(".winner")
        await wall.mouse.move(0, LAPTOP["height"] - 1)  # At the top edge it would show the header.
        await wall.screenshot(path=FOLDER / "projector.png")


async def take_sample(url: str, election: str) -> None:
    """`election` as in its address."""
    async with browser() as chromium:
        for size, path, shown, name in (
            ("desktop", f"/e/#{election}", ".result", "result"),
            ("phone", f"/check/#{election}", "main", "check"),
        ):
            async with device(chromium, size, device_scale_factor=1) as page:
                page.set_default_timeout(1000 * PATIENCE_S)
                await page.goto(url + path)
                await ready(page, path)
                await crop(page, shown, FOLDER / f"{name}.png")


async def ready(page: Page, path: str) -> None:
    if path.startswith("/check/"):
        await page.click(".button.main")
    await page.wait_for_selector(".winner")


async def crop(page: Page, shown: str, file: Path) -> None:
    """The part of the page that `shown` selects, from its top."""
    box = await page.locator(shown).first.bounding_box()
    assert box is not None, f"the page has no {shown}"
    margin = min(MARGIN, box["x"], box["y"])
    size = {"width": box["width"] + 2 * margin, "height": min(box["height"] + 2 * margin, HIGHEST)}
    clip = {"x": box["x"] - margin, "y": box["y"] - margin, **size}
    await page.screenshot(path=file, full_page=True, clip=clip)  # type: ignore[arg-type]


def picture_the_sample() -> None:
    with tempfile.TemporaryDirectory() as folder:
        local = LocalState(Path(folder))
        cluster = Cluster.temporary(settings=PUBLIC | {"BALLOT_LOCAL": folder})
        try:
            cluster.start()
            cluster.run_beside("ballot.demo.sample_election", "sample.log")
            deadline = time.monotonic() + PATIENCE_S
            while (sample := local.sample).doing or not sample.election:
                assert time.monotonic() < deadline, f"the sample election is still at: {sample.doing}"
                time.sleep(1)
            asyncio.run(take_sample(cluster.nodes[0].url, sample.election))
        finally:
            cluster.remove()


if __name__ == "__main__":
    SCENES = {
        "choir": picture_the_choir,
        "club": picture_the_club,
        "ledger": picture_the_ledger,
        "sample": picture_the_sample,
    }
    for name in sys.argv[1:] or SCENES:
        SCENES[name]()
