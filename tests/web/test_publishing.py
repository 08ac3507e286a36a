"""The console says who can read a vote, publishes it after one question, and takes that back."""

import json

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from tests.stories.people import press
from tests.support.pages.club import Club
from tests.support.pages.editor import look
from tests.support.town import FRUIT
from tests.support.waiting import PATIENCE_S
from tests.web.console import signed_in
from tests.web.controls import choose_from_menu
from tests.web.result import result_action

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

UNPUBLISHED = "Only its voters, officials and admins can open its pages."
PUBLISHED = "Published: anybody can read it."
LOG = "Anybody on the internet can download"
DIALOG = "dialog#readers[open]"


def row(page):
    return page.locator("dl > div", has=page.locator("dt", has_text="Readers"))


def election_on(page):
    return unb64(page.url.partition("#")[2].partition("/")[0])


async def audience_of(town, election):
    return (await town.organiser.election(election))["audience"]


async def ask(page, choice=""):
    await page.click("#open-readers")
    await page.wait_for_selector(DIALOG)
    if choice:
        await page.locator(DIALOG).get_by_label(choice).check()


async def answer(page, label):
    await page.locator(DIALOG).get_by_role("button", name=label).click()
    await expect(page.locator(DIALOG)).to_have_count(0)


async def review_new_vote(page):
    await page.fill("#text-0", "Shall we buy a boat?")
    await page.fill("#roll", "ann@boat.example")
    await press(page, "Review")
    await expect(row(page)).to_contain_text(f"{UNPUBLISHED} {LOG}")


async def send(page):
    await press(page, "Send 1 invitation")
    await page.wait_for_url("**/sent")


async def test_a_new_vote_stays_unpublished_if_the_question_is_declined(town, console):
    async with console.at("new/start") as sue:
        await review_new_vote(sue.page)
        await look(sue.page, "review")
        await ask(sue.page)
        await expect(sue.page.locator(f"{DIALOG} li")).to_contain_text(
            ["texts", "ballots and the result", "contact address", "documents", "every round", "the original"]
        )
        await look(sue.page, "question")
        await answer(sue.page, "Go back")
        assert sue.page.url.endswith("#new/review")
        await send(sue.page)
        assert await audience_of(town, election_on(sue.page)) == "signed-in"


@pytest.mark.parametrize("is_reloaded", [False, True])
async def test_a_new_vote_is_published_in_its_review_and_keeps_its_voters(town, console, is_reloaded):
    async with console.pages.at("/manage/#new/start", script=signed_in(town.organiser_account)) as page:
        await review_new_vote(page)
        await ask(page, "front page")
        await answer(page, "Publish")
        if is_reloaded:
            await page.reload()
        await expect(row(page)).to_contain_text("Once it opens, anybody can find it on the front page.")
        await send(page)
        election = await town.organiser.election(election_on(page))
    assert (election["audience"], election["roll_size"]) == ("listed", 1)


async def test_a_draft_is_published_on_its_summary_and_taken_back_in_its_review(town, console):
    election = await town.organiser.draft("Fruit", [FRUIT], organised_by="Orchard")
    await town.organiser.upload_roll(election, ["ann@fruit.example"])
    async with console.at(f"{b64(election)}/summary") as sue:
        page = sue.page
        await ask(page)
        await answer(page, "Publish")
        await expect(row(page)).to_contain_text("Once it opens, anybody can read it.")
        assert await audience_of(town, election) == "everyone"
        await look(page, "summary")
        await press(page, "Review")
        await page.wait_for_selector(".review")
        await ask(page, "Only its voters")
        await expect(page.locator(DIALOG)).to_contain_text(f"cannot be recalled. {LOG}")
        await look(page, "taking-back")
        await answer(page, "Stop publishing")
        await expect(row(page)).to_contain_text(UNPUBLISHED)
        await send(page)
    assert await audience_of(town, election) == "signed-in"


async def test_an_open_vote_is_published_and_listed_but_its_correction_is_not(town, console):
    election = await town.open_for(["ann@open.example"])
    async with console.at(f"{b64(election)}/live") as sue:
        page = sue.page
        await expect(page.locator(".readers")).to_contain_text(UNPUBLISHED)
        await look(page, "dashboard")
        await ask(page)
        await answer(page, "Publish")
        await expect(page.locator(".readers")).to_contain_text(PUBLISHED)
        await sue.show(f"{b64(election)}/results")
        await ask(page, "front page")
        await answer(page, "Save")
        assert await audience_of(town, election) == "listed"
        await look(page, "before-count")
        await sue.show(f"{b64(election)}/reissue/summary")
        await expect(row(page)).to_contain_text(f"{UNPUBLISHED} The original stays published")
        await expect(page.locator("#open-readers")).to_have_count(0)


async def test_a_result_says_who_can_open_its_link_until_it_is_published(town, console):
    voter = await town.voter()
    election = await town.open_for([voter.account.email])
    await town.vote(voter, await voter.fetch_election(election))
    await town.counted(election)
    async with console.pages.at(f"/manage/#{b64(election)}/results", script=signed_in(town.organiser_account)) as page:
        await page.evaluate("() => { window.print = () => {}; }")
        await expect(page.locator("#announcement")).to_contain_text("Until the vote is published, only its voters")
        await look(page, "result")
        await result_action(page, "Print a sheet to post")
        await expect(page.locator(".result-sheet")).to_contain_text("Voters can sign in to see all figures")
        await ask(page)
        await answer(page, "Publish")
        await expect(page.locator("#announcement")).to_contain_text(PUBLISHED)
        await expect(page.locator(".result-sheet")).to_contain_text("All figures are here")
    assert (await town.ask("GET", f"/api/elections/{b64(election)}/results")).status == 200


async def test_an_open_result_learns_that_it_was_published_elsewhere(town, console):
    election = await town.open_for(["ann@boat.example"])
    await town.counted(election)
    async with console.at(f"{b64(election)}/results") as sue:
        await expect(sue.page.locator("#open-readers")).to_have_text("Publish")
        await town.organiser.change_audience(election, "everyone")
        await expect(sue.page.locator(".readers")).to_contain_text(PUBLISHED, timeout=PATIENCE_S * 1000)


async def test_a_new_meeting_is_published_as_a_whole_and_taken_back_after_its_end(town, console):
    async with console.at() as sue:
        page = sue.page
        await page.fill("#title", "Annual meeting")
        await page.click("#open-more-options")
        await look(page, "meeting-form")
        await press(page, "Save")
        await expect(row(page)).to_contain_text(UNPUBLISHED)
        meeting = election_on(page)
        await ask(page)
        await expect(page.locator(DIALOG)).to_contain_text("every vote and round of the meeting")
        await answer(page, "Publish")
        await expect(row(page)).to_contain_text(PUBLISHED)
        assert await audience_of(town, meeting) == "everyone"
        await look(page, "meeting")
        await town.organiser.upload_roll(meeting, ["ann@meeting.example"])
        chair = town.organiser.chair(meeting)
        await chair.begin()
        await chair.end()
        await sue.show(f"{b64(meeting)}/minutes")
        await look(page, "minutes")
        await ask(page, "Only its voters")
        await answer(page, "Stop publishing")
        await expect(page.locator(".readers")).to_contain_text(UNPUBLISHED)
    assert await audience_of(town, meeting) == "signed-in"


async def test_an_observer_sees_only_the_state_and_a_stranger_has_no_access(town, pages):
    club = Club(town, pages.chromium)
    election = await town.open_for(["ann@observed.example"])
    observer, stranger = await town.account(password=True), await town.account(password=True)
    await town.organiser.committee(election).appoint(observer.email, "observer")
    async with club.hands(f"/manage/#{b64(election)}/live", observer) as olga:
        await expect(olga.page.locator(".readers")).to_have_text(UNPUBLISHED)
    async with club.hands(f"/manage/#{b64(election)}/live", stranger) as sam:
        await expect(sam.page.locator("main")).to_contain_text("You have no access to this vote")


async def test_a_refusal_is_shown_in_the_question_and_changes_nothing(town, console):
    election = await town.open_for(["ann@refused.example"])
    problem = {"status": 409, "refusal": "UpgradeNeeded"}
    async with console.at(f"{b64(election)}/live") as sue:
        page = sue.page
        await page.route("**/audience", lambda route: route.fulfill(status=409, json=problem))
        await ask(page)
        await page.locator(DIALOG).get_by_role("button", name="Publish").click()
        await expect(page.locator(DIALOG)).to_contain_text("once all servers are upgraded")
        await answer(page, "Go back")
        await expect(page.locator(".readers")).to_contain_text(UNPUBLISHED)


async def test_an_election_file_does_not_publish(town, console):
    original = await town.organiser.draft("Fruit", [FRUIT])
    fields = (await town.organiser_account.api.ask("GET", f"/api/elections/{b64(original)}/file")).json()
    text = json.dumps(fields | {"audience": "listed"}).encode()
    async with console.at() as sue:
        async with sue.page.expect_file_chooser() as chooser:
            await choose_from_menu(sue.page, "menu", "Open an election file")
        await (await chooser.value).set_files({"name": "fruit.json", "mimeType": "application/json", "buffer": text})
        await expect(row(sue.page)).to_contain_text(UNPUBLISHED)
        assert await audience_of(town, election_on(sue.page)) == "signed-in"
