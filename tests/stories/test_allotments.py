"""An allotment association meets, in German. Half of its fourteen members have letters, and five of those no phone.

The chair stays at her desk on a small laptop. A teller, the projector and one member have browsers too.
"""

import asyncio
import os
from contextlib import asynccontextmanager

import pytest
from playwright.async_api import Page, expect

from ballot.client.member import Attendee
from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64
from ballot.lists.members import RollMember
from tests.stories import console, crowd, golden
from tests.stories.people import confirm, press, says
from tests.stories.stage import Stage
from tests.support.pages.chair import LAPTOP, hears
from tests.support.pages.codes import make_file, saved
from tests.support.pages.german import de
from tests.support.pages.letters import typed
from tests.support.pages.phones import WALL
from tests.support.town import refusal
from tests.web.controls import go
from tests.web.desk import move_on
from tests.web.result import open_rulings
from tests.web.shots import device, flaws

pytestmark = [pytest.mark.cluster, pytest.mark.extended]

TITLE, CHAIR = "Mitgliederversammlung 2027", "vorstand@laube.example"
DETAILS = {"place": "Vereinsheim, Am Bahndamm 3", "chair": "Helga Roth", "minute_taker": "Peter Claßen"}
BY_MAIL = ["Anna Albers", "Bernd Böhm", "Clara Conrad", "Dieter Dorn", "Emine Erdem", "Tilda Thiel", "Gerd Götz"]
TELLER, ABSENT = BY_MAIL[-2:]
WITHOUT_PHONE, FORGETFUL = ["Hans Huber", "Inge Illner", "Josef Jahn", "Käthe Kurz", "Lutz Lehmann"], "Otto Opitz"
BY_LETTER = [*WITHOUT_PHONE, "Maria Meier", FORGETFUL]

REPORT, NOTES = "Bericht des Vorstands", "Die Wasserleitung wurde im April erneuert."
FEE, AMENDED = "Der Jahresbeitrag steigt auf 80 Euro.", "Der Jahresbeitrag steigt auf 60 Euro."
AMENDMENT, CASTING_VOTE = "Änderungsantrag: 60 statt 80 Euro", "Stichentscheid der Versammlungsleiterin"
ELECTION, HEDGES = "Wahl zum Vorsitz", "Hecken dürfen 1,50 m hoch sein."
YES, NO = "Ja", "Nein"
ANNA, BERND, CLARA = BY_MAIL[:3]


def address(name: str) -> str:
    return f"{name.split()[0].lower()}@laube.example"


def motion(text: str, **rules) -> dict:
    options = {"options": [YES, NO, "Enthaltung"], "max_choices": 1}
    return {"questions": [{"text": text, "method": "motion", **options, "rules": rules}]}


async def look(page: Page, name: str, *, checks: bool = True) -> None:
    if folder := os.environ.get("SHOTS"):
        await page.screenshot(path=f"{folder}/allotments-{name}.png")
    assert not checks or await flaws(page) == []


class Association:
    desk: Page
    teller: Page
    wall: Page
    phone: Page

    def __init__(self, stage: Stage) -> None:
        self.stage, self.voters = stage, {}

    @asynccontextmanager
    async def browser(self, size: str, url: str, email: str = "", **more):
        async with device(self.stage.chromium, size, url, locale="de-DE", timezone_id="Europe/Berlin", **more) as page:
            if email:
                await page.get_by_label(de("signin.email")).fill(email)
                await press(page, de("signin.send"))
                await page.get_by_label(de("signin.code")).fill(await self.stage.town.postbox.code(email))
                await press(page, de("signin.continue"))
            yield page

    async def the_board_prepares_the_meeting(self) -> None:
        await self.stage.make_organiser(CHAIR)
        self.api = (await self.stage.town.account(CHAIR)).api
        self.office = Organiser(self.api)
        about = {"organised_by": "Kleingartenverein Grüne Laube e. V.", "language": "de", "time_zone": "Europe/Berlin"}
        rules = {"quorum": 8, "needs_quorum": True, "audience": "everyone"}
        self.chair = chair = await self.office.call_meeting(TITLE, **about, **rules, **DETAILS)
        self.id = b64(chair.meeting)
        members = [RollMember(name=name, email=address(name)) for name in BY_MAIL]
        await self.office.upload_roll(chair.meeting, members + [RollMember(name=name) for name in BY_LETTER])
        await chair.add_item(REPORT)
        await chair.add_vote(motion(FEE, ties="decide"))
        candidates = {"options": [ANNA, BERND], "max_choices": 1, "rules": {"needs": ">1/2"}}
        await chair.add_vote({"questions": [{"text": ELECTION, "method": "plurality", **candidates}]})
        await chair.add_vote(motion(HEDGES))

    async def the_letters_are_printed(self) -> None:
        await self.desk.click("#codeless button")
        await make_file(self.desk, de("codes.saved"))
        await go(self.desk, "letters")
        letters = await console.printed(self.desk, de("letters.print", count=7), self.stage.folder / "letters.pdf")
        assert all(words in " ".join(letters) for words in (*BY_LETTER, DETAILS["place"], FEE))
        await go(self.desk, "room")

    async def a_teller_is_appointed(self) -> str:
        await press(self.desk, de("chair.begin"))
        await expect(self.desk.locator(".room")).to_be_visible()
        await self.desk.click("#more")
        await self.desk.click("#open-tellers")
        await self.desk.get_by_label(de("tellers.email")).fill(address(TELLER))
        await press(self.desk, de("tellers.add"))
        await says(self.desk, de("tellers.count", count=1))
        await look(self.desk, "desk-tellers", checks=False)
        await self.desk.keyboard.press("Escape")
        return await self.stage.link(address(TELLER), "teller")

    async def next_action(self, label: str) -> None:
        """The chair never has to look for it."""
        await expect(self.desk.get_by_role("button", name=label, exact=True)).to_be_in_viewport(ratio=1)
        await press(self.desk, label)

    async def mark(self, names: list[str], how: str) -> None:
        for name in names:
            mark = self.desk.get_by_role("button", name=f"{de(f'chair.mark.{how}')}: {name}")
            await mark.click()
            await expect(mark).to_have_count(0)

    async def the_room_fills(self) -> None:
        await asyncio.gather(*(Attendee(voter, self.chair.meeting).arrive() for voter in self.voters.values()))
        await press(self.phone, de("meeting.arrive"))
        await self.mark(WITHOUT_PHONE, "present")
        await says(self.desk, de("chair.presence", present=12, members=14))

    async def one_has_forgotten_his_letter(self) -> None:
        await self.desk.fill("#find", FORGETFUL)
        await press(self.desk, f"{de('chair.code')}: {FORGETFUL}")
        await saved(self.desk, self.desk.click("dialog[open] button.main"))
        await expect(self.desk.locator("#new-code .qr")).to_be_in_viewport(ratio=1)
        await look(self.desk, "desk-code", checks=False)
        await typed(self.phone, await self.desk.inner_text("#new-code code"))
        await says(self.phone, FORGETFUL)
        await self.desk.keyboard.press("Escape")
        await self.desk.fill("#find", "")

    async def the_report_is_heard(self) -> None:
        await press(self.desk, de("agenda.show"))
        await says(self.wall, REPORT)
        notes = self.desk.locator("#notes")
        await self.desk.click("#open-notes")
        await notes.locator("textarea").fill(NOTES)
        await move_on(self.desk, FEE)
        await press(self.desk, de("agenda.show"))
        await says(self.wall, FEE)

    async def opens(self, text: str, online: list[str]) -> None:
        """The first of these answers is given on the phone, and the others through the API."""
        await expect(self.desk.locator("#now-title")).to_contain_text(text)
        await self.next_action(de("chair.open", count=12))
        await says(self.desk, de("chair.running"))
        [self.vote] = [vote["id"] for vote in (await self.chair.show())["votes"] if vote["status"] == "open"]
        for voter in self.voters.values():
            voter.account.api.index = self.api.index
        present = [asyncio.sleep(0, voter) for voter in self.voters.values()]
        await crowd.votes(self.stage, self.vote, present, [[[answer]] for answer in online[1:]])
        await self.phone.locator("#question-0").get_by_text(online[0], exact=True).tap()
        await press(self.phone, de("vote.review"))
        await press(self.phone, de("vote.cast"))
        await says(self.phone, de("vote.recorded"))

    async def closes(self) -> None:
        await says(self.desk, de("chair.turnout", cast=12, count=12))
        await self.next_action(de("chair.close"))

    async def by_hand(self, text: str, online: list[str], hands: list[str], name: str = "") -> None:
        await self.opens(text, online)
        for member, answer in zip(WITHOUT_PHONE, hands, strict=True):
            async with self.teller.expect_response(lambda response: response.request.method == "PUT"):
                await self.teller.get_by_role("group", name=member).get_by_label(answer, exact=True).check()
        last = self.desk.get_by_role("group", name=WITHOUT_PHONE[-1]).get_by_label(hands[-1], exact=True)
        await expect(last).to_be_checked()
        if name:
            await asyncio.gather(look(self.teller, f"teller-{name}"), look(self.desk, f"desk-{name}"))
        await self.closes()
        await expect(self.desk.locator(".result", has_text=text)).to_be_visible()

    async def on_slips(self, online: list[str], slips: dict[str, int], name: str = "") -> None:
        await self.opens(ELECTION, online)
        for member in WITHOUT_PHONE:
            await self.teller.get_by_role("group", name=member).get_by_role("button", name=de("slips.tick")).tap()
        await self.closes()
        pile = self.teller.locator(".pile")
        await expect(pile).to_contain_text(de("slips.count", count=5))
        await expect(pile).not_to_contain_text(WITHOUT_PHONE[0])
        for label, count in slips.items():
            await pile.get_by_label(label, exact=True).fill(str(count))
        await press(self.teller, de("teller.send"))
        await press(self.desk, de("tellers.use", name=address(TELLER)))
        if name:
            await look(self.teller, f"teller-{name}")
            await look(self.desk, f"desk-{name}", checks=False)
        await self.next_action(de("slips.enter"))
        await says(self.teller, de("teller.waiting"))
        await expect(self.desk.locator(".result")).to_be_visible()

    async def rules(self, reason: str) -> None:
        await self.desk.locator("#ruling-reason").fill(reason)
        await press(self.desk, de("rulings.preview"))
        await press(self.desk, de("rulings.record"))
        await says(self.desk, de("rulings.recorded"))

    async def an_amendment_changes_the_motion(self) -> None:
        await press(self.desk, de("desk.move"))
        await self.desk.get_by_label(de("chair.floor.text"), exact=True).fill(AMENDMENT)
        await look(self.desk, "desk-floor", checks=False)
        await press(self.desk, de("chair.floor.add"))
        await self.by_hand(AMENDMENT, [YES] * 5 + [NO] * 2, [YES] * 3 + [NO] * 2, "hands")
        await hears(self.wall, f"{AMENDMENT} Angenommen")
        await look(self.wall, "wall-carried")
        await move_on(self.desk, FEE)
        await self.desk.get_by_label(de("desk.reword.text")).fill(AMENDED)
        await look(self.desk, "desk-amend", checks=False)
        await self.next_action(de("desk.reword.save"))

    async def the_chair_breaks_a_tie(self) -> None:
        await self.by_hand(AMENDED, [YES] * 4 + [NO] * 3, [YES] * 2 + [NO] * 3)
        await look(self.desk, "desk-tie")
        await self.next_action(de("chair.tie"))
        await expect(self.desk.locator("#ruling-chosen")).to_be_in_viewport()
        await self.desk.locator("#ruling-chosen").get_by_label(YES, exact=True).check()
        await self.rules(CASTING_VOTE)
        for page in (self.wall, self.phone):
            await expect(page.locator(".winner").first).to_contain_text("In geänderter Fassung angenommen.")
            await expect(page.locator(".result").first).not_to_contain_text(de("charts.paper.could"))
        await look(self.wall, "wall-casting-vote", checks=False)
        await look(self.phone, "phone-casting-vote", checks=False)

    async def the_election_takes_a_name_from_the_floor_and_two_rounds(self) -> None:
        await move_on(self.desk, ELECTION)
        await press(self.desk, de("desk.nominees"))
        await self.desk.get_by_label(de("desk.nominee.name")).fill(CLARA)
        await press(self.desk, de("desk.nominee.save"))
        await expect(self.desk.locator(".now-answers")).to_contain_text(CLARA)
        [slip] = await console.printed(self.desk, de("slips.print"), self.stage.folder / "slip.pdf")
        assert CLARA in slip and WITHOUT_PHONE[0] not in slip
        await self.on_slips([CLARA] * 3 + [BERND] * 2 + [ANNA] * 2, {CLARA: 2, BERND: 2, ANNA: 1}, "slips")
        await look(self.desk, "desk-no-majority", checks=False)
        await look(self.wall, "wall-no-majority", checks=False)
        await self.next_action(de("chair.second"))
        await self.on_slips([CLARA] * 4 + [BERND] * 3, {CLARA: 3, BERND: 1, de("paper.spoilt"): 1})
        await says(self.desk, de("charts.spoilt", count=1))
        await expect(self.desk.locator(".result")).not_to_contain_text("war leer")
        await hears(self.phone, CLARA)

    async def the_winner_declines_and_another_is_elected(self) -> None:
        await open_rulings(self.desk)
        await self.desk.select_option("#ruling-kind", "declined")
        await self.desk.get_by_label(de("rulings.new_vote")).check()
        await self.rules("Erklärung in der Versammlung")
        await look(self.desk, "desk-declined", checks=False)
        await self.next_action(de("chair.further"))
        await expect(self.desk.locator(".now").last).to_contain_text(f"{ANNA} · {BERND}")
        await self.on_slips([BERND] * 5 + [ANNA] * 2, {BERND: 4, ANNA: 1})
        await open_rulings(self.desk)
        await self.rules("Erklärung in der Versammlung")
        await expect(self.wall.locator(".winner")).to_contain_text(BERND)
        await look(self.wall, "wall-elected", checks=False)

    async def the_quorum_is_lost_so_the_meeting_is_adjourned(self) -> None:
        await move_on(self.desk, HEDGES)
        await self.mark(WITHOUT_PHONE, "gone")
        await says(self.wall, "Nicht mehr beschlussfähig")
        await look(self.desk, "desk-no-quorum", checks=False)
        await press(self.desk, de("desk.ending"))
        await press(self.desk, de("chair.adjourn"))
        await confirm(self.desk, de("chair.adjourn"))
        await says(self.phone, de("meeting.adjourned"))
        await look(self.wall, "wall-adjourned", checks=False)
        await self.next_action(de("chair.resume"))
        await expect(self.desk.get_by_role("button", name=de("chair.resume"))).to_have_count(0)
        await self.the_room_fills()
        await expect(self.desk.locator("#now-title")).to_contain_text(HEDGES)
        await self.by_hand(HEDGES, [NO] * 6 + [YES], [NO] * 5)

    async def the_teller_could_do_nothing_else(self) -> None:
        api, vote = (await self.stage.town.account(address(TELLER))).api, f"/api/elections/{self.vote}"
        for method, path in (
            ("POST", f"{vote}/cancel"),
            ("GET", f"{vote}/roll"),
            ("POST", f"/api/meetings/{self.id}/end"),
        ):
            assert await refusal(api.ask(method, path, {} if method == "POST" else None)) == "NotOrganiser"
        acts = (await self.api.ask("GET", f"/api/elections/{self.id}/acts")).json()["acts"]
        hers = {act["kind"] for act in acts if act["by"]["email"] == address(TELLER)}
        assert hers == {"PaperVotersTicked", "PaperSlipsIssued"}

    async def the_minutes_go_to_the_court(self) -> None:
        assert self.desk.url.endswith("/room")
        await self.next_action(de("chair.end"))
        await confirm(self.desk, de("chair.end"))
        await says(self.desk, de("results.print"))
        minutes = " ".join(await console.printed(self.desk, de("results.print"), self.stage.folder / "minutes.pdf"))
        await golden.compare_page("allotments", self.desk)
        if folder := os.environ.get("SHOTS"):
            await self.desk.pdf(path=f"{folder}/allotments-minutes.pdf", format="A4", prefer_css_page_size=True)
        for words in (*DETAILS.values(), NOTES, CASTING_VOTE, f"{CLARA} hat die Wahl nicht angenommen", FORGETFUL):
            assert words in minutes
        headings = (f"1. {REPORT}", AMENDMENT, f"3. {ELECTION}", f"4. {HEDGES}")
        places = [minutes.index(heading, minutes.index(f"1. {REPORT}")) for heading in headings]
        assert places == sorted(places) and ABSENT not in minutes


async def test_the_general_meeting(stage: Stage) -> None:
    club = Association(stage)
    await club.the_board_prepares_the_meeting()
    async with club.browser("desktop", f"{stage.url}/manage/#{club.id}/voters", CHAIR, **LAPTOP) as club.desk:
        await club.the_letters_are_printed()
        link = await club.a_teller_is_appointed()
        async with (
            club.browser("phone", link, address(TELLER)) as club.teller,
            club.browser("phone", f"{stage.url}/vote/") as club.phone,
            club.browser("desktop", f"{stage.url}/meeting/screen/#{club.id}", address(ABSENT), **WALL) as club.wall,
        ):
            await says(club.teller, de("teller.waiting"))
            club.voters = {name: await crowd.by_mail(stage, address(name)) for name in BY_MAIL if name != ABSENT}
            await club.one_has_forgotten_his_letter()
            await club.the_room_fills()
            await club.the_report_is_heard()
            await club.an_amendment_changes_the_motion()
            await club.the_chair_breaks_a_tie()
            await club.the_election_takes_a_name_from_the_floor_and_two_rounds()
            await club.the_winner_declines_and_another_is_elected()
            await club.the_quorum_is_lost_so_the_meeting_is_adjourned()
            await club.the_teller_could_do_nothing_else()
        await club.the_minutes_go_to_the_court()
    await stage.audited()
