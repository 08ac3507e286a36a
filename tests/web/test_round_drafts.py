"""The console's forms for a further round's newcomers, names that a meeting's votes share, and a saved file."""

import json

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import unb64
from tests.stories.console import changing, question
from tests.support.drafting import Committee, Vote, contest
from tests.support.drafts.offices import tied_board
from tests.support.pages.chair import look
from tests.support.pages.editor import saved
from tests.web.controls import choose_from_menu

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]


async def test_a_newcomer_is_asked_for_her_employer_and_only_she_can_be_removed(town, console):
    first = await tied_board(await Committee.of(town))
    async with console.at(first.id) as sue:
        page = sue.page
        await page.click("#round-change")
        await page.get_by_label("New candidates, one on each line").fill("Eve")
        await page.get_by_label("Employer: Eve").fill("Birch ")
        await look(page, "round-newcomer")
        await page.click("#next .main")
        await page.wait_for_url(lambda url: first.id not in url)
        second = (await first.get())["second_round"]
        await page.evaluate("id => location.hash = `${id}/questions`", second)
        async with changing(question(page, 0), "Candidates"):
            await expect(page.get_by_label("Remove option")).to_have_count(1)
            await expect(page.get_by_label("Employer: Eve")).to_have_value("Birch")
            await page.get_by_label("Employer: Eve").fill("Cedar")
            await look(page, "round-candidates")
        [asked] = (await saved(town, page, unb64(second)))["questions"]
        assert asked["rules"]["limits"] == [{"name": "Employer: Cedar", "candidates": ["Cy", "Eve"], "at_most": 1}]
        await page.evaluate("id => location.hash = id", first.id)
        await page.get_by_role("button", name="A candidate withdraws").click()
        await expect(page.locator("#ruling-kind")).to_have_value("withdrew")


async def test_a_newcomer_to_one_round_does_not_follow_to_that_of_another_office(town, console):
    committee = await Committee.of(town)
    offices = [
        contest("Chair", "Ada", "Bo", rules={"ties": "open"}),
        contest("Clerk", "Ada", "Cy", "Di", rules={"ties": "open"}),
    ]
    first = await committee.opened(contests=offices, one_office=True)
    await first.count({"Ada": 3, "Bo": 3}, {"Ada": 4, "Cy": 2, "Di": 2})
    async with console.at(first.id) as sue:
        page = sue.page
        await page.click("#round-change")
        await page.fill("#round-names-0", "Eve")
        await page.click("#next .main")
        await page.wait_for_url(lambda url: first.id not in url)
        runoff = Vote(committee, (await first.get())["second_round"])
        await runoff.open()
        await runoff.count({"Ada": 7})
        await page.evaluate("id => location.hash = id", first.id)
        await page.click("#round-change")
        await expect(page.locator("#round-names-1")).to_be_attached()
        await page.click("#next .main")
        await page.wait_for_url(lambda url: first.id not in url)
        [clerk] = await Vote(committee, page.url.partition("#")[2].partition("/")[0]).contests()
        assert [candidate["name"] for candidate in clerk["candidates"]] == ["Cy", "Di"]


async def test_the_review_of_a_round_asks_whether_a_newcomer_is_the_president(town, console):
    offices = [contest("President", "Prof. Jo Lind", "Ada"), contest("Clerk", "Cy", "Di", rules={"ties": "open"})]
    first = await (await Committee.of(town)).opened(contests=offices, one_office=True)
    await first.count({"Prof. Jo Lind": 7}, {"Cy": 3, "Di": 3})
    second = await first.make("/second-round", nominated=[{"name": "Jo Lind", "question": 1}])
    async with console.at(f"{second.id}/review") as sue:
        asked = sue.page.locator(".doubt-question")
        await expect(asked).to_contain_text("Are “Jo Lind” and “Prof. Jo Lind” the same person?")
        await expect(asked.get_by_role("button")).to_have_text(["Yes, write “Prof. Jo Lind”", "No, they are different"])
        await asked.get_by_role("button", name="No, they are different").click()
        await expect(sue.page.locator(".review [type=submit]")).to_be_visible()
    assert (await second.open())["status"] == "open"


async def test_the_editor_offers_no_change_to_what_a_round_inherits(town, console):
    committee = await Committee.of(town)
    offices = [
        contest("Chair", "Ada", "Bo", rules={"ties": "open", "terms": ["2 years"]}),
        contest("Clerk", "Cy", "Di", rules={"ties": "open"}),
    ]
    first = await committee.opened(contests=offices)
    await first.count({"Ada": 3, "Bo": 3}, {"Cy": 3, "Di": 3})
    second = await first.make("/second-round")
    async with console.at(f"{second.id}/questions") as sue:
        page = sue.page
        await expect(question(page, 0)).to_contain_text("2 years")
        await expect(page.locator("main [id$='-terms'], #one-office")).to_have_count(0)
        await expect(page.get_by_label("One office each")).to_have_count(0)
        await look(page, "round-questions")
        async with changing(question(page, 0), "Question and seats"):
            await expect(page.locator("#text-0")).to_have_value("Chair")
            await expect(page.locator("#seats-0, #place-0, [name=kind-0]")).to_have_count(0)
            await look(page, "round-question")
        await question(page, 1).locator(".contest-foot button").click()
        await expect(page.locator(".offers")).to_contain_text("Quorum")
        await expect(page.locator(".offers")).not_to_contain_text("Terms")


async def test_typing_over_a_name_from_another_vote_asks_who_is_meant(town, console):
    committee = await Committee.of(town)
    meeting = await committee.meeting(one_office=True)
    chair = await committee.add_vote(meeting, contests=[contest("Chair", "Lea", if_unopposed="yes_no")])
    await committee.add_vote(meeting, contests=[contest("Clerk", "Lea", "Max")])
    await chair.open()
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await page.click("#open-withdrawals")
        await expect(page.locator("#withdrawals")).to_contain_text("The Yes/No vote on Lea cannot change")
        await look(page, "yes-no-withdrawal")
        await page.evaluate("id => location.hash = `${id}/agenda`", meeting)
        await page.locator(".agenda li", has_text="Clerk").get_by_role("button", name="Edit").first.click()
        await page.fill("#option-0-0", "Noe")
        await expect(page.locator(".doubt-question")).to_contain_text("The same person, or somebody else?")


async def test_no_encoding_garbles_the_names_in_a_saved_file(town, console):
    text = json.dumps({"title": "Zoë's vote", "contests": [contest("Chair", "Zoë", "Bo")]}, ensure_ascii=False)
    async with console.at("") as sue:
        page = sue.page
        for encoding, shown in (("cp1252", "save it as UTF-8"), ("utf-16", "Zoë's vote")):
            async with page.expect_file_chooser() as choosing:
                await choose_from_menu(page, "menu", "Open an election file")
            file = {"name": "vote.json", "mimeType": "application/json", "buffer": text.encode(encoding)}
            await (await choosing.value).set_files(file)
            await expect(page.locator("main")).to_contain_text(shown)
