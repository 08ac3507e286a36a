"""The desk adjourns a meeting to another day, tells the members, and holds the next sitting under its own quorum."""

from datetime import UTC, datetime, timedelta

import pytest
from playwright.async_api import Page, Route, expect

from ballot.ledger.format.base64url import b64
from tests.stories.people import confirm, press, says
from tests.support.drafting import Committee, Vote, contest
from tests.support.mail import text_of
from tests.support.pages.chair import look
from tests.support.pages.codes import give_file, list_with_code_file, print_letters
from tests.support.pages.phones import motion, sign_in
from tests.support.waiting import until
from tests.web.console import signed_in
from tests.web.desk import IN_SIGHT, LAPTOP, TITLE, is_all_in_sight
from tests.web.shots import Pages

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

NEXT_STEP = ".now > footer .main:not(dialog *)"
THOSE_PRESENT = "Those present are a quorum"
DESK = IN_SIGHT.replace("#items button", ".remedies .button")


async def add_motion(committee: Committee, meeting: str, text: str) -> Vote:
    return await committee.add_vote(meeting, contests=[contest(text, "Yes", "No", "Abstain", method="motion")])


async def mark(committee: Committee, meeting: str, members: list[str], *, present: bool) -> None:
    for member in members:
        await committee.ask("PUT", f"/meetings/{meeting}/attendance/{member}", {"present": present})


async def show_hands(page: Page, against: int = 0) -> None:
    await press(page, "Show of hands")
    for number in range(against):
        await page.locator(".pile").nth(number).get_by_label("No", exact=True).check()
    await page.locator(".pile").nth(against).get_by_label("Yes").check()
    await press(page, "All others: Yes")
    await press(page, "Record the hands")
    await expect(page.locator(".winner")).to_have_text("Carried.")


async def fill_in_sitting(page: Page, place: str) -> None:
    await page.get_by_label("When the meeting continues").fill(
        f"{datetime.now(UTC) + timedelta(days=7):%Y-%m-%d}T19:00"
    )
    await page.get_by_label("Place").fill(place)
    await page.get_by_label(THOSE_PRESENT).check()


async def begin_adjourning(page: Page, place: str) -> None:
    await page.click("#open-ending")
    await press(page, "Adjourn to another day")
    await fill_in_sitting(page, place)


async def sittings_of(committee: Committee, meeting: str) -> list[tuple]:
    sittings = (await committee.ask("GET", f"/meetings/{meeting}"))["sittings"]
    return [(sitting["number"], sitting["quorum"], sitting["place"]) for sitting in sittings]


async def the_members_vote_to_adjourn(page: Page) -> None:
    await says(page, "No quorum (members needed: 20)")
    await is_all_in_sight(page, "quorum-lost", DESK)
    await press(page, "Move to adjourn")
    await press(page, "Make it the next vote")
    await expect(page.locator(".now-facts")).to_contain_text("It needs no quorum.")
    await expect(page.locator(".now-warnings")).not_to_contain_text("decides nothing")
    await show_hands(page, against=2)
    await is_all_in_sight(page, "adjournment-carried", DESK)
    await page.click(NEXT_STEP)
    await fill_in_sitting(page, "The library")
    await look(page, "adjourning")
    await page.set_viewport_size(LAPTOP)
    await confirm(page, "Adjourn to another day")
    await expect(page.locator(".now-body")).to_contain_text("The library")
    await is_all_in_sight(page, "adjourned", DESK)


async def the_members_are_told(page: Page, committee: Committee) -> None:
    await expect(page.locator(NEXT_STEP)).to_have_text("Tell the members")
    await page.click(NEXT_STEP)
    await press(page, "Send the invitations again")
    await expect(page.locator("dialog[open] .letter")).to_contain_text("2. Buy a van")
    await expect(page.locator("dialog[open] .letter")).not_to_contain_text("Accounts")
    await confirm(page, "Send the invitations again")
    await expect(page.locator("main .notice").first).to_contain_text("Latest invitation to everybody")
    email = committee.voters[0].email
    await until(lambda: any("The library" in text_of(mail) for mail in committee.town.letters(to=email)))
    await look(page, "told")
    await page.set_viewport_size(LAPTOP)
    await page.click("main .actions .main")


@pytest.mark.extended
async def test_a_charity_loses_its_quorum_and_finishes_a_week_later(pages: Pages) -> None:
    committee = await Committee.of(pages.town, weights=(1, 1, 1))
    names = [f"Member {number}" for number in range(19)]
    meeting = await committee.plan_meeting(names, quorum=20, needs_quorum=True, place="The hall")
    await add_motion(committee, meeting, "Accounts")
    await add_motion(committee, meeting, "Buy a van")
    await Vote(committee, meeting).post("/mail", kind="invitation")
    await committee.begin(meeting)
    members = [line["id"] for line in (await Vote(committee, meeting).get("/roll"))["voters"]]
    await mark(committee, meeting, members, present=True)
    login = signed_in(pages.town.organiser_account)
    async with pages.at(f"/manage/#{meeting}/room", script=login, viewport=LAPTOP) as page:
        await show_hands(page)
        await mark(committee, meeting, members[17:], present=False)
        await page.click("#onward")
        await the_members_vote_to_adjourn(page)
        await the_members_are_told(page, committee)
        await press(page, "Resume the meeting")
        await says(page, "If you resume now, it begins now")
        await confirm(page, "Resume the meeting")
        await expect(page.locator(TITLE)).to_have_text("Buy a van")
    await mark(committee, meeting, members[:14], present=True)
    async with pages.at(f"/manage/#{meeting}/room", script=login, viewport=LAPTOP) as page:
        await says(page, THOSE_PRESENT)
        await expect(page.locator(NEXT_STEP)).to_contain_text("Buy a van")
        await page.click(NEXT_STEP)
        await show_hands(page)
    assert await sittings_of(committee, meeting) == [(2, None, "The library")]


@pytest.mark.extended
async def test_phones_and_the_projector_follow_a_corrected_sitting(pages: Pages, console) -> None:
    committee = await Committee.of(pages.town)
    meeting = await committee.meeting(quorum=3, place="The hall")
    await add_motion(committee, meeting, "Buy a van")
    async with (
        console.at(f"{meeting}/room") as sue,
        pages.at(f"/meeting/#{meeting}", "phone") as phone,
        pages.at(f"/meeting/screen/#{meeting}", script=signed_in(pages.town.organiser_account)) as wall,
    ):
        await sign_in(pages.town, phone, committee.voters[0].email)
        await begin_adjourning(sue.page, "The library")
        await confirm(sue.page, "Adjourn to another day")
        await says(phone, "It continues:", "The library")
        await says(wall, "It continues:")
        await expect(wall.locator(".quorum")).to_have_count(0)
        await look(wall, "wall-adjourned")
        await press(sue.page, "Change the date, place or quorum")
        await sue.page.get_by_label("Place").fill("The school")
        await sue.page.get_by_label("Another number or share").check()
        await confirm(sue.page, "Save")
        await expect(sue.page.locator("#next-sitting-quorum")).to_have_attribute("aria-invalid", "true")
        await sue.page.fill("#next-sitting-quorum", "50%")
        await confirm(sue.page, "Save")
        await says(phone, "The school")
        await says(wall, "The school")
        await look(phone, "phone-adjourned")
        await sue.show(f"{meeting}/summary")
        await says(sue.page, "The school")
        await committee.ask("POST", f"/meetings/{meeting}/resume", {})
        await says(wall, "No quorum yet")
        await says(phone, "Tap “I am here” to take part in the votes.")
        await expect(phone.locator("main")).not_to_contain_text("marked you as gone")
        await look(phone, "phone-resumed")
    assert await sittings_of(committee, meeting) == [(2, "1/2", "The school")]


@pytest.mark.extended
async def test_an_adjournment_that_broke_off_is_finished_after_a_reload(town, console) -> None:
    committee = await Committee.of(town)
    meeting = await committee.meeting(quorum=3)
    await add_motion(committee, meeting, "Buy a van")

    async def refuse(route: Route) -> None:
        await route.fulfill(status=409, content_type="application/problem+json", json={"title": "No", "status": 409})

    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await page.route("**/sittings/2", refuse)
        await begin_adjourning(page, "The library")
        await confirm(page, "Adjourn to another day")
        await expect(page.locator("dialog[open] [role=alert]")).to_be_visible()
        await page.unroute("**/sittings/2")
        await page.reload()
        await press(page, "Check and save them")
        await confirm(page, "Save")
        await expect(page.locator(".now-body")).to_contain_text("The library")
    assert await sittings_of(committee, meeting) == [(2, None, "The library")]


@pytest.mark.extended
async def test_a_stale_form_does_not_overwrite_a_colleagues_sitting(town, console) -> None:
    committee = await Committee.of(town)
    meeting = await committee.meeting(quorum=3)
    async with console.at(f"{meeting}/room") as sue:
        await begin_adjourning(sue.page, "The library")
        await committee.ask("POST", f"/meetings/{meeting}/adjourn", {})
        await committee.ask("PUT", f"/meetings/{meeting}/sittings/2", {"quorum": 2, "place": "The school"})
        await confirm(sue.page, "Adjourn to another day")
        await says(sue.page, "so nothing was saved", "The school")
    assert await sittings_of(committee, meeting) == [(2, 2, "The school")]


@pytest.mark.extended
async def test_a_desk_at_the_ending_can_change_a_sitting_that_a_colleague_called(town, console) -> None:
    committee = await Committee.of(town)
    meeting = await committee.meeting(quorum=3)
    await add_motion(committee, meeting, "Buy a van")
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await page.click("#open-ending")
        await committee.ask("POST", f"/meetings/{meeting}/adjourn", {})
        await committee.ask("PUT", f"/meetings/{meeting}/sittings/2", {"quorum": 2, "place": "The school"})
        await says(page, "Resume the meeting")
        await expect(page.get_by_role("button", name="Change the date, place or quorum")).to_be_visible()
        await look(page, "ending-adjourned")
        await press(page, "Change the date, place or quorum")
        await page.get_by_label("Place").fill("The library")
        await confirm(page, "Save")
        await expect(page.locator("dialog[open]")).to_have_count(0)
    assert await sittings_of(committee, meeting) == [(2, 2, "The library")]


async def test_a_second_call_keeps_everybody_present(town, console) -> None:
    committee = await Committee.of(town)
    meeting = await committee.meeting(["Di"], quorum=8, quorum_by="weight", needs_quorum=True)
    await add_motion(committee, meeting, "Buy a van")
    async with console.at(f"{meeting}/room") as sue:
        await press(sue.page, "Second call")
        await sue.page.get_by_label("Another number or share").check()
        await sue.page.get_by_label("How many shares must be present?").fill("5")
        await look(sue.page, "second-call")
        await press(sue.page, "Go on with this quorum")
        await says(sue.page, "Quorum reached: 7 of 8 shares", "Open the vote for 3 members")
    assert await sittings_of(committee, meeting) == [(2, 5, "")]


@pytest.mark.extended
async def test_letters_announce_the_next_sitting_and_only_its_open_business(town, console) -> None:
    chair = await town.organiser.call_meeting("Allotment holders")
    _, file = await list_with_code_file(town, chair.meeting)
    await chair.add_item("Welcome")
    await chair.add_vote(motion("Buy a van?"))
    await chair.begin()
    meeting = b64(chair.meeting)
    welcome, van = (await chair.show())["agenda"]["items"]
    for item in (welcome, van):
        await town.organiser_account.api.ask("PUT", f"/api/meetings/{meeting}/debate", {"item": item["id"]})
    await chair.adjourn()
    opens = datetime.now(UTC) + timedelta(days=400)
    await chair.call_sitting(2, 2, opens_at=opens, place="The library")
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await press(page, "Tell the members")
        await press(page, "Open the code file")
        await give_file(page, file)
        letter, *_ = await print_letters(page, "text=Print 3 letters")
        assert all(part in letter for part in ("The library", str(opens.year), "Members needed for a quorum: 2"))
        await expect(page.locator("#printed .agenda-sheet").first.locator("li")).to_have_text(["2. Buy a van?"])
        await look(page, "sitting-letter")


@pytest.mark.extended
async def test_the_chair_corrects_the_place_of_a_sitting_that_has_begun(town, console) -> None:
    committee = await Committee.of(town)
    meeting = await committee.meeting(["Di"], quorum=4, needs_quorum=True, place="The hall")
    await add_motion(committee, meeting, "Accounts")
    await add_motion(committee, meeting, "Buy a van")
    members = [line["id"] for line in (await Vote(committee, meeting).get("/roll"))["voters"]]
    await mark(committee, meeting, members, present=True)
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await show_hands(page)
        await mark(committee, meeting, members[:1], present=False)
        await says(page, "Move to adjourn")
        await expect(page.get_by_role("button", name="Second call")).to_have_count(0)
        await committee.ask("POST", f"/meetings/{meeting}/adjourn", {})
        sitting = {"quorum": "3/4", "opens_at": "2040-05-08T18:00:00Z", "place": "The libary"}
        await committee.ask("PUT", f"/meetings/{meeting}/sittings/2", sitting)
        await committee.ask("POST", f"/meetings/{meeting}/resume", {})
        await mark(committee, meeting, members[:2], present=True)
        await sue.show(f"{meeting}/summary")
        await says(page, "The libary")
        await page.get_by_role("link", name="Change: Date and place").click()
        await page.get_by_label("Place of sitting 2").fill("The library")
        await look(page, "sitting-place")
        await press(page, "Save")
        await says(page, "The library")
    assert await sittings_of(committee, meeting) == [(2, "3/4", "The library")]
