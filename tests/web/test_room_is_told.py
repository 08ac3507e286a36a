"""Phones and the projector tell the room of amendments, shows of hands, declared officers and lone candidates."""

import os
import re

import pytest
from playwright.async_api import expect

from tests.support.drafting import WEIGHTS, Committee, contest
from tests.support.meetings import count_hands, motion
from tests.web.console import signed_in
from tests.web.shots import flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

AMENDS = "Amendment to: Spend £30,000 on the roof"


async def all_say(screens, moment, *sentences):
    for name, page in screens.items():
        for sentence in sentences:
            await expect(page.locator("main")).to_contain_text(sentence)
        if folder := os.environ.get("SHOTS"):
            await page.screenshot(path=f"{folder}/{moment}-{name}.png")


async def an_amendment_is_carried_by_show_of_hands(committee, meeting, screens):
    roof = await committee.add_vote(meeting, questions=[motion("Spend £30,000 on the roof")])
    amendment = await committee.add_vote(meeting, questions=[motion("Make it £18,000")], amends=roof.id)
    await committee.ask("PUT", f"/meetings/{meeting}/debate", {"item": amendment.id})
    await all_say(screens, "debate", "Under discussion", AMENDS)
    await amendment.post("/open", by_hand=True)
    await all_say(screens, "hands", "This vote is by show of hands.", AMENDS)
    await expect(screens["phone"].locator(".notice")).to_have_count(1)
    await count_hands(amendment, {weight: [[0]] for weight in WEIGHTS})
    await all_say(screens, "carried", "Carried.", AMENDS)
    await expect(screens["phone"].locator(".notice")).to_have_count(0)
    await roof.open()
    await roof.count(7)
    await all_say(screens, "unapplied", "the wording of this motion was not changed")


async def a_lone_candidate_gets_yes_and_no(committee, meeting, screens):
    first = await committee.add_vote(meeting, contests=[contest("Treasurer", "Bo", "Cy")])
    await first.open()
    await first.count({"Bo": 1, "Cy": 4})
    await first.post("/rulings", kind="declined", candidates=["Cy"], new_vote=True, reason="In the hall.")
    second = await first.make("/second-round", yes_no_if_alone=True)
    await second.open()
    await all_say(screens, "lone", "Yes (Bo)", "Bo needs more Yes than No.")
    await expect(screens["phone"].locator("main")).not_to_contain_text("tie")
    await second.count({"Bo": 6, "None of these": 1})
    await all_say(screens, "lone-elected", "Bo is elected.", "Yes (Bo)")


async def a_repeat_is_held_without_an_excluded_member(committee, meeting, screens):
    phone, wall = screens["phone"].locator("main"), screens["wall"].locator("main")
    rules = {"seats": 2, "ties": "decide"}
    first = await committee.add_vote(meeting, contests=[contest("Board", "Di", "Flo", "Gus", rules=rules)])
    await first.open()
    await all_say(screens, "seats", "Seats to fill: 2.")
    await first.count({"Di": 4, "Flo": 3, "Gus": 3})
    await all_say(screens, "tied", "by another vote or a casting vote")
    member = (await first.voter_ids())[0]
    repeat = await first.make("/annul", reason="Guests voted.")
    await committee.ask("PUT", f"/elections/{repeat.id}/exclusions/{member}", {"reason": "Auditor"})
    await repeat.post("/open", by_hand=True)
    await expect(phone).to_contain_text("You may not vote")
    await expect(wall).to_contain_text("Raise your hand")
    await all_say(screens, "repeat", "Repeated vote")
    await expect(phone).not_to_contain_text("Raise your hand")
    sentence, door = [await wall.locator(part).bounding_box() for part in (".foot p", ".door")]
    assert sentence["x"] + sentence["width"] <= door["x"]
    await count_hands(repeat, {weight: [[0, 1]] for weight in WEIGHTS[1:]})
    for name in ("Di", "Flo"):
        await repeat.post("/rulings", kind="accepted", candidates=[name], reason="In the hall.")
    for screen in (phone, wall):
        await expect(screen.get_by_text("Accepted the election")).to_have_text([re.compile("Di and Flo|Flo and Di")])


async def test_the_room_is_told_what_is_going_on(pages):
    committee = await Committee.of(pages.town)
    meeting = await committee.meeting(audience="everyone")
    async with (
        pages.at(f"/meeting/#{meeting}", "phone", script=signed_in(committee.voters[0], "none")) as phone,
        pages.at(f"/meeting/screen/#{meeting}", viewport={"width": 1366, "height": 768}) as wall,
    ):
        screens = {"phone": phone, "wall": wall}
        await an_amendment_is_carried_by_show_of_hands(committee, meeting, screens)
        await a_lone_candidate_gets_yes_and_no(committee, meeting, screens)
        await a_repeat_is_held_without_an_excluded_member(committee, meeting, screens)
        auditors = contest("Auditors", "Ada", "Eve", unopposed=True, rules={"seats": 2})
        item = await committee.add_vote(meeting, contests=[auditors])
        await item.post("/declare")
        await all_say(screens, "declared", "Auditors", "Elected unopposed, without a vote: Ada and Eve.")
        assert await flaws(phone) == await flaws(wall) == []
        for name in ("Ada", "Eve"):
            await item.post("/rulings", kind="declined", candidates=[name], reason="In the hall.")
        for page in screens.values():
            await expect(page.locator(".debated")).to_have_count(0)
    await committee.ask("POST", f"/meetings/{meeting}/end", {})
