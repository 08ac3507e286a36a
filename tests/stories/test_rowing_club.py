"""A rowing club of 60 members holds its annual vote."""

import csv
import re
from collections.abc import Iterator
from contextlib import AsyncExitStack
from pathlib import Path

import pytest
from playwright.async_api import Page, expect

from ballot.ledger.format.base64url import b64, unb64
from tests.stories import console, crowd, golden
from tests.stories.people import Person, WithALetter, confirm, press, review, says, vote
from tests.stories.rented import rented
from tests.stories.stage import Stage
from tests.stories.trustees import Trustee, agree_to_count, fingerprint_on
from tests.support.hosting import ADMIN, needs_partners
from tests.support.pages.codes import open_letters
from tests.support.waiting import PATIENCE_S
from tests.web.list_table import choose_spelling
from tests.web.shots import MISSING, PROGRAM, flaws

pytestmark = [pytest.mark.cluster, needs_partners, pytest.mark.extended]

TITLE = "Annual vote of the rowing club"
BOARD = ["Bo", "Cy", "Di", "Ed", "Flo", "Gus", "Hal"]
STATUTES = [
    "Section 4 of the statutes is replaced by this: The board has a chair and four further members.",
    "They are elected for two years, and stay in office until their successors are elected.",
]
MEMBERS = Path(__file__).with_name("rowing-club-members.csv")
COUPLE = "the.smiths@mail.example"
CODE = r"\w{4}(?:-\w{4}){6}"
BALLOTS = [
    *15 * [(["Grace", "Ada"], ["Bo", "Cy", "Di", "Ed"], ["Yes"], ["Yes"])],
    *6 * [(["Ada"], ["Bo", "Cy", "Flo"], ["Yes"], ["No"])],
    *9 * [(["Ada", "Katherine"], ["Bo", "Gus"], ["No"], ["No"])],
    *1 * [(["Katherine"], ["Hal"], ["No"], ["Abstain"])],
    *2 * [(["Katherine", "Grace"], ["Di", "Hal"], ["Abstain"], ["Abstain"])],
]
VERDICTS = ["Grace is elected.", "Bo, Cy, Di and Ed are elected.", "Carried.", "Not carried."]


@pytest.fixture
def stage(tmp_path: Path) -> Iterator[Stage]:
    """A member has set up a rented server with one command."""
    if PROGRAM is None:
        pytest.skip(MISSING)
    yield from rented(tmp_path)


class Club:
    def __init__(self, stage: Stage) -> None:
        self.stage, self.console = stage, f"{stage.url}/manage/"
        self.secretary = Person(stage, "secretary@club.example")
        self.trustees = [Trustee(stage, f"{name.lower()}@club.example", name) for name in ("Tess", "Theo", "Tina")]
        self.anna = Person(stage, "anna.mueller@mail.example")
        self.treasurer = Person(stage, "treasurer@club.example")
        self.code_file = console.CodeFile(stage.folder)
        self.id, self.codes, self.ballots = "", [], list(BALLOTS)

    async def the_member_makes_the_secretary_an_organiser(self) -> None:
        async with Person(self.stage, ADMIN).sitting("laptop", f"{self.stage.url}/ops/") as page:
            await says(page, "GB are free", "It is renewed by itself", "The newest is of", "Sent in the last 24 hours")
            assert await flaws(page) == []
            await page.get_by_label("Give a role to this email address").fill(self.secretary.email)
            await press(page, "Give the role")
            await says(page, f"A mail asks {self.secretary.email} to sign in")

    async def the_secretary_begins_on_tuesday(self) -> None:
        async with self.secretary.sitting("at home", self.console) as page:
            await console.begin(page, TITLE, "Rowing club Blue Heron", self.secretary.email)
            chair = await console.ask(page, 0, "Who shall chair the club?", ["Ada", "Grace", "Cathrine"])
            await console.count_by(chair, "irv")
            board = await console.ask(page, 1, "Who shall sit on the board?", BOARD, seats=4)
            await console.count_by(board, "approval")
            statutes = await console.move(page, 2, "Shall the statutes be changed?", "\n\n".join(STATUTES))
            async with console.changing(statutes, "Majority"):
                await page.get_by_label("How many must say yes?").select_option(label="Two thirds")
                await says(page, "of 33 such votes, 22 are needed.")
            async with console.adding(statutes, "Quorum"):
                await page.get_by_label("How many must take part?").fill("1/4")
            await console.move(page, 3, "Do you accept the accounts?")
            await press(page, "Save")
            await says(page, "Say who may vote.")
            self.id = console.election_on(page)
            await console.appoint(page, "Organiser", self.treasurer.email)

    async def and_goes_on_on_wednesday_on_another_computer(self) -> None:
        async with self.secretary.sitting("at the club", self.console) as page:
            await page.get_by_role("link", name=TITLE).click()
            await console.change(page, "voters")
            await page.get_by_label("Open a file").set_input_files(MEMBERS)
            await choose_spelling(page, "Western European")
            await says(page, "Same address, different names", "No email address")
            await press(page, "Put 60 voters on the roll")
            await says(page, "The roll: 60 voters")
            await press(page, "Make 3 codes for letters")
            await self.code_file.make(page)
            await press(page, "Go on")
            await console.change(page, "trustees")
            await says(page, "whoever runs this server holds every key")
            await console.invite(page, self.trustees)
            await says(page, "2 of 3 trustees")

    async def the_trustees_make_their_keys_and_the_treasurer_schedules_the_vote(self) -> None:
        async with AsyncExitStack() as stack:
            pages = [await stack.enter_async_context(trustee.at_their_page()) for trustee in self.trustees]
            for trustee, page in zip(self.trustees, pages, strict=True):
                await trustee.makes_a_key(page)
            [fingerprint] = {await fingerprint_on(page) for page in pages}
        async with self.treasurer.sitting("laptop", await self.stage.link(self.treasurer.email, "manage")) as page:
            await page.wait_for_url("**/summary")
            await console.set_dates(page, "opens", "closes")
            assert await fingerprint_on(page) == fingerprint
            await console.confirm_the_fingerprint(page)
            await console.open_vote(page)
            await says(page, "Everything is set")

    async def the_secretary_corrects_a_name_opens_at_once_and_prints_three_letters(self) -> None:
        async with self.secretary.sitting("at home", f"{self.console}#{self.id}") as page:
            await press(page, "Back to a draft")
            await confirm(page, "Back to a draft")
            await page.wait_for_url("**/summary")
            await console.change(page, "questions")
            await console.retype(page, "Candidates", "#option-0-2", "Katherine")
            await console.save(page)
            await says(page, "60 voters")
            await console.review(page)
            await says(page, "Katherine", "2 of 3 trustees")
            await console.confirm_the_fingerprint(page)
            await console.open_vote(page)
            await press(page, "Open it now")
            await confirm(page, "Open it now")
            await says(page, "The vote is open")
            await open_letters(page)
            await press(page, "Open the code file")
            await self.code_file.open(page)
            letters = await console.printed(page, "Print 3 letters", self.stage.folder / "letters.pdf")
        assert ["This wording is put to the vote" in sheet for sheet in letters] == [False, True] * 3
        greeted = {re.findall(r"Hello (.+?),", sheet)[0]: re.findall(CODE, sheet)[0] for sheet in letters[::2]}
        assert set(greeted) == {"Gül Haddad", "Finn Rossi", "Eva Dubois"}
        self.codes = list(greeted.values())

    async def anna_reviews_on_her_phone_loses_it_and_votes_on_a_laptop(self) -> None:
        anna = self.anna
        invitation = await self.stage.link(anna.email, "vote")
        async with anna.sitting("phone", invitation) as page:
            await says(page, "Katherine", *STATUTES)
            await review(page, ["Ada"], ["Bo"], ["No"], ["No"])
        anna.loses("phone")
        async with anna.sitting("laptop", invitation) as page:
            await vote(page, *self.ballots.pop())
        async with anna.sitting("phone", invitation) as page:
            await says(page, "You have already voted")

    async def the_couple_votes_on_one_phone_and_a_member_by_letter(self) -> None:
        async with Person(self.stage, COUPLE).sitting("phone", await self.stage.link(COUPLE, "vote")) as page:
            for name in ("Ida Smith", "Jonas Smith"):
                await says(page, "Whose vote is this?")
                await press(page, name)
                await vote(page, *self.ballots.pop())
                await press(page, "Somebody else votes now")
        async with WithALetter(self.stage, self.codes.pop()).sitting("phone", self.stage.url) as page:
            await vote(page, *self.ballots.pop())

    async def the_treasurer_moves_the_deadline_by_a_day(self) -> None:
        async with self.treasurer.sitting("laptop", f"{self.console}#{self.id}") as page:
            await says(page, "4 of 60 voters have voted", "Voters still needed for the quorum: 11")
            await page.click("#open-deadline-action")
            await press(page, "Move the deadline")
            await confirm(page, "Move the deadline")
            await says(page, "The deadline was moved")

    async def others_vote(self) -> None:
        listed = csv.DictReader(MEMBERS.read_text("windows-1252").splitlines(), delimiter=";")
        emails = [row["E-mail"] for row in listed if row["E-mail"] not in ("", COUPLE, self.anna.email)]
        others = [
            *(crowd.by_letter(self.stage, code) for code in self.codes),
            *(crowd.by_mail(self.stage, email) for email in emails[: len(self.ballots) - len(self.codes)]),
        ]
        await crowd.votes(self.stage, self.id, others, self.ballots)

    async def the_secretary_closes(self, page: Page) -> None:
        await says(page, "33 of 60 voters have voted", "The quorum of 15 is reached.")
        await console.close(page)
        await says(page, "Waiting for any 2 of: Tess, Theo, Tina")

    async def one_trustee_has_lost_the_passphrase_and_two_suffice(self) -> None:
        tess, *others = self.trustees
        tess.passphrase = "what Tess believes it was"  # noqa: S105
        async with tess.at_their_page() as page:
            await says(page, "The vote is closed.")
            await tess.opens_the_key(page)
            await says(page, "The file does not open with this passphrase.")
        async with others[0].at_their_page() as first, others[1].at_their_page() as second:
            for trustee, page in zip(others, (first, second), strict=True):
                await trustee.opens_the_key(page)
                await agree_to_count(page)
            await says(first, "The votes are counted.")
        await self.stage.town.organiser.wait_for(unb64(self.id), ["tallied"], PATIENCE_S)

    async def the_secretary_prints_the_minutes_and_who_took_part(self, page: Page) -> None:
        await press(page, "See the result")
        await expect(page.locator(".winner")).to_contain_text(VERDICTS)
        await page.click("#figures summary")
        await says(page, "Grace wins in round 2 with 17 votes")
        sheets = await console.printed(page, "Print the minutes", self.stage.folder / "minutes.pdf")
        await golden.compare_page("rowing_club", page)
        for words in (*VERDICTS, *STATUTES, "67.7% voted in favour", "50% voted in favour"):
            assert words in " ".join(sheets)
        [signed] = [sheet for sheet in sheets if "Place and date" in sheet]
        assert len(sheets) <= 4 and "The deadline was moved" in " ".join(sheets) and "deadline" in signed
        await console.go(page, "Voters")
        await says(page, "33 of 60 took part.")
        await page.get_by_label("Show").select_option(label="Took part")
        await expect(page.locator(".people")).not_to_contain_text("Not voted")
        listed = " ".join(await console.printed(page, "Print the list", self.stage.folder / "list.pdf"))
        for member in ("1001 Anna Müller", "1021 Ida Smith", "1022 Jonas Smith", "1031 Gül Haddad"):
            assert member in listed
        assert "Lena Dubois" not in listed

    async def a_week_later_the_server_is_lost_during_another_vote(self) -> None:
        town = self.stage.town
        await town.sign_in()
        self.lost = await town.open_for([self.anna.email, self.secretary.email], title="Fruit for the regatta")
        backup = town.cluster.copy_a_backup()
        async with self.anna.sitting("laptop", f"{self.stage.url}/vote/#{b64(self.lost)}") as page:
            await vote(page, ["Apple"])
        town.cluster.is_lost_and_restored(backup)

    async def on_a_new_one_all_is_there_and_anna_votes_again_in_the_copy(self) -> None:
        async with self.secretary.sitting("at the club", f"{self.console}#{self.id}/results") as page:
            await expect(page.locator(".winner")).to_contain_text(VERDICTS)
            await expect(page.locator(".minutes")).to_contain_text(f"Minutes: {TITLE}")
        town = self.stage.town
        await town.sign_in()
        [copy] = (await town.organiser_account.api.ask("GET", "/api/elections?status=draft")).json()["elections"]
        await town.organiser.open(unb64(copy["id"]))
        # She has the old link, and her browser remembers a part of the log that is lost.
        async with self.anna.sitting("laptop", f"{self.stage.url}/vote/#{b64(self.lost)}") as page:
            await vote(page, ["Apple"])


async def test_the_annual_vote(stage: Stage) -> None:
    club = Club(stage)
    await club.the_member_makes_the_secretary_an_organiser()
    await club.the_secretary_begins_on_tuesday()
    await club.and_goes_on_on_wednesday_on_another_computer()
    await club.the_trustees_make_their_keys_and_the_treasurer_schedules_the_vote()
    await club.the_secretary_corrects_a_name_opens_at_once_and_prints_three_letters()
    await club.anna_reviews_on_her_phone_loses_it_and_votes_on_a_laptop()
    await club.the_couple_votes_on_one_phone_and_a_member_by_letter()
    await club.the_treasurer_moves_the_deadline_by_a_day()
    await club.others_vote()
    async with club.secretary.sitting("at home", f"{club.console}#{club.id}/live") as page:
        await club.the_secretary_closes(page)
        await club.one_trustee_has_lost_the_passphrase_and_two_suffice()
        await club.the_secretary_prints_the_minutes_and_who_took_part(page)
    await club.a_week_later_the_server_is_lost_during_another_vote()
    await club.on_a_new_one_all_is_there_and_anna_votes_again_in_the_copy()
    await stage.audited()
