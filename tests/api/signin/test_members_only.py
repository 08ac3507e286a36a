"""A server that keeps its log for members: strangers get none of it, and members do all that they do elsewhere."""

import asyncio
from collections.abc import Iterator
from pathlib import Path

import pytest
from click.testing import CliRunner, Result
from playwright.async_api import expect

from ballot.cli import main
from ballot.client.corrections import corrected_anonymously
from ballot.ledger.format.base64url import b64
from ballot.schemes.blind.client import board
from ballot.voting import codes
from tests.support.coded import Coded, in_days, signed_in
from tests.support.in_process import InProcessCluster
from tests.support.ledgers import scrubbed_town
from tests.support.links import link_login, mailed_link
from tests.support.pages.booth import sign_in
from tests.support.pages.links import picture
from tests.support.town import PASSWORD, Town, refusal
from tests.web.shots import MISSING, PROGRAM, browser, device

pytestmark = pytest.mark.cluster


@pytest.fixture(scope="module")
def club() -> Iterator[Town]:
    yield from scrubbed_town(InProcessCluster, nodes=1, BALLOT_MEMBERS_ONLY="1")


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
    election = await club.open_for([voter.account.email])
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
    index = (await club.organiser.election(election))["opened_at"]
    shown += [f"/api/ledger/{part}" for part in ("entries", "entries?from=1&to=9", f"entry?index={index}", "export")]
    shown += ["/api/ledger/events", f"/api/ledger/events/{index}"]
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
    for words in (("export", url, file), ("audit", url, "--workers", "1"), ("log", url), ("show", url, str(index))):
        done = await replay(club, monkeypatch, *words, "--email", voter.account.email)
        assert done.exit_code == 0, done.output


@pytest.mark.skipif(PROGRAM is None, reason=MISSING)
async def test_a_member_signs_in_to_see_the_ballot_and_to_check_the_result(club: Town) -> None:
    voter, url = await club.voter(), club.cluster.nodes[0].url
    election = await club.open_for([voter.account.email])
    async with browser() as chromium:
        async with device(chromium, "phone", f"{url}/vote/#{b64(election)}") as page:
            await sign_in(page, club, voter.account.email)
            await expect(page.get_by_text("Which fruit?")).to_be_visible()
        async with device(chromium, "desktop", f"{url}/manage/#{b64(election)}/results") as console:
            await sign_in(console, club, club.organiser_account.email)
            await console.locator("#password").fill(PASSWORD)
            await console.get_by_role("button", name="Continue").click()
            await expect(console.locator("#sign-out")).to_be_attached()
            await club.vote(voter, await voter.fetch_election(election))
            await club.counted(election)
            await expect(console.locator(".winner").first).to_contain_text("Apple")
            chair = await club.organiser.call_meeting("General meeting")
            projector = await console.context.new_page()
            await projector.goto(f"{url}/meeting/screen/#{b64(chair.meeting)}")
            await expect(projector.locator(".wall h1")).to_contain_text("General meeting")
        async with device(chromium, "phone", f"{url}/check/#{b64(election)}") as page:
            await page.get_by_role("button", name="Check everything").click()
            await expect(page.get_by_text("own people can read")).to_be_visible()
            await sign_in(page, club, voter.account.email)
            await expect(page.locator(".levels .passed")).to_have_count(5)
        async with device(chromium, "phone", f"{url}/log/#{b64(election)}") as page:
            await expect(page.get_by_text("Sign in as a member")).to_be_visible()
            await picture(page, "members-log")
            await sign_in(page, club, voter.account.email)
            await expect(page.locator("[data-kind=TallyPublished]")).to_contain_text("Verified")


@pytest.mark.skipif(PROGRAM is None, reason=MISSING)
async def test_a_link_a_receipt_and_a_letter_work_and_a_dead_link_shows_nobodys_receipt(club: Town) -> None:
    email = f"linked{next(club.numbers)}@example.org"
    url = club.cluster.nodes[0].url
    election = await club.open_for([email], personal_links=True)
    await club.organiser.mail(election, "invitation")
    link = await mailed_link(club, election, email)
    booth = f"{url}/vote/#{b64(election)}"
    async with browser() as chromium, device(chromium, "phone", booth + link[link.index("/link=") :]) as page:

        async def new_tab(address):
            tab = await page.context.new_page()
            await tab.goto(address)
            return tab

        for target in ("text=Apple", "button.main", "text=Cast my vote"):
            await page.click(target)
        await page.wait_for_selector(".recorded")
        dead = await new_tab(f"{booth}/link={'A' * 43}")
        await expect(dead.locator("#email")).to_be_visible()
        await picture(dead, "dead")
        await dead.reload()
        await sign_in(dead, club, email)
        await dead.wait_for_selector(".recorded")

        await club.counted(election)
        later = await new_tab(booth)
        await later.click("button.main")
        await expect(later.get_by_text("only for members")).to_be_visible()
        await picture(later, "members-receipt")
        await sign_in(later, club, email)
        await expect(later.get_by_text("Apple")).to_be_visible()

        coded = await Coded.opened(club)
        check = await new_tab(f"{url}/check/#{b64(coded.id)}")
        await check.get_by_role("button", name="Check everything").click()
        await expect(check.locator("#email")).to_be_visible()
        await picture(check, "members-check")
        await check.get_by_role("button", name="letter").click()
        await check.fill("#voting-code", codes.make_code(coded.seed, coded.id, coded.voters[0], 1, bytes(32)))
        await check.get_by_role("button", name="Continue").click()
        await expect(check.locator(".levels .passed").first).to_be_visible()


async def test_a_deleted_draft_makes_nobody_a_member_but_an_ended_meeting_does(club: Town) -> None:
    listed, trustee, attendee = [await club.account() for _ in range(3)]
    coded = await Coded.drafted(club, "both", (listed.email,))
    await club.organiser.invite_trustee(coded.id, trustee.email, "Tess")
    held = await club.organiser.call_meeting("Held")
    await club.organiser.upload_roll(held.meeting, [attendee.email])
    dropped = await club.organiser.call_meeting("Dropped", personal_links=True)
    await club.organiser.upload_roll(dropped.meeting, [listed.email])
    await club.organiser.mail(dropped.meeting, "invitation")
    linked = await link_login(club, await mailed_link(club, dropped.meeting, listed.email))
    logins = [
        attendee.api,
        listed.api,
        trustee.api,
        linked.api,
        await signed_in(club, coded.voter_key(coded.voters[0])),
    ]

    async def refusals():
        await club.caught_up()
        return [await refusal(api.ask("GET", "/api/ledger/export/size")) for api in logins]

    assert await refusals() == [""] * 5
    await held.begin()
    await held.end()
    await dropped.end()
    await club.organiser.cancel(coded.id)
    assert await refusals() == ["", *["NotAReader"] * 4]


async def test_a_moved_deadline_is_proven_without_a_login_so_that_a_late_receipt_holds(club: Town) -> None:
    voter = await club.voter()
    election = await club.open_for([voter.account.email], closes_at=in_days(1).isoformat())
    before = await voter.fetch_election(election)
    await club.organiser.show_notice(election, "Bring your card")
    await club.organiser.move_deadline(election, in_days(3))
    await club.caught_up()
    after = await corrected_anonymously(club.log(), before)
    late_us = int(in_days(2).timestamp() * 1e6)
    assert after.takes_ballots_at(late_us) and not before.takes_ballots_at(late_us) and not after.notice


async def test_another_organiser_cannot_find_out_who_is_a_trustee(club: Town) -> None:
    other = await club.account()
    await club.cluster.grant(other.email, "organiser")
    election = await club.draft([])
    await club.organiser.invite_trustee(election, "tess@example.org", "Tess")
    path = f"/api/elections/{b64(election)}/trustees/withdraw"
    for email in ("tess@example.org", "nobody@example.org"):
        assert await refusal(other.api.ask("POST", path, {"email": email})) == "NotOrganiser"
