"""Raised hands on the chair's screen, and ranked paper ballots in the console."""

from contextlib import aclosing

import pytest
from playwright.async_api import expect

from ballot.client.live import listen
from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.voting.definitions.question import Question
from tests.stories.console import printed
from tests.stories.people import confirm, press, says
from tests.support.api.hall import called, motion
from tests.support.pages.chair import cast, look
from tests.support.pages.club import club as club
from tests.support.town import FRUIT
from tests.support.waiting import PATIENCE_S, until
from tests.web.controls import go
from tests.web.desk import move_on

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

NAMES = ["Ada", "Bo", "Cy"]
WATCH_FOR_THE_FORM = """() => new MutationObserver(() => {
  window.sawTheForm ||= document.body.textContent.includes("Record the hands");
}).observe(document.body, { childList: true, subtree: true })"""


@pytest.mark.extended
async def test_the_chair_enters_two_hands_and_then_takes_a_whole_vote_by_show_of_hands(club):
    town = club.town
    chair, [ann] = await called(town, 1)
    await town.organiser.upload_roll(chair.meeting, [RollMember(name=name) for name in ("Otto Alt", "Uta Alt")])
    hands = f"/api/elections/{b64(await chair.add_vote(motion()))}/paper/hands"

    async def both_are_noted():
        return list((await town.organiser_account.api.ask("GET", hands)).json()["answers"].values()) == [[0], [0]]

    await chair.add_vote(motion("Is the roof mended?"))
    await chair.begin()
    async for member in town.organiser.voters(chair.meeting):
        await chair.mark(unb64(member["id"]), present=True)
    await town.caught_up(ann.voter.account)
    async with aclosing(listen(ann.voter.account.api, chair.meeting)) as events:
        await anext(events)  # A phone that only reconnects its stream counts too.
    async with club.hands(f"/manage/#{b64(chair.meeting)}") as sue:
        page = sue.page
        await says(page, "not signed in on a phone: 2", "Otto Alt, Uta Alt")
        await page.click("text=Open the vote for 3 member")
        await cast(ann, 1)
        await page.fill("#find-hand", ann.voter.account.email)
        await page.locator("#hands").get_by_label("No").click()
        await page.fill("#find-hand", "")
        await expect(page.get_by_text("This member has already voted online")).to_be_visible()
        await look(page, "hand-refused")
        otto, uta = (page.get_by_role("group", name=name) for name in ("Otto Alt", "Uta Alt"))
        await otto.get_by_label("No").check()
        await otto.get_by_role("button", name="Undo").click()
        await expect(otto.get_by_label("No")).not_to_be_checked()
        await otto.get_by_label("Yes").check()
        await uta.get_by_label("Yes").check()
        await says(page, "Voted: 3 of 3")
        await expect(page.locator(".now-warnings")).to_contain_text("Not every vote is secret")
        await look(page, "all-have-voted")
        await until(both_are_noted)
        await page.evaluate("localStorage.clear()")  # As on a second device.
        await page.reload()
        await says(page, "Voted: 3 of 3")
        for hand in (otto, uta):
            await expect(hand.get_by_label("Yes")).to_be_checked()
        await page.evaluate(WATCH_FOR_THE_FORM)
        await page.click(".now > footer > .main")
        await expect(page.locator(".winner")).to_contain_text("Carried")
        assert not await page.evaluate("window.sawTheForm")
        await says(page, "On paper or by hand: 2.")
        await expect(page.locator(".result")).not_to_contain_text("could have changed")

        await move_on(page)
        await page.click("text=Open the vote for 3 member")
        await press(page, "Take this vote by show of hands")
        await confirm(page, "Count hands")
        await page.get_by_role("textbox", name="No", exact=True).fill("2")
        await press(page, "Record the hands")
        await says(page, "This makes 2 in all, but 3 are entitled to raise a hand.")
        await look(page, "show-of-hands")
        await page.reload()
        await page.get_by_role("textbox", name="Yes", exact=True).fill("1")
        await press(page, "Record the hands")
        await expect(page.locator(".winner")).to_contain_text("Not carried")
        await page.goto(f"{page.url.partition('#')[0]}#{b64(chair.meeting)}/minutes")
        await expect(page.locator(".minutes")).to_contain_text("Took part: 3 of 3 (100%). Of these, 2 voted by show of")


@pytest.mark.extended
async def test_the_chair_is_warned_before_hands_leave_one_phone_alone_and_before_a_repeat(club):
    town = club.town
    chair, [ann] = await called(town, 1)
    await town.organiser.upload_roll(chair.meeting, [RollMember(name=f"Hand {number}") for number in range(5)])
    await chair.add_vote(motion())
    await chair.begin()
    async for member in town.organiser.voters(chair.meeting):
        await chair.mark(unb64(member["id"]), present=True)
    async with club.hands(f"/manage/#{b64(chair.meeting)}") as sue:
        page = sue.page
        await page.click("text=Open the vote for 6 member")
        await cast(ann, 1)
        await says(page, "Voted: 1 of 6")
        await press(page, "Take this vote by show of hands")
        await expect(page.locator("#closing")).to_contain_text("the result may show their votes")
        await look(page, "hands-expose-a-phone")
        await confirm(page, "Count hands")
        await page.get_by_role("textbox", name="Yes", exact=True).fill("5")
        await press(page, "Record the hands")
        await expect(page.locator(".winner")).to_contain_text("Carried")
        await page.click("#open-annul")
        await says(page, "the two results can show how they voted")
        await look(page, "repeat-exposes")


async def test_ranked_and_graded_papers_are_printed_and_entered_one_by_one(club, tmp_path):
    town = club.town
    board = Question("Who shall sit on the board?", "stv", NAMES, 3, write_ins=1)
    boat = Question("Which boat?", "majority_judgement", ["Eight", "Four"], 2, grades=["Good", "Fair", "Poor"])
    election = await town.open_for(
        {"a@paper.example": 2, "b@paper.example": 2}, [board, boat], paper=True, count_waits=True
    )
    async with club.hands(f"/manage/#{b64(election)}/paper") as sue:
        page = sue.page
        [sheet] = await printed(page, "Print the ballot paper", tmp_path / "ranked.pdf")
        assert all(words in sheet for words in (*NAMES, "Another name", "Good Fair Poor")) and "Tick off" not in sheet
        await go(page, "live")
        await page.click("#open-deadline-action")
        await press(page, "Close the vote now")
        await expect(page.get_by_role("dialog")).to_contain_text("stay sealed until they are counted later")
        await confirm(page, "Close the vote now")
        await page.get_by_text("Go to the paper ballots").click()
        for email in ("a@paper.example", "b@paper.example"):
            await press(page, f"Tick off: {email}")
            await expect(page.locator(".people li", has_text=email)).to_contain_text("Voted on paper")
        await says(page, "Paper ballots that may not stay secret: 2")
        await expect(page.get_by_role("button", name="None came in")).to_have_count(0)
        await look(page, "paper-after-the-close")
        await press(page, "Go on to the votes")
        await expect(page.get_by_role("dialog")).to_contain_text("You then enter the paper ballots")
        await confirm(page, "Go on to the votes")
        ranks, grades = (page.get_by_role("group", name=question.text) for question in (board, boat))
        for name, rank in (("Cy", "1"), ("Ada", "1")):
            await ranks.get_by_label(name).fill(rank)
        await page.keyboard.press("Enter")
        await says(page, "Two have the same rank.")
        await look(page, "paper-ranked")
        await ranks.get_by_label("Ada").fill("2")
        await page.keyboard.press("Enter")
        await ranks.get_by_role("button", name="It is spoilt").click()
        await grades.get_by_label("Four").select_option(label="Good")
        await grades.get_by_role("button", name="Add this paper").click()
        await grades.get_by_role("button", name="It is blank").click()
        await press(page, "Check the entries")
        await expect(page.get_by_role("dialog")).to_contain_text("1. Cy, 2. Ada")
        await confirm(page, "Enter the paper ballots")
        await says(page, "The paper ballots are recorded")
    await town.organiser.wait_for(election, ["tallied"], PATIENCE_S)
    outcomes = (await town.organiser.results(election))["outcome"]
    assert [(outcome["winners"], outcome["counted"]) for outcome in outcomes] == [([2], 2), ([1], 2)]


async def test_with_paper_the_count_waits_until_the_committee_says_that_none_came_in(club):
    town = club.town
    election = await town.organiser.draft("Box", [FRUIT], organised_by="Rowers", contact="sue@example.org")
    await town.organiser.upload_roll(election, ["box@paper.example"])
    async with club.hands(f"/manage/#{b64(election)}/voters") as sue:
        page = sue.page
        async with page.expect_response(lambda response: response.request.method == "PATCH"):
            await page.get_by_label("Members may also vote on paper").check()
        await sue.show(f"{b64(election)}/dates")
        await expect(page.locator("#publish option")).to_have_text(["Once the papers are entered", "At a later time"])
        await look(page, "paper-dates")
        await page.select_option("#publish", "time")
        await says(page, "The count waits until you enter the paper ballots")
        await look(page, "paper-dates-time")
        await page.select_option("#publish", "paper")
        await sue.show(f"{b64(election)}/review")
        await says(page, "The count waits until you enter the paper ballots")
        await press(page, "Open the vote")
        await page.wait_for_url(lambda url: not url.endswith("/review"))
        await town.organiser.close(election)
        await until(lambda: town.letters("Box", kind="paper"))
        await sue.show(f"{b64(election)}/paper")
        await press(page, "None came in")
        await confirm(page, "None came in")
        await until(lambda: town.letters(to="box@paper.example", kind="result"))
