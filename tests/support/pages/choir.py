"""The choir's vote, which a story checks and the manual's pictures show."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import datetime
from zoneinfo import ZoneInfo

from playwright.async_api import Page, expect

from ballot.ledger.format.base64url import unb64
from tests.stories import console, crowd, golden
from tests.stories.effort import WATCHING, Effort, measure
from tests.stories.people import press, says
from tests.stories.stage import Stage
from tests.support.links import mailed_link
from tests.support.mail import text_of
from tests.support.waiting import until
from tests.web.controls import choose_from_menu
from tests.web.shots import device, flaws

SECRETARY = "secretary@choir.example"
CHOIR = "Riverside Choir"
QUESTION = "Shall we sing at the summer festival?"
ZONE = "Europe/London"
FRIDAY = 4
NAMES = """Alice Moreau, Ben Okafor, Clara Lindqvist, David Chen, Eva Novak, Farid Haddad, Grace O'Neill, Hugo Martins,
Ines Ribeiro, Jonas Weber, Kaori Sato, Liam Murphy, Maria Rossi, Noah Jansen, Olga Petrenko, Pablo Ortega, Rosa Klein,
Sam Patel, Tereza Dvořák, Umut Kaya, Vera Nilsson, Will Turner, Xenia Pappas, Yusuf Demir, Zoe Laurent"""
SINGERS = {f"{name.split()[0].lower()}@mail.example": name.strip() for name in NAMES.split(",")}
OTHERS = 10 * [[["Yes"]]] + 3 * [[["No"]]]


class Choir:
    def __init__(self, stage: Stage) -> None:
        self.stage, self.town = stage, stage.town
        self.id, self._laptop = "", None

    async def look(self, page: Page, name: str) -> None:
        """At each screen that matters. The manual's pictures are taken here."""
        await page.evaluate("window.isBeingChecked = true")  # The check opens dialogs that she never sees.
        assert await flaws(page) == [], name
        await page.evaluate("window.isBeingChecked = false")

    @asynccontextmanager
    async def at_her_laptop(self, url: str, script: str = "") -> AsyncIterator[Page]:
        """The browser is closed in between."""
        laptop = {"viewport": {"width": 1280, "height": 720}, "timezone_id": ZONE, "storage_state": self._laptop}
        async with device(self.stage.chromium, "desktop", url, script=script, **laptop) as page:
            yield page
            self._laptop = await page.context.storage_state()

    def _link_in(self, text: str) -> str:
        [link] = [word for word in text.split() if word.startswith(self.stage.url)]
        return link

    async def the_secretary_is_made_an_organiser(self) -> None:
        admin = await self.town.admin()
        await admin.api.ask("PUT", "/api/branding", {"name": CHOIR, "colour": ""})
        await admin.api.ask("POST", "/api/roles", {"email": SECRETARY, "role": "organiser"})

    async def she_follows_the_link_in_her_mail_and_sends_the_invitations(self) -> Effort:
        await until(lambda: self.town.letters(to=SECRETARY))
        [mail] = self.town.letters(to=SECRETARY)
        link = self._link_in(text_of(mail))
        async with self.at_her_laptop(link, WATCHING) as page:
            await page.get_by_label("Your question").click()
            await page.keyboard.insert_text(QUESTION)
            await page.get_by_label("Who votes?").click()
            await page.keyboard.insert_text("\n".join(f"{name} <{email}>" for email, name in SINGERS.items()))
            await page.get_by_role("radio", name="Friday").click()
            await says(page, "25 will get a vote")
            await self.look(page, "form")
            await press(page, "Review")
            await expect(page.locator(".reviewed-question h3")).to_have_text(QUESTION)
            await says(page, "25 will get a vote", "Friday")
            await expect(page.get_by_label("From your organisation")).to_have_value(CHOIR)
            await self.look(page, "confirmation")
            await press(page, "Send 25 invitations")
            await expect(page.locator("h1")).to_have_text("25 invitations sent")
            effort, self.id = await Effort.of(mail, page), console.election_on(page)
            await self.look(page, "sent")
            await choose_from_menu(page, "menu", "Your account")
            await page.get_by_label("This is my own device").check()
        admin = await self.town.admin()
        election = (await admin.api.ask("GET", f"/api/elections/{self.id}")).json()
        assert election["audience"] == "signed-in"
        assert datetime.fromisoformat(election["closes_at"]).astimezone(ZoneInfo(ZONE)).weekday() == FRIDAY
        assert sorted(letter["To"].addresses[0].addr_spec for letter in self.town.letters(QUESTION)) == sorted(SINGERS)
        assert len(self.town.letters(to=SECRETARY)) == 1, "she needed no code"
        return effort

    async def a_singer_taps_the_link_taps_yes_and_casts(self) -> None:
        email = next(iter(SINGERS))
        link = await mailed_link(self.town, unb64(self.id), email)
        async with device(self.stage.chromium, "phone", link, timezone_id=ZONE) as page:
            await page.locator(".question").get_by_text("Yes", exact=True).tap()
            await self.look(page, "ballot")
            await press(page, "Review")
            await says(page, "Check your vote")
            await self.look(page, "review")
            await press(page, "Cast my vote")
            await says(page, "Your vote is recorded")
            await self.look(page, "recorded")

    async def others_vote(self) -> None:
        others = [crowd.by_mail(self.stage, email) for email in list(SINGERS)[1 : 1 + len(OTHERS)]]
        await crowd.votes(self.stage, self.id, others, OTHERS)

    async def she_is_still_signed_in_follows_the_turnout_and_closes(self) -> None:
        async with self.at_her_laptop(f"{self.stage.url}/manage/") as page:
            await says(page, "Open now", "14 of 25 voted")
            await self.look(page, "home")
            await page.get_by_role("link", name=QUESTION).click()
            await expect(page.locator(".key-figures")).to_contain_text("56%")
            size = await measure(page)
            print(f"\nthe open vote: {size}")
            assert size.controls <= 25, str(size)
            await self.look(page, "turnout")
            await console.go(page, "Voters")
            await says(page, "Alice Moreau")
            await self.look(page, "roll")
            await console.go(page, "Turnout")
            await console.close(page)

    async def she_gets_a_mail_with_the_result(self) -> None:
        def results() -> list[str]:
            texts = map(text_of, self.town.letters(to=SECRETARY))
            return [text for text in texts if "The votes are counted" in text]

        await until(results)
        [text] = results()
        assert QUESTION in text and "carried" in text.lower() and "not carried" not in text.lower()
        async with self.at_her_laptop(self._link_in(text)) as page:
            await expect(page.locator(".winner").last).to_contain_text("Carried")
            await self.look(page, "verdict")
            await golden.compare_page("choir", page)

    async def votes(self) -> Effort:
        await self.the_secretary_is_made_an_organiser()
        effort = await self.she_follows_the_link_in_her_mail_and_sends_the_invitations()
        print(f"\nfrom her mail to the sent invitations: {effort}")
        await self.a_singer_taps_the_link_taps_yes_and_casts()
        await self.others_vote()
        await self.she_is_still_signed_in_follows_the_turnout_and_closes()
        await self.she_gets_a_mail_with_the_result()
        return effort
