"""A server that keeps its log for members: strangers see no election, and members do all that they do elsewhere."""

import asyncio
from collections.abc import Iterator
from pathlib import Path

import pytest
from click.testing import CliRunner, Result
from playwright.async_api import expect

from ballot.cli import main
from ballot.ledger.format.base64url import b64
from ballot.schemes.blind.client import board
from tests.support.town import PASSWORD, Town, running_town
from tests.web.shots import MISSING, PROGRAM, browser, device
from tests.web.test_signin import sign_in

pytestmark = pytest.mark.cluster


@pytest.fixture(scope="module")
def club() -> Iterator[Town]:
    yield from running_town(nodes=1, BALLOT_MEMBERS_ONLY="1")


async def replay(club: Town, monkeypatch: pytest.MonkeyPatch, *words: str) -> Result:
    loop = asyncio.get_running_loop()

    def mailed(email: str) -> str:
        return asyncio.run_coroutine_threadsafe(club.postbox.code(email), loop).result()

    monkeypatch.setattr("ballot.replay.reading.ask_code", mailed)
    return await asyncio.to_thread(CliRunner().invoke, main, ["replay", *words])


async def test_members_vote_and_audit_and_strangers_see_nothing(
    club: Town, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    voter, removed, stranger = await club.voter(), await club.account(), await club.account()
    election = await club.open_for([voter.account.email], audience="everyone")
    await club.vote(voter, await voter.fetch_election(election))
    await club.counted(election)
    assert len(await board.download(club.organiser_account.api, election)) == 1
    draft = await club.draft([])
    await club.organiser.upload_roll(draft, [removed.email])
    assert (await club.ask("GET", "/api/ledger/entries", removed)).status == 200
    roll = f"/api/elections/{b64(draft)}/roll"
    [line] = (await club.ask("GET", roll, club.organiser_account)).json["voters"]
    await club.organiser_account.api.ask("DELETE", f"{roll}/{line['id']}")

    shown = [f"/api/elections/{b64(election)}{part}" for part in ("", "/results", "/turnout", "/board", "/ballots")]
    shown += [f"/api/ledger/{part}" for part in ("entries", "entries?from=1&to=9", "entry?index=9", "export")]
    shown += ["/api/ledger/events", "/api/ledger/events/9"]
    for path in [*shown, f"/api/ledger/entries?from={voter.account.api.index}&to={voter.account.api.index}"]:
        told = [await club.ask("GET", path, who) for who in (None, stranger, removed, voter.account)]
        assert [one.status for one in told] == [401, 403, 403, 200], path
        assert "public" not in told[-1].headers["Cache-Control"]
    assert (await club.ask("GET", f"/api/elections/{b64(election)}/events")).status == 401
    assert (await club.ask("GET", "/api/ledger/events", stranger, Accept="text/event-stream")).status == 403
    for who in (None, stranger):
        assert (await club.ask("GET", "/api/elections", who)).json["elections"] == []
    for part in ("checkpoint", "members", "entries?from=1&to=1"):
        assert (await club.ask("GET", f"/api/ledger/{part}")).status == 200

    url, file = club.cluster.nodes[0].url, str(tmp_path / "club.ballots")
    refused = await replay(club, monkeypatch, "export", url, file)
    assert refused.exit_code == 3 and "--email" in refused.output
    for words in (("export", url, file), ("audit", url, "--workers", "1"), ("log", url), ("show", url, "9")):
        done = await replay(club, monkeypatch, *words, "--email", voter.account.email)
        assert done.exit_code == 0, done.output


@pytest.mark.skipif(PROGRAM is None, reason=MISSING)
async def test_a_member_signs_in_to_see_the_ballot_and_to_check_the_result(club: Town) -> None:
    voter, url = await club.voter(), club.cluster.nodes[0].url
    election = await club.open_for([voter.account.email], audience="everyone")
    async with browser() as chromium:
        async with device(chromium, "phone", f"{url}/vote/#{b64(election)}") as page:
            await sign_in(page, club, voter.account.email)
            await expect(page.get_by_text("Which fruit?")).to_be_visible()
        async with device(chromium, "desktop", f"{url}/manage/#{b64(election)}/results") as console:
            await sign_in(console, club, club.organiser_account.email)
            await console.locator("#password").fill(PASSWORD)
            await console.get_by_role("button", name="Continue").click()
            await expect(console.get_by_role("button", name="Sign out")).to_be_visible()
            await club.vote(voter, await voter.fetch_election(election))
            await club.counted(election)
            await expect(console.locator(".winner").first).to_contain_text("Apple")
        async with device(chromium, "phone", f"{url}/check/#{b64(election)}") as page:
            await page.get_by_role("button", name="Check everything").click()
            await expect(page.get_by_text("only to members")).to_be_visible()
            await sign_in(page, club, voter.account.email)
            await expect(page.locator(".levels .passed")).to_have_count(5)
