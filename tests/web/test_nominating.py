"""Nominations in the browser: the members' page, and the committee's screen."""

from datetime import UTC, datetime
from types import SimpleNamespace
from typing import get_args

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from ballot.voting import codes
from ballot.voting.definitions.question import Question
from ballot.voting.definitions.way import Way
from tests.stories.console import changing, retype
from tests.stories.console import question as summary_of
from tests.stories.effort import measure
from tests.stories.people import look, press, says
from tests.support.coded import Coded, in_days, signed_in
from tests.support.mail import text_of
from tests.support.nominating import BOARD, NAMES, Society
from tests.support.pages.club import club as club
from tests.support.waiting import until
from tests.web.console import signed_in as login_script
from tests.web.controls import choose_from_menu
from tests.web.shots import profile

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

STATEMENT = "My aims:\n• Lower fees\nI wrote this for hours."


async def test_a_letter_leads_to_the_nominations_and_a_late_entry_keeps_its_text(pages):
    town, coded = pages.town, await Coded.drafted(pages.town)
    fingerprint = bytes.fromhex((await coded.ask("GET"))["fingerprint"])
    code = codes.make_code(coded.seed, coded.id, coded.voters[0], 1, fingerprint)

    async def close_at(time):
        call = {"positions": [{"title": "Chair"}], "unopposed": "yes_no", "closes_at": time.isoformat()}
        await town.organiser_account.api.ask("PUT", f"/api/nominations/{b64(coded.id)}", call)

    await close_at(in_days(1))
    async with profile(pages.chromium, "phone") as context:
        page = await context.new_page()
        await page.goto(codes.write_link(town.cluster.nodes[0].url, codes.Link(coded.id, code, fingerprint)))
        await press(page, "Stand as a candidate")
        await page.get_by_label("Name on the ballot").fill("Ada Berg")
        await page.get_by_label("Statement").fill("My aims:\n\uf0b7\tLower fees\vI wrote this for hours.")
        await page.reload()
        await expect(page.get_by_label("Statement")).to_have_value(STATEMENT)
        await close_at(datetime.now(UTC))
        await press(page, "Agree and send")
        await says(page, "Nominations have closed, so this was not recorded.")
        await expect(page.get_by_label("Statement")).to_have_value(STATEMENT)
        await close_at(in_days(1))
        await press(page, "Agree and send")
        await says(page, "Waiting for the committee", "• Lower fees")
        [entry] = (await town.organiser_account.api.ask("GET", f"/api/nominations/{b64(coded.id)}")).json()[
            "nominations"
        ]
        assert entry["member"]["id"] == b64(coded.voters[0])
        assert "for hours" not in await page.evaluate("JSON.stringify(sessionStorage)")
        await press(page, "Withdraw")
        await page.get_by_role("dialog").get_by_role("button", name="Withdraw").click()
        await press(page, "Erase my statement and photo")
        await expect(page.locator("main")).not_to_contain_text("for hours")


@pytest.mark.parametrize("way", get_args(Way))
async def test_members_are_offered_a_proposal_exactly_if_it_reaches_the_nominee(pages, way):
    town, emails = pages.town, tuple(f"member{next(pages.town.numbers)}@example.org" for _ in range(2))
    coded = await Coded.drafted(town, way, () if way == "code" else emails)
    path, committee = f"/api/nominations/{b64(coded.id)}", town.organiser_account.api
    call = {"positions": [{"title": "Chair"}], "unopposed": "yes_no", "closes_at": in_days(1).isoformat()}
    await committee.ask("PUT", path, call)
    by_code = await signed_in(town, coded.voter_key(coded.voters[0]), coded.id)
    proposer = (await town.account(emails[0])).api if way == "both" else by_code
    await proposer.ask("POST", f"{path}/proposals", {"nominee": emails[1]})
    committee.index = max(committee.index, proposer.index)
    [proposal] = (await committee.ask("GET", path)).json()["nominations"]
    is_reached = (proposal["member"] or {}).get("id") == b64(coded.voters[1])
    async with profile(pages.chromium, "phone") as context:
        page, login = await context.new_page(), SimpleNamespace(id=coded.voters[0], email="", api=proposer)
        await page.add_init_script(login_script(login, "voter"))
        await page.goto(f"{town.cluster.nodes[0].url}/nominate/#{b64(coded.id)}")
        await says(page, "Stand as a candidate")
        await expect(page.get_by_role("button", name="Propose another member")).to_have_count(int(is_reached))
        await look(page, f"nominate-{way}")


async def test_the_call_asks_for_a_sender_shows_its_mail_and_offers_to_tell_a_new_deadline(club, console):
    society = await Society().begin(club.town, {"title": "Chair"})
    await society.nominations("DELETE")
    address = society.emails[NAMES[0]]
    async with console.at(f"{society.id}/nominations") as sue:
        page = sue.page
        await expect(page.get_by_role("link", name="Set up the positions")).to_have_attribute(
            "href", f"#{society.id}/questions"
        )
        await look(page, "no-positions")
        await society.set_contests(lambda _: [{"text": "Chair", "nominations": {}}])
        await sue.show(f"{society.id}/nominations")
        await says(page, "Times are in your time zone")
        await page.fill("#closes_at", "2020-01-01T12:00")
        await page.get_by_label("Your words to the members").fill("Please stand.")
        await press(page, "Call for nominations")
        await expect(page.locator("#organised_by")).to_be_focused()
        await page.fill("#organised_by", "The Society")
        await press(page, "Call for nominations")
        await says(page, "Nominations must close after they open")
        await look(page, "call-refused")
        await sue.show(f"{society.id}/nominations")  # What was typed is still there.
        await page.fill("#closes_at", "2099-03-10T12:00")
        await press(page, "Call for nominations")
        await press(page, "Mail the members")
        await says(page, "The Society \N{EN DASH} Call for nominations", "Please stand.", "10 March 2099")
        assert (await society.election("GET", "/mail"))["counts"] == []
        await press(page, "Send this mail")
        await until(lambda: club.town.letters(to=address))
        await choose_from_menu(page, "more", "Change the call")
        await page.fill("#closes_at", "2099-03-17T12:00")
        await press(page, "Save")
        await says(page, "Deadline for nominations", "17 March 2099")
        await look(page, "call-mail")
        await press(page, "Send this mail")
        await until(lambda: any("17 March 2099" in text_of(mail) for mail in club.town.letters(to=address)))
        await choose_from_menu(page, "more", "Close nominations now")
        await page.click("dialog[open] button.main")
        await says(page, "Nominations have closed.")


async def test_each_nomination_is_a_row_and_the_committee_is_asked_about_two_offices(club, console):
    names = [f"Member {letter}" for letter in "ABCDEFGHIJKLMN"]
    positions = {"title": "President-elect"}, {"title": "Treasurer"}, {"title": "Council", "seats": 4}
    society = await Society().begin(club.town, *positions, names=names, fields={"organised_by": "The Society"})
    for name, position in [*zip(names[:-1], [0, 0, 1, *[2] * 10], strict=True), (names[0], 2)]:
        await society.nominate(name, position)
    await society.enter(last := names[-1], 2, statement="I have kept the accounts.")
    await society.close_in(-1)
    async with console.at(f"{society.id}/nominations") as sue:
        page = sue.page
        await expect(page.locator("tbody tr")).to_have_count(15)
        await expect(page.locator("tbody tr").first).to_contain_text(last)
        size = await measure(page)
        assert size.controls <= 36 and size.words <= 220, size
        await look(page, "nomination-rows")
        await sue.press("tbody button")
        await says(page, "I have kept the accounts.")
        await page.get_by_label("Reason").fill("Not a member for long enough.")
        entry = await society.entry(last, 2)
        correction = {"name": last, "statement": "I have audited them too.", "version": entry["version"]}
        await society.nominations("PUT", f"/entries/{entry['id']}", correction)
        await press(page, "Reject")
        await says(page, "This nomination has changed", "I have audited them too.")
        await expect(page.get_by_label("Reason")).to_have_value("Not a member for long enough.")
        await press(page, "Reject")
        await press(page, "Put the candidates on the ballot")
        await says(page, "Accepted for more than one position: Member A.")
        await press(page, "Put the candidates on the ballot")
        await says(page, "Please choose what your rules say.")
        await page.get_by_label("No, one office each").check()
        await look(page, "one-office")
        await press(page, "Put the candidates on the ballot")
        await says(page, "The ballot is up to date.")
    assert (await society.open())["one_office"] is True


async def test_the_committee_confirms_limits_waives_support_and_rewords_the_ballot(club, console):
    ada, bo, cy, di = NAMES
    society = await Society().begin(club.town, BOARD, {"title": "Auditor"}, supporters=1)
    await society.nominate(ada, supporters=[di], details={"Employer": "Acme"})
    await society.nominate(bo, supporters=[ada], details={"Employer": "Acmé"})
    await society.enter(cy, details={"Employer": "None"})
    await society.election("DELETE", f"/roll/{(await society.entry(ada))['supporters'][0]['id']}")
    await society.close_in(-1)
    async with console.at(f"{society.id}/nominations") as sue:
        page = sue.page
        await expect(page.locator("tbody tr").first).to_contain_text("Roll has changed")
        await says(page, "“Employer: Acme” and “Employer: Acmé” count as two groups.")
        await press(page, ada)
        await says(page, f"Supporters who are no longer on the roll: {di}")
        await press(page, "Back")
        await press(page, bo)
        await page.get_by_label("Employer").fill("Acme")
        await press(page, "Save")
        await expect(page.locator(".limits li")).to_have_count(1)
        await expect(page.get_by_text("count as two groups")).to_have_count(0)
        await look(page, "limits")
        await press(page, bo)
        await press(page, "Correct")
        await expect(page.locator("#statement")).to_be_visible()
        await expect(page.get_by_label("Employer")).to_have_count(0)  # Only the confirmed answer counts.
        await look(page, "correcting")
        await press(page, "Save")
        await expect(page.locator(".limits li")).to_have_count(1)
        await press(page, cy)
        await page.get_by_label("Employer").fill("")
        await page.get_by_label("Reason").fill("Our own candidate.")
        await look(page, "waiving")
        await press(page, "Accept with too few supporters")
        await press(page, cy)
        await says(page, "Support waived:")
        await press(page, "Back")
        await press(page, "Put the candidates on the ballot")
        await says(page, "The ballot is up to date.")
        before = await society.election()
        await sue.show(f"{society.id}/questions")
        await retype(page, "Question and seats", "#text-0", "Who shall lead us?")
        await page.locator("form [type=submit]").click()
        await page.wait_for_url("**/summary")
        await sue.show(f"{society.id}/review")
        await says(page, "has left the roll")
        await look(page, "vacancy")
    after = await society.election()
    assert after["questions"] == [before["questions"][0] | {"text": "Who shall lead us?"}]
    assert after["questions"][0]["rules"]["limits"] == [
        {"name": "Employer: Acme", "candidates": [ada, bo], "at_most": 1}
    ]
    assert after["question_ids"] == before["question_ids"]


async def test_a_respelled_candidate_keeps_his_limit_and_his_other_candidacy(club, console):
    rules = {"seats": 2, "limits": [{"name": "Acme", "candidates": ["Muller", "Ada"], "at_most": 1}]}
    questions = [
        Question("Board", "stv", ["Muller", "Ada", "Cy"], 3, rules),
        Question("Chair", "irv", ["Muller", "Di"], 2),
    ]
    election = await club.town.organiser.draft("AGM", questions, one_office=True)
    async with console.at(f"{b64(election)}/questions") as sue:
        async with changing(summary_of(sue.page, 0), "Candidates"):
            await sue.page.fill("#option-0-0", "Müller")
            await press(sue.page, "The same person")
        await sue.page.locator("form [type=submit]").click()
        await sue.page.wait_for_url("**/summary")
    saved = await club.town.organiser.election(election)
    assert saved["questions"][0]["rules"]["limits"][0]["candidates"] == ["Müller", "Ada"]
    assert (saved["one_office"], saved["questions"][1]["options"]) == (True, ["Müller", "Di"])


async def test_a_meetings_agenda_shows_what_its_nominations_bring(club, console):
    society = await Society().begin(club.town, {"title": "Chair"}, {"title": "Auditor"}, meeting=True)
    for name, position in zip(NAMES, (0, 0, 1), strict=False):
        await society.nominate(name, position)
    await society.close_in(-1)
    async with console.at(f"{society.id}/agenda") as sue:
        await says(sue.page, "The accepted candidates are not on the ballot yet.")
        await sue.show(f"{society.id}/nominations")
        await press(sue.page, "Put the candidates on the ballot")
        await sue.page.get_by_role("link", name="Check the ballot").click()
        await says(sue.page, "Ada Berg · Bo Muller")
        await says(sue.page, "without a vote")
        await look(sue.page, "nominated-agenda")
        await sue.show(f"{society.id}/room")
        await press(sue.page, "Begin the meeting")
        await says(sue.page, "Unopposed")


async def test_whatever_the_form_for_a_correction_offers_counts_once_it_is_saved(club, console):
    ada, bo, cy, _ = NAMES
    society = await Society().begin(club.town, BOARD | {"details": [*BOARD["details"], {"label": "Town"}]})
    details = {"Employer": "Acme", "Town": "Leeds"}
    await society.enter(ada, details=details)
    await society.nominate(bo, details=details)
    await society.enter(cy, details=details)
    await society.decide(cy, details={"Employer": "Acme, Inc."})
    async with console.at(f"{society.id}/nominations") as sue:
        for name in (ada, bo, cy):
            await press(sue.page, name)
            await press(sue.page, "Correct")
            await expect(sue.page.locator("#statement")).to_be_visible()
            offered = await sue.page.locator("#statement, [id^=detail-]:is(input)").all()
            typed = {f"Corrected {at}" for at in range(len(offered))}
            for field, text in zip(offered, typed, strict=True):
                await field.fill(text)
            await press(sue.page, "Save")
            await says(sue.page, "Saved.")
            entry = await society.entry(name)
            counted = entry["details"] | (entry["confirmed_details"] or {})
            assert len(typed) > 1 and typed <= {entry["statement"], *counted.values()}


async def test_a_supporters_link_shows_its_nomination_first_and_reserved_seats_are_explained(pages):
    hospitals = [{"label": name, "at_least": 1} for name in ("General", "Riverside")]
    positions = {"title": "Chair"}, {"title": "Committee", "seats": 3, "details": hospitals}
    society = await Society().begin(pages.town, *positions, supporters=1)
    await society.nominate(NAMES[0], supporters=[NAMES[2]])
    await society.nominate(NAMES[2], 1, supporters=[NAMES[0]])
    await society.enter(NAMES[0], 1, statement="For the committee")
    link = f"/nominate/#{society.id}/for={(await society.entry(NAMES[0], 1))['id']}"
    async with pages.at(link, "phone", script=login_script(await society.account(NAMES[1]), "voter")) as page:
        await expect(page.locator(".nominee").first).to_contain_text("For the committee")
        await look(page, "nominate-link")
        await page.get_by_role("button", name="Stand as a candidate").first.click()
        await expect(page.get_by_role("group", name="Some seats are reserved").get_by_role("checkbox")).to_have_count(2)
        await look(page, "nominate-reserved")


async def test_a_proposal_that_fits_nobody_is_marked_and_the_committee_names_the_member(club, console):
    society = await Society().begin(club.town, {"title": "Chair"})
    proposer = await society.account(NAMES[0])
    await society.nominations("POST", "/proposals", {"nominee": "Dave Osei"}, proposer)
    await club.town.caught_up()
    async with console.at(f"{society.id}/nominations") as sue:
        page = sue.page
        await says(page, "No member found")
        await press(page, "Dave Osei")
        await page.get_by_label("Who was meant?").fill("Nobody")
        await press(page, "Name the member")
        await says(page, "No single member is listed as")
        await look(page, "nomination-unmatched")
        await page.get_by_label("Who was meant?").fill(NAMES[1])
        await press(page, "Enter a written consent")
        await says(page, "Press “Name the member” first")
        await press(page, "Name the member")
        await says(page, f"Dave Osei ({NAMES[1]})")
        await look(page, "nomination-matched")
        await press(page, "Dave Osei")
        await press(page, "Enter a written consent")
        await press(page, "Save")
        await says(page, "1 nomination waits for your decision.")
        await look(page, "nomination-waiting")
        await press(page, "Review the next nomination")
        await says(page, f"On the roll as {NAMES[1]}")
    await club.town.caught_up()
    [entry] = (await society.nominations())["nominations"]
    assert [member["name"] for member in (entry["member"], *entry["supporters"])] == [NAMES[1], NAMES[0]]
