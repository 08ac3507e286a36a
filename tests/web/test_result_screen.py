"""The result screen: many decisions in one table, and further rounds under real statutes."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.definitions.question import Question
from ballot.voting.seating.decision import Ruling
from tests.stories.console import printed
from tests.stories.effort import LAPTOP_HEIGHT, measure
from tests.stories.people import press, says
from tests.support.api.roll import enrolled
from tests.support.conditions import HOUSES, NO, OWNERS, YES, motion, office
from tests.support.pages.chair import look
from tests.support.pages.record import vote
from tests.web.console import signed_in
from tests.web.result import close_dialog, open_rulings, result_action

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

ADA, BO, CY = [0], [1], [2]
TRANSLATABLE = """(name) => [...document.querySelectorAll("main *")]
  .filter(({ translate, childNodes }) => translate && [...childNodes].some(({ data }) => data?.includes(name)))
  .map(({ outerHTML }) => outerHTML)"""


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


async def test_twelve_classes_fit_into_one_panel_and_a_phone_folds_the_bars_away(town, console):
    classes = [f"{year}{letter}" for year in "1234" for letter in "abc"]
    rules = {"seats": 2, "seat_names": ["Representative", "Deputy"], "ties": "decide"}
    names = ["Petra Sommer", "Jonas Winter", "Aylin Demir"]
    questions = [Question(f"Class {name}", "approval", names, 2, rules) for name in classes]
    ballots = [[[0, 1]] * 12, [[0, 1]] * 11 + [[0, 2]], [[0]] * 12]
    election, _ = await first_round(town, questions, [(1, "")] * 3, ballots, "blind")
    async with console.at(f"{b64(election)}/results") as sue:
        size = await measure(sue.page)
        await look(sue.page, "school")
        rows = sue.page.locator(".verdict-row")
        await expect(rows.first).to_contain_text("Petra Sommer (Representative) and Jonas Winter (Deputy) are elected.")
        await expect(rows.last).to_contain_text("Tied: Aylin Demir and Jonas Winter.")
        await expect(sue.page.locator(".bars:visible")).to_have_count(12)
        await sue.page.set_viewport_size({"width": 320, "height": 640})
        await expect(sue.page.locator(".bars:visible")).to_have_count(0)
        await expect(rows.last.get_by_text("The tie will be settled next")).to_be_visible()
        await sue.press("#figures summary")
        await expect(sue.page.locator(".bars:visible")).to_have_count(12)
        await look(sue.page, "school-figures")
        assert await sue.page.evaluate("document.documentElement.scrollWidth <= innerWidth")
        await open_rulings(sue.page)
        await sue.page.get_by_label("Reason").fill("Drawn in class")
        await sue.show(f"{b64(election)}/committee")
        await sue.show(f"{b64(election)}/results")
        await open_rulings(sue.page)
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
        await expect(sue.page.locator(".winner")).to_have_text("Bo is elected.")
        await sue.page.click("#figures summary")
        await expect(sue.page.locator("#figures")).to_contain_text("Bo wins against Ada, by 5 to 0 shares")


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
        await expect(sue.page.locator(".winner")).to_have_text("Bo is elected.")
        await sue.page.click("#figures summary")
        await expect(sue.page.locator("#figures")).to_contain_text("Bo wins against Ada, by 7 to 6 shares")
        await expect(sue.page.locator("main")).not_to_contain_text("The organiser changed")


async def test_there_is_one_next_step_and_the_menu_has_the_rest(town, console):
    election, _ = await first_round(town, [motion()], [(1, "")], [[YES]])
    async with console.at(f"{b64(election)}/results") as sue:
        page = sue.page
        await expect(page.locator("main .button:visible")).to_have_text(["Tell the voters", "Copy", "More actions"])
        await result_action(page, "Download figures or pictures")
        async with page.expect_download() as saved:
            await page.get_by_role("button", name="SVG").click()
        assert "Carried." in (await (await saved.value).path()).read_text()
        async with page.expect_download() as saved:
            await page.get_by_role("button", name="PNG").click()
        picture = await saved.value
        assert picture.suggested_filename.endswith(".png") and (await picture.path()).read_bytes().startswith(
            b"\x89PNG"
        )
        await close_dialog(page)
        await result_action(page, "Tell the voters")
        await page.click("dialog[open] button.main")
        await expect(page.locator("main .button:visible")).to_have_text(["Print the minutes", "Copy", "More actions"])


async def test_a_page_that_was_left_open_follows_a_ruling_made_elsewhere(town, console, tmp_path):
    election, _ = await first_round(town, [office()], [(1, "")] * 3, [[ADA], [ADA], [BO]])
    async with console.at(f"{b64(election)}/results") as sue:
        await says(sue.page, "Ada is elected.")
        await town.organiser.make_ruling(election, Ruling(0, "declined", ["Ada"]), "She moves abroad.")
        await town.caught_up()
        [sheet] = await printed(sue.page, "Print a sheet to post", tmp_path / "sheet.pdf")
        assert "Bo is elected." in sheet
        await town.organiser.make_ruling(election, Ruling(0, "declined", ["Bo"]), "He has no time.")
        await says(sue.page, "He has no time.")


async def test_a_tie_between_days_is_settled_and_reopened_without_a_word_about_offices(town, console):
    days = Question("Which day?", "plurality", ["Tuesday", "Thursday"], 1, {"things": True, "ties": "decide"})
    election, _ = await first_round(town, [days], [(1, "")] * 2, [[[0]], [[1]]])
    async with console.at(f"{b64(election)}/results") as sue:
        page = sue.page
        await expect(page.locator("#next h2")).to_have_text("This was not decided")
        await expect(page.locator("#next")).not_to_contain_text("candidate")
        await open_rulings(page)
        await page.get_by_role("radio", name="Thursday").check()
        await page.get_by_label("Reason").fill("Casting vote")
        await press(page, "Show what would change")
        await press(page, "Record the ruling")
        await says(page, "The ruling is recorded.")
        await result_action(page, "Take a ruling back")
        await expect(page.locator("#rulings h2")).to_have_text("Take a ruling back")
        await expect(page.locator("#rulings")).not_to_contain_text("Accepts the office")


async def test_no_name_in_a_result_is_offered_to_the_translator(town, console):
    names = ["Rose", "Ivy", "Fern"]
    questions = [
        Question("Chair?", "irv", names, 3),
        Question("Clerk?", "schulze", names, 3),
        Question("Treasurer?", "plurality", names, 1, {"needs": ">1/2"}),
        Question("Auditor?", "plurality", names, 1, {"ties": "decide"}),
    ]
    ballots = [[[0], [1, 2, 3], [0], [0]], [[1, 0], [1, 2, 3], [1], [1]], [[2, 0], [2, 1, 3], [2], [2]]]
    election, _ = await first_round(town, questions, [(1, "")] * 3, ballots)
    async with console.at(f"{b64(election)}/results") as sue:
        page = sue.page
        await page.click("#figures summary")
        await open_rulings(page)
        await expect(page.locator("#rulings h2")).to_have_text("Record how the tie was decided")
        await page.get_by_label("Which question?").select_option(label="Clerk?")
        await page.get_by_label("What happened?").select_option("declined")
        await expect(page.locator("#rulings h2")).to_have_text("Record who accepts or declines")
        await look(page, "ruling-beside-a-tie")
        await page.get_by_role("button", name="Show what would change").click()
        await expect(page.locator("#rulings")).to_contain_text("Ivy is elected.")
        await expect(page.locator(".minutes")).to_contain_text("Rose is elected.")
        assert [await page.evaluate(TRANSLATABLE, name) for name in names] == [[]] * 3
    async with console.pages.at(f"/e/#{b64(election)}", script=signed_in(town.organiser_account)) as page:
        await expect(page.locator(".decisions")).to_contain_text("Rose is elected.")
        assert [await page.evaluate(TRANSLATABLE, name) for name in names] == [[]] * 3
