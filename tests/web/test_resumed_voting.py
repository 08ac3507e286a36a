"""What voters and trustees see while a restore has paused an election, and after it has gone on."""

import json
from contextlib import AsyncExitStack

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from tests.stories.people import look, press, review, says, vote
from tests.stories.trustees import agree_to_count
from tests.support.coded import Coded, in_days
from tests.support.links import mailed_link
from tests.support.mix_town import invite_trustees, make_keys, open_mixnet
from tests.support.pages.booth import sign_in
from tests.support.pages.letters import link_of
from tests.support.pages.trustees import make_key, open_key
from tests.support.restoring import back_up_town, restore_town
from tests.support.town import FRUIT

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]

RECORDED = "Your vote is recorded"
LOST = "Your ballot is not recorded"
PAUSED = "This vote is paused"
WITH_LOGIN = "The server gets your ballot together with your sign-in"
SEND_AGAIN = "Send my ballot again"
SAVE_LOST = "Save the receipt of my lost ballot"
COME_BACK = "document.dispatchEvent(new Event('visibilitychange'))"
START_CLIENT = """async (email) => {
  const { Ballot } = await import("/protocol/client.mjs");
  window.ballot ??= new Ballot(location.origin);
  await ballot.signIn(email, () => mailedCode(email));
}"""
CLIENT_VOTE = "([id, answer]) => ballot.vote(id, [answer]).catch((error) => error.refusal ?? String(error))"


@pytest.fixture
def stack(pages):
    stack = AsyncExitStack()
    yield stack
    pages.town.run(stack.aclose())


def addresses(town, count):
    return [f"{next(town.numbers)}@resumed.example" for _ in range(count)]


async def opened(town, emails, scheme="blind", **settings):
    settings |= {"closes_at": in_days(30).isoformat(), "audience": "everyone"}
    if scheme == "mixnet":
        return (await open_mixnet(town, emails, n=1, **settings))[0]
    return await town.open_for(emails, scheme=scheme, **settings)


async def booth(pages, stack, election, email):
    page = await stack.enter_async_context(pages.at(f"/vote/#{b64(election)}", "phone"))
    await sign_in(page, pages.town, email)
    await page.wait_for_selector("#question-0, .members")
    return page


async def return_to(page):
    """Opens the page in a new tab, which has no login."""
    tab = await page.context.new_page()
    await tab.goto(page.url)
    await page.close()
    return tab


async def saved(page, label):
    async with page.expect_download() as download:
        await press(page, label)
    return json.loads((await (await download.value).path()).read_text())


def requests_of(page):
    paths = []
    page.context.on("request", lambda request: paths.append(request.url.rsplit("/", 1)[-1]))
    return paths


async def counts(town, election):
    """Counts an election in which everybody has voted, so that it need not stay open for a day."""
    await town.counted(election)
    results = await town.organiser.results(election)
    return list(results["tally"]["questions"][0]["rounds"][0]["votes"].values())


async def test_a_kept_ballot_is_recorded_and_a_lost_one_is_sent_again(pages, stack):
    town = pages.town
    emails = addresses(town, 3)
    election = await opened(town, emails)
    kept, lost, marking = [await booth(pages, stack, election, email) for email in emails]
    await vote(kept, ["Apple"])
    backup = await back_up_town(town)
    await vote(lost, ["Banana"])
    await review(marking, ["Banana"])
    await restore_town(town, backup)
    recovered_at = town.organiser_account.api.index

    await press(marking, "Cast my vote")
    await says(marking, PAUSED, "What you marked is kept")
    await look(marking, "paused-marked")
    await lost.evaluate(COME_BACK)
    await says(lost, LOST, "The vote is paused")
    await look(lost, "lost-paused")
    evidence = await saved(lost, SAVE_LOST)
    async with pages.at(f"/vote/#{b64(election)}") as stranger:
        await says(stranger, PAUSED)
        await stranger.goto(f"{pages.url}/e/#{b64(election)}")
        await says(stranger, PAUSED)
        await look(stranger, "paused-election")
        await stranger.goto(f"{pages.url}/#invited")
        await sign_in(stranger, town, emails[0])
        await expect(stranger.locator(".elections .tag")).to_have_text("Paused")
        await look(stranger, "paused-list")

    await town.organiser.resume(election)
    asked = requests_of(kept)
    kept = await return_to(kept)
    await says(kept, RECORDED)
    assert not await kept.locator("main .notice").count()
    # A question about her own entry would show whose it is.
    assert all(f"index={recovered_at}&" in path for path in asked if path.startswith(("inclusion?", "entries?")))

    lost = await return_to(lost)
    await says(lost, LOST, WITH_LOGIN)
    await look(lost, "lost-resumed")
    await press(lost, SEND_AGAIN)
    await sign_in(lost, town, emails[1])
    await says(lost, RECORDED)
    await look(lost, "lost-recorded")
    assert await saved(lost, SAVE_LOST) == evidence

    await press(marking, "Look again")
    await press(marking, "Review")
    await says(marking, "Banana", WITH_LOGIN)
    await look(marking, "resumed-review")
    await press(marking, "Cast my vote")
    await says(marking, RECORDED)
    assert await counts(town, election) == [1, 2, 0]


@pytest.mark.extended
async def test_a_blind_ballot_goes_only_with_its_own_voters_login_and_her_consent(pages, stack):
    town = pages.town
    emails = addresses(town, 6)
    election = await opened(town, emails)
    stranded, unsent, lost, unaware = [await booth(pages, stack, election, email) for email in emails[:4]]
    await seal_without_sending(stranded)
    backup = await back_up_town(town)
    await seal_without_sending(unsent)
    await vote(lost, ["Banana"])
    await review(unaware, ["Apple"])
    await restore_town(town, backup)
    await town.organiser.resume(election)

    asked = requests_of(stranded)
    stranded = await reconnect(stranded)
    await press(stranded, SEND_AGAIN)
    await sign_in(stranded, town, emails[0])
    await says(stranded, "You cannot vote any more. Please tell the organiser")
    await look(stranded, "stranded")
    assert "signed-in-ballot" not in asked

    unsent = await reconnect(unsent)
    await says(unsent, LOST, WITH_LOGIN)
    await press(unsent, SEND_AGAIN)
    await sign_in(unsent, town, emails[1])
    await says(unsent, RECORDED)

    lost = await return_to(lost)
    await press(lost, SEND_AGAIN)
    await sign_in(lost, town, emails[4])
    await says(lost, "Which fruit?")
    lost = await return_to(lost)
    await press(lost, "Somebody else votes now")
    await expect(lost.locator("#email")).to_be_visible()

    await press(unaware, "Cast my vote")
    await press(unaware, "Review")
    await says(unaware, "Apple", WITH_LOGIN)
    assert await town.cast_count(election) == 1

    async with pages.at(f"/vote/#{b64(election)}") as laptop:
        await sign_in(laptop, town, emails[2])
        await vote(laptop, ["Apple"])
    lost = await return_to(lost)
    await press(lost, SEND_AGAIN)
    await sign_in(lost, town, emails[2])
    await says(lost, "If you finished on another device", SAVE_LOST)
    assert await town.cast_count(election) == 2


@pytest.mark.extended
async def test_a_nodes_word_alone_does_not_link_a_ballot_to_its_login(pages, stack):
    [email] = addresses(pages.town, 1)
    phone = await booth(pages, stack, await opened(pages.town, [email]), email)
    asked = requests_of(phone)
    await phone.route("**/api/votes", lambda route: route.fulfill(status=409, json={"refusal": "SignInToCast"}))
    await review(phone, ["Banana"])
    await press(phone, "Cast my vote")
    await press(phone, SEND_AGAIN)
    await says(phone, "only if the organiser resumes")
    assert "signed-in-ballot" not in asked


@pytest.mark.extended
async def test_a_voter_who_returned_on_another_device_is_not_told_to_complain(pages, stack):
    town = pages.town
    [email] = addresses(town, 1)
    election = await opened(town, [email])
    backup = await back_up_town(town)
    phone = await booth(pages, stack, election, email)
    await vote(phone, ["Banana"])
    await restore_town(town, backup)
    await town.organiser.resume(election)
    await vote(await booth(pages, stack, election, email), ["Banana"])
    await phone.reload()
    await says(phone, LOST, "voted again on another device")
    await town.counted(election)
    await phone.reload()
    await says(phone, LOST, "It cannot be sent again", "voted again on another device")

    receipt = json.dumps(await saved(phone, SAVE_LOST)).encode()
    await phone.goto(f"{pages.url}/check/#{b64(election)}")
    await phone.set_input_files("[type=file]", {"name": "receipt.json", "mimeType": "text/plain", "buffer": receipt})
    await says(phone, "Your ballot is missing", "If you voted again after the restore")


async def seal_without_sending(page):
    await page.route("**/api/votes", lambda route: route.abort())
    await review(page, ["Banana"])
    await press(page, "Cast my vote")
    await says(page, "No answer from the server")


async def reconnect(page):
    tab = await return_to(page)
    await says(tab, LOST)
    return tab


@pytest.mark.extended
@pytest.mark.parametrize("scheme", ["blind", "open", "mixnet"])
async def test_a_personal_link_outlasts_two_restores_of_one_backup(pages, stack, scheme):
    town = pages.town
    emails = addresses(town, 6)
    election = await opened(town, emails, scheme, personal_links=True)
    await town.organiser.mail(election, "invitation")
    link = await mailed_link(town, election, emails[0])
    backup = await back_up_town(town)
    phone = await stack.enter_async_context(pages.at(link[link.index("/vote/") :], "phone"))
    await vote(phone, ["Banana"])
    for _ in range(2):
        await restore_town(town, backup)
        await town.organiser.resume(election)
        await phone.reload()
        await says(phone, LOST)
        assert (WITH_LOGIN in await phone.inner_text("main")) == (scheme == "blind")
        await press(phone, SEND_AGAIN)
        await says(phone, RECORDED)
        assert await town.cast_count(election) == 1
    await restore_town(town)
    await phone.reload()
    await says(phone, RECORDED, PAUSED)
    await look(phone, f"kept-paused-{scheme}")

    await phone.route("**/api/ledger/checkpoint", lambda route: route.abort())
    await phone.reload()
    await says(phone, "could not check that the server still has your ballot")
    await look(phone, f"unchecked-{scheme}")
    assert (await saved(phone, "Save my receipt"))["receipt"]
    await phone.unroute("**/api/ledger/checkpoint")
    await press(phone, "Look again")
    await says(phone, RECORDED)


@pytest.mark.extended
async def test_a_vote_moves_to_another_device_after_the_resumption(pages, stack):
    town = pages.town
    [email] = addresses(town, 1)
    election = await opened(town, [email])
    await restore_town(town)
    await town.organiser.resume(election)
    phone = await booth(pages, stack, election, email)
    await review(phone, ["Banana"])
    await press(phone, "Finish on another device")
    async with pages.at(await phone.inner_text("#link")) as laptop:
        await sign_in(laptop, town, email)
        await vote(laptop, ["Apple"])
    await press(phone, "Cast my vote")
    await says(phone, "You have already voted")
    assert await counts(town, election) == [1, 0, 0]


@pytest.mark.extended
async def test_a_restore_without_a_pause_leaves_the_lost_receipt(pages, stack):
    town = pages.town
    [email] = addresses(town, 1)
    election = await opened(town, [email])
    backup = await back_up_town(town)
    phone = await booth(pages, stack, election, email)
    await vote(phone, ["Banana"])
    await restore_town(town, backup, pause=False)
    await phone.reload()
    await says(phone, "This vote was cancelled")
    assert (await saved(phone, SAVE_LOST))["receipt"]


@pytest.mark.extended
@pytest.mark.parametrize("scheme", ["open", "mixnet"])
async def test_a_voting_code_sends_its_lost_ballot_again(pages, stack, scheme):
    town = pages.town
    coded = await Coded.drafted(town, scheme=scheme, closes_at=in_days(30).isoformat())
    if scheme == "mixnet":
        await make_keys(town, await invite_trustees(town, coded.id, 1))
    await coded.open()
    backup = await back_up_town(town)
    phone = await stack.enter_async_context(pages.at(link_of(coded, 0), "phone"))
    await vote(phone, ["Banana"])
    await restore_town(town, backup)
    town.organiser.key = coded.key
    await town.organiser.resume(coded.id)
    town.organiser.key = None
    phone = await phone.context.new_page()
    await phone.goto(pages.url + link_of(coded, 0))
    await press(phone, SEND_AGAIN)
    await says(phone, RECORDED)
    assert await town.cast_count(coded.id) == 1


@pytest.mark.extended
@pytest.mark.parametrize("scheme", ["blind", "open"])
async def test_a_holder_casts_a_lost_ballot_for_her_member_again(pages, stack, scheme):
    town = pages.town
    holder, member, *others = addresses(town, 6)
    election = await opened(town, [holder, member, *others], scheme, proxies=1)

    async def give_proxy():
        path = f"/api/elections/{b64(election)}/proxies"
        await town.organiser_account.api.ask("POST", path, {"member": member, "holder": holder})

    async def vote_for_member(page):
        await page.locator(".members button").last.click()
        await vote(page, ["Banana"])

    await give_proxy()
    backup = await back_up_town(town)
    phone = await booth(pages, stack, election, holder)
    await vote_for_member(phone)
    await restore_town(town, backup)
    await town.organiser.resume(election)
    await give_proxy()
    phone = await return_to(phone)
    await sign_in(phone, town, holder)
    await vote_for_member(phone)
    assert await town.cast_count(election) == 1


@pytest.mark.extended
async def test_members_who_share_a_mailbox_vote_again_only_if_their_ballot_is_lost(pages, stack):
    town = pages.town
    [email] = addresses(town, 1)
    election = await town.organiser.draft("Family", [FRUIT], closes_at=in_days(30).isoformat())
    members = [{"email": email, "name": name} for name in ("Ada", "Bo")]
    await town.organiser_account.api.ask("POST", f"/api/elections/{b64(election)}/roll", {"voters": members})
    await town.organiser.open(election)
    phone = await booth(pages, stack, election, email)
    await press(phone, "Ada")
    await vote(phone, ["Apple"])
    backup = await back_up_town(town)
    await press(phone, "Somebody else votes now")
    await press(phone, "Bo")
    await vote(phone, ["Banana"])
    await restore_town(town, backup)
    await town.organiser.resume(election)
    await phone.evaluate(COME_BACK)
    await says(phone, LOST)
    phone = await return_to(phone)
    await sign_in(phone, town, email)
    await press(phone, "Ada")
    await says(phone, "You have already voted")
    await press(phone, "Choose another member")
    await press(phone, "Bo")
    await vote(phone, ["Banana"])
    assert await counts(town, election) == [1, 1, 0]


@pytest.mark.extended
async def test_a_ballot_that_a_pause_refuses_is_kept_and_sent_later(pages, stack):
    town = pages.town
    emails = addresses(town, 1)
    election = await opened(town, emails, "open")
    phone = await booth(pages, stack, election, emails[0])
    await review(phone, ["Banana"])
    await restore_town(town)
    await phone.route("**/status", lambda route: route.abort())
    await press(phone, "Cast my vote")
    await says(phone, PAUSED, "What you marked is kept")
    await phone.unroute("**/status")
    await town.organiser.resume(election)
    await press(phone, "Look again")
    await says(phone, RECORDED)
    assert await counts(town, election) == [0, 1, 0]


@pytest.mark.extended
@pytest.mark.parametrize("scheme", ["blind", "open", "mixnet"])
async def test_the_client_sends_a_lost_ballot_again(pages, stack, scheme):
    town = pages.town
    kept, lost, late = emails = addresses(town, 3)
    election = await opened(town, emails, scheme)
    page = await stack.enter_async_context(pages.at("/not-found/"))
    await page.expose_function("mailedCode", lambda email: town.postbox.code(email))

    async def cast(email, answer):
        await page.evaluate(START_CLIENT, email)
        return await page.evaluate(CLIENT_VOTE, [b64(election), answer])

    first = await cast(kept, "Apple")
    backup = await back_up_town(town)
    await cast(lost, "Banana")
    receipts = []
    for _ in range(2):
        receipts.append(await page.evaluate("(id) => ballot.receipt(id)", b64(election)))
        await restore_town(town, backup)
        assert await cast(late, "Apple") == "ElectionPaused"
        assert await cast(lost, "Apple") == ("BallotLost" if scheme == "blind" else "ElectionPaused")
        assert await page.evaluate("(id) => ballot.receipt(id)", b64(election)) == receipts[-1]
        await town.organiser.resume(election)
        assert await cast(kept, "Banana") == first | {"alreadyCast": True}
        assert (await cast(lost, "Apple"))["alreadyCast"]
    assert await page.evaluate("(id) => ballot.lostReceipts(id)", b64(election)) == receipts
    assert not (await cast(late, "Banana"))["alreadyCast"]
    assert await town.cast_count(election) == 3
    if scheme != "mixnet":
        assert await counts(town, election) == [1, 2, 0]


@pytest.mark.extended
async def test_a_trustee_is_asked_about_an_earlier_count_and_remembers_her_own(pages, stack, tmp_path):
    town = pages.town
    email, tess = addresses(town, 2)
    page = await stack.enter_async_context(pages.at("/"))
    election = await opened_with_trustee(pages, page, email, tess, tmp_path)
    backup = await back_up_town(town)

    async def resume_and_close(answer):
        await page.goto(f"{pages.url}/help/")
        await restore_town(town, backup)
        await town.organiser.resume(election)
        await vote(await booth(pages, stack, election, email), [answer])
        await town.organiser.close(election)
        await page.goto(f"{pages.url}/trustee/#{b64(election)}")
        await open_key(page)

    await resume_and_close("Apple")
    await says(page, "This vote went on after the server was restored", "Was this vote ever counted")
    await look(page, "trustee-resumed")
    await press(page, "Yes, it was counted")
    await says(page, "Do not count. This vote was counted before the restore")
    await page.reload()
    await open_key(page)
    await page.route("**/mixnet/parts", lambda route: route.abort())
    await press(page, "No, it was never counted")
    async with page.expect_request("**/mixnet/parts"):
        await agree_to_count(page)

    await resume_and_close("Banana")
    await says(page, "Do not count. These are not the ballots that you counted before")


async def opened_with_trustee(pages, page, voter, trustee, folder):
    town = pages.town
    election = await town.organiser.draft("Board", [FRUIT], scheme="mixnet", closes_at=in_days(30).isoformat())
    await town.organiser.upload_roll(election, [voter])
    await town.organiser.invite_trustee(election, trustee, "Tess")
    await page.goto(f"{pages.url}/trustee/#{b64(election)}")
    await sign_in(page, town, trustee)
    await make_key(page, folder / "key.json")
    await page.wait_for_selector(".fingerprint")
    await town.organiser.open(election)
    return election
