"""From the invitation's button to a recorded vote, with nothing to type."""

import re

import pytest
from playwright.async_api import Page, expect

from ballot.ledger.format.base64url import b64
from ballot.lists.members import RollMember
from ballot.voting import codes
from tests.support.coded import Coded
from tests.support.links import link_login, mailed_link
from tests.support.pages.links import follow, picture
from tests.support.town import FRUIT
from tests.web.polls import HARBOUR, Polls, cast, choose, is_cast

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

STORED = "JSON.stringify({ ...sessionStorage, ...localStorage })"


async def ann_votes_and_her_link_leaves_no_trace(page: Page, booth: str) -> None:
    await page.tap("#question-0 >> text=Banana")
    await page.tap("#question-1 >> text=Yes")
    history = await (await page.context.new_cdp_session(page)).send("Page.getNavigationHistory")
    assert {entry["url"] for entry in history["entries"][1:]} == {booth}
    assert "chosen" in await page.evaluate(STORED)
    await page.tap("button.main")
    await cast(page)
    assert "chosen" not in await page.evaluate(STORED)
    await page.get_by_role("button", name="Done").tap()
    await page.get_by_role("link", name="Back to my vote").tap()
    await page.wait_for_selector(".recorded")


async def ann_and_bo_vote_in_two_tabs(polls: Polls, phone, election: bytes, links: dict[str, str]) -> None:
    requests = []
    phone.on("request", lambda request: requests.append(f"{request.url.partition('#')[0]} {request.headers}"))
    ann, bo = await follow(polls, phone, links["Ann"]), await follow(polls, phone, links["Bo"])
    await expect(ann.locator(".member")).to_have_text("Voting as Ann")
    await expect(bo.locator(".member")).to_have_text("Voting as Bo")
    await ann_votes_and_her_link_leaves_no_trace(ann, f"{polls.url}/vote/#{b64(election)}")
    assert not any(links["Ann"][-43:] in request for request in requests)
    await choose(bo)
    await cast(bo)


async def cy_and_dee_vote_from_one_mailbox(polls: Polls, phone, links: dict[str, str]) -> None:
    for name in ("Cy", "Dee"):
        page = await follow(polls, phone, links[name])
        await expect(page.locator(".member")).to_contain_text(name)
        if name == "Cy":
            await picture(page, "shared")
        await choose(page)
        await cast(page)
    await picture(page, "shared-recorded")


async def eve_moves_and_her_link_ends(polls: Polls, phone, election: bytes, link: str, address: str) -> None:
    town = polls.town
    row = f"/api/elections/{b64(election)}/roll/{b64((await link_login(town, link)).id)}"
    await town.organiser_account.api.ask("PATCH", row, {"email": address})
    await town.caught_up()
    page = await follow(polls, phone, link)
    await expect(page.locator("main")).to_contain_text("This link no longer works")
    await picture(page, "ended")
    await polls.give_code(page, address)
    await choose(page)
    await cast(page)
    # The mail that follows finds the vote that was cast after a mailed code.
    await (await follow(polls, phone, await mailed_link(town, election, address))).wait_for_selector(".recorded")


@pytest.mark.extended
async def test_a_family_votes_on_one_phone_each_with_a_link_of_their_own(polls: Polls) -> None:
    town, domain = polls.town, f"family{next(polls.town.numbers)}.example"
    mailboxes = {"Ann": "ann", "Bo": "bo", "Cy": "both", "Dee": "both", "Eve": "eve"}
    emails = {name: f"{mailbox}@{domain}" for name, mailbox in mailboxes.items()}
    election = await town.organiser.draft("Spring vote", [FRUIT, HARBOUR], personal_links=True, late_voters=True)
    await town.organiser.upload_roll(election, [RollMember(name=name, email=email) for name, email in emails.items()])
    await town.organiser.open(election)
    await town.organiser.mail(election, "invitation")
    links = {name: await mailed_link(town, election, email, f"{name},") for name, email in emails.items()}

    async with polls.phone() as phone:
        await ann_and_bo_vote_in_two_tabs(polls, phone, election, links)
        await cy_and_dee_vote_from_one_mailbox(polls, phone, links)
        assert await town.cast_count(election) == 4
        returned = await follow(polls, phone, links["Bo"])
        await returned.wait_for_selector("text=Your vote is final")
        assert "Not your vote?" not in await returned.inner_text("main")
    async with polls.phone() as phone:
        await eve_moves_and_her_link_ends(polls, phone, election, links["Eve"], f"new@{domain}")
        await town.counted(election)
        await (await follow(polls, phone, links["Ann"].replace("/vote/", "/e/"))).wait_for_selector(".result")


async def test_in_a_meeting_the_link_signs_in_and_only_a_tap_makes_present(polls: Polls) -> None:
    town, email = polls.town, f"owner{next(polls.town.numbers)}@example.org"
    chair = await town.organiser.call_meeting("Owners", personal_links=True)
    await town.organiser.upload_roll(chair.meeting, [email])
    await town.organiser.mail(chair.meeting, "invitation")
    await chair.begin()
    async with polls.phone() as phone:
        page = await follow(polls, phone, await mailed_link(town, chair.meeting, email))
        await page.wait_for_selector("button.main")
        await picture(page, "meeting")
        assert (await chair.attendance())["attendance"] == []
        async with page.expect_response("**/attendance"):
            await page.tap("button.main")
        vote = await chair.add_vote(
            {"questions": [{"text": "Shall we?", "method": "motion", "options": ["Yes", "No"], "max_choices": 1}]}
        )
        await town.caught_up()
        await town.organiser.open(vote)
        await page.get_by_text("Yes", exact=True).tap()
        await page.reload()
        await expect(page.locator("#question-0 input:checked")).to_have_count(1)
        await page.tap("button.main")
        async with page.expect_response(lambda response: is_cast(response.request)):
            await page.tap("button.main")
        assert "chosen" not in await page.evaluate(STORED)
        await town.counted(vote)
        await page.get_by_role("link", name="See and check the result").tap()
        await expect(page.locator("h1")).to_have_text("Shall we?")
        await picture(page, "meeting-result")
        await page.go_back()
        await expect(page.locator(".attendance .tag.good")).to_be_visible()
    async with polls.phone() as phone:
        page = await follow(polls, phone, (await mailed_link(town, chair.meeting, email))[:-1])
        await expect(page.locator(".notice")).to_have_text([re.compile("This link no longer works")])
        await picture(page, "meeting-ended")
    await chair.end()


class CodedWithLetters(Coded):
    def code(self, voter: bytes) -> str:
        return codes.make_code(self.seed, self.id, voter, 1, codes.fingerprint(self.key.public, "both"))

    def voter_key(self, voter: bytes, issue: int = 1):
        return codes.voter_key(self.code(voter))


async def test_where_a_letter_is_needed_too_the_page_asks_for_its_code_alone(polls: Polls) -> None:
    emails = tuple(f"both{next(polls.town.numbers)}@example.org" for _ in range(3))
    coded = await CodedWithLetters.opened(polls.town, "both", emails, personal_links=True)
    await polls.town.organiser.mail(coded.id, "invitation")
    async with polls.phone() as phone:
        page = await follow(polls, phone, await mailed_link(polls.town, coded.id, emails[0]))
        await page.fill("#voting-code", coded.code(coded.voters[0]))
        await picture(page, "both")
        await page.tap("button.main")
        await page.tap("#question-0 >> text=Banana")
        await page.tap("button.main")
        await cast(page)
