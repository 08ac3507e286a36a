"""The second vote is no harder than the first: copies, the same people again, and what the console asks on the way."""

import re

import pytest
from playwright.async_api import expect

from ballot.client.api import Api
from ballot.ledger.format import rsa
from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.schemes.blind.client.trustee import Trustee
from ballot.voting.definitions.question import Question
from tests.stories.console import adding, changing
from tests.stories.console import ask as add_election
from tests.stories.console import question as summary_of
from tests.stories.people import look, says, vote
from tests.support.links import mailed_link
from tests.support.mail import text_of
from tests.support.pages.club import club as club
from tests.support.town import refusal
from tests.support.waiting import until
from tests.web.console import signed_in
from tests.web.controls import choose_from_menu
from tests.web.shots import device, flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

MEMBERS = [RollMember(name=name, email=f"{name[:3].lower()}@next.example") for name in ("Ann Lee", "Berg; Bo")]


def motion(text):
    return Question(text, "motion", ["Yes", "No", "Abstain"], 1)


async def test_a_copy_of_a_simple_vote_asks_its_new_question_of_the_same_people(club, console):
    organiser, old, new = club.town.organiser, "Shall we raise the subscription?", "Shall we buy a new mower?"
    first = await organiser.draft(old, [motion(old)], organised_by="Allotments")
    await organiser.upload_roll(first, MEMBERS)
    await organiser.open(first)
    await club.town.caught_up()
    async with console.at(f"{b64(first)}/copy") as sue:
        page = sue.page
        await page.fill("#copy-title", new)
        await page.click("main form button.main")
        await expect(page.locator("#text-0")).to_have_value(new)
        await expect(page.locator(".list-count")).to_contain_text("2 will get a vote")
        await page.fill("#roll", "")
        await page.get_by_role("button", name="The same people as last time (2)").click()
        await page.get_by_role("button", name="Add me").click()
        await expect(page.locator(".list-count")).to_contain_text("3 will get a vote")
        assert await flaws(page) == []
        await page.get_by_role("button", name="Review").click()
        await page.get_by_role("button", name="Send 3 invitations").click()
        await page.wait_for_url("**/sent")
        copy = unb64(page.url.partition("#")[2].partition("/")[0])
    shown = await organiser.election(copy)
    assert (shown["title"], shown["questions"][0]["text"], shown["organised_by"]) == (new, new, "Allotments")
    assert {voter["name"] async for voter in organiser.voters(copy)} == {"Ann Lee", "Berg; Bo", None}


async def test_the_opening_asks_for_the_organisation_and_paper_is_offered_in_its_language(club, console):
    chair = Question("Vorsitz?", "plurality", ["Eva", "Max", "None of these"], 1, {"none_of_these": 2})
    organiser = club.town.organiser
    title = "Élections d\u2019été 2027\u201328 \u2039A\u2212B\u203a \u201cChor\u201d"
    election = await organiser.draft(title, [chair], language="de", paper=True, late_voters=True)
    roll = [RollMember(number=str(1000 + at), email=f"{at}@paper.example" if at < 40 else "") for at in range(42)]
    await organiser.upload_roll(election, roll)
    await club.town.caught_up()
    async with console.at(f"{b64(election)}/review") as sue:
        page = sue.page
        await expect(page.locator("#codeless")).to_contain_text("They can vote on paper.")
        await expect(page.locator("#codeless button:not(.main)")).to_have_text("Make 2 codes for letters")
        await page.fill("#organised_by", "Chor")
        await page.uncheck("[name=invites]")
        await page.click("main form button.main")
        await page.wait_for_url("**/live")
        await sue.show(f"{b64(election)}/paper")
        await expect(page.locator(".paper .people")).to_contain_text("1000")
        await expect(page.locator(".ballot-paper .letterhead")).to_have_text("Chor")
        await expect(page.locator(".ballot-paper li")).to_have_text(["Eva", "Max", "Niemand von diesen"])
        await expect(page.locator(".ballot-paper section")).to_contain_text("Stichwahl oder Stichentscheid.")
        await sue.show(f"{b64(election)}/live")
        await page.click("#open-correct")
        await page.get_by_label("The vote is called off").check()
        await page.fill("#cancel-reason", "Eva fehlt.")
        await page.get_by_role("button", name="Cancel the election").click()
        await expect(page.locator("dialog .letter")).to_contain_text("Eva fehlt.")
        assert await flaws(page) == []
        await page.click("dialog[open] button.main")
        await expect(page.get_by_role("button", name="Correct and send again")).to_be_visible()
        await expect(page.get_by_role("button", name="See the result")).to_have_count(0)


@pytest.mark.small_classes
async def test_late_voters_get_their_group_from_the_same_column_as_before(club, console):
    organiser = club.town.organiser
    first_years = Question("Delegate?", "plurality", ["Ada", "Bo"], 1, groups=["L1"])
    election = await organiser.draft("Students", [motion("Fees?"), first_years], late_voters=True)
    await organiser.upload_roll(
        election, [RollMember(email=f"{year}@uni.example", group=year) for year in ("L1", "L2")]
    )
    await organiser.open(election)
    await club.town.caught_up()
    table = "Nom;Courriel;Promo\nLéa Roux;lea@uni.example;L2"
    async with console.at(f"{b64(election)}/voters") as sue:
        await sue.page.get_by_role("button", name="Add a list").click()
        await sue.page.fill("#roll", table)
        await expect(sue.page.get_by_role("combobox", name="Promo")).to_have_value("group")
        await expect(sue.page.locator(".list-check .is-voter", has_text="Léa Roux")).to_contain_text("L2")
    path = f"/api/elections/{b64(election)}/roll"
    reply = await club.town.organiser_account.api.ask("POST", path, body=table.encode(), media="text/csv")
    assert (reply.json()["accepted"], reply.json()["columns"][2]["role"]) == (1, "group")


async def test_several_members_are_picked_by_their_surname_and_excluded(club, console):
    chair = await club.town.organiser.call_meeting("Annual meeting")
    names = "Anna Müller", "Jo Müller", "Kai Roth"
    await club.town.organiser.upload_roll(chair.meeting, [RollMember(name=name) for name in names])
    await chair.add_vote(
        {
            "questions": [
                {
                    "text": "Discharge?",
                    "full_text": "For the year 2026.",
                    "method": "motion",
                    "options": ["Yes", "No"],
                    "max_choices": 1,
                }
            ]
        }
    )
    await club.town.caught_up()
    async with console.at(f"{b64(chair.meeting)}/agenda") as sue:
        page = sue.page
        await page.get_by_text("Exclude a member from this vote").click()
        await page.get_by_label("Who may not vote?").fill("muller")
        await page.get_by_label("Why not?").fill("They are the board.")
        for name in names[:2]:
            await page.get_by_label(name).check()
        await page.get_by_role("button", name="Exclude from this vote").click()
        await expect(page.locator(".agenda .notice")).to_contain_text(["They are the board."])
        await expect(page.get_by_role("button", name="Let them vote after all")).to_have_count(2)
        await expect(page.locator(".agenda .notice")).to_have_count(1)
    preview = f"/api/elections/{b64(chair.meeting)}/mail/preview?kind=invitation"
    assert (
        "1. Discharge?\nFor the year 2026."
        in (await club.town.organiser_account.api.ask("GET", preview)).json()["text"]
    )


async def test_a_new_role_works_without_signing_in_again_and_a_used_link_leads_to_the_sign_in(club):
    async with club.at("/manage/", script=signed_in(club.town.organiser_account, "none yet")) as page:
        await expect(page.locator(".headline a.main")).to_be_visible()
    async with club.at(f"/manage/#welcome={'A' * 22}.000000") as page:
        await choose_from_menu(page, "menu", "Sign in")
        await expect(page.get_by_text("can no longer sign you in")).to_be_visible()


async def test_a_late_statement_and_an_own_label_reach_the_ballot_and_the_result(club, console):
    town, label, email = club.town, "Re-open nominations", "late@next.example"
    election = await town.organiser.draft("Officers", [Question("Chair?", "plurality", ["Ada", "Bo"], 1)])
    await town.organiser.upload_roll(election, [RollMember(email=email)])
    await town.organiser.amend(election, {"personal_links": True})
    await town.caught_up()
    async with console.at(f"{b64(election)}/questions") as sue:
        page = sue.page
        async with adding(summary_of(page, 0), "None of these"):
            await page.fill("#none-0", label)
        await page.click("form .button.main")
        await page.wait_for_url("**/summary")
        await sue.show(f"{b64(election)}/review")
        await page.click("main form button.main")
        await page.click(".sent a.main")
        await page.click("#open-correct")
        await page.get_by_label("A statement came late").check()
        await page.select_option("#statement-of", label="Bo")
        await page.get_by_label("The statement").fill("I kept the <b>books</b>.")
        await page.get_by_role("button", name="Show it on the ballot").click()
        await expect(page.locator(".corrections")).to_contain_text("statement was added or changed: Bo")
        await look(page, "statement")
    async with device(club.chromium, "phone", await mailed_link(town, election, email)) as phone:
        await says(phone, "Added later: I kept the <b>books</b>.", "If this wins, the seat stays open.")
        await look(phone, "late-ballot")
        await phone.get_by_text(label).click()
        await vote(phone)
        await phone.goto(f"{town.cluster.nodes[0].url}/e/#{b64(election)}")
        await says(phone, "Added later: I kept the <b>books</b>.")
        await look(phone, "late-public")
    await town.organiser.close(election)
    await until(
        lambda: any(
            f"No eligible candidate did better than “{label}”" in text_of(mail) for mail in town.letters(to=email)
        )
    )
    async with console.at(f"{b64(election)}/results") as sue:
        await says(sue.page, f"No eligible candidate did better than “{label}”")
        await expect(sue.page.locator("main")).not_to_contain_text("None of these")


async def test_a_trustees_link_leads_to_her_step_and_opens_nothing_else(club):
    town, organiser = club.town, club.town.organiser
    tess, other = await town.account(), await town.open_for(["other@next.example"], [motion("Another?")])
    election = await organiser.draft("Dues", [motion("Dues?")])
    await organiser.upload_roll(election, [RollMember(email=tess.email)])
    await town.invite_blind_trustee(election, tess.email, "Tess")
    await town.caught_up(tess)
    trustee = Trustee(tess, town.log(), rsa.generate(3072))
    await trustee.enrol(await trustee.invitation(election))
    await town.caught_up(tess)
    await organiser.open(election)
    await organiser.close(election)

    def links():
        return re.findall(r"http\S+/trustee=\S+", "".join(map(text_of, town.letters(to=tess.email))))

    await until(links)
    async with device(club.chromium, "phone", links()[0]) as page:
        await expect(page.locator("h1")).to_have_text("Dues")
        assert "trustee=" not in page.url
        await look(page, "trustee")
        api = Api(town.line, 0)
        api.bearer = await page.evaluate("JSON.parse(sessionStorage.login).access")
        await page.get_by_role("button", name="I have lost my key").click()
        await page.get_by_role("button", name="Sign in with a code").click()
        await expect(page.get_by_role("button", name="Send me a code")).to_be_visible()
    path = f"/api/elections/{b64(election)}"
    assert await refusal(api.ask("GET", f"/api/elections/{b64(other)}")) == "InvalidToken"
    assert await refusal(api.ask("POST", f"{path}/trustee-key/lost", {})) == "OnlyForVoting"
    for closed in ("/api/auth/me", "/api/elections", f"{path}/keepsake"):
        assert await refusal(api.ask("GET", closed)) == "OnlyForVoting"
    wrong = {"election": b64(other), "secret": links()[0].rpartition("=")[2]}
    assert await refusal(api.ask("POST", "/api/auth/trustee-link", wrong)) == "LinkEnded"


async def test_a_new_question_takes_the_settings_of_the_last(club, console):
    offices = [
        Question(office, "irv", ["Ada", "Bo", "Re-open"], 3, {"none_of_these": 2})
        for office in ("Chair?", "Secretary?", "Treasurer?", "Captain?")
    ]
    election = await club.town.organiser.draft("Offices", offices)
    await club.town.caught_up()
    async with console.at(f"{b64(election)}/questions") as sue:
        page = sue.page
        coach = await add_election(page, 4, "Coach?", ["Cy", "Di"])
        await expect(coach).to_contain_text("The ballot offers “Re-open”.")
        async with changing(coach, "Question and seats"):
            await page.get_by_label("Place on the ballot").select_option("1")
        await expect(page.locator(".contest h2").first).to_have_text("Coach?")
        await expect(page.locator(".contest button").first).to_be_focused()
        await look(page, "five-questions")
