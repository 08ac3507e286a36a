"""A voter with a voting code, on a phone: scanned or typed, alone or with the mailbox, and when it is refused."""

import pytest

from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting import codes, orders
from tests.support.coded import Coded, in_days
from tests.support.pages.booth import COUNT_TAPS
from tests.support.pages.letters import code_of, link_of, short_id, typed
from tests.support.pages.public import made
from tests.web.polls import cast
from tests.web.shots import SMALL, flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

IN_ARABIC = "localStorage.setItem('language', 'ar')"
ABOUT = {"organised_by": "Harbour Club", "contact": "chair@example.org"}


async def vote(page):
    await page.tap("#question-0 >> text=Banana")
    await page.tap("button.main")
    await cast(page)


async def vote_also_as_proxy(page, member):
    await page.tap("text=Your own vote")
    await vote(page)
    await page.tap("text=Go to your other ballots")
    await page.tap(f"text=As proxy for {short_id(member)}")
    await vote(page)


async def test_three_taps_and_one_a_choice_no_request_has_the_code_and_a_member_with_a_proxy_follows(pages):
    election, sent = await Coded.drafted(pages.town, proxies=1, **ABOUT), []
    _, holder, absent = map(b64, election.voters)
    await Organiser(pages.town.organiser_account.api, election.key).proxies(election.id).record(absent, holder)
    await election.open()
    async with pages.at("about:blank", "phone", script=COUNT_TAPS, **SMALL) as page:
        page.on("request", lambda asked: sent.append(f"{asked.url} {asked.headers} {asked.post_data_buffer}"))
        await page.goto(pages.url + link_of(election, 0))
        await page.wait_for_selector("#question-0")
        await page.wait_for_selector(f"text=Your code ends in {code_of(election, 0)[-4:]}")
        await vote(page)
        assert await page.evaluate("taps") == 3 + 1
        assert await flaws(page) == []
        history = await (await page.context.new_cdp_session(page)).send("Page.getNavigationHistory")
        assert {entry["url"] for entry in history["entries"][1:]} == {f"{pages.url}/vote/#{b64(election.id)}"}

        await page.tap("text=Somebody else votes now")
        await page.wait_for_selector("#voting-code")
        assert await page.evaluate("Object.keys(sessionStorage)") == []
        await typed(page, code_of(election, 1).lower().replace("-", " "))
        await vote_also_as_proxy(page, absent)

        await page.goto(pages.url + link_of(election, 0))
        await page.wait_for_selector("text=Save my receipt")
        await page.tap("text=Done")
        await page.wait_for_selector(".turnout")
    assert await pages.town.cast_count(election.id) == 3
    assert (await election.ask("GET"))["proxies_used"] == 1
    secrets = [code_of(election, place).replace("-", "")[:8] for place in (0, 1)]
    assert sent and not [request for request in sent for secret in secrets if secret in request.replace("-", "")]


async def test_a_code_that_is_mistyped_ended_used_or_of_another_election_gets_its_own_words(pages):
    election, other = (
        await Coded.opened(pages.town, audience="everyone", **ABOUT),
        await Coded.opened(pages.town, audience="everyone", contact="+44 20 7946 0000"),
    )
    await election.replace_code(election.voters[0])
    await election.take_credential(election.voters[1])
    await pages.town.caught_up()
    right, asked = code_of(election, 2), []
    async with pages.at(f"/vote/#{b64(election.id)}", "phone") as page:
        await page.wait_for_selector("#voting-code")
        page.on("request", lambda request: "/auth/voting-code" in request.url and asked.append(request))
        for code, words in [
            (("1" if right[0] == "0" else "0") + right[1:], "typing error"),
            (right[:-1], "too short or too long"),
            (f"Ü{right[1:]}", "only digits and the letters"),
        ]:
            await typed(page, code)
            await page.wait_for_selector(f"#voting-code-error >> text={words}")
            assert await page.input_value("#voting-code") == code
        assert asked == []
        for code, words, contact in [
            (code_of(election, 0), "no longer valid", ABOUT["contact"]),
            (code_of(election, 2, issue=7), "not on the list", ABOUT["contact"]),
            (code_of(other, 0), "another vote", "+44 20 7946 0000"),
        ]:
            await typed(page, code)
            await page.wait_for_selector(f"#voting-code-error >> text={words}")
            assert contact in await page.inner_text("form")
        assert await flaws(page) == []
        await typed(page, code_of(election, 1))
        await page.wait_for_selector("h1:text('This code has been used')")
        assert ABOUT["contact"] in await page.inner_text("footer")


async def test_another_organisers_key_or_way_than_the_letters_stops_the_vote(pages):
    election = await Coded.opened(pages.town, **ABOUT)
    claimed = codes.fingerprint(election.key.public, "both").hex()

    async def lie(route):
        answer = await route.fetch()
        await route.fulfill(response=answer, json=await answer.json() | {"fingerprint": claimed})

    async with pages.at(link_of(election, 0, "both"), "phone") as page:
        await page.wait_for_selector("text=Do not vote here")
        assert await flaws(page) == []
        await page.route("**/sign-in", lie)  # The definition in the log gives it away.
        await page.evaluate("sessionStorage.clear()")
        await page.reload()
        await typed(page, code_of(election, 0, "both"))
        await page.wait_for_selector("text=Do not vote here")
    assert (await election.ask("GET"))["issued"] == 0


async def test_one_letter_serves_the_next_round_whether_it_is_scanned_or_its_link_is_pasted(pages, tmp_path):
    first = await Coded.opened(pages.town, **ABOUT)
    await first.act(orders.CANCELLING, "/cancel", {})
    copy = await first.ask("POST", "/copy", {"title": "Second try", "closes_at": in_days(2).isoformat()})
    await Coded(pages.town, unb64(copy["id"]), first.seed).open()
    async with pages.at(link_of(first, 1), "phone") as page:
        await page.wait_for_selector("text=Your code is for these votes")
        assert await flaws(page) == []
        await page.tap("text=Second try")
        await page.wait_for_selector("#question-0")
    _, file = made(tmp_path, "vote", *(node.url for node in pages.town.cluster.nodes))
    async with pages.at(file.as_uri(), "phone", script=IN_ARABIC) as page:
        await page.wait_for_selector("#voting-code")
        assert await flaws(page) == []
        await typed(page, "https://vote.example.org" + link_of(first, 2))
        await page.wait_for_selector("#question-0")
        assert await page.inner_text("h1") == "Second try"


async def test_with_both_a_letter_needs_its_own_mailbox(polls):
    emails = tuple(f"both{next(polls.town.numbers)}@example.org" for _ in range(3))
    election = await Coded.opened(polls.town, "both", emails, **ABOUT)
    async with polls.at(link_of(election, 0, "both"), "phone") as page:
        await page.wait_for_selector("text=Your voting code is right")
        assert await flaws(page) == []
        await polls.give_code(page, emails[1])
        await page.wait_for_selector(f"text=This letter is not for {emails[1]}")
        await polls.give_code(page, emails[0])
        await page.wait_for_selector("#question-0")


async def test_only_an_election_with_codes_offers_the_letter_and_loads_what_that_needs(polls):
    election, loaded = await Coded.opened(polls.town, "mail", **ABOUT), []
    async with polls.at("about:blank", "phone") as page:
        page.on("request", lambda request: loaded.append(request.url))
        await page.goto(polls.booth)
        await page.wait_for_selector("#email")
        assert "letter" not in await page.inner_text("main")
        assert not [url for url in loaded if "letter" in url or "code" in url.replace("unicode", "")]
        await page.goto(f"{polls.url}/vote/#{b64(election.id)}")
        await page.wait_for_selector("text=I have a letter")
        assert await flaws(page) == []
        await page.tap("text=I have a letter")
        await typed(page, code_of(election, 0, "mail"))
        await page.wait_for_selector("#question-0")
