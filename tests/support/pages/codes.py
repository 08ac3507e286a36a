"""Makes a code file and voting codes in the console."""

import asyncio
import csv
import io
import secrets

from playwright.async_api import expect

from ballot.client.code_file import CodeFile, CodeHolder, seal_codes
from ballot.ledger.format.base64url import b64
from ballot.voting import codes
from tests.support.coded import Coded, in_days
from tests.support.pages.club import PASSPHRASE
from tests.support.pages.letters import code_of
from tests.support.town import FRUIT, Town
from tests.web.list_table import leave_table, use_column

HEAD = "Number;Name;E-mail;Street;City;Shares\n"
LIST = HEAD + "".join(
    f"{7000 + at};Zofia Quist{at};{f'quist{at}@example.org' if at > 1 else ''};Quay {at};Oxbridge;{at % 2},5\n"
    for at in range(12)
)
LATE = f"{HEAD}7000;Zofia Quist0;;Quay 0;Oxbridge;0,5\n7099;Zofia Quistlate;;Quay 9;Oxbridge;1,5\n"
PRINTS = "delete document.body.dataset.printed; print = () => (document.body.dataset.printed = 1); null"


async def drafted(club):
    about = {"organised_by": "Rowing club", "contact": "sue@example.org", "closes_at": in_days(2).isoformat()}
    election = await club.town.organiser.draft("Board", [FRUIT], **about, late_voters=True)
    await club.town.caught_up()
    return b64(election)


async def saved(page, work):
    """What the page downloads after `work`."""
    async with page.expect_download() as download:
        await work
    return await asyncio.to_thread((await (await download.value).path()).read_bytes)


async def give_file(page, file, passphrase=PASSPHRASE):
    await page.set_input_files("#code-file", {"name": "codes.json", "mimeType": "", "buffer": file})
    if passphrase:
        await page.fill("#passphrase", passphrase)
    await page.click("#prompt button.main")


async def make_file(page, done="Your code file is saved"):
    await page.fill("#passphrase", PASSPHRASE)
    await page.fill("#again", PASSPHRASE)
    file = await saved(page, page.click("#prompt button.main"))
    await give_file(page, file, passphrase="")
    await page.wait_for_selector(f"text={done}")
    return file


async def send_list(page, text):
    await page.locator("#roll").or_(page.get_by_role("button", name="Add a list")).click()
    await page.fill("#roll", text)
    await use_column(page, "Shares", "weight")
    await expect(page.locator(".chooser option:checked", has_text="For letters")).to_have_count(2)
    is_compared = await page.get_by_role("button", name="Continue").count()
    await leave_table(page)
    if is_compared:
        await page.click("main .card button.main")


async def choose_way(page, way):
    await page.click("#change-way")
    await page.click(f"[name=sign-in][value={way}]")


async def open_letters(page):
    """Goes there from the dashboard, whether or not printing is its next step."""
    await page.click(".dashboard a[href$='/letters']")
    await page.wait_for_selector(".dashboard", state="detached")


async def links(page):
    """Those of the file for mail merge, by the member's name."""
    text = (await saved(page, page.click("text=Save a file for mail merge"))).decode("utf-8-sig")
    return {row["name"]: row["link"] for row in csv.DictReader(io.StringIO(text))}


async def print_letters(page, selector):
    await page.evaluate(PRINTS)
    await page.click(selector)
    await page.wait_for_selector("body[data-printed]", state="attached")
    return await page.locator("#printed article").all_text_contents()


async def list_with_code_file(town: Town, meeting: bytes) -> tuple[Coded, bytes]:
    """Puts three members on the list, as the console does."""
    listed = Coded(town, meeting, secrets.token_bytes(32))
    await town.organiser.amend(meeting, {"way": "code", "organiser_key": listed.key.public.hex()})
    members, lines = [], []
    for at, voter in enumerate(map(b64, listed.voters)):
        known = {"number": f"{7000 + at}", "name": f"Zofia Quist{at}"}
        members.append(CodeHolder(voter=voter, **known, issues={b64(meeting): 1}))
        lines.append({"id": voter, "key": b64(codes.voter_key(code_of(listed, at)).public)})
    await listed.ask("POST", "/roll", {"voters": lines})
    file = CodeFile(b64(meeting), listed.seed, members, "code")
    return listed, await asyncio.to_thread(seal_codes, file, PASSPHRASE)
