"""Who gets to see a vote on the members' pages, with a public log and with one that is kept for members."""

import os

import pytest
from playwright.async_api import Page, expect

from ballot.ledger.format.base64url import b64
from tests.support.coded import Coded
from tests.support.in_process import InProcessCluster
from tests.support.mix_town import open_mixnet
from tests.support.nominating import Society
from tests.support.pages.booth import sign_in, vote
from tests.support.pages.letters import code_of
from tests.support.pages.phones import called
from tests.support.town import running_town
from tests.web.polls import recorded
from tests.web.shots import MISSING, PROGRAM, SIZES, Pages, browser, flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.skipif(not PROGRAM, reason=MISSING)]

NO_PART = "This address has no part in this vote"


@pytest.fixture(scope="module", params=[False, True], ids=["public", "closed"])
def is_log_closed(request):
    return request.param


@pytest.fixture(scope="module")
def town(is_log_closed):
    settings = {"BALLOT_MEMBERS_ONLY": str(int(is_log_closed)), "BALLOT_AUTH_PER_CLIENT": "0"}
    yield from running_town(InProcessCluster, nodes=1, **settings)


@pytest.fixture(scope="module")
def pages(town):
    opened = browser()
    yield Pages(town, town.run(opened.__aenter__()))
    town.run(opened.__aexit__(None, None, None))


def addresses(town, *names: str) -> list[str]:
    return [f"{name}{next(town.numbers)}@example.org" for name in names]


async def look(page: Page, name: str) -> None:
    assert await flaws(page) == []
    if folder := os.environ.get("SHOTS"):
        viewport = page.viewport_size
        for size, options in SIZES.items():
            await page.set_viewport_size(options["viewport"])
            await page.screenshot(path=f"{folder}/{name}-{size}.png", full_page=True)
        await page.set_viewport_size(viewport)


async def says(page: Page, text: str, picture_name: str = "") -> None:
    await expect(page.locator("main")).to_contain_text(text)
    if picture_name:
        await look(page, picture_name)


async def publish(town, election: bytes, audience: str = "everyone") -> None:
    await town.organiser_account.api.ask("PUT", f"/api/elections/{b64(election)}/audience", {"audience": audience})


async def test_a_voter_tries_a_wrong_address_votes_and_finds_her_ballot_without_her_login(pages, is_log_closed):
    town = pages.town
    voter, stranger = addresses(town, "voter", "stranger")
    election = await town.open_for([voter], title="Expulsion")
    booth = f"{pages.url}/vote/#{b64(election)}"
    async with pages.at(booth, "phone") as page:
        await says(page, "You are invited to vote", "readers-booth")
        await sign_in(page, town, stranger)
        await says(page, f"{stranger} is not on the list for this vote", "readers-booth-stranger")
        assert "Expulsion" not in await page.content()
        await page.get_by_role("button", name="Use another address").click()
        await sign_in(page, town, voter)
        await vote(page, "Apple")
        await recorded(page)
        async with page.expect_download() as download:
            await page.get_by_role("button", name="Save my receipt").click()
            await page.locator("#receipt button.main").click()
        receipt = await (await download.value).path()
        await town.counted(election)

        later = await page.context.new_page()
        await later.goto(booth)
        await later.get_by_role("button", name="Show my ballot as counted").click()
        if is_log_closed:
            await sign_in(later, town, voter)
        await says(later, "Apple")

        check = await page.context.new_page()
        await check.goto(f"{pages.url}/check/#{b64(election)}")
        await check.set_input_files("input[type=file]", receipt)
        if is_log_closed:
            await sign_in(check, town, voter)
        await says(check, "Your ballot is published and was counted")


async def test_a_result_is_for_its_readers_until_it_is_published(pages):
    town = pages.town
    voter, [stranger] = await town.voter(), addresses(town, "stranger")
    election = await town.open_for([voter.account.email], title="Harbour fees")
    await town.vote(voter, await voter.fetch_election(election))
    await town.counted(election)
    async with pages.at(f"/e/#{b64(election)}", "phone") as page:
        await says(page, "Sign in to see this vote", "readers-result")
        await sign_in(page, town, stranger)
        await says(page, NO_PART, "readers-result-stranger")
        await page.reload()
        await says(page, NO_PART)
        await expect(page.locator("#email")).to_have_value(stranger)
        await sign_in(page, town, voter.account.email)
        await expect(page.locator(".winner")).to_contain_text("Apple")

    await publish(town, election, "listed")
    async with pages.at("/") as page:
        await expect(page.locator(".example .winner")).to_contain_text("Apple")
        await look(page, "readers-home")
        await page.get_by_role("link", name="Harbour fees").click()
        await page.get_by_role("link", name="Check this result").click()
        await page.get_by_role("button", name="Check everything").click()
        await says(page, "Everything is right")


async def test_a_letter_opens_the_page_of_its_own_vote_and_leads_there_from_another(pages):
    coded, other = await Coded.opened(pages.town), await Coded.opened(pages.town)
    code = code_of(coded, 0)
    async with pages.at(f"/e/#{b64(other.id)}", "phone") as page:
        await page.fill("#voting-code", code)
        await page.get_by_role("button", name="Continue").click()
        async with page.expect_event("load"):
            await page.locator(f"main a[href='#{b64(coded.id)}']").click()
        await page.fill("#voting-code", code)
        await page.get_by_role("button", name="Continue").click()
        await says(page, "Which fruit?")


async def test_a_meeting_and_its_projector_turn_a_stranger_away_until_it_is_published(pages):
    town = pages.town
    member, stranger = addresses(town, "member", "stranger")
    chair, meeting = await called(town, f"{member},Ann")
    await chair.begin()
    for name, path in (("meeting", "/vote/"), ("projector", "/meeting/screen/")):
        async with pages.at(f"{path}#{meeting}", "phone") as page:
            await sign_in(page, town, stranger)
            await says(page, "You are not on the list of members", f"readers-{name}-stranger")
            assert "co-operative" not in await page.content()
            await sign_in(page, town, member)
            await says(page, "General meeting of the co-operative")
            assert await page.evaluate("'login' in sessionStorage") == (name == "meeting")

    await publish(town, chair.meeting)
    async with pages.at(f"/meeting/screen/#{meeting}") as wall:
        await says(wall, "General meeting of the co-operative")


async def test_the_checker_the_trustees_page_and_the_nominations_ask_for_another_address(pages):
    town = pages.town
    voter, stranger = addresses(town, "voter", "stranger")
    election, _ = await open_mixnet(town, [voter], n=1)
    society = await Society().begin(town, {"title": "Chair"})
    async with pages.at(f"/test/#{b64(election)}", "phone") as page:
        await sign_in(page, town, stranger)
        await says(page, NO_PART, "readers-checker-stranger")
        await page.goto(f"{pages.url}/trustee/#{b64(election)}")
        await says(page, f"{stranger} is not a trustee", "readers-trustee-stranger")
        await page.goto(f"{pages.url}/nominate/#{society.id}")
        await says(page, NO_PART, "readers-nominations-stranger")
        assert society.title not in await page.content()
        await sign_in(page, town, next(iter(society.emails.values())))
        await says(page, society.title)
        await page.goto(f"{pages.url}/test/#{b64(election)}")
        await says(page, NO_PART)
        await sign_in(page, town, voter)
        await says(page, "Scan the QR code")
