"""The result screen: many decisions in one table, and further rounds under real statutes."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.definitions.question import Question
from tests.cluster.test_statutes import enrolled
from tests.stories.effort import LAPTOP_HEIGHT, measure
from tests.voting.counting.test_conditions import HOUSES, NO, OWNERS, YES, motion, office
from tests.web.test_chair import look
from tests.web.test_record import vote

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

ADA, BO, CY = [0], [1], [2]


async def hold(town, election, voters, ballots):
    """Returns the questions as they were asked."""
    questions = (await town.organiser.open(election))["questions"]
    await town.caught_up()
    for voter, answers in zip(voters, ballots, strict=True):
        await vote(town, voter, election, answers)
    await town.counted(election)
    return questions


async def first_round(town, questions, terms, ballots, scheme="open"):
    voters, roll = await enrolled(town, terms)
    election = await town.organiser.draft("Assembly", questions, scheme=scheme)
    await town.organiser.upload_roll(election, roll)
    await hold(town, election, voters, ballots)
    return election, voters


async def prepare(page, label):
    """Returns the id of the draft."""
    await page.get_by_role("button", name=label).click()
    await page.wait_for_url("**/summary")
    return unb64(page.url.split("#")[1].split("/")[0])


async def test_twelve_classes_fit_into_one_table_with_figures_on_request(town, console):
    classes = [f"{year}{letter}" for year in "1234" for letter in "abc"]
    rules = {"seats": 2, "seat_names": ["Representative", "Deputy"], "ties": "decide"}
    names = ["Petra Sommer", "Jonas Winter", "Aylin Demir"]
    questions = [Question(f"Class {name}", "approval", names, 2, rules) for name in classes]
    ballots = [[[0, 1]] * 12, [[0, 1]] * 11 + [[0, 2]], [[0]] * 12]
    election, _ = await first_round(town, questions, [(1, "")] * 3, ballots, "blind")
    async with console.at(f"{b64(election)}/results") as sue:
        size = await measure(sue.page)
        await look(sue.page, "school")
        rows = sue.page.locator(".decisions dl > div")
        await expect(rows.first).to_contain_text("Petra Sommer (Representative) and Jonas Winter (Deputy) are elected.")
        await expect(rows.last.locator("dd").first).to_contain_text("Tied: Aylin Demir and Jonas Winter.")
        await expect(sue.page.locator(".bars:visible")).to_have_count(0)
        await sue.press(".decisions summary")
        await expect(sue.page.locator(".bars:visible")).to_have_count(1)
        await look(sue.page, "school-figures")
        await sue.page.set_viewport_size({"width": 320, "height": 640})
        assert await sue.page.evaluate("document.documentElement.scrollWidth <= innerWidth")
        await sue.page.get_by_label("Reason").fill("Drawn in class")
        await sue.show(f"{b64(election)}/committee")
        await sue.show(f"{b64(election)}/results")
        await expect(sue.page.get_by_label("Reason")).to_have_value("Drawn in class")
    assert size.height < 5 * LAPTOP_HEIGHT, size


async def test_co_owners_vote_again_at_the_lower_majority_after_a_near_miss(town, console):
    question = motion(conditions=OWNERS, further_rounds=[{"needs": ">1/2", "of": "roll"}])
    ballots = [[YES], [YES], [YES], [NO], [NO]]
    first, voters = await first_round(town, [question], [(shares, "") for shares in (35, 10, 10, 35, 10)], ballots)
    async with console.at(f"{b64(first)}/results") as sue:
        await expect(sue.page.locator(".winner")).to_have_text("Not carried.")
        await look(sue.page, "motion-again")
        second = await prepare(sue.page, "Prepare a second round")
        await expect(sue.page.locator("main")).to_contain_text("more than half of all eligible votes")
        await hold(town, second, voters, ballots)
        await sue.show(f"{b64(first)}/results")
        await expect(sue.page.locator(".winner")).to_have_text("Carried.")
        await expect(sue.page.get_by_role("heading", name="Who voted how (Round 1)")).to_be_visible()
        await expect(sue.page.locator("main")).not_to_contain_text("The organiser changed")
        await expect(sue.page.locator("main")).not_to_contain_text("Prepare")


async def test_a_bishop_needs_both_houses_in_every_round(town, console):
    question, divided = office(conditions=HOUSES, further_rounds=[{"field": "all"}]), [[ADA], [BO]]
    election, voters = await first_round(town, [question], [(3, "Clergy"), (2, "Laity")], divided)
    async with console.at() as sue:
        for label, ballots in (("Prepare a second round", divided), ("Prepare round 3", [[BO], [BO]])):
            await sue.show(f"{b64(election)}/results")
            await expect(sue.page.locator(".winner")).to_contain_text("Nobody is elected.")
            election = await prepare(sue.page, label)
            [asked] = await hold(town, election, voters, ballots)
            assert asked["rules"]["conditions"] == question.rules["conditions"]
        await sue.show(f"{b64(election)}/results")
        await expect(sue.page.locator(".winner")).to_contain_text("Bo wins against Ada, by 5 to 0 shares")


async def test_a_president_needs_two_thirds_and_then_half_while_the_last_drops_out(town, console):
    rounds = [{"field": "all", "needs": ">1/2"}, {"field": "all_but_last", "needs": ">1/2"}]
    question = office(needs=">=2/3", of="roll", ties="open", further_rounds=rounds)
    first, voters = await first_round(town, [question], [(6, ""), (5, ""), (2, "")], [[ADA], [BO], [ADA]])
    later = [
        ("Prepare a second round", "Ada, Bo, Cy", [[ADA], [BO], [CY]]),
        ("Prepare round 3", "Ada, Bo", [[ADA], [BO], [BO]]),
    ]
    async with console.at() as sue:
        for label, names, ballots in later:
            await sue.show(f"{b64(first)}/results")
            await expect(sue.page.locator("main")).to_contain_text(f"In the next round: {names}.")
            await look(sue.page, "next-round")
            election = await prepare(sue.page, label)
            [asked] = await hold(town, election, voters, ballots)
            assert (", ".join(asked["options"]), asked["rules"]["needs"]) == (names, ">1/2")
        await sue.show(f"{b64(election)}/results")
        await expect(sue.page.locator(".winner")).to_contain_text("Bo wins against Ada, by 7 to 6 shares")
        await expect(sue.page.locator("main")).not_to_contain_text("The organiser changed")


async def test_the_buttons_under_a_motion_keep_their_distance_from_the_next_box(town, console):
    election, _ = await first_round(town, [motion()], [(1, "")], [[YES]])
    async with console.at(f"{b64(election)}/results") as sue:
        buttons = await sue.page.locator(".actions", has_text="Print the minutes").bounding_box()
        box = await sue.page.locator("details", has_text="Remarks and signatories").bounding_box()
        assert box["y"] - buttons["y"] - buttons["height"] >= 16
