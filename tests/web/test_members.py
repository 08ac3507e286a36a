"""Members on the pages: a club's list in the console, two members on one phone, and who took part."""

import csv

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from tests.stories.people import look
from tests.support.lists import ROLLS, A, B
from tests.support.pages.club import Club
from tests.support.pages.club import club as club
from tests.support.town import FRUIT
from tests.web.console import Console
from tests.web.list_table import NEXT_STEP, answer, choose_spelling, row_in
from tests.web.polls import HARBOUR, Polls, cast, choose
from tests.web.shots import flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

KEPT = """() => new Promise((done) => indexedDB.databases().then(([{ name }]) => {
  indexedDB.open(name).onsuccess = ({ target }) => {
    target.result.transaction("records").objectStore("records").getAll().onsuccess = (all) =>
      done(all.target.result.flatMap(Object.keys));
  };
}))"""
"""The fields of all records in the browser's store."""


async def test_a_clubs_list_is_read_searched_filtered_and_corrected(club: Club, console: Console) -> None:
    async with console.at(f"{await club.draft()}/voters") as sue:
        page, people = sue.page, sue.page.locator(".people li")
        await page.set_input_files("input[type=file]", ROLLS / "rowing-club.csv")
        await choose_spelling(page, "Western European")
        await expect(page.locator(".action-bar")).to_contain_text("60 will get a vote")
        await expect(page.locator(".action-bar")).to_contain_text("57 by email and 3 on paper or by letter")
        await page.select_option("#column-5", "group")
        assert await flaws(page) == []
        await sue.press(NEXT_STEP)
        await page.select_option("#filter", "no_email")
        await expect(people).to_contain_text(["1031 Gül Haddad", "1042 Finn Rossi", "1053 Eva Dubois"])
        await page.select_option("#filter", "all")
        await page.select_option("#group", "Touring")
        await sue.write("#find", "the.smiths")
        await expect(people).to_have_count(1)
        assert await flaws(page) == []
        await sue.press("[aria-label^='Change: 1021']")
        await page.fill("#person-name", "Ida Smith-Berg")
        await page.fill("#person-weight", "many")
        await page.keyboard.press("Enter")
        await expect(page.locator("#person-weight-error")).to_be_visible()
        assert await flaws(page) == []
        await page.fill("#person-weight", "1")
        await page.keyboard.press("Enter")
        await expect(people).to_contain_text(["1021 Ida Smith-Berg"])
        await expect(people.get_by_role("button")).to_have_count(1)
        await people.get_by_role("button").press("Enter")
        await people.get_by_role("button", name="Take off the roll").press("Enter")
        await expect(page.get_by_role("dialog").get_by_role("button", name="Cancel")).to_be_focused()


async def test_the_page_asks_for_the_decimal_mark_and_shows_what_it_added_up(club: Club, console: Console) -> None:
    name = await club.draft()
    async with console.at(f"{name}/voters") as sue:
        await sue.write("#roll", f"Flat;Owner;E-mail;Votes\n1;Ada;{A};1,250\n2;Bo;{B};3\n3;Ada;{A};1,250")
        await answer(sue.page, "decimal", "It has decimals")
        await answer(sue.page, "sameName", "One person: add up the votes")
        await expect(row_in(sue.page, "sameName", "Ada")).to_contain_text(["2.5 votes", "Added to row 2"])
        await sue.press(NEXT_STEP)
        await sue.page.wait_for_selector(".people")
    assert {one["name"]: one["weight"] async for one in club.town.organiser.voters(unb64(name))} == {
        "Ada": 2.5,
        "Bo": 3,
    }


async def test_two_members_vote_on_one_phone_and_both_are_on_the_list(club: Club, console: Console) -> None:
    polls = Polls(club.town, club.chromium)
    email, organiser = "the.smiths@example.org", polls.town.organiser
    election = await organiser.draft("Annual vote", [FRUIT, HARBOUR], audience="everyone")
    smiths = [
        RollMember(number="007", name="Ida Smith", email=email),
        RollMember(number="8", name="Jonas Smith", email=email),
    ]
    await organiser.upload_roll(election, [*smiths, RollMember(number="9", name="=Eva")])
    await organiser.open(election)
    await polls.town.caught_up()
    async with polls.phone() as context:
        page = await polls.sign_in(context, email, f"{polls.url}/vote/#{b64(election)}")
        await expect(page.locator("h1")).to_have_text("Whose vote is this?")
        assert await flaws(page) == []
        for name in ("Ida Smith", "Jonas Smith"):
            await page.tap(f"button:has-text('{name}')")
            await expect(page.locator(".member")).to_contain_text(f"Voting as {name}")
            await expect(page.locator("input:checked")).to_have_count(0)
            await choose(page)
            await cast(page)
            if name == "Ida Smith":
                assert await flaws(page) == []
            assert not {"receipt", "body", "credential"} & set(await page.evaluate(KEPT))
            await page.tap("text=Somebody else votes now")
        await page.tap("button:has-text('Ida Smith')")
        await expect(page.locator("h1")).to_have_text("You have already voted")
        await expect(page.locator("text=Save my receipt")).to_have_count(0)
    assert await polls.town.cast_count(election) == 2
    async with console.at(f"{b64(election)}/voters/began") as sue:
        await expect(sue.page.locator(".people li bdi")).to_have_text(["007 Ida Smith", "8 Jonas Smith"])
        await expect(sue.page.locator(".lead")).to_contain_text("2 of 3 took part")
        assert await flaws(sue.page) == []
        async with sue.page.expect_download() as saved:
            await sue.page.get_by_role("button", name="Save the whole roll").click()
        rows = list(csv.reader((await (await saved.value).path()).read_text("utf-8-sig").splitlines()))
        await sue.show(f"{b64(election)}/voters/waiting")
        await expect(sue.page.locator(".people li")).to_have_text(["9 =Eva no address Not voted"])
    assert [(row[0], row[1], row[-1]) for row in rows[1:]] == [
        ("'007", "Ida Smith", "yes"),
        ("8", "Jonas Smith", "yes"),
        ("9", "'=Eva", "no"),
    ]


async def test_typing_stays_with_its_voter_while_another_is_changed_and_only_in_this_tab(club: Club) -> None:
    name = await club.draft(A, B)
    async with club.hands(f"/manage/#{name}/voters") as sue:
        page = sue.page
        ada, bo = (page.locator(".people li", has_text=email) for email in (A, B))
        await ada.get_by_role("button", name="Change").click()
        await page.fill("#person-name", "Ada Quist")
        await bo.get_by_role("button", name="Change").click()
        await expect(page.locator("#person-name")).to_have_value("")
        await expect(ada).to_contain_text("Not saved")
        await look(page, "unsaved-voter")
        await page.fill("#person-weight", "2")
        await page.keyboard.press("Enter")
        await expect(bo).to_contain_text("2 votes")
        await page.reload()
        await ada.get_by_role("button", name="Change").click()
        await expect(page.locator("#person-name")).to_have_value("Ada Quist")
        assert "Quist" not in await page.evaluate("JSON.stringify(localStorage)")
        await page.press("#person-name", "Enter")
        await expect(ada.locator("bdi")).to_have_text("Ada Quist")
        assert "Quist" not in await page.evaluate("JSON.stringify(sessionStorage)")
