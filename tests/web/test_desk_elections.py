"""The chair's desk with a lone candidate, withdrawals, a concession, and an exclusion that costs the quorum."""

from dataclasses import dataclass

import msgspec
import pytest
from playwright.async_api import expect

from ballot.client.chair import Chair
from ballot.client.member import Attendee
from ballot.ledger.format.base64url import b64, unb64
from tests.stories.console import list_candidates
from tests.stories.people import says
from tests.support import node
from tests.support.pages.chair import add_vote, annul, cast, hold, look, save_vote
from tests.support.pages.chair import empty_town as empty_town
from tests.support.pages.rounds import record
from tests.support.town import Town
from tests.web.console import signed_in
from tests.web.controls import go
from tests.web.result import close_dialog
from tests.world.rounds import motion, office

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]


@dataclass
class Room:
    town: Town
    chair: Chair
    members: list[Attendee]

    @classmethod
    async def of(cls, town, *weights, absent=0, **settings):
        chair = await town.organiser.call_meeting("General meeting", scheme="open", **settings)
        voters = [await town.voter() for _ in weights]
        roll = [{"email": voter.account.email, "weight": weight} for voter, weight in zip(voters, weights, strict=True)]
        if absent:
            roll.append({"email": "absent@example.org", "weight": absent})
        await town.organiser_account.api.ask("POST", f"/api/elections/{b64(chair.meeting)}/roll", {"voters": roll})
        await chair.begin()
        await town.caught_up()
        members = [Attendee(voter, chair.meeting) for voter in voters]
        for member in members:
            await member.arrive()
        return cls(town, chair, members)

    @property
    def desk(self):
        return f"{b64(self.chair.meeting)}/room"

    async def add(self, question):
        return await self.chair.add_vote({"questions": [msgspec.to_builtins(question)]})

    async def first_round(self, question):
        """Each member votes for another candidate."""
        vote = await self.add(question)
        await self.town.organiser.open(vote)
        for option, member in enumerate(self.members):
            await cast(member, option)
        await self.town.counted(vote)
        return vote

    async def runoff(self, first):
        second = unb64((await self.town.organiser.second_round(first))["id"])
        await self.town.organiser.open(second)
        return second

    async def seats(self, vote):
        await self.town.caught_up()
        [decision] = (await self.town.organiser.results(vote))["decision"]
        return {seat["name"]: seat["term"] for seat in decision["seats"]}


async def test_a_treasurer_without_a_rival_is_elected(town, console):
    room = await Room.of(town, 7, 5)
    async with console.at(f"{b64(room.chair.meeting)}/agenda") as sue:
        page = sue.page
        await add_vote(page, "Treasurer")
        await page.get_by_label("Elect people").check()
        await list_candidates(page, ["Ada"])
        await save_vote(page)
        await go(page, "room")
        await expect(page.locator(".now")).to_contain_text("Yes · No · Abstain")
        await hold(page, room.members, [0, 1])
        await page.click("text=Close the vote")
        await expect(page.locator(".winner")).to_contain_text("Ada is elected")
        await look(page, "treasurer")


async def test_the_desk_warns_of_a_lost_quorum_and_of_a_candidate_who_cannot_win(town, console):
    room = await Room.of(town, 250, 200, 150, absent=400, needs_quorum=True)
    await room.chair.set_quorum(501, "weight")
    vote = await room.add(office("Auditor?", "Ada Bo", limits=[{"name": "Acme", "candidates": ["Bo"], "at_most": 0}]))
    [third] = [voter["id"] async for voter in town.organiser.voters(room.chair.meeting) if voter["weight"] == 150]
    await room.chair.exclude(vote, unb64(third), "He keeps the accounts.")
    async with console.at(room.desk) as sue:
        await expect(sue.page.locator(".now")).to_contain_text("That leaves 450, and the quorum is 501.")
        await expect(sue.page.locator(".now")).to_contain_text("no seat that Bo could win")
        await expect(sue.page.locator(".now")).to_contain_text("not signed in on a phone: 2")
        await look(sue.page, "excluded-quorum")
        await room.chair.set_quorum(400, "weight")
        await sue.page.reload()
        await expect(sue.page.locator(".now")).to_contain_text("without the excluded: 450 present, 400 needed.")


@pytest.mark.parametrize(("by", "text"), [("heads", "No quorum yet"), ("weight", "No quorum yet: 1 of 10 shares")])
async def test_the_projector_speaks_of_shares_only_if_the_quorum_counts_them(town, console, by, text):
    room = await Room.of(town, 1, absent=9)
    await room.chair.set_quorum(3 if by == "heads" else 2, by)
    screen = f"/meeting/screen/#{b64(room.chair.meeting)}"
    async with console.pages.at(screen, script=signed_in(town.organiser_account)) as wall:
        await expect(wall.locator(".quorum")).to_have_text(text)


@pytest.mark.parametrize(
    ("quorum", "by", "has_quorum"), [(501, "weight", False), (">1/2", "weight", True), (3, "heads", False)]
)
async def test_the_quorum_that_is_foreseen_is_that_of_the_verdict(town, quorum, by, has_quorum):
    room = await Room.of(town, 250, 200, 150, absent=400, needs_quorum=True)
    await room.chair.set_quorum(quorum, by)
    vote = await room.add(motion("Discharge?"))
    [third] = [voter["id"] async for voter in town.organiser.voters(room.chair.meeting) if voter["weight"] == 150]
    await room.chair.exclude(vote, unb64(third), "It is his discharge.")
    foreseen = await town.organiser_account.api.ask("GET", f"/api/elections/{b64(vote)}/presence")
    await town.organiser.open(vote)
    await cast(room.members[0], 0)
    await town.counted(vote)
    [decision] = (await town.organiser.results(vote))["decision"]
    assert foreseen.json()["has_quorum"] == (decision["verdict"] == "carried") == has_quorum


async def test_a_withdrawal_between_rounds_is_no_change_by_the_organiser(town, console):
    room = await Room.of(town, 4, 3, 2)
    await room.first_round(office("President?", "Ada Bo Cy", needs=">1/2"))
    async with console.at(room.desk) as sue:
        page = sue.page
        await page.get_by_role("button", name="A candidate withdraws").click()
        await expect(page.locator("#ruling-kind")).to_have_value("withdrew")
        await close_dialog(page)
        await page.click(".now > footer .main")
        await expect(page.locator(".now")).to_contain_text("Ada · Bo")
        await page.get_by_role("button", name="A candidate withdraws").click()
        await page.select_option("#ruling-who", "Bo")
        await record(page, "In the next round: Ada, Cy.", "withdraws")
        await says(page, "Bo could not take the seat")
        await page.get_by_role("button", name="prepare the round again").click()
        await expect(page.locator(".now")).to_contain_text("Ada · Cy")
    [second] = [vote["id"] for vote in (await room.chair.show())["votes"] if vote["status"] == "draft"]
    assert not any((await town.organiser.election(unb64(second)))["round_changes"])


async def test_the_withdrawal_form_lets_a_candidate_concede_and_return(town, console):
    room = await Room.of(town, 5, 5, 1)
    first = await room.first_round(office("Who?", "Ada Bo Cy", seats=2, ties="open", seat_names=["Speaker", "Deputy"]))
    await room.runoff(first)
    async with console.at(room.desk) as sue:
        page = sue.page
        for step, seats in (("concedes", {"Ada": "Speaker", "Bo": "Deputy"}), ("returns", {"Ada": None, "Bo": None})):
            await page.click("#open-withdrawals")
            await expect(page.locator("#candidate")).to_have_value("")
            await page.select_option("#candidate", "0-1")
            await page.click("#withdrawals [type=submit]")
            await page.wait_for_selector("#confirmation[open]")
            await look(page, step)
            await page.locator("dialog[open]").get_by_role("button", name="withdrawal").click()
            await expect(page.locator("[data-busy], #confirmation")).to_have_count(0)
            assert await room.seats(first) == seats


async def runoff_with_a_mistaken_withdrawal(town):
    room = await Room.of(town, 1, 1)
    first = await room.first_round(office("Chair?", "Ada Bo", ties="open"))
    second = await room.runoff(first)
    await town.organiser.withdraw_candidate(second, 0, "Bo")
    return room, first, second


async def bo_wins_the_repeat(room, first):
    assert await room.seats(first) == {}
    [repeat] = [unb64(vote["id"]) for vote in (await room.chair.show())["votes"] if vote["status"] == "draft"]
    await room.town.organiser.open(repeat)
    await cast(room.members[0], 1)
    await room.town.counted(repeat)
    assert await room.seats(first) == {"Bo": None}


async def test_annulling_an_open_runoff_undoes_a_mistaken_withdrawal(town, console):
    room, first, _ = await runoff_with_a_mistaken_withdrawal(town)
    async with console.at(room.desk) as sue:
        await sue.page.click("#open-annul")
        await expect(sue.page.get_by_label("stand again: Bo")).not_to_be_checked()
        await sue.page.get_by_label("stand again: Bo").check()
        await close_dialog(sue.page)
        await annul(sue.page)
        await expect(sue.page.locator(".now").last).to_contain_text("Open the vote")
    await bo_wins_the_repeat(room, first)


async def test_both_audits_undo_the_withdrawal_from_a_runoff_that_was_counted_and_annulled(empty_town):
    room, first, second = await runoff_with_a_mistaken_withdrawal(empty_town)
    await cast(room.members[0], 0)
    await empty_town.counted(second)
    await room.chair.annul(second, "Nobody had withdrawn.")
    await bo_wins_the_repeat(room, first)
    with node.running_verifier() as verify:
        for report in ((await empty_town.audit()).to_json(), verify(await empty_town.export(), None, ())):
            [found] = [election for election in report["elections"] if election["election"] == first.hex()]
            assert (report["findings"], found["decision"][0]["seats"][0]["name"]) == ([], "Bo")
