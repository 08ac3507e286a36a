"""A sports club's year: a typo is corrected, the same people are asked again, and the secretary hands over."""

import pytest
from playwright.async_api import Page, expect

from ballot.ledger.format.base64url import unb64
from tests.stories import console, crowd, golden
from tests.stories.effort import WATCHING
from tests.stories.people import Person, confirm, look, press, says, vote
from tests.stories.stage import Stage
from tests.support.links import mailed_link
from tests.support.mail import text_of
from tests.support.waiting import until
from tests.web.controls import choose_from_menu
from tests.web.shots import device

pytestmark = [pytest.mark.cluster, pytest.mark.extended]

SECRETARY, SUCCESSOR = "sue@harriers.example", "tom@harriers.example"
TYPO, MEANT = "Shall we raise the subscription to £54?", "Shall we raise the subscription to £45?"
NEXT = "Shall we buy a new mower?"
TO_LINE = """To: Alan Price <alan@mail.example>; "O'Neill, Beth" <beth@mail.example>; carl@mail.example;
"ian@mail.example" <ian@mail.example>; Ken Abbott (ken@mail.example) <ken@mail.example>; Lena Fox
<lena@mail.example>"""
MEMBERS = [f"{name}@mail.example" for name in ("alan", "beth", "carl", "ian", "ken", "lena")]
ALAN, BETH, *OTHERS = MEMBERS


async def taps(page: Page) -> int:
    """Since this was asked last."""
    return await page.evaluate("() => { const { taps } = effort; effort.taps = 0; return taps; }")


class Club:
    def __init__(self, stage: Stage) -> None:
        self.stage, self.town = stage, stage.town

    async def mail(self, email: str, words: str) -> str:
        def found() -> list[str]:
            return [text for text in map(text_of, self.town.letters(to=email)) if words in text]

        await until(found)
        return found()[0]

    async def _ask(self, page: Page, question: str) -> None:
        await page.get_by_label("Your question").click()
        await page.keyboard.insert_text(question)

    async def _send(self, page: Page) -> str:
        await says(page, "7 will get a vote")
        await press(page, "Review")
        await press(page, "Send 7 invitations")
        await expect(page.locator("h1")).to_have_text("7 invitations sent")
        return console.election_on(page)

    async def she_pastes_the_recipients_and_sends_her_question(self, page: Page) -> str:
        await page.get_by_role("link", name="New vote").click()
        await self._ask(page, TYPO)
        await page.get_by_label("Who votes?").click()
        await page.keyboard.insert_text(TO_LINE)
        await press(page, "Add me")
        return await self._send(page)

    async def votes_by_the_first_link(self, first: str, email: str, answer: str, *, is_corrected: bool) -> None:
        async with device(self.stage.chromium, "phone", await mailed_link(self.town, unb64(first), email)) as page:
            await expect(page.locator(".question h2")).to_have_text(MEANT if is_corrected else TYPO)
            if is_corrected:
                await says(page, "This vote was corrected.")
                await look(page, "corrected-ballot")
            await vote(page, [answer])

    async def she_corrects_the_typo(self, page: Page) -> str:
        await look(page, "sent")
        await taps(page)
        await page.get_by_role("link", name="Correct and send again").click()
        await page.get_by_label("The question", exact=True).click()
        await page.get_by_label("The question", exact=True).fill(MEANT)
        await says(page, "A corrected ballot discards the 1 vote cast so far.")
        await look(page, "correction")
        await press(page, "Review")
        await says(page, "1 person has voted, and must vote again.")
        await page.get_by_label("What was wrong?").fill("It is £45, not £54.")
        await expect(page.locator(".letter")).to_contain_text("It is £45, not £54.")
        await look(page, "correction-review")
        await press(page, "Send the corrected vote")
        assert await taps(page) == 4
        await expect(page.locator("h1")).to_have_text("7 invitations sent")
        assert "Please vote again." in await self.mail(ALAN, "It is £45, not £54.")
        assert "vote again" not in await self.mail(BETH, "It is £45, not £54.")
        assert len(self.town.letters(to=BETH)) == 2, "the correction is one mail"
        return console.election_on(page)

    async def she_closes_and_members_get_the_figures(self, page: Page) -> None:
        await page.get_by_role("link", name="Follow").click()
        await press(page, "Deadline")
        await expect(page.get_by_label("Email the result to the voters")).to_be_checked()
        await page.keyboard.press("Escape")
        await look(page, "dashboard")
        await console.close(page)
        for email in MEMBERS:
            text = await self.mail(email, "The votes are counted")
            assert MEANT in text and "Carried." in text and "Yes: 4 · No: 2" in text

    async def she_asks_the_same_people_again(self, page: Page) -> str:
        await page.get_by_role("link", name="Elections").click()
        await taps(page)
        await page.get_by_role("link", name="New vote").click()
        await self._ask(page, NEXT)
        await press(page, "The same people as last time (7)")
        return await self._send(page)

    async def she_hands_everything_over(self, page: Page, admin: str) -> None:
        await choose_from_menu(page, "menu", "Hand over to a successor")
        await page.get_by_label("Your successor’s email address").fill(SUCCESSOR)  # noqa: RUF001
        await look(page, "hand-over")
        await press(page, "Hand everything over")
        await confirm(page, "Hand everything over")
        await says(page, f"Handed over to {SUCCESSOR}")
        await page.get_by_role("link", name="Elections").click()
        await expect(page.get_by_role("link", name="New vote")).to_have_count(0)
        assert SUCCESSOR in await self.mail(admin, f"{SECRETARY} has handed")

    async def her_successor_finds_everything(self) -> None:
        async with Person(self.stage, SUCCESSOR).sitting("laptop", f"{self.stage.url}/manage/") as page:
            await says(page, MEANT, NEXT)
            await expect(page.get_by_text(TYPO)).to_have_count(0)
            await look(page, "successor")
            await page.get_by_role("link", name="New vote").click()
            await expect(page.get_by_role("button", name="The same people as last time (7)")).to_be_visible()


async def test_the_sports_clubs_year(stage: Stage) -> None:
    club, admin = Club(stage), await stage.town.admin()
    await stage.make_organiser(SECRETARY)
    async with Person(stage, SECRETARY).sitting("laptop", f"{stage.url}/manage/") as page:
        await page.evaluate(WATCHING)
        first = await club.she_pastes_the_recipients_and_sends_her_question(page)
        first_taps = await taps(page)
        await club.votes_by_the_first_link(first, ALAN, "No", is_corrected=False)
        corrected = await club.she_corrects_the_typo(page)
        await club.votes_by_the_first_link(first, ALAN, "Yes", is_corrected=True)
        others = [crowd.by_mail(stage, email) for email in (BETH, *OTHERS)]
        await crowd.votes(stage, corrected, others, 3 * [[["Yes"]]] + 2 * [[["No"]]])
        await club.she_closes_and_members_get_the_figures(page)
        running = await club.she_asks_the_same_people_again(page)
        assert (await taps(page), first_taps) == (5, 6)
        await page.goto(f"{stage.url}/manage/#{corrected}/results")
        await golden.compare_page("sports_club", page)
        await page.go_back()
        await club.she_hands_everything_over(page, admin.email)
    await club.mail(SUCCESSOR, "over to you")
    await club.her_successor_finds_everything()
    assert (await admin.api.ask("GET", f"/api/elections/{running}")).json()["current_contact"] == SUCCESSOR
    await stage.audited()
