"""A parents' association votes in German, and nothing goes as planned."""

from contextlib import asynccontextmanager

import pytest
from aiosmtpd.handlers import Mailbox
from playwright.async_api import expect

from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.definitions.question import Question
from tests.stories import console, crowd, golden
from tests.stories.people import confirm, press, says
from tests.support.lists import workbook
from tests.support.pages.chair import look
from tests.support.pages.german import de
from tests.support.waiting import until
from tests.web.list_table import leave_table
from tests.web.shots import profile

pytestmark = [pytest.mark.cluster, pytest.mark.extended]

TITLE = "Wahlen des Fördervereins"
QUESTIONS = [
    Question("Wer soll den Vorsitz führen?", "plurality", ["Sabine Kurz", "Tim Lang"], 1),
    Question("Wer soll beisitzen?", "approval", ["Ayşe", "Bernd", "Clara", "Dirk", "Elke"], 3, {"seats": 3}),
    Question("Wird der Haushalt angenommen?", "motion", ["Ja", "Nein", "Enthaltung"], 1, {"quorum": "1/2"}),
]
FAMILY, TYPO, MENDED = "familie.weber@post.example", "hana@psot.example", "hana@post.example"
ONLINE = [["Gül Öztürk", "guel@post.example"], ["Ingo Roth", "ingo@post.example"]]
ON_PAPER = [[f"{name} Weiß", f"{name.lower()}@post.example"] for name in ("Karl", "Lena", "Mia", "Nils", "Olga")]
MEMBERS = [
    *(["Anna Weber", FAMILY], ["Ben Weber", FAMILY], ["Hana Novak", TYPO], ["Finn Fort", "finn@post.example"]),
    *ONLINE,
    *ON_PAPER,
]
NEWCOMER = ["Rita Neu", "rita@post.example"]
BALLOT = [["Sabine Kurz"], ["Ayşe", "Bernd", "Dirk"], ["Ja"]]


@pytest.fixture(autouse=True)
def one_mailbox_does_not_exist(monkeypatch):
    async def recipient(self, server, session, envelope, address, options):
        if address == TYPO:
            return "550 5.1.1 User unknown"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    monkeypatch.setattr(Mailbox, "handle_RCPT", recipient, raising=False)


class Association:
    secretary, treasurer = "schrift@verein.example", "kasse@verein.example"

    def __init__(self, stage):
        self.stage, self.town, self.id = stage, stage.town, ""

    @asynccontextmanager
    async def browser_of(self, email, path, size="desktop"):
        async with profile(self.stage.chromium, size, locale="de-DE") as context:
            page = await context.new_page()
            await page.goto(f"{self.stage.url}{path}")
            await page.get_by_label(de("signin.email")).fill(email)
            await press(page, de("signin.send"))
            await page.get_by_label(de("signin.code")).fill(await self.town.postbox.code(email))
            await press(page, de("signin.continue"))
            await expect(page.get_by_label(de("signin.code"))).to_be_hidden()
            yield page

    async def go(self, page, screen):
        await page.goto(f"{self.stage.url}/manage/#{self.id}/{screen}")

    def excel_list(self, members):
        path = self.stage.folder / f"Mitglieder {len(members)}.xlsx"
        path.write_bytes(workbook(Mitglieder=[["Name", "E-Mail"], *members]))
        return path

    async def mail_to(self, email, words):
        def texts():
            return [letter.get_body(("plain",)).get_content() for letter in self.town.letters(to=email)]

        await until(lambda: any(words in text for text in texts()))

    async def the_secretary_has_a_draft(self):
        await self.stage.make_organiser(self.secretary)
        self.organiser = Organiser((await self.town.account(self.secretary)).api)
        settings = {"language": "de", "late_voters": True, "time_zone": "Europe/Berlin"}
        election = await self.organiser.draft(TITLE, QUESTIONS, organised_by="Förderverein Lindenschule", **settings)
        await self.organiser.committee(election).appoint(self.treasurer, "organiser")
        self.id = b64(election)

    async def both_edit_the_candidates_at_once(self, secretary, treasurer):
        await console.retype(secretary, de("part.people"), "#option-0-1", "Timo Lang")
        await console.retype(treasurer, de("part.people"), "#option-1-2", "Carla", 1)
        for page in (secretary, treasurer):
            await console.save(page)
            await console.change(page, "voters")
        chair, assessors, _ = (await self.organiser.election(unb64(self.id)))["questions"]
        assert (chair["options"][1], assessors["options"][2]) == ("Timo Lang", "Carla")

    async def the_secretary_adds_the_list_and_the_budget_and_opens(self, page):
        await page.get_by_label(de("voters.file")).set_input_files(self.excel_list(MEMBERS))
        await leave_table(page)
        await says(page, de("voters.sent", count=len(MEMBERS)))
        async with page.expect_response(lambda response: response.request.method == "PATCH"):
            await page.get_by_label(de("paper.allow")).check()
        await console.change(page, "documents")
        budget = {"name": "Haushalt.pdf", "mimeType": "application/pdf", "buffer": b"%PDF-1.4\n%%EOF\n"}
        await page.locator("#attachment").set_input_files(budget)
        await says(page, "Haushalt.pdf")
        await console.review(page)
        await press(page, de("open.go"))
        await says(page, de("live.open"))

    async def an_invitation_bounces_a_member_joins_and_one_leaves(self, page):
        async def has_bounced():
            return [member async for member in self.organiser.voters(unb64(self.id), status="unreachable")]

        await until(has_bounced)
        await self.go(page, "voters")
        await says(page, de("roll.unreachable"))
        hana, finn = (page.locator(".people li", has_text=name) for name in ("Hana Novak", "Finn Fort"))
        await hana.get_by_text(de("roll.change")).click()
        await page.fill("#person-email", MENDED)
        await page.keyboard.press("Enter")
        await says(page, "Die Einladung geht an die neue Adresse.")
        await self.mail_to(MENDED, TITLE)
        await finn.get_by_text(de("roll.change")).click()
        await finn.get_by_role("button", name=de("roll.remove")).click()
        await page.locator("dialog[open] .actions button").first.click()
        await says(page, "steht nicht mehr in der Liste")
        await press(page, de("person"))
        await page.fill("#person-name", NEWCOMER[0])
        await page.fill("#person-email", NEWCOMER[1])
        await press(page, de("person.add"))
        await self.mail_to(NEWCOMER[1], TITLE)

    async def members_vote_online_and_a_candidate_withdraws(self):
        emails = [MENDED, NEWCOMER[1], *(email for _, email in ONLINE)]
        await crowd.votes(self.stage, self.id, [crowd.by_mail(self.stage, email) for email in emails], [BALLOT] * 4)
        async with self.browser_of(FAMILY, f"/vote/#{self.id}", "phone") as page:
            await press(page, "Anna Weber")
            await says(page, "Haushalt.pdf")
            for number, name in ((0, "Timo Lang"), (1, "Carla"), (1, "Ayşe"), (2, "Ja")):
                await page.locator(".question").nth(number).get_by_text(name, exact=True).first.click()
            await press(page, de("vote.review"))
            await press(page, de("vote.cast"))
            await says(page, de("vote.recorded"))
        await self.organiser.withdraw_candidate(unb64(self.id), 1, "Dirk")

    async def five_hand_in_paper_and_one_of_them_tries_online(self, page):
        await self.go(page, "paper")
        [sheet] = await console.printed(page, de("paper.print"), self.stage.folder / "Stimmzettel.pdf")
        assert f"Stimmzettel: {TITLE}" in sheet and "Dirk (hat zurückgezogen)" in sheet
        await expect(page.locator(".people li", has_text="Ingo Roth").get_by_role("button")).to_have_count(0)
        for name in ("Ben Weber", *(name for name, _ in ON_PAPER)):
            await page.locator(".people li", has_text=name).get_by_role("button").click()
            await expect(page.locator(".people li", has_text=name)).to_contain_text(de("paper.tag"))
        await page.locator(".people li", has_text="Ben Weber").get_by_role("button").click()
        await says(page, de("paper.ticked", count=5))
        await look(page, "paper-ticking")
        async with self.browser_of(ON_PAPER[0][1], f"/vote/#{self.id}", "phone") as phone:
            await says(phone, de("vote.onpaper"))

    async def the_secretary_closes_and_enters_the_papers_with_a_typo(self, page):
        await self.go(page, "live")
        await says(page, "10 von 11")
        await page.click("#open-deadline-action")
        await press(page, de("live.close"))
        await confirm(page, de("live.close"))
        await press(page, de("paper.go"))
        await press(page, de("paper.ticks.done"))
        await confirm(page, de("paper.ticks.done"))
        await self.type_totals(page, {"Sabine Kurz": 1, "Timo Lang": 3, "Ungültig": 1}, 0)
        await self.type_totals(page, {"Ayşe": 4, "Bernd": 6, "Carla": 3, "Dirk": 2, "Leer": 1}, 1)
        await self.type_totals(page, {"Ja": 1, "Nein": 4}, 2)
        await press(page, de("paper.review"))
        await says(page, de("paper.fault.high", marked=4))
        await look(page, "paper-totals")
        await self.type_totals(page, {"Bernd": 2}, 1)
        await self.enter(page)

    async def type_totals(self, page, totals, question):
        for answer, total in totals.items():
            await page.get_by_role("group", name=QUESTIONS[question].text).get_by_label(answer).fill(str(total))

    async def enter(self, page):
        await press(page, de("paper.review"))
        await confirm(page, de("paper.enter"))
        await says(page, de("paper.waiting"))

    async def the_treasurer_finds_the_typo_and_the_secretary_confirms(self, secretary, treasurer):
        await self.mail_to(self.treasurer, "Papierstimmen")
        await self.go(treasurer, "paper")
        await says(treasurer, de("paper.check"))
        await look(treasurer, "paper-check")
        await press(treasurer, de("paper.correct"))
        await self.type_totals(treasurer, {"Ja": 4, "Nein": 1}, 2)
        await self.enter(treasurer)
        assert (await self.organiser.results(unb64(self.id)))["tally"] is None
        await press(secretary, de("paper.confirm"))
        await press(secretary, de("live.results"))

    async def the_minutes_tell_all_of_it(self, page):
        await expect(page.locator(".winner")).to_contain_text(["Sabine Kurz", "Ayşe, Bernd und Carla", "Angenommen"])
        minutes = " ".join(await console.printed(page, de("results.print"), self.stage.folder / "Protokoll.pdf"))
        await golden.compare_page("parents", page)
        changes = (de(f"corrected.voters_{kind}", count=1) for kind in ("added", "removed"))
        on_paper = de("minutes.on_paper", count=5), de("charts.paper.could"), "Ungültig 1"
        assert "Haushalt.pdf" in minutes
        for words in (*changes, *on_paper, "ersetzte Einträge", "Dirk", "bestätigt von", "Ort und Datum"):
            assert words in minutes
        await self.mail_to(self.secretary, de("charts.paper.included", count=5))

    async def next_year_the_election_is_copied_and_gets_the_new_list(self, page):
        await self.go(page, "copy")
        await press(page, de("copy.go"))
        await page.wait_for_selector(".draft-summary")
        self.id = console.election_on(page)
        staying = [*MEMBERS[:2], ["Hana Novak", MENDED], NEWCOMER, ONLINE[0], *ON_PAPER[3:]]
        moved, new = ["Ingo Roth", "roth@neu.example"], [[name, f"{name}@neu.example"] for name in ("Sam", "Tom")]
        await self.go(page, "voters")
        await press(page, de("voters.upload"))
        await page.get_by_label(de("voters.file")).set_input_files(self.excel_list([*staying, moved, *new]))
        await leave_table(page)
        await says(page, de("compare.new", count=2), de("compare.changed", count=1), de("compare.gone", count=3))
        await press(page, de("compare.replace"))
        await confirm(page, de("compare.replace"))
        await says(page, de("compare.done.text", added=2, changed=1, removed=3))
        copy = await self.organiser.election(unb64(self.id))
        assert (copy["roll_size"], copy["paper"], copy["on_paper"]) == (10, True, 0)


async def test_nothing_goes_as_planned(stage):
    club = Association(stage)
    await club.the_secretary_has_a_draft()
    editor = f"/manage/#{club.id}/questions"
    async with (
        club.browser_of(club.secretary, editor) as secretary,
        club.browser_of(club.treasurer, editor) as treasurer,
    ):
        await club.both_edit_the_candidates_at_once(secretary, treasurer)
        await club.the_secretary_adds_the_list_and_the_budget_and_opens(secretary)
        await club.an_invitation_bounces_a_member_joins_and_one_leaves(secretary)
        await club.members_vote_online_and_a_candidate_withdraws()
        await club.five_hand_in_paper_and_one_of_them_tries_online(secretary)
        await club.the_secretary_closes_and_enters_the_papers_with_a_typo(secretary)
        await club.the_treasurer_finds_the_typo_and_the_secretary_confirms(secretary, treasurer)
        await club.the_minutes_tell_all_of_it(secretary)
        await club.next_year_the_election_is_copied_and_gets_the_new_list(secretary)
    await stage.audited()
