"""The simple way to a vote when things go wrong or more is wanted, and how an organiser stays signed in."""

import asyncio
import re

import pytest
from playwright.async_api import Page, Route, expect

from ballot.ledger.format.base64url import unb64
from tests.stories.console import change, election_on, list_candidates
from tests.stories.people import says
from tests.stories.trustees import agree_to_count
from tests.support.pages.booth import sign_in
from tests.support.pages.chair import look as look_at
from tests.support.pages.club import FORM, Club
from tests.support.pages.club import club as club
from tests.support.town import PASSWORD, Town
from tests.support.waiting import until
from tests.web.console import Console
from tests.web.controls import choose_from_menu, sign_out
from tests.web.list_table import answer, leave_table, row_in
from tests.web.shots import SMALL, flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

REMEMBER_ANOTHER_FINGERPRINT = """async () => {
  const { openStore } = await importAsPage("lib/client/store.mjs");
  const { recordsOf, STORE } = await importAsPage("schemes/mixnet/trustee/records.mjs");
  const { api } = await importAsPage("ui/api.mjs");
  await (await openStore(STORE)).save(recordsOf(api.user.id, location.hash.slice(1)).fingerprints, ["C2YD"]);
}"""


async def look(page: Page, name: str) -> None:
    assert await flaws(page) == [], name


async def press(page: Page, name: str) -> None:
    await page.get_by_role("button", name=name, exact=True).first.click()


async def lose_the_answer(page: Page, pattern: str) -> None:
    """Presses Send. The nodes do what this request asks, but the page never hears of it."""

    async def lose(route: Route) -> None:
        await route.fetch()
        await route.abort()

    await page.route(re.compile(pattern), lose)
    await page.get_by_role("button", name="Send 2 invitations").dblclick()
    await expect(page.locator(".notice.bad")).to_be_visible()
    await page.unroute_all()


async def test_lost_answers_a_reload_and_double_taps_leave_one_election_and_one_invitation_each(club: Club) -> None:
    voters, question = ["ann@lost.example", "bo@lost.example"], "Shall we buy a new piano?"
    async with club.hands(f"/manage/#{FORM}", size="phone") as sue:
        page = sue.page
        await page.fill("#text-0", "Shall we buy a piano?")
        await page.fill("#roll", f"Name;E-mail;Shares\nAnn;{voters[0]};3\nBo;{voters[1]};4\nCy;cy@;1")
        await leave_table(page)
        await expect(page.locator("#list-doubt-0 input").first).to_be_focused()
        await look(page, "unclear")
        await answer(page, "doubt-0", "No")
        await expect(row_in(page, "badAddress", "cy@")).to_contain_text("Left out")
        await leave_table(page)
        await press(page, "Review")
        await expect(page.locator("h1")).to_have_text("Ready to send?")
        await says(page, "1 row is left out.")
        await expect(page.locator(".letter")).to_contain_text("You are invited to vote on “Shall we buy a piano?”")
        await page.fill("#organised_by", "Piano Friends")
        await expect(page.locator(".letter dd").first).to_contain_text("Piano Friends <")
        await look_at(page, "confirmation")
        await lose_the_answer(page, r"/api/elections\?")
        await page.reload()
        await page.get_by_role("link", name="Back to the draft").click()
        await page.fill("#text-0", question)
        await press(page, "Review")
        await lose_the_answer(page, "/roll/changes$")
        await page.reload()
        await lose_the_answer(page, "/open$")
        await lose_the_answer(page, "/mail$")
        await press(page, "Send 2 invitations")
        await expect(page.locator("h1")).to_have_text("2 invitations sent")
        await look(page, "sent")
    listed = (await club.town.organiser_account.api.ask("GET", "/api/elections?role=organiser")).json()["elections"]
    made = [(one["title"], one["status"], one["roll_size"]) for one in listed if "piano" in one["title"]]
    assert made == [(question, "open", 2)]
    assert [len(club.town.letters(to=voter)) for voter in voters] == [1, 1]


async def test_starting_points_and_the_summary_lose_no_typing(club: Club, console: Console) -> None:
    members = {"name": "members.csv", "mimeType": "", "buffer": b"E-mail\nann@kept.example\nbo@kept.example\n"}
    async with console.at(FORM) as sue:
        page = sue.page
        await page.set_viewport_size(SMALL["viewport"])
        await page.emulate_media(color_scheme="dark")
        await look(page, "empty")
        await sue.write("#text-0", "Who conducts?")
        await page.set_input_files("input[type=file]", members)
        await sue.press("[name=start]:checked", "ArrowRight")
        await expect(page.locator("#text-0")).to_have_value("Who conducts?")
        for place, name in enumerate(["Ada", "Grace", "Katherine"]):
            await page.fill(f"#option-0-{place}", name)
        await page.select_option("#seats-0", "2")
        await look(page, "people")
        await choose_from_menu(page, "add-question-1", "Motion")
        await look(page, "several")
        await press(page, "Remove question 2")
        await press(page, "More options")
        await expect(page.locator(".summary")).to_contain_text("2 voters")
        await look_at(page, "summary")
        name = page.url.partition("#")[2].partition("/")[0]
    draft = (await club.town.organiser_account.api.ask("GET", f"/api/elections/{name}")).json()
    [question] = draft["questions"]
    assert (draft["title"], question["method"], question["rules"]) == (
        "Who conducts?",
        "approval",
        {"seats": 2, "ties": "decide"},
    )
    assert (question["options"], draft["roll_size"]) == (["Ada", "Grace", "Katherine"], 2)
    assert draft["personal_links"]


async def test_a_list_with_weights_and_a_meeting_take_over_what_was_typed(club: Club, console: Console) -> None:
    members, question = "E-mail;Votes\nann@weights.example;3\nbo@weights.example;4", "Shall we mend the roof?"
    async with console.at(FORM) as sue:
        page = sue.page

        async def fill_in() -> None:
            await page.fill("#text-0", question)
            await page.fill("#roll", members)
            await leave_table(page)
            await expect(page.locator("main")).to_contain_text("takes a few more steps")

        async def add_the_voters() -> str:
            await expect(page.locator("h1")).to_have_text("Who may vote?")
            await expect(page.locator("main")).to_contain_text("The roll: 2 voters")
            return page.url.partition("#")[2].partition("/")[0]

        await fill_in()
        await press(page, "Go on")
        election = await add_the_voters()

        await sue.show(FORM)
        await fill_in()
        await page.get_by_role("link", name="Meeting Live voting").click()
        await expect(page.locator("main")).to_contain_text("What you have typed is kept")
        await page.fill("#title", "Owners' meeting")
        await press(page, "Save")
        await page.wait_for_url("**/summary")
        await press(page, "Go on")  # To the vote that is not saved yet.
        await expect(page.locator("#text-0")).to_have_value(question)
        await change(page, "voters")
        meeting = await add_the_voters()
        await sue.show(f"{meeting}/agenda")
        await expect(page.locator("#text-0")).to_have_value(question)
        await page.click("main .actions button.main")
        await expect(page.locator(".agenda h2:visible")).to_have_text([question])
    ask = club.town.organiser_account.api.ask
    assert (await ask("GET", f"/api/elections/{election}")).json()["questions"][0]["text"] == question
    for name in (election, meeting):
        roll = (await ask("GET", f"/api/elections/{name}/roll")).json()["voters"]
        assert sorted(voter["weight"] for voter in roll) == [3, 4]
        await club.town.organiser.cancel(unb64(name), mail=False)


async def welcome_link(town: Town, email: str) -> str:
    await (await town.admin()).api.ask("POST", "/api/roles", {"email": email, "role": "organiser"})

    def links() -> list[str]:
        texts = [letter.get_body(("plain",)).get_content() for letter in town.letters(to=email)]
        return re.findall(r"\S+#welcome=\S+", "\n".join(texts))

    await until(links)
    [link] = links()
    return link


async def test_a_welcome_link_does_not_get_around_a_password_even_for_voting(town: Town) -> None:
    account = await town.account(password=True)
    challenge, code = (await welcome_link(town, account.email)).partition("=")[2].split(".")

    async def enter(**more: object) -> dict:
        fields = {"challenge": challenge, "code": code, **more}
        return (await town.ask("POST", "/api/auth/otp/verify", body=fields)).json

    assert [(await enter(voting=voting))["refusal"] for voting in (False, True)] == 2 * ["PasswordNeeded"]
    assert (await enter(password=PASSWORD))["user"]["roles"] == ["organiser"]


async def test_signing_out_everywhere_ends_a_welcome_link(town: Town) -> None:
    account = await town.account()
    challenge, code = (await welcome_link(town, account.email)).partition("=")[2].split(".")
    await account.api.ask("DELETE", "/api/auth/sessions")
    answer = await town.ask("POST", "/api/auth/otp/verify", body={"challenge": challenge, "code": code})
    assert answer.json["refusal"] == "CodeExpired"


async def test_a_welcome_link_signs_in_once_and_the_login_follows_her_tabs_and_her_own_computer(club: Club) -> None:
    town, email = club.town, "newly.appointed@example.org"
    link = await welcome_link(town, email)
    async with club.at(link) as elsewhere, club.at(link) as first:
        await elsewhere.fill("#text-0", "Typed elsewhere")  # Merely opening it uses nothing up.
        await press(first, "More options")
        await expect(first.locator("#contact")).to_have_value(email)
        assert await first.evaluate("localStorage.login") is None

        second = await first.context.new_page()
        await second.goto(link)
        await expect(second.locator("#sign-out")).to_be_attached()
        await second.wait_for_function("() => !sessionStorage.welcome")  # An unused one would undo a sign-out.
        await second.goto(f"{club.url}/manage/#")
        await expect(second.locator(".home")).to_be_visible()
        third = await first.context.new_page()
        for path, words in (("branding", "Only an admin"), ("ops", "This is for admins")):
            await third.goto(f"{club.url}/{path}/")
            await expect(third.locator("main")).to_contain_text(words)
        await third.close()
        renew = "importAsPage('ui/api.mjs').then(({ api }) => api.confirm().then(() => api.refreshToken))"
        for tab, other in 2 * [(first, second), (second, first)]:
            token = await tab.evaluate(renew)
            assert token, "a tab used a refresh token that the other had used"
            await other.wait_for_function("(token) => JSON.parse(sessionStorage.login).refresh === token", arg=token)
        await sign_out(second)
        await asyncio.gather(*(expect(tab.locator("#email")).to_be_visible() for tab in (first, second)))

        await press(elsewhere, "More options")
        await expect(elsewhere.get_by_role("alert")).to_contain_text("can no longer sign you in")
        await elsewhere.get_by_label("This is my own device").check()
        await look(elsewhere, "signin")
        await sign_in(elsewhere, town, email)
        await expect(elsewhere.locator("h1")).to_have_text("Typed elsewhere")
        next_day = await elsewhere.context.new_page()
        await elsewhere.close()
        await next_day.goto(f"{club.url}/manage/")
        await choose_from_menu(next_day, "menu", "Your account")
        await expect(next_day.get_by_label("This is my own device")).to_be_checked()
        await sign_out(next_day)
        await expect(next_day.locator("#email")).to_be_visible()
        assert await next_day.evaluate("localStorage.length") == 0


@pytest.mark.extended
async def test_one_tick_keeps_the_votes_secret_from_the_server_and_the_organiser_counts_them(club: Club) -> None:
    town, passphrase = club.town, "four words of my own"
    voter = await town.voter()
    async with club.hands(f"/manage/#{FORM}", size="phone") as sue:
        page = sue.page
        await page.fill("#text-0", "Shall we sell the boat?")
        await page.fill("#roll", voter.account.email)
        await press(page, "Review")
        await page.click("#change-secrecy")
        await page.get_by_label("Hold the only key myself").click()
        await says(page, "If you lose the key or forget the passphrase, nobody can count the votes")
        await page.fill("#passphrase", passphrase)
        await press(page, "Send 1 invitation")
        await says(page, "The two passphrases differ.")
        await page.fill("#again", passphrase)
        await look_at(page, "simple-own-key")
        async with page.expect_download():
            await press(page, "Send 1 invitation")
        await says(page, "1 invitation sent", "Your key file is in your downloads")
        name = election_on(page)
        shown = await town.organiser.election(unb64(name))
        assert (shown["scheme"], [trustee["name"] for trustee in shown["trustees"]]) == ("mixnet", ["Organiser"])
        await town.vote(voter, await voter.fetch_election(unb64(name)))
        await town.organiser.close(unb64(name))
        await page.goto(f"{club.url}/manage/#{name}/trustees")
        await says(page, "1 ballot is ready to be counted")
        await expect(page.get_by_label("Your key file")).to_be_hidden()  # This browser has a copy.
        await page.goto(f"{club.url}/trustee/#{name}")
        await page.fill("#passphrase", passphrase)
        await press(page, "Open my key")
        await says(page, "If you have counted this vote before")
        await expect(page.get_by_text("This browser has no record of the fingerprint")).to_be_hidden()

        # As if a server had swapped the keys since she saw the fingerprint.
        await page.evaluate(REMEMBER_ANOTHER_FINGERPRINT)
        await page.reload()
        await page.fill("#passphrase", passphrase)
        await press(page, "Open my key")
        await says(page, "The key has changed")
        await expect(page.get_by_role("button", name="Count the votes")).to_be_hidden()
        await look_at(page, "trustee-key-changed")
        await press(page, "I have compared the new fingerprint")
        await agree_to_count(page)
        await says(page, "The votes are counted.")


async def test_the_form_offers_no_method_while_each_candidate_faces_yes_or_no(console):
    async with console.at("new/start") as sue:
        page = sue.page
        await page.click(".tile:has([value=people])")
        await page.get_by_label("How many seats?").select_option("2")
        await list_candidates(page, ["Ada", "Bo"])
        await expect(page.locator("main")).to_contain_text("people vote Yes or No on each")
        await expect(page.locator("#way-0")).to_have_count(0)
        await list_candidates(page, ["Ada", "Bo", "Cy"])
        await expect(page.locator("#way-0")).to_have_value("approval")
        await expect(page.locator("main")).not_to_contain_text("ERS97")
