"""“Use this meeting again” in the console, and a meeting's list of members as a file."""

import secrets

import pytest
from playwright.async_api import expect

from ballot.client.code_file import read_code_file
from ballot.ledger.format.base64url import unb64
from tests.stories.console import CodeFile, download, election_on, list_candidates
from tests.stories.people import confirm, look, press, says
from tests.support.drafting import Committee, contest
from tests.support.meetings import motion
from tests.web.console import signed_in
from tests.web.controls import go
from tests.web.list_table import leave_table, open_table, use_column

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

SINGERS = [
    {"number": "007", "name": "=Ann Lee", "email": "ann@choir.example", "weight": 1.125, "group": "Alto"},
    {"number": "8", "name": "Berg; Bo", "email": "bo@choir.example", "weight": 2, "group": "Bass"},
]
OWNERS = "Number;Name;E-mail;Street;City;Shares;Group\n" + "".join(
    f"{number};Zofia Quist{number};quist{number}@example.org;Quay {number};Oxbridge;{number},5;{group}\n"
    for number, group in ((1, "North"), (2, "South"), (3, "North"))
)


@pytest.fixture
def committee(town):
    return Committee(town, [], ())


async def roll_of(committee, meeting):
    return (await committee.ask("GET", f"/elections/{meeting}/roll"))["voters"]


def details_of(roll, fields=("number", "name", "email", "weight", "group")):
    return sorted([voter[field] for field in fields] for voter in roll)


async def meetings_called(committee, title):
    meetings = (await committee.ask("GET", "/meetings?role=organiser"))["meetings"]
    return [meeting["id"] for meeting in meetings if meeting["title"] == title]


async def lose_the_answer(route):
    await route.fetch()
    await route.abort()


async def test_the_choir_begins_next_year_from_this_one(pages, committee, tmp_path):
    meeting = (await committee.ask("POST", "/meetings", {"title": "Choir 2027", "scheme": "open"}))["id"]
    guest = {"name": "Guest", "email": "guest@choir.example"}
    await committee.ask("POST", f"/elections/{meeting}/roll", {"voters": [*SINGERS, guest]})
    ids = {voter["name"]: voter["id"] for voter in await roll_of(committee, meeting)}
    await committee.ask("PUT", f"/meetings/{meeting}/guests/{ids['Guest']}", {})
    accounts = await committee.add_vote(meeting, questions=[motion("That the accounts be approved")])
    await committee.add_vote(meeting, contests=[contest("Chair", "Ada", unopposed=True)])
    await committee.begin(meeting)
    await committee.ask("PUT", f"/meetings/{meeting}/attendance/{ids['Berg; Bo']}", {"present": True})
    await accounts.open()
    await accounts.post("/cancel")
    await committee.ask("POST", f"/meetings/{meeting}/end", {})
    title = f"Choir 2028 {secrets.token_hex(2)}"

    async with pages.at(f"/manage/#{meeting}", script=signed_in(pages.town.organiser_account)) as page:
        saved = await download(page, "Save the members for a spreadsheet", tmp_path / "members.csv")
        await look(page, "reuse-ended")
        await page.get_by_role("link", name="Use this meeting again").click()
        await says(page, "The members (2)", "as worded when the meeting began", "Proxies and their holders")
        await page.get_by_label("Name of the new meeting").fill(title)
        await page.get_by_label("When it begins").fill("2099-03-01T19:00")
        await look(page, "reuse-form")
        await page.route("**/copy", lose_the_answer)
        async with page.expect_event("requestfailed"):
            await page.get_by_role("button", name="Make the copy").dblclick()
        await page.goto("about:blank")
        await page.unroute_all(behavior="ignoreErrors")
        await page.goto(f"{pages.url}/manage/")
        await says(page, "The copy of a meeting is not finished")
        await page.get_by_role("link", name="Finish the copy").click()
        await press(page, "Finish the copy")
        await says(page, "1 March 2099", "Enter the candidates: Chair")
        await look(page, "reuse-tasks")
        copy = election_on(page)
        assert await meetings_called(committee, title) == [copy]
        await expect(page.locator("main")).not_to_contain_text("not finished")
        await press(page, "Go on")
        await page.get_by_role("button", name="Edit").last.click()
        await says(page, "What can people choose?")
        await list_candidates(page, ["Colin", "Priya"])
        await page.click("main button.main")
        await says(page, "Colin · Priya")

        other = (await committee.ask("POST", "/meetings", {"title": "Rehearsal"}))["id"]
        await page.goto(f"{pages.url}/manage/#{other}/voters")
        await says(page, "The same people as last time (2)")
        await page.set_input_files(".list-file input", saved)
        await open_table(page)
        await leave_table(page)
        await says(page, "Save the members for a spreadsheet")
        await look(page, "reuse-list")

    assert '"\'=Ann Lee"' in saved.read_text()
    assert details_of(await roll_of(committee, copy)) == details_of(SINGERS)
    assert details_of(await roll_of(committee, other)) == details_of(SINGERS)
    await committee.ask("POST", f"/elections/{other}/cancel", {})


@pytest.mark.parametrize("way", ["code", "both"])
async def test_the_members_get_new_ids_and_codes_from_the_old_file(pages, committee, tmp_path, way):
    title = f"Owners {secrets.token_hex(2)}"
    meeting = (await committee.ask("POST", "/meetings", {"title": title, "scheme": "open", "way": way}))["id"]
    await committee.add_vote(meeting, questions=[motion("That the roof be mended")])
    old, new = CodeFile(tmp_path / "old"), CodeFile(tmp_path / "new")

    async with pages.at(f"/manage/#{meeting}/voters", script=signed_in(pages.town.organiser_account)) as page:
        await page.fill("#roll", OWNERS)
        await use_column(page, "Shares", "weight")
        await leave_table(page)
        await old.make(page)
        for step in ("begin", "end"):
            await committee.ask("POST", f"/meetings/{meeting}/{step}", {})
        await page.reload()
        await go(page, "copy")
        await look(page, f"reuse-{way}")
        await press(page, "Make the copy")
        await old.open(page)
        await page.get_by_label("The passphrase again").wait_for()
        await confirm(page, "Cancel")
        await says(page, "The copy of a meeting is not finished", "no voting codes yet")
        await look(page, f"reuse-unfinished-{way}")
        await press(page, "Finish the copy")
        await new.make(page)
        await says(page, "Set the date", "Print the letters with the new codes")
        await look(page, f"reuse-tasks-{way}")
        copy = election_on(page)
        await page.get_by_role("link", name="Print the letters with the new codes").click()
        await page.wait_for_selector("text=Save a file for mail merge")

    assert await meetings_called(committee, title) == [copy, meeting]
    before, after = [read_code_file(file.path, file.passphrase) for file in (old, new)]
    assert (unb64(after.election), after.seed == before.seed) == (unb64(copy), False)
    letters = [sorted((it.name, it.postal, it.weight, it.group) for it in file.members) for file in (before, after)]
    assert letters[1] == letters[0]
    assert letters[1][0] == ("Zofia Quist1", "Quay 1\nOxbridge", "1.5", "North")
    earlier, roll = [await roll_of(committee, name) for name in (meeting, copy)]
    assert details_of(roll, ("weight", "group", "name")) == details_of(earlier, ("weight", "group", "name"))
    assert {voter["id"] for voter in roll} == {member.voter for member in after.members}
    for field in ("id", "key"):
        assert {voter[field] for voter in roll}.isdisjoint([None, *(voter[field] for voter in earlier)])
    assert (await committee.ask("GET", f"/meetings/{copy}/obstacles"))["obstacles"] == []
