"""The rarer buttons for an election: each has its effect, and the page says so."""

import json

import pytest
from playwright.async_api import expect

from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64, unb64
from tests.stories.console import change
from tests.stories.people import confirm, press, says
from tests.support.coded import Coded, in_days
from tests.support.drafting import Committee, contest
from tests.support.mix_town import open_mixnet
from tests.support.nominating import NAMES, Society
from tests.support.pages.club import club as club
from tests.support.pages.codes import drafted, give_file, list_with_code_file
from tests.support.town import FRUIT
from tests.support.waiting import until
from tests.web.controls import choose_from_menu
from tests.web.list_table import leave_table

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

CONTESTS = [contest("Chair", "Ada", "Bo")]


@pytest.fixture(scope="module")
def committee(town):
    return town.run(Committee.of(town))


async def test_an_observer_is_removed(console, committee):
    vote = await committee.draft()
    await vote.post("/committee", email="olga@example.org", seat="observer")
    async with console.at(f"{vote.id}/committee") as sue:
        await press(sue.page, "Remove")
        await says(sue.page, "This person has no access any more.")
    assert (await vote.get("/committee"))["observers"] == []


async def test_a_second_organiser_resigns(club, committee):
    vote = await committee.draft()
    deputy = await club.town.account()
    await vote.post("/committee", email=deputy.email, seat="organiser")
    async with club.hands(f"/manage/#{vote.id}/committee", deputy) as hands:
        await press(hands.page, "Remove")
        await expect(hands.page).to_have_url(f"{club.url}/manage/")
    assert deputy.email not in json.dumps(await vote.get("/committee"))


async def test_a_notice_is_taken_off(console, committee):
    vote = await committee.opened(contests=CONTESTS)
    await vote.post("/notice", text="The date is wrong.")
    async with console.at(f"{vote.id}/live") as sue:
        await sue.page.click("#open-correct")
        await sue.page.check("[name=remedy][value=notice]")
        await press(sue.page, "Take the notice off")
        await says(sue.page, "It is recorded.")
    assert not (await vote.get())["notice"]


async def test_a_reminder_is_removed(console, committee):
    vote = await committee.opened(contests=CONTESTS, closes_at=in_days(4).isoformat())
    await vote.post("/reminders", times=[in_days(2).isoformat()])
    async with console.at(f"{vote.id}/live") as sue:
        await sue.page.click("#open-reminders")
        await confirm(sue.page, "Remove")
        await expect(sue.page.locator("#reminders .people")).to_have_count(0)
    assert (await vote.get("/reminders"))["times"] == []


async def test_the_result_mail_is_turned_on(console, committee):
    vote = await committee.opened(contests=CONTESTS)
    async with console.at(f"{vote.id}/live") as sue:
        await sue.page.click("#open-deadline-action")
        box = sue.page.get_by_label("Email the result to the voters")
        async with sue.page.expect_response("**/result-mail"):
            await box.check()
        assert (await vote.get("/result-mail"))["automatic"]
        await expect(box).to_be_checked()


async def test_an_attachment_is_removed(console, committee):
    vote = await committee.draft()
    file = {"name": "Budget.pdf", "mimeType": "application/pdf", "buffer": b"%PDF-1.7\n%%EOF"}
    async with console.at(f"{vote.id}/about") as sue:
        await change(sue.page, "documents")
        await sue.page.set_input_files("#attachment", file)
        await sue.page.locator(".attachments").get_by_role("button", name="Remove").click()
        await expect(sue.page.locator("main")).not_to_contain_text("Budget.pdf")
    assert not (await vote.get())["attachments"]


async def test_a_draft_gives_up_its_code_file(console):
    coded = await Coded.drafted(console.town, "both", ("ada@example.org",))
    async with console.at(f"{b64(coded.id)}/voters") as sue:
        await sue.page.click("#change-way")
        await press(sue.page, "Use a new code file")
        await confirm(sue.page, "Use a new code file")
        await expect(sue.page.locator("#way")).not_to_contain_text("Use a new code file")
    assert not (await coded.ask("GET"))["organiser_key"]


async def test_the_trustees_in_a_file_are_invited(console):
    fields = {"title": "Board", "contests": CONTESTS, "trustees": [{"name": "Tess", "email": "tess@file.example"}]}
    file = {"name": "board.json", "mimeType": "application/json", "buffer": json.dumps(fields).encode()}
    async with console.at("") as sue:
        async with sue.page.expect_file_chooser() as chooser:
            await choose_from_menu(sue.page, "menu", "Open an election file")
        await (await chooser.value).set_files(file)
        await confirm(sue.page, "Make the draft and invite them")
        await expect(sue.page.locator(".draft-summary")).to_contain_text("trustee")
    await until(lambda: console.town.letters(to="tess@file.example"))


async def test_trustees_are_told_to_shuffle(console, committee):
    vote = await committee.draft(contests=CONTESTS, scheme="blind")
    await vote.post("/trustees/invite", name="Tess", email="tess@shuffle.example")
    async with console.at(f"{vote.id}/trustees") as sue:
        await press(sue.page, "Let the trustees shuffle the ballots")
        await says(sue.page, "Before the vote: one visit")
    assert (await vote.get())["scheme"] == "mixnet"


async def test_a_vote_that_the_short_form_cannot_hold_is_asked_again(console, committee):
    vote = await committee.opened(title="Chair", contests=[contest("Chair", "Ada", "Bo", method="irv")])
    async with console.at(f"{vote.id}/copy") as sue:
        await sue.page.get_by_label("Your question").fill("Treasurer")
        await press(sue.page, "Make the copy")
        await expect(sue.page.locator(".draft-summary")).to_contain_text("Treasurer")
        copy = sue.page.url.partition("#")[2].partition("/")[0]
    assert (await console.town.organiser.election(unb64(copy)))["questions"][0]["text"] == "Treasurer"


async def test_an_election_comes_back_from_the_archive(console, committee):
    vote = await committee.opened(contests=CONTESTS)
    await vote.count({"Ada": 7})
    await committee.ask("PUT", f"/elections/{vote.id}/archive", {})
    async with console.at(f"{vote.id}/tidy") as sue:
        await press(sue.page, "Bring back from the archive")
        await says(sue.page, "Move to the archive")
        await sue.show("")
        await expect(sue.page.locator(f"main a[href*='{vote.id}']").first).to_be_attached()


async def test_a_rejected_nomination_is_erased_and_then_the_whole_call(console):
    ada, bo, *_ = NAMES
    society = await Society().begin(console.town, {"title": "Chair"})
    await society.enter(ada, statement="Lower fees.")
    await society.enter(bo)
    await society.decide(ada, accept=False, reason="Too late.")
    async with console.at(f"{society.id}/nominations") as sue:
        await press(sue.page, ada)
        await press(sue.page, "Erase")
        await says(sue.page, "Saved.")
        assert "Lower fees." not in json.dumps(await society.nominations())
        await choose_from_menu(sue.page, "more", "Erase all nominations")
        await confirm(sue.page, "Erase all nominations")
        await says(sue.page, "Set up the positions")
    assert (await society.election("GET", "/contests"))["contests"] == []


async def test_a_written_consent_is_entered_for_a_proposal(console):
    ada, bo, *_ = NAMES
    society = await Society().begin(console.town, {"title": "Chair"}, supporters=1)
    await society.nominations("POST", "/proposals", {"nominee": ada}, await society.account(bo))
    async with console.at(f"{society.id}/nominations") as sue:
        await sue.page.click("tbody button")
        await press(sue.page, "Enter a written consent")
        await sue.page.get_by_label("Name on the ballot").fill(ada)
        await press(sue.page, "Save")
        await says(sue.page, "Saved.", ada)
    [entry] = (await society.nominations())["nominations"]
    assert (entry["name"], entry["state"], len(entry["supporters"])) == (ada, "consented", 1)


async def test_the_invitations_are_sent_after_the_opening(console, committee):
    vote = await committee.opened(contests=CONTESTS, organised_by="The club")
    async with console.at(f"{vote.id}/live") as sue:
        await press(sue.page, "Send the invitations")
        await confirm(sue.page, "Send the invitations")
        await says(sue.page, f"{len(committee.voters)} emails were sent.")
    await until(lambda: console.town.letters(to=committee.voters[0].email, kind="invitation"))


async def test_a_trustee_is_asked_again(console):
    town = console.town
    election, [trustee] = await open_mixnet(town, ["ada@example.org"], n=1)
    await town.organiser.close(election)
    await town.settled()
    before = len(town.letters(to=trustee.account.email))
    async with console.at(f"{b64(election)}/trustees") as sue:
        await press(sue.page, "Ask again by mail")
        await says(sue.page, "1 email is on its way, to ")
    await until(lambda: len(town.letters(to=trustee.account.email)) > before)


async def test_a_new_list_takes_a_voter_off_an_open_roll_with_codes(console, club):
    election = unb64(await drafted(club))
    coded, file = await list_with_code_file(club.town, election)
    await coded.open()
    async with console.at(f"{b64(election)}/voters") as sue:
        await sue.page.get_by_role("button", name="Add a list").click()
        await sue.page.fill("#roll", "Number;Name\n7000;Zofia Quist0\n7001;Zofia Quist1")
        await leave_table(sue.page)
        await press(sue.page, "Compare with the roll")
        await give_file(sue.page, file)
        await press(sue.page, "Replace the roll")
        await confirm(sue.page, "Replace the roll")
        await says(sue.page, "Taken off: 1.")
    assert (await coded.ask("GET"))["roll_size"] == 2


async def test_the_code_file_signs_that_a_proxy_is_taken_back(console):
    town = console.town
    election = await town.organiser.draft("Fruit", [FRUIT], proxies=1, closes_at=in_days(2).isoformat())
    coded, file = await list_with_code_file(town, election)
    await Organiser(town.organiser_account.api, coded.key).proxies(coded.id).record(*map(b64, coded.voters[:2]))
    await coded.open()
    async with console.at(f"{b64(coded.id)}/proxies") as sue:
        await press(sue.page, "Take back")
        await give_file(sue.page, file)
        await says(sue.page, "The proxy is taken back.")
    assert (await coded.ask("GET", "/proxies"))["proxies"] == []
