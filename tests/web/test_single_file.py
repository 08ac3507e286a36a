"""`ballot pages file`: a page in one file, opened from a disk, works with a cluster elsewhere."""

from pathlib import Path

import pytest
from click.testing import CliRunner

from ballot.http.pages.single_file import PackError, single_file
from ballot.ledger.format.base64url import b64
from ballot.node.pages_cli import pages as command
from tests.stories.console import change, review
from tests.support.lists import A, B, workbook
from tests.support.pages.club import Club
from tests.support.pages.public import made
from tests.web.controls import choose_from_menu
from tests.web.shots import Pages

EMAIL = "saved@example.org"


def pack(folder: Path, code: str) -> bytes:
    """Packs a page whose module has this code, and may import `other.mjs`."""
    page = folder / "vote"
    page.mkdir()
    (page / "index.html").write_text(
        '    <meta charset="utf-8" />\n'
        '    <link rel="icon" href="mark.svg" />\n'
        '    <script type="module" src="main.mjs"></script>\n'
    )
    (page / "mark.svg").write_text("<svg />")
    (page / "main.mjs").write_text(f"{code}\n")
    (page / "other.mjs").write_text("export let changing = 1;\n")
    return single_file(folder, "vote", ["https://n1.example.org"])


@pytest.mark.parametrize("page", ["vote", "meeting", "trustee", "manage"])
def test_the_same_pages_and_addresses_give_the_same_bytes(tmp_path: Path, page: str) -> None:
    said, file = made(tmp_path, page, "https://n1.example.org", "https://n2.example.org/")
    before = file.read_bytes()
    assert made(tmp_path, page, "https://n1.example.org", "https://n2.example.org/")[0] == said
    assert file.read_bytes() == before
    assert b"connect-src https://n1.example.org https://n2.example.org;" in before


@pytest.mark.parametrize("address", ["n1.example.org", "https://n1.example.org/x", 'https://n1"><script>', "ftp://n1"])
def test_an_address_that_is_none_is_refused(address: str) -> None:
    done = CliRunner().invoke(command, ["file", "vote", address])
    assert done.exit_code == 2 and "is not an address" in done.output


@pytest.mark.parametrize(
    "code",
    [
        'import one from "./other.mjs";',
        "export default 1;",
        'import { changing } from "./other.mjs";',
        "const other = await import('./other.mjs');",
        "const other = await import(`./${name}.mjs`);",
    ],
)
def test_a_module_that_cannot_be_packed_is_refused_and_not_half_packed(tmp_path: Path, code: str) -> None:
    with pytest.raises(PackError):
        pack(tmp_path, code)


@pytest.mark.parametrize(
    ("code", "is_packed"),
    [
        ('const other = await import("./other.mjs");', True),
        ('const loading = isNeeded ? import("./other.mjs") : null;', True),
        ('const [other] = await Promise.all([import("./other.mjs")]);', True),
        ('/** Loads it. */ import("./other.mjs").then(/** @param {any} other */ (other) => other);', True),
        ("const loading = import(`../${folder}/other.mjs`);", True),
        ('/**\n * @type {import("./other.mjs").Other}\n */\nlet other;', False),
    ],
)
def test_a_lazy_import_is_packed_wherever_it_stands_unless_it_names_a_type(tmp_path, code, is_packed) -> None:
    assert (b'"vote/other.mjs": async' in pack(tmp_path, code)) == is_packed


@pytest.mark.cluster
async def test_pages_opened_from_a_disk_cast_a_ballot_and_ask_a_trustee_for_the_address(
    pages: Pages, tmp_path: Path
) -> None:
    town = pages.town
    _, file = made(tmp_path, "vote", *(node.url for node in town.cluster.nodes))
    election = await town.open_for([EMAIL])
    async with pages.at(f"{file.as_uri()}#{b64(election)}", "phone") as page:
        await page.fill("#email", EMAIL)
        await page.click("button.main")
        await page.wait_for_selector("#code")
        await page.fill("#code", await town.postbox.code(EMAIL))
        await page.click("button.main")
        await page.click("#question-0 label")
        await page.click("button.main")
        await page.click("text=Cast my vote")
        await page.wait_for_selector(".recorded")
    assert await town.cast_count(election) == 1
    _, file = made(tmp_path, "trustee", "http://127.0.0.1:9")
    async with pages.at(f"{file.as_uri()}#AAAAAAAAAAAAAAAAAAAAAA", "phone") as page:
        await page.wait_for_selector("#email")
        assert await page.evaluate("document.querySelector('.brand').href") == "http://127.0.0.1:9/"


@pytest.mark.cluster
async def test_the_console_from_a_disk_reads_a_workbook_and_never_leaves_its_file(pages: Pages, tmp_path: Path) -> None:
    club = Club(pages.town, pages.chromium)
    _, file = made(tmp_path, "manage", *(node.url for node in club.town.cluster.nodes))
    members = {"name": "members.xlsx", "mimeType": "", "buffer": workbook(Members=[["E-mail"], [A], [B]])}
    async with club.hands(f"{file.as_uri()}#{await club.draft()}/next") as sue:
        await change(sue.page, "voters")
        await sue.page.set_input_files("input[type=file]", members)
        await sue.page.click("main .card button.main")
        await sue.page.wait_for_selector("text=2 voters were added")
        await review(sue.page)
        await choose_from_menu(sue.page, "menu", "Elections")
        await sue.page.wait_for_selector(".elections")
        assert sue.page.url.startswith(file.as_uri())
