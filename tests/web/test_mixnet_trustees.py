"""The trustees of a mix-net: on their page, on that page as a file, and by command. `tests/stories/test_society.py` has
an election in which all goes well.
"""

import asyncio
import json
from pathlib import Path

import pytest
from click.testing import CliRunner
from playwright.async_api import expect

from ballot.cli import main
from ballot.ledger.format.base64url import b64, unb64
from tests.stories.console import confirm_the_fingerprint, open_vote
from tests.stories.console import review as review_draft
from tests.stories.people import confirm, press, says
from tests.stories.trustees import agree_to_count, fingerprint_on
from tests.support.api.hall import called, motion
from tests.support.pages.chair import hold, look
from tests.support.pages.club import club as club
from tests.support.pages.codes import saved
from tests.support.pages.phones import sign_in
from tests.support.pages.public import made
from tests.support.pages.trustees import PASSPHRASE, make_key, open_key
from tests.support.waiting import PATIENCE_S, until
from tests.web.desk import move_on
from tests.world.log import Log, founded
from tests.world.mixnet import MixVote

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

HOLDERS = "any 2 of these 3 trustees can use: Cy, Ada, Bo."
APPROVE_OTHER_BALLOTS = """async () => {
  const { openStore } = await importAsPage("lib/client/store.mjs");
  const store = await openStore("ballots");
  const { api } = await importAsPage("ui/api.mjs");
  const { publicKeys } = await store.load(`trustee key of ${api.user.id} for ${location.hash.slice(1)}`);
  const key = Array.from(publicKeys.subarray(0, 32), (byte) => byte.toString(16).padStart(2, "0")).join("");
  await store.save(`input of ${location.hash.slice(1)} for ${key}`, new Uint8Array(32));
}"""


async def report_lost_key(page):
    await press(page, "I have lost my key")
    await says(page, "This browser still has your key")
    await look(page, "trustee-kept")
    await press(page, "I have lost the passphrase")
    await confirm(page, "Yes, it is lost")


async def invite(page, name, email):
    await page.fill("#name", name)
    await page.fill("#email", email)
    await press(page, "Invite")
    await says(page, "Before the vote: one visit")


async def test_the_first_trustee_brings_the_mixnet_and_it_goes_with_the_last(club):
    name = await club.draft("ada@example.org")

    async def scheme():
        return (await club.town.organiser.election(unb64(name)))["scheme"]

    async with club.hands(f"/manage/#{name}/trustees") as sue:
        await invite(sue.page, "Tess", "tess@first.example")
        assert await scheme() == "mixnet"
        await sue.page.goto(f"{club.url}/manage/#{name}/voters")
        await sue.page.click("#change-way")
        await expect(sue.page.locator("#way")).to_contain_text(
            "has the code file: they could vote for an absent member."
        )
        await expect(sue.page.locator("#way")).not_to_contain_text("learn a vote")
        await sue.page.goto(f"{club.url}/manage/#{name}/trustees")
        await press(sue.page, "Remove")
        await sue.page.click("dialog[open] button.main")
        await press(sue.page, "Go on without trustees")
        await sue.page.wait_for_url("**/summary")
    assert await scheme() == "blind"


async def test_a_meeting_of_named_votes_gets_the_mixnet_for_its_secret_ones(club, console):
    chair = await club.town.organiser.call_meeting("Congress", scheme="open")
    for fields in ({}, {"named": False}):
        await chair.add_vote(motion() | fields)
    await club.town.caught_up()
    async with console.at(f"{b64(chair.meeting)}/trustees") as sue:
        await invite(sue.page, "Tess", "tess@congress.example")
    await club.town.caught_up()
    await chair.add_vote(motion() | {"named": False})
    assert [vote["scheme"] for vote in (await chair.show())["votes"]] == ["open", "mixnet", "mixnet"]


@pytest.mark.extended
async def test_in_a_meeting_a_page_from_a_disk_has_one_key_and_one_tap_for_each_vote(club, tmp_path):
    town, email = club.town, "tess@evening.example"
    chair, [ann] = await called(town, 1)
    meeting, (_, file) = b64(chair.meeting), made(tmp_path, "trustee", club.url)
    await chair.add_vote(motion())
    await chair.begin()
    await ann.arrive()
    async with (
        club.hands(f"/manage/#{meeting}/trustees") as sue,
        club.at(f"{file.as_uri()}#{meeting}", "phone") as tess,
    ):
        await invite(sue.page, "Tess", email)
        await sue.page.goto(f"{club.url}/manage/#{meeting}/room")
        await says(sue.page, "Waiting for a key from: Tess")
        await sign_in(town, tess, email)
        await press(tess, "I have a file already")
        assert "Make a new key" in await tess.inner_text("li.now:has(#file)")
        await press(tess, "Make a new key")
        await make_key(tess, tmp_path / "lost.json")
        await says(sue.page, "Compare the fingerprint")
        await press(tess, "I have lost my key")
        assert await saved(tess, press(tess, "Save the file again")) == (tmp_path / "lost.json").read_bytes()
        await report_lost_key(tess)
        await says(sue.page, "Waiting for a key from: Tess")
        await make_key(tess, tmp_path / "key.json")
        assert await fingerprint_on(tess) == await fingerprint_on(sue.page)
        await look(sue.page, "chair-compare")
        await sue.page.get_by_label("Each trustee read me the same").click()
        for option, verdict in enumerate(("Carried", "Not carried")):
            await hold(sue.page, [ann], [option])
            await sue.page.click("text=Close the vote")
            await says(sue.page, "Waiting for: Tess")
            await says(tess, "There are so few ballots")
            if not option:
                await look(sue.page, "chair-waiting")
                await look(tess, "trustee-meeting")
            await agree_to_count(tess)
            await sue.page.wait_for_selector(f".winner:has-text('{verdict}')")
            spare = await chair.add_vote(motion())
            await move_on(sue.page)

        # Nobody waits for the count of a vote that was annulled before it.
        await hold(sue.page, [ann], [0])
        await town.organiser.close(spare)
        await says(tess, "If you have counted this vote before")
        await chair.annul(spare, "The wrong sum.")
        await chair.end()
        await says(tess, "The meeting has ended.", "Delete your key file")
        await says(sue.page, "Print the minutes")
        await expect(sue.page.get_by_text("These minutes are not complete")).to_be_hidden()
        await until(lambda: any("destroy your key" in letter["Subject"] for letter in town.letters(to=email)))


class Terminal:
    """A trustee who uses `ballot trustee`, and never waits for the others."""

    def __init__(self, town, election, folder, name):
        self.email, self.key = f"{name.lower()}@apart.example", folder / f"{name}.json"
        self.options = ["--url", town.cluster.nodes[0].url, "--election", election, "--email", self.email, "--once"]
        self.options += ["--genesis", town.cluster.genesis.hash.hex(), "--passphrase-file", "-", "--json"]

    async def run(self, command, *answers):
        arguments, typed = ["trustee", command, str(self.key), *self.options], "\n".join([PASSPHRASE, *answers, ""])
        return await asyncio.to_thread(CliRunner().invoke, main, arguments, input=typed)

    async def does(self, command, *answers):
        done = await self.run(command, *answers)
        assert done.exit_code == 0, done.output
        return json.loads(done.stdout.splitlines()[-1])


async def open_with_another_key(route):
    """The election opens as it should, but the console is shown the definition of one with other trustees."""
    opened = await (await route.fetch()).json()
    other = MixVote(Log(founded()), k=3, n=5)
    other.election = other.scope = unb64(opened["id"])
    await route.fulfill(json=opened | {"definition": b64(other.open().row.definition)})


async def make_the_key_together(page, ada, bo, cy):
    await make_key(page, cy.key)
    await says(page, "Waiting for: Ada, Bo.")
    assert await ada.does("join", "y") == {"fingerprint": None, "waiting_for": ["Bo"]}
    await bo.does("join", "y")
    await says(page, "Waiting for: Ada.")
    await ada.does("join")
    fingerprint = await fingerprint_on(page)
    await says(page, HOLDERS)
    await look(page, "trustee-holders")
    assert (await bo.does("join"))["fingerprint"] == fingerprint


async def open_and_be_shown_another_key(page, name, title):
    await confirm_the_fingerprint(page)
    await says(page, "It is always more than half", HOLDERS)
    await look(page, "console-compare")
    await review_draft(page)
    await page.route(f"**/{name}/open", open_with_another_key)
    await open_vote(page)
    await says(page, "opened with another key than the one that you compared")
    await expect(page.get_by_role("link", name="Follow the turnout")).to_be_visible(timeout=PATIENCE_S * 1000)
    await says(page, "opened with another key than the one that you compared")
    assert "have not finished making their key" not in await page.inner_text("main")
    await look(page, "console-other-key")


async def refuse_to_count_other_ballots(page):
    await says(page, "You are needed for the count.")
    await report_lost_key(page)  # It turns up again below.
    await says(page, "You said that your key is lost", "The other trustees can still open the votes.")
    await look(page, "trustee-lost")
    await page.evaluate(APPROVE_OTHER_BALLOTS)
    await open_key(page)
    await says(page, "Do not count. These are not the ballots that you counted before")


@pytest.mark.extended
async def test_trustees_who_come_apart_use_commands_and_pages_and_count_only_one_input(
    club, tmp_path: Path, monkeypatch
):
    town, voter = club.town, await club.town.voter()
    name = await club.draft(voter.account.email)
    election = unb64(name)
    monkeypatch.setattr("ballot.people.prompts.ask_code", town.postbox.code)
    ada, bo, cy = (Terminal(town, name, tmp_path, one) for one in ("Ada", "Bo", "Cy"))
    await town.organiser.amend(election, {"scheme": "mixnet"})
    for trustee in (ada, bo, cy):
        await town.organiser.invite_trustee(election, trustee.email, trustee.key.stem)

    async with club.at(f"/trustee/#{name}") as page:
        await sign_in(town, page, cy.email)
        await make_the_key_together(page, ada, bo, cy)
        async with club.hands(f"/manage/#{name}/trustees") as sue:
            await open_and_be_shown_another_key(sue.page, name, (await town.organiser.election(election))["title"])
        await page.reload()
        await town.caught_up()
        await town.vote(voter, await voter.fetch_election(election))
        await town.organiser.close(election)
        await refuse_to_count_other_ballots(page)
        title = (await town.organiser.election(election))["title"]
        await until(lambda: town.letters(title, to=town.organiser_account.email, kind="key_lost"))

    record = tmp_path / "Bo.json.log" / f"input-{election.hex()}.json"
    record.write_bytes(bytes(32))
    assert "you have counted other ballots" in (await bo.run("count")).output
    assert (await cy.run("count", "y", "n")).exit_code == 1, "it was counted before, with another fingerprint"

    async with club.at(f"/trustee/#{name}", "phone") as phone:
        await sign_in(town, phone, ada.email)
        await open_key(phone, bo.key)
        await says(phone, "This is not your key for this election.")
        await open_key(phone, ada.key)
        await phone.context.set_offline(True)
        await says(phone, "No answer from the server.")
        await phone.context.set_offline(False)
        await agree_to_count(phone)
        await says(phone, "Waiting for: Bo.", "This browser has no record")  # Cy has reported her key lost.
        assert await cy.does("count", "n", "y") == {"done": True}
        await says(phone, "The votes are counted.")
    await town.organiser.wait_for(election, ["tallied"], PATIENCE_S)


@pytest.mark.extended
async def test_the_command_prints_no_fingerprint_for_the_file_of_another_trustee(club, tmp_path, monkeypatch):
    town, name = club.town, await club.draft("ada@example.org")
    monkeypatch.setattr("ballot.people.prompts.ask_code", town.postbox.code)
    tom, uma = (Terminal(town, name, tmp_path, trustee) for trustee in ("Tom", "Uma"))
    await town.organiser.amend(unb64(name), {"scheme": "mixnet"})
    for trustee in (tom, uma):
        await town.organiser.invite_trustee(unb64(name), trustee.email, trustee.key.stem)
    await uma.does("join", "y")
    joined = await tom.does("join", "y")
    assert await tom.does("join") == joined
    tom.key = uma.key
    refused = await tom.run("join", "y")
    assert refused.exit_code == 1 and "is not the key that you enrolled" in refused.output
