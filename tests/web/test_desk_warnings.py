"""The committee is warned before absent members lose their say, and fills a vacant seat by a by-election."""

import pytest
from playwright.async_api import expect

from tests.stories.people import press, says
from tests.support.directions import answer_to, direct, motions
from tests.support.drafting import Committee, Vote, contest
from tests.support.meetings import motion, open_business
from tests.support.pages.chair import look

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]


async def test_answers_are_mentioned_at_the_documents_and_before_an_election_without_a_vote(town, console):
    committee = await Committee.of(town)
    meeting = await committee.meeting(proxies=1)
    member, holder, _ = await Vote(committee, meeting).voter_ids()
    await committee.ask("DELETE", f"/meetings/{meeting}/attendance/{member}")
    await Vote(committee, meeting).post("/proxies", member=member, holder=holder)
    await committee.add_vote(meeting, contests=[contest("Treasurer", "Yan", if_unopposed="yes_no")])
    [question] = await motions(committee.ask, meeting)
    await direct(committee.ask, meeting, member, [answer_to(question, "no")], on_paper=True)
    async with console.at(f"{meeting}/documents") as sue:
        page = sue.page
        await says(page, "1 member has already told a proxy holder how to vote")
        await look(page, "answered-documents")
        await page.goto(page.url.replace("/documents", "/room"))
        await says(page, "1 absent member has answered on this election")
        await press(page, "Elect without a vote")
        await says(page, "Declare elected", "1 absent member has answered on this election")
        await look(page, "answered-declaration")
        await press(page, "Make it a Yes/No vote")
        await says(page, "Elect without a vote")
    assert await motions(committee.ask, meeting) == [question]


async def test_excluding_the_named_holder_warns_before_anybody_has_given_a_proxy(town, console):
    committee = await Committee.of(town)
    meeting = await committee.plan_meeting(proxies=2)
    holder, *_ = await Vote(committee, meeting).voter_ids()
    await committee.ask("PUT", f"/meetings/{meeting}/proxy-holder", {"member": holder})
    discharge = await committee.add_vote(meeting, questions=[motion("Discharge")])
    await committee.ask("PUT", f"/elections/{discharge.id}/exclusions/{holder}", {"reason": "It is hers."})
    async with console.at(f"{meeting}/agenda") as sue:
        page = sue.page
        await says(page, "is named to vote for absent members")
        await look(page, "excluded-holder-agenda")
        await page.goto(page.url.replace("/agenda", "/proxies"))
        await says(page, "is excluded from voting on: Discharge")
        await look(page, "excluded-holder")
        await page.click("#open-naming")
        await expect(page.locator("dialog[open]")).to_contain_text("is excluded from voting on: Discharge")


async def test_a_by_election_takes_over_the_seat_of_a_rejected_candidate(town, console):
    committee = await Committee.of(town)
    meeting = await committee.meeting()
    item = await committee.add_vote(meeting, contests=[contest("Treasurer", "Yan", if_unopposed="yes_no")])
    await item.open()
    await item.count(1)
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await press(page, "Nominate candidates")
        await expect(page.get_by_label("This is a by-election for the vacant seat in “Treasurer”")).to_be_checked()
        await look(page, "by-election")
        await page.get_by_label("Option 1", exact=True).fill("Di")
        await press(page, "Put it on the agenda")
        await expect(page.locator(".now")).to_contain_text("Di")
        assert (await open_business(committee, meeting))["vacancies"] == []
        by_election = Vote(committee, (await committee.ask("GET", f"/meetings/{meeting}"))["votes"][-1]["id"])
        await by_election.open()
        await by_election.count(0)
        await page.goto(page.url.replace("/room", "/minutes"))
        await expect(page.locator(".decisions dd").first).to_have_text(
            "Yan is not elected. A by-election followed in this meeting."
        )
        await look(page, "by-election-minutes")


async def test_a_ruling_that_is_made_elsewhere_is_pointed_out_in_the_open_dialog(town, console):
    committee = await Committee.of(town)
    meeting = await committee.meeting()
    item = await committee.add_vote(meeting, contests=[contest("Chair", "Xena", "Yan", rules={"ties": "decide"})])
    await item.open()
    await item.count({"Xena": 3, "Yan": 3})
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await press(page, "Record how the tie was decided")
        await item.post("/rulings", kind="tie", candidates=["Xena", "Yan"], chosen=["Yan"], reason="By lot.")
        await expect(page.get_by_role("dialog")).to_contain_text("Somebody has changed the decision")
        await look(page, "ruling-outdated")
