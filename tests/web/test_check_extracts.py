"""The check page, the ledger's page and the console's downloads on a server that gives each reader an extract."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from tests.support.auditing import audited
from tests.support.exporting import as_bytes
from tests.support.extracts import FOREIGN, beside_another, extract_of, with_labels, withholding
from tests.support.in_process import InProcessCluster
from tests.support.ledgers import scrubbed_town
from tests.support.pages.booth import sign_in
from tests.support.pages.links import picture
from tests.support.town import PASSWORD
from tests.web.result import result_action
from tests.web.shots import MISSING, PROGRAM, browser, device
from tests.world.election import ELECTION, election_log

pytestmark = [pytest.mark.cluster, pytest.mark.skipif(PROGRAM is None, reason=MISSING)]

EXTRACT = "You checked an extract"


@pytest.fixture(scope="module")
def club():
    yield from scrubbed_town(InProcessCluster, nodes=1, BALLOT_MEMBERS_ONLY="1")


async def counted_election(club, title):
    voter = await club.voter()
    election = await club.open_for([voter.account.email], title=title)
    await club.vote(voter, await voter.fetch_election(election))
    await club.counted(election)
    return voter.account.email, b64(election)


async def pictures(page, name):
    for screen, width in (("desktop", 1280), ("phone", 390)):
        await page.set_viewport_size({"width": width, "height": 800})
        await picture(page, f"{name}-{screen}")


async def sign_in_with_password(page, club, email):
    await sign_in(page, club, email)
    await page.locator("#password").fill(PASSWORD)
    await page.get_by_role("button", name="Continue").click()


async def test_a_voter_checks_her_extract_and_an_admin_the_whole_log(club):
    voter, election = await counted_election(club, "Harbour fees")
    stranger, _ = await counted_election(club, "The board's secret")
    admin, url = await club.account(password=True), club.cluster.nodes[0].url
    await club.cluster.grant(admin.email, "admin")
    async with browser() as chromium, device(chromium, "phone", f"{url}/check/#{election}") as page:
        await page.get_by_role("button", name="Check everything").click()
        await expect(page.get_by_text("own people can read")).to_be_visible()
        await sign_in(page, club, stranger)
        await expect(page.get_by_text("no part in this vote")).to_be_visible()
        await pictures(page, "check-stranger")
        await sign_in(page, club, voter)
        await expect(page.locator(".levels .passed")).to_have_count(5)
        await expect(page.get_by_text(EXTRACT)).to_be_visible()
        await pictures(page, "check-extract")

        await page.get_by_role("button", name="Check all that I may read").click()
        await page.get_by_role("button", name="as an admin").click()
        await sign_in(page, club, stranger)
        await expect(page.get_by_text("You cannot do this")).to_be_visible()
        await pictures(page, "check-admin")
        await sign_in_with_password(page, club, admin.email)
        await expect(page.get_by_text(EXTRACT)).to_have_count(0)
        await expect(page.locator(".levels .passed")).to_have_count(5)
        await expect(page.get_by_text(EXTRACT)).to_have_count(0)


async def test_an_admin_who_is_refused_as_a_voter_checks_as_an_admin(club):
    _, election = await counted_election(club, "The board's secret")
    admin, url = await club.account(password=True), club.cluster.nodes[0].url
    await club.cluster.grant(admin.email, "admin")
    async with browser() as chromium, device(chromium, "phone", f"{url}/check/#{election}") as page:
        await page.get_by_role("button", name="Check everything").click()
        await sign_in(page, club, admin.email)
        await expect(page.get_by_text("no part in this vote")).to_be_visible()
        await pictures(page, "check-refused-admin")
        await page.get_by_role("button", name="as an admin").click()
        await sign_in_with_password(page, club, admin.email)
        await expect(page.locator(".levels .passed")).to_have_count(5)


async def test_the_ledger_shows_a_voter_her_own_events_and_verifies_them_across_the_gaps(club):
    await counted_election(club, "The board's secret")
    voter, _ = await counted_election(club, "Harbour fees")
    stranger = await club.account()
    async with browser() as chromium, device(chromium, "phone", f"{club.cluster.nodes[0].url}/log/") as page:
        await sign_in(page, club, stranger.email)
        await expect(page.get_by_text("no part in any vote")).to_be_visible()
        await expect(page.locator("#email")).to_be_editable()
        await pictures(page, "log-stranger")
        await sign_in(page, club, voter)
        await expect(page.get_by_text("the numbers have gaps")).to_be_visible()
        await expect(page.locator("[data-kind=TallyPublished]")).to_contain_text("Verified")
        await expect(page.locator(".tag.bad")).to_have_count(0)
        await pictures(page, "log-extract")


async def test_an_admin_downloads_the_whole_log_in_the_console(club):
    _, election = await counted_election(club, "Harbour fees")
    email, url = club.organiser_account.email, club.cluster.nodes[0].url
    await club.cluster.grant(email, "admin")
    async with browser() as chromium, device(chromium, "desktop", f"{url}/manage/#{election}/results") as page:
        await sign_in_with_password(page, club, email)
        await result_action(page, "Download figures or pictures")
        await pictures(page, "console-downloads")
        async with page.expect_download() as download:
            await page.get_by_role("button", name="The whole record").click()
        report = audited((await (await download.value).path()).read_bytes())
    assert report.passed and not report.withheld


async def test_a_file_gets_no_pass_if_it_is_incomplete_or_withholds_the_election(club, tmp_path):
    log = election_log()
    older, foreign_index = beside_another(log), len(log.entries) + 1
    (incomplete := tmp_path / "incomplete.ballots").write_bytes(as_bytes(withholding(older, foreign_index)))
    (empty := tmp_path / "empty.ballots").write_bytes(as_bytes(extract_of(with_labels(older), FOREIGN)))
    address = f"{club.cluster.nodes[0].url}/check/#{b64(ELECTION)}"
    async with browser() as chromium, device(chromium, "phone", address) as page:
        await page.set_input_files("input[type=file]", incomplete)
        await expect(page.get_by_text("The check is incomplete")).to_be_visible()
        await expect(page.get_by_role("button", name="as an admin")).to_be_visible()
        await expect(page.get_by_text("City election").first).to_be_visible()
        await pictures(page, "check-incomplete")
        await page.set_input_files("input[type=file]", empty)
        await expect(page.get_by_text("This record withholds the election")).to_be_visible()
