"""PDFs that come with an election, links in texts, and long statements."""

import hashlib
import random

import psycopg
import pytest
from playwright.async_api import expect

from ballot.client.account import Account
from ballot.client.api import Api
from ballot.client.chair import Chair
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.definitions.attachment import MAX_ATTACHMENT_BYTES, PART_BYTES
from ballot.voting.definitions.definition import decode_definition
from ballot.voting.definitions.question import About, Question
from tests.stories.console import change
from tests.support.api.accounts import seated
from tests.support.api.hall import motion
from tests.support.pages.editor import look
from tests.support.town import FRUIT, refusal
from tests.web.polls import Polls

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

BUDGET = b"%PDF-1.7\n" + random.Random(1).randbytes(2 * PART_BYTES) + b"\n%%EOF\n"
AGENDA = b"%PDF-1.4\n%%EOF"
NAME = 'Haushalt "2027" für alle.pdf'


def path_of(election, content):
    return f"/api/elections/{b64(election)}/attachments?sha256={hashlib.sha256(content).hexdigest()}"


def parts_kept(town, election):
    query = "select count(*) from attachment_parts join ledger_private on index = at where election = %s"
    with psycopg.connect(town.cluster.nodes[0].settings.dsn) as connection:
        return connection.execute(query, (election,)).fetchone()[0]


async def test_a_file_is_bound_to_the_definition_and_goes_into_a_copy(town):
    organiser, voter = town.organiser, await town.voter()
    election = await town.draft([voter])
    await organiser.attach(election, "old name", BUDGET)
    await organiser.attach(election, "Agenda", AGENDA)
    shown = await organiser.attach(election, NAME, BUDGET)
    assert [attachment["name"] for attachment in shown["attachments"]] == [NAME, "Agenda"]
    assert (await town.ask("GET", path_of(election, BUDGET), voter.account)).status == 404

    for content, left in ((AGENDA, 3), (BUDGET, 0)):
        assert (await town.ask("DELETE", path_of(election, content), town.organiser_account)).status == 200
        assert parts_kept(town, election) == left
    await organiser.attach(election, NAME, BUDGET)
    await organiser.open(election)
    [bound] = decode_definition(unb64((await organiser.election(election))["definition"])).attachments
    assert (bound.name, bound.size, bound.digest) == (NAME, len(BUDGET), hashlib.sha256(BUDGET).digest())
    assert (await town.ask("GET", path_of(election, BUDGET), voter.account)).body == BUDGET
    assert (await town.ask("GET", path_of(election, BUDGET))).status == 401
    assert (await town.ask("GET", path_of(election, AGENDA), voter.account)).json["refusal"] == "UnknownAttachment"
    assert await refusal(organiser.attach(election, "Agenda", AGENDA)) == "NotADraft"
    assert (await town.ask("DELETE", path_of(election, BUDGET), town.organiser_account)).status == 409

    copy = unb64((await organiser.copy(election))["id"])
    assert (await town.ask("GET", path_of(copy, BUDGET), town.organiser_account)).body == BUDGET


async def test_a_deleted_draft_loses_its_files(town):
    election = await town.draft([])
    await town.organiser.attach(election, "Agenda", AGENDA)
    copy = unb64((await town.organiser.copy(election))["id"])
    await town.organiser_account.api.ask("DELETE", f"/api/elections/{b64(election)}")
    shown = await town.organiser.election(election)
    assert (shown["status"], parts_kept(town, election), parts_kept(town, copy)) == ("cancelled", 0, 1)
    assert not shown["attachments"]


async def test_marks_of_direction_are_taken_out_of_a_files_name(town):
    shown = await town.organiser.attach(await town.draft([]), "\u2068Agenda\u2069.pdf", AGENDA)
    assert shown["attachments"][0]["name"] == "Agenda.pdf"


async def test_what_cannot_be_attached_changes_nothing(town):
    election = await town.draft([])
    before = await town.organiser.attach(election, "Agenda", AGENDA)
    for name, content, refused in [
        ("Budget", b"PK\x03\x04 a spreadsheet", "BadDefinition"),
        ("Budget", BUDGET[:-2000], "BadDefinition"),
        ("Budget", b"", "BadDefinition"),
        ("Agenda", BUDGET, "BadDefinition"),
        (" ", BUDGET, "BadDefinition"),
        ("Budget\r\nX: y", BUDGET, "BadDefinition"),
    ]:
        assert await refusal(town.organiser.attach(election, name, content)) == refused, name
    assert await town.organiser.election(election) == before
    path, length = f"/api/elections/{b64(election)}/attachments?name=Large", str(MAX_ATTACHMENT_BYTES + 1)
    assert (await town.ask("POST", path, town.organiser_account, b"%PDF-", Content_Length=length)).status == 413


async def test_a_meetings_votes_share_its_files(town):
    api = town.organiser_account.api
    meeting = unb64((await api.ask("POST", "/api/meetings", {"title": "Annual meeting"})).json()["id"])
    question = {"text": "Buy a boat?", "method": "motion", "options": ["Yes", "No"], "max_choices": 1}
    await api.ask("POST", f"/api/meetings/{b64(meeting)}/votes", {"questions": [question]})
    await town.organiser.attach(meeting, "Budget", BUDGET)
    [vote] = (await api.ask("GET", f"/api/meetings/{b64(meeting)}")).json()["votes"]
    assert (await api.ask("GET", path_of(unb64(vote["id"]), BUDGET))).body == BUDGET
    assert await refusal(town.organiser.attach(unb64(vote["id"]), "Agenda", AGENDA)) == "NotADraft"

    await town.organiser.attach(meeting, "Agenda", AGENDA)
    dropped = (await api.ask("POST", f"/api/meetings/{b64(meeting)}/votes", {"questions": [question]})).json()["id"]
    await api.ask("POST", f"/api/elections/{dropped}/cancel", {})
    await api.ask("DELETE", path_of(meeting, AGENDA))
    copy = await town.organiser.copy(unb64(dropped))
    assert [attachment["name"] for attachment in copy["attachments"]] == ["Budget"], "the erased file is left out"

    await town.organiser.upload_roll(meeting, ["owner@attached.example"])
    chair = Chair(api, meeting)
    await chair.begin()
    async for member in town.organiser.voters(meeting):
        await chair.mark(unb64(member["id"]), present=True)
    await town.organiser.open(unb64(vote["id"]))
    assert await refusal(api.ask("DELETE", f"/api/elections/{b64(meeting)}")) == "NotADraft"
    await api.ask("DELETE", path_of(meeting, BUDGET))
    assert (await api.ask("GET", path_of(unb64(vote["id"]), BUDGET))).body == BUDGET, "the vote was opened with it"
    await api.ask("POST", f"/api/elections/{vote['id']}/cancel", {})


async def test_an_organiser_attaches_a_file_and_a_voter_reads_it(pages, console):
    polls = Polls(pages.town, pages.chromium)
    town, email = pages.town, "reader@attached.example"
    statement = "I have rowed for ten years. " * 20 + "More at www.example.org/ada_(rower)."
    chair = Question("Who shall chair?", "plurality", ["Ada", "Grace"], 1, about=[About(statement), About("Hello.")])
    description = "Read <b>this</b> (https://example.org/a?b=c), and not javascript:alert(1)"
    election = await town.organiser.draft("Annual vote", [chair, FRUIT], description=description, audience="everyone")
    await town.organiser.upload_roll(election, [email])

    def file(name, content):
        return {"name": name, "mimeType": "application/pdf", "buffer": content}

    async with console.at(f"{b64(election)}/about") as hands:
        page = hands.page
        await page.fill("#contact", "Sue")
        await change(page, "documents")
        await page.set_input_files("#attachment", file("Budget.xlsx", b"PK"))
        await expect(page.locator("#attachment-error")).to_contain_text("Budget.xlsx is not a PDF")
        await page.set_input_files("#attachment", file("Budget.pdf", BUDGET))
        await expect(page.locator(".attachments")).to_contain_text("Budget.pdf PDF, 525 kB")
        assert (await town.organiser.election(election))["contact"] == "Sue"
        await expect(page.locator(".attachments")).to_contain_text("Voters only")
        await look(page, "attached")
        for label, tag in (("Publish", "Public"), ("Keep for voters", "Voters only")):
            await page.get_by_role("button", name=label).click()
            await expect(page.locator(".attachments .tag")).to_have_text(tag)
    await town.organiser.open(election)
    assert (await town.ask("GET", path_of(election, BUDGET))).status == 401

    async with polls.phone() as context:
        page = await polls.enter(context, email, f"{polls.url}/vote/#{b64(election)}")
        await expect(page.locator(".intro")).to_have_text(description)
        await expect(page.locator(".intro a")).to_have_attribute("href", "https://example.org/a?b=c")
        link = page.locator(".folded a")
        await expect(link).to_be_hidden()
        await look(page, "ballot")
        await page.tap("text=Read all")
        await expect(link).to_have_attribute("href", "https://www.example.org/ada_(rower)")
        await expect(link).to_be_visible()
        await expect(page.locator("input:checked")).to_have_count(0)

        async with page.expect_download() as download:
            await page.tap(".attachment")
        assert (await (await download.value).path()).read_bytes() == BUDGET
        await page.route("**/attachments?*", lambda route: route.fulfill(body=AGENDA))
        await page.tap(".attachment")
        await expect(page.locator(".attachments")).to_contain_text("This is not the file that was attached")


async def test_a_private_file_is_for_the_roll_and_the_committee_until_it_is_published(town):
    api, voter, stranger = town.organiser_account.api, await town.voter(), await town.account()
    chair = await town.organiser.call_meeting("Annual meeting", audience="everyone")
    await town.organiser.upload_roll(chair.meeting, [voter.account.email, "present@attached.example"])
    await town.organiser.attach(chair.meeting, "Agenda", AGENDA)
    shown = await town.organiser.attach(chair.meeting, "The agenda", AGENDA)
    assert shown["private_attachments"] == [hashlib.sha256(AGENDA).hexdigest()], "sent again, it stays private"
    assert await refusal(api.ask("PATCH", path_of(chair.meeting, BUDGET) + "&private=0")) == "UnknownAttachment"
    await chair.begin()
    observer = await seated(town, town.organiser_account, chair.meeting, "observer")
    phone = Account(Api(town.line), observer.email, "", town.postbox.code)
    await phone.sign_in(voting=True)
    async for member in town.organiser.voters(chair.meeting):
        await chair.mark(unb64(member["id"]), present=member["email"] != voter.account.email)

    async def statuses():
        await town.organiser.open(vote := await chair.add_vote(motion()))
        readers = None, stranger, phone, observer, voter.account, town.organiser_account
        found = [(await town.ask("GET", path_of(vote, AGENDA), reader)).status for reader in readers]
        await town.organiser.cancel(vote)
        return found

    assert await statuses() == [401, 403, 403, 200, 200, 200]
    copy = await town.organiser.copy(chair.meeting)
    assert copy["private_attachments"] == shown["private_attachments"]
    await api.ask("PATCH", path_of(chair.meeting, AGENDA) + "&private=0")
    await town.organiser.attach(chair.meeting, "Agenda", AGENDA)
    assert await statuses() == [200] * 6, "sent again, it stays published"
    await chair.end()
