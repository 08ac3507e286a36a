"""The console's editor keeps track of who is who while rounds, nominations and other tabs change a ballot."""

import pytest
from playwright.async_api import expect

from ballot.client.member import Attendee
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.seating.decision import Ruling
from tests.stories.console import changing, done, move, question
from tests.stories.people import press
from tests.support.nominating import NAMES, Society
from tests.support.pages.chair import look
from tests.support.pages.record import vote
from tests.support.pages.rounds import counted, prepare_round
from tests.support.town import refusal
from tests.web.desk import move_on
from tests.world.rounds import office

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]


async def save(page):
    await page.get_by_role("button", name="Save", exact=True).click()
    await page.wait_for_url("**/summary")


async def test_a_runoff_tells_a_respelled_candidate_from_new_ones(town, console):
    questions = [office("Treasurer?", "Bill Di", ties="open"), office("Auditor?", "Bill Hal")]
    ballots = [(3, [[0], [0]]), (2, [[1], [0]]), (1, [[1], [1]])]
    first, voters = await counted(town, questions, ballots, one_office=True)
    async with console.at(f"{b64(first)}/results") as sue:
        page = sue.page
        second = unb64((await prepare_round(town, page, first))["id"])
        await sue.show(f"{b64(second)}/questions")
        await page.get_by_role("button", name="Change: Candidates").click()
        await page.fill("#option-0-0", "William")
        await page.fill("#option-0-1", "Dina")
        await expect(page.locator("main")).to_contain_text("“William” was “Bill”. The same person, or")
        await look(page, "respelled-in-round")
        await sue.show(f"{b64(second)}/questions")  # Leaving a screen saves all that can be saved.
        assert (await town.organiser.election(second))["questions"][0]["options"] == ["Bill", "Di"]
        await page.get_by_role("button", name="Change: Candidates").click()
        await page.get_by_role("button", name="The same person").first.click()
        await press(page, "Somebody else")
        await done(page)
        await save(page)
    await town.organiser.open(second)
    await vote(town, voters[0], second, [[0]])
    await town.counted(second)
    results = await town.organiser.results(first)
    assert [[seat["name"] for seat in decision["seats"]] for decision in results["decision"]] == [["William"], ["Hal"]]
    assert {change["kind"]: change["before"] + change["after"] for change in results["rounds"][0][1]["changes"]} == {
        "respelled": ["Bill", "William"],
        "added": ["Dina"],
        "removed": ["Di"],
    }


async def test_a_tab_from_before_the_nominees_saves_its_motion_and_a_refused_change_can_be_discarded(town, console):
    society = await Society().begin(town, {"title": "Chair"})
    async with console.at(f"{society.id}/questions") as sue:
        page = sue.page
        await expect(page.locator("main")).to_contain_text("0 accepted; nominations close")
        for name in NAMES[:3]:
            await society.nominate(name)
        await society.confirm()
        await move(page, 1, "Buy a boat?")
        await save(page)
        assert [own["text"] for own in (await society.election())["questions"]] == ["Chair", "Buy a boat?"]

        await sue.show(f"{society.id}/questions")
        async with changing(question(page, 0), "Candidates"):
            await expect(page.locator(".candidates")).to_contain_text(NAMES[2])
            await press(page, "Add a line")
            await page.keyboard.type(NAMES[2])
        await page.get_by_role("button", name="Save", exact=True).click()
        await expect(page.get_by_role("alert")).to_contain_text(NAMES[2])
        await look(page, "refused-change")
        await page.get_by_role("button", name="Discard these changes").click()
        await expect(page.get_by_text("not saved yet")).to_have_count(0)
        await save(page)


async def test_a_meeting_can_give_everybody_one_office(town, console):
    async with console.at("meeting") as sue:
        page = sue.page
        await page.get_by_label("Name of the meeting").fill("Annual meeting")
        await page.get_by_label("One office each").check()
        await look(page, "meeting-one-office")
        await save(page)
        meeting = page.url.split("#")[1].split("/")[0]
        assert (await town.organiser.election(unb64(meeting)))["one_office"] is True
        await sue.show(f"{meeting}/meeting")
        await page.get_by_label("One office each").uncheck()
        await save(page)
    assert (await town.organiser.election(unb64(meeting)))["one_office"] is False


async def test_the_desk_says_that_a_winner_cannot_stand_for_another_office(town, console):
    (ada, bo, cy, _), organiser, voter = NAMES, town.organiser, await town.voter()
    society = await Society().begin(town, {"title": "Captain"}, {"title": "Vice"}, meeting=True)
    path = f"/api/meetings/{society.id}"
    await society.election("PATCH", "", {"one_office": True})
    await organiser.upload_roll(unb64(society.id), [voter.account.email])
    for name, position in ((ada, 0), (ada, 1), (bo, 1), (cy, 1)):
        await society.nominate(name, position)
    await society.confirm()
    question = {"text": "Clerk", "method": "plurality", "options": [ada, bo], "max_choices": 1}
    await society.ask("POST", f"{path}/votes", {"questions": [question]})
    captain, vice, clerk = (unb64(own["id"]) for own in (await society.ask("POST", f"{path}/begin", {}))["votes"])
    await Attendee(voter, unb64(society.id)).arrive()
    await organiser.open(captain)
    await vote(town, voter, captain, [[0]])
    async with console.at(f"{society.id}/room") as sue:
        warning = sue.page.locator(".now .notice", has_text="may hold only one office")
        await town.counted(captain)
        await move_on(sue.page, "Vice")
        await expect(warning).to_contain_text(ada)
        await look(sue.page, "desk-office-holder")
        assert await refusal(organiser.open(vice)) == "BadDefinition"
        await society.decide(ada, 1, accept=False, reason="She is captain.")
        await society.confirm()
        assert (await organiser.open(vice))["questions"][0]["options"] == [bo, cy]
        await vote(town, voter, vice, [[1]])
        await town.counted(vice)
        await move_on(sue.page, "Clerk")
        await expect(sue.page.locator(".now", has_text="Clerk")).to_contain_text("may hold only one office")
        await organiser.make_ruling(captain, Ruling(0, "declined", [ada]), "She would rather be clerk.")
        await sue.page.reload()
        await expect(sue.page.locator(".now")).to_contain_text("Clerk")
        await expect(warning).to_have_count(0)
        await organiser.open(clerk)
