"""A town for tests: a real cluster, people with accounts, elections they vote in. One event loop for all of it."""

import asyncio
import io
import itertools
import json
import os
import ssl
import warnings
from collections.abc import Awaitable, Callable, Coroutine, Iterator, Mapping, Sequence
from contextlib import AsyncExitStack, closing
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from email import message_from_bytes, policy
from email.message import EmailMessage
from functools import cache, partial
from operator import itemgetter
from pathlib import Path
from time import monotonic
from typing import Any

import aiohttp

from ballot.client.account import Account
from ballot.client.api import Api, Connections, NoAnswer, Public, Refused, Reply
from ballot.client.log import Log
from ballot.client.organiser import Organiser
from ballot.client.trust import Trust
from ballot.client.vote import TrustedElection
from ballot.client.voter import Voter
from ballot.client.waiting import same_entry
from ballot.client.wallet import MemoryStore
from ballot.demo.crowd import Postbox
from ballot.http.actions.trial_cluster import LocalState
from ballot.ledger.format.base64url import b64
from ballot.ledger.format.entry import Entry
from ballot.ledger.status import NodeStatus
from ballot.local.cluster import Cluster, ClusterNode
from ballot.mail.letter import LANGUAGES, _subject
from ballot.node.config import read_settings
from ballot.replay.audit.report import Report
from ballot.replay.audit.run import audit
from ballot.replay.export.records import read_export
from ballot.replay.rebuild.memory import entries_of
from ballot.schemes.blind.client.ballot import seal_ballot
from ballot.voting.definitions.question import Question
from tests.support.held import FAILS_MS, held_loops
from tests.support.postgres import prepare_databases
from tests.support.shortcuts import shortcuts
from tests.support.waiting import PATIENCE_S, until
from tests.world.keys import quick_ballot_key
lazy from ballot.node.exporting import write_export  # Earlier releases use this module too.

RENEWED_S = 300
"""So often the organiser logs in anew: all tests together may take longer than a login lasts."""
HELD_MS = FAILS_MS if os.environ.get("WATCH_LOOPS") else 0
"""Only `make bench-loops` watches the event loops, because that doubles what an idle node costs."""
CROWDED = {"BALLOT_HELD_MS": str(HELD_MS), "BALLOT_ELECTION_MS": "900", "BALLOT_PURGE_S": "3000"}
"""Several towns share the processors: their leaders may pause for longer, and spend less on saying that they live.
No purge replaces tables at a moment that no test has chosen.
"""
PUBLIC = {"BALLOT_MEMBERS_ONLY": "0"}
"""Opens the log, which most tests and benchmarks read without a login."""
STEADY = {"BALLOT_ELECTION_MS": "5000"}
"""Keeps a leader through the pauses of a busy machine. Only tests of failover need quick elections."""
FAILOVER = {"BALLOT_ELECTION_MS": CROWDED["BALLOT_ELECTION_MS"]}
PASSWORD = "a long enough password for tests"  # noqa: S105
FRUIT = Question("Which fruit?", "irv", ["Apple", "Banana", "Cherry"], 3)


async def refusal(work: Awaitable[object]) -> str:
    """The name of the refusal; "" when it is done."""
    try:
        await work
    except Refused as refused:
        return refused.refusal
    return ""


@cache
def _read_mail(path: str) -> tuple[int, str, str, EmailMessage]:
    """Its time, subject and recipient, and the mail. Tests look into the mailbox many times a second as they wait."""
    file = Path(path)
    mail = message_from_bytes(file.read_bytes(), policy=policy.default)
    return file.stat().st_mtime_ns, str(mail["Subject"]), mail["To"], mail


def sealed(voter: Voter, election: TrustedElection, option: int) -> bytes:
    """One more ballot under the voter's credential, for this option; of all of them only one may count."""
    secrets = voter.secrets(election)
    assert secrets is not None
    return seal_ballot(election, voter.ballot_key(secrets), secrets, [[option]])


@dataclass(frozen=True)
class Told:
    """What a node answered, as it came."""

    status: int
    headers: Mapping[str, str]
    body: bytes

    @property
    def json(self) -> Any:
        return json.loads(self.body or b"{}")


class Town:
    def __init__(
        self,
        cluster: Cluster,
        tls: ssl.SSLContext | None = None,
        loop_factory: Callable[[], asyncio.AbstractEventLoop] | None = None,
    ) -> None:
        self.cluster, self.tls = cluster, tls
        # Above the numbers in any list that a test makes up, so that a new address is on no other test's roll.
        self.numbers = itertools.count(10_001)
        self._runner = asyncio.Runner(loop_factory=loop_factory)
        self._opened = AsyncExitStack()
        self._renewed_at = 0.0
        self.is_shared = False
        self.recoveries: list[bytes] = []
        self._clock_offset = timedelta()
        self.line: Connections
        self.organiser: Organiser
        self.organiser_account: Account

    def run[T](self, work: Coroutine[Any, Any, T]) -> T:
        return self._runner.run(self._with_organiser(work))

    async def _with_organiser[T](self, work: Coroutine[Any, Any, T]) -> T:
        if self._renewed_at and monotonic() > self._renewed_at + RENEWED_S:
            # Not a refresh: a test may have taken Redis away, and all sessions with it.
            await self.organiser_account.login()
            self._renewed_at = monotonic()
        return await work

    def start(self) -> None:
        self.cluster.start()
        self.run(self._start())

    async def _start(self) -> None:
        urls = [node.url for node in self.cluster.nodes]
        line = Connections(urls, timeout_s=PATIENCE_S, patience_s=2 * PATIENCE_S, tls=self.tls)
        self.line = await self._opened.enter_async_context(line)
        self.postbox = Postbox(self.cluster.mailbox)
        self.organiser_account = await self._organiser()
        self.organiser = Organiser(self.organiser_account.api)
        self._renewed_at = monotonic()

    async def _organiser(self) -> Account:
        account = await self.account("organiser@example.org", password=True)
        await self.cluster.grant(account.email, "organiser")
        return account

    async def replace_organiser(self) -> None:
        """Puts a new organiser, who has no elections and no mail about any, in the place of the present one."""
        account = await self.account(f"organiser{next(self.numbers)}@example.org", password=True)
        await self.cluster.grant(account.email, "organiser")
        self.organiser_account = account
        self.organiser = Organiser(account.api)
        self._renewed_at = monotonic()
        await self.all_applied()

    def stop(self) -> None:
        """Also after a start that failed half way."""
        try:
            self.run(self._opened.aclose())
            self._runner.close()
        finally:
            self.cluster.remove()

    async def account(self, email: str = "", first: int = 0, *, password: bool = False) -> Account:
        """A person who is logged in, by a mailed code alone: passwords cost every server time."""
        email = email or f"person{next(self.numbers)}@example.org"
        account = Account(Api(self.line, first), email, PASSWORD, self.postbox.code)
        await (account.register() if password else account.sign_in())
        return account

    async def admin(self) -> Account:
        account = await self.account()
        await self.cluster.grant(account.email, "admin")
        await self.caught_up()
        return account

    def log(self, first: int = 0, store: MemoryStore | None = None) -> Log:
        """As somebody reads it who trusts nothing but the genesis."""
        genesis = self.cluster.genesis
        trust = Trust.in_genesis(genesis.header, genesis.public)
        return Log(Public(self.line, first), trust, store or MemoryStore())

    async def voter(self, first: int = 0, *, password: bool = False) -> Voter:
        """A person with an account and a wallet."""
        store = MemoryStore()
        account = await self.account(first=first, password=password)
        return Voter(account, self.log(first, store), store, quick_ballot_key)

    async def draft(self, voters: Sequence[Voter]) -> bytes:
        election = await self.organiser.draft(f"Election {next(self.numbers)}", [FRUIT])
        if voters:
            await self.organiser.upload_roll(election, [voter.account.email for voter in voters])
        return election

    async def invite_blind_trustee(self, election: bytes, email: str, name: str) -> dict[str, Any]:
        """Invites a trustee who only locks the ballots, and does not shuffle them."""
        if not (await self.organiser.trustees(election))["invited"]:
            await self.organiser.amend(election, {"scheme": "blind"})
        return await self.organiser.invite_trustee(election, email, name)

    async def open_for(
        self,
        emails: Sequence[str] | Mapping[str, int],
        questions: Sequence[Question] = (FRUIT,),
        title: str = "",
        **more: Any,
    ) -> bytes:
        """An open election with these addresses on its roll, of which every node knows."""
        election = await self.organiser.draft(title or f"Election {next(self.numbers)}", questions, **more)
        await self.organiser.upload_roll(election, emails)
        await self.organiser.open(election)
        await self.caught_up()
        return election

    async def opened(self, voters: Sequence[Voter]) -> TrustedElection:
        """The same for these voters, as the first of them believes it."""
        return await voters[0].fetch_election(await self.open_for([voter.account.email for voter in voters]))

    async def ready_to_cast(self, voter: Voter, election: TrustedElection, answer: Sequence[int] = (0,)) -> bytes:
        """The voter's sealed ballot, with a credential, not yet cast."""
        await voter.ask_credential(election)
        return voter.fill_in(election, [list(answer)])

    async def cast(self, voter: Voter, election: TrustedElection, first: int = 0) -> Reply:
        """Casts the sealed ballot at one node after another, until one answers."""
        return await self.line.persist(lambda node: voter.cast(election, node), first)

    async def vote(self, voter: Voter, election: TrustedElection, answer: Sequence[int] = (0,), first: int = 0) -> int:
        """The whole way of a vote, to a receipt that verifies: the ballot's place in the log."""
        await self.ready_to_cast(voter, election, answer)
        return await voter.accept(election, (await self.cast(voter, election, first)).json())

    async def counted(self, election: bytes) -> None:
        """Closes it, and returns when it is counted."""
        await self.organiser.close(election)
        await self.organiser.wait_for(election, ["tallied"], PATIENCE_S)

    async def cast_count(self, election: bytes) -> int:
        """How many ballots are recorded, read linearizably: a node that just came back may be behind."""
        path = f"/api/elections/{b64(election)}?consistency=linearizable"
        return int((await self.organiser_account.api.ask("GET", path)).json()["cast"])

    async def ask(
        self, method: str, path: str, account: Account | None = None, body: Any = None, node: int = 0, **headers: str
    ) -> Told:
        """One request to one node, as it is: JSON, or bytes. `headers`: with underscores for hyphens."""
        sent = {"Accept-Encoding": "identity"} | {name.replace("_", "-"): value for name, value in headers.items()}
        if account is not None:
            sent["Authorization"] = f"Bearer {account.api.bearer}"
        content = {"data": body} if isinstance(body, bytes) else {"json": body}
        async with (
            aiohttp.ClientSession(auto_decompress=False) as session,
            session.request(method, self.cluster.nodes[node].url + path, headers=sent, **content) as response,
        ):
            return Told(response.status, response.headers, await response.read())

    def letters(self, ending: str = "", to: str = "", kind: str = "") -> list[EmailMessage]:
        """Lists the mail so far, oldest first, by the end of its subject, its recipient and its kind."""
        wordings = [_subject(kind, language, "", "") for language in LANGUAGES] if kind else [""]
        found = sorted((_read_mail(file.path) for file in os.scandir(self.cluster.mailbox / "new")), key=itemgetter(0))
        return [
            mail
            for _, subject, recipient, mail in found
            if subject.endswith(ending) and to in ("", recipient) and any(words in subject for words in wordings)
        ]

    async def caught_up(self, account: Account | None = None) -> None:
        """Returns when every running node has applied what this account last saw, by default the organiser's."""
        index = (account or self.organiser_account).api.index

        async def are_there() -> bool:
            running = [node.number for node in self.cluster.nodes if node.ledger_pid]
            statuses = [await self.status(number) for number in running]
            return all((status.applied if status else 0) >= index for status in statuses)

        await until(are_there)

    async def all_applied(self) -> None:
        """Returns when every running node has applied all that is committed, whoever wrote it and at whichever node."""
        await self.organiser_account.api.ask("GET", "/api/elections?consistency=linearizable")
        await self.caught_up()

    async def settled(self) -> None:
        """Waits until the nodes' jobs have done all that is due: opening, closing, counting, mailing and purging.

        A mail that a route sends by itself, such as a code, is no job. Nor is a purge due before BALLOT_PURGE_S.
        """

        async def await_jobs(node: ClusterNode) -> None:
            with closing(node.client()) as client:
                await until(partial(client.ask, node.number, "jobs", next(self.numbers)))

        async def is_quiet() -> bool:
            await self.all_applied()
            index = self.organiser_account.api.index
            nodes = [node for node in self.cluster.nodes if node.ledger_pid]
            await asyncio.gather(*map(await_jobs, nodes))
            statuses = [await self.status(node.number) for node in nodes]
            return all(status and status.last == index for status in statuses)

        await until(is_quiet)

    def deadline(self) -> datetime:
        """Returns a time that no test reaches by being slow, but only through `advance_clock`."""
        return (datetime.now(UTC) + self._clock_offset + timedelta(minutes=10)).replace(microsecond=0)

    async def advance_clock(self, moment: datetime) -> None:
        """Sets every ledger's clock forward, also for its next start. HTTP workers keep theirs. Needs BALLOT_DRILLS."""
        assert not self.is_shared, "a log's time never goes back: mark this file own_town"
        self._clock_offset = max(self._clock_offset, moment - datetime.now(UTC))
        offset_us = self._clock_offset // timedelta(microseconds=1)
        for node in self.cluster.nodes:
            node.environment["BALLOT_CLOCK_OFFSET_US"] = str(offset_us)
            node.settings = read_settings(node.environment)
            with closing(node.client()) as client:
                await client.drill(node.number, "skew", offset_us)

    async def agrees(self) -> bool:
        """Whether all nodes have the same public state, as soon as they stand at one entry."""
        return len(set((await same_entry(self.line))[1])) == 1

    async def export(self, index: int = 0) -> bytes:
        """Returns the whole log, once a majority has signed for entry `index`, or for all that the organiser has seen.

        It is downloaded if the server is public, and else exported as by its operator.
        """
        wanted = index or self.organiser_account.api.index

        def covers(reply: Reply) -> None:
            if [*read_export(io.BytesIO(reply.body))][-1].count < wanted:
                raise NoAnswer(f"no majority has signed for entry {wanted} yet")

        try:
            return (await Public(self.line).get("/api/ledger/export", check=covers)).body
        except Refused as refused:
            if refused.refusal != "NotAuthenticated":
                raise
        return await self._export_as_operator(wanted)

    async def _export_as_operator(self, size: int) -> bytes:
        async def attempt(place: int) -> bytes:
            await self.line.send(place, "GET", "/api/ledger/checkpoint")  # A node that is down is passed over.
            output = io.BytesIO()
            if await write_export(self.cluster.nodes[place].settings, output) < size:
                raise NoAnswer(f"no majority has signed for entry {size} yet")
            return output.getvalue()

        return await self.line.persist(attempt)

    async def entries(self, index: int = 0) -> list[Entry]:
        """The public log, as far as `export` waits for it."""
        return list(entries_of(read_export(io.BytesIO(await self.export(index)))))

    async def audit(self) -> Report:
        """The audit of all that the organiser has seen."""
        export, genesis = await self.export(), self.cluster.genesis.hash
        return await asyncio.to_thread(audit, read_export(io.BytesIO(export)), genesis_hash=genesis, workers=1)

    def first_organisers_link(self) -> str:
        """The token in it. This may be said again and again, as if there had been no organiser so far."""
        folder = self.cluster.nodes[0].settings.local
        assert folder is not None
        (folder / "organiser").unlink(missing_ok=True)
        return LocalState(folder).make_link()

    async def status(self, number: int) -> NodeStatus | None:
        """Returns what node `number` says of itself, or None if it does not answer."""
        with closing(self.cluster.nodes[number - 1].client()) as client:
            return await client.status_within(PATIENCE_S)

    async def leader(self) -> int:
        """The number of the node that leads now."""
        found: list[int] = []

        async def leads() -> bool:
            for node in self.cluster.nodes:
                if (status := await self.status(node.number)) and status.role == "leader":
                    found.append(node.number)
            return bool(found)

        await until(leads)
        return found[0]

    async def attested(self, election: bytes, reader: Account | None = None) -> dict[str, Any]:
        """The results as soon as every node has attested them. Somebody else's election needs one of its readers."""
        found: dict[str, Any] = {}
        organiser = Organiser(reader.api) if reader else self.organiser

        async def are_complete() -> bool:
            found.update(await organiser.results(election))
            return len(found["attestations"]) == len(self.cluster.nodes)

        await until(are_complete)
        if reader:  # An export must cover the count.
            self.organiser_account.api.index = max(self.organiser_account.api.index, reader.api.index)
        return found


def running_town(kind: type[Cluster] = Cluster, /, nodes: int = 3, **settings: str) -> Iterator[Town]:
    """A town on a cluster of its own, with these settings on every node; to be made a fixture."""
    timeouts = STEADY if nodes > 1 else {}
    town = Town(kind.temporary(nodes=nodes, settings=CROWDED | PUBLIC | timeouts | shortcuts() | settings))
    try:
        prepare_databases(town.cluster.folder, nodes)
        town.start()
        yield town
        if held := held_loops(town.cluster):
            # Only a warning, because a slow machine can cause it too. `make bench-loops` makes it an error.
            warnings.warn(f"something held an event loop: {held}", stacklevel=1)
    finally:
        town.stop()
