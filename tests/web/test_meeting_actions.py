"""The rarer buttons for a meeting: each has its effect, and the page says so."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from tests.stories.people import confirm, press, says
from tests.support.drafting import Committee, Vote, contest
from tests.support.mail import text_of
from tests.support.pages.booth import give
from tests.support.pages.chair import annul
from tests.support.pages.club import PASSPHRASE
from tests.support.pages.codes import give_file, list_with_code_file, saved
from tests.support.pages.keys import prepared_keys
from tests.support.pages.phones import motion, sign_in
from tests.support.waiting import until
from tests.web.controls import choose_from_menu

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]


class PlannedMeeting(Vote):
    async def ask(self, method="GET", path="", **body):
        return await self.committee.ask(method, f"/meetings/{self.id}{path}", None if method == "GET" else body)


@pytest.fixture
def meeting(town):
    committee = town.run(Committee.of(town, weights=(1, 1, 1)))
    return PlannedMeeting(committee, town.run(committee.plan_meeting(proxies=2, organised_by="The club")))


async def test_an_item_without_a_vote_is_added_amended_and_dropped(console, meeting):
    async with console.at(f"{meeting.id}/agenda") as sue:
        for opening, title, saving in (
            ("Add an item without a vote", "Report", "Put it on the agenda"),
            ("Edit: Report", "Accounts", "Save the changes"),
        ):
            await press(sue.page, opening)
            await sue.page.get_by_label("Title").fill(title)
            await press(sue.page, saving)
            await expect(sue.page.locator(".agenda")).to_contain_text(title)
            assert [item["title"] for item in (await meeting.ask())["agenda"]["items"]] == [title]
        await press(sue.page, "Drop: Accounts")
        await confirm(sue.page, "Drop")
        await expect(sue.page.get_by_role("button", name="Edit: Accounts")).to_have_count(0)
    assert "Accounts" not in str(await meeting.ask())


async def test_the_place_is_changed(console, meeting):
    async with console.at(f"{meeting.id}/meeting") as sue:
        await sue.page.fill("#place", "The boathouse")
        await press(sue.page, "Save")
        await expect(sue.page.locator(".draft-summary")).to_contain_text("The boathouse")
    assert "The boathouse" in str(await meeting.ask())


async def test_the_members_are_invited(console, meeting):
    member = meeting.committee.voters[0]
    async with console.at(f"{meeting.id}/invite") as sue:
        await press(sue.page, "Send the invitations")
        await confirm(sue.page, "Send the invitations")
        await says(sue.page, "Send the invitations again")
    await until(lambda: any(meeting.id in text_of(mail) for mail in console.town.letters(to=member.email)))


async def test_a_teller_is_dismissed(console, meeting):
    await meeting.ask("POST", "/tellers", email="tom@example.org")
    await meeting.ask("POST", "/begin")
    async with console.at(f"{meeting.id}/room") as sue:
        await choose_from_menu(sue.page, "more", "Teller")
        await confirm(sue.page, "Remove: tom@example.org")
        await expect(sue.page.get_by_role("dialog")).not_to_contain_text("tom@example.org")
    assert "tom@example.org" not in str(await meeting.get("/committee"))


async def test_a_vote_is_given_the_meetings_keys(console, meeting):
    await meeting.patch(scheme="blind")
    await meeting.post("/trustees/invite", name="Tess", email="tess@keys.example")
    vote = await meeting.committee.add_vote(meeting.id, contests=[contest("Chair", "Ada", "Bo")], scheme="mixnet")
    async with console.at(f"{meeting.id}/agenda") as sue:
        await press(sue.page, "Use the meeting\N{RIGHT SINGLE QUOTATION MARK}s keys")
        await expect(sue.page.locator("main")).not_to_contain_text("It was set up for other keys")
    assert (await vote.get())["scheme"] == "blind"


async def test_a_guest_is_admitted_and_made_a_member(console, meeting):
    async with console.at(f"{meeting.id}/proxies") as sue:
        await sue.page.click("#add-guest")
        await sue.page.get_by_label("Their name").fill("Gus Lane")
        await sue.page.get_by_label("Their email address").fill("gus@example.org")
        await confirm(sue.page, "Admit them without a vote")
        await press(sue.page, "Make them a member")
        await expect(sue.page.locator(".guests")).to_have_count(0)
    assert (await meeting.ask())["presence"]["members"] == 4


async def test_the_organiser_agrees_to_hold_proxies_and_removes_herself(console, meeting):
    email = console.town.organiser_account.email
    await meeting.post("/roll", voters=[{"name": "Sue", "email": email}])
    [member] = [line["id"] for line in (await meeting.get("/roll"))["voters"] if line["email"] == email]
    await meeting.ask("PUT", "/proxy-holder", member=member)
    async with console.at(f"{meeting.id}/proxies") as sue:
        await press(sue.page, "I agree to hold their proxies")
        await says(sue.page, "Has agreed")
        assert (await meeting.get("/proxies"))["named_holder"]["agreed"]
        await press(sue.page, "Remove")
        await says(sue.page, "Nobody is named any longer.")
    assert not (await meeting.get("/proxies")).get("named_holder")


async def test_the_named_holder_declines(pages, meeting):
    await meeting.ask("PUT", "/proxy-holder", member=(await meeting.voter_ids())[0])
    async with pages.at(f"/meeting/#{meeting.id}", "phone") as phone:
        await sign_in(pages.town, phone, meeting.committee.voters[0].email)
        await press(phone, "Decline")
        await expect(phone.locator(".named-holder")).to_have_count(0)
    assert not (await meeting.get("/proxies")).get("named_holder")


async def test_an_offered_proxy_is_taken_back_and_the_next_is_declined(pages, meeting):
    giver, holder, _ = (voter.email for voter in meeting.committee.voters)
    async with pages.at(f"/meeting/#{meeting.id}", "phone") as phone:
        await sign_in(pages.town, phone, giver)
        await give(phone, holder)
        await press(phone, "Take the proxy back")
        await says(phone, "Let another member vote for you")
        assert not (await meeting.get("/proxies"))["offers"]
        await give(phone, holder)
        await says(phone, "You have asked")
    async with pages.at(f"/meeting/#{meeting.id}", "phone") as phone:
        await sign_in(pages.town, phone, holder)
        await press(phone, "Decline")
        await expect(phone.locator(".proxy-request")).to_have_count(0)
    listing = await meeting.get("/proxies")
    assert listing["offers"] == listing["proxies"] == []


@pytest.mark.parametrize("role", ["teller", "trustee"])
async def test_somebody_without_the_role_signs_out_to_use_another_address(pages, meeting, role):
    await meeting.patch(scheme="blind")
    async with pages.at(f"/{role}/#{meeting.id}", "phone") as phone:
        await sign_in(pages.town, phone, meeting.committee.voters[0].email)
        await says(phone, f"is not a {role}")
        async with phone.expect_response("**/auth/logout") as logout:
            await press(phone, "Use another address")
        assert (await logout.value).ok
        await expect(phone.locator("#email")).to_be_visible()


async def motion_with_codes(town):
    """Returns the desk's route, the vote that waits there, and the code file."""
    chair = await town.organiser.call_meeting("Meeting")
    coded, file = await list_with_code_file(town, chair.meeting)
    vote = await chair.add_vote(motion("Buy a boat?"))
    await chair.begin()
    for voter in coded.voters:
        await chair.mark(voter, present=True)
    return f"{b64(coded.id)}/room", vote, file


async def test_the_code_file_signs_a_show_of_hands(console):
    desk, vote, file = await motion_with_codes(console.town)
    async with console.at(desk) as sue:
        await press(sue.page, "Show of hands")
        await give_file(sue.page, file)
        await says(sue.page, "Record the hands")
    assert (await console.town.organiser.election(vote))["on_paper"] == 3


async def test_the_code_file_signs_that_an_open_vote_is_annulled(console):
    desk, vote, file = await motion_with_codes(console.town)
    async with console.at(desk) as sue:
        await sue.page.click("text=Open the vote for 3 members")
        await give_file(sue.page, file)
        await says(sue.page, "Close the vote")
        await annul(sue.page)
        await says(sue.page, "Open the vote for 3 members")
    assert (await console.town.organiser.election(vote))["status"] == "cancelled"


async def test_a_trustee_reports_her_keys_lost(pages, meeting):
    await meeting.patch(scheme="blind")
    await meeting.post("/trustees/invite", name="Tess", email="tess@lost.example")
    vote = await meeting.committee.add_vote(meeting.id, **motion("Buy a boat?"))
    async with pages.at(f"/trustee/#{meeting.id}", "phone", script=prepared_keys(9)) as page:
        await sign_in(pages.town, page, "tess@lost.example")
        await page.fill("#passphrase", PASSPHRASE)
        await page.fill("#again", PASSPHRASE)
        async with page.expect_download() as download:
            await page.click("button.main")
        await page.set_input_files("#file", await (await download.value).path())
        await page.fill("#passphrase", PASSPHRASE)
        await press(page, "Open my keys")
        await page.click("button:has-text('Give each vote a key')")
        await says(page, "Keep this page open")
        await page.reload()
        await press(page, "I have lost my key")
        first = await (await download.value).path()
        assert await saved(page, press(page, "Save the file again")) == first.read_bytes()
        await press(page, "I have lost my key")
        await press(page, "I have lost the passphrase")
        await confirm(page, "Yes, it is lost")
        await expect(page.locator("#again")).to_be_visible()
    assert [trustee["status"] for trustee in (await vote.get())["trustees"]] == ["invited"]
