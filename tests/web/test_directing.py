"""The page of a member who cannot come, and of the holder who is asked to vote for her."""

import asyncio
import os
from contextlib import asynccontextmanager

import pytest
from playwright.async_api import expect

from ballot.client.proxies import Proxies
from ballot.ledger.format.base64url import b64
from ballot.lists.members import RollMember
from ballot.voting import codes
from tests.stories.people import press, says
from tests.support.api.proxies import agree, listed
from tests.support.contest_ballots import ballot
from tests.support.holders import Assembly, Owner
from tests.support.links import mailed_link
from tests.support.meetings import motion
from tests.support.pages.booth import give
from tests.support.waiting import PATIENCE_S
from tests.web.shots import SIZES, SMALL, flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

ROOF = motion("That £30,000 be spent on the roof") | {"full_text": "The work is given to Hale & Sons."}
OTHERS = [motion("That the accounts be approved"), motion("That dogs be allowed in the garden")]


@asynccontextmanager
async def phone_of(pages, assembly, owner):
    path = f"/meeting/#{assembly.id}"
    if owner.code:
        fingerprint = codes.fingerprint(assembly.organiser.key.public, "code")
        path = codes.write_link("", codes.Link(assembly.chair.meeting, owner.code, fingerprint))
    await pages.town.caught_up()
    async with pages.at(path, "phone") as phone:
        if not owner.code:
            await phone.fill("#email", owner.email)
            await phone.click("button.main")
            await phone.fill("#code", await pages.town.postbox.code(owner.email))
            await phone.click("button.main")
        yield phone


async def look(page, name):
    assert await flaws(page) == []
    if folder := os.environ.get("SHOTS"):
        for size, options in (("desktop", SIZES["desktop"]), ("small", SMALL), ("phone", SIZES["phone"])):
            await page.set_viewport_size(options["viewport"])
            await page.screenshot(path=f"{folder}/{name}-{size}.png", full_page=True)


async def answer(page, words, label):
    await page.get_by_role("group", name=words).get_by_role("radio", name=label).check()


@pytest.mark.parametrize("has_codes", [False, True], ids=["by mail", "with codes"])
async def test_a_member_gives_and_directs_her_proxy_in_one_visit_and_answers_a_rewording(pages, has_codes):
    margaret = Owner("Margaret Hale")
    ada = Owner("Ada")
    assembly = await Assembly.planned(pages.town, margaret, [ada], has_codes=has_codes)
    roof, *_ = [await assembly.chair.add_vote({"questions": [question]}) for question in (ROOF, *OTHERS)]
    await assembly.ask("PUT", f"/meetings/{assembly.id}/proxy-holder", {"member": margaret.id})

    async def reword(text):
        path = f"/elections/{b64(roof)}"
        await assembly.ask("PATCH", path, {"title": text, "questions": [ROOF | {"text": text}]})
        await pages.town.all_applied()

    async with phone_of(pages, assembly, margaret) as holder:
        await says(holder, "You are asked to vote for members who cannot come", "can tell when you vote")
        await look(holder, f"asked-{has_codes}")
        if has_codes:
            await press(holder, "I agree")
            await says(holder, "Enter your name")
            await holder.get_by_label("Your name").fill("Margaret Hale")
        await press(holder, "I agree")
        await says(holder, "can give you their proxy")
        async with phone_of(pages, assembly, ada) as phone:
            await says(phone, "Cannot come?")
            await look(phone, f"offer-{has_codes}")
            await press(phone, "Let Margaret Hale vote for me")
            await answer(phone, "roof", "No")
            await answer(phone, "accounts", "Abstain")
            await says(phone, "1 of 3", "a named vote, totals announced at a show of hands", "Hale & Sons")
            await look(phone, f"form-{has_codes}")

            await reword("That £25,000 be spent on the roof")
            await press(phone, "Give my proxy")
            await says(phone, "The agenda has changed", "£25,000", "has just changed")
            assert (await assembly.ask("GET", f"/elections/{assembly.id}/proxies"))["proxies"] == []
            await answer(phone, "roof", "Yes")
            await press(phone, "Give my proxy")
            await expect(phone.locator(".given-answers dd")).to_contain_text(["Yes", "Abstain", "sees fit"])

            await reword("That £18,000 be spent on the roof")
            await phone.reload()
            await says(phone, "Your answer “Yes” was to “That £25,000 be spent on the roof”")
            await look(phone, f"given-{has_codes}")
            await phone.get_by_text("Change my instructions").click()
            await answer(phone, "dogs", "No")
            await press(phone, "Save the instructions")
            await says(phone, "Your proxy holder can see these instructions")
            await holder.reload()
            await expect(holder.locator(".proxy-held dd")).to_have_text(["Yes Only advice", "Abstain", "No"])
            await expect(holder.locator(".proxy-held dt").first).to_contain_text("£25,000")
            await look(holder, f"held-{has_codes}")
            await assembly.ask("DELETE", f"/elections/{b64(roof)}")
            await pages.town.all_applied()
            await phone.reload()
            await says(phone, "is no longer put to a vote")
            await expect(holder.locator(".proxy-held dd").first).to_have_text("Yes Not put to a vote")
            await press(phone, "Take the proxy back")
            await says(phone, "Cannot come?")


async def test_an_absent_members_form_follows_the_meeting_and_keeps_its_ticks(pages):
    ada = Owner("Ada")
    assembly = await Assembly.begun(pages.town, Owner("Margaret Hale"), [ada])
    votes = [await assembly.chair.add_vote({"questions": [question]}) for question in (ROOF, *OTHERS)]
    await assembly.direct(ada, [((await assembly.motions(vote))[0], "no") for vote in votes])
    await assembly.open(votes[0])
    async with phone_of(pages, assembly, ada) as phone:
        await phone.get_by_text("Change my instructions").click()
        await expect(phone.locator(".directions fieldset")).to_have_count(3)
        await assembly.count(votes[0])
        await expect(phone.locator(".directions fieldset")).to_have_count(2)
        await expect(phone.locator(".directions [value=no]:checked")).to_have_count(2)


async def test_a_stale_tab_saves_only_its_own_change(pages):
    ada = Owner("Ada")
    assembly = await Assembly.begun(pages.town, Owner("Margaret Hale"), [ada])
    vote = await assembly.chair.add_vote({"questions": OTHERS})
    accounts = (await assembly.motions(vote))[0]
    await assembly.direct(ada, [(accounts, "yes")])
    async with phone_of(pages, assembly, ada) as phone:
        await says(phone, "Change my instructions")
        await phone.route("**/events*", lambda route: route.abort())
        await phone.reload()
        await phone.get_by_text("Change my instructions").click()
        await assembly.direct(ada, [(accounts, "no")])
        await pages.town.all_applied()
        await answer(phone, "dogs", "Abstain")
        await press(phone, "Save the instructions")
        await expect(phone.locator(".given-answers dd")).to_have_text(["No", "Abstain"])


@pytest.mark.parametrize("has_codes", [False, True], ids=["by mail", "with codes"])
async def test_a_member_marks_each_elections_own_ballot(pages, has_codes):
    ada = Owner("Ada")
    assembly = await Assembly.begun(pages.town, Owner("Margaret Hale"), [ada], has_codes=has_codes)
    board = await assembly.chair.add_vote({"questions": [ballot("stv")]})
    prize = ballot("score") | {"text": "Who gets the prize?", "rules": {"max_score": 50}}
    for question in (ROOF, ballot("open_list") | {"text": "Who joins the council?"}, prize):
        await assembly.chair.add_vote({"questions": [question]})
    async with phone_of(pages, assembly, ada) as phone:
        await phone.get_by_text("Voting instructions").click()
        for name in ("Kim", "Ida"):
            await phone.get_by_role("group", name="board").get_by_role("button", name=name).click()
        await answer(phone, "roof", "No")
        await phone.get_by_role("spinbutton", name="Jo").fill("2")
        await phone.get_by_role("textbox", name="Ida").fill("51")
        await press(phone, "Save the instructions")
        await expect(phone.get_by_text("Please use whole numbers")).to_be_in_viewport()
        await phone.get_by_role("textbox", name="Ida").fill("50")
        await look(phone, "form-elections")
        await press(phone, "Save the instructions")
        summary = phone.locator(".given-answers dd")
        await expect(summary).to_have_text(["1. Kim, 2. Ida", "No", "Jo \N{MULTIPLICATION SIGN}2", "Ida: 50"])

        await assembly.organiser.amend(board, {"questions": [ballot("stv") | {"options": ["Ida", "Jo", "Kim", "Bo"]}]})
        await pages.town.all_applied()
        await phone.reload()
        await phone.get_by_text("Change my instructions").click()
        await expect(phone.get_by_role("spinbutton", name="Jo")).to_have_value("2")
        await answer(phone, "council", "sees fit")
        await press(phone, "Save the instructions")
        await expect(summary).to_contain_text(["you answered “1. Kim, 2. Ida”", "No", "sees fit", "Ida: 50"])
        await look(phone, "given-elections")


async def test_a_member_names_her_neighbour_and_answers_in_one_visit(pages):
    ada, bo, cy = map(Owner, ("Ada", "Bo", "Cy"))
    assembly = await Assembly.planned(pages.town, bo, [ada, cy])
    for question in (ROOF, *OTHERS):
        await assembly.chair.add_vote({"questions": [question]})
    async with phone_of(pages, assembly, ada) as phone, phone_of(pages, assembly, bo) as holder:
        await give(phone, "Cy")
        await says(phone, "No member has this number", "A name does not work here", "This is the proxy of Ada")
        await look(phone, "neighbour-naming")
        await give(phone, cy.email)
        await answer(phone, "roof", "Yes")
        await look(phone, "neighbour-form")
        await press(phone, "Save the instructions")
        await says(phone, "Your answers do not count yet. Cy sees them only after accepting")
        await look(phone, "neighbour-waiting")
        await phone.get_by_text("Change my instructions").click()
        await answer(phone, "dogs", "Yes")

        proxies = Proxies((await assembly.login(cy)).api, assembly.chair.meeting)
        await proxies.decline_offer((await proxies.own())["offers"][0]["id"])
        await says(phone, "Cy has declined your proxy", "do not count, and go to nobody")
        await look(phone, "neighbour-declined")
        await give(phone, bo.email)
        await says(phone, "Left to Bo: 3 of 3")
        await answer(phone, "roof", "No")
        await press(phone, "Save the instructions")
        await says(phone, "Bo sees them only after accepting")
        await press(holder, "Accept the proxy")
        await expect(holder.locator(".proxy-held dd")).to_have_text(["No"])
        await says(phone, "Your proxy holder can see these instructions")


async def test_unsaved_answers_stay_when_the_neighbour_accepts_meanwhile(pages):
    ada, bo = Owner("Ada"), Owner("Bo")
    assembly = await Assembly.planned(pages.town, bo, [ada])
    await assembly.chair.add_vote({"questions": [ROOF]})
    async with phone_of(pages, assembly, ada) as phone:
        await give(phone, bo.email)
        await answer(phone, "roof", "No")
        proxies = Proxies((await assembly.login(bo)).api, assembly.chair.meeting)
        await proxies.accept((await proxies.own())["offers"][0]["id"])
        await says(phone, "You have given your proxy to Bo")
        await press(phone, "Save the instructions")
        await expect(phone.locator(".given-answers dd")).to_have_text(["No"])


async def test_answers_wait_for_a_neighbour_whom_the_committee_has_confirmed(pages):
    ada, bo = Owner("Ada"), Owner("Bo")
    assembly = await Assembly.planned(pages.town, bo, [ada])
    await assembly.chair.add_vote({"questions": [ROOF]})
    async with phone_of(pages, assembly, ada) as phone, phone_of(pages, assembly, bo) as holder:
        await give(phone, bo.email)
        await answer(phone, "roof", "No")
        await press(phone, "Save the instructions")
        await says(phone, "Bo sees them only after accepting")
        await assembly.organiser.proxies(assembly.chair.meeting).record(ada.id, bo.id)
        await says(phone, "You have given your proxy to Bo", "Bo sees them only after accepting")
        await says(holder, "This proxy is already recorded")
        await look(holder, "neighbour-confirmed")
        await press(holder, "Accept the proxy")
        await expect(holder.locator(".proxy-held dd")).to_have_text(["No"])


async def test_a_confirmed_neighbour_is_asked_to_accept_before_he_casts_the_ballot(pages):
    ada, bo = Owner("Ada"), Owner("Bo")
    assembly = await Assembly.planned(pages.town, bo, [ada])
    vote = await assembly.chair.add_vote({"questions": [ROOF]})
    async with phone_of(pages, assembly, ada) as phone:
        await give(phone, bo.email)
        await answer(phone, "roof", "No")
        await press(phone, "Save the instructions")
        await says(phone, "Bo sees them only after accepting")
    await assembly.organiser.proxies(assembly.chair.meeting).record(ada.id, bo.id)
    await assembly.chair.begin()
    await assembly.arrive(bo)
    await assembly.open(vote)
    async with phone_of(pages, assembly, bo) as holder:
        await says(holder, "Review", "Accept it to see how the member wants you to vote")
        await look(holder, "neighbour-confirmed-at-the-vote")
        await press(holder, "Accept the proxy")
        await says(holder, "Filled in as the members answered")
        await expect(holder.locator(".proxy-request")).to_have_count(0)


async def test_the_holders_number_stays_out_of_the_forms_sentences(pages):
    town = pages.town
    chair = await town.organiser.call_meeting("Owners", proxies=1, personal_links=True)
    ada, bo = await listed(town, chair.meeting, 2)
    await chair.add_vote({"questions": [ROOF]})
    await agree(town, chair.meeting, ada, bo, "2")
    link = await mailed_link(town, chair.meeting, ada.account.email, "Your proxy is recorded")
    async with pages.at(f"/meeting/#{link.partition('#')[2]}", "phone") as phone:
        await says(phone, "You have given your proxy to Member 2 · 2", "As Member 2 sees fit")


async def test_the_form_says_for_which_of_two_flats_it_is(pages):
    town = pages.town
    chair = await town.organiser.call_meeting("Owners", proxies=1, personal_links=True)
    company, neighbour = (f"flat{next(town.numbers)}@example.org" for _ in range(2))
    flats = [("Flat 3", "Hale Ltd", company), ("Flat 4", "Hale Ltd", company), ("Flat 5", "Bo", neighbour)]
    members = [RollMember(number=number, name=name, email=email) for number, name, email in flats]
    await town.organiser.upload_roll(chair.meeting, members)
    proxies = town.organiser.proxies(chair.meeting)
    recorded = await proxies.record("Flat 5", "Flat 4")
    link = await mailed_link(town, chair.meeting, company, "You hold another")
    await proxies.remove(recorded["voter"])
    await town.all_applied()
    async with pages.at(f"/meeting/#{link.partition('#')[2]}", "phone") as phone:
        await phone.get_by_text("Let another member vote for you").click()
        await says(phone, "This is the proxy of Hale Ltd · Flat 4", "Your email address has several votes")
        await look(phone, "two-flats")


async def test_a_personal_link_asks_for_no_address_while_the_page_loads(pages):
    town = pages.town
    chair = await town.organiser.call_meeting("Owners", proxies=1, personal_links=True)
    ada, bo = await listed(town, chair.meeting, 2)
    await ada.proxies(chair.meeting).give("2")
    link = await mailed_link(town, chair.meeting, bo.account.email, "asks you to vote")
    requests = asyncio.Queue()
    async with pages.at("/help/", "phone") as phone:
        await phone.route("**/seat.mjs*", requests.put)
        await phone.goto(f"{pages.url}/meeting/#{link.partition('#')[2]}", wait_until="commit")
        request = await asyncio.wait_for(requests.get(), PATIENCE_S)
        await phone.select_option("select.language", "de")  # Anything that draws the page again.
        await expect(phone.locator("h1")).to_have_text("Owners")
        assert await phone.locator("#email").count() == 0
        await request.continue_()
        await expect(phone.locator(".proxy-request")).to_be_visible()
