"""A voter's browser before and after `ballot node recover`, on a cluster that has really lost two of three nodes."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.async_api import BrowserContext, Page, expect

from ballot.client.trust import UnconfirmedRecovery
from ballot.client.wallet import MemoryStore
from ballot.http.pages.single_file import single_file
from ballot.http.pages.static import FOLDER
from ballot.ledger.format.base64url import b64
from ballot.ledger.format.checkpoint import read_note
from tests.stories.people import look, says
from tests.support.ledgers import operate, take_away
from tests.support.town import FAILOVER, Town, running_town
from tests.support.waiting import until
from tests.web.polls import Polls, cast, choose
from tests.web.shots import MISSING, PROGRAM, browser

pytestmark = [pytest.mark.cluster, pytest.mark.skipif(PROGRAM is None, reason=MISSING)]

REFUSAL = "This page has no confirmation of that from the operator"
NOTICE = "restored from a single server"
LIBRARY_VOTE = """async ([id, email, accepted]) => {
  const { Ballot } = await importAsPage("protocol/client.mjs");
  const ballot = new Ballot(location.origin, { acceptedRecoveries: [accepted] });
  await ballot.signIn(email, () => mailedCode(email));
  return (await ballot.vote(id, [[0], [0]])).servers;
}"""


@pytest.fixture(scope="module")
def town() -> Iterator[Town]:
    yield from running_town(**FAILOVER)


async def vote(page: Page, receipt: Path) -> None:
    await choose(page)
    await cast(page)
    async with page.expect_download() as download:
        await page.tap("text=Save my receipt")
        await page.tap("text=Save the file")
    await (await download.value).save_as(receipt)
    await page.close()


async def vote_without_the_survivor(polls: Polls, phone: BrowserContext, receipt: Path) -> None:
    """Leaves the browser with a checkpoint that only the two other nodes have."""
    page = await polls.enter(phone)
    await polls.town.all_applied()
    polls.town.cluster.nodes[0].kill_ledger()
    await page.route(f"{polls.url}/api/**", lambda route: route.abort())
    await polls.town.leader()
    await vote(page, receipt)


async def recover(town: Town) -> str:
    """Starts the first node alone, and returns the value that the command tells its operator to set."""
    survivor, *lost = town.cluster.nodes
    for node in lost:
        node.kill()
        take_away(town.cluster, node)
    [accepted] = re.findall(r"BALLOT_ACCEPT_RECOVERY=(\w+)", await operate(survivor, "recover", "--yes"))
    survivor.start_ledger()
    await until(survivor.is_ready)
    return accepted


async def accept(town: Town, accepted: str) -> None:
    [survivor] = town.cluster.nodes
    survivor.stop_http()
    survivor.environment |= {"BALLOT_ACCEPT_RECOVERY": accepted, "BALLOT_PUBLIC_URLS": f"1={survivor.url}"}
    survivor.start_http()
    await until(survivor.is_ready)


async def python_client_goes_on(town: Town, store: MemoryStore, accepted: str) -> None:
    log = town.log(store=store)

    async def recovered_note() -> bytes:
        note = (await town.ask("GET", "/api/ledger/checkpoint")).body
        return note if read_note(note).size >= (await town.status(1)).members_since else b""

    await until(recovered_note)
    note = await recovered_note()
    with pytest.raises(UnconfirmedRecovery):
        await log.believe(note)
    log.trust.accept_recovery(bytes.fromhex(accepted))
    assert await log.believe(note) == log.trust.newest


async def is_refused(polls: Polls, phone: BrowserContext) -> None:
    page = await polls.sign_in(phone, "phone20@example.org")
    await says(page, REFUSAL)
    await look(page, "recovery-refused")
    await page.goto(f"{polls.url}/log/")
    await expect(page.locator("main > .notice")).to_contain_text(REFUSAL)
    await expect(page.locator(".agreement .notice")).to_contain_text(REFUSAL)
    await look(page, "recovery-log-refused")
    await page.close()


async def checks_receipts(page: Page, url: str, folder: Path) -> None:
    await page.goto(f"{url}/check/")
    for name, verdict in (("kept", "is recorded"), ("lost", "is missing"), ("later", "is recorded")):
        await page.set_input_files("input[type=file]", folder / name)
        await says(page, f"Your ballot {verdict}", "restored after a loss")
    await expect(page.locator("main .notice").first).to_contain_text("but votes may be missing")
    await look(page, "recovery-check")


@pytest.mark.extended
async def test_a_browser_votes_again_once_the_operator_accepts_the_recovery(town: Town, tmp_path: Path) -> None:
    async with browser() as chromium:
        earlier = Polls(town, chromium)
        later = Polls(town, chromium)
        await earlier.open()
        async with earlier.phone() as phone, earlier.phone() as other_phone:
            await vote(await earlier.enter(other_phone), tmp_path / "kept")
            await vote_without_the_survivor(earlier, phone, tmp_path / "lost")
            store = MemoryStore()
            await town.log(1, store).believe((await town.ask("GET", "/api/ledger/checkpoint", node=1)).body)
            accepted = await recover(town)
            await python_client_goes_on(town, store, accepted)
            await later.open()
            await is_refused(later, phone)
            await accept(town, accepted)

            await vote(await later.enter(phone, "phone20@example.org"), tmp_path / "later")
            for polls, heading in ((later, "Your vote is recorded"), (earlier, "Your ballot is not recorded")):
                page = await phone.new_page()
                await page.goto(polls.booth)
                await says(page, heading)
                assert NOTICE in await page.inner_text("footer")
            await look(page, "recovery-earlier-vote")
            await checks_receipts(page, later.url, tmp_path)
            await page.goto(f"{later.url}/log/")
            await page.wait_for_selector(".agreement .notice.good")
            await page.wait_for_selector("text=✓ Verified")
            await page.close()

            page = await other_phone.new_page()
            await page.expose_function("mailedCode", lambda email: town.postbox.code(email))
            await page.goto(f"{later.url}/not-found/")
            assert await page.evaluate(LIBRARY_VOTE, [b64(later.id), "phone21@example.org", accepted]) == 1

            file = tmp_path / "vote.html"
            file.write_bytes(single_file(FOLDER, "vote", [later.url], [bytes.fromhex(accepted)]))
            page = await later.enter(other_phone, url=later.booth.replace(f"{later.url}/vote/", file.as_uri()))
            await choose(page)
            await cast(page)
