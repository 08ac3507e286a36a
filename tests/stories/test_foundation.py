"""A foundation takes nominations for its board, elects five with a limit for employers, and later fills a vacancy."""

import re
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest
from playwright.async_api import Locator, Page, expect

from ballot.client.account import Account
from ballot.ledger.format.base64url import unb64
from tests.stories import console, crowd, golden
from tests.stories.people import Person, confirm, press, says
from tests.stories.stage import Stage
from tests.support.pages.chair import look
from tests.support.pages.editor import picture
from tests.support.waiting import until
from tests.web.controls import choose_from_menu
from tests.web.result import open_rulings
from tests.web.shots import profile

pytestmark = [pytest.mark.cluster, pytest.mark.extended]

TITLE = "Board election"
EMPLOYERS = {
    "Ada": "Acme",
    "Cy": "Initech",
    "Di": "Globex",
    "Ed": "Hooli",
    "Flo": "Initech",
    "Bo": "ACME",
    "Gus": "Umbrella",
    "Hal": "Globex",
    "Ivy": "Hooli",
}
ORDER = [*EMPLOYERS][:7]
SUPPORTERS = ["Kim", "Lou", "Max"]
STATEMENT = (200 * "I have maintained our compiler for nine years now. ")[:10_000]
REASON = "A member for less than a year."


def address(name: str) -> str:
    return f"{name.lower()}@foundation.example"


def card(page: Page, name: str) -> Locator:
    return page.locator("li.nominee").filter(has=page.get_by_role("heading", name=name, exact=True))


def row(page: Page, name: str) -> Locator:
    return page.get_by_role("row").filter(has=page.get_by_role("button", name=name, exact=True))


class Foundation:
    def __init__(self, stage: Stage) -> None:
        self.stage, self.secretary, self.id = stage, Person(stage, address("secretary")), ""
        self.accounts: dict[str, Account] = {}

    async def mail(self, name: str, words: str) -> str:
        def found() -> list[str]:
            texts = (mail.get_body(("plain",)).get_content() for mail in self.stage.town.letters(to=address(name)))
            return [text for text in texts if words in " ".join(text.split())]

        await until(found)
        return found()[0]

    @asynccontextmanager
    async def following(self, name: str, words: str) -> AsyncIterator[Page]:
        """On a phone, from the personal link in the mail with these words."""
        async with profile(self.stage.chromium, "phone") as context:
            page = await context.new_page()
            await page.goto(re.search(r"http\S+/link=[\w-]+", await self.mail(name, words))[0])
            yield page

    async def ask(self, name: str, method: str, path: str, body: dict) -> dict:
        if name not in self.accounts:
            self.accounts[name] = await self.stage.town.account(address(name))
        return (await self.accounts[name].api.ask(method, f"/api/nominations/{self.id}/{path}", body)).json()

    async def the_secretary_calls_for_nominations(self, page: Page) -> None:
        await console.begin(page, TITLE, "Open Compiler Foundation", self.secretary.email)
        board = await console.ask(page, 0, "Board", None, seats=5)
        async with console.adding(board, "Limit"):
            await page.get_by_label("What does the limit go by?").fill("Employer")
            await page.get_by_label("Most seats for those with the same answer").fill("2")
            await page.get_by_label("Answers of those who keep their seats").fill("Acme")
        await console.ask(page, 1, "Auditor", None)
        await console.save(page)
        await console.change(page, "voters")
        self.id = console.election_on(page)
        members, names = self.stage.folder / "members.csv", [*EMPLOYERS, "Jo", *SUPPORTERS]
        members.write_text("\n".join(["Name,Email", *(f"{name},{address(name)}" for name in names)]))
        await page.get_by_label("Open a file").set_input_files(members)
        await press(page, f"Put {len(names)} voters on the roll")
        await says(page, f"The roll: {len(names)} voters")
        await console.change(page, "nominations")
        await page.get_by_label("Supporters needed").fill("3")
        await page.get_by_label("The candidate is elected without a vote").check()
        await look(page, "nominations-call")
        await press(page, "Call for nominations")
        await press(page, "Mail the members")
        await press(page, "Send this mail")
        await says(page, "Call for nominations", "emails were sent.")

    async def kim_proposes_ada_who_consents_and_finds_supporters(self) -> None:
        async with self.following("Kim", "You can stand yourself") as page:
            await says(page, "Supporters needed for a nomination: 3.")
            await look(page, "nominate-start")
            await page.get_by_role("button", name="Propose another member").first.click()
            await page.get_by_label("Whom do you propose?").fill("ada")
            await press(page, "Send the proposal")
            await says(page, "Your proposal is recorded.")
        async with self.following("Ada", "A member has proposed you for “Board”") as page:
            await says(page, "You become a candidate only if you agree.")
            await look(page, "nominate-proposed")
            await press(page, "Agree to stand")
            await page.get_by_label("Employer").fill("Acme")
            await page.get_by_label("Photo").set_input_files(
                {"name": "a.png", "mimeType": "image/png", "buffer": picture()}
            )
            await page.get_by_label("Statement").fill(f"{STATEMENT}!")
            await press(page, "Agree and send")
            await says(page, "This is too long: 10,001 characters")
            await page.get_by_label("Statement").fill(STATEMENT)
            await look(page, "nominate-form")
            await press(page, "Agree and send")
            await says(page, "Supporters: 1 of 3")
            await look(page, "nominate-own")
            link = await card(page, "Ada").get_by_role("link").inner_text()
        async with Person(self.stage, address("Lou")).sitting("phone", link) as page:
            await says(page, "Employer: Acme")
            await look(page, "nominate-support")
            await press(page, "Support this nomination")
            await says(page, "You support this nomination.")
        await self.ask("Max", "PUT", f"own/{link[-22:]}/support", {})

    async def others_stand(self) -> None:
        for name, employer in [*EMPLOYERS.items()][1:]:
            shown = await self.ask(name, "PUT", "own", {"name": name, "details": {"Employer": employer}})
            [own] = shown["nominations"]
            for supporter in ["Kim", "Kim", "Lou"] if name == "Hal" else SUPPORTERS:
                await self.ask(supporter, "PUT", f"own/{own['id']}/support", {})
        await self.mail("secretary", "The nomination of Ivy for “Board” is ready")

    async def the_committee_decides(self, page: Page) -> None:
        await page.reload()
        await press(page, "Enter a nomination from paper")
        await page.get_by_label("Position").select_option(label="Auditor")
        await page.get_by_label("The nominee on the roll").fill("Jo")
        await page.get_by_label("Name on the ballot").fill("Jo")
        await page.get_by_label("Supporters who signed").fill("\n".join(SUPPORTERS))
        await press(page, "Save")
        await choose_from_menu(page, "more", "Close nominations now")
        await confirm(page, "Close nominations now")
        await says(page, "9 nominations wait for your decision.")
        await expect(row(page, "Hal")).to_contain_text("Too few supporters")
        await press(page, "Ivy")
        await page.get_by_label("Reason").fill(REASON)
        await look(page, "nominations-committee")
        await press(page, "Reject")
        await expect(row(page, "Ivy")).to_contain_text("Rejected")
        for name in [*ORDER, "Jo"]:
            await press(page, name)
            await press(page, "Accept")
            await expect(row(page, name)).to_contain_text("Accepted")
        await press(page, "Put the candidates on the ballot")
        await expect(row(page, "Jo")).to_contain_text("Elected unopposed")
        await self.mail("Ivy", REASON)
        await self.mail("Jo", "is elected without a vote")
        assert REASON not in await self.mail("Kim", "has rejected the nomination of Ivy")

    async def the_secretary_sets_the_rules_and_opens_the_vote(self, page: Page) -> None:
        await page.get_by_role("link", name="Check the ballot").click()
        board = console.question(page, 0)
        await console.count_by(board, "schulze")
        await console.add_rule(board, "Unranked candidates")
        async with console.adding(board, "Terms of office"):
            for seat, term in enumerate(3 * ["2 years"] + 2 * ["1 year"], 1):
                await page.get_by_label(f"Term of seat {seat}").fill(term)
            await expect(page.locator(".example .photo")).to_have_count(1)
        await press(page, "Save")
        await page.wait_for_url("**/summary")
        await console.review(page)
        await console.send_and_follow(page)
        await says(page, "The vote is open")

    async def members_vote(self) -> None:
        async with self.following("Kim", "You are invited to vote") as page:
            await says(page, "Employer: Acme", "I have maintained our compiler", "without a vote: Jo.")
            await expect(page.locator(".brand")).to_have_text("Open Compiler Foundation")
            await look(page, "ballot-unopposed")
            await expect(page.locator(".photo")).to_have_count(1)
        ranks = {name: place for place, name in enumerate(ORDER, 1)}
        for name, unknown in zip(SUPPORTERS, ("", "Gus", "Ada"), strict=True):
            voter = await crowd.by_mail(self.stage, address(name))
            opened = await voter.fetch_election(unb64(self.id))
            [question] = opened.definition.questions
            assert question.about[0].text == f"Employer: Acme\n\n{STATEMENT}"
            answer = [-1 if option == unknown else ranks[option] for option in question.options]
            await self.stage.town.vote(voter, opened, answer)

    async def a_winner_resigns_and_the_second_reserve_takes_the_seat(self, page: Page) -> None:
        await console.close(page)
        await console.go(page, "Result")
        await says(page, "Ada (2 years), Cy (2 years), Di (2 years), Ed (1 year) and Flo (1 year) are elected")
        await open_rulings(page)
        form = page.locator("#rulings")
        await form.get_by_label("What happened?").select_option("resigned")
        await form.get_by_label("Who?").select_option("Cy")
        await form.get_by_label("Reason").fill("Cy has moved abroad.")
        await press(page, "Show what would change")
        await press(page, "Record the ruling")
        await says(page, "Gus takes the place of Cy.", "Bo was passed over", "Elected unopposed, without a vote: Jo.")
        await look(page, "nominations-result")
        minutes = " ".join(await console.printed(page, "Print the minutes", self.stage.folder / "minutes.pdf"))
        await golden.compare_page("foundation", page)
        assert "Elected unopposed, without a vote: Jo." in minutes and "Gus (2 years)" in minutes


async def test_the_election_of_the_board(stage: Stage) -> None:
    foundation = Foundation(stage)
    await stage.make_organiser(foundation.secretary.email)
    async with foundation.secretary.sitting("office", f"{stage.url}/manage/") as page:
        await foundation.the_secretary_calls_for_nominations(page)
        await foundation.kim_proposes_ada_who_consents_and_finds_supporters()
        await foundation.others_stand()
        await foundation.the_committee_decides(page)
        await foundation.the_secretary_sets_the_rules_and_opens_the_vote(page)
        await foundation.members_vote()
        await foundation.a_winner_resigns_and_the_second_reserve_takes_the_seat(page)
    await stage.audited()
    export = (stage.folder / "export").read_bytes()
    assert REASON.encode() not in export and b"Employer: Hooli" in export and b'"Ivy"' not in export
