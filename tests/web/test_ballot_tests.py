"""A voter tests that her ballot holds her choice, and a page that cheats is exposed."""

import json
from base64 import b64encode

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from ballot.schemes.mixnet.voting.sealing import TEST_PREFIX
from ballot.voting.definitions.question import Question
from tests.support.coded import Coded, in_days
from tests.support.mix_town import count_mixnet, invite_trustees, make_keys, open_mixnet
from tests.support.pages.ballot_tests import (
    CHECKER_LINK,
    back_to_review,
    cast,
    check,
    fingerprint,
    paste,
    review,
    take_test,
)
from tests.support.pages.booth import give, sign_in
from tests.support.pages.letters import code_of, link_of, short_id, typed
from tests.support.pages.phones import look
from tests.support.pages.public import made
from tests.support.town import FRUIT
from tests.web.polls import Polls

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

COME_BACK = "document.dispatchEvent(new Event('visibilitychange'))"
GO_BACK = "new Promise((resolve) => { addEventListener('popstate', () => resolve()); history.back(); })"
NEVER_REFRESH = "Object.defineProperty(document, 'hidden', { value: true });"
NOTE_SEEDS = """
const draw = crypto.getRandomValues.bind(crypto);
globalThis.seeds = [];
crypto.getRandomValues = (bytes) => {
  draw(bytes);
  if (new Error().stack.includes("ballot-test.mjs")) seeds.push([...bytes]);
  return bytes;
};"""
STORED = """async () => {
  const done = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
  const records = (await done(indexedDB.open("ballots"))).transaction("records").objectStore("records");
  const all = [await done(records.getAll()), { ...localStorage }, { ...sessionStorage }, history.state, location.href];
  const hex = (bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
  const plain = (_, value) => (value instanceof Uint8Array ? hex(value) : typeof value === "bigint" ? 0 : value);
  return JSON.stringify([...all, document.cookie], plain);
}"""
FILM = """async (picture) => {
  const image = await createImageBitmap(new Blob([Uint8Array.from(picture)]));
  const canvas = Object.assign(document.createElement("canvas"), { width: image.width, height: image.height });
  setInterval(() => canvas.getContext("2d").drawImage(image, 0, 0), 50);
  navigator.mediaDevices.getUserMedia = async () => (globalThis.film = canvas.captureStream());
}"""
CLIENT = """async ([id, email]) => {
  const { Ballot } = await import("/protocol/client.mjs");
  const ballot = new Ballot(location.origin);
  await ballot.signIn(email, () => mailedCode(email));
  const fails = async (call) => { try { await call(); } catch (error) { return error.message; } };
  const seal = (name) => ballot.seal(id, [name]);
  const [tested, sealed, late] = [await seal("Apple"), await seal("Banana"), await seal("Banana")];
  const text = tested.test();
  const errors = [await fails(tested.cast), await fails(tested.test)];
  const before = await ballot.recorded(id);
  const votes = [await sealed.cast(), await late.cast(), await ballot.vote(id, ["Apple"]), await ballot.recorded(id)];
  errors.push(await fails(sealed.test), await fails(sealed.cast));
  return { text, errors, before, votes, fingerprints: [tested.fingerprint, sealed.fingerprint] };
}"""


@pytest.fixture(scope="module")
def polls(pages):
    polls = Polls(pages.town, pages.chromium)
    emails = [f"sceptic{number}@example.org" for number in range(16)]
    weights = {email: 1 + number % 2 for number, email in enumerate(emails)}
    polls.id, _ = pages.town.run(open_mixnet(pages.town, weights, n=1, title="Spring meeting", audience="everyone"))
    polls.emails = iter(emails)
    return polls


def checker_of(polls, size="phone"):
    return polls.at(f"/test/#{b64(polls.id)}", size)


async def meddle(context, honest, cheating):
    """Gives this browser a page that cheats."""

    async def answer(route):
        source = await (await route.fetch()).text()
        assert honest in source
        await route.fulfill(body=source.replace(honest, cheating), content_type="text/javascript")

    await context.route("**/mixnet/ballot-test.mjs", answer)


async def test_a_sceptic_scans_a_test_votes_and_finds_her_fingerprint_on_the_second_device(polls):
    email, requests = next(polls.emails), []
    async with polls.phone() as first, polls.at(polls.booth, "phone") as second:
        page = await polls.enter(first, email)
        noted = await review(page, "Banana")
        await look(page, "test-review")
        text = await take_test(page)
        assert len(text) == 101 and noted not in await page.inner_text("main")
        assert await page.locator("main a").count() == 0
        await look(page, "test-shown")
        await first.grant_permissions(["clipboard-read", "clipboard-write"])
        await page.tap("text=Copy the text")
        await page.wait_for_selector("text=Copied.")
        assert await page.evaluate("navigator.clipboard.readText()") == text

        await second.wait_for_selector(CHECKER_LINK)
        await look(second, "test-invitation")
        second.on("request", lambda request: requests.append(request.headers.get("authorization")))
        await second.tap(CHECKER_LINK)
        await second.wait_for_selector("text=Scan the QR code")
        await look(second, "test-checker")
        await second.evaluate(FILM, list(await page.screenshot(full_page=True)))
        await second.tap("text=Scan the QR code")
        assert await fingerprint(second) == noted
        await expect(second.locator(".chosen bdi")).to_have_text("Banana")
        assert await second.locator("[role=alert]").count() == 0
        assert await second.evaluate("film.getTracks()[0].readyState") == "ended"
        await look(second, "test-answers")
        await second.tap("text=Yes, both are right")
        await look(second, "test-passed")
        assert requests and not any(requests)

        shown = await back_to_review(page)
        assert shown != noted and await cast(page) == shown
        await look(page, "test-cast")
        await second.tap("text=Show my recorded fingerprint")
        await sign_in(second, polls.town, email)
        assert await fingerprint(second) == shown
        await look(second, "test-recorded")


async def test_the_checker_exposes_a_page_that_seals_another_answer_whatever_test_it_gives(polls):
    async with polls.phone() as first, checker_of(polls, "desktop") as checker:
        await meddle(first, "(definition.questions, answers)", "(definition.questions, [[0]])")
        page = await polls.enter(first)
        noted = await review(page, "Banana")
        text = await take_test(page)
        assert await check(checker, text) == (["Apple"], noted)
        await look(checker, "test-answers-desktop")
        await checker.click("text=No, something differs")
        await expect(checker.locator("h1")).to_have_text("Do not vote on that device")
        await look(checker, "test-failed")
        await checker.click("text=Check another test")

        data = unb64(text.removeprefix(TEST_PREFIX))
        eid, seed, banana = data[:32], data[32:64], b"\x04"
        for claimed_seed in (seed, bytes(32)):
            answers, found = await check(checker, TEST_PREFIX + b64(eid + claimed_seed + banana))
            assert answers == ["Banana"] and found != noted
            await checker.click("text=No, something differs")
            await checker.click("text=Check another test")
        for forged, words in [
            (bytes(32) + seed + banana, "belongs to another vote"),
            (eid + seed + b"\xf0", "would be invalid"),
            (eid, "not a whole test"),
        ]:
            await paste(checker, TEST_PREFIX + b64(forged))
            await expect(checker.locator(".error")).to_contain_text(words)
            await expect(checker.locator(".error")).to_contain_text("do not vote on that device")
        await look(checker, "test-refused")
        spoilt_rank = b"\x01"
        await paste(checker, TEST_PREFIX + b64(eid + seed + spoilt_rank + banana))
        await expect(checker.locator("[role=alert]")).to_contain_text("never makes. They can change how it is counted")


async def test_a_second_device_exposes_a_page_that_casts_another_ballot_than_it_showed(polls):
    email = next(polls.emails)
    other = "(await sealWithSeed(election, voter, encodePlaintext(definition.questions, [[0]]), random(32))).ballot"
    async with polls.phone() as first, polls.phone() as second, checker_of(polls) as checker:
        await meddle(first, "sealed: { ballot, message }", f"sealed: {{ ballot: {other}, message }}")
        page = await polls.enter(first, email)
        noted = await review(page, "Banana")
        assert await check(checker, await take_test(page)) == (["Banana"], noted)
        shown = await back_to_review(page)
        really_cast = await cast(page)
        elsewhere = await polls.sign_in(second, email)
        assert await fingerprint(elsewhere) == really_cast != shown
        await look(elsewhere, "test-voted")


async def test_a_node_cannot_pass_off_the_ballot_of_another_member(polls):
    email, indexes = next(polls.emails), []

    async def note_index(route):
        response = await route.fetch()
        indexes.append((await response.json())["index"])
        await route.fulfill(response=response)

    async def lie(route):
        view = await (await route.fetch()).json()
        view["voters"][0]["ballot_at"] = indexes[0]
        await route.fulfill(json=view)

    async with polls.phone() as first, checker_of(polls) as checker:
        await first.route("**/mixnet/ballot", note_index)
        page = await polls.enter(first)
        await review(page, "Apple")
        await cast(page)
        await checker.tap("text=Show my recorded fingerprint")
        await sign_in(checker, polls.town, email)
        await checker.wait_for_selector("text=No online ballot is recorded")
        await checker.route(f"**/api/elections/{b64(polls.id)}?*", lie)
        await checker.tap("text=Look again")
        await expect(checker.locator("[role=alert]")).to_contain_text("is not this member's ballot")


async def test_a_tested_ballot_is_never_cast_and_no_seed_is_stored_or_sent(polls):
    email, sent, traces, seeds, tested = next(polls.emails), [], [], [], []
    async with polls.phone(NOTE_SEEDS) as phone:
        phone.on("request", lambda request: sent.append(f"{request.url} {request.headers} {request.post_data}"))
        page = await polls.enter(phone, email)

        async def test():
            tested.append(await fingerprint(page))
            await take_test(page)
            traces.append(await page.evaluate(STORED))
            seeds.extend(await page.evaluate("seeds"))

        await review(page, "Banana")
        await test()
        await page.go_back()
        await test()
        await page.go_back()
        tested.append(await fingerprint(page))
        await page.go_forward()
        await expect(page.locator(".fingerprint")).not_to_have_text(tested[-1])
        await test()
        await page.reload()
        await page.tap("button:text-is('Review')")
        await test()

        tab = await polls.enter(phone, email)
        shown = await review(tab, "Apple")
        unsent = await back_to_review(page)
        assert await cast(tab) == shown
        assert await cast(page) == shown
        await page.wait_for_selector("text=That vote counts; this one was not sent")
        assert len({*tested, shown, unsent}) == len(tested) + 2
        for voted in (tab, page):
            await voted.go_back()
            traces += [await voted.evaluate(STORED), await voted.content()]
            seeds += await voted.evaluate("seeds")
    seen = " ".join([*sent, *traces])
    assert len(seeds) > 5 and TEST_PREFIX not in seen
    for seed in map(bytes, seeds):
        shifted = [seed[start : start + 24] for start in range(3)]
        spellings = [seed.hex(), json.dumps(list(seed), separators=(",", ":")), *map(b64, shifted)]
        assert not [form for form in (*spellings, *(b64encode(part).decode() for part in shifted)) if form in seen]


async def test_a_tap_before_the_fingerprint_waits_for_it(polls):
    async with polls.phone() as phone:
        slowly = "await new Promise((resolve) => (globalThis.goOn = resolve)); let drawn = 0;"
        await meddle(phone, "let drawn = 0;", slowly)
        page = await polls.enter(phone)
        await page.tap("#question-0 >> text=Apple")
        await page.tap("button:text-is('Review')")
        await page.wait_for_selector("text=Sealing your ballot")
        await page.tap("text=Cast my vote")
        await expect(page.locator("button.main")).to_have_attribute("aria-disabled", "true")
        await page.evaluate("goOn()")
        await page.wait_for_selector(".recorded")
        assert await fingerprint(page)


async def test_after_a_test_no_ballot_is_cast_before_its_fingerprint_is_shown(polls):
    async with polls.phone() as phone:
        await meddle(phone, "let drawn = 0;", "await globalThis.pause; let drawn = 0;")
        page = await polls.enter(phone)
        await review(page, "Apple")
        await take_test(page)
        await page.evaluate("() => { globalThis.pause = new Promise((resolve) => (globalThis.goOn = resolve)); }")
        await page.tap("text=Back to my ballot")
        await page.tap("text=Cast my vote", force=True)
        await page.evaluate("goOn()")
        await page.wait_for_selector(".recorded, button.main:not([aria-disabled=true])")
        assert "sealed anew" in await page.inner_text("main")
        shown = await fingerprint(page)
        assert await cast(page) == shown


async def test_a_stale_review_says_that_the_fingerprint_is_that_of_the_earlier_vote(polls):
    email = next(polls.emails)
    async with polls.phone(NEVER_REFRESH) as first, polls.phone() as second:
        stale = await polls.enter(first, email)
        await review(stale, "Apple")
        page = await polls.enter(second, email)
        await review(page, "Banana")
        counting = await cast(page)
        await stale.tap("text=Cast my vote")
        await stale.wait_for_selector("text=You have already voted")
        assert await fingerprint(stale) == counting
        assert "sent just now was not recorded" in await stale.inner_text(".seal")
        await look(stale, "test-stale")


async def test_the_invitation_leads_to_the_fingerprint_after_the_close(polls):
    town, email = polls.town, "late@example.org"
    election, _ = await open_mixnet(town, [email], n=1)
    booth = f"/vote/#{b64(election)}"
    async with polls.phone() as phone:
        page = await polls.enter(phone, email, polls.url + booth)
        await review(page, "Apple")
        shown = await cast(page)
    await town.organiser.close(election)
    await town.caught_up()
    async with polls.at(booth, "phone") as second:
        link = second.get_by_role("link", name="Show my recorded fingerprint")
        await link.wait_for()
        await look(second, "test-closed")
        await link.tap()
        await sign_in(second, town, email)
        await second.get_by_role("button", name="Show my recorded fingerprint").tap()
        assert await fingerprint(second) == shown


async def test_the_checker_says_that_a_text_which_is_cut_off_looks_like_cheating(polls):
    async with polls.phone() as phone, checker_of(polls) as checker:
        page = await polls.enter(phone)
        noted = await review(page, "Banana")
        data = unb64((await take_test(page)).removeprefix(TEST_PREFIX))
        _, found = await check(checker, TEST_PREFIX + b64(data[:-1]))
        assert found != noted
        await checker.tap("text=No, something differs")
        assert "cut off or mistyped" in await checker.inner_text("main")
        await look(checker, "test-cut-off")


async def test_the_checker_points_out_a_written_name_that_looks_like_a_candidate(polls):
    board = Question("Who?", "plurality", ["Ada", "Bo"], 1, write_ins=1)
    election, _ = await open_mixnet(polls.town, ["written@example.org"], [board], n=1, audience="everyone")
    eid = unb64((await polls.town.organiser.election(election))["eid"])
    lookalike = "b\N{CYRILLIC SMALL LETTER O}"
    async with polls.at(f"/test/#{b64(election)}", "phone") as checker:
        await paste(checker, TEST_PREFIX + b64(eid + bytes(32) + b"\xff" + lookalike.encode()))
        await checker.wait_for_selector(f"text=Written in, not chosen from the list: {lookalike}")


async def test_a_withdrawal_during_the_review_seals_anew(polls):
    town, email = polls.town, "withdrawal@example.org"
    board = Question("Who?", "plurality", ["Ada", "Bo", "Cy", "Di"], 1)
    election, _ = await open_mixnet(town, [email], [board], n=1, audience="everyone")
    async with polls.phone() as phone, polls.at(f"/test/#{b64(election)}", "phone") as checker:
        page = await polls.enter(phone, email, f"{polls.url}/vote/#{b64(election)}")
        first = await review(page, "Ada")
        await town.organiser.withdraw_candidate(election, 0, "Di")
        await town.caught_up()
        await page.evaluate(COME_BACK)
        await page.wait_for_selector("text=sealed anew")
        second = await fingerprint(page)
        await look(page, "test-anew")
        await town.organiser.withdraw_candidate(election, 0, "Ada")
        await town.caught_up()
        await page.tap("text=Cast my vote")
        await page.wait_for_selector("text=You had marked a candidate who has withdrawn")
        await page.evaluate(GO_BACK)
        assert await page.locator("text=Cast my vote").count() == 0, "going back must not offer an unanswered ballot"
        third = await review(page, "Bo")
        assert len({first, second, third}) == 3
        assert await check(checker, await take_test(page)) == (["Bo"], third)
        assert await town.cast_count(election) == 0


@pytest.mark.parametrize("way", ["code", "both"])
async def test_a_holder_with_a_code_checks_her_proxy_in_a_single_file(polls, tmp_path, way):
    town = polls.town
    emails = (f"giver-{way}@example.org", f"holder-{way}@example.org") if way == "both" else ()
    election = await Coded.drafted(town, way, emails, scheme="mixnet", proxies=1, audience="everyone")
    await make_keys(town, await invite_trustees(town, election.id, 1))
    await election.open()
    member, holder, _ = map(b64, election.voters)
    async with polls.at(link_of(election, 0, way), "phone") as phone:
        if emails:
            await sign_in(phone, town, emails[0])
        await phone.wait_for_selector("#question-0")
        await give(phone, holder)
        await phone.wait_for_selector("text=You have given your proxy")
    _, file = made(tmp_path, "test", polls.url)
    async with polls.at(link_of(election, 1, way), "phone") as phone, polls.at(file.as_uri(), "phone") as checker:
        await checker.fill("#invitation", "https://example.org/")
        await checker.press("#invitation", "Enter")
        await checker.wait_for_selector("text=copy all of it")
        await checker.fill("#invitation", polls.url + link_of(election, 1, way))
        await checker.press("#invitation", "Enter")
        if emails:
            await sign_in(phone, town, emails[1])
        await phone.tap("button:has-text('As proxy for')")
        noted = await review(phone, "Banana")
        assert await check(checker, await take_test(phone)) == (["Banana"], noted)
        shown = await back_to_review(phone)
        assert await cast(phone) == shown
        await checker.tap("text=Yes, both are right")
        await checker.tap("text=Show my recorded fingerprint")
        if emails:
            await checker.tap("text=I have a letter")
        await typed(checker, code_of(election, 1, way))
        assert await fingerprint(checker) == shown
        await expect(checker.locator(".answer").first).to_contain_text("No online ballot is recorded")
        await expect(checker.locator(".answer").last).to_contain_text("As proxy for" if emails else short_id(member))
        await look(checker, f"test-proxy-{way}")


@pytest.mark.extended
async def test_a_further_round_has_tests_of_its_own(polls):
    town, emails = polls.town, ["round1@example.org", "round2@example.org"]
    question = Question("Who?", "plurality", FRUIT.options, 1, {"needs": ">1/2", "ties": "open"})
    first, trustees = await open_mixnet(town, emails, [question], n=1, audience="everyone")
    for email, answer in zip(emails, ["Apple", "Banana"], strict=True):
        async with polls.phone() as phone:
            page = await polls.enter(phone, email, f"{polls.url}/vote/#{b64(first)}")
            await review(page, answer)
            earlier_test = await take_test(page)
            await back_to_review(page)
            await cast(page)
    await count_mixnet(town, first, trustees)
    second = (await town.organiser.second_round(first, closes_at=in_days(2).isoformat()))["id"]
    await town.organiser.open(unb64(second))
    await town.caught_up()
    async with polls.phone() as phone, polls.at(f"/test/#{second}", "phone") as checker:
        await paste(checker, earlier_test)
        await checker.wait_for_selector("text=belongs to another vote or round")
        page = await polls.enter(phone, emails[0], f"{polls.url}/vote/#{second}")
        noted = await review(page, "Banana")
        assert await check(checker, await take_test(page)) == (["Banana"], noted)
        shown = await back_to_review(page)
        await cast(page)
        await checker.tap("text=Yes, both are right")
        await checker.tap("text=Show my recorded fingerprint")
        await sign_in(checker, town, emails[0])
        assert await fingerprint(checker) == shown


async def test_the_javascript_client_seals_tests_and_casts(polls):
    async with polls.at("/not-found/") as page, checker_of(polls) as checker:
        await page.expose_function("mailedCode", lambda email: polls.town.postbox.code(email))
        found = await page.evaluate(CLIENT, [b64(polls.id), next(polls.emails)])
        tested, sealed = found["fingerprints"]
        assert await check(checker, found["text"]) == (["Apple"], tested)
    assert found["errors"] == 4 * ["this ballot has been tested or cast: seal another"] and found["before"] is None
    assert [vote["alreadyCast"] for vote in found["votes"]] == [False, True, True, True]
    assert {(vote["index"], vote["fingerprint"]) for vote in found["votes"]} == {(found["votes"][0]["index"], sealed)}


async def test_the_checker_works_without_a_camera_and_names_what_it_cannot_check(polls):
    async with checker_of(polls) as checker:
        await checker.route("**/vendor/qr.js", lambda route: route.abort())
        await checker.reload()
        await checker.tap("text=Scan the QR code")
        await checker.wait_for_selector("text=The camera cannot be used")
        await paste(checker, "hello")
        await checker.wait_for_selector("text=not a whole test")
    blind = await polls.town.open_for(["blind@example.org"], audience="everyone")
    async with polls.at(f"/test/#{b64(blind)}") as checker:
        await checker.wait_for_selector("text=cannot be tested")
    async with polls.at(f"/test/#{b64(bytes(16))}") as checker:
        await checker.wait_for_selector("text=There is no such election")
