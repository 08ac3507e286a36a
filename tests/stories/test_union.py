"""A union with three branches elects its president, its executive and a delegate for each branch.

Members need the union's own sign-in and the code from a letter. All of them are on the roll, and two dozen vote. The
story sees the first day of invitations only: `tests/projections/jobs/test_mailing.py` turns a clock through the others.
"""

import csv
from collections.abc import Iterator

import pytest
from playwright.async_api import Page, expect

from ballot.client.voter import Voter
from tests.stories import console, crowd, golden
from tests.stories.people import Person, confirm, press, says, vote
from tests.stories.size import IS_FULL_SIZE, minutes_name
from tests.stories.stage import Stage
from tests.support.pages.codes import open_letters
from tests.support.provider import LocalProvider, running_provider
from tests.web.list_table import use_column

pytestmark = [pytest.mark.cluster, pytest.mark.extended]

TITLE = "Elections of the Harbour Union"
SIZE = 5000 if IS_FULL_SIZE else 1100
"""Even the smaller roll needs more than one signed entry."""
MAILS_A_DAY = SIZE * 2 // 5
SECOND_TITLE = f"{TITLE}: second round"
PRESIDENTS = ["Alma", "Boris", "Chidi"]
EXECUTIVE = ["Dana", "Emil", "Fay", "Goran", "Hana", "Ivo", "Jun", "Kofi", "Lars"]
DELEGATES = {"Docks": ["Mia", "Noor"], "Ferries": ["Olga", "Piet"], "Offices": ["Rui", "Sana"]}
BRANCHES = list(DELEGATES)
OFFICER = "returning.officer@union.example"
OBSERVERS = [f"for.{name.lower()}@union.example" for name in PRESIDENTS]
FIRST_ROUND = [*11 * ["Alma"], *9 * ["Boris"], *4 * ["Chidi"]]
SECOND_ROUND = [*11 * ["Alma"], *13 * ["Boris"]]
"""For whom the first 24 members vote."""


def address(member: int) -> str:
    return f"member{member}@union.example"


def branch(member: int) -> str:
    return BRANCHES[member % len(BRANCHES)]


def first_ballot(member: int) -> list[list[str]]:
    """Seven candidates have three first choices or more, and each branch is for its first candidate."""
    executive = [EXECUTIVE[member % 7], EXECUTIVE[(member + 1) % 7], EXECUTIVE[7 + member % 2]]
    delegates = [names[:1] if name == branch(member) else [] for name, names in DELEGATES.items()]
    return [[FIRST_ROUND[member]], executive, *delegates]


@pytest.fixture
def settings() -> dict[str, str]:
    return {"BALLOT_MAIL_RATE": "14/s", "BALLOT_MAIL_PER_DAY": str(MAILS_A_DAY)}


@pytest.fixture
def provider(stage: Stage) -> Iterator[LocalProvider]:
    """It is the only way in for members."""
    stage.town.run(stage.make_organiser(OFFICER))
    with running_provider(stage.folder) as provider:
        provider.serve(stage.town.cluster.nodes, only=True)
        yield provider


class Member(Person):
    def __init__(self, stage: Stage, provider: LocalProvider, email: str) -> None:
        super().__init__(stage, email)
        self.provider = provider

    async def _sign_in(self, page: Page) -> None:
        await self.provider.sign_in(page, self.email)

    async def in_the_crowd(self, letter: str) -> Voter:
        voter = crowd.stranger(self.stage, self.email, letter)
        api = voter.account.api
        begun = (await api.ask("POST", "/api/auth/provider/begin", {"site": self.stage.url, "voting": True})).json()
        answer = {"ticket": begun["ticket"], **await self.provider.answer(begun["url"], self.email)}
        login = (await api.ask("POST", "/api/auth/provider/finish", answer)).json()
        api.bearer, voter.account.refresh_token = login["access_token"], login["refresh_token"]
        return voter


class BackWithTheFirstLetter(Member):
    async def _sign_in(self, page: Page) -> None:
        await press(page, SECOND_TITLE)
        await super()._sign_in(page)


class Union:
    def __init__(self, stage: Stage, provider: LocalProvider) -> None:
        self.stage, self.provider, self.console = stage, provider, f"{stage.url}/manage/"
        self.officer = Member(stage, provider, OFFICER)
        self.code_file = console.CodeFile(stage.folder)
        self.id, self.letters = "", {}

    def member(self, number: int) -> Member:
        return Member(self.stage, self.provider, address(number))

    async def the_officer_prepares_it_and_opens(self) -> None:
        async with self.officer.sitting("office", self.console) as page:
            await console.begin(page, TITLE, "Harbour Union", self.officer.email)
            await self._write_the_questions(page)
            await self._give_everybody_a_code(page)
            await console.change(page, "questions")
            for number, name in enumerate(BRANCHES, 2):
                async with console.changing(console.question(page, number), "Who votes"):
                    await page.get_by_role("checkbox", name=name).check()
            await console.save(page)
            await console.appoint(page, "Observer", *OBSERVERS)
            await console.set_dates(page, "closes")
            await says(page, f"{SIZE:,} invitations", "3 days")
            await self._sign_the_opening(page)
            await open_letters(page)
            merge = await console.download(page, "Save a file for mail merge", self.stage.folder / "letters.csv")
        self.letters = {row["email"]: row["link"] for row in csv.DictReader(merge.read_text("utf-8-sig").splitlines())}
        assert len(set(self.letters.values())) == SIZE

    async def _write_the_questions(self, page: Page) -> None:
        president = await console.ask(page, 0, "Who shall be president?", PRESIDENTS)
        await console.count_by(president, "plurality")
        async with console.adding(president, "Majority"):
            await page.get_by_label("How many votes does a winner need?").select_option(label="More than half")
        executive = await console.ask(page, 1, "Who shall sit on the executive?", EXECUTIVE, seats=7)
        await console.count_by(executive, "meek")
        for number, (name, candidates) in enumerate(DELEGATES.items(), 2):
            delegate = await console.ask(page, number, f"Who shall speak for the {name}?", candidates)
            await console.count_by(delegate, "plurality")
        await console.save(page)
        await console.change(page, "voters")

    async def _give_everybody_a_code(self, page: Page) -> None:
        lines = [f"{at + 1},Member {at},{address(at)},{branch(at)},Quay {at},Oxbridge" for at in range(SIZE)]
        members = self.stage.folder / "members.csv"
        members.write_text("\n".join(["Number,Name,E-mail,Branch,Street,Town", *lines]))
        await page.click("#change-way")
        await page.get_by_label("With both").click()
        await expect(page.locator("#way strong")).to_contain_text("With both")
        await page.get_by_label("Open a file").set_input_files(members)
        await use_column(page, "Branch", "group")
        await press(page, f"Put {SIZE:,} voters on the roll")
        await self.code_file.make(page)
        await says(page, f"The roll: {SIZE:,} voters")

    async def _sign_the_opening(self, page: Page) -> None:
        await console.open_vote(page)
        await says(page, f"All {SIZE:,} voters on the roll are as your code file has them.")
        await confirm(page, "Sign and open")
        await says(page, "The vote is open")
        self.id = console.election_on(page)

    async def a_member_of_the_docks_sees_no_other_branch_and_others_vote(self) -> None:
        async with self.member(0).sitting("phone", self.letters[address(0)]) as page:
            asked = ["Who shall be president?", "Who shall sit on the executive?", "Who shall speak for the Docks?"]
            await expect(page.locator(".question h2")).to_have_text(asked)
            await vote(page, *first_ballot(0)[:3])
        await self._others_vote([first_ballot(member) for member in range(1, len(FIRST_ROUND))])

    async def _others_vote(self, ballots: list[crowd.Ballot]) -> None:
        others = [self.member(at).in_the_crowd(self.letters[address(at)]) for at in range(1, len(ballots) + 1)]
        await crowd.votes(self.stage, self.id, others, ballots)

    async def an_observer_sees_the_turnout_and_can_change_nothing(self) -> None:
        observer = Member(self.stage, self.provider, OBSERVERS[0])
        async with observer.sitting("laptop", await self.stage.link(observer.email, "manage")) as page:
            await console.go(page, "Turnout")
            await says(page, f"24 of {SIZE:,} voters have voted")
            await expect(page.locator("main button:visible:not(#more)")).to_have_text(["Copy the link"])
            await expect(page.locator("#more-items li")).to_have_text(["Committee and records"])

    async def nobody_has_a_majority_and_one_button_makes_the_second_round(self, page: Page) -> None:
        await console.close(page, self.code_file)
        await press(page, "See the result")
        verdicts = ["The majority needed was not reached.", "are elected", "Mia is", "Olga is", "Rui is"]
        await expect(page.locator(".winner")).to_contain_text(verdicts)
        elected = await page.locator(".winner").nth(1).inner_text()
        assert [name for name in EXECUTIVE if name in elected] == EXECUTIVE[:7]
        await console.printed(page, "Print the minutes", self.stage.folder / "minutes.pdf")
        await golden.compare_page(minutes_name("union"), page, tied="Dana Emil Fay")
        turnout = f"Only for Docks: 8 of {len(range(0, SIZE, len(BRANCHES))):,} took part."
        await expect(page.locator(".minutes")).to_contain_text(turnout)
        await press(page, "Prepare a second round")
        await says(page, SECOND_TITLE, "In this round")
        await console.review(page)
        await page.get_by_label("Send the invitations").uncheck()
        await self._sign_the_opening(page)

    async def the_same_letters_serve_and_boris_wins(self, office: Page) -> None:
        member = BackWithTheFirstLetter(self.stage, self.provider, address(0))
        async with member.sitting("phone", self.letters[member.email]) as page:
            await expect(page.locator(".question .choice")).to_have_text(["Alma", "Boris", "I leave this blank"])
            await vote(page, SECOND_ROUND[:1])
        await self._others_vote([[[name]] for name in SECOND_ROUND[1:]])
        await console.close(office)  # The code file is still open.
        await press(office, "See the result")
        await expect(office.locator(".winner")).to_have_text("Boris is elected.")
        await expect(office.locator(".bars .elected")).to_contain_text("13")


async def test_the_elections(stage: Stage, provider: LocalProvider) -> None:
    union = Union(stage, provider)
    await union.the_officer_prepares_it_and_opens()
    await union.a_member_of_the_docks_sees_no_other_branch_and_others_vote()
    await union.an_observer_sees_the_turnout_and_can_change_nothing()
    async with union.officer.sitting("office", f"{union.console}#{union.id}") as office:
        await union.nobody_has_a_majority_and_one_button_makes_the_second_round(office)
        await union.the_same_letters_serve_and_boris_wins(office)
    assert len(FIRST_ROUND) < len(stage.town.letters()) <= MAILS_A_DAY
    await stage.audited()
