"""Correcting a vote in the console: what follows a corrected name, a colleague's changes, and a new key."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.voting.definitions.question import About, Question
from tests.stories.console import election_on
from tests.stories.people import look, press, says
from tests.support.coded import in_days
from tests.support.mail import text_of
from tests.support.pages.booth import sign_in
from tests.support.pages.club import FORM
from tests.support.pages.club import club as club
from tests.support.waiting import until
from tests.web.controls import choose_from_menu

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]


async def test_rules_follow_a_corrected_name_and_a_colleagues_changes_are_kept(club, console):
    town, organiser = club.town, club.town.organiser
    rules = {"seats": 2, "limits": [{"name": "Acme", "candidates": ["Ada Breg", "Bo", "Di"], "at_most": 1}]}
    about = [About("Employer: Acme"), About(), About(), About()]
    board = Question("Board?", "stv", ["Ada Breg", "Bo", "Cy", "Di"], 4, rules, about=about)
    chair = Question(
        "Chair?", "schulze", ["Ada Breg", "Ed", "Nobody"], 3, {"default_option": "Nobody", "ratios": {"Ed": 2}}
    )
    election = await organiser.draft("Officers", [board, chair], closes_at=in_days(2).isoformat(), one_office=True)
    await organiser.amend(election, {"audience": "everyone"})
    await organiser.upload_roll(election, [RollMember(email="renamed@next.example")])
    await organiser.open(election)
    await town.caught_up()
    path, later = f"/api/elections/{b64(election)}", in_days(9)
    statement = {"question": 0, "name": "Ada Breg", "text": "I can add."}
    async with console.at(f"{b64(election)}/reissue") as sue:
        page = sue.page
        for line, name in (("0-0", "Ada Berg"), ("0-3", "Di Fox"), ("1-1", "Ed Lee")):
            await page.fill(f"#option-{line}", name)
        await look(page, "correction-who")
        for name in ("Ada Berg", "Di Fox"):
            await page.get_by_role("group", name=f"“{name}” was").get_by_role("button", name="The same person").click()
        await choose_from_menu(page, "menu", "Elections")
        await sue.show(f"{b64(election)}/reissue")
        await expect(page.locator("#option-0-0")).to_have_value("Ada Berg")
        await press(page, "Review")
        await says(page, "“Acme” applies to Ada Berg, Bo, Di Fox.", "Ada Berg can win only one of these")
        await town.organiser_account.api.ask("POST", f"{path}/statement", statement)
        await town.organiser_account.api.ask("POST", f"{path}/withdraw", {"question": 0, "name": "Di"})
        await town.organiser_account.api.ask("POST", f"{path}/deadline", {"closes_at": later.isoformat()})
        await press(page, "Send the corrected vote")
        await says(page, "Nothing was sent", "“Acme” applies to Ada Berg, Bo.")
        await look(page, "correction-merged")
        await press(page, "Review it again")
        await press(page, "Send the corrected vote")
        await page.wait_for_url("**/sent")
        shown = await organiser.election(unb64(election_on(page)))
    async with club.at(f"/e/#{b64(election)}") as public:
        onward = public.get_by_role("link", name="Go to the corrected vote")
        await expect(onward).to_have_attribute("href", f"/vote/#{shown['id']}")
        await look(public, "replaced-public")
    board, chair = shown["questions"]
    assert (board["options"], board["rules"]["limits"][0]["candidates"]) == (
        ["Ada Berg", "Bo", "Cy"],
        ["Ada Berg", "Bo"],
    )
    assert board["about"][0]["text"] == "Employer: Acme\n\nI can add."
    assert (chair["rules"]["ratios"], chair["options"][0], shown["one_office"]) == ({"Ed Lee": 2}, "Ada Berg", True)
    assert shown["closes_at"][:16] == later.isoformat()[:16]


@pytest.mark.parametrize(
    ("reason", "words"), [("A typo.", "1 invitation sent"), ("Two typos.", "What you changed since was not sent.")]
)
async def test_after_a_lost_answer_only_the_same_correction_is_reported_as_sent(club, console, reason, words):
    election = await club.town.open_for(["lost@next.example"], closes_at=in_days(2).isoformat())

    async def lose_the_answer(route):
        await route.fetch()
        await route.abort()

    async with console.at(f"{b64(election)}/reissue") as sue:
        page = sue.page
        await press(page, "Review")
        await page.get_by_label("What was wrong?").fill("A typo.")
        await page.route("**/reissue", lose_the_answer)
        await press(page, "Send the corrected vote")
        await says(page, "No connection")
        await page.unroute("**/reissue")
        await page.get_by_label("What was wrong?").fill(reason)
        await press(page, "Send the corrected vote")
        await says(page, words)
        await look(page, "correction-repeated")


async def test_a_vote_that_is_secret_from_the_server_is_corrected_in_one_step(club):
    email = "secret@next.example"

    async def choose_a_passphrase(page):
        for name in ("passphrase", "again"):
            await page.fill(f"#{name}", "four words of my own")

    async with club.hands(f"/manage/#{FORM}") as sue:
        page = sue.page
        await page.fill("#text-0", "Shall we sell the baot?")
        await page.fill("#roll", email)
        await press(page, "Review")
        await page.click("#change-secrecy")
        await page.get_by_label("Hold the only key myself").click()
        await choose_a_passphrase(page)
        async with page.expect_download():
            await press(page, "Send 1 invitation")
        await page.get_by_role("link", name="Correct and send again").click()
        await page.get_by_label("The question", exact=True).fill("Shall we sell the boat?")
        await press(page, "Review")
        await page.get_by_label("What was wrong?").fill("It is the boat.")
        await look(page, "new-key")
        await choose_a_passphrase(page)
        for words in ("Corrected vote: Shall we sell the boat?", "The reason: It is the boat."):
            await expect(page.locator(".letter")).to_contain_text(words)
        await look(page, "corrected-mail")
        async with page.expect_download():
            await press(page, "Send the corrected vote")
        await says(page, "1 invitation sent")
        shown = await club.town.organiser.election(unb64(election_on(page)))
    assert (shown["scheme"], shown["status"], shown["title"]) == ("mixnet", "open", "Shall we sell the boat?")
    await until(lambda: any("It is the boat." in text_of(mail) for mail in club.town.letters(to=email)))
    assert len(club.town.letters(to=email)) == 2


async def test_invitations_from_the_dashboard_order_the_result_mail_unless_she_chose_otherwise(club, console):
    api = club.town.organiser_account.api
    for choices in ((), (True, False)):
        name = b64(await club.town.open_for([f"{len(choices)}@announced.example"]))
        for automatic in choices:
            await api.ask("PUT", f"/api/elections/{name}/result-mail", {"automatic": automatic})
        async with console.at(f"{name}/live") as sue:
            await sue.page.click(".next button.main")
            await sue.page.click("dialog[open]:has(.letter) button.main")
            await sue.page.locator(".notice.good").wait_for()
            await sue.page.click("#open-deadline-action")
            await expect(sue.page.get_by_label("Email the result to the voters")).to_be_checked(checked=not choices)
            await sue.page.keyboard.press("Escape")


async def test_a_ballot_that_is_cast_after_the_correction_leads_to_the_corrected_vote(pages):
    town, voter = pages.town, await pages.town.account()
    election = await town.open_for([voter.email, *(f"{number}@stale.example" for number in range(5))])
    async with pages.at(f"/vote/#{b64(election)}", "phone") as page:
        await sign_in(page, town, voter.email)
        await page.tap("#question-0 >> text=Apple")
        await page.route("**/status", lambda to: to.abort())  # Otherwise the page may notice it by itself.
        await press(page, "Review")
        await town.organiser_account.api.ask("POST", f"/api/elections/{b64(election)}/reissue", {"reason": "A typo."})
        await page.unroute("**/status")
        await press(page, "Cast my vote")
        await expect(page.get_by_role("button", name="Go to the corrected vote")).to_be_visible()
