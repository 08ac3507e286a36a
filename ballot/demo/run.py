"""`ballot demo`: a whole election over HTTP, on a cluster on this machine. The leader is killed half way.

Everything is as in a real election: full key sizes, mailed codes, three databases that write to the disk. The ballots
come from a real election with a published result.
"""

import asyncio
import time
from collections.abc import Sequence
from typing import Any

from ..client.account import Account
from ..client.api import Connections
from ..client.organiser import Organiser
from ..client.vote import TrustedElection
from ..client.voter import Voter
from ..client.waiting import same_entry, until
from ..local.cluster import Cluster
from ..node.exporting import save_export
from ..schemes.blind.client import board
from ..schemes.mixnet.client.reader import input_names
from ..schemes.mixnet.client.trustee import MixTrustee
from ..voting.counting import count_election
from .casting import Casting
from .checks import DemoFindings, Show, audit_export, check_board, check_input, conclude
from .crowd import Crowd, Postbox, each
from .sample import SampleBallots, draw, load_minneapolis
from .trustees import NEEDED, appoint_trustees, take_part

ORGANISER = "organiser@example.org"
PEOPLE_AT_ONCE = 8
COUNT_TIMEOUT_S = 120.0


def run_demo(cluster: Cluster, ballots: int, seed: int, scheme: str = "blind") -> int:
    """Holds an election with so many ballots on the cluster, which it leaves running. Returns the exit status."""
    sample = load_minneapolis()
    drawn = draw(sample, ballots, seed)
    with Show() as show:
        findings = asyncio.run(_Demo(cluster, sample, drawn, show, scheme).run())
    return conclude(show, sample.question, findings)


def _address(number: int) -> str:
    return f"voter{number}@example.org"


class _Demo:
    def __init__(
        self, cluster: Cluster, sample: SampleBallots, drawn: Sequence[list[int]], show: Show, scheme: str
    ) -> None:
        self._cluster, self._sample, self._drawn, self._show = cluster, sample, drawn, show
        self._started = time.monotonic()
        self._scheme = scheme
        self._voters: list[Voter] = []
        self._trustees: list[MixTrustee] = []

    async def run(self) -> DemoFindings:
        with self._show.stage(f"starting the cluster in {self._cluster.folder}"):
            await asyncio.to_thread(self._cluster.start)
        async with Connections([node.url for node in self._cluster.nodes]) as connections:
            crowd = Crowd(connections, self._cluster.genesis, Postbox(self._cluster.mailbox))
            account = await crowd.account(ORGANISER)
            await self._cluster.grant(ORGANISER, "organiser")
            organiser = Organiser(account.api)
            election = await self._open(crowd, organiser)
            await self._sign_in(crowd)
            believed = await self._credentials(election, account.api.index)
            casting = Casting(connections, self._cluster.nodes, self._voters, believed)
            await casting.run(self._show.bar("casting at all nodes, the leader killed half way", len(self._drawn)))
            with self._show.stage(f"restarting node {self._cluster.nodes[casting.victim].number}, which catches up"):
                self._cluster.nodes[casting.victim].start_ledger()
                await same_entry(connections, max(casting.acknowledged.values()))
            results = await self._close(organiser, election)
            return await self._check(connections, account, believed[0], casting, results)

    async def _sign_in(self, crowd: Crowd) -> None:
        count = len(self._drawn)
        voters: dict[int, Voter] = {}
        step = self._show.bar("signing in with mailed codes", count)

        async def sign_in(number: int) -> None:
            voters[number] = await crowd.voter(_address(number), number % len(self._cluster.nodes))
            step()

        await each(range(count), sign_in, PEOPLE_AT_ONCE)
        self._voters = [voters[number] for number in range(count)]

    async def _open(self, crowd: Crowd, organiser: Organiser) -> bytes:
        with self._show.stage("draft, roll, open"):
            election = await organiser.draft(self._sample.title, [self._sample.question], scheme=self._scheme)
            await organiser.upload_roll(election, [_address(number) for number in range(len(self._drawn))])
            if self._scheme == "mixnet":
                self._trustees = await appoint_trustees(crowd, organiser, election)
            await organiser.open(election)
        return election

    async def _credentials(self, election: bytes, opened: int) -> list[TrustedElection]:
        """Gets every voter's ballot ready. Returns the election, as each of them found it in the log."""
        beliefs: dict[int, TrustedElection] = {}
        step = self._show.bar("checking the definition, preparing the ballots", len(self._voters))

        async def ask(number: int) -> None:
            voter = self._voters[number]
            voter.account.api.index = max(voter.account.api.index, opened)
            beliefs[number] = await voter.fetch_election(election)
            await voter.ask_credential(beliefs[number])
            voter.fill_in(beliefs[number], [self._drawn[number]])
            step()

        await each(range(len(self._voters)), ask, PEOPLE_AT_ONCE)
        return [beliefs[number] for number in range(len(self._voters))]

    async def _close(self, organiser: Organiser, election: bytes) -> dict[str, Any]:
        """Closes the election, and waits until every node has confirmed the count."""
        with self._show.stage("closing, publishing, opening, counting, attesting"):
            await organiser.close(election)
            await asyncio.gather(*map(take_part, self._trustees[:NEEDED]))
            await organiser.wait_for(election, ("tallied",), COUNT_TIMEOUT_S)

            async def look() -> dict[str, Any] | None:
                results = await organiser.results(election)
                return results if len(results["attestations"]) == len(self._cluster.nodes) else None

            return await until(look, COUNT_TIMEOUT_S, "not every node has attested the count")

    async def _check(
        self,
        connections: Connections,
        account: Account,
        election: TrustedElection,
        casting: Casting,
        results: dict[str, Any],
    ) -> DemoFindings:
        with self._show.stage("voters look for their ballots and verify their receipts"):
            acknowledged = set(casting.acknowledged)
            if self._scheme == "mixnet":
                names = await input_names(account.api, self._voters[0].log, election.id)
                seen = check_input(self._voters, election, names, acknowledged)
            else:
                seen = check_board(self._voters, election, await board.download(account.api, election.id), acknowledged)
        with self._show.stage("comparing the nodes, auditing the export"):
            index, digests = await same_entry(connections, account.api.index)
            # An export ends with what a majority has signed.
            await self._voters[0].log.checkpoint(index)
            export = self._cluster.folder / "election.ballots"
            await asyncio.to_thread(save_export, self._cluster.nodes[0].settings, export)
            report = await asyncio.to_thread(audit_export, export, self._cluster.genesis.hash)
        lot = bytes.fromhex(results["tally"]["lot"])
        expected = count_election([self._sample.question], [[answer] for answer in self._drawn], lot)
        seconds = time.monotonic() - self._started
        return DemoFindings(len(self._drawn), casting, seen, results, expected, index, digests, report, seconds)
