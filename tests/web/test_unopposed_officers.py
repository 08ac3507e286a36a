"""Officers who are elected without a vote, on the console's screens."""

import json

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from tests.stories.console import list_candidates
from tests.stories.people import confirm, look, press, says
from tests.support import node
from tests.support.drafting import Committee, contest
from tests.support.nominating import NAMES, Society
from tests.support.pages.booth import sign_in
from tests.support.pages.club import club as club
from tests.web.console import signed_in
from tests.web.controls import go
from tests.web.desk import choose_item

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

ADA, BO, CY, _ = NAMES


async def meeting_with_officers(town, **rules):
    chair = await town.organiser.call_meeting("Annual meeting", **rules)
    await town.organiser.upload_roll(chair.meeting, [f"person{next(town.numbers)}@example.org" for _ in NAMES])
    for office, name in (("Treasurer", ADA), ("Secretary", BO)):
        contest = {"text": office, "if_unopposed": "elected", "candidates": [{"name": name}]}
        await chair.add_vote({"contests": [contest]})
    await chair.begin()
    return b64(chair.meeting)


async def test_after_each_change_the_agenda_names_those_who_are_unopposed_now(club, console):
    meeting = await meeting_with_officers(club.town, one_office=True)
    async with console.at(f"{meeting}/agenda") as sue:
        page = sue.page

        async def assert_elected(*names):
            verdicts = await page.locator("ol.agenda strong").all_inner_texts()
            assert verdicts == [f"Elected unopposed, without a vote: {name}." for name in names]

        for candidates, elected in (([CY], [CY, BO]), ([CY, ADA], [BO]), ([CY, ADA, BO], [])):
            await press(page, "Edit: Treasurer")
            await page.get_by_label("Option 1", exact=True).wait_for()
            await list_candidates(page, candidates)
            await press(page, "Save the changes")
            await page.wait_for_selector("ol.agenda")
            await assert_elected(*elected)
        await press(page, "Drop: Treasurer")
        await confirm(page, "Drop")
        await says(page, "Record who accepts or declines")
        await assert_elected(BO)


async def test_with_one_office_each_the_editor_says_when_there_is_a_vote_after_all(club, console):
    meeting = await meeting_with_officers(club.town, one_office=True)
    async with console.at(f"{meeting}/agenda") as sue:
        await press(sue.page, "Edit: Treasurer")
        await press(sue.page, "Rules and method")
        await says(sue.page, "also stands for another office, this goes to a vote")
        await look(sue.page, "unopposed-with-one-office")


async def test_the_chair_is_told_that_a_meeting_without_its_quorum_elects_nobody(club, console):
    meeting = await meeting_with_officers(club.town, quorum=3)
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await says(page, "nobody can be declared elected now")
        await expect(page.get_by_role("button", name="Declare elected")).to_have_count(0)
        await look(page, "unopposed-without-quorum")
        await press(page, "End or adjourn")
        await expect(page.locator(".left-open .fate")).to_contain_text(["they are not elected"] * 2)
        await look(page, "ending-without-quorum")


async def test_the_chair_is_warned_before_a_meeting_elects_them_without_a_quorum_that_is_not_binding(club, console):
    meeting = await meeting_with_officers(club.town, quorum=3, needs_quorum=False)
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await says(page, "Whoever you declare is elected all the same.")
        await press(page, "End or adjourn")
        await expect(page.locator(".left-open strong")).to_have_text(["1. Treasurer", "2. Secretary"])
        await expect(page.locator(".now-warnings")).to_contain_text("no quorum")
        await look(page, "ending-with-unopposed")
        await choose_item(page, "Treasurer")
        await expect(page.locator(".now")).to_contain_text(ADA)


async def test_the_decisions_call_nobody_elected_before_the_chair_has_declared_her(club, console):
    meeting = await meeting_with_officers(club.town)
    api = club.town.organiser_account.api
    treasurer, _ = (await api.ask("GET", f"/api/meetings/{meeting}")).json()["votes"]
    await api.ask("POST", f"/api/elections/{treasurer['id']}/declare", {})
    async with console.at(f"{meeting}/minutes") as sue:
        verdicts = sue.page.locator(".decisions strong")
        declared = f"Elected unopposed, without a vote: {ADA}."
        await expect(verdicts).to_have_text([declared, f"Unopposed, but not yet declared elected: {BO}."])
        await look(sue.page, "decisions-before-the-declaration")
        await api.ask("POST", f"/api/meetings/{meeting}/end", {})
        await sue.page.reload()
        await expect(verdicts).to_have_text([declared, f"Elected unopposed, without a vote: {BO}."])


async def test_open_minutes_follow_what_another_device_does_to_unopposed_officers(club, console):
    meeting = await meeting_with_officers(club.town)
    api = club.town.organiser_account.api
    treasurer, secretary = (await api.ask("GET", f"/api/meetings/{meeting}")).json()["votes"]
    async with console.at(f"{meeting}/minutes") as sue:
        decisions = sue.page.locator(".decisions")
        await expect(decisions).to_contain_text(ADA)
        replacement = {"text": "Treasurer", "if_unopposed": "elected", "candidates": [{"name": CY}]}
        await api.ask("PATCH", f"/api/elections/{treasurer['id']}", {"contests": [replacement]})
        await expect(decisions).to_contain_text(CY)
        await expect(decisions).not_to_contain_text(ADA)

        refusal = {"question": 0, "kind": "declined", "candidates": [BO], "reason": "No time."}
        await api.ask("POST", f"/api/elections/{secretary['id']}/declare", {})
        await expect(decisions).to_contain_text(f"Elected unopposed, without a vote: {BO}.")
        await api.ask("POST", f"/api/elections/{secretary['id']}/rulings", refusal)
        await expect(decisions).to_contain_text("declined")
        await expect(sue.page.locator(".minutes")).to_contain_text("No time.")
        await look(sue.page, "decisions-after-changes-elsewhere")


async def test_open_minutes_follow_a_ruling_after_the_end(club, console):
    meeting = await meeting_with_officers(club.town)
    api = club.town.organiser_account.api
    treasurer, _ = (await api.ask("GET", f"/api/meetings/{meeting}")).json()["votes"]
    await api.ask("POST", f"/api/meetings/{meeting}/end", {})
    async with console.at(f"{meeting}/minutes") as sue:
        decisions = sue.page.locator(".decisions")
        await expect(decisions).to_contain_text(f"Elected unopposed, without a vote: {ADA}.")
        refusal = {"question": 0, "kind": "declined", "candidates": [ADA], "reason": "By letter."}
        await api.ask("POST", f"/api/elections/{treasurer['id']}/rulings", refusal)
        await expect(decisions).to_contain_text(f"{ADA} declined.")


async def test_open_minutes_say_that_another_device_has_ended_the_meeting(club, console):
    meeting = await meeting_with_officers(club.town)
    async with console.at(f"{meeting}/minutes") as sue:
        status = sue.page.locator(".status-line .tag")
        await expect(status).to_have_text("Under way")
        await club.town.organiser_account.api.ask("POST", f"/api/meetings/{meeting}/end", {})
        await expect(status).to_have_text("Ended")
        await look(sue.page, "minutes-ended-elsewhere")


@pytest.mark.parametrize(("office", "name"), [("Secretary", CY), ("Auditor", BO)])
async def test_a_previewed_ruling_does_not_pass_to_another_candidate_or_office(club, console, office, name):
    meeting = await meeting_with_officers(club.town)
    api = club.town.organiser_account.api
    _, secretary = (await api.ask("GET", f"/api/meetings/{meeting}")).json()["votes"]
    path = f"/api/elections/{secretary['id']}"
    async with console.at(f"{meeting}/minutes") as sue:
        page = sue.page
        await page.locator(".decisions").get_by_role("button", name="Record who accepts or declines").last.click()
        await page.select_option("#ruling-kind", "declined")
        await page.fill("#ruling-reason", "Bo has no time.")
        await press(page, "Show what would change")
        await says(page, "Not recorded yet")
        replacement = {"text": office, "if_unopposed": "elected", "candidates": [{"name": name}]}
        await api.ask("PATCH", path, {"contests": [replacement]})
        await page.wait_for_timeout(5000)  # Long enough for the page to ask for news.
        await press(page, "Record the ruling")
        await says(page, "Somebody has changed the decision while this form was open.")
        await expect(page.locator("#ruling-reason")).to_have_value("Bo has no time.")
        await look(page, f"ruling-after-a-replacement-{office}")
        await page.keyboard.press("Escape")
        await expect(page.locator(".decisions")).to_contain_text(office)
        await expect(page.locator(".decisions")).to_contain_text(name)
        await page.locator(".decisions").get_by_role("button", name="Record who accepts or declines").last.click()
        await expect(page.locator("#rulings [type=submit]")).to_have_text("Show what would change")
    assert not (await api.ask("GET", f"{path}/results")).json().get("rulings")


async def preview_acceptance(page):
    await page.locator(".decisions").get_by_role("button", name="Record who accepts or declines").last.click()
    await press(page, "Show what would change")
    await says(page, "Not recorded yet")


async def test_a_ruling_on_its_way_does_not_pass_to_a_renamed_office(club, console):
    meeting = await meeting_with_officers(club.town)
    api = club.town.organiser_account.api
    _, secretary = (await api.ask("GET", f"/api/meetings/{meeting}")).json()["votes"]
    path = f"/api/elections/{secretary['id']}"

    async def rename_first(route):
        renamed = {"text": "Auditor", "if_unopposed": "elected", "candidates": [{"name": BO}]}
        await api.ask("PATCH", path, {"contests": [renamed]})
        await route.continue_()

    async with console.at(f"{meeting}/minutes") as sue:
        page = sue.page
        await preview_acceptance(page)
        await page.route("**/rulings", rename_first, times=1)
        await press(page, "Record the ruling")
        await expect(page.locator("#rulings")).to_contain_text("Auditor")
        assert not (await api.ask("GET", f"{path}/results")).json().get("rulings")
        await look(page, "ruling-after-a-rename")
        await press(page, "Show what would change")
        await press(page, "Record the ruling")
        await says(page, "The ruling is recorded.")


async def test_open_minutes_go_on_following_after_a_dialog_has_lost_its_subject(club, console):
    meeting = await meeting_with_officers(club.town)
    api = club.town.organiser_account.api
    treasurer, secretary = (await api.ask("GET", f"/api/meetings/{meeting}")).json()["votes"]

    async def list_for(vote, office, *names):
        position = {"text": office, "if_unopposed": "elected", "candidates": [{"name": name} for name in names]}
        await api.ask("PATCH", f"/api/elections/{vote['id']}", {"contests": [position]})

    async with console.at(f"{meeting}/minutes") as sue:
        page = sue.page
        decisions = page.locator(".decisions")
        await preview_acceptance(page)
        await list_for(secretary, "Secretary", BO, CY)
        await press(page, "Record the ruling")
        await expect(decisions).not_to_contain_text(BO)
        await list_for(secretary, "Secretary", BO)
        await expect(decisions).to_contain_text(BO)
        await list_for(treasurer, "Treasurer", CY)
        await expect(decisions).to_contain_text(CY)


async def test_a_stale_tab_does_not_conclude_with_somebody_whom_it_never_showed(club, console):
    def draft(name):
        return {"contests": [{"text": "Secretary", "if_unopposed": "elected", "candidates": [{"name": name}]}]}

    api = club.town.organiser_account.api
    election = (await api.ask("POST", "/api/elections?unfinished=1", {"title": "Officers"} | draft(ADA))).json()["id"]
    await api.ask("POST", f"/api/elections/{election}/roll", {"voters": [{"email": "ida@officers.example"}]})
    async with console.at(f"{election}/summary") as sue:
        page = sue.page
        await press(page, "See the result and conclude")
        await says(page, f"without a vote: {ADA}")
        await api.ask("PATCH", f"/api/elections/{election}", draft(BO))
        for is_concluded, sentence in ((False, "Somebody else has changed this"), (True, "Concluded without a vote.")):
            await press(page, "Conclude the election")
            await confirm(page, "Conclude the election")
            await says(page, f"without a vote: {BO}")
            await says(page, sentence)
            assert (await api.ask("GET", f"/api/elections/{election}")).json()["concluded"] == is_concluded
        in_console = page.url
        await page.goto(f"{club.town.cluster.nodes[0].url}/e/#{election}")
        await says(page, f"without a vote: {BO}")
        assert "cancelled" not in await page.inner_text("main")
        await look(page, "concluded-public")
        await page.goto(in_console)
        await says(page, "Concluded without a vote.")
        await look(page, "concluded-untold")
        await press(page, "Tell the members")
        await confirm(page, "Tell the members")
        await says(page, "If the result changes, tell the members again.", " sent.")
    async with club.at(f"/e/#{election}", "phone") as page:
        await sign_in(page, club.town, "ida@officers.example")
        await says(page, "No vote was needed", "Only the committee can read the result")
        await look(page, "concluded-outsider")


async def test_one_office_each_is_described_as_a_meeting_applies_it(club, console):
    society = await Society().begin(club.town, {"title": "Chair"}, {"title": "Auditor"}, meeting=True)
    for name, position in ((ADA, 0), (BO, 0), (ADA, 1)):
        await society.nominate(name, position)
    await society.close_in(-1)
    async with console.at(f"{society.id}/nominations") as sue:
        page = sue.page
        await press(page, "Put the candidates on the ballot")
        await page.get_by_label("you must take a winner off the later ballots").check()
        await look(page, "one-office-nominations")
        await press(page, "Put the candidates on the ballot")
        await page.get_by_role("link", name="Check the ballot").click()
        await press(page, "Edit: Chair")
        await says(page, "unless they decline the earlier office")
        await expect(page.locator("main")).not_to_contain_text("even if they decline")
        await look(page, "one-office-amend")


async def test_the_desk_says_that_the_ballot_must_be_confirmed_again(club, console):
    society = await Society().begin(club.town, {"title": "Secretary"}, {"title": "Treasurer"}, meeting=True)
    for name, position in ((ADA, 0), (BO, 1), (CY, 1)):
        await society.nominate(name, position)
    await society.confirm()
    await society.ask("POST", f"/api/meetings/{society.id}/begin", {})
    for voter in (await society.election("GET", "/roll"))["voters"]:
        await society.ask("PUT", f"/api/meetings/{society.id}/attendance/{voter['id']}", {"present": True})
    async with console.at(f"{society.id}/room") as sue:
        page = sue.page
        await choose_item(page, "Treasurer")
        opening = page.get_by_role("button", name="Open the vote")
        await expect(opening).to_be_visible()
        await society.decide(CY, 1, accept=False, reason="Stood down")
        await page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
        await says(page, "it must be confirmed again")
        await expect(opening).to_have_count(0)
        await look(page, "desk-unconfirmed")
        await page.locator(".now").get_by_role("link", name="Nominations").click()
        await press(page, "Put the candidates on the ballot")
        await says(page, "The ballot is up to date.")
        await go(page, "room")
        await expect(page.locator(".item-state")).to_have_text(["Unopposed"] * 2)


async def test_they_keep_their_place_on_the_desk_the_phones_and_in_the_decisions(club, console):
    town = club.town
    committee = await Committee.of(town)
    meeting = (await committee.ask("POST", "/meetings", {"title": "Annual meeting", "scheme": "open"}))["id"]
    await committee.ask(
        "POST", f"/elections/{meeting}/roll", {"voters": [{"email": voter.email} for voter in committee.voters]}
    )
    await committee.add_vote(meeting, contests=[contest("Secretary", BO, if_unopposed="elected")])
    vote = await committee.add_vote(meeting, contests=[contest("Treasurer", ADA, CY)])
    await committee.ask("POST", f"/meetings/{meeting}/begin", {})
    for voter in await vote.voter_ids():
        await committee.ask("PUT", f"/meetings/{meeting}/attendance/{voter}", {"present": True})
    await vote.open()
    await vote.count({ADA: 7})
    async with club.at(f"/meeting/#{meeting}", script=signed_in(committee.voters[0], "voter")) as phone:
        await phone.get_by_text("Agenda").click()
        await expect(phone.locator(".items li")).to_have_text(["1. Secretary", "2. Treasurer"])
        await look(phone, "order-phone")
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await expect(page.locator("#items strong")).to_have_text(["Secretary", "Treasurer"])
        await sue.show(f"{meeting}/minutes")
        await expect(page.locator(".decisions dt")).to_have_text(["Secretary", "Treasurer"])
        await look(page, "order-decisions")
        await page.locator(".decisions").get_by_role("button", name="Record who accepts or declines").click()
        await look(page, "order-ruling")


def test_items_from_the_floor_stay_with_what_they_belong_to():
    items = [
        {"id": "accounts", "number": 1},
        {"id": "amendment", "amends": "dues"},
        {"id": "dues", "number": 3},
        {"id": "floor"},
        {"id": "unopposed", "number": 2},
        {"id": "added"},
    ]
    [ids] = node.evaluate(f"""
        const {{ inNumberedOrder }} = await import("./web/meeting/order.mjs");
        console.log(JSON.stringify(inNumberedOrder({json.dumps(items)}).map(({{ id }}) => id)));
    """)
    assert ids == ["accounts", "unopposed", "amendment", "dues", "floor", "added"]
