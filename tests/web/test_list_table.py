"""The table in which a list is checked: what it shows is what is stored."""

import pytest
from playwright.async_api import Route, expect

from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.definitions.question import Question
from tests.stories.console import election_on, open_vote
from tests.stories.people import look, press, says
from tests.support.lists import ROLLS
from tests.web.console import Console
from tests.web.desk import OUT_OF_SIGHT
from tests.web.list_table import NEXT_STEP, answer, leave_table, row_in, use_column
from tests.web.shots import SMALL

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

FORM = "new/start"
PLOTS = ROLLS.parent / "lists" / "plots.csv"
PASTE = """(field, text) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", text);
  field.dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
  return document.querySelector(".list-count").textContent;
}"""

HEADER_AND_CHAT = """To: Ann Lee <ann@team.example>, Marta Silva <marta.silva@team.example>
Cc: Ann Lee <ann@team.example>
Subject: New kit
[03/01/2027, 18:05:30] Marta Silva: marta.silva@team.example
[03/01/2027, 18:06:02] Joe: mine is joe@team.example, thanks!
[03/01/2027, 18:07:45] Zed: ok, will do
Baz barry.cole@team.example"""


async def stored_voters(console: Console, election: str) -> list[dict]:
    return [voter async for voter in console.town.organiser.voters(unb64(election))]


async def test_a_file_that_is_not_unicode_is_read_in_the_spelling_that_the_organiser_picks(console: Console) -> None:
    text = "Name;E-Mail\r\nJózef Król;jozef@example.org\r\nŁukasz Wałęsa;lukasz@example.org\r\n"
    file = {"name": "members.csv", "mimeType": "text/csv", "buffer": text.encode("windows-1250")}
    async with console.at(FORM) as sue:
        page = sue.page
        await page.set_input_files("input[type=file]", file)
        await says(page, "Which spelling is right?", "£ukasz Wa³êsa", "0 will get a vote")
        await look(page, "list-spellings")
        await leave_table(page)
        await expect(page.locator(".spellings input").first).to_be_focused()
        await page.get_by_role("radio", name="Łukasz Wałęsa").check()
        await expect(row_in(page, "all", "lukasz@example.org")).to_contain_text("Łukasz Wałęsa")
        await says(page, "2 will get a vote")
        await look(page, "list-spelling-chosen")


async def test_the_allotments_need_one_upload_and_keep_their_answers_over_a_reload(console: Console) -> None:
    async with console.at(FORM) as sue:
        page = sue.page
        await page.fill("#text-0", "Shall rule 9 allow four hens on a plot?")
        await page.set_input_files("input[type=file]", PLOTS)
        await says(page, "plots.csv has 47 rows, with headings in row 3.")
        await use_column(page, "Rent", "eligible")
        await says(page, "0 will get a vote")
        await answer(page, "values", "paid")
        await answer(page, "values", "waived")
        await says(page, "2 rows need your answer.")
        await look(page, "list-table")
        await leave_table(page)
        await expect(page.locator("#list-sameName .band input").first).to_be_focused()
        await answer(page, "sameName", "One person, one vote")
        await answer(page, "sameNumber", "One vote between them")
        await page.reload()
        await says(page, "Please open plots.csv again.")
        await page.set_input_files("input[type=file]", PLOTS)
        await row_in(page, "noAddress", "Cleo Cole").get_by_role("button", name="Add an address").click()
        await page.keyboard.type("cleo@plots.example\n")
        await press(page, "Show all 47 rows")
        await page.fill("#list-find", "crane")
        await row_in(page, "all", "Rent: owing").get_by_role("checkbox").check()
        await says(page, "40 will get a vote", "38 by email and 2 on paper or by letter. 5 rows are left out.")
        size = page.viewport_size
        await page.set_viewport_size(SMALL["viewport"])
        await page.emulate_media(color_scheme="dark")
        await look(page, "list-table-answered")
        await page.set_viewport_size(size)
        await page.emulate_media(color_scheme="light")
        await leave_table(page)
        await look(page, "list-in-the-form")
        await page.click(".simple [type=submit]")
        await says(page, "The roll: 40 voters")
        await press(page, "Let them vote on paper")
        await says(page, "They can vote on paper.")
        await look(page, "list-stored")
        election = election_on(page)
        await sue.show(f"{election}/review")
        await says(page, "40 will get a vote", "38 by email, 2 on paper")
    voters = {voter["number"]: (voter["name"], voter["email"]) for voter in await stored_voters(console, election)}
    assert voters.keys() == {str(plot) for plot in range(1, 46)} - {"13", "17", "20", "38", "41"}
    assert (voters["22"], voters["23"]) == (("Vic Vane", "vanes@plots.example"), ("Wendy Vane", "vanes@plots.example"))
    assert (voters["26"][1], voters["35"][1]) == ("cleo@plots.example", "leo@plots.example")


async def test_an_unused_column_is_summed_up_and_can_then_decide_who_votes(console):
    kinds = ["Full", "Full", "Associate", "Full", "Full", "Full"]
    rows = [f"Member {row},m{row}@kinds.example,{kind},p{row}@kinds.example" for row, kind in enumerate(kinds)]
    async with console.at(FORM) as sue:
        page = sue.page
        await page.fill("#roll", "\n".join(["Riverside Choir", "Name,Email,Membership type,Partner", *rows]))
        await expect(page.locator("#list-unused dt")).to_have_text(["Row 1", "Membership type", "Partner"])
        summaries = ["Riverside Choir", "5 \u00d7 Full, 1 \u00d7 Associate", "6 email addresses"]
        await expect(page.locator("#list-unused dd")).to_have_text(summaries)
        await look(page, "list-unused")
        await use_column(page, "Membership type", "eligible")
        await answer(page, "values", "Full")
        await says(page, "5 will get a vote")
        await expect(page.locator("#list-unused dt")).to_have_text(["Row 1", "Partner"])


async def test_the_summary_leads_to_a_column_that_is_out_of_sight(console):
    headings = "Plot,Surname,First name,Street,Postcode,Town,Email,Membership type"
    kinds = enumerate(["Full", "Full", "Associate"], 1)
    rows = [f"{n},Vane {n},Vic,{n} Long Garden Lane,04109,Leipzig,v{n}@plots.example,{kind}" for n, kind in kinds]
    async with console.at(FORM) as sue:
        page = sue.page
        await page.fill("#roll", "\n".join([headings, *rows]))
        await page.locator("#list-unused").get_by_role("button", name="Membership type").click()
        await expect(page.locator("#column-8")).to_be_focused()
        assert await page.locator("#column-8").evaluate_all(OUT_OF_SIGHT) == []


async def test_a_coach_pastes_a_mail_header_and_a_chat_on_her_phone(console):
    async with console.at(FORM) as sue:
        page = sue.page
        await page.set_viewport_size(SMALL["viewport"])
        await page.fill("#text-0", "Shall we buy the new kit?")
        await page.fill("#roll", HEADER_AND_CHAT)
        await expect(row_in(page, "excerpt", "Joe: mine is")).to_contain_text("By email")
        await expect(row_in(page, "badAddress", "Zed: ok, will do")).to_contain_text("Left out")
        await expect(page.locator("#list-repeated")).to_have_count(0)
        await look(page, "list-chat")
        await leave_table(page)
        await press(page, "Review")
        await press(page, "Send 4 invitations")
        await page.wait_for_url("**/sent")
        election = election_on(page)
    addresses = {voter["email"] for voter in await stored_voters(console, election)}
    assert addresses == {f"{name}@team.example" for name in ("ann", "marta.silva", "joe", "barry.cole")}


async def test_the_addresses_stay_in_sight_beside_a_postal_address(console):
    rows = [
        "Parzelle;Nachname;Vorname;Straße;PLZ;Ort;E-Mail",
        "1;Schneider-Obermaier;Hannelore;Friedrich-Ebert-Straße 112;04109;Leipzig-Connewitz;hannelore@garten.example",
        "2;Yilmaz;Emre;Am Kanal 3;04109;Leipzig;",
        "3;Vogt;Jens;Am Kanal 5;04109;Leipzig;jens@garten",
    ]
    async with console.at(FORM) as sue:
        page = sue.page
        await page.set_viewport_size({"width": 1280, "height": 800})
        await page.fill("#roll", "\n".join(rows))
        row = row_in(page, "all", "Hannelore")
        address, outcome = [await row.locator(cell).bounding_box() for cell in (".use-email", ".outcome")]
        assert address["x"] + address["width"] <= outcome["x"] + 1
        await look(page, "list-wide")


async def test_a_refusal_leads_back_to_the_table_and_opens_nothing(console: Console) -> None:
    async def add_a_rival_first(route: Route) -> None:
        path = route.request.url.partition("/api/")[2]
        await console.town.organiser_account.api.ask("POST", f"/api/{path}", {"add": [{"email": "cy@rival.example"}]})
        await route.continue_()

    async with console.at(FORM) as sue:
        page = sue.page
        await page.fill("#text-0", "Shall we race?")
        long_list = "Email,Note\n" + "".join(f"m{row}@rival.example,{'x' * 1000}\n" for row in range(1000))
        assert await page.locator("#roll").evaluate(PASTE, long_list) == "Checking your list…"
        await says(page, "Check your list", "1,000 will get a vote")
        await press(page, "Use another list")
        await page.fill("#roll", "To: ann@rival.example, bo@rival.example, ann@rival.example")
        await says(page, "2 will get a vote", "1 repeated entry adds no vote.")
        await look(page, "list-clean")
        await press(page, "Review")
        await page.route("**/roll/changes", add_a_rival_first, times=1)
        await open_vote(page)
        await says(page, "Somebody changed the roll meanwhile.")
        await press(page, "Review it again")
        await open_vote(page)
        await says(page, "Your list was not stored in full", "1 voter is on the roll now.")
        await look(page, "list-refused")
        await page.click(NEXT_STEP)
        await says(page, "New: 2", "Not in your list: 1")
        await look(page, "list-compared")
        election = election_on(page)
    assert (await console.town.organiser.election(unb64(election)))["status"] == "draft"


async def test_a_list_that_is_not_stored_is_named_in_the_review_and_invites_nobody_unasked(console):
    organiser = console.town.organiser
    election = await organiser.draft("Stale list", [Question("Hens?", "motion", ["Yes", "No"], 1)], late_voters=True)
    await organiser.upload_roll(election, ["ann@stale.example"])
    async with console.at(f"{b64(election)}/voters") as sue:
        page = sue.page
        await press(page, "Add a list, or replace the roll")
        await page.fill("#roll", "ann@stale.example\nbo@stale.example")
        await sue.show(f"{b64(election)}/review")
        await says(page, "Your list is not all on the roll yet.")
        await look(page, "review-unsent-list")
        await sue.show(f"{b64(election)}/voters")
        await says(page, "Put 1 voter on the roll")
        await organiser.open(election)
        await press(page, "Put 1 voter on the roll")
        await says(page, "This vote is no longer a draft")
        await look(page, "list-after-opening")
        assert len(await stored_voters(console, b64(election))) == 1
        await press(page, "Put 1 voter on the roll")
        await says(page, "1 voter was added")
