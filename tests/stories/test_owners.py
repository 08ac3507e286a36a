"""Fourteen owners meet in a room. Their shares are decimal and all different, so the votes are by name.

The chair, the projector, the manager and one owner have browsers. The others use the API, which is quicker.
"""

import asyncio
import os
from contextlib import aclosing
from decimal import Decimal

import pytest
from playwright.async_api import Page, expect

from ballot.client.member import Attendee, OpenVote
from ballot.client.proxies import Proxies
from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.schemes.open.voting.ballot import make_ballot
from tests.stories import console, crowd, golden
from tests.stories.people import Person, confirm, press, review, says
from tests.stories.stage import Stage
from tests.support.pages.booth import sign_in
from tests.support.pages.phones import RECORDED, WALL, look, motion
from tests.support.waiting import PATIENCE_S
from tests.web.desk import move_on
from tests.web.shots import device

pytestmark = [pytest.mark.cluster, pytest.mark.extended]

TITLE, CHAIR = "Owners' meeting of 12 Linden Street", "chair@linden.example"
DETAILS = {"place": "The back room of the Crown", "chair": "Helga Roth", "minute_taker": "Piet Claes"}
MANAGER, MANAGERS_MAIL = "Marta Manager", "office@manager.example"
NAMES = ["Abel", "Berg", "Cruz", "Dahl", "Egan", "Falk", "Gray", "Holm", "Imre", "Jung", "Kahn", "Lund", "Moss", "Nagy"]
OWNERS = [
    RollMember(number=f"{at + 1}", name=name, email=f"{name.lower()}@linden.example", weight=Decimal("40.25") + 5 * at)
    for at, name in enumerate(NAMES)
]
AWAY, WITHOUT_PHONE, (LATE, LEAVER, NEIGHBOUR, CONCERNED), OTHERS = OWNERS[:2], OWNERS[2:4], OWNERS[4:8], OWNERS[8:]
AGAINST = OWNERS[9:]
"""They always say no. They have few heads and large shares."""

REPORT, NOTES = "The manager's report", "The lift was repaired in March."
INSTRUCTIONS = "Yes to everything, unless it costs more than planned."
ACCOUNTS = "Are the accounts approved?"
TERRACE, WHY_NOT = "May Holm roof over his terrace?", "It is his own terrace."
RULES = "Shall bicycles stay out of the hall?"
WRONG, RIGHT, WHY_ANNULLED = "Is 80,000 set aside for the roof?", "Is 8,000 set aside for the roof?", "A zero too many."


def shares(owners: list[RollMember]) -> Decimal:
    return sum((Decimal(owner.weight) for owner in owners), Decimal())


def but(*absent: RollMember) -> list[RollMember]:
    return [owner for owner in OWNERS if owner not in absent]


class House:
    desk: Page
    wall: Page
    manager: Page
    concerned: Page

    def __init__(self, stage: Stage) -> None:
        self.stage, self.meeting = stage, b""
        self.seated: dict[str, Attendee] = {}
        self.figures: list[str] = []
        """Of each vote that was counted, how many said yes."""
        self.seen: set[str] = set()

    def url(self, page: str) -> str:
        return f"{self.stage.url}/{page}/#{b64(self.meeting)}"

    async def look_once(self, page: Page, screen: str) -> None:
        """At a screen that comes again with every motion."""
        if screen not in self.seen:
            self.seen.add(screen)
            await look(page, screen)

    async def the_office_prepares_the_meeting(self) -> None:
        office = self.stage.town.organiser
        rules = {"quorum": "1/2", "quorum_by": "weight", "proxies": 2, "scheme": "open", "audience": "everyone"}
        called = await office.call_meeting(TITLE, **rules, **DETAILS)
        self.meeting = called.meeting
        await office.upload_roll(self.meeting, OWNERS)
        await office.committee(self.meeting).appoint(CHAIR, "organiser")
        await called.add_item(REPORT)
        for vote in (motion(ACCOUNTS), motion(TERRACE), motion(RULES, rules={"count_by": "heads"}), motion(WRONG)):
            await called.add_vote(vote)
        await self.stage.town.caught_up()

    async def the_chair_records_the_managers_proxies(self) -> None:
        desk = self.desk
        await console.change(desk, "proxies")
        await desk.click("#add-guest")
        await desk.get_by_label("Their name").fill(MANAGER)
        await desk.get_by_label("Their email address").fill(MANAGERS_MAIL)
        await press(desk, "Admit them without a vote")
        await expect(desk.locator(".guests li")).to_contain_text(MANAGER)
        await desk.get_by_text("With voting instructions").click()
        for owner, instructions in zip(AWAY, (INSTRUCTIONS, ""), strict=True):
            await desk.get_by_label("Member who gives it").fill(owner.name)
            await desk.get_by_label("Member who votes instead").fill(MANAGER)
            if instructions:
                await desk.get_by_label("Anything else?").fill(instructions)
            await press(desk, "Record")
            await expect(desk.get_by_label("Member who gives it")).to_have_value("")
        await says(desk, "With instructions")
        assert INSTRUCTIONS not in await desk.content()
        await look(desk, "owners-proxies")
        await desk.goto(f"{self.url('manage')}/room")
        await press(desk, "Begin the meeting")
        await says(self.wall, "Scan to join")

    async def comes(self, owner: RollMember) -> None:
        self.seated[owner.name] = Attendee(await crowd.by_mail(self.stage, owner.email), self.meeting)
        await self.seated[owner.name].arrive()

    async def the_room_fills(self) -> None:
        office = self.stage.town.organiser
        listed = await self.stage.town.organiser_account.api.ask("GET", f"/api/elections/{b64(self.meeting)}/roll")
        ids = {one["name"]: unb64(one["id"]) for one in listed.json()["voters"]}
        await asyncio.gather(
            *(self.comes(owner) for owner in (LEAVER, NEIGHBOUR, *OTHERS)),
            *(office.chair(self.meeting).mark(ids[owner.name], present=True) for owner in WITHOUT_PHONE),
            *(press(phone, "I am here") for phone in (self.manager, self.concerned)),
        )
        for page in (self.desk, self.wall):
            await says(page, "Present: 13 of 14", "Quorum reached")
        await look(self.manager, "owners-manager-waits")

    async def the_report_is_heard(self) -> None:
        desk = self.desk
        await desk.click("#open-notes")
        await press(desk, "Show it to the room")
        for page in (self.wall, self.concerned):
            await says(page, "Under discussion", REPORT)
        await desk.get_by_label(f"Notes: {REPORT}").fill(NOTES)
        await expect(desk.locator("#notes .hint")).to_have_text("Saved.")
        await look(desk, "owners-notes")

    async def is_debated_and_opened(self, text: str) -> None:
        await expect(self.desk.locator("#now-title")).to_have_text(text)
        await press(self.desk, "Show it to the room")
        for page in (self.wall, self.concerned):
            await says(page, "Under discussion", text)
        await self.look_once(self.wall, "owners-debate-wall")
        await self.look_once(self.concerned, "owners-debate-phone")
        await self.desk.get_by_role("button", name="Open the vote for").click()
        await says(self.wall, "Voted: 0 of")

    async def casts(self, name: str) -> None:
        """On their own ballot, and on that of a proxy."""
        member = self.seated[name]
        account = member.voter.account
        async with asyncio.timeout(PATIENCE_S), aclosing(member.follow()) as stream:
            opened = await anext(news async for news in stream if isinstance(news, OpenVote))
        account.api.index = opened.opened_at
        ballot = b64(make_ballot(bytes(32), [[int(name in [owner.name for owner in AGAINST])]]))
        for voter in (await member.voter.view(opened.id))["voters"]:
            fields = {"voter": voter["id"], "ballot": ballot, "refresh_token": account.refresh_token}
            await account.api.ask("POST", f"/api/elections/{b64(opened.id)}/named-votes", fields)

    async def the_manager_casts_for_both(self) -> None:
        await says(self.manager, f"As proxy for {AWAY[0].name}", INSTRUCTIONS)
        await review(self.manager, ["Yes"])
        await self.look_once(self.manager, "owners-same-for-all")
        await press(self.manager, "Cast the same on all my ballots (2)")
        await expect(self.manager.locator(RECORDED)).to_have_count(2)

    async def the_concerned_owner_casts(self, *, may: bool) -> None:
        if may:
            await review(self.concerned, ["Yes"])
            await press(self.concerned, "Cast my vote")
            await expect(self.concerned.locator(RECORDED)).to_have_count(1)
        else:
            await says(self.concerned, "You may not vote on this motion", WHY_NOT)
            await look(self.concerned, "owners-excluded-phone")

    async def two_raise_their_hands(self) -> None:
        for owner in WITHOUT_PHONE:
            await self.desk.locator("#hands fieldset", has_text=owner.name).get_by_text("Yes", exact=True).click()

    async def the_room_decides(self, text: str, voting: list[RollMember], *, by_heads: bool = False) -> None:
        await asyncio.gather(
            self.the_manager_casts_for_both(),
            self.the_concerned_owner_casts(may=CONCERNED in voting),
            self.two_raise_their_hands(),
            *map(self.casts, self.seated),
        )
        await press(self.desk, "Close the vote")
        yes = [owner for owner in voting if owner not in AGAINST]
        share = len(yes) / len(voting) if by_heads else float(shares(yes) / shares(voting))
        self.figures.append(f"{round(100 * share, 1):g}% ")
        for page in (self.wall, self.manager, self.desk):
            result = page.locator(".result", has_text=text)
            await expect(result.locator(".winner")).to_have_text("Carried." if share > 1 / 2 else "Not carried.")
            await expect(result).to_contain_text(self.figures[-1])
        await self.look_once(self.wall, f"owners-verdict-by-{'heads' if by_heads else 'shares'}")

    async def the_server_restarts(self) -> None:
        cluster = self.stage.town.cluster
        [node] = cluster.nodes
        node.kill_ledger()
        await asyncio.to_thread(node.stop_http)
        node.start()
        await asyncio.to_thread(cluster.wait_ready)

    async def one_comes_and_one_leaves_her_proxy(self) -> None:
        await self.comes(LATE)
        leaver = self.seated.pop(LEAVER.name)
        hers, his = (Proxies(one.voter.account.api, self.meeting) for one in (leaver, self.seated[NEIGHBOUR.name]))
        await hers.give(NEIGHBOUR.number)
        [offer] = (await his.own())["offers"]
        await his.accept(offer["id"])
        await leaver.leave()
        await says(self.desk, "Present: 14 of 14")

    async def the_chair_excludes_the_concerned_owner(self) -> None:
        desk = self.desk
        await desk.get_by_text("Exclude a member from this vote").click()
        await desk.get_by_label("Who may not vote?").fill("Nobody of that name")
        await desk.get_by_label("Why not?").fill(WHY_NOT)
        await press(desk, "Exclude from this vote")
        await expect(desk.get_by_label("Who may not vote?")).to_have_attribute("aria-invalid", "true")
        await desk.get_by_label("Who may not vote?").fill(CONCERNED.name)
        await desk.get_by_role("checkbox", name=CONCERNED.name).check()
        await press(desk, "Exclude from this vote")
        await says(desk, f"{CONCERNED.name} may not vote on this", WHY_NOT)
        await look(desk, "owners-excluded-desk")

    async def the_chair_annuls_the_wrong_text(self) -> None:
        desk = self.desk
        await self.casts(NEIGHBOUR.name)
        await desk.get_by_text("Annul and repeat this vote").click()
        await desk.get_by_label("Why is it annulled?").fill(WHY_ANNULLED)
        await look(desk, "owners-annul")
        await press(desk, "Annul and repeat")
        for page in (desk, self.wall, self.manager):
            await says(page, "Annulled", WHY_ANNULLED)
        await press(desk, "Correct the wording")
        await desk.fill("#text-0", RIGHT)
        await press(desk, "Save the correction")

    async def the_chair_ends_and_prints_the_minutes(self) -> None:
        desk = self.desk
        await press(desk, "End the meeting")
        await confirm(desk, "End the meeting")
        await says(desk, "Print the minutes")
        await expect(desk.get_by_text("These minutes are not complete")).to_be_hidden()
        pdf = self.stage.folder / "minutes.pdf"
        minutes = " ".join(await console.printed(desk, "Print the minutes", pdf))
        await golden.compare_page("owners", desk)
        if folder := os.environ.get("SHOTS"):
            await desk.pdf(path=f"{folder}/owners-minutes.pdf", format="A4", prefer_css_page_size=True)
        for words in (
            *DETAILS.values(),
            NOTES,
            MANAGER,
            *NAMES,
            WHY_NOT,
            WHY_ANNULLED,
            *self.figures,
            "The vote was by name.",
        ):
            assert words in minutes
        places = [
            minutes.index(text, minutes.index("The meeting"))
            for text in (REPORT, ACCOUNTS, TERRACE, RULES, RIGHT, WRONG)
        ]
        assert places == sorted(places) and "which was annulled" in minutes
        assert f"{shares(but(LATE)):,} of {shares(OWNERS).normalize():,}" in minutes
        assert INSTRUCTIONS not in minutes and "name not available" not in minutes


async def test_the_meeting(stage: Stage) -> None:
    house = House(stage)
    await house.the_office_prepares_the_meeting()
    async with (
        Person(stage, CHAIR).sitting("laptop", house.url("manage")) as house.desk,
        device(stage.chromium, "desktop", house.url("meeting/screen"), **WALL) as house.wall,
    ):
        await sign_in(house.wall, stage.town, CHAIR)
        await house.the_chair_records_the_managers_proxies()
        async with (
            Person(stage, MANAGERS_MAIL).sitting("phone", house.url("meeting")) as house.manager,
            Person(stage, CONCERNED.email).sitting("phone", house.url("meeting")) as house.concerned,
        ):
            await house.the_room_fills()
            await house.the_report_is_heard()

            await move_on(house.desk, ACCOUNTS)
            await house.is_debated_and_opened(ACCOUNTS)
            await house.the_server_restarts()
            await house.the_room_decides(ACCOUNTS, but(LATE))

            await house.one_comes_and_one_leaves_her_proxy()
            await move_on(house.desk, TERRACE)
            await house.the_chair_excludes_the_concerned_owner()
            await house.is_debated_and_opened(TERRACE)
            await house.the_room_decides(TERRACE, but(CONCERNED))

            await move_on(house.desk, RULES)
            await house.is_debated_and_opened(RULES)
            await house.the_room_decides(RULES, OWNERS, by_heads=True)

            await move_on(house.desk, WRONG)
            await house.is_debated_and_opened(WRONG)
            await house.the_chair_annuls_the_wrong_text()
            await house.is_debated_and_opened(RIGHT)
            await house.the_room_decides(RIGHT, OWNERS)
        await house.the_chair_ends_and_prints_the_minutes()
    await stage.audited()
