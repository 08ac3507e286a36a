"""The chair's desk follows the open business, and keeps every warning and action in sight."""

import asyncio
import re
import secrets

import pytest
from playwright.async_api import Page, expect

from ballot.ledger.format.base64url import b64
from ballot.voting import codes
from tests.stories.people import confirm, press, says
from tests.support.coded import Coded
from tests.support.drafting import Committee, Vote, contest, winners
from tests.support.pages.chair import look
from tests.web.console import signed_in
from tests.web.desk import IN_SIGHT, LAPTOP, OUT_OF_SIGHT, TITLE, choose_item, end_meeting, is_all_in_sight, move_on
from tests.web.shots import Pages

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

DUES = "That the annual subscription be raised from £90 to £120 with effect from 1 September."
AMENDED = DUES.replace("£120", "£105")
LONG_NAME = "Maximiliane von Hohenzollern-Sigmaringen und zu Württemberg"


def motion(text: str) -> dict:
    return {"contests": [contest(text, "Yes", "No", "Abstain", method="motion", id="motion")]}


async def open_next(page: Page, committee: Committee, meeting: str) -> Vote:
    await page.get_by_role("button", name="Open the vote for").click()
    await says(page, "Close the vote")
    votes = (await committee.ask("GET", f"/meetings/{meeting}"))["votes"]
    [opened] = [vote["id"] for vote in votes if vote["status"] == "open"]
    return Vote(committee, opened, meeting)


async def a_tie_is_left_for_later(page: Page, committee: Committee, meeting: str) -> None:
    await says(page, "If a tie remains, the computer draws lots.")
    await is_all_in_sight(page, "lot")
    await press(page, "Change the tie rule")
    await page.get_by_label("It is settled after the count").check()
    await press(page, "Save the tie rule")
    await expect(page.locator(".now-facts")).to_contain_text("You settle it after the count")
    vote = await open_next(page, committee, meeting)
    await is_all_in_sight(page, "running")
    await vote.count({"Colin Brandt": 3, "Priya Nair": 3})
    await says(page, "How do your rules settle a tie?", "Hold a second round next")
    await is_all_in_sight(page, "tied")
    await page.get_by_label("By a casting vote or a lot").check()
    await expect(page.locator(".now > footer .main")).to_have_text("Settle the tie")
    await page.get_by_label("By a second ballot").check()
    await press(page, "Come back to it later")


async def an_amendment_is_carried_by_hands_and_reworded(page: Page, committee: Committee, meeting: str) -> None:
    await press(page, "Show it to the room")
    await expect(page.locator(".room-wall")).to_contain_text("Under discussion")
    await press(page, "Move an amendment")
    await page.fill("#motion", "Replace “£120” by “£105”")
    await press(page, "Make it the next vote")
    await expect(page.locator(TITLE)).to_contain_text("Replace")
    await press(page, "Show of hands")
    await page.locator(".pile").first.get_by_label("Yes").check()
    await press(page, "All others: Yes")
    await press(page, "Record the hands")
    await expect(page.locator(".winner")).to_have_text("Carried.")
    await choose_item(page, DUES)
    await expect(page.get_by_role("button", name="Open the vote")).to_have_count(0)
    await is_all_in_sight(page, "amended")
    await press(page, "Save the new wording")
    await says(page, "This is still the old wording.")
    await page.get_by_label("The wording that the room votes on").fill(AMENDED)
    await press(page, "Save the new wording")
    await expect(page.locator(TITLE)).to_have_text(AMENDED)
    await (await open_next(page, committee, meeting)).count(7)
    await expect(page.locator(".winner")).to_have_text("Carried as amended.")


async def the_ending_leads_back_to_what_is_open(page: Page, committee: Committee, meeting: str) -> None:
    await press(page, "End or adjourn")
    await says(page, "2 items are still open", "there can be no second ballot", "elected without being declared")
    await is_all_in_sight(page, "ending")
    await move_on(page, "Secretary")
    await press(page, "Hold a second round next")
    await (await open_next(page, committee, meeting)).count({"Priya Nair": 7})
    await expect(page.locator(".winner")).to_contain_text("Priya Nair wins")
    await move_on(page, "Librarian")
    await press(page, "Declare elected")
    await expect(page.locator(".room-wall")).to_contain_text("Dee Zane")
    await press(page, "Record who accepts or declines")
    await press(page, "Show what would change")
    await press(page, "Record the ruling")
    await says(page, "The ruling is recorded.")
    await is_all_in_sight(page, "declared")
    await press(page, "End the meeting")
    await confirm(page, "End the meeting")
    await says(page, "Print the minutes")


@pytest.mark.extended
async def test_the_chair_is_led_through_a_tie_an_amendment_and_an_unopposed_officer(pages: Pages) -> None:
    committee = await Committee.of(pages.town)
    meeting = await committee.meeting([LONG_NAME], title="Larkfield Choir AGM", quorum=2)
    await committee.ask("POST", f"/meetings/{meeting}/items", {"title": "Welcome and apologies"})
    secretary = await committee.add_vote(meeting, contests=[contest("Secretary", "Colin Brandt", "Priya Nair")])
    await committee.add_vote(meeting, **motion(DUES))
    await committee.add_vote(meeting, contests=[contest("Librarian", "Dee Zane", if_unopposed="elected")])
    for member in (await committee.ask("GET", f"/elections/{meeting}/roll"))["voters"]:
        await committee.ask("PUT", f"/meetings/{meeting}/attendance/{member['id']}", {"present": True})
    login = signed_in(pages.town.organiser_account)
    async with pages.at(f"/manage/#{meeting}/room", script=login, viewport=LAPTOP) as page:
        await press(page, "Show it to the room")
        await expect(page.locator(".room-wall")).to_contain_text("Welcome and apologies")
        await move_on(page, "Secretary")
        await a_tie_is_left_for_later(page, committee, meeting)
        await an_amendment_is_carried_by_hands_and_reworded(page, committee, meeting)
        await the_ending_leads_back_to_what_is_open(page, committee, meeting)
    assert winners(await secretary.results()) == [["Priya Nair"]]


@pytest.mark.small_classes
async def test_many_warnings_stay_in_sight_together(pages: Pages) -> None:
    committee = await Committee.of(pages.town)
    board = [LONG_NAME, "Anke Albers", "Bernd Brinkmann"]
    others = ["Clara Conradi", "Dieter Dorn", "Elke Eschenbach", "Frank Fuchs"]
    meeting = await committee.meeting(board + others, scheme="blind", quorum=9, proxies=2, one_office=True)
    offices = [contest("Chair", "Ada", "Bo", rules={"ties": "lot"}), contest("Clerk", "Ada", "Cy")]
    vote = await committee.add_vote(meeting, contests=offices, one_office=True, description=DUES)
    ids = {line["name"]: line["id"] for line in (await Vote(committee, meeting).get("/roll"))["voters"]}
    for name in board + others[1:]:
        await committee.ask("PUT", f"/meetings/{meeting}/attendance/{ids[name]}", {"present": True})
    await Vote(committee, meeting).post("/proxies", member=ids[others[0]], holder=ids[board[1]])
    for name in board:
        await committee.ask("PUT", f"/elections/{vote.id}/exclusions/{ids[name]}", {"reason": "They are the board."})
    await committee.voters[0].api.ask("GET", f"/api/meetings/{meeting}")
    login = signed_in(pages.town.organiser_account)
    async with pages.at(f"/manage/#{meeting}/room", script=login, viewport=LAPTOP) as page:
        await says(page, "What the rules will do")
        for warning in ("not signed in on a phone", "Fewer than five", "draws lots", "They are the board", "quorum"):
            await expect(page.locator(".now-warnings")).to_contain_text(warning)
        await is_all_in_sight(page, "crowded", IN_SIGHT.replace(" .now-facts,", ""))


@pytest.mark.small_classes
async def test_no_warnings_push_a_motion_or_its_majority_out_of_sight(pages: Pages) -> None:
    committee = await Committee.of(pages.town)
    owners = [LONG_NAME, *(f"Flat {number}" for number in range(8))]
    meeting = await committee.plan_meeting(owners, scheme="blind", quorum=12, needs_quorum=True, proxies=2)
    levy = contest(
        DUES, "Yes", "No", "Abstain", method="motion", rules={"needs": ">=2/3"}, full_text=f"{DUES}\n{AMENDED}"
    )
    vote = await committee.add_vote(meeting, contests=[levy])
    await committee.add_vote(meeting, amends=vote.id, **motion("Less"))
    ids = {line["name"]: line["id"] for line in (await Vote(committee, meeting).get("/roll"))["voters"]}
    login = signed_in(pages.town.organiser_account)
    async with pages.at(f"/manage/#{meeting}/summary", script=login, viewport=LAPTOP) as page:
        await says(page, "Every ballot shows", "Each of them is told")
        await look(page, "secrecy-prepared")
    await committee.begin(meeting)
    for name in owners[:5]:
        await committee.ask("PUT", f"/meetings/{meeting}/attendance/{ids[name]}", {"present": True})
    for member, holder in ((4, 1), (5, 1), (6, 8)):
        await Vote(committee, meeting).post("/proxies", member=ids[owners[member]], holder=ids[owners[holder]])
    for name in (LONG_NAME, owners[2]):
        await committee.ask("PUT", f"/elections/{vote.id}/exclusions/{ids[name]}", {"reason": "It is their roof."})
    async with pages.at(f"/manage/#{meeting}/room", script=login, viewport=LAPTOP) as page:
        await choose_item(page, DUES)
        await says(page, "Not every vote is secret", "decides nothing", "It is their roof.", "not signed in on a phone")
        await expect(page.get_by_text("Every ballot shows")).to_be_hidden()
        essentials = "#now-title, .now-body .full-text, .now-facts, .now > footer .button:visible"
        await is_all_in_sight(page, "owners", essentials, may_warnings_scroll=True)
        await page.click(".secrecy-line summary")
        await expect(page.get_by_text("Every ballot shows")).to_be_visible()
        assert await page.locator(essentials).evaluate_all(OUT_OF_SIGHT) == []


@pytest.mark.extended
async def test_an_earlier_vote_is_annulled_and_a_motion_keeps_its_old_wording(town, console) -> None:
    committee = await Committee.of(town)
    meeting = await committee.meeting()
    accounts, dues = [await committee.add_vote(meeting, **motion(text)) for text in ("Accounts", DUES)]
    amendment = await committee.add_vote(meeting, amends=dues.id, **motion("Less"))
    for vote in (accounts, amendment):
        await vote.open()
        await vote.count(7)
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await move_on(page, "subscription")
        await press(page, "Keep the old wording")
        await says(page, "The motion still has its old wording.")
        await (await open_next(page, committee, meeting)).count(7)
        await expect(page.locator(".winner")).to_have_text(re.compile("^Carried(?! as amended)"))
        await choose_item(page, "Accounts")
        await page.click("#open-annul")
        await page.fill("#annul-reason", "The sum was wrong.")
        await press(page, "Annul and repeat")
        await says(page, "Repeated vote", "Open the vote for 3 members")
    assert (await accounts.results())["annulled"] == "The sum was wrong."


@pytest.mark.extended
async def test_a_vacant_seat_is_stated_and_its_only_nominee_faces_yes_and_no(town, console) -> None:
    committee = await Committee.of(town)
    meeting = await committee.meeting()
    auditor = await committee.add_vote(meeting, contests=[contest("Auditor", "Ada", "Bo")])
    await auditor.open()
    await auditor.count({"Ada": 6, "Bo": 1})
    for name in ("Ada", "Bo"):
        await auditor.post("/rulings", question=0, kind="declined", candidates=[name], reason="No time.")
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await says(page, "“Auditor” has 1 vacant seat.")
        await press(page, "Nominate candidates")
        await page.get_by_label("New candidates, one on each line").fill("Cy")
        await page.click(".now > footer .main")
        await expect(page.locator(".now-facts")).to_contain_text("Nobody is elected.")
        await expect(page.locator("[data-busy], .busy")).to_have_count(0)
        await page.get_by_role("button", name="Open the vote for").dispatch_event("click", {"detail": 2})
        assert await page.locator("[data-busy], .busy").count() == 0, "the second click of a double click opens nothing"
        further_round = await open_next(page, committee, meeting)
    assert (await further_round.get())["questions"][0]["options"] == ["Cy", "None of these"]


@pytest.mark.extended
async def test_the_desk_leads_from_an_office_that_is_still_open_to_its_repeat(town, console) -> None:
    committee = await Committee.of(town)
    meeting = await committee.meeting(["Bo"], one_office=True, quorum=4, needs_quorum=True)
    treasurer = await committee.add_vote(meeting, contests=[contest("Treasurer", "Ada", if_unopposed="yes_no")])
    await treasurer.open()
    await treasurer.count(7)
    await committee.add_vote(meeting, contests=[contest("Treasurer after all", "Ada", "Bo", id="again")])
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await press(page, "Come back to it later")
        await says(page, "“Treasurer” is still open", "Settle or annul the earlier one")
        await press(page, "Go to the earlier vote")
        await says(page, "The meeting has no quorum, so a vote that you open now decides nothing.")
        await press(page, "Repeat the vote next")
        await says(page, "Open the vote for 3 members")


async def test_the_summary_leads_to_the_letters_until_they_are_printed(town, console) -> None:
    seed = secrets.token_bytes(32)
    chair = await town.organiser.call_meeting("Allotment holders")
    await town.organiser.amend(chair.meeting, {"way": "code", "organiser_key": codes.organiser_key(seed).public.hex()})
    members = Coded(town, chair.meeting, seed)
    await members.ask("POST", "/roll", {"voters": [members.line(members.voters[0])]})
    await chair.add_item("Welcome")
    meeting = b64(chair.meeting)
    async with console.at(f"{meeting}/summary") as sue:
        await press(sue.page, "Print the letters")
        await sue.page.wait_for_url("**/letters")
        await town.organiser_account.api.ask("PUT", f"/api/meetings/{meeting}/agenda/printed")
        await sue.show(f"{meeting}/summary")
        await expect(sue.page.locator(".draft-summary button.main")).to_have_text("Go to the room")


@pytest.mark.extended
async def test_a_ballot_of_two_offices_without_a_quorum_is_repeated_whole(town, console) -> None:
    committee = await Committee.of(town)
    meeting = await committee.meeting(["Di"], one_office=True, quorum=4, needs_quorum=True)
    contests = [contest("Chair", "Ada", "Bo"), contest("Clerk", "Ada", "Cy")]
    officers = await committee.add_vote(meeting, contests=contests, one_office=True)
    await officers.open()
    await officers.count({"Ada": 7}, {"Cy": 7})
    async with console.at(f"{meeting}/room") as sue:
        await press(sue.page, "Repeat the whole vote")
        await press(sue.page, "Annul and repeat")
        await says(sue.page, "The vote had no quorum.", "Ada · Bo", "Ada · Cy", "Open the vote for 3 members")


@pytest.mark.extended
async def test_dropping_an_item_undoes_its_declaration(town, console) -> None:
    committee = await Committee.of(town)
    meeting = await committee.meeting()
    librarian = await committee.add_vote(meeting, contests=[contest("Librarian", "Dee Zane", if_unopposed="elected")])
    may_answer = asyncio.Event()

    async def answer_late(route):
        response = await route.fetch()
        await may_answer.wait()
        await route.fulfill(response=response)

    async with console.at(f"{meeting}/room") as sue:
        await sue.page.route("**/declare", answer_late)
        await press(sue.page, "Declare elected")
        await expect(sue.page.locator(".now > header .tag")).to_have_text("Declared")
        await expect(sue.page.get_by_role("button", name="Drop this item")).to_be_disabled()
        may_answer.set()
        await press(sue.page, "Drop this item")
        await confirm(sue.page, "Drop this item")
        await expect(sue.page.locator(".room")).not_to_contain_text("Dee Zane")
    assert (await librarian.get())["status"] == "cancelled"


@pytest.mark.extended
async def test_the_agenda_drops_an_item_that_was_declared_or_ruled_on(town, console) -> None:
    committee = await Committee.of(town)
    meeting = await committee.meeting()
    offices = [contest("Librarian", "Dee", if_unopposed="elected"), contest("Clerk", "Cy", if_unopposed="elected")]
    librarian, clerk = [await committee.add_vote(meeting, contests=[office]) for office in offices]
    await librarian.post("/declare", version=(await librarian.get())["version"])
    await clerk.post("/rulings", question=0, kind="accepted", candidates=["Cy"], reason="Gladly.")
    async with console.at(f"{meeting}/agenda") as sue:
        for title in ("Librarian", "Clerk"):
            await press(sue.page, f"Drop: {title}")
            await confirm(sue.page, "Drop")
            await expect(sue.page.locator("ol.agenda")).not_to_contain_text(title)
    assert [(await vote.get())["status"] for vote in (librarian, clerk)] == ["cancelled", "cancelled"]


async def drafted_runoff(committee: Committee, meeting: str) -> tuple[Vote, Vote]:
    """Returns a tied vote and the draft of its second round."""
    first = await committee.add_vote(meeting, contests=[contest("Chair", "Ada", "Bo", rules={"ties": "decide"})])
    await first.open()
    await first.count({"Ada": 3, "Bo": 3})
    return first, await first.make("/second-round")


@pytest.mark.extended
async def test_an_annulled_runoff_does_not_bring_back_who_withdrew(town, console) -> None:
    committee = await Committee.of(town)
    meeting = await committee.meeting()
    _, runoff = await drafted_runoff(committee, meeting)
    await runoff.open()
    await runoff.post("/withdraw", question=0, name="Ada")
    await runoff.count({"Bo": 7})
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await page.click("#open-annul")
        await says(page, "stand again: Ada", "there may be no repeat")
        await page.fill("#annul-reason", "Guests voted.")
        await press(page, "Annul and repeat")
        await expect(page.locator("#annul-reason")).to_have_count(0)
    assert (await runoff.results())["annulled"] == "Guests voted."
    votes = (await committee.ask("GET", f"/meetings/{meeting}"))["votes"]
    drafted = [question for vote in votes if vote["status"] == "draft" for question in vote["questions"]]
    assert not any("Ada" in question["options"] for question in drafted)


@pytest.mark.extended
async def test_a_runoff_that_a_withdrawal_settles_is_discarded(town, console) -> None:
    committee = await Committee.of(town)
    meeting = await committee.meeting()
    first, runoff = await drafted_runoff(committee, meeting)
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await expect(page.locator("#items li").first).to_have_attribute("data-progress", "waiting")
        await expect(page.get_by_role("button", name="A candidate withdraws")).to_be_visible()
        await move_on(page, "Chair")
        await page.reload()
        await press(page, "A candidate withdraws")
        await expect(page.locator("dialog[open] h2")).to_have_text("A candidate withdraws")
        await page.select_option("#ruling-who", "Ada")
        await page.fill("#ruling-reason", "No time.")
        await press(page, "Show what would change")
        await press(page, "Record the ruling")
        await expect(page.locator(".now > footer .main")).to_have_text("Discard this ballot")
        await press(page, "Discard this ballot")
        await says(page, "All done")
    assert (await runoff.get())["status"] == "cancelled"
    assert winners(await first.results()) == [["Bo"]]


@pytest.mark.extended
async def test_a_lone_candidate_is_elected_without_a_vote_unless_she_stands_twice(pages: Pages) -> None:
    committee = await Committee.of(pages.town)
    meeting = await committee.meeting(one_office=True)
    await committee.add_vote(meeting, contests=[contest("Librarian", "Dee Zane", if_unopposed="yes_no")])
    president = await committee.add_vote(meeting, contests=[contest("President", "Ada", if_unopposed="elected")])
    await committee.add_vote(meeting, contests=[contest("Clerk", "Ada", "Bo", if_unopposed="yes_no")])
    login = signed_in(pages.town.organiser_account)
    async with pages.at(f"/manage/#{meeting}/room", script=login, viewport=LAPTOP) as page:
        await expect(page.get_by_role("button", name="Elect without a vote")).to_be_in_viewport(ratio=1)
        await page.click("#more")
        await expect(page.locator(f'.room-actions a[href$="{meeting}/proxies"]')).to_be_visible()
        await page.keyboard.press("Escape")
        await press(page, "Elect without a vote")
        await press(page, "Declare elected")
        await expect(page.locator(".room-wall")).to_contain_text("Dee Zane")
        await move_on(page, "President")
        await says(page, "This ballot has no way to say No")
        await press(page, "Make it a Yes/No vote")
        await expect(page.locator(".now")).not_to_contain_text("This ballot has no way to say No")
        await says(page, "whoever also stands for another office needs a vote: Ada.")
        await expect(page.get_by_role("button", name="Elect without a vote")).to_have_count(0)
    assert (await president.get())["questions"][0]["method"] == "motion"


async def test_a_stale_desk_shows_new_business_before_it_ends_the_meeting(town, console) -> None:
    committee = await Committee.of(town)
    meeting = await committee.meeting()
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await page.route("**/events", lambda route: route.abort())
        await page.reload()
        await says(page, "No vote is waiting", "No answer from the server")
        await press(page, "End the meeting")
        await committee.add_vote(meeting, contests=[contest("Archivist", "Ben", if_unopposed="elected")])
        await confirm(page, "End the meeting")
        await says(page, "Something has changed meanwhile", "Archivist", "elected without being declared")
        assert (await committee.ask("GET", f"/meetings/{meeting}"))["state"] == "running"
        await end_meeting(page)
        await says(page, "Print the minutes")


@pytest.mark.extended
async def test_the_desk_warns_of_a_wording_whose_amendment_was_annulled(town, console) -> None:
    committee = await Committee.of(town)
    meeting = await committee.meeting()
    dues = await committee.add_vote(meeting, **motion(DUES))
    amendment = await committee.add_vote(meeting, amends=dues.id, **motion("Make it £105"))
    await amendment.open()
    await amendment.count(7)
    await dues.patch(**motion(AMENDED))
    repeat = await amendment.make("/annul", reason="Guests voted.")
    await repeat.open()
    await repeat.count(1)
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await move_on(page, "subscription")
        await expect(page.locator(".now-warnings")).to_contain_text(re.compile(r"no longer stands\s*Make it £105"))
        await press(page, "Change the wording")
        await expect(page.locator("#amending")).to_contain_text("subscription")


@pytest.mark.extended
async def test_a_stale_desk_does_not_open_a_motion_whose_amendment_was_carried(town, console) -> None:
    committee = await Committee.of(town)
    meeting = await committee.meeting()
    dues = await committee.add_vote(meeting, title="Dues", **motion(DUES))
    amendment = await committee.add_vote(meeting, amends=dues.id, **motion("Make it £105"))
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await page.set_viewport_size(LAPTOP)
        await page.route("**/events", lambda route: route.abort())
        await page.reload()
        await choose_item(page, "Dues")
        await says(page, "“Make it £105” is not decided yet", "Open the vote")
        await is_all_in_sight(page, "amendment-waiting")
        await amendment.open()
        await amendment.count(7)
        await page.get_by_role("button", name="Open the vote").click()
        await says(page, "nothing was done")
        assert (await dues.get())["status"] == "draft"
        await dues.patch(**motion(DUES.replace("September", "October")))
        await page.reload()
        await choose_item(page, "Dues")
        await says(page, "Make it £105", "Check that the wording includes it")
        await is_all_in_sight(page, "amendment-applied")
