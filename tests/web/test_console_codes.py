"""Voting codes in the console: the code file, letters, signed acts, and what no server may learn."""

import asyncio

import pytest

from ballot.client.account import Account
from ballot.client.api import Api
from ballot.client.code_file import unseal_codes
from ballot.client.voter import Voter
from ballot.client.voting_code import sign_in_with_code
from ballot.client.wallet import MemoryStore
from ballot.ledger.format import rsa
from ballot.ledger.format.base64url import b64, unb64
from ballot.schemes.blind.client.trustee import Trustee
from ballot.voting.definitions import document
from ballot.voting.definitions.definition import decode_definition
from tests.stories.console import change, open_vote, review
from tests.support.pages.club import PASSPHRASE, Club
from tests.support.pages.codes import (
    HEAD,
    LATE,
    LIST,
    choose_way,
    drafted,
    give_file,
    links,
    make_file,
    open_letters,
    print_letters,
    saved,
    send_list,
)
from tests.support.pages.public import made
from tests.support.paper import scanned
from tests.web.controls import go
from tests.web.shots import flaws
from tests.world.keys import quick_ballot_key

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


@pytest.fixture(scope="module")
def club(pages):
    return Club(pages.town, pages.chromium)


def in_groups(text):
    """No question uses them, so the opening merges them, and the late voter joins a merged class."""
    head, *lines = text.splitlines()
    return "\n".join(
        [f"{head};Group", *(f"{line};{'North' if line[:4] in ('7002', '7003', '7099') else 'South'}" for line in lines)]
    )


async def vote(town, name, link):
    """With the link in a letter."""
    store, api = MemoryStore(), Api(town.line)
    await sign_in_with_code(api, link)
    voter = Voter(Account(api, "", "", town.postbox.code), town.log(store=store), store, quick_ballot_key, code=link)
    await town.vote(voter, await voter.fetch_election(unb64(name)))
    await town.all_applied()


@pytest.mark.extended
async def test_with_codes_alone_no_request_names_a_member_and_a_deputy_goes_on_with_the_file(club, console, tmp_path):
    name, sent = await drafted(club), []
    _, single_file = made(tmp_path, "manage", *(node.url for node in club.town.cluster.nodes))

    def listen(request):
        sent.append(f"{request.url} {request.post_data}")

    async with club.hands(f"{single_file.as_uri()}#{name}/voters") as sue:
        page = sue.page
        page.on("request", listen)
        file = await make_codes_for_the_list(page)
        await open_and_print_the_letters(page)
        first = await links(page)
    assert unseal_codes(file, PASSPHRASE).members[11].email == "quist11@example.org"
    await vote(club.town, name, first["Zofia Quist3"])

    async with console.at(f"{name}/letters") as deputy:
        page = deputy.page
        page.on("request", listen)
        await open_the_file_at_the_third_try(page, file)
        await page.click("text=Reminders for the 11 who have not voted")
        await vote(club.town, name, first.pop("Zofia Quist4"))  # The open screen does not know of this vote.
        await remind_and_replace_a_code(page, first)
        await vote(club.town, name, await add_a_late_voter(page))
        await show_a_notice_and_close(page)
        shown = await club.town.organiser.wait_for(unb64(name), ["tallied"], 60)
        await go(page, "results")
        await page.click(".notice:has-text('then destroy the code file') a")
        await page.wait_for_selector(".people >> text=Zofia Quistlate")
        assert "Keep it" not in await page.inner_text("main")
        page.remove_listener("request", listen)
    assert (shown["roll_size"], shown["cast"], shown["codes_replaced"], shown["orders"]["number"]) == (13, 3, 1, 5)
    assert {group for _, group in decode_definition(unb64(shown["definition"])).franchises()} == {""}
    assert not [request for request in sent if any(word in request.lower() for word in ("quist", "oxbridge", "quay"))]


async def make_codes_for_the_list(page, members=LIST):
    await choose_way(page, "code")
    await page.wait_for_selector("text=This list is read on this computer")
    assert await flaws(page) == []
    await send_list(page, in_groups(members))
    await page.wait_for_selector("#again")
    assert await flaws(page) == []
    file = await make_file(page)
    await page.fill("#find", "quist11")
    await page.wait_for_selector(".roll .people li:only-child:has-text('7011 Zofia Quist11')")
    assert await flaws(page) == []
    return file


async def open_and_print_the_letters(page):
    await review(page)
    await page.wait_for_selector("text=You print and send the letters yourself")
    await open_vote(page)
    await page.wait_for_selector("text=All 12 voters on the roll are as your code file has them")
    assert await flaws(page) == []
    await page.click("#prompt button.main")
    await open_letters(page)
    letters = await print_letters(page, "text=Print 12 letters")
    assert len(letters) == 12 and "Zofia Quist0\nQuay 0" in letters[0]
    assert (await page.pdf(prefer_css_page_size=True)).count(b"/Type /Page\n") == 12
    assert await flaws(page) == []


async def open_the_file_at_the_third_try(page, file):
    await page.click("text=Open the code file")
    await give_file(page, b"{}")
    await page.wait_for_selector("text=This is not a code file")
    await give_file(page, file, "four words somebody guessed")
    await page.wait_for_selector("text=This passphrase does not open the file")
    assert await flaws(page) == []
    await give_file(page, file)


async def remind_and_replace_a_code(page, first):
    assert links_without(first, "Zofia Quist3") == await links(page)
    await page.click("[aria-label^='Replace the code of 7000']")
    await page.click("dialog[open] button.main")
    (letter,) = await print_letters(page, "text=Print the new letter")
    assert "Zofia Quist0" in letter and (await links(page))["Zofia Quist0"] != first["Zofia Quist0"]


async def add_a_late_voter(page):
    """Returns the link in the letter."""
    await go(page, "voters")
    newer = await saved(page, send_list(page, in_groups(LATE)))
    assert unseal_codes(newer, PASSPHRASE).members[-1].name == "Zofia Quistlate"
    await page.click("text=Letters and lost codes")
    await page.wait_for_selector("text=Print 1 letter")
    return (await links(page))["Zofia Quistlate"]


async def show_a_notice_and_close(page):
    await go(page, "live")
    await page.click("#open-correct")
    await page.check("[name=remedy][value=notice]")
    await page.fill("#notice", "Cherry\twithdraws. ")
    await page.click("#correct button[type=submit]")
    await page.click("dialog[open] button.main")
    await page.wait_for_selector(".notice.good")
    assert await flaws(page) == []
    await page.click("#open-deadline-action")
    await page.click("#deadline-action >> text=Close the vote now")
    await page.click("dialog[open] button.main")


@pytest.mark.extended
async def test_the_console_signs_a_hold_and_the_booth_believes_its_publication(club, console):
    name = await drafted(club)
    async with console.at(f"{name}/voters") as sue:
        page = sue.page
        await make_codes_for_the_list(page, LIST.replace(";0,5", ";1,5"))  # With one weight, five votes are enough.
        await open_and_print_the_letters(page)
        first, *others = (await links(page)).values()
        await vote(club.town, name, first)
        await sue.show(f"{name}/live")
        steps = [("Banana", "attached"), ("Withdrawal held: Banana", "detached"), ("Cherry", "attached")]
        for label, notice_state in steps:
            await page.click("#open-correct")
            await page.get_by_label("A candidate withdraws").check()
            await page.select_option("#candidate", label=label)
            await page.click("#correct [type=submit]")
            await page.click("#confirmation button.main")
            await page.wait_for_selector(".notice >> text=Withdrawal held", state=notice_state)
    for link in others[:4]:
        await vote(club.town, name, link)
    await club.town.settled()
    view = await club.town.organiser.election(unb64(name))
    assert (view["cast"], view["withdrawn"], view["held_withdrawals"]) == (5, [[2]], [])
    async with club.at(others[4], "phone") as booth:
        await booth.wait_for_selector("text=Withdrawn, and cannot be elected: Cherry")
        assert await booth.locator("#question-0 .rank").count() == 2


def links_without(links, name):
    return {other: link for other, link in links.items() if other != name}


async def test_letters_are_offered_for_just_the_members_without_an_address(club, console, tmp_path):
    name = await drafted(club)
    async with console.at(f"{name}/voters") as sue:
        page = sue.page
        await send_list(page, LIST)
        await page.wait_for_selector("text=2 members have no email address")
        assert await flaws(page) == []
        await review(page)
        await page.wait_for_selector("button:text-is('Send 10 invitations')")
        await change(page, "voters")
        await page.click("text=Make 2 codes for letters")
        await page.click("#prompt >> text=Cancel")
        await page.wait_for_selector("text=This was not done")
        assert (await club.town.organiser.election(unb64(name)))["organiser_key"] is None
        await page.click("text=Make 2 codes for letters")
        await make_file(page)
        await page.wait_for_selector("#codeless", state="detached")
        await change(page, "letters")
        letters = await print_letters(page, "text=Print 2 letters")
        assert ["Quay 0" in letters[0], "Quay 1" in letters[1]] == [True, True]
        await page.pdf(path=(pdf := tmp_path / "letters.pdf"), prefer_css_page_size=True)
        _, link = scanned(pdf)
        assert link == (await links(page))["Zofia Quist1"]
        await review(page)
        await page.wait_for_selector("text=Sending 10 invitations takes")
    await club.town.organiser.open(unb64(name))
    await vote(club.town, name, link)


async def test_an_opening_that_is_not_what_was_shown_is_not_signed_and_a_corrected_member_keeps_the_code(club, console):
    town, name = club.town, await drafted(club)
    tess = Trustee(await town.account(), town.log(), await asyncio.to_thread(rsa.generate, 3072))
    await town.invite_blind_trustee(unb64(name), tess.account.email, "Tess")
    await town.caught_up()
    await tess.enrol(await tess.invitation(unb64(name)))
    (enrolled,) = (await town.organiser.trustees(unb64(name)))["invited"]

    async with console.at(f"{name}/voters") as sue:
        page = sue.page
        await choose_way(page, "both")
        await page.wait_for_selector("#way strong >> text=With both")
        await send_list(page, LIST)
        await make_file(page)
        await page.wait_for_selector("text=2 members have no email address, and so cannot vote")
        await take_one_off_and_correct_another(page)
        await review(page)
        await no_forged_opening_is_signed(page)
        await page.uncheck("[name=invites]")
        await open_vote(page)
        await page.click("#prompt button.main")
        await page.wait_for_selector("#prompt >> text=Please confirm who is left out")
        assert "7000 Zofia Quist0" in await page.inner_text("#prompt .notice.warn")
        assert (await club.town.organiser.election(unb64(name)))["status"] == "draft"
        await page.check("[name=agreed-absent]")
        await page.click("#prompt button.main")
        await page.wait_for_selector("#prompt >> text=Please compare the fingerprints first")
        assert f"Tess {enrolled['trustee']['fingerprint'][:16]}" in await page.inner_text("#prompt")
        await page.check("[name=agreed-trustees]")
        await page.click("#prompt button.main")
        await open_letters(page)
        await page.wait_for_selector("text=Print 11 letters")


async def take_one_off_and_correct_another(page):
    await page.click("[aria-label^='Change: 7000']")
    await page.click(".people >> text=Take off the roll")
    await page.click("dialog[open] button.main")
    await page.wait_for_selector("text=is off the roll")
    await page.click("[aria-label^='Change: 7001']")
    await page.fill("#person-email", "quist1@example.org")
    await page.click(".people [type=submit]")
    await page.wait_for_selector("text=cannot vote this way", state="detached")


async def no_forged_opening_is_signed(page):
    forgeries = []

    async def forge(route):
        answer = await route.fetch()
        prepared = await answer.json()
        definition = document.decode(unb64(prepared["definition"]))
        forgeries.pop()(definition)
        await route.fulfill(response=answer, json=prepared | {"definition": b64(document.encode(definition))})

    await page.route("**/opening", forge)
    for words, forgery in [
        ("other questions", lambda said: said["questions"][0]["options"].reverse()),
        ("other times", lambda said: said.update(closes_us=said["closes_us"] - 60_000_000)),
        ("other trustees", lambda said: said["trustees"][0].update(n="f" * 768)),
        ("another roll", lambda said: said["roll"].update(root="0" * 64)),
        ("other times", lambda said: said.update(epochs={"interval_us": 600_000_000, "ballots": 20})),
        ("another roll", lambda said: said["registrars"].pop()),
    ]:
        forgeries.append(forgery)
        await open_vote(page)
        await page.wait_for_selector(f"text=The servers prepared {words}")
    await page.unroute("**/opening")


async def test_a_member_who_is_added_again_with_another_address_has_that_one_and_a_new_code(club, console):
    name, lines = await drafted(club), []
    async with console.at(f"{name}/voters") as sue:
        page = sue.page
        await choose_way(page, "both")
        await page.wait_for_selector("#way strong >> text=With both")
        for email in ("wrong@example.org", "right@example.org"):
            await send_list(page, f"{HEAD}7000;Zofia Quist;{email};Quay 0;Oxbridge;2\n")
            if not lines:
                await make_file(page)
            await page.wait_for_selector("[aria-label^='Change: 7000']")
            lines += [one async for one in club.town.organiser.voters(unb64(name), consistency="linearizable")]
            await page.click("[aria-label^='Change: 7000']")
            await page.click(".people >> text=Take off the roll")
            await page.click("dialog[open] button.main")
            await page.wait_for_selector("[aria-label^='Change: 7000']", state="detached")
    wrong, right = lines
    assert right["email"] == "right@example.org" and right["key"] != wrong["key"]
