"""A vote by email and by letter, in German: the console says who got what, and offers paper for the others."""

import pytest
from playwright.async_api import expect

from ballot.client.code_file import unseal_codes
from ballot.ledger.format.base64url import b64
from ballot.lists.members import RollMember
from ballot.voting.definitions.question import Question
from tests.stories.people import confirm, look, press, says
from tests.support.coded import in_days
from tests.support.pages.club import PASSPHRASE
from tests.support.pages.club import club as club
from tests.support.pages.codes import PRINTS, make_file, open_letters, print_letters, saved
from tests.support.pages.german import de
from tests.support.paper import poppler, scanned

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

TITLE = "Satzungsänderung 2027"
WORDING = "§ 7 lautet künftig:\nHecken dürfen 1,50 m hoch sein."
RULES = {"needs": ">=2/3", "quorum": "1/2"}
MOTION = Question("Soll § 7 geändert werden?", "motion", ["Ja", "Nein"], 1, rules=RULES, full_text=WORDING)
BY_LETTER = ["Hans Huber", "Inge Illner"]
MISSED = de("mail.unaddressed", count=2, names=", ".join(BY_LETTER))
SHARES = """navigator.share = async ({ text }) => { globalThis.shared = text; };
    navigator.clipboard.writeText = async (text) => { globalThis.copied = text; }; null"""


async def printed(page, button, path):
    await page.evaluate(PRINTS)
    await press(page, button)
    await page.wait_for_selector("body[data-printed]", state="attached")
    await page.pdf(path=path, prefer_css_page_size=True)
    return poppler("pdftotext", path, "-")


async def print_before_reminding(page):
    await expect(page.locator("main .main:visible")).to_have_text(de("letters.print", count=2))
    await press(page, de("live.invitation"))
    await confirm(page, de("live.invitation"))
    await expect(page.locator(".notice.warn")).to_contain_text(f"{de('mail.sent', count=3)} {MISSED}")
    await expect(page.locator("main .main:visible")).to_have_text(de("letters.print", count=2))
    await look(page, "letters-first")
    await open_letters(page)
    await expect(page.locator("#phone")).to_have_value("0431 55 66")
    await look(page, "letters-phone")
    await page.fill("#phone", "0431 55 77")
    file = await saved(page, print_letters(page, f"text={de('letters.print', count=2)}"))
    assert unseal_codes(file, PASSPHRASE).phone == "0431 55 77"
    await expect(page.locator("#printed article")).to_contain_text(["Telefon: 0431 55 77"] * 2)
    await expect(page.locator("#printed .agenda-sheet")).to_contain_text([WORDING] * 2)


async def pass_the_result_on(page, link, folder):
    await says(page, f"{de('mail.sent', count=3)} {MISSED}")
    await look(page, "result-with-letters")
    await press(page, de("results.share"))
    await press(page, de("results.copy"))
    await says(page, de("dashboard.copied"))
    shared, copied = await page.evaluate("[shared, copied]")
    assert shared == copied and shared.endswith(link)
    assert all(part in shared for part in (TITLE, MOTION.text, "Angenommen", "Ja: 3", "2/3", "Quorum erreicht")), shared
    sheet = await printed(page, de("results.sheet"), folder / "sheet.pdf")
    assert sheet.count("\f") == 1 and scanned(folder / "sheet.pdf") == [link]
    assert all(part in sheet for part in (TITLE, MOTION.text, "Angenommen")) and "Huber" not in sheet
    minutes = await printed(page, de("results.print"), folder / "minutes.pdf")
    assert "Protokoll" in minutes and de("results.sheet.link") not in minutes and "0431" not in minutes


async def test_members_without_email_are_part_of_every_step(club, tmp_path):
    town = club.town
    voters = [await town.voter() for _ in range(3)]
    about = {"organised_by": "Laube e.V.", "contact": "vorstand@laube.example", "language": "de"}
    election = await town.organiser.draft(TITLE, [MOTION], closes_at=in_days(2).isoformat(), **about)
    members = [RollMember(email=voter.account.email) for voter in voters]
    await town.organiser.upload_roll(election, [*members, *(RollMember(name=name) for name in BY_LETTER)])
    await town.caught_up()
    name, sent = b64(election), []
    async with club.hands(f"/manage/#{name}/voters", locale="de-DE") as helga:
        page = helga.page
        page.on("request", lambda request: sent.append(f"{request.url} {request.post_data}"))
        await page.evaluate(SHARES)
        await press(page, de("codes.missing.go", count=2))
        await page.fill("#phone", "0431 55 66")
        await look(page, "code-file-phone")
        await make_file(page, de("codes.saved"))
        await page.wait_for_selector("#codeless", state="detached")
        await town.organiser.open(election)
        await town.caught_up()
        await helga.show(f"{name}/live")
        await print_before_reminding(page)

        await town.vote(voters[0], await voters[0].fetch_election(election))
        await helga.show(f"{name}/live")
        await press(page, de("dashboard.copy"))
        assert await page.evaluate("copied") == f"{club.url}/vote/#{name}"
        await page.get_by_role("button", name=de("live.reminder")).and_(page.locator(".main")).click()
        await confirm(page, de("live.reminder"))
        await expect(page.locator(".notice.warn")).to_contain_text(f"{de('mail.sent', count=2)} {MISSED}")
        await look(page, "reminded")

        for voter in voters[1:]:
            await town.vote(voter, await voter.fetch_election(election))
        await town.organiser.close(election)
        await town.counted(election)
        await helga.show(f"{name}/results")
        await pass_the_result_on(page, f"{club.url}/e/#{name}", tmp_path)
    assert not [request for request in sent if "0431 55" in request]
