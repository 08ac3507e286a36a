"""After their vote, the alumni erase two members, tidy a test vote away and hand over: in German, through the pages."""

import pytest
from playwright.async_api import expect

from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64
from ballot.lists.members import RollMember
from tests.stories.people import confirm, look, press, says
from tests.support.api.erasure import (
    erase,
    server,  # noqa: F401
    stored,
)
from tests.support.api.hall import motion
from tests.support.waiting import PATIENCE_S, until
from tests.web.controls import choose_from_menu, go
from tests.web.result import open_remarks
from tests.web.shots import MISSING, PROGRAM, browser, device

pytestmark = [pytest.mark.cluster, pytest.mark.skipif(PROGRAM is None, reason=MISSING)]

MEMBERS = [
    RollMember(name="Anna Berg", email="anna@alumni.example"),
    RollMember(name="Jonas Weber", email="jonas@alumni.example"),
    RollMember(name="Uta Lang", email="uta@alumni.example"),
    RollMember(name="Otto Brief", number="17"),
]


async def follow(page, link):
    await page.get_by_role("link", name=link).first.click()


async def sign_in(town, page, email):
    await page.fill("#email", email)
    await page.keyboard.press("Enter")
    await page.fill("#code", await town.postbox.code(email))
    await page.keyboard.press("Enter")


async def erase_for_good(page):
    await press(page, "Endgültig löschen")
    await confirm(page, "Endgültig löschen")
    await says(page, "Die Daten wurden gelöscht.")


async def held_votes(town):
    """Returns the secretary, who is also the admin, and her counted vote."""
    secretary = await town.admin()
    await town.cluster.grant(secretary.email, "organiser")
    organiser = Organiser(secretary.api)
    votes = []
    for title, more in (("Test 1", [RollMember(email="probe@alumni.example")]), ("Vorstandswahl", [])):
        questions = motion("Soll Anna Berg den Vorsitz führen?")["questions"]
        votes.append(await organiser.draft(title, questions, scheme="open", language="de"))
        await organiser.upload_roll(votes[-1], MEMBERS + more)
        await organiser.open(votes[-1])
    await organiser.cancel(votes[0], mail=False)
    await organiser.close(votes[1])
    await organiser.wait_for(votes[1], ["tallied"], PATIENCE_S)
    await organiser.write_remarks(votes[1], {"text": "Anna Berg dankt. Frau Berg reist ab. Uta Lang zählt."}, version=0)
    return secretary, votes[1]


async def the_admin_erases_by_address_and_on_the_roll(page, url, vote):
    await choose_from_menu(page, "menu", "Eine Person löschen")
    await page.fill("#email", "niemand@alumni.example")
    await press(page, "Person suchen")
    await says(page, "niemand diese Adresse")
    await page.fill("#email", MEMBERS[0].email)
    await press(page, "Person suchen")
    await says(page, "auch in Notizen", "Vorstandswahl: Berg", "Vorstandswahl: Anna Berg")
    await look(page, "erase-admin")
    await erase_for_good(page)
    await page.goto(f"{url}/manage/#{b64(vote)}/voters")
    await follow(page, "Daten löschen: 17 Otto Brief")
    await erase_for_good(page)
    await follow(page, "Zurück")
    await expect(page.locator(".people li")).to_contain_text(["Uta Lang", *["Gelöschtes Mitglied"] * 3])
    await look(page, "erase-roll")
    await go(page, "tidy")
    await says(page, "14 Tage", "[gelöscht] dankt.")


async def the_secretary_tidies_her_test_away(page, url):
    await page.goto(f"{url}/manage/#")
    await follow(page, "Test 1")
    await go(page, "tidy")
    await says(page, "können diese Abstimmung dann nicht mehr lesen")
    await look(page, "tidy")
    async with page.expect_download() as saving:
        await press(page, "Liste speichern")
    assert b"probe@alumni.example" in (await (await saving.value).path()).read_bytes()
    await press(page, "Daten der Stimmberechtigten löschen")
    await expect(page.get_by_role("dialog")).to_contain_text("nicht rückgängig")
    await expect(page.get_by_role("dialog")).not_to_contain_text("Version")
    await confirm(page, "Daten der Stimmberechtigten löschen")
    await says(page, "Stimmberechtigten wurden am")
    await press(page, "Ins Archiv verschieben")
    await says(page, "Sie liegt im Archiv.")
    await page.goto(f"{url}/manage/#archive")
    await says(page, "Zum Zurückholen", "Test 1")
    await look(page, "archive")


async def she_deletes_two_drafts(town, page, url, secretary):
    """One loses its list at once, after its members were told. The other keeps it until she finds it in the archive."""
    organiser = Organiser(secretary.api)
    meeting = (await organiser.call_meeting("Abgesagt", language="de")).meeting
    draft = await organiser.draft("Fehlstart", motion()["questions"], language="de")
    await organiser.upload_roll(meeting, ["gast@entwurf.example"])
    await organiser.upload_roll(draft, ["liste@entwurf.example"])
    await organiser.mail(meeting, "invitation")
    await until(lambda: town.letters(to="gast@entwurf.example"))
    await page.goto(f"{url}/manage/#{b64(draft)}/summary")
    await says(page, "die Verantwortlichen und die Admins")
    await choose_from_menu(page, "more", "Diesen Entwurf löschen")
    await expect(page.get_by_role("checkbox", name="Daten der Stimmberechtigten löschen")).to_be_checked()
    await look(page, "delete-draft")
    await page.get_by_role("checkbox", name="Daten der Stimmberechtigten löschen").uncheck()
    await confirm(page, "Löschen")
    await page.wait_for_url(f"{url}/manage/#")
    await page.goto(f"{url}/manage/#{b64(meeting)}/summary")
    await choose_from_menu(page, "more", "Diese Versammlung löschen")
    await confirm(page, "Löschen")
    await page.wait_for_url(f"{url}/manage/#")
    assert len(town.letters(to="gast@entwurf.example")) == 2
    assert "gast@entwurf.example" not in stored(town) and "liste@entwurf.example" in stored(town)
    await page.goto(f"{url}/manage/#archive")
    await says(page, "Gelöschte Entwürfe", "Fehlstart")
    await expect(page.locator("main")).not_to_contain_text("Abgesagt")
    await look(page, "archive-deleted")
    await follow(page, "Fehlstart")
    await press(page, "Daten der Stimmberechtigten löschen")
    await confirm(page, "Daten der Stimmberechtigten löschen")
    await says(page, "Stimmberechtigten wurden am")
    assert "liste@entwurf.example" not in stored(town)


async def she_concludes_an_unopposed_election(page, url, secretary):
    contest = {"text": "Kasse", "method": "plurality", "candidates": [{"name": "Uta Lang"}], "if_unopposed": "elected"}
    await secretary.api.ask("POST", "/api/elections?unfinished=1", {"title": "Nachwahl", "contests": [contest]})
    await page.goto(f"{url}/manage/#")
    await follow(page, "Nachwahl")
    await says(page, "Ergebnis ansehen")
    await look(page, "conclude-summary")
    await press(page, "Ergebnis ansehen und abschließen")
    await says(page, "keine Abstimmung nötig", "Uta Lang")
    await look(page, "conclude")
    await press(page, "Wahl abschließen")
    await confirm(page, "Wahl abschließen")
    await says(page, "Ohne Abstimmung abgeschlossen.", "Uta Lang")
    await look(page, "concluded")
    await page.goto(f"{url}/manage/#")
    await follow(page, "Nachwahl")
    await go(page, "tidy")
    await press(page, "Ins Archiv verschieben")
    await says(page, "Sie liegt im Archiv.")


async def her_open_remarks_lose_an_erased_name(town, page, url, vote):
    await page.goto(f"{url}/manage/#{b64(vote)}/results")
    await open_remarks(page)
    remarks = page.locator("#minutes-remarks textarea")
    typed = await remarks.input_value()
    assert "Uta Lang" in typed
    await erase(town, "uta@alumni.example")
    await remarks.fill(f"{typed}\nUta Lang geht.")
    await remarks.blur()
    await until(lambda: "[gelöscht] zählt.\n[gelöscht] geht." in stored(town))
    assert stored(town).count("Uta Lang") == 0
    assert "Uta Lang" not in await remarks.input_value()


async def test_the_alumni_erase_tidy_up_and_hand_over(server):  # noqa: F811
    url = server.cluster.nodes[0].url
    secretary, vote = await held_votes(server)
    async with browser() as chromium:
        async with device(chromium, "phone", url, locale="de") as page:
            await follow(page, "Meine Daten löschen")
            await sign_in(server, page, MEMBERS[1].email)
            await says(page, "Jonas Weber", "Das Konto")
            await look(page, "erase-own")
            await erase_for_good(page)
        async with device(chromium, "desktop", f"{url}/manage/", locale="de") as page:
            await sign_in(server, page, secretary.email)
            await the_admin_erases_by_address_and_on_the_roll(page, url, vote)
            await the_secretary_tidies_her_test_away(page, url)
            await she_deletes_two_drafts(server, page, url, secretary)
            await her_open_remarks_lose_an_erased_name(server, page, url, vote)
            await she_concludes_an_unopposed_election(page, url, secretary)
            await page.goto(f"{url}/manage/#")
            await choose_from_menu(page, "menu", "Amt übergeben")
            await page.fill("#email", server.organiser_account.email)
            await press(page, "Alles übergeben")
            await confirm(page, "Alles übergeben")
            await says(page, "Übergeben an")
            await page.goto(f"{url}/manage/#{b64(vote)}/voters")
            await says(page, "Vielleicht wurde sie übergeben.")
            await look(page, "handed-over")
            await follow(page, "Zurück")
    assert [election["title"] async for election in server.organiser.elections()] == ["Fehlstart", "Vorstandswahl"]
