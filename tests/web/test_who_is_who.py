"""Who is elected after names are corrected, spelled in two ways, or stand alone, all through the console's pages."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import unb64
from tests.stories.console import SEND, download, election_on, open_vote
from tests.stories.people import look, press, says, vote
from tests.support.drafting import EMPLOYER, Committee, Vote, contest, employee, winners
from tests.support.links import mailed_link
from tests.web.controls import choose_from_menu
from tests.web.desk import choose_item
from tests.web.result import result_action

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]


@pytest.fixture(scope="module")
def committee(town):
    return town.run(Committee.of(town))


def board(*employers):
    candidates = map(employee, ("Ada", "Bo", "Cy"), employers)
    return contest("Board", *candidates, rules={"seats": 2}, details=[EMPLOYER])


async def sent(committee, page):
    await open_vote(page)
    await page.wait_for_url("**/sent")
    return Vote(committee, election_on(page))


async def test_a_correction_asks_who_is_meant_and_keeps_a_limit_as_the_saved_file_does(committee, console, tmp_path):
    offices = [contest("President", "Lea", "Kim"), contest("Treasurer", "Lea", "Max"), board("Acme", "Birch", "Cedar")]
    original = await committee.opened(contests=offices, one_office=True)
    async with console.at(f"{original.id}/reissue") as sue:
        page = sue.page
        await page.fill("#option-1-0", "")
        await page.keyboard.type("Noe")
        await press(page, "Review")
        await says(page, "Please say whether “Noe” is the same person as before.")
        await look(page, "somebody-else")
        await press(page, "Somebody else")
        await page.press("#option-2-2", "Enter")
        await page.keyboard.type("Eve")
        await page.get_by_label("Employer: Eve").fill("Acme")
        await press(page, "Review")
        await says(page, "“One office each” restricts nobody", "“Employer: Acme” applies to Ada, Eve. At most 1")
        assert (await original.get())["status"] == "open"
        corrected = await sent(committee, page)
        results = await corrected.count({"Lea": 7}, {"Noe": 6, "Max": 1}, {"Ada": 5, "Eve": 3, "Bo": 2})
        assert winners(results) == [["Lea"], ["Noe"], ["Ada", "Bo"]]

        await sue.show(f"{corrected.id}/results")
        await result_action(page, "Download figures or pictures")
        file = await download(page, "This election as a file, for the next time", tmp_path / "next.json")
        await sue.show("")
        async with page.expect_file_chooser() as chooser:
            await choose_from_menu(page, "menu", "Open an election file")
        await (await chooser.value).set_files(file)
        await page.wait_for_url("**/summary")
        from_file = await Vote(committee, election_on(page)).contests()
    copied = await (await corrected.make("/copy")).contests()
    copied[0]["candidates"][0].pop("person")  # It joined Lea's two candidacies. A file leaves out what names imply.
    assert from_file == copied
    assert from_file[2]["details"][0]["at_most"] == 1


async def test_the_review_asks_about_near_matches_and_says_what_the_rules_will_do(committee, console):
    offices = [
        contest("Chair", "Eva Lund", "Rene Roy"),
        contest("Treasurer", "Eva  Lund", "René Roy"),
        board("Acme Ltd", "Acme Ltd.", "Cedar"),
    ]
    draft = await committee.draft(contests=offices, one_office=True)
    async with console.at(f"{draft.id}/review") as sue:
        page = sue.page
        await says(page, "can win only one of these: Chair · Treasurer", "“Rene Roy” and “René Roy” the same person?")
        await expect(page.locator(SEND)).to_have_count(0)
        await look(page, "near-match")
        await press(page, "No, they are different")
        await press(page, "Yes, write “Acme Ltd”")
        await says(page, "“Employer: Acme Ltd” applies to Ada, Bo.")
        await sent(committee, page)
    eva = {"Eva Lund": 3, "Eva  Lund": 3}
    results = await draft.count(eva | {"Rene Roy": 2}, eva | {"René Roy": 2}, {"Ada": 5, "Bo": 3, "Cy": 2})
    assert winners(results) == [["Eva Lund"], ["René Roy"], ["Ada", "Cy"]]


async def test_a_treasurer_with_no_rival_is_elected_from_the_short_form(town, console):
    email = "member@unrivalled.example"
    async with console.at("new/start") as sue:
        page = sue.page
        await page.get_by_role("radio", name="Election").check()
        await page.fill("#text-0", "Treasurer")
        await page.fill("#option-0-0", "Ada Berg")
        await page.fill("#roll", email)
        await press(page, "Review")
        await expect(page.locator(".reviewed-options li")).to_have_text(["Yes", "No", "Abstain"])
        await look(page, "no-rival")
        await press(page, "Send 1 invitation")
        await says(page, "1 invitation sent")
        election = election_on(page)
        async with console.pages.at(await mailed_link(town, unb64(election), email), "phone") as phone:
            await vote(phone, ["Yes"])
        await town.counted(unb64(election))
        await sue.show(f"{election}/results")
        await says(page, "Ada Berg is elected")


async def test_a_meeting_elects_a_treasurer_with_no_rival_and_asks_about_her_other_spelling(committee, console):
    meeting = await committee.meeting(one_office=True)
    async with console.at(f"{meeting}/agenda") as sue:
        page = sue.page
        await press(page, "Add a vote")
        await page.fill("#text-0", "Treasurer")
        await page.get_by_label("Elect people").check()
        await page.fill("#option-0-0", "Zoe Berg")
        await expect(page.locator(".example .choice")).to_have_text(["Yes", "No", "Abstain"])
        await page.click("main .actions button.main")
        await page.wait_for_selector(".agenda h2")
        await committee.add_vote(meeting, contests=[contest("Auditor", "Zoë Berg", "Max")])
        await sue.show(f"{meeting}/room")
        await says(page, "the same person?")
        await look(page, "desk-near-match")
        await press(page, "Yes, write “Zoë Berg”")
        await says(page, "Zoë Berg can win only one of these")
        await press(page, "Open the vote for 3 members")
        await says(page, "Close the vote")
        treasurer, _ = (await committee.ask("GET", f"/meetings/{meeting}"))["votes"]
        assert winners(await Vote(committee, treasurer["id"], meeting).count(6)) == [["Zoë Berg"]]
        await says(page, "Zoë Berg is elected")


async def test_a_meeting_asks_for_another_name_if_two_people_differ_only_in_capitals(committee, console):
    meeting = await committee.meeting(one_office=True)
    await committee.add_vote(meeting, contests=[contest("Chair", "Ann Lee", unopposed=True)])
    clerk = await committee.add_vote(meeting, contests=[contest("Clerk", "Ann lee", "Max")])
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await choose_item(page, "Clerk")
        await says(page, "the same person?", "If not, give one of them a name that voters can tell apart")
        await expect(page.get_by_role("button", name="No, they are different")).to_have_count(0)
        await look(page, "desk-namesakes")
        await page.get_by_role("button", name="Edit", exact=True).click()
        await page.fill("#option-0-0", "Ann B. Lee")
        await press(page, "Somebody else")
        await page.click("main .actions button.main")
        await press(page, "No, they are different")
        await press(page, "Open the vote for 3 members")
        await says(page, "Close the vote")
    assert winners(await clerk.count({"Ann B. Lee": 7})) == [["Ann B. Lee"]]


async def test_a_stored_ordinary_ballot_for_one_candidate_can_be_saved_as_it_is(committee, console):
    draft = await committee.draft(contests=[contest("Treasurer", "Ada Berg", method="plurality")])
    async with console.at(f"{draft.id}/questions") as sue:
        page = sue.page
        await page.get_by_role("button", name="Change: Candidates").click()
        await expect(page.get_by_label("Keep the ordinary ballot")).to_be_checked()
        await look(page, "ordinary-ballot")
        await press(page, "Done")
        await expect(page.locator(".contest")).to_contain_text("Ada Berg")
        await press(page, "Save")
        await page.wait_for_url(lambda url: not url.endswith("/questions"))
        await sue.show(f"{draft.id}/review")
        await sent(committee, page)
    assert [question["options"] for question in (await draft.get())["questions"]] == [["Ada Berg"]]
    assert "if_unopposed" not in (await draft.contests())[0]
