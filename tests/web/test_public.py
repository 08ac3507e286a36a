"""The pages for everybody, on a real cluster in a real browser: an election, its result, the check, the servers."""

import asyncio
import json
from pathlib import Path

import pytest
from playwright.async_api import expect

from ballot.client.wallet import encode_secrets
from ballot.ledger.format.base64url import b64
from ballot.voting.definitions.question import Question
from tests.support.attacks import ATTACKS
from tests.support.attacks.attested import BOARD, attested_log, only
from tests.support.exporting import as_bytes
from tests.support.pages.public import DROP, fits_in_both_colour_schemes
from tests.support.town import Town
from tests.web.serve import file_at
from tests.web.shots import OF_2022, SIZES, SMALL, Pages, flaws
from tests.world.coded import coded_log
from tests.world.election import election_log

pytestmark = pytest.mark.cluster

PEOPLE = ["Ada Lovelace", "Grace Hopper", "Katherine Johnson", "Dorothy Vaughan"]
BALLOTS = [([0, 2], 31), ([1, 2], 29), ([2, 1], 21), ([3, 2], 12), ([3], 5), ([], 2)]
"""Answers and how much each weighs: few ballots, and yet rounds with something in them."""
WINNER = "Round 3 \N{EN DASH} Katherine Johnson wins against Ada Lovelace, by 62 to 31 shares."
ABOUT = {
    "audience": "listed",
    "organised_by": "Riverside Sailing Club",
    "contact": "secretary@riverside.example",
    "description": "The chair leads the club for two years.\nThe count begins when the vote has closed.",
}


@pytest.fixture(scope="module")
def held(town: Town) -> tuple[str, bytes]:
    """An election that every node counted, by the id in its address; and what its first voter keeps."""
    return town.run(hold(town))


async def hold(town: Town) -> tuple[str, bytes]:
    voters = [await town.voter() for _ in BALLOTS]
    roll = {voter.account.email: weight for voter, (_, weight) in zip(voters, BALLOTS, strict=True)}
    question = Question("Who shall chair the club?", "irv", PEOPLE, 4)
    absent = {f"absent{weight}.{number}@example.org": weight for weight in roll.values() for number in range(4)}
    election = await town.open_for(roll | absent, [question], "Board election 2027", **ABOUT)
    for voter, (answer, _) in zip(voters, BALLOTS, strict=True):
        opened = await voter.fetch_election(election)
        await town.vote(voter, opened, answer)
    kept = voters[0].secrets(opened)
    assert kept is not None
    await town.organiser.close(election)
    await town.attested(election)
    return b64(election), encode_secrets(kept)


async def test_the_loser_s_supporters_see_the_result_count_again_by_keyboard_and_find_their_own_ballot(
    pages: Pages, held: tuple[str, bytes]
) -> None:
    election, receipt = held
    worker = OF_2022 + file_at("check/worker.mjs").read_text()
    async with pages.at(f"/e/#{election}", "phone", **SMALL) as page:
        await page.context.route("**/worker.mjs", lambda to: to.fulfill(body=worker, content_type="text/javascript"))
        await expect(page.locator(".winner")).to_have_text(WINNER)
        await expect(page.locator(".result ~ p > a", has_text="Check this result")).to_be_visible()
        await expect(page.locator("main > .notice, .about .lead, .turnout svg")).to_have_count(0)
        await expect(page.get_by_text("6 of 30 voters have voted")).to_be_visible()
        await fits_in_both_colour_schemes(page)
        await page.get_by_role("link", name="Check this result").press("Enter")
        await page.get_by_role("button", name="Check everything").wait_for()
        await fits_in_both_colour_schemes(page)
        await page.get_by_role("button", name="Check everything").press("Enter")
        await expect(page.get_by_text("Everything is right")).to_be_visible()
        await expect(page.locator(".limits")).to_contain_text("That the list of voters is right")
        await expect(page.locator(".trust")).to_contain_text("Whoever runs any one server")
        await expect(page.locator(".levels .passed")).to_have_count(5)
        await expect(page.locator(".winner")).to_have_text(WINNER)
        await expect(page.locator("footer")).to_contain_text(ABOUT["contact"])
        await page.locator(".drop").evaluate(DROP, receipt.decode())
        await expect(page.get_by_text("Your ballot is published and was counted")).to_be_visible()
        await fits_in_both_colour_schemes(page)


async def test_a_check_refuses_a_changed_record_and_names_who_added_what_and_who_was_silent(
    pages: Pages, tmp_path: Path
) -> None:
    changed = bytearray(as_bytes(election_log().records()))
    changed[changed.index(b"ElectionOpened") + 200] ^= 1
    void, silent = ATTACKS["an election is drafted twice"].make(election_log()), only(BOARD, 1, 2)(attested_log())
    found = {
        "What to do": bytes(changed),
        ", added by server 1": as_bytes(void),
        "Server 3 did not confirm every step.": as_bytes(silent),
    }
    async with pages.at("/check/") as page:
        for said, record in found.items():
            (tmp_path / "record").write_bytes(record)
            await page.set_input_files("input[type=file]", tmp_path / "record")
            await expect(page.get_by_text(said).first).to_be_attached()
            assert await flaws(page) == []


async def test_a_check_says_whom_an_election_had_to_trust_and_compares_the_organisers_key(
    pages: Pages, tmp_path: Path
) -> None:
    known = coded_log().fingerprint.hex(" ", 2).upper()
    async with pages.at("/check/", "phone") as page:
        for way, absent, is_known in (("mail", "any one server", False), ("code", "Whoever made the codes.", True)):
            (tmp_path / way).write_bytes(as_bytes(coded_log(way).records()))
            await page.set_input_files("input[type=file]", tmp_path / way)
            trust = page.locator(".trust")
            await expect(trust.locator("dd").first).to_contain_text(absent)
            await expect(trust).to_contain_text("Codes replaced after the opening: 1. Added: 1.")
            await page.fill("#fingerprint", known[:-1])
            await expect(trust).to_contain_text("Nobody has confirmed")
            await page.fill("#fingerprint", known)
            await expect(trust).to_contain_text("The key is the organiser" if is_known else "has another key")
            assert await flaws(page) == []


@pytest.mark.usefixtures("held")
async def test_a_newcomer_sees_a_result_finds_codes_in_the_mailbox_and_signs_out_again(pages: Pages) -> None:
    async with pages.at("/", "phone", **SMALL) as page:
        await page.wait_for_selector(".winner")
        await fits_in_both_colour_schemes(page)
        await page.click("a[href='#invited']")
        await page.fill("#email", "newcomer@example.org")
        await page.press("#email", "Enter")
        await page.wait_for_selector("#code")
        async with page.context.expect_page() as other:
            await page.evaluate("open('/mail/')")
        mailbox = await other.value
        mail = mailbox.locator(".mail", has_text="newcomer@example.org")
        await page.fill("#code", await mail.locator(".code").inner_text())
        await fits_in_both_colour_schemes(mailbox)
        await mailbox.close()
        await page.press("#code", "Enter")
        await expect(page.get_by_text("No elections for this address")).to_be_visible()
        await page.get_by_role("button", name="Sign out").click()
        await expect(page.locator("#email")).to_be_visible()


async def test_whoever_runs_the_cluster_sees_which_server_is_away_and_what_to_do(pages: Pages) -> None:
    town = pages.town
    body = {"token": town.first_organisers_link(), "email": "operator@example.org"}
    login = (await town.ask("POST", "/api/local/organiser", body=body)).json
    kept = {"access": login["access_token"], "refresh": login["refresh_token"], "user": login["user"], "until": 1e15}
    signed_in = f"sessionStorage.login ??= {json.dumps(json.dumps(kept))}"
    async with pages.at("/log/", "phone", script=signed_in, **SMALL) as page:
        await page.wait_for_selector(".notice.good")
        await fits_in_both_colour_schemes(page)
        await page.set_viewport_size(SIZES["desktop"]["viewport"])
        await page.goto(f"{pages.url}/ops/")
        await expect(page.get_by_text("All is well")).to_be_visible()
        await fits_in_both_colour_schemes(page)
        town.cluster.nodes[2].stop_http()
        try:
            await expect(page.get_by_text("Server 3 does not answer")).to_be_visible()
            await page.goto(f"{pages.url}/log/")
            await expect(page.get_by_text("1 server does not answer. The others show the same record.")).to_be_visible()
        finally:
            town.cluster.nodes[2].start_http()
            await asyncio.to_thread(town.cluster.wait_ready)
