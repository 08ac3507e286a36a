"""A co-operative meets in a hall: up to 1,000 members on one Wi-Fi, so all of them come from one address.

All of them sign in and are present. To keep the story short, only about a dozen cast a ballot in each vote, and nothing
is timed: `python -m bench.meeting` has a thousand voters, and says how long they wait.
"""

import asyncio
from contextlib import aclosing
from typing import NamedTuple

import pytest
from playwright.async_api import Page, expect

from ballot.client.member import Attendee, OpenVote
from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.ledger.format.base64url import b64
from ballot.lists.members import RollMember
from ballot.node.worker import allow_open_files
from tests.stories import console, crowd, golden
from tests.stories.people import Person, confirm, press, review, says
from tests.stories.size import IS_FULL_SIZE, minutes_name
from tests.stories.stage import Stage
from tests.support.pages.phones import RECORDED, WALL, motion
from tests.support.paper import poppler
from tests.support.waiting import PATIENCE_S
from tests.web.controls import choose_from_menu
from tests.web.desk import move_on
from tests.web.shots import device, flaws
from tests.world.keys import quick_ballot_key

pytestmark = [pytest.mark.cluster, pytest.mark.extended]

TITLE, CHAIR = "General meeting of the co-operative", "chair@coop.example"
HALL = 1000 if IS_FULL_SIZE else 150
PROXIES = 40
AWAY = 100
MEMBERS = [RollMember(number=f"{at}", name=f"Member {at}", email=f"m{at}@coop.example") for at in range(HALL + AWAY)]
HOLDERS, ABSENT = MEMBERS[:PROXIES], MEMBERS[HALL : HALL + PROXIES]
"""Each holder votes for the absent member at the same place. The first of them does so in a browser."""
QUORUM = len(MEMBERS) // 2
PRESENT = f"{HALL + PROXIES:,} of {len(MEMBERS):,}"
YES, NO = 0, 1
DECIDING = 5
"""A holder says yes, and no as a proxy. So many others decide."""


class Motion(NamedTuple):
    text: str
    answer: int

    @property
    def verdict(self) -> str:
        return "Carried." if self.answer == YES else "Not carried."


AGENDA = [
    Motion("Are the accounts approved?", YES),
    Motion("Is the board discharged?", YES),
    Motion("Shall the dividend be doubled?", NO),
    Motion("Shall the roof get solar panels?", YES),
    Motion("Shall the old mill be sold?", NO),
    Motion("Shall the auditors stay in office?", YES),
]
FROM_THE_FLOOR = Motion("Shall the shop open on Sundays?", NO)
MOTIONS = [*AGENDA, FROM_THE_FLOOR]


class Cooperative:
    def __init__(self, stage: Stage) -> None:
        self.stage, self.meeting = stage, b""
        self.seated: dict[str, Attendee] = {}
        self.decided: list[str] = []
        """Of each vote so far, the figures that its verdict must come with."""

    def url(self, page: str) -> str:
        return f"{self.stage.url}/{page}/#{b64(self.meeting)}"

    async def the_office_prepares_the_meeting(self) -> None:
        office = self.stage.town.organiser
        called = await office.call_meeting(TITLE, quorum="1/2", proxies=1, audience="everyone")
        self.meeting = called.meeting
        await office.upload_roll(self.meeting, MEMBERS)
        await office.committee(self.meeting).appoint(CHAIR, "organiser")
        for one in AGENDA:
            await called.add_vote(motion(one.text))
        for member, holder in zip(ABSENT, HOLDERS, strict=True):
            await office.proxies(self.meeting).record(member.number, holder.number)
        await self.stage.town.caught_up()

    async def the_chair_begins(self, desk: Page, wall: Page) -> None:
        await console.go(desk, "In the room")
        await press(desk, "Begin the meeting")
        await says(desk, f"No quorum (members needed: {QUORUM})")
        await says(wall, TITLE, "Scan to join", "No quorum yet")
        await self.stage.town.caught_up()

    async def comes(self, email: str) -> None:
        """Asks what the page asks."""
        voter = crowd.stranger(self.stage, email)
        status = await voter.account.api.ask("GET", f"/api/meetings/{b64(self.meeting)}/status")
        assert status.json()["title"] == TITLE
        await voter.account.sign_in(voting=True)
        self.seated[email] = Attendee(voter, self.meeting)
        await self.seated[email].arrive()

    async def the_chair_sees_the_quorum(self, desk: Page, wall: Page) -> None:
        await says(desk, f"Present: {PRESENT}", f"Quorum reached (members needed: {QUORUM})")
        await says(wall, f"Present: {PRESENT}", "Quorum reached")

    async def casts(self, who: RollMember, answer: int) -> None:
        """Gives this answer on their own ballot, and says no on that of a proxy."""
        member = self.seated[who.email]
        account, log = member.voter.account, member.voter.log
        async with asyncio.timeout(PATIENCE_S), aclosing(member.follow()) as stream:
            opened = await anext(news async for news in stream if isinstance(news, OpenVote))
        account.api.index = opened.opened_at
        for ballot in (await member.voter.view(opened.id))["voters"]:
            hand = Voter(account, log, MemoryStore(), quick_ballot_key, member=ballot["id"])
            await Attendee(hand, self.meeting).vote(opened, [[NO if ballot["as_proxy"] else answer]])

    async def the_first_holder_casts_on_a_phone(self, phone: Page) -> None:
        for whose, answer in (("Your own vote", "Yes"), (f"As proxy for {ABSENT[0].name}", "No")):
            await expect(phone.locator(".whose")).to_contain_text(whose)
            await review(phone, [answer])
            await press(phone, "Cast my vote")
        await expect(phone.locator(RECORDED)).to_have_count(2)

    async def the_hall_decides(self, moved: Motion, desk: Page, wall: Page, phone: Page) -> None:
        """The holders take turns, so that every proxy is used in some vote."""
        holders = HOLDERS[1 + len(self.decided) :: len(MOTIONS)]
        await expect(desk.locator("#now-title")).to_have_text(moved.text)
        await press(desk, f"Open the vote for {HALL + PROXIES:,} members")
        await says(wall, moved.text, "Voted: 0 of")
        await asyncio.gather(
            self.the_first_holder_casts_on_a_phone(phone),
            *(self.casts(holder, YES) for holder in holders),
            *(self.casts(other, moved.answer) for other in MEMBERS[PROXIES : PROXIES + DECIDING]),
        )
        pairs = 1 + len(holders)
        cast, yes = 2 * pairs + DECIDING, pairs + (DECIDING if moved.answer == YES else 0)
        for page in (desk, wall):
            await says(page, f"Voted: {cast} of {HALL + PROXIES:,}")
        await press(desk, "Close the vote")
        await confirm(desk, "Close it now")
        self.decided.append(f"{round(100 * yes / cast, 1):g}% voted in favour. More than half was needed.")
        for page in (wall, phone, desk):
            await shows_verdict(page, moved, self.decided[-1])

    async def the_chair_takes_a_motion_from_the_floor(self, desk: Page) -> None:
        await says(desk, "All done")
        await desk.get_by_text("A motion from the floor").click()
        await desk.get_by_label("The motion", exact=True).fill(FROM_THE_FLOOR.text)
        await press(desk, "Make it the next vote")

    async def the_chair_ends_and_prints_the_minutes(self, desk: Page, wall: Page) -> None:
        await press(desk, "End the meeting")
        await confirm(desk, "End the meeting")
        await says(wall, "The meeting has ended")
        await says(desk, "Print the minutes")
        await expect(desk.get_by_text("These minutes are not complete")).to_be_hidden()
        pdf = self.stage.folder / "minutes.pdf"
        minutes = " ".join(await console.printed(desk, "Print the minutes", pdf))
        in_reading_order = " ".join(
            poppler("pdftotext", "-raw", pdf, "-").split()
        )  # A table stands beside its verdict.
        await golden.compare_page(minutes_name("cooperative"), desk)
        assert f"Minutes: {TITLE}" in minutes and f"Members who attended {HALL:,} of" in minutes
        assert minutes.count(f"this vote: {len(MEMBERS):,}. Present: {HALL + PROXIES:,}.") == len(MOTIONS)
        for number, (moved, figures) in enumerate(zip(MOTIONS, self.decided, strict=True), 1):
            item = in_reading_order.partition(f"{number}. {moved.text}")[2].partition("Took part")[0]
            assert moved.verdict in item and figures in item
        for holder, member in zip(HOLDERS, ABSENT, strict=True):
            assert f"{member.name} · {member.number} {holder.name} · {holder.number} Used" in minutes

    async def the_whole_meeting_is_checked(self, desk: Page) -> None:
        await choose_from_menu(desk, "more", "Check the whole meeting")
        await press(desk, "Check everything")
        await says(desk, "Everything is right", TITLE, f"Votes opened in this meeting: {len(MOTIONS)}.")
        await expect(desk.locator(".result .asked")).to_have_text([moved.text for moved in MOTIONS])
        for moved, figures in zip(MOTIONS, self.decided, strict=True):
            await shows_verdict(desk, moved, figures)
        await expect(desk.locator(".trust li strong")).to_have_text([moved.text for moved in MOTIONS])
        await expect(desk.locator(".trust dl")).to_have_count(1)
        assert await flaws(desk) == []


async def shows_verdict(page: Page, moved: Motion, figures: str) -> None:
    result = page.locator(".result", has_text=moved.text)
    await expect(result.locator(".winner")).to_have_text(moved.verdict)
    await expect(result).to_contain_text(figures)


async def test_the_meeting(stage: Stage) -> None:
    allow_open_files()  # Everybody has a connection.
    coop = Cooperative(stage)
    await coop.the_office_prepares_the_meeting()
    async with (
        Person(stage, CHAIR).sitting("laptop", coop.url("manage")) as desk,
        device(stage.chromium, "desktop", coop.url("meeting/screen"), **WALL) as wall,
    ):
        await coop.the_chair_begins(desk, wall)
        # Behind the whole hall's requests, the browser's sign-in would measure only the machine's speed.
        async with Person(stage, HOLDERS[0].email).sitting("phone", coop.url("meeting")) as phone:
            await press(phone, "I am here")
            await asyncio.gather(*(coop.comes(member.email) for member in MEMBERS[1:HALL]))
            await coop.the_chair_sees_the_quorum(desk, wall)
            for moved in AGENDA:
                if coop.decided:
                    await move_on(desk, moved.text)
                await coop.the_hall_decides(moved, desk, wall, phone)
            await coop.the_chair_takes_a_motion_from_the_floor(desk)
            await coop.the_hall_decides(FROM_THE_FLOOR, desk, wall, phone)
        await coop.the_chair_ends_and_prints_the_minutes(desk, wall)
        await stage.audited()
        await coop.the_whole_meeting_is_checked(desk)
