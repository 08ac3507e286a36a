"""Named votes on a real node: an election and a meeting, in browsers and by the voter's commands."""

import os
import subprocess

import msgspec
import pytest
from playwright.async_api import expect

from ballot.client.member import Attendee
from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64, unb64
from tests.stories.console import done
from tests.support.api.code_commands import club as commands  # noqa: F401
from tests.support.api.hall import motion
from tests.support.pages.chair import add_vote, cast, look, save_vote
from tests.support.pages.phones import RECORDED, arrive, sign_in, vote
from tests.support.town import refusal
from tests.support.waiting import PATIENCE_S, until
from tests.web.controls import go
from tests.web.desk import move_on
from tests.world.paper import batch

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

NAMES = ("Ann Abel", "Bo Berg", "Cy Cole", "Di Dorn")
QUESTIONS = [
    {"text": "Who shall chair?", "method": "plurality", "options": ["Ada", "Grace"], "max_choices": 1, "write_ins": 1},
    {"text": "Where?", "method": "irv", "options": ["Hill", "Lake", "Town"], "max_choices": 3, "groups": ["Rowers"]},
    {"text": "When?", "method": "score", "options": ["May", "June"], "max_choices": 2},
]


async def listed(town, election, **columns):
    voters = [await town.voter() for _ in NAMES]
    lines = [
        {"email": voter.account.email, "name": name} | {column: values[at] for column, values in columns.items()}
        for at, (voter, name) in enumerate(zip(voters, NAMES, strict=True))
    ]
    await town.organiser_account.api.ask("POST", f"/api/elections/{b64(election)}/roll", {"voters": lines})
    await town.caught_up()
    return voters


async def cast_by_program(town, voter, election, answers):
    believed = await voter.fetch_election(election)
    voter.fill_in(believed, answers)
    assert await voter.accept(believed, (await town.cast(voter, believed)).json()) == voter.recheck(believed)


async def lines_of(page, within=""):
    """Each answer with its names."""
    await page.wait_for_selector(f"{within} .named-votes", state="attached")
    return [" ".join(text.split()) for text in await page.locator(f"{within} .named-votes > div").all_text_contents()]


def printed(path):
    if folder := os.environ.get("SHOTS"):
        subprocess.run(["pdftoppm", "-png", "-r", "70", path, f"{folder}/{path.stem}"], check=True)
    text = subprocess.run(["pdftotext", "-layout", path, "-"], capture_output=True, text=True, check=True).stdout
    return " ".join(text.split())


async def test_members_see_who_voted_how_after_the_count_and_strangers_never(pages):
    town = pages.town
    election = await town.organiser.draft("Board", QUESTIONS, scheme="open", audience="everyone", count_waits=True)
    ann, bo, cy, di = await listed(
        town, election, weight=[1, 2.5, 1, 1], group=["Rowers", "Rowers", "Friends", "Friends"]
    )
    await town.organiser.open(election)
    await town.organiser.mail(election, "invitation")
    await cast_by_program(town, ann, election, [["Mary"], [2, 0], [3, 10]])
    await cast_by_program(town, bo, election, [[0], [1], [-1, -1]])
    names = Organiser(di.account.api).named_votes

    async with pages.at(f"/vote/#{b64(election)}", "phone") as page:
        loaded = []
        page.on("request", lambda request: loaded.append(request.url))
        await sign_in(town, page, cy.account.email)
        await page.wait_for_selector(".notice:has-text('Named vote')")
        assert "secret" not in await page.inner_text("main")
        await look(page, "ballot")
        await page.click("#question-0 label:has-text('Ada')")
        await page.locator("[name=q2-0]").nth(4).check(force=True)
        await page.click("text=Review")
        await page.click("text=Cast my vote")
        await page.wait_for_selector(".recorded")
        assert [url for url in loaded if "/mixnet/vot" in url or "/blind/vot" in url] == []
        await town.organiser.close(election)
        assert await refusal(names(election)) == "NotPublished"
        assert not any(b"answers" in entry.public for entry in await town.entries() if election in entry.public)
        await town.organiser.start_count(election)
        await town.organiser.wait_for(election, ["tallied"], PATIENCE_S)
        await page.reload()
        await page.click("main button.main")
        await page.wait_for_selector(".answer:has-text('Ada')")

    await until(lambda: invitations_of(town, di))
    [invitation] = invitations_of(town, di)
    assert "This is a named vote" in invitation.get_body(("plain",)).get_content()
    assert await refusal(Organiser((await town.account()).api).named_votes(election)) == "NotOnRoll"
    assert {line["member"]["id"] for line in await names(election)} == {None}
    async with pages.at(f"/e/#{b64(election)}", "phone") as page:
        await page.click("summary:has-text('Who voted how')")
        await sign_in(town, page, di.account.email)
        lines = await lines_of(page)
        await look(page, "result")
    assert lines[:2] == ["Ada (2) Bo Berg (2.5)Cy Cole (1)", "mary (1) Ann Abel (1)"]
    assert lines[2:4] == ["1. Town, 2. Hill (1) Ann Abel (1)", "1. Lake (1) Bo Berg (2.5)"]
    assert lines[4:6] == ["May: 3, June: 10 (1) Ann Abel (1)", "Left blank (1) Bo Berg (2.5)"]
    copy = await town.organiser.copy(election)
    assert copy["scheme"] == "open"
    await town.organiser.cancel(unb64(copy["id"]), mail=False)


def invitations_of(town, voter):
    return [mail for mail in town.letters(to=voter.account.email) if "Invitation" in mail["Subject"]]


async def raise_hand_and_close(town, vote, member):
    """No ballot is published until the hand is entered."""
    [own] = (await member.voter.view(vote))["voters"]
    ask, path = town.organiser_account.api.ask, f"/api/elections/{b64(vote)}/paper"
    await ask("POST", f"{path}/voters", {"voters": [own["id"]]})
    assert (await town.organiser.close(vote))["published"] == 0
    hand = batch([unb64(own["id"])], [[0]], weight=round(own["weight"] * 100))
    await ask("POST", f"{path}/ballots", {"batches": [msgspec.to_builtins(hand)]})
    await town.organiser.wait_for(vote, ["tallied"], PATIENCE_S)


async def test_a_meeting_votes_by_name_and_once_in_secret(pages, console, tmp_path):
    town = pages.town
    chair = await town.organiser.call_meeting("Owners' meeting")
    roof = await chair.add_vote(motion("Shall the roof be mended?"))
    ann, *others = await listed(town, chair.meeting, weight=[12.5, 30, 7.25, 4])
    bo, cy, di = (Attendee(voter, chair.meeting) for voter in others)
    name = b64(chair.meeting)
    async with console.at(f"{name}/summary") as sue, pages.at(f"/meeting/#{name}", "phone") as phone:
        page = sue.page
        await page.wait_for_selector("text=This vote would not be secret")
        await look(page, "suggested")
        await page.get_by_label("Vote by name").check()
        await page.click(".secrecy-choice button")
        await page.wait_for_selector(".secrecy-choice", state="detached")
        await go(page, "agenda")
        await add_vote(page, "Shall the manager stay?")
        await done(page)
        await expect(page.locator("[name=named]")).to_be_checked()
        await page.uncheck("[name=named]")
        await look(page, "editor")
        await save_vote(page)
        assert [vote["scheme"] for vote in (await chair.show())["votes"]] == ["open", "blind"]
        await chair.begin()
        await sign_in(town, phone, ann.account.email)
        await arrive(phone)
        await bo.arrive()
        await cy.arrive()
        await go(page, "room")
        await page.click("text=Open the vote for 3 members")
        await phone.wait_for_selector(".tag:has-text('Named vote')")
        await look(phone, "meeting-ballot")
        await vote(phone, "No")
        await phone.wait_for_selector(RECORDED)
        await cast(bo, 0)
        await raise_hand_and_close(town, roof, cy)
        await phone.click("summary:has-text('Who voted how')")
        assert await lines_of(phone) == ["Yes (2) Bo BergCy Cole (not online)", "No (1) Ann Abel"]
        await look(phone, "meeting-names")

        await move_on(page)
        await page.click("text=Open the vote for 3 members")
        await phone.wait_for_selector("text=Your vote is not secret")
        await cast(bo, 1)
        await town.counted(secret := unb64((await chair.show())["votes"][1]["id"]))
        await chair.end()
        await page.wait_for_selector("text=Print")
        await expect(page.locator(".minutes")).to_contain_text("who voted how")
        await look(page, "record")
        await page.pdf(path=tmp_path / "minutes.pdf", format="A4")
    minutes = printed(tmp_path / "minutes.pdf")
    assert all(part in minutes for part in ("The vote was by name.", "who voted how", "Bo Berg", "Ann Abel"))
    absent = Organiser(di.voter.account.api)
    assert {(line["weight"], line["member"]["id"]) for line in await absent.named_votes(roof)} == {(None, None)}
    assert await refusal(absent.named_votes(secret)) == "WrongElection"


async def test_with_codes_ballots_are_signed_and_only_the_code_file_has_the_names(commands):  # noqa: F811
    club, town = commands, commands.town
    await club.drafts("code", scheme="open")
    await club.run(*club.act("codes make", "members.csv", "--way", "code"))
    await club.run(*club.act("open", "--yes"))
    assert "named vote" in club.told
    letters = await club.letters()
    await club.run(*club.login("ada"), letters["Ada Abel"]["code"])
    cast = await club.run(*club.cast("ada"))
    assert "named vote" in club.told and "not secret" not in club.told
    assert list(await club.letters("--reminder", "--genesis", town.cluster.genesis.hash.hex())) == [
        "Bo Berg",
        "Cy Cole",
    ]
    await club.run(*club.act("close", "--yes"))
    await club.organiser.wait_for(unb64(club.id), ["tallied"], PATIENCE_S)
    [state] = (await club.run("voter", "status", "--wallet", "ada"))["elections"]
    assert (state["entry"], state["receipt_verifies"], state["on_board"]) == (cast["recorded"], True, True)
    minutes = await club.run(*club.act("minutes"))
    assert minutes["results"]["named"][0]["member"]["name"] == "Ada Abel"
    assert "Ada Abel" not in str(await club.organiser.minutes(unb64(club.id)))
    assert "Ada Abel · 007 Ada" in " ".join((await club.printed(*club.act("minutes"))).split())

    async def is_erased():
        entries = await town.entries()
        return any(entry.kind == "PrivateErased" and unb64(club.id) in entry.public for entry in entries)

    await until(is_erased)
