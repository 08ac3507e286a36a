"""The console: counting options in the editor, and a casting vote on the result page."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from ballot.people.results import result_text
from ballot.voting.definitions.question import Question
from ballot.voting.seating.decision import Ruling
from tests.stories.console import add_rule, adding, change, changing, review, save
from tests.stories.console import question as summary_of
from tests.support.minutes import minutes_text
from tests.support.nominating import NAMES, Society
from tests.support.pages.chair import look
from tests.web.result import open_rulings

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]


async def test_the_editor_takes_counting_options_and_subtracts_sitting_members(town, console):
    names = ["Ada", "Bo", "Cy"]
    questions = [Question("Board?", "schulze", names, 3, {"seats": 2}), Question("Prize?", "borda", names, 3)]
    election = await town.organiser.draft("Foundation", questions)
    async with console.at(f"{b64(election)}/questions") as sue:
        page, board, prize = sue.page, summary_of(sue.page, 0), summary_of(sue.page, 1)
        await add_rule(board, "Unranked candidates")
        async with adding(board, "Limit"):
            await page.get_by_label("What does the limit go by?").fill("Employer")
            await page.get_by_label("Most seats").fill("2")
            await page.get_by_label("those who keep their seats").fill("Acme\nAcme")
            for name in names[:2]:
                await page.get_by_label(f"Employer: {name}").fill("Acme")
            await expect(page.locator(".example")).to_contain_text("you give no opinion on them")
        async with adding(board, "Terms of office"):
            await page.get_by_label("Term of seat 1").fill("2 years")
            await page.click("form .button.main")
            await expect(page.locator("#terms1-0-error")).to_contain_text("for every seat")
            await page.get_by_label("Term of seat 2").fill("1 year")
        async with adding(prize, "Points"):
            await page.get_by_label("Points for each rank").fill("5, 2")
        await expect(prize).to_contain_text("Points by rank: 5, 2.")
        await save(page)
        await review(page)
        await expect(page.get_by_text("The limits leave no seat that")).to_contain_text(["Ada", "Bo"])
        await look(page, "review-unelectable")
        await change(page, "questions")
        async with changing(board, "Limit"):
            await page.get_by_label("those who keep their seats").fill("Acme")
        await page.click("form .button.main")
        await sue.page.wait_for_url("**/summary")
    saved = (await town.organiser.election(election))["questions"]
    limits = [{"name": "Employer: Acme", "candidates": ["Ada", "Bo"], "at_most": 1}]
    assert saved[0]["rules"] == {"seats": 2, "unranked": "no_opinion", "limits": limits, "terms": ["2 years", "1 year"]}
    assert (saved[1]["rules"], saved[1]["max_choices"]) == ({"points": [5, 2]}, 2)


async def test_a_casting_vote_is_recorded_and_taken_back(town, console):
    voters = [await town.voter() for _ in range(2)]
    motion = Question("Raise the dues?", "motion", ["Yes", "No"], 1, {"ties": "decide"})
    election = await town.open_for([voter.account.email for voter in voters], [motion], scheme="open")
    for answer, voter in enumerate(voters):
        await town.vote(voter, await voter.fetch_election(election), [answer])
    await town.counted(election)
    async with console.at(f"{b64(election)}/results") as sue:
        form = sue.page.locator("#rulings")

        async def record(preview, reason):
            await open_rulings(sue.page)
            await form.get_by_label("Reason").fill(reason)
            await form.get_by_role("button", name="Show what would change").click()
            await expect(form).to_contain_text(f"Raise the dues? → {preview}")
            await look(sue.page, "ruling")
            await form.get_by_role("button", name="Record the ruling").click()
            await expect(sue.page.locator("main")).to_contain_text(reason)
            await expect(sue.page.locator("main")).to_contain_text("The ruling is recorded.")
            return (await town.organiser.results(election))["decision"][0]["verdict"]

        await open_rulings(sue.page)
        await form.get_by_role("radio", name="Yes").check()
        assert await record("Carried.", "The casting vote of the chair.") == "carried"
        assert await record("Not decided yet: the votes are tied.", "The chair had left.") == "tied"


async def test_a_stale_page_records_nothing_and_a_seat_that_nobody_wants_gets_new_candidates(town, console):
    voters, organiser = [await town.voter() for _ in range(3)], town.organiser
    question = Question("Treasurer?", "plurality", ["Ada", "Bo"], 1)
    election = await town.open_for([voter.account.email for voter in voters], [question], scheme="open")
    for answer, voter in zip((0, 0, 1), voters, strict=True):
        await town.vote(voter, await voter.fetch_election(election), [answer])
    await town.counted(election)
    async with console.at(f"{b64(election)}/results") as sue:
        page, form = sue.page, sue.page.locator("#rulings")
        await open_rulings(page)
        await form.get_by_label("What happened?").select_option("declined")
        await form.get_by_label("Reason").fill("She moves abroad.")
        await form.get_by_role("button", name="Show what would change").click()
        await expect(form).to_contain_text("Bo is elected.")
        await organiser.make_ruling(election, Ruling(0, "ineligible", ["Bo"]), "He is no member.")
        await form.get_by_role("button", name="Record the ruling").click()
        await expect(page.get_by_role("alert")).to_contain_text("Somebody has changed the decision meanwhile")
        await expect(page.locator("main")).to_contain_text("He is no member.")
        await look(page, "ruling-stale")
        assert len((await organiser.results(election))["rulings"]) == 1

        await form.get_by_role("button", name="Show what would change").click()
        await expect(form).to_contain_text("Treasurer? → Nobody is elected.")
        await form.get_by_role("button", name="Record the ruling").click()
        await expect(page.locator(".winner").first).to_have_text("Nobody is elected. No candidate is left.")
        assert "no candidate has a vote" not in await minutes_text(organiser, election)
        await page.get_by_label("New candidates").fill("Cy\nDi")
        await look(page, "ruling-nobody-left")
        await page.get_by_role("button", name="Prepare a second round").click()
        await page.wait_for_url("**/summary")
        await expect(page.locator("main")).to_contain_text("Di")


async def test_an_unopposed_winner_declines_and_that_is_taken_back(town, console):
    voter, organiser = await town.voter(), town.organiser
    election = await organiser.draft("Club", [Question("Dues?", "motion", ["Yes", "No"], 1)], scheme="open")
    await organiser.amend(election, {"unopposed": [{"position": "Treasurer", "names": ["Jo"]}]})
    await organiser.upload_roll(election, [voter.account.email])
    await organiser.open(election)
    await town.caught_up()
    await town.vote(voter, await voter.fetch_election(election), [0])
    await town.counted(election)
    async with console.at(f"{b64(election)}/results") as sue:
        form, decisions = sue.page.locator("#rulings"), sue.page.locator(".verdicts")

        async def record(kind, preview, reason):
            await open_rulings(sue.page)
            await form.get_by_label("What happened?").select_option(kind)
            await form.get_by_label("Reason").fill(reason)
            await form.get_by_role("button", name="Show what would change").click()
            await expect(form).to_contain_text(f"Treasurer → {preview}")
            await form.get_by_role("button", name="Record the ruling").click()
            await expect(form).to_be_hidden()
            await expect(decisions).to_contain_text(reason)

        await record("declined", "Nobody is elected.", "She moves abroad.")
        await expect(decisions).to_contain_text("Jo declined. 1 seat stays open.")
        await look(sue.page, "ruling-unopposed")
        mail = await town.organiser_account.api.ask("GET", f"/api/elections/{b64(election)}/mail/preview?kind=result")
        minutes = await minutes_text(organiser, election)
        for text in (mail.json()["text"], minutes, result_text(await organiser.results(election))):
            assert "Jo declined. 1 seat stays open." in text and "Elected unopposed" not in text
        assert "She moves abroad." in minutes
        await record("take_back", "Jo is elected.", "She stays after all.")
        await expect(decisions).to_contain_text("Elected unopposed, without a vote: Jo.")


async def test_one_office_each_is_read_back_before_the_opening_and_on_the_public_page(town, console):
    questions = [Question(office, "plurality", ["Ada", "Bo"], 1) for office in ("Chair?", "Treasurer?")]
    election = await town.organiser.draft("Club", questions, one_office=True, audience="everyone")
    await town.organiser.upload_roll(election, ["ada@example.org"])
    async with console.at(f"{b64(election)}/review") as sue:
        await expect(sue.page.locator(".reviewed-ballot")).to_contain_text("Nobody can hold two offices")
    await town.organiser.open(election)
    async with console.pages.at(f"/e/#{b64(election)}") as page:
        await expect(page.locator("main")).to_contain_text("Nobody can hold two offices")


@pytest.mark.parametrize("screen", ["nominations", "agenda", "minutes"])
async def test_the_unopposed_treasurer_declines_where_nothing_was_opened(town, console, screen):
    society = await Society().begin(town, {"title": "Treasurer"}, meeting=screen != "nominations")
    await society.nominate(NAMES[0])
    await society.confirm()
    for step in ("begin", "end") if screen == "minutes" else ():
        await society.ask("POST", f"/api/meetings/{society.id}/{step}", {})
    async with console.at(f"{society.id}/{screen}") as sue:
        form = sue.page.locator("#rulings")
        await open_rulings(sue.page)
        await form.get_by_label("What happened?").select_option("declined")
        await form.get_by_label("Reason").fill("She moves abroad.")
        await form.get_by_role("button", name="Show what would change").click()
        await form.get_by_role("button", name="Record the ruling").click()
        await expect(sue.page.locator("section.card", has_text="Ada Berg declined.")).to_be_visible()
        await look(sue.page, f"unopposed-{screen}")
        if screen == "nominations":
            await sue.show(f"{society.id}/results")
            await expect(sue.page.locator("#next")).to_contain_text("Next: conclude the election")
            await expect(sue.page.locator("#next")).not_to_contain_text("final")
            await look(sue.page, "declined-result")
            await sue.show(f"{society.id}/summary")
            await expect(sue.page.locator("main")).to_contain_text("There is nothing to vote on.")
            await look(sue.page, "declined-summary")
    assert "She moves abroad." in await society.minutes()
