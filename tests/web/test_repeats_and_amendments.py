"""What the desk and the phones say about a repeat, an amendment, and a result that waits."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import unb64
from tests.support.drafting import Committee, contest, question
from tests.support.drafts.offices import CHAIR, TREASURER, declined, held, motion
from tests.support.meetings import motion as motion_question
from tests.support.pages.chair import annul, look
from tests.web.console import signed_in
from tests.web.desk import choose_item
from tests.web.result import close_dialog

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]


async def test_a_phone_has_the_desks_numbers_and_tells_amendments_and_repeats_apart(pages, console):
    committee = await Committee.of(pages.town)
    meeting = (await committee.ask("POST", "/meetings", {"title": "Meeting", "scheme": "open"}))["id"]
    member = committee.voters[0]
    await committee.ask("POST", f"/elections/{meeting}/roll", {"voters": [{"email": member.email}]})
    party, dues = [await committee.add_vote(meeting, **motion(text)) for text in ("Party", "Dues")]
    await committee.ask("POST", f"/meetings/{meeting}/begin", {})
    await committee.ask("DELETE", f"/elections/{party.id}")
    async with pages.at(f"/meeting/#{meeting}", script=signed_in(member)) as phone:
        await phone.click("button:has-text('I am here')")
        await phone.wait_for_selector(".tag.good")
        amendment = await committee.add_vote(meeting, amends=dues.id, **motion("Less"))
        await amendment.open()
        await expect(phone.locator("main:has(#question-0)")).to_contain_text("Amendment to: Dues")
        repeat = await amendment.make("/annul", reason="Guests voted.")
        await repeat.open()
        for words in ("Repeated vote", "Amendment to: Dues"):
            await expect(phone.locator("main:has(#question-0)")).to_contain_text(words)
        await look(phone, "repeated-amendment")
        await repeat.post("/close")
        for _ in ("as it was", "reloaded"):
            await phone.click("summary:has-text('Agenda')")
            items = ["Less Does not count Amendment to: Dues", "Less Repeated vote Amendment to: Dues", "2. Dues"]
            await expect(phone.locator(".items li")).to_have_text(items)
            await expect(phone.locator("h2 ~ details summary")).to_have_text(["Less Does not count"])
            await look(phone, "agenda-with-a-repeat")
            await phone.reload()
    async with console.at(f"{meeting}/room") as sue:
        await expect(sue.page.locator("#items strong").last).to_have_text("Less")
        await expect(sue.page.locator("#items li").nth(-3)).to_have_text("2 Dues")


async def test_a_volunteers_first_vote_is_no_repeat(pages):
    committee = await Committee.of(pages.town)
    meeting = (await committee.ask("POST", "/meetings", {"title": "Meeting", "scheme": "open"}))["id"]
    member = committee.voters[0]
    await committee.ask("POST", f"/elections/{meeting}/roll", {"voters": [{"email": member.email}]})
    item = await committee.add_vote(meeting, contests=[contest("Auditor", "Vic", if_unopposed="elected")])
    await committee.ask("POST", f"/meetings/{meeting}/begin", {})
    await item.post("/rulings", kind="declined", candidates=["Vic"], reason="He moves away.")
    async with pages.at(f"/meeting/#{meeting}", script=signed_in(member)) as phone:
        await phone.click("button:has-text('I am here')")
        await phone.wait_for_selector(".tag.good")
        vote = await item.make("/repeat", nominated=[{"name": "Xan"}, {"name": "Yu"}])
        await vote.open()
        await expect(phone.locator("main:has(#question-0)")).to_contain_text("Xan")
        await expect(phone.locator("main")).not_to_contain_text("Repeated vote")
        await look(phone, "volunteers-vote")
        await vote.post("/close")
        await phone.click("summary:has-text('Agenda')")
        await expect(phone.locator(".items li")).to_have_text(["1. Auditor"])


async def test_the_desk_names_who_declined_and_the_count_that_a_result_waits_for(town, console):
    committee = await Committee.of(town)
    meeting = await committee.meeting(one_office=True)
    officers = await committee.add_vote(meeting, contests=[CHAIR, TREASURER])
    await held(officers, {"Ada": 7})
    await declined(officers, 1, "Lea Roth")
    async with console.at(f"{meeting}/room") as sue:
        page = sue.page
        await page.click("#open-annul")
        await expect(page.locator("#annul")).to_contain_text("stand again: Lea Roth")
        await look(page, "annulling")
        await close_dialog(page)
        await annul(page)
        await expect(page.locator(".now").last).to_contain_text("Ada · Bo")
        await expect(page.locator(".now").last).not_to_contain_text("Lea Roth")

        repeat = (await committee.ask("GET", f"/meetings/{meeting}"))["votes"][-1]["id"]
        await town.organiser.open(unb64(repeat))
        await town.organiser.tick_paper_voters(unb64(repeat), [unb64((await officers.voter_ids())[0])])
        await town.organiser.close(unb64(repeat))
        clerk = await committee.add_vote(meeting, questions=[question("Clerk", "Ada", "Max")])
        await clerk.open()
        await clerk.vote_and_close({"Ada": 7})
        await expect(page.locator(".now")).to_contain_text("This result waits until “Chair” is counted")
        await look(page, "result-waits")
        await committee.ask("POST", f"/elections/{repeat}/annul", {"reason": "The hands were not counted."})
        await expect(page.locator(".winner")).to_contain_text("Ada")


async def test_the_desk_quotes_an_amendment_once_in_the_words_of_the_round_that_carried_it(console):
    committee = await Committee.of(console.pages.town)
    meeting = await committee.meeting()
    dues = await committee.add_vote(meeting, **motion("Dues"))
    two_rounds = motion_question("Make it £50", needs=">=2/3", further_rounds=[{"needs": ">1/2"}])
    amendment = await committee.add_vote(meeting, title="Less", amends=dues.id, questions=[two_rounds])
    await amendment.open()
    await amendment.count(4)
    second = await amendment.make("/second-round")
    await second.patch(questions=[motion_question("Make it £45")])
    await second.open()
    await second.count(7)
    await dues.patch(**motion("Dues of £45"))
    async with console.at(f"{meeting}/room") as sue:
        await choose_item(sue.page, "Dues")
        notice = sue.page.locator(".notice", has_text="Check that the wording includes it")
        text = await notice.inner_text()
        assert (text.count("Make it £45"), text.count("£50")) == (1, 0)
        await look(sue.page, "amendment-in-two-rounds")
