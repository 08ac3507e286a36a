"""An organiser who prepares an election with voting codes on the command line."""

import asyncio
import csv
import json
from datetime import UTC, datetime, timedelta

import pytest
from click.testing import CliRunner

from ballot.cli import main
from ballot.client import code_file
from ballot.client.organiser import Organiser
from ballot.client.wallet_folder import Wallet
from ballot.people.election_file import EXAMPLE

WORDS = "four words or more"
HEAD = "Member no.;Name;E-mail;Street;City\n"
MEMBERS = """007;Ada Abel;{0}.ada@example.org;Kai 1;Kiel
8;Bo Berg;{0}.bo@example.org;Kai 2;Kiel
9;Cy Cole;;Kai 3;Kiel
"""


class Club:
    """An organiser with a draft, who runs commands in `folder`."""

    def __init__(self, town, folder):
        self.town, self.folder, self.id = town, folder, ""
        self.nodes = [part for node in town.cluster.nodes for part in ("--node", node.url)]

    async def drafts(self, way, **more):
        account = self.account = await self.town.account()
        await self.town.cluster.grant(account.email, "organiser")
        await account.sign_in()
        self.organiser = Organiser(account.api)
        Wallet(self.folder / "organiser").keep(email=account.email, login=account.kept)
        fields = {"trustees": [], "late_voters": True, "closes_at": later(1)} | more
        (self.folder / "election.json").write_text(json.dumps(json.loads(EXAMPLE) | fields))
        (self.folder / "members.csv").write_text(HEAD + MEMBERS.format(way))
        (self.folder / "words").write_text(WORDS)
        self.id = (await self.run("organiser", "draft", "election.json", *self.nodes))["election"]

    async def run(self, *arguments, typed=""):
        """Standard output as JSON. What it told beside that is in `told`."""
        done = await self._invoke([*arguments, "--json"], typed)
        assert done.exit_code == 0, (arguments, done.output, done.exception)
        return json.loads(done.stdout)

    async def printed(self, *arguments):
        done = await self._invoke(arguments, "")
        assert done.exit_code == 0, (arguments, done.output, done.exception)
        return done.stdout

    async def refused(self, *arguments, typed=""):
        done = await self._invoke(arguments, typed)
        assert done.exit_code == 1 and isinstance(done.exception, SystemExit), (arguments, done.output, done.exception)
        return done.stderr

    async def _invoke(self, arguments, typed):
        done = await asyncio.to_thread(CliRunner().invoke, main, arguments, typed)
        self.told = done.stderr
        await self.town.caught_up()
        return done

    def act(self, command, *more, codes="club.codes", words="words"):
        return "organiser", *command.split(), self.id, *more, "--codes", codes, "--passphrase-file", words

    async def letters(self, *more, **file):
        await self.run(*self.act("codes merge", *more, **file))
        return {
            row["name"]: row
            for row in csv.DictReader((self.folder / "letters.csv").read_text("utf-8-sig").splitlines())
        }

    def login(self, wallet):
        return "voter", "login", "--wallet", wallet, *self.nodes, "--code"

    def cast(self, wallet):
        return "voter", "cast", self.id, "--wallet", wallet, "--vote", "Ada", "--yes"


def later(days):
    return (datetime.now(UTC) + timedelta(days)).isoformat()


@pytest.fixture
def club(town, tmp_path, monkeypatch):
    async def mailed(email):
        return await town.postbox.code(email)

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(code_file, "ROUNDS", 1)
    monkeypatch.setattr("ballot.people.prompts.ask_code", mailed)
    return Club(town, tmp_path)
