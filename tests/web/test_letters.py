"""Letters with voting codes, printed by a real browser and read back from the PDF; and as a table, and as mails."""

import csv
import json
import re

import pytest

from ballot.mail.letter import LANGUAGES
from ballot.people.code_letters import WEB, as_mail, letters_page, merge_sheet
from ballot.voting.meetings.notice import MeetingNotice, NoticeItem
from tests.support import node
from tests.support.pages.letters import ELECTION, ISSUER, LONGEST, OUTSIDE, batch, letter
from tests.support.paper import poppler, scanned
from tests.web.shots import MISSING, PROGRAM, browser, device

pytestmark = pytest.mark.slow


async def shown(page, folder, letters, paper):
    path = folder / f"{letters.election['language']}-{paper}.html"
    path.write_bytes(letters_page(letters, paper, "left"))
    await page.goto(path.as_uri())
    await page.wait_for_selector("article")
    await page.emulate_media(media="print")
    assert await page.evaluate(OUTSIDE) == []
    return path.with_suffix(".pdf")


@pytest.mark.skipif(PROGRAM is None, reason=MISSING)
async def test_each_letter_is_one_sheet_whose_qr_code_reads_back(tmp_path):
    abroad = "c/o Hausverwaltung Sonnenschein und Partner GmbH\nHaus 3\nAm Kai 1\n24103 Kiel\nGermany"
    letters = letter(), letter("reminder", postal=abroad), letter("replacement", "", "", "")
    async with browser() as chromium, device(chromium, "desktop", timezone_id="Asia/Tokyo") as page:
        for language, paper, size in (("ar", "Letter", "letter"), ("en", "A4", "A4")):
            pdf = await shown(page, tmp_path, batch(*letters, language=language), paper)
            await page.pdf(path=pdf, prefer_css_page_size=True)
            assert re.search(rf"Pages: +3\n.*\({size}\)", poppler("pdfinfo", pdf), re.S)
            assert scanned(pdf) == [one.link for one in letters]
        for language in LANGUAGES:
            exposed = batch(letter()._replace(is_exposed=True), language=language, **LONGEST)
            await shown(page, tmp_path, exposed._replace(phone="0" * 60), "Letter")
            assert language != "en" or "Your vote is not secret" in await page.locator("article").inner_text()
            longest = batch(*letters, language=language, time_zone="-03:30", scheme="open", **LONGEST)
            longest = longest._replace(phone="0" * 60)
            await shown(page, tmp_path, longest, "Letter")
            assert language != "en" or "This is a named vote" in await page.locator("article").first.inner_text()
            assert re.search(r"2027.*19:00.*UTC-03:30", await page.locator("article").first.inner_text())
    first, second, third = (" ".join(text.split()) for text in poppler("pdftotext", pdf, "-").split("\f")[:3])
    said = "Hello Zoë Berg,", ELECTION["title"], letters[0].code, "vote.example.org/vote ", "sue@example.org"
    assert [words for words in (*said, ISSUER.fingerprint.hex(" ", 2)) if words not in first] == []
    assert re.search(r"Saturday,? 19 June 2027 at 00:30 \(Central European Summer Time\)", first)
    assert "Reminder" in second and "earlier code no longer works" in third
    # What an envelope's window shows, in points: 20 to 110 mm from the left, 45 to 90 mm from the top.
    window = poppler("pdftotext", "-l", 1, "-x", 57, "-y", 128, "-W", 255, "-H", 128, pdf, "-")
    assert window.split() == ["Zoë", "Berg", "Am", "Kai", "1", "24103", "Kiel"]


def test_page_and_command_write_the_same_table_whose_cells_stay_text():
    letters = letter(name='=1+1;"Bo"', postal="@home\n04109 Leipzig"), letter(number="12", postal="")
    letters = letters[0], letters[1]._replace(is_exposed=True)
    warning = json.loads((WEB / "ui/messages/en/letter.json").read_text())["letter.exposed"]
    (in_javascript,) = node.evaluate(f"""
        globalThis.document = {{ createTreeWalker() {{}} }};
        const {{ mergeSheet }} = await import("./web/letters/merge.mjs");
        const letters = {json.dumps([one._asdict() for one in letters])};
        const batch = {{ fingerprint: "{ISSUER.fingerprint.hex()}", letters }};
        console.log(JSON.stringify(mergeSheet(batch, {json.dumps(warning)})));""")
    first, second = rows = list(csv.DictReader(merge_sheet(batch(*letters)).decode("utf-8-sig").splitlines()))
    assert list(csv.DictReader(in_javascript.removeprefix("\ufeff").splitlines())) == rows
    assert [first[name] for name in ("number", "name", "postal_1", "postal_2")] == [
        "007",
        '\'=1+1;"Bo"',
        "'@home",
        "04109 Leipzig",
    ]
    assert (second["number"], second["code"], second["link"]) == ("12", letters[1].code, letters[1].link)
    assert (first["warning"], second["warning"]) == ("", warning)
    assert [warning in " ".join(as_mail(batch(*letters), addressee).text.split()) for addressee in letters] == [
        False,
        True,
    ]


@pytest.mark.parametrize("language", LANGUAGES)
def test_a_mail_says_what_the_letter_says(language):
    one = letter("replacement", name="$code <i>")
    mail = as_mail(batch(one, language=language), one)
    said = one.link, one.code, one.name, ELECTION["title"], "00:30", ISSUER.fingerprint.hex(" ", 2)
    assert [words for words in said if words not in mail.text] == []
    assert "<i>" not in mail.html and f'href="{one.link}"' in mail.html
    assert mail.subject.startswith(ELECTION["organised_by"]) and mail.reply_to == ELECTION["contact"]


@pytest.mark.parametrize("scheme", ["open", "blind"])
def test_a_mail_says_whether_the_vote_is_named(scheme):
    assert ("This is a named vote" in as_mail(batch(one := letter(), scheme=scheme), one).text) == (scheme == "open")


def test_a_meetings_letters_speak_of_the_meeting():
    letters = batch(letter(), meeting="M" * 22, closes_at=None)
    text = as_mail(letters, letters.letters[0]).text
    assert "invited to the meeting" in text and "election" not in text and "closes" not in text
    assert b"M" * 22 in letters_page(letters, "A4", "left"), "by this the page chooses its words"


STATUTES = {"text": "Change the statutes", "method": "motion", "options": ["Yes", "No"], "max_choices": 1}
CHAIR = {"text": "Who shall chair?", "method": "plurality", "options": ["Ada", "Bo"], "max_choices": 1}
NOTICE = MeetingNotice(
    place="Club house",
    chair="Sue",
    items=[
        NoticeItem("1", "Welcome"),
        NoticeItem("2", "Change the statutes\nNeeds three quarters.\nSection 4 now reads:\nDogs stay on a lead."),
        NoticeItem("3", "Election\nWho shall chair?\nAda, Bo\nTreasurer\nYan"),
    ],
)


@pytest.mark.skipif(PROGRAM is None, reason=MISSING)
async def test_a_letter_has_the_telephone_number_and_the_wording_of_each_motion(tmp_path):
    questions = [CHAIR, STATUTES | {"full_text": "Section 4 now reads:\nDogs stay on a <b>lead</b>."}]
    letters = batch(letter(), letter("replacement"), questions=questions)._replace(phone="0431 55 66")
    plain = batch(letter(), questions=[CHAIR, STATUTES], title=STATUTES["text"])
    async with browser() as chromium, device(chromium, "desktop") as page:
        pdf = await shown(page, tmp_path, letters, "A4")
        await page.pdf(path=pdf, prefer_css_page_size=True)
        await shown(page, tmp_path, plain, "A4")
        assert await page.locator(".agenda-sheet").count() == 0, "the title says it all"
    pages = poppler("pdftotext", pdf, "-").split("\f")[:-1]
    assert ["Telephone: 0431 55 66" in " ".join(text.split()) for text in pages] == [True, False] * 2
    assert ["Dogs stay on a <b>lead</b>." in text for text in pages] == [False, True] * 2
    assert "0431 55 66" not in as_mail(letters, letters.letters[0]).text


@pytest.mark.skipif(PROGRAM is None, reason=MISSING)
async def test_the_invitation_to_a_meeting_has_its_place_and_its_whole_agenda(tmp_path):
    letters = batch(letter(), letter(), letter("replacement"), meeting="m")._replace(notice=NOTICE)
    async with browser() as chromium, device(chromium, "desktop") as page:
        pdf = await shown(page, tmp_path, letters, "A4")
        await page.pdf(path=pdf, prefer_css_page_size=True)
    assert re.search(r"Pages: +5\n", poppler("pdfinfo", pdf))
    printed = poppler("pdftotext", pdf, "-")
    assert re.search(r"^\d+ \w+ 20\d\d$", printed, re.M)  # The day on which it was written.
    for text in (printed, as_mail(letters, letters.letters[0]).text):
        assert all(part in text for part in ("Place: Club house", "Welcome", "Dogs stay on a lead.", "Ada, Bo"))
