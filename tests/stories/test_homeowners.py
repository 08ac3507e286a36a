"""The owners of 120 flats decide on a new roof, each with their share of the house, and so by name."""

from collections import Counter
from decimal import Decimal

import pytest
from playwright.async_api import expect

from tests.stories import console, crowd, golden
from tests.stories.people import Person, press, says, vote
from tests.stories.stage import Stage
from tests.web.list_table import answer, use_column

pytestmark = [pytest.mark.cluster, pytest.mark.extended]

TITLE = "The roof of Linden Court"
SHARES = [
    *(Decimal("5.013") + Decimal("0.079") * step for step in range(82)),
    *map(Decimal, ["8.450", *4 * ["11.750"], *9 * ["9.125"], *12 * ["8.500"], *12 * ["7.250"]]),
]
OWNERS = [*(flat // 2 for flat in range(18)), *range(9, 111)]
"""Of each flat. The first nine have two."""
WITH_TWO_FLATS, ONE_OF_FOUR, ONE_OF_TWELVE = 0, 74, 110
MORE_FOR_IT = range(1, 60)


@pytest.fixture
def nodes() -> int:
    return 3


def address(owner: int) -> str:
    return f"owner{owner}@linden.example"


def the_managers_list() -> str:
    """With decimal commas."""
    flats = enumerate(zip(OWNERS, SHARES, strict=True), 1)
    lines = [f"{flat};Owner {owner};{address(owner)};{str(share).replace('.', ',')}" for flat, (owner, share) in flats]
    return "\n".join(["Flat;Owner;E-mail;Share", *lines])


class House:
    def __init__(self, stage: Stage) -> None:
        self.stage, self.console = stage, f"{stage.url}/manage/"
        self.manager = Person(stage, "manager@linden.example")
        self.id = ""

    async def the_manager_learns_that_shares_show_votes_and_opens_by_name(self) -> None:
        await self.stage.make_organiser(self.manager.email)
        async with self.manager.sitting("office", self.console) as page:
            await console.begin(page, TITLE, "Linden Court Management", self.manager.email)
            roof = await console.move(page, 0, "Shall the house get a new roof?")
            async with console.changing(roof, "Majority"):
                await page.get_by_label("Of whom?").select_option(label="Of all who may vote")
            async with console.adding(roof, "Quorum"):
                await page.get_by_label("How many must take part?").fill("1/2")
            await console.save(page)
            await console.change(page, "voters")
            await page.get_by_label("Paste the email addresses").fill(the_managers_list())
            await use_column(page, "Share", "weight")
            await answer(page, "sameName", "One person: add up the votes")
            await says(page, "1,000 in all", "9 rows are counted with others")
            await press(page, "Put 111 voters on the roll")
            await says(page, "The roll: 111 voters")
            await console.change(page, "questions")
            await says(page, "That is 56 of 111 members.", "That is 500.001 of 1,000 shares.")
            await console.review(page)
            await says(page, "74 voters have that in common with nobody: their votes will be known. 4 voters have")
            await expect(page.get_by_text("Secret, except for")).to_have_count(0)
            await page.get_by_label("Vote by name").check()
            await press(page, "Go on")
            await console.send_and_follow(page)
            await says(page, "The vote is open", "Voters still needed for the quorum: 56")
            self.id = console.election_on(page)

    async def owners_are_told_on_their_ballots(self) -> None:
        for owner, weight, option in (
            (WITH_TWO_FLATS, "10.105", "Yes"),
            (ONE_OF_FOUR, "11.75", "Abstain"),
            (ONE_OF_TWELVE, "7.25", "No"),
        ):
            invitation = await self.stage.link(address(owner), "vote")
            async with Person(self.stage, address(owner)).sitting("phone", invitation) as page:
                await says(page, f"Your vote has a weight of {weight}.", "will see how you voted, with your name")
                await vote(page, [option])

    async def others_vote_and_the_roof_is_carried(self) -> None:
        others = [crowd.by_mail(self.stage, address(owner)) for owner in MORE_FOR_IT]
        await crowd.votes(self.stage, self.id, others, [[["Yes"]]] * len(others))
        for_it = {WITH_TWO_FLATS, *MORE_FOR_IT}
        yes = sum(share for owner, share in zip(OWNERS, SHARES, strict=True) if owner in for_it)
        async with self.manager.sitting("office", f"{self.console}#{self.id}") as page:
            await says(page, "62 of 111 voters have voted", "The quorum of 56 is reached.")
            await console.close(page)
            await press(page, "See the result")
            await expect(page.locator(".winner")).to_have_text("Carried.")
            minutes = " ".join(await console.printed(page, "Print the minutes", self.stage.folder / "minutes.pdf"))
            await golden.compare_page("homeowners", page)
            await expect(page.locator(".minutes")).to_contain_text("Quorum reached: 62 voted (needed: 56).")
            majority = "of all eligible shares were in favour. More than half was needed."
            await expect(page.locator(".minutes")).to_contain_text(majority)
        assert f"Yes {yes} " in minutes


async def test_the_new_roof(stage: Stage) -> None:
    assert (len(SHARES), len(set(SHARES)), sum(SHARES)) == (120, 87, 1000)
    assert Counter(Counter(OWNERS).values()) == {1: 102, 2: 9}
    house = House(stage)
    await house.the_manager_learns_that_shares_show_votes_and_opens_by_name()
    await house.owners_are_told_on_their_ballots()
    await house.others_vote_and_the_roof_is_carried()
    await stage.audited()
