"""Voters in a mix-net election: the booth, a letter, a meeting, and the check afterwards."""

from pathlib import Path

import pytest
from playwright.async_api import Route, expect

from ballot.ledger.format.base64url import b64
from ballot.schemes.mixnet.client.trustee import MixTrustee
from tests.support.coded import Coded
from tests.support.mix_town import count_mixnet, invite_trustees, make_keys
from tests.support.pages.booth import give, vote
from tests.support.pages.letters import code_of, link_of, short_id, typed
from tests.support.pages.phones import RECORDED, arrive, called, look, motion, sign_in
from tests.support.pages.public import DROP, made
from tests.support.town import FRUIT, Town
from tests.web.polls import HARBOUR, Polls, choose, recorded
from tests.web.shots import Pages

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

BALLOTS = "**/mixnet/ballot"


async def sole_trustee(town: Town, scope: bytes) -> MixTrustee:
    [trustee] = await invite_trustees(town, scope, 1)
    await make_keys(town, [trustee])
    return trustee


@pytest.mark.extended
async def test_a_phone_that_dies_at_cast_loses_nothing_and_its_receipt_is_checked(pages: Pages) -> None:
    town, polls = pages.town, Polls(pages.town, pages.chromium)
    ann, bob = "ann@mixnet.example", "bob@mixnet.example"
    polls.id = await town.organiser.draft("Spring meeting", [FRUIT, HARBOUR], scheme="mixnet", audience="everyone")
    await town.organiser.upload_roll(polls.id, {ann: 1, bob: 3})
    trustee = await sole_trustee(town, polls.id)
    await town.organiser.open(polls.id)
    await town.caught_up()
    requests: list[str] = []

    async def lose_the_answer(route: Route) -> None:
        await route.fetch()
        await route.abort()

    async with polls.phone() as bobs:
        bobs.on("request", lambda request: requests.append(f"{request.method} {request.url}"))
        page = await polls.enter(bobs, bob)
        await choose(page, "Banana")
        await look(page, "mixnet-review")
        before = len(requests)
        await bobs.route(BALLOTS, lose_the_answer)
        await page.tap("text=Cast my vote")
        await page.wait_for_selector("text=safe on this device")
        await page.close()
        await bobs.unroute(BALLOTS)
        assert {line.rpartition("/")[2] for line in requests[before:] if line.startswith("POST")} == {"ballot"}
        assert not [line for line in requests if "blind/voter" in line or "noble-curves" in line]
        async with polls.phone() as second:
            await (await polls.sign_in(second, bob)).wait_for_selector("text=You have already voted")
        await count_mixnet(town, polls.id, [trustee])

        page = await polls.sign_in(bobs, bob)
        await recorded(page)
        await look(page, "mixnet-recorded")
        async with page.expect_download() as saving:
            await page.tap("text=Save my receipt")
        receipt = (await (await saving.value).path()).read_text()
        await page.reload()
        await page.tap("text=Check my ballot")
        await page.wait_for_selector(".notice.good:has-text('Your ballot was counted')")
        await look(page, "mixnet-counted")

    async with pages.at(f"/check/#{b64(polls.id)}") as page:
        await page.locator(".drop").evaluate(DROP, receipt)
        await page.wait_for_selector("text=Your ballot is published and was counted")
        await expect(page.locator(".levels .passed")).to_have_count(5)
        await expect(page.locator(".winner").first).to_contain_text("Banana")
        await expect(page.locator(".limits")).to_contain_text("A receipt does not show the vote")
        await page.click(".trust summary")
        await expect(page.locator(".trust")).to_contain_text("The trustees (1 of 1), together with a server")
        await look(page, "mixnet-check")


async def test_codes_sign_a_proxy_and_its_ballot_also_on_the_page_in_one_file(pages: Pages, tmp_path: Path) -> None:
    election = await Coded.drafted(pages.town, scheme="mixnet", proxies=1)
    await sole_trustee(pages.town, election.id)
    await election.open()
    member, holder, _ = map(b64, election.voters)
    async with pages.at(link_of(election, 0), "phone") as phone:
        await phone.wait_for_selector("#question-0")
        await give(phone, holder)
        await phone.wait_for_selector("text=You have given your proxy")
    _, file = made(tmp_path, "vote", pages.url)
    async with pages.at(f"{file.as_uri()}#{b64(election.id)}", "phone") as phone:
        await typed(phone, code_of(election, 1))
        await phone.tap(f"text=As proxy for {short_id(member)}")
        await vote(phone, "Banana")
        await recorded(phone)
    assert await pages.town.cast_count(election.id) == 1
    assert (await election.ask("GET"))["proxies_used"] == 1


async def test_in_a_meeting_one_key_serves_each_vote_and_a_holder_has_two_ballots(pages: Pages) -> None:
    town, di, ed = pages.town, "di@mixnet.example", "ed@mixnet.example"
    chair, meeting = await called(town, f"{di},Di;{ed},Ed", proxies=1, scheme="mixnet")
    await sole_trustee(town, chair.meeting)
    await town.organiser.proxies(chair.meeting).record(ed, di)
    first, second = [await chair.add_vote(motion(text)) for text in ("Approve the accounts?", "Raise the fee?")]
    await chair.begin()
    async with pages.at(f"/meeting/#{meeting}", "phone") as phone:
        await sign_in(town, phone, di)
        await arrive(phone)
        await town.organiser.open(first)
        for whose in ("Your own vote", "As proxy for Ed"):
            await phone.wait_for_selector(f".whose:has-text('{whose}')")
            await vote(phone, "Yes")
        await expect(phone.locator(RECORDED)).to_have_count(2)
        await look(phone, "mixnet-meeting")
        await town.organiser.cancel(first)
        await town.organiser.open(second)
        await vote(phone, "No")
        await expect(phone.locator(".below").last).to_contain_text("✓ Your own vote")
    assert [await town.cast_count(election) for election in (first, second)] == [2, 1]
    await town.organiser.cancel(second)
