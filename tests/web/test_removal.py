"""The question before a voter is taken off the roll of an open vote."""

import zipfile

import pytest
from playwright.async_api import expect

from tests.stories.console import download, printed
from tests.stories.people import confirm, look, press, says
from tests.support.drafting import Committee
from tests.support.meetings import motion
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


@pytest.fixture
def committee(town):
    return town.run(Committee.of(town))


async def test_it_shows_the_new_quorum_and_keeps_the_reason_through_a_reload(committee, console):
    questions = [motion("New by-laws?", quorum="1/2")]
    vote = await committee.opened(members=["Ilka Moor", "Otto Reed"], questions=questions, late_voters=True)
    async with console.at(f"{vote.id}/voters") as sue:
        page = sue.page
        await page.click("[aria-label^='Change: Ilka Moor']")
        await press(page, "Take off the roll")
        await says(page, "New by-laws?", "The quorum falls from 3 to 2 voters.")
        await page.get_by_label("Reason (optional)").fill("She has moved away.")
        await look(page, "removal")
        await page.reload()
        await press(page, "Take off the roll")
        await confirm(page, "Take off the roll")
        await says(page, "is off the roll")
    [removal] = (await vote.get("/roll/reasons"))["reasons"]
    assert (removal["member"]["name"], removal["reason"]) == ("Ilka Moor", "She has moved away.")


@pytest.mark.parametrize("newcomers", [[], ["Ida Berg <ida@example.org>"]])
async def test_replacing_the_list_asks_the_same(committee, console, newcomers):
    leavers = ["Ilka Moor", "Otto Reed"]
    vote = await committee.opened(members=leavers, questions=[motion("New by-laws?", quorum="1/2")], late_voters=True)
    staying = [voter["email"] for voter in (await vote.get("/roll"))["voters"] if voter["name"] not in leavers]

    async def has_both_reasons():
        return len((await vote.get("/roll/reasons"))["reasons"]) == len(leavers)

    async with console.at(f"{vote.id}/voters") as sue:
        page = sue.page
        await press(page, "Add a list, or replace the roll")
        await page.fill("#roll", "\n".join(staying + newcomers))
        await press(page, "Replace the roll")
        await says(page, "New by-laws?", "The quorum falls from 3 to 2 voters.")
        assert ("whom you add" in await page.inner_text("dialog[open]")) == bool(newcomers)
        await page.get_by_label("Reason (optional)").fill("They have moved away.")
        await look(page, "removal-by-list")
        await confirm(page, "Replace the roll")
        await says(page, "Taken off: 2.")
        await until(has_both_reasons)
    reasons = {one["member"]["name"]: one["reason"] for one in (await vote.get("/roll/reasons"))["reasons"]}
    assert reasons == dict.fromkeys(leavers, "They have moved away.")


async def test_a_reason_that_is_lost_on_its_way_can_be_sent_again(committee, console):
    vote = await committee.opened(members=["Ilka Moor"], questions=[motion("New by-laws?")], late_voters=True)
    async with console.at(f"{vote.id}/voters") as sue:
        page = sue.page
        await page.click("[aria-label^='Change: Ilka Moor']")
        await press(page, "Take off the roll")
        await page.get_by_label("Reason (optional)").fill("Has moved away.")
        await page.route("**/reason", lambda route: route.abort())
        await confirm(page, "Take off the roll")
        await says(page, "is off the roll", "The reason was not saved")
        await expect(page.get_by_label("Reason (optional)")).to_have_value("Has moved away.")
        await look(page, "removal-reason-unsaved")
        await page.unroute("**/reason")
        async with page.expect_response("**/reason"):
            await confirm(page, "Save")
    await committee.town.caught_up()
    assert [one["reason"] for one in (await vote.get("/roll/reasons"))["reasons"]] == ["Has moved away."]


@pytest.mark.extended
async def test_the_reasons_are_printed_apart_from_the_sheet_that_is_signed(committee, console, tmp_path):
    vote = await committee.opened(members=["Ilka Moor"], questions=[motion("New by-laws?")], late_voters=True)
    async with console.at(f"{vote.id}/voters") as sue:
        page = sue.page
        await page.click("[aria-label^='Change: Ilka Moor']")
        await press(page, "Take off the roll")
        await page.get_by_label("Reason (optional)").fill("Has not paid.")
        async with page.expect_response("**/reason"):
            await confirm(page, "Take off the roll")
        await vote.count(7)
        await sue.show(f"{vote.id}/results")
        signed, private = await printed(page, "Print the minutes", tmp_path / "minutes.pdf")
        word = await download(page, "Save the minutes for Word", tmp_path / "minutes.docx")
    assert "Secretary" in signed and "How to check the count" in signed and "Ilka" not in signed
    assert "Ilka Moor" in private and "Has not paid." in private
    sections = zipfile.ZipFile(word).read("word/document.xml").decode().split("<w:sectPr")
    assert ["Has not paid." in section for section in sections[:2]] == [False, True]
