"""The people who use a `ballot host`: its admin, who organises, and three voters."""

import io
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from ballot.client.api import Api, Connections, Public
from ballot.client.log import Log
from ballot.client.organiser import Organiser
from ballot.client.trust import Trust
from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.demo.crowd import Crowd, Postbox
from ballot.keys.make import load_genesis
from ballot.replay.audit.report import Report
from ballot.replay.audit.run import audit
from ballot.replay.export.records import read_export
from tests.support.hosting import ADMIN, Machine, Outside
from tests.support.town import FRUIT
from tests.support.waiting import PATIENCE_S

VOTERS = dict.fromkeys(("ada@example.org", "bob@example.org", "cy@example.org"), 2)


class Club:
    """The people, for one sitting."""

    def __init__(self, line: Connections, outside: Outside, machine: Machine) -> None:
        self.line, self.genesis = line, load_genesis(machine.folder.keys / "genesis")
        self.crowd = Crowd(line, self.genesis, Postbox(outside.mailbox))
        self.admin: Api
        self.organiser: Organiser

    async def open(self, title: str) -> bytes:
        election = await self.organiser.draft(title, [FRUIT])
        await self.organiser.upload_roll(election, VOTERS)
        await self.organiser.open(election)
        return election

    def log(self, store: MemoryStore) -> Log:
        return Log(Public(self.line), Trust.in_genesis(self.genesis.header, self.genesis.public), store)

    async def vote(self, address: str, election: bytes, node: int = 0) -> Voter:
        voter = await self.crowd.voter(address, node)
        await self.cast(voter, election, [[0]], node)
        return voter

    async def cast(self, voter: Voter, election: bytes, answers: list[list[int]], node: int = 0) -> None:
        trusted = await voter.fetch_election(election)
        await voter.ask_credential(trusted)
        voter.fill_in(trusted, answers)
        await voter.accept(trusted, (await self.line.persist(lambda at: voter.cast(trusted, at), node)).json())

    async def count(self, election: bytes) -> int:
        await self.organiser.close(election)
        return int((await self.organiser.wait_for(election, ["tallied"], PATIENCE_S))["cast"])

    async def audit(self) -> Report:
        export = (await self.admin.ask("GET", "/api/ledger/export")).body
        report = audit(read_export(io.BytesIO(export)), genesis_hash=self.genesis.hash, workers=1)
        assert report.passed, report.findings
        return report


@asynccontextmanager
async def sitting(outside: Outside, machine: Machine, *urls: str) -> AsyncIterator[Club]:
    """The admin signs in by a mailed code, and is an organiser."""
    places = urls or [machine.folder.config().site]
    async with Connections(places, timeout_s=PATIENCE_S, patience_s=PATIENCE_S, tls=outside.tls()) as line:
        club = Club(line, outside, machine)
        club.admin = (await club.crowd.account(ADMIN)).api
        club.organiser = Organiser(club.admin)
        yield club
