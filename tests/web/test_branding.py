"""An admin sets name, logo and colour once, and pages, mails, letters, projector and minutes have them."""

import os
from pathlib import Path

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from ballot.people.code_letters import as_mail, letters_page
from tests.support.links import mailed_link
from tests.support.mail import text_of
from tests.support.pages.letters import LONGEST, OUTSIDE, batch, letter
from tests.support.paper import poppler
from tests.support.town import refusal
from tests.web.console import signed_in
from tests.web.shots import device, flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

NAME, YELLOW = "St Cecilia <Chamber> Choir", "#ffd400"
SVG = b"""<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 100 100"><script>alert(1)</script>
<circle cx="50" cy="50" r="48" fill="#ffd400"/><path d="M45 20h25v12H52v36a12 10 0 1 1-7-9z"/></svg>"""
ON_A_PAGE = b"""<svg xmlns="http://www.w3.org/2000/svg" width="210mm" height="297mm" viewBox="0 0 210 297">
<circle cx="30" cy="40" r="10"/><rect x="44" y="36" width="36" height="8"/></svg>"""


@pytest.fixture
def admin(town):
    """Takes the branding away afterwards, because it changes every page and mail of the town."""
    account = town.run(town.admin())
    yield account
    town.run(account.api.ask("PUT", "/api/branding", {}))
    town.run(town.caught_up(account))


class Choir:
    """`shown` is the branding as the API has it, and `logo` the picture in the mails."""

    def __init__(self, town, chromium, folder: Path) -> None:
        self.town, self.chromium, self.folder = town, chromium, folder
        self.url = town.cluster.nodes[0].url
        self.shown, self.logo, self.election = {}, b"", b""

    async def look(self, page, name):
        await expect(page.locator("img.logo:visible").last).to_be_visible()
        if os.environ.get("SHOTS"):
            await page.screenshot(path=self.folder / f"branding-{name}.png")

    async def print_with_name_and_logo(self, page, name, **options):
        await page.pdf(path=(pdf := self.folder / f"branding-{name}.pdf"), **options)
        assert NAME in poppler("pdftotext", pdf, "-") and "image" in poppler("pdfimages", "-list", pdf)

    async def the_admin_fills_in_the_form(self, admin):
        async with device(self.chromium, "desktop", f"{self.url}/branding/", script=signed_in(admin, "admin")) as page:
            await page.fill("#name", NAME)
            await page.fill("#colour", YELLOW)
            await page.set_input_files("#logo", {"name": "a.png", "mimeType": "image/png", "buffer": b"%PDF"})
            await expect(page.get_by_role("alert")).to_contain_text("not a picture")
            await page.set_input_files("#logo", {"name": "a4.svg", "mimeType": "image/svg+xml", "buffer": ON_A_PAGE})
            await expect(page.locator(".logo-preview")).to_be_visible()
            await page.locator(".logo-preview").evaluate("(image) => image.decode()")
            assert await page.locator(".logo-preview").evaluate("(image) => image.naturalWidth") > 1400
            await page.set_input_files("#logo", {"name": "a.svg", "mimeType": "image/svg+xml", "buffer": SVG})
            await expect(page.locator(".logo-preview")).to_have_js_property("naturalHeight", 480)
            await page.click("button.main")
            await expect(page.locator(".brand")).to_have_text(NAME)
            assert await flaws(page) == []
            await self.look(page, "form")
            await page.set_viewport_size({"width": 320, "height": 900})
            await expect(page.locator(".brand span")).to_have_css("clip-path", "none")
            await self.look(page, "form-phone")
        self.shown = (await self.town.ask("GET", "/api/branding")).json

    async def the_mails_have_it(self) -> str:
        """Returns the link in an invitation."""
        town = self.town
        await town.account("guest@choir.example")
        assert town.letters(to="guest@choir.example")[0]["From"].addresses[0].display_name == NAME
        self.election = await town.open_for(["alto@choir.example"], title="Summer concert", personal_links=True)
        await town.organiser.mail(self.election, "invitation")
        link = await mailed_link(town, self.election, "alto@choir.example")
        [mail] = town.letters(to="alto@choir.example")
        [logo] = [part for part in mail.walk() if part.get_content_type() == "image/png"]
        html, source, self.logo = text_of(mail, "html"), f"cid:{logo['Content-ID'].strip('<>')}", logo.get_content()
        assert mail["Subject"].startswith(NAME) and not mail.defects and self.shown["light"]["accent"] in html
        assert html.count("src=") == 1 and f'src="{source}"' in html and self.logo.startswith(b"\x89PNG")
        (self.folder / "branding-mail.html").write_text(html.replace(source, self.shown["logo"]))
        return link

    async def the_ballot_has_it(self, link):
        async with device(self.chromium, "phone", link) as page:
            await page.tap("#question-0 >> text=Banana")
            for scheme in ("dark", "light"):
                await page.emulate_media(color_scheme=scheme)
                await self.look(page, f"ballot-{scheme}")
                assert await flaws(page) == []

    async def the_projector_has_it(self, page):
        chair = await self.town.organiser.call_meeting("General meeting", audience="everyone")
        await chair.begin()
        await page.goto(f"{self.url}/meeting/screen/#{b64(chair.meeting)}")
        await expect(page.locator(".wall h1")).to_contain_text(NAME)
        await self.look(page, "projector")

    async def the_minutes_have_it(self, page):
        await self.town.counted(self.election)
        await page.goto(f"{self.url}/manage/#{b64(self.election)}/results")
        await page.wait_for_selector(".winner")
        await self.look(page, "console")
        await self.print_with_name_and_logo(page, "minutes", format="A4")

    async def the_letters_have_it(self, page):
        for name, election_fields in (("longest", LONGEST), ("shortest", {"organised_by": ""})):
            letters = batch(letter(), **election_fields)._replace(branding=self.shown)
            (file := self.folder / f"branding-{name}.html").write_bytes(letters_page(letters, "A4", "left"))
            await page.goto(file.resolve().as_uri())
            await page.wait_for_selector("article img")
            assert await page.evaluate(OUTSIDE) == []
        await self.print_with_name_and_logo(page, "letter", prefer_css_page_size=True)
        assert as_mail(letters, letters.letters[0]).logo == self.logo


async def there_is_none_at_first_and_what_is_wrong_is_refused(town, admin):
    nothing = {"name": "", "colour": "", "logo": "", "light": None, "dark": None}
    assert (await town.ask("GET", "/api/branding")).json == nothing
    assert await refusal(town.organiser_account.api.ask("PUT", "/api/branding", {"name": "Mine"})) == "RoleMissing"
    for wrong in (
        {"colour": "red;x:y"},
        {"name": "a\0"},
        {"logo": "https://example.org/a.png"},
        {"logo": "data:;base64,AAAA"},
    ):
        assert await refusal(admin.api.ask("PUT", "/api/branding", wrong)) == "BadBranding"


async def the_public_log_has_only_a_role_that_the_admin_held_already(town, admin):
    """Every earlier audit reads that."""
    entries = await town.entries()
    _, confirmed = [entry for entry in entries if entry.fields.get("user") == admin.id and "role" in entry.fields]
    assert confirmed.fields["role"] == "admin"
    assert (confirmed.kind, confirmed.fields.keys()) == ("RoleGranted", {"command", "user", "role", "by"})


async def test_what_an_admin_sets_is_shown_everywhere(pages, admin, tmp_path):
    town, choir = pages.town, Choir(pages.town, pages.chromium, Path(os.environ.get("SHOTS", tmp_path)))
    await there_is_none_at_first_and_what_is_wrong_is_refused(town, admin)
    await choir.the_admin_fills_in_the_form(admin)
    await choir.the_ballot_has_it(await choir.the_mails_have_it())
    async with pages.at("about:blank", script=signed_in(town.organiser_account)) as page:
        await choir.the_projector_has_it(page)
        await choir.the_minutes_have_it(page)
        await choir.the_letters_have_it(page)
    await the_public_log_has_only_a_role_that_the_admin_held_already(town, admin)
    assert (await admin.api.ask("PUT", "/api/branding", {})).json()["logo"] == ""
    assert (await town.ask("GET", "/api/branding")).json["name"] == ""
